/** Classifies how a component uses its files, and derives the cause of lost lines from that. */
import type { FaultEvidence } from "./diagnosis.ts";
import { maskFileName, splitRecords } from "./guesses.ts";
import type { RunSummary } from "./run-summary.ts";
import { listFieldViews } from "./value-views.ts";
import type { View } from "./view.ts";

export interface FileUse {
  readonly name: string;
  /** The task id of each call that truncated the file. */
  readonly emptiedBy: number[];
  writes: number;
  isRead: boolean;
  isChanged: boolean;
  /** True if another file was renamed over this one. */
  isMoved: boolean;
  isOpenedInCleanup: boolean;
  isWrittenInCleanup: boolean;
  /** The source line that truncates the file, or else the first that opens it for writing. */
  site: string | undefined;
}

/** Lists how a component uses each file. The component "" stands for the code that builds the topology. */
export function listFileUses(run: RunSummary, component: string): FileUse[] {
  const uses = new Map<string, FileUse>();
  for (const { event, isFinal } of run.get(component).fileEvents) {
    const name = event.text;
    const use = uses.get(name) ?? {
      name,
      emptiedBy: [],
      writes: 0,
      isRead: false,
      isChanged: false,
      isMoved: false,
      isOpenedInCleanup: false,
      isWrittenInCleanup: false,
      site: undefined,
    };
    uses.set(name, use);
    const mode = event.kind === "open" ? event.mode : "write";
    if (mode === "read") {
      use.isRead = true;
      continue;
    }
    use.isChanged = true;
    if (mode === "write") use.writes++;
    use.isMoved ||= mode === "move";
    if (isFinal) use[mode === "write" ? "isWrittenInCleanup" : "isOpenedInCleanup"] = true;
    if (mode === "replace") use.emptiedBy.push(event.task);
    if (mode === "replace" || use.site === undefined) use.site = event.site;
  }
  return [...uses.values()];
}

/** Returns the files of a view. Each task may have its own. */
export function listUsesOfView(run: RunSummary, { component, name }: Pick<View, "component" | "name">): FileUse[] {
  return listFileUses(run, component).filter((use) => use.isChanged && maskFileName(use.name) === maskFileName(name));
}

/** True if the only task writes the whole file at once, from what it has in memory. */
export function isSnapshot({ emptiedBy, isMoved, isOpenedInCleanup, isRead }: FileUse): boolean {
  return isMoved || isOpenedInCleanup || emptiedBy.length > (isRead ? 0 : 1);
}

/**
 * Explains lost lines by how the file is written, such as truncation on restart. Returns null if that is not the cause.
 */
export function explainLostLines(
  reference: RunSummary,
  run: RunSummary,
  view: View,
): Omit<FaultEvidence, "listWitnesses"> | null {
  const { component, name: file } = view;
  if (view.kind !== "file" || !run.record.events.some(({ kind }) => kind === "death")) return null;
  const [atLoad] = listUsesOfView(reference, { ...view, component: "" });
  if (atLoad !== undefined) return { cause: "file-overwritten", component, file, site: atLoad.site };
  const [use] = listUsesOfView(reference, view);
  if (use === undefined || isSnapshot(use) || run.get(component).died.size === 0) return null;
  const lines = splitRecords(reference.record.files?.[use.name] ?? "").length;
  const tuples = reference.get(component).executed.length;
  // If `cleanup` writes only a few lines, they are totals. Those were lost from memory, not from the file.
  const isSummary = use.isWrittenInCleanup && 2 * lines < tuples;
  if (isSummary || listFieldViews(reference, component).length > 0) return null;
  if (listUsesOfView(run, view).some(({ emptiedBy }) => emptiedBy.length > 1))
    return { cause: "file-overwritten", component, file, site: use.site };
  const isBuffered = use.isWrittenInCleanup || (lines >= tuples && use.writes > 0 && 2 * use.writes <= tuples);
  return isBuffered ? { cause: "early-ack", component, file } : null;
}

/** Returns a file of the view that several tasks have truncated. */
export function findSharedFile(run: RunSummary, view: View): FileUse | undefined {
  if (view.kind !== "file") return undefined;
  return listUsesOfView(run, view).find(({ emptiedBy }) => new Set(emptiedBy).size > 1);
}
