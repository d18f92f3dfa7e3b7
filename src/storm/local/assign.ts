/** Assigns executors to workers round-robin by task id, like Storm's default scheduler. */
import { pushAll } from "../../platform/base/index.ts";
import type { TopologyPlan } from "../executor/index.ts";
import type { TasksByWorker } from "../worker/index.ts";

/** Workers are numbered from 0, and the tasks of each are sorted. Workers that would get no executor are omitted. */
export function assignTasks(plan: TopologyPlan, workers: number): TasksByWorker {
  const used = Math.min(workers, plan.executors.length);
  const assignment: number[][] = Array.from({ length: used }, () => []);
  for (const [index, executor] of plan.executors.entries()) pushAll(assignment[index % used] ?? [], executor.tasks);
  return new Map(assignment.entries());
}
