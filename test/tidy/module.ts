/** Describes a row of the table of modules. */

export interface Module {
  /** A folder, or a file if the module has only one. */
  readonly path: string;
  /** The module's name in `mayImport`. Default: the last part of its path. */
  readonly name?: string;
  /** The module's purpose, in Markdown. */
  readonly job: string;
  /** The modules that it may import, by name. */
  readonly mayImport: readonly string[];
  /** The files that other modules may import. */
  readonly entryPoints: readonly string[];
}
