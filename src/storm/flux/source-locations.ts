/** Remembers where each part of a definition stands in its file, so that a later error can name the line. */
import type { YamlPath } from "../conf/index.ts";

/** Returns a place such as `topology.yaml:12`. */
export type Locate = (path: YamlPath) => string;

export class SourceLocations {
  readonly #spots = new WeakMap<object, { readonly locate: Locate; readonly path: YamlPath }>();

  record(part: object, locate: Locate, path: YamlPath): void {
    this.#spots.set(part, { locate, path });
  }

  /** Says that `part` was made from `original`, and perhaps from others. */
  recordAs(part: object, original: object): void {
    const spot = this.#spots.get(original);
    if (spot !== undefined) this.#spots.set(part, spot);
  }

  /** Returns the place of a part of a definition, or of what a path leads to from there. */
  get(part: object, ...path: YamlPath): string {
    const spot = this.#spots.get(part);
    return spot === undefined ? "" : spot.locate([...spot.path, ...path]);
  }
}
