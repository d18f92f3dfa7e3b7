/**
 * Finds a variable that a module keeps outside its classes. Each thread has its own copy of it, where Storm has one static field for each
 * worker. This reads lines, not syntax: it finds the usual forms, and cannot find all.
 */
import { basename } from "node:path";
import { type Runtime, readTextIfExists } from "../../../runtime/index.ts";

/** A constant counts when it begins as an empty collection, or as an object with a zero or an empty collection in it. */
const empty = String.raw`(?:new (?:Weak)?(?:Map|Set)\b[^(\n]*\(\)|\[\]|\{\})`;
const filled = String.raw`(\w+)(?::[^=\n]+)? = (?:${empty}|\{.*: (?:0\b(?!\.)|${empty}))`;
const variable = new RegExp(
  String.raw`^(?:export )?(?:(?:let|var) (\w+)|const ${filled})|^[ \t]+(?:\w+ )?static (?:readonly ${filled}|(#?[a-z]\w*)(?::[^=\n]+)? =)`,
  "m",
);

/** Returns the first one in the author's own files, such as `counts (topology.ts:3)`. Null: none was found. */
export async function findModuleVariable({ fs }: Runtime, files: readonly string[]): Promise<string | null> {
  const [entry = ""] = files;
  const getPackageDepth = (path: string): number => path.split("/node_modules/").length;
  for (const path of files.filter(
    (each) => /\.[cm]?[jt]s$/.test(each) && getPackageDepth(each) <= getPackageDepth(entry),
  )) {
    const source = (await readTextIfExists(fs, path)) ?? "";
    const found = variable.exec(source);
    if (found === null) continue;
    const name = found.slice(1).find((each) => each !== undefined);
    return `${name} (${basename(path)}:${source.slice(0, found.index).split("\n").length})`;
  }
  return null;
}
