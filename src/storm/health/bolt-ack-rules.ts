/** Finds the line at which a bolt leaves tuples without an ack, or fails all of them. This code is pure. */
import type { AckEvidence, TaskEvidence } from "../topology/task-evidence.ts";
import { type ComponentEvidence, hasMark, type Mistake } from "./mistake.ts";
import { samplingNote } from "./texts/cause-texts.ts";

/** A spout that is this quiet, as are all bolts, is not just waiting for tuples that are on their way. */
const stalledSecs = 3;
/** A few inputs in a row may really be bad. */
const failedTuplesMin = 10;
/** An exercise may drop a tuple or two on purpose, to watch the replay. */
const openTuplesMin = 3;
/** Sampled counts may differ by this many samples for each task. */
const chanceSamplesMax = 2;

export function findAckMistake({ first, tasks, all, received }: ComponentEvidence): Mistake | undefined {
  const marks = first.code?.marks;
  if (marks === undefined || received === 0) return undefined;
  const { acked, failed, open, error } = addUp(tasks);
  const values = { received, count: open, sampling: error > 0 ? samplingNote : "" };
  if (hasMark(first, "fails") && failed >= Math.max(failedTuplesMin, received - error, error)) {
    const site = marks.fails ?? first.site;
    return { cause: acked > error ? "acked-and-failed" : "all-failed", site, values, isNote: acked <= error };
  }
  if (open < error + openTuplesMin || !hasMark(first, "ackGap") || hasMark(first, "acksLater")) return undefined;
  if (!isAwaited(first, all)) return undefined;
  return hasMark(first, "acks")
    ? { cause: "ack-skipped", site: marks.ackGap ?? first.site, values }
    : { cause: "no-ack", site: first.site, values };
}

/** An untracked tuple needs no ack. So a spout must be waiting in vain, and no other bolt may account for that. */
function isAwaited(bolt: TaskEvidence, all: readonly TaskEvidence[]): boolean {
  const components = [...Map.groupBy(all, ({ componentId }) => componentId).values()];
  const bolts = components.filter(([task]) => task?.inputs?.length !== 0);
  const holds = (tasks: readonly TaskEvidence[]) =>
    tasks.some((task) => !hasMark(task, "ackGap") || hasMark(task, "acksLater")) &&
    addUp(tasks).open > addUp(tasks).error;
  const isStalled = all.every(({ idleSecs, call }) => idleSecs >= stalledSecs && call == null);
  const upstream = new Set([bolt.componentId]);
  for (const id of upstream)
    for (const input of all.find(({ componentId }) => componentId === id)?.inputs ?? [])
      upstream.add(input.componentId);
  const spouts = addUp(all.filter(({ componentId, inputs }) => upstream.has(componentId) && inputs?.length === 0));
  const hasTimeouts = spouts.failed > bolts.reduce((sum, tasks) => sum + addUp(tasks).failed, spouts.error);
  return (hasTimeouts || (isStalled && spouts.open > 0)) && !bolts.some(holds);
}

function addUp(tasks: readonly TaskEvidence[]) {
  const sum = (read: (acks: AckEvidence) => number) =>
    tasks.reduce((total, { acks }) => total + (acks ? read(acks) : 0), 0);
  return {
    acked: sum(({ acked }) => acked),
    failed: sum(({ failed }) => failed),
    open: sum(({ open }) => open),
    error: sum(({ step }) => (step > 1 ? chanceSamplesMax * step : 0)),
  };
}
