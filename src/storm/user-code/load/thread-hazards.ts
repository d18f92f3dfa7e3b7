/**
 * Finds what a module does differently in a further thread. Each thread has its own copy of a variable outside the
 * classes, where Storm has one static field for each worker. Some calls work only in the first thread.
 * This reads lines, not syntax: it finds the usual forms, and cannot find all.
 */
import { basename } from "../../../platform/base/paths.ts";
import { type Runtime, readTextIfExists } from "../../../runtime/index.ts";

/**
 * A constant counts when it begins as an empty collection, or as an object with a zero or an empty collection in it.
 */
const empty = String.raw`(?:new (?:Weak)?(?:Map|Set)\b[^(\n]*\(\)|\[\]|\{\})`;
const filled = String.raw`(\w+)(?::[^=\n]+)? = (?:${empty}|\{.*: (?:0\b(?!\.)|${empty}))`;
const variable = new RegExp(
  String.raw`^(?:export )?(?:(?:let|var) (\w+)|const ${filled})|^[ \t]+(?:\w+ )?static (?:readonly ${filled}|(#?[a-z]\w*)(?::[^=\n]+)? =)`,
  "m",
);

/**
 * Node refuses these in a further thread, or gives them another meaning there.
 * Source: class Worker in Node 24's documentation.
 */
const mainThreadCall = new RegExp(
  String.raw`^(?![ \t]*(?://|/?\*)).*?\b(${[
    String.raw`process\.(?:chdir|abort|execve|set(?:e?[ug]id|groups)|initgroups)\b`,
    String.raw`process\.(?:umask(?=\([^)])|title(?= *=[^=]))`,
    String.raw`process\.(?:on|once)(?=\(["'](?:SIG[A-Z0-9]+|exit|beforeExit)["'])`,
    String.raw`(?:isMainThread|parentPort)\b`,
  ].join("|")})`,
  "m",
);

/** Returns the first one in the user's own files, such as `counts (topology.ts:3)`. Returns null if none was found. */
export function findModuleVariable(runtime: Runtime, files: readonly string[]): Promise<string | null> {
  return findInUserFiles(runtime, files, variable);
}

/**
 * Returns the first one in the user's own files, such as `process.chdir (topology.ts:3)`.
 * Returns null if none was found.
 */
export function findMainThreadCall(runtime: Runtime, files: readonly string[]): Promise<string | null> {
  return findInUserFiles(runtime, files, mainThreadCall);
}

async function findInUserFiles({ fs }: Runtime, files: readonly string[], pattern: RegExp): Promise<string | null> {
  const [entry = ""] = files;
  const getPackageDepth = (path: string): number => path.split("/node_modules/").length;
  for (const path of files.filter(
    (each) => /\.[cm]?[jt]s$/.test(each) && getPackageDepth(each) <= getPackageDepth(entry),
  )) {
    const source = (await readTextIfExists(fs, path)) ?? "";
    const found = pattern.exec(source);
    if (found === null) continue;
    const name = found.slice(1).find((each) => each !== undefined);
    return `${name} (${basename(path)}:${source.slice(0, found.index).split("\n").length})`;
  }
  return null;
}
