/** Says what Storm determines of a run: which tuples each bolt gets, at which task, and how each row ends at its spout. */
import type { Json, Observations } from "../suite.ts";
import { formatValue } from "../values.ts";
import type { AcksDescription, AcksResult, Execution, Input } from "./description.ts";

export function observeAcks(description: AcksDescription, result: AcksResult): Observations {
  const observations: Record<string, Json> = { "refused emits": result.refusedEmits.toSorted() };
  for (const [bolt, executions] of Map.groupBy(result.executions, (execution) => execution.bolt))
    observations[`tuples at ${bolt}`] = executions.map((execution) => formatExecution(description, execution)).sort();
  for (const [row, callbacks] of Map.groupBy(result.callbacks, (callback) => callback.row)) {
    const tree = result.executions.filter((execution) => execution.rows.split(" ").includes(String(row)));
    // A race decides between ack, fail and no callback, but never gives two callbacks.
    if (description.ackers === 0 || callbacks.length > 1 || !isRace(tree))
      observations[`callbacks of ${row}`] = callbacks.map(({ type }) => type);
  }
  return observations;
}

/** True: the tuples of this input reach the same tasks in each run. */
export function choosesSameTasks({ from, grouping }: Input): boolean {
  if (grouping.type === "shuffle" || grouping.type === "none" || grouping.type === "local-or-shuffle") return false;
  // It counts what its source has sent, and only a spout sends in a fixed order.
  return grouping.type !== "partial-key" || from.startsWith("s");
}

function formatExecution({ bolts }: AcksDescription, execution: Execution): string {
  const { bolt, from, stream, id, rows, roots, key, taskIndex } = execution;
  const input = bolts[Number(bolt.slice(1))]?.inputs.find((each) => each.from === from && each.stream === stream);
  const task = input !== undefined && choosesSameTasks(input) ? `task ${taskIndex}` : "any task";
  return `${id} on ${stream} of ${from}, key ${formatValue(key)}, in ${roots} trees (${rows}), at ${task}`;
}

/**
 * If a bolt uses a tuple after its ack, the order of the acker's messages decides how the tree ends. That order is fixed only if the tree
 * is a chain down to this tuple, and if no child was emitted before the ack.
 */
function isRace(tree: readonly Execution[]): boolean {
  if (!tree.some(isUsedAfterAck)) return false;
  const levels = [...Map.groupBy(tree, ({ id }) => id.split("/").length)].sort(([a], [b]) => a - b);
  for (const [, [execution, sibling]] of levels) {
    if (execution === undefined || sibling !== undefined) return true;
    if (execution.history[0] === "ack" || execution.history[0] === "fail") return false;
    if (execution.isHeld || isUsedAfterAck(execution)) return true;
  }
  return true;
}

function isUsedAfterAck({ history }: Execution): boolean {
  return history.slice(0, -1).some((action) => action !== "emit");
}
