/** Finds the program in a student's files, even if the main class was renamed or moved. This code is pure. */
import { decodeDamagedText } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";
import { listZipEntries } from "../../platform/base/zip-archive.ts";
import type { FileTree } from "./file-tree.ts";
import type { Homework } from "./homework-file.ts";

/** Returns the arguments of `storm-lab check` that name the topology, or null if the files contain none. */
export function findTopologyArgs(
  { topology, mainClass }: Pick<Homework, "topology" | "mainClass">,
  files: FileTree,
): string[] | null {
  if (topology !== null && files.has(topology)) return [topology];
  if (mainClass === null) return null;
  if ([...files.keys()].some((path) => path.endsWith(".java"))) return [".", ...findSourceClass(mainClass, files)];
  const [jar, another] = [...files].filter(([path]) => path.endsWith(".jar"));
  return jar === undefined || another !== undefined ? null : [`./${jar[0]}`, findJarClass(mainClass, jar[1])];
}

/**
 * Returns the main class argument for `check`. That is the simple name if the student changed the package. If the
 * student renamed the class, there is no argument, and `check` uses the only class that builds a topology.
 */
function findSourceClass(mainClass: string, files: FileTree): string[] {
  const name = getSimpleName(mainClass);
  const sources = [...files].filter(([path]) => basename(path) === `${name.split("$")[0]}.java`);
  if (sources.length === 0) return [];
  const packages = sources.map(([, bytes]) => /^package\s+([\w.]+)/m.exec(decodeDamagedText(bytes))?.[1]);
  return [packages.some((each) => `${each}.${name}` === mainClass) ? mainClass : name];
}

function findJarClass(mainClass: string, jar: Uint8Array): string {
  const similar = listFiles(jar).filter(
    (path) => /^\w/.test(path) && basename(path) === `${getSimpleName(mainClass)}.class`,
  );
  const [only, another] = similar.map((path) => path.replace(/\.class$/, "").replaceAll("/", "."));
  return only === undefined || another !== undefined ? mainClass : only;
}

function listFiles(jar: Uint8Array): string[] {
  try {
    return (listZipEntries(jar) ?? []).map(({ name }) => name);
  } catch {
    // Ignore the error, because `check` reports an unreadable jar itself.
    return [];
  }
}

function getSimpleName(className: string): string {
  return className.slice(className.lastIndexOf(".") + 1);
}
