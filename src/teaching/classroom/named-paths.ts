/** Finds the files and packages that a student's code names in its strings. This code is pure. */
import { decodeDamagedText } from "../../platform/base/index.ts";
import { dirname, join } from "../../platform/base/paths.ts";

export interface NamedPaths {
  /** The absolute paths that the strings could mean. Most of them do not exist. */
  readonly files: readonly string[];
  /** The imported npm packages, except for those that storm-lab provides. */
  readonly packages: readonly string[];
}

const programPath = /\.(java|[cm]?[jt]s|py|ya?ml)$/i;
/** A quoted name with an extension. Each string is matched alone, so a stray quote in a comment hides nothing. */
const quotedPath = /(?<=["'`])[^"'`\p{Cc}*?<>|]{0,200}\.\w{1,10}(?=["'`])/gu;
const packageImport = /\b(?:from|import|require)[\s(]{0,9}["'](?!storm-lab["'/])((?:@[\w.-]+\/)?\w[\w.-]*)["'/]/g;

/** `path` is relative to `root`, which is the lab's folder and the program's working directory. */
export function listNamedPaths(root: string, path: string, bytes: Uint8Array): NamedPaths {
  if (!programPath.test(path)) return { files: [], packages: [] };
  const text = decodeDamagedText(bytes);
  const files = [...text.matchAll(quotedPath)].flatMap(([quoted]) => {
    const name = quoted.replaceAll(/\\+/g, "/");
    if (/^(\/(?!\/)|[a-z]:\/)/i.test(name)) return [name];
    return name.includes(":") ? [] : [join(root, name), join(root, dirname(path), name)];
  });
  return { files, packages: [...text.matchAll(packageImport)].map(([, name = ""]) => name) };
}
