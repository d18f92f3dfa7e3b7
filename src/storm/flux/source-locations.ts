/** Records the source location of each part of a definition, so that later errors can include a line number. */
import type { YamlPath } from "../conf/index.ts";

/** Returns a location such as `topology.yaml:12`. */
export type Locate = (path: YamlPath) => string;

export class SourceLocations {
  readonly #positions = new WeakMap<object, { readonly locate: Locate; readonly path: YamlPath }>();

  record(part: object, locate: Locate, path: YamlPath): void {
    this.#positions.set(part, { locate, path });
  }

  /** Gives `part` the location of `original`, from which it was derived. */
  recordAs(part: object, original: object): void {
    const position = this.#positions.get(original);
    if (position !== undefined) this.#positions.set(part, position);
  }

  /** Returns the location of `part`, or of the value at `path` within it. */
  get(part: object, ...path: YamlPath): string {
    const position = this.#positions.get(part);
    return position === undefined ? "" : position.locate([...position.path, ...path]);
  }
}
