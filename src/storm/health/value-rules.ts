/** Finds the mistakes by which a component computes or emits wrong values. This code is pure. */
import type { Cell, CodeMark, StreamEvidence, TaskEvidence } from "../topology/task-evidence.ts";
import {
  addsUp,
  type ComponentEvidence,
  countEmits,
  hasMark,
  listReaders,
  listStreams,
  type Mistake,
  readColumn,
} from "./mistake.ts";

/** A short input may repeat itself, and a short run has no need of output before its end. */
const longRunSecs = 10;
/** A few values may be in the wrong column by chance. */
const swappedTuplesMin = 4;

export function listValueMistakes(component: ComponentEvidence): (Mistake | undefined)[] {
  const { first, tasks, received, hasEnded } = component;
  if (first.code == null || !component.hasRunFor(1)) return [];
  const atMark = (mark: CodeMark, cause: Mistake["cause"], isNote: boolean): Mistake | undefined =>
    hasMark(first, mark) ? { cause, site: first.code?.marks?.[mark] ?? first.site, isNote } : undefined;
  const isLong = tasks.some(({ activeSecs }) => activeSecs >= longRunSecs);
  const isMute = isLong && !hasEnded && !hasMark(first, "prints") && countEmits(tasks) === 0 && addsUp(first);
  return [
    // A spout may recognize the end of its queue by the identity of a constant.
    atMark("identityTest", "identity-test", received === 0),
    atMark("wholeDivision", "whole-division", true),
    isMute ? atMark("printsInCleanup", "prints-at-end", true) : undefined,
    findCountedTicks(component),
    findSwappedFields(component),
    findOverlap(component),
    first.inputs?.length === 0 ? findCycle(first) : undefined,
  ];
}

function findCountedTicks({ first, received, hasRunFor }: ComponentEvidence): Mistake | undefined {
  const { tickSecs, window, site } = first;
  if (tickSecs === 0 || window != null || received === 0 || !hasRunFor(tickSecs)) return undefined;
  return hasMark(first, "ignoresSource") ? { cause: "ticks-as-data", site, values: { seconds: tickSecs } } : undefined;
}

/** Finds a field that the bolt both receives and declares, but whose values it emits under another name. */
function findSwappedFields({ first, tasks, all }: ComponentEvidence): Mistake | undefined {
  const inputs = (first.inputs ?? []).flatMap((input) => listStreams(all, input));
  for (const { id, fields, readers } of first.streams) {
    const own = listStreams(tasks, { componentId: first.componentId, streamId: id });
    if (readers.length === 0) continue;
    for (const field of fields) {
      const other = fields.find((each) => isMoved(inputs, field, own, each));
      if (other === undefined) continue;
      const [cell] = readColumn(own, field);
      const hasOtherType = typeof cell !== typeof readColumn(inputs, field)[0];
      const isMutual = isMoved(inputs, other, own, field);
      // A bolt may rename a field, and give the old name to a new value of the same type.
      if (!hasOtherType && !isMutual) continue;
      const values = { field, other, example: String(cell), fields: fields.join(", ") };
      return { cause: "fields-swapped", site: own.find(({ site }) => site)?.site, values, isNote: !hasOtherType };
    }
  }
  return undefined;
}

function isMoved(inputs: readonly StreamEvidence[], from: string, own: readonly StreamEvidence[], to: string): boolean {
  const given = new Set<Cell>(readColumn(inputs, from));
  const moved = readColumn(own, to);
  const count = (cells: readonly Cell[]) => cells.filter((cell) => given.has(cell)).length;
  const isMostly = count(moved) >= Math.max(swappedTuplesMin, moved.length / 2);
  return isMostly && readColumn(own, from).length > 0 && count(readColumn(own, from)) === 0;
}

/** A sum over sliding windows can be meant, as for their average, so this is a note. */
function findOverlap(component: ComponentEvidence): Mistake | undefined {
  const { first, tasks } = component;
  const { lengthMs, slideMs, lengthCount, slideCount } = first.window ?? {};
  const ratio = lengthMs != null && slideMs != null ? lengthMs / slideMs : (lengthCount ?? 0) / (slideCount ?? 1);
  if (ratio <= 1 || hasMark(first, "readsWindowChanges") || !tasks.some(({ window }) => window?.hasClosed))
    return undefined;
  const adder = [first, ...listReaders(component)].find((task) => addsUp(task) && !hasMark(task, "clearsTable"));
  if (adder === undefined) return undefined;
  const { total, keyedTotal } = adder.code?.marks ?? {};
  const values = { count: Math.ceil(ratio), adder: adder.componentId };
  return { cause: "windows-overlap", site: keyedTotal ?? total ?? adder.site, values, isNote: true };
}

/** A generator may cycle through its examples, so this is a note. */
function findCycle({ streams, activeSecs, idleSecs }: TaskEvidence): Mistake | undefined {
  if (activeSecs - idleSecs < longRunSecs) return undefined;
  for (const { sample = [], emitted = 0, site } of streams) {
    const rows = sample.map((row) => (row.includes(null) ? Number.NaN : row.join()));
    for (let count = 1; 2 * count <= rows.length && emitted > rows.length; count++)
      if (rows.slice(count).every((row, index) => row === rows[index]))
        return { cause: "input-cycles", site, values: { count, emitted }, isNote: true };
  }
  return undefined;
}
