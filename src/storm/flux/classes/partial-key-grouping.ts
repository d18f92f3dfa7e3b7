/** The classes with which a Flux file names the partial-key grouping, since Flux has no grouping type for it. */
import { Fields } from "../../topology/index.ts";

/** Storm's `Fields`, whose constructor takes a list in Flux. */
export class FluxFields extends Fields {
  constructor(names: readonly string[]) {
    super(...names);
  }
}

/** Stands for Storm's `PartialKeyGrouping`. `assemble` replaces it with the built-in grouping. */
export class PartialKeyGrouping {
  /** Default: the stream's first field, as in Storm. */
  readonly fields: Fields | undefined;

  constructor(fields?: Fields) {
    this.fields = fields;
  }
}
