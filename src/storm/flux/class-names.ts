/**
 * Reads class names such as `./bolts.ts#WordCount`: a class of a module, with the module's path relative to
 * the file that names it.
 */
import { relative, resolve } from "../../platform/base/paths.ts";

export interface ModuleClass {
  /** The path as it is written. */
  readonly file: string;
  /** Null means the module's default export. */
  readonly exportName: string | null;
}

/** Returns null if the name is not a module's class but a Java class. */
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
