/**
 * Finds the last bolts whose result a check does not see. The tuples that reach one do not show what it keeps.
 * This code is pure.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import { listLastBolts } from "../graph.ts";
import { explainUnreadFile, explainUnseenResult } from "../reasons.ts";
import { listFileUses } from "./file-uses.ts";
import type { RunSummary } from "./run-summary.ts";
import type { View } from "./view.ts";

/** Returns why the check cannot tell, or null if it sees the result of each last bolt. */
export function findUnseenResult(reference: RunSummary, views: readonly View[]): Text | null {
  const { files = {}, stored, mayWriteUnseen } = reference.record;
  for (const { id } of listLastBolts(reference.nodes)) {
    const { executed, written, lines, isSubprocess } = reference.get(id);
    const isSeen = views.some(
      ({ component, kind }) => component === id && ["published", "stored", "file", "answers"].includes(kind),
    );
    if (isSeen || executed.length === 0) continue;
    const file = listFileUses(reference, id).find(({ name, isChanged }) => isChanged && Object.hasOwn(files, name));
    if (file !== undefined) return explainUnreadFile(id, file.name, files[file.name] === "");
    const writesOutside = mayWriteUnseen === true && written.some((name) => !Object.hasOwn(stored, name));
    if (writesOutside || ((isSubprocess || mayWriteUnseen === true) && lines.length === 0 && written.length === 0))
      return explainUnseenResult(id);
  }
  return null;
}
