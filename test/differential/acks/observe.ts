/** Extracts the deterministic part of a run: the tuples that each bolt and task receives, and each row's outcome. */
import type { Json, Observations } from "../suite.ts";
import { formatValue } from "../values.ts";
import type { AcksDescription, AcksResult, Execution } from "./description.ts";
import { choosesSameTasks, createRaceTest } from "./races.ts";

export function observeAcks(description: AcksDescription, result: AcksResult): Observations {
  const observations: Record<string, Json> = { "refused emits": result.refusedEmits.toSorted() };
  for (const [bolt, executions] of Map.groupBy(result.executions, (execution) => execution.bolt))
    observations[`tuples at ${bolt}`] = executions.map((execution) => formatExecution(description, execution)).sort();
  const isRace = createRaceTest(description, result.executions);
  for (const [row, callbacks] of Map.groupBy(result.callbacks, (callback) => callback.row)) {
    // A race decides between ack, fail and no callback, but never gives two callbacks.
    if (description.ackers === 0 || callbacks.length > 1 || !isRace(String(row)))
      observations[`callbacks of ${row}`] = callbacks.map(({ type }) => type);
  }
  return observations;
}

function formatExecution({ bolts }: AcksDescription, execution: Execution): string {
  const { bolt, from, stream, id, rows, roots, key, taskIndex } = execution;
  const input = bolts[Number(bolt.slice(1))]?.inputs.find((each) => each.from === from && each.stream === stream);
  const task = input !== undefined && choosesSameTasks(input) ? `task ${taskIndex}` : "any task";
  return `${id} on ${stream} of ${from}, key ${formatValue(key)}, in ${roots} trees (${rows}), at ${task}`;
}
