/** Finds submissions that have made the same changes to the starter. This code is pure. */

import { createHash } from "node:crypto";
import { decodeDamagedText } from "../../../platform/base/index.ts";
import type { FileTree } from "../file-tree.ts";
import { sourceExtension } from "./submission-names.ts";

/**
 * Returns a fingerprint of the source files that differ from the starter's, or of the jars if there are no sources.
 * File names and white space do not count. Returns null if the student has changed nothing.
 */
export function hashChanges(starter: FileTree, submitted: FileTree): string | null {
  const unchanged = new Set(hashCode(starter));
  const changed = new Set(hashCode(submitted).filter((hash) => !unchanged.has(hash)));
  return changed.size === 0 ? null : [...changed].sort().join();
}

/** Returns the groups of two or more submissions that have the same fingerprint. */
export function groupIdentical<T>(fingerprints: ReadonlyMap<T, string | null>): T[][] {
  const groups = Map.groupBy(fingerprints.keys(), (submission) => fingerprints.get(submission));
  groups.delete(null);
  return [...groups.values()].filter(({ length }) => length > 1);
}

function hashCode(files: FileTree): string[] {
  const select = (pattern: RegExp) => [...files].flatMap(([path, bytes]) => (pattern.test(path) ? [bytes] : []));
  const sources = select(sourceExtension).map((bytes) => decodeDamagedText(bytes).replaceAll(/\s/g, ""));
  return (sources.length > 0 ? sources : select(/\.jar$/)).map((code) =>
    createHash("sha256").update(code).digest("hex"),
  );
}
