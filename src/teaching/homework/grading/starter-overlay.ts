/**
 * Lays a submission over the lab's starter, so that a student may hand in only the files that they have changed.
 * This code is pure.
 */
import { decodeDamagedText } from "../../../platform/base/index.ts";
import { basename, extname } from "../../../platform/base/paths.ts";
import { type FileTree, selectSubtree } from "../file-tree.ts";
import type { Homework } from "../homework-file.ts";

/**
 * Returns the submitted files together with the rest of the starter. Nothing is added to a jar. Nothing is added to a
 * submission without code either, because the starter would then be graded as the student's work.
 */
export function layOverStarter(
  { topology, mainClass }: Pick<Homework, "topology" | "mainClass">,
  starter: FileTree,
  submitted: FileTree,
): FileTree {
  const hasChanged = (extension: string) =>
    listPaths(submitted, extension).some(
      (path) => !starter.has(path) || readText(starter, path) !== readText(submitted, path),
    );
  // Decide by which files changed, because a Java answer may include the untouched TypeScript starter.
  const isJava = mainClass !== null && hasChanged(".java") && !hasChanged(extname(topology ?? ""));
  if (topology !== null && submitted.has(topology) && !isJava) return new Map([...starter, ...submitted]);
  if (mainClass !== null && listPaths(submitted, ".java").length > 0) return layJavaOver(starter, submitted, topology);
  if (topology === null) return submitted;
  const sources = listPaths(submitted, extname(topology));
  const root = findStarterRoot(starter, sources);
  if (root !== null) return new Map([...starter, ...selectSubtree(submitted, root)]);
  const [only, another] = sources;
  if (only === undefined || another !== undefined) return submitted;
  return new Map([...starter, [topology, submitted.get(only) as Uint8Array]]);
}

/**
 * A submitted class replaces the starter's class of the same name, in any folder. A submitted main class replaces the
 * starter's, whatever its name. The starter's topology file is removed, since it would take precedence over Java.
 */
function layJavaOver(starter: FileTree, submitted: FileTree, topology: string | null): FileTree {
  const classFiles = new Set(listPaths(submitted, ".java").map((path) => basename(path)));
  const replaced = listMainFiles(submitted).length > 0 ? listMainFiles(starter) : [];
  const kept = [...starter].filter(([path]) => !classFiles.has(basename(path)) && !replaced.includes(path));
  return new Map([...kept, ...submitted].filter(([path]) => path !== topology));
}

function listMainFiles(files: FileTree): string[] {
  return listPaths(files, ".java").filter((path) =>
    [/\bvoid\s+main\b/, /\bsubmitTopology/].every((word) => word.test(readText(files, path))),
  );
}

function readText(files: FileTree, path: string): string {
  return decodeDamagedText(files.get(path) ?? new Uint8Array());
}

/**
 * Returns the submission's folder that corresponds to the starter's root, or null. For example, it returns `hw1/` if
 * the starter has `src/Main.java` and the submission has `hw1/src/Main.java`.
 */
function findStarterRoot(starter: FileTree, sources: readonly string[]): string | null {
  const roots = sources.flatMap((path) =>
    [...starter.keys()].filter((own) => `/${path}`.endsWith(`/${own}`)).map((own) => path.slice(0, -own.length)),
  );
  return roots.sort((a, b) => a.length - b.length)[0] ?? null;
}

function listPaths(files: FileTree, extension: string): string[] {
  return [...files.keys()].filter((path) => extname(path) === extension && !/(^|\/)node_modules\//.test(path));
}
