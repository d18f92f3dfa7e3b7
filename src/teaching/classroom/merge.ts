/** Plans a three-way merge of a lab's files on this computer with the class's, file by file. This code is pure. */
import { type FileTree, hashFiles } from "../homework/index.ts";
import { toPathKey } from "./source-paths.ts";

export interface MergeInput {
  readonly local: FileTree;
  readonly remote: FileTree;
  /** The last version that both sides had. */
  readonly base: FileTree;
  /** The local paths that were saved after the class received `remote`. */
  readonly newer: ReadonlySet<string>;
}

/** Apply the parts in this order. An interrupted merge can then be planned again without losing anything. */
export interface MergePlan {
  /** The older version of each file that both sides changed, under a name that compilers ignore. */
  readonly conflicts: FileTree;
  /** The local paths to move into the backup folder. */
  readonly outdated: readonly string[];
  readonly incoming: FileTree;
}

type File = readonly [path: string, bytes: Uint8Array];

export function planMerge(input: MergeInput): MergePlan {
  const local = indexFiles(input.local);
  const remote = indexFiles(input.remote);
  const base = indexFiles(input.base);
  const conflicts = new Map<string, Uint8Array>();
  const incoming = new Map<string, Uint8Array>();
  const outdated: string[] = [];
  for (const key of new Set([...local.keys(), ...remote.keys()])) {
    const ours = local.get(key);
    const theirs = remote.get(key);
    if (isSame(ours, theirs) || isSame(theirs, base.get(key))) continue;
    if (ours !== undefined && !isSame(ours, base.get(key))) {
      // An edit wins over a deletion.
      if (theirs === undefined) continue;
      const older = input.newer.has(ours[0]) ? theirs : ours;
      conflicts.set(`${older[0]}.conflict-${hashFiles(new Map([older])).slice(0, 8)}`, older[1]);
      if (older === theirs) continue;
    }
    if (ours !== undefined) outdated.push(ours[0]);
    if (theirs !== undefined) incoming.set(...theirs);
  }
  return { conflicts, outdated, incoming };
}

function indexFiles(files: FileTree): Map<string, File> {
  return new Map([...files].map((file) => [toPathKey(file[0]), file]));
}

/** Compares two files, ignoring line endings. It decodes them as Latin-1, which preserves the bytes of any encoding. */
function isSame(a: File | undefined, b: File | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  const toText = (bytes: Uint8Array) => Buffer.from(bytes).toString("latin1").replaceAll("\r\n", "\n");
  return a[0] === b[0] && toText(a[1]) === toText(b[1]);
}
