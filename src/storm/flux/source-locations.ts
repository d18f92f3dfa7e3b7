/** Records the source location of each part of a definition, so that later errors can include a line number. */
import type { YamlPath } from "../conf/index.ts";

/** Returns a location such as `topology.yaml:12`. */
export type Locate = (path: YamlPath) => string;

export class SourceLocations {
  readonly #spots = new WeakMap<object, { readonly locate: Locate; readonly path: YamlPath }>();

  record(part: object, locate: Locate, path: YamlPath): void {
    this.#spots.set(part, { locate, path });
  }

  /** Gives `part` the location of `original`, from which it was derived. */
  recordAs(part: object, original: object): void {
    const spot = this.#spots.get(original);
    if (spot !== undefined) this.#spots.set(part, spot);
  }

  /** Returns the location of `part`, or of the value at `path` within it. */
  get(part: object, ...path: YamlPath): string {
    const spot = this.#spots.get(part);
    return spot === undefined ? "" : spot.locate([...spot.path, ...path]);
  }
}
