/** Parses class names such as `./bolts.ts#WordCount`, whose module path is relative to the YAML file. */
import { relative, resolve } from "../../platform/base/paths.ts";

export interface ModuleClass {
  /** The module path as written in the YAML file. */
  readonly file: string;
  /** Null means the module's default export. */
  readonly exportName: string | null;
}

/** Returns null for a Java class name. */
export function parseModuleClass(className: string): ModuleClass | null {
  const [, file, exportName = null] = /^([^#]+\.[cm]?[jt]s)(?:#(.+))?$/.exec(className) ?? [];
  return file === undefined ? null : { file, exportName };
}

/** Returns the name of the same class, relative to another directory. */
export function rebaseClassName(folder: string, className: string, otherFolder: string): string {
  const found = parseModuleClass(className);
  if (found === null) return className;
  const file = relative(folder, resolve(otherFolder, found.file));
  return `${file.startsWith("..") ? "" : "./"}${file}${found.exportName === null ? "" : `#${found.exportName}`}`;
}
