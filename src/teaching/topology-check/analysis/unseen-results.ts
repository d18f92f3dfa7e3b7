/** Finds the bolts whose result the check cannot observe. */
import type { Text } from "../../../platform/i18n/index.ts";
import { isWindowed, listLastBolts } from "../graph.ts";
import { explainInstability, explainUnnoticedControl, explainUnreadFile, explainUnseenResult } from "../reasons.ts";
import { listFileUses } from "./file-uses.ts";
import type { RunSummary } from "./run-summary.ts";
import { type ComparedView, listResultViews, readsTuples } from "./view.ts";

/** Returns why the check is inconclusive, by bolt id. `isNamed` is true if the user specified the result. */
export function findUnseenResults(
  reference: RunSummary,
  views: readonly ComparedView[],
  isNamed: boolean,
): Map<string, Text> {
  const lastBolts = listLastBolts(reference.nodes).map(({ id }) => id);
  const results = listResultViews(views);
  const hasSeenAny = results.some(({ showsControl }) => showsControl);
  const reasons = reference.nodes.flatMap(({ id }) => {
    const own = results.filter(({ component }) => component === id);
    const isLast = lastBolts.includes(id) && reference.get(id).executed.length > 0;
    // One input-dependent view is enough, as other output may be constant. But every database must be input-dependent.
    const needsAll = !hasSeenAny || (isLast && !own.some(({ showsControl }) => showsControl));
    const blind = own.find(({ kind, showsControl }) => !showsControl && (needsAll || kind === "stored"));
    const explain = blind?.instability === "chance" ? explainInstability : explainUnnoticedControl;
    const reason = (isLast && !isNamed ? findUnreadOutput(reference, id, own) : null) ?? (blind && explain(blind));
    return reason === undefined ? [] : [[id, reason] as const];
  });
  return new Map(reasons);
}

/** Finds output to a file or server that no view covers, so that the check cannot tell whether it is correct. */
function findUnreadOutput(reference: RunSummary, bolt: string, views: readonly ComparedView[]): Text | null {
  const { files = {}, stored, mayWriteUnseen, databases } = reference.record;
  // If any database could not be read, the result may be there, so files and other databases are not enough.
  const sufficient = ["published", "answers", ...(databases === "unread" ? [] : ["stored", "file"])];
  if (views.some(({ kind }) => sufficient.includes(kind))) return null;
  const { written, lines, isSubprocess } = reference.get(bolt);
  const file = listFileUses(reference, bolt).find(({ name, isChanged }) => isChanged && Object.hasOwn(files, name));
  if (file !== undefined) return explainUnreadFile(bolt, file.name, files[file.name] === "");
  const writesOutside = mayWriteUnseen === true && written.some((name) => !Object.hasOwn(stored, name));
  const shouldShowMore = databases === "read" || isWindowed(reference.nodes, bolt);
  const mayWrite = isSubprocess || mayWriteUnseen === true || (shouldShowMore && views.every(readsTuples));
  const isSilent = lines.length === 0 && written.length === 0;
  return writesOutside || databases === "unread" || (mayWrite && isSilent) ? explainUnseenResult(bolt) : null;
}
