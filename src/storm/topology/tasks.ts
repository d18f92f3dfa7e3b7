/**
 * Computes how many tasks a component has and how its executors share them. Nimbus and local runs use the same rule.
 * Source: Storm's Nimbus.componentParallelism and Utils.partitionFixed, 2.8.
 */
import type { Conf } from "./config.ts";

/** `conf` is the topology's conf, overridden by the component's. `hint` is the number of executors at the start. */
export function countTasks(hint: number, conf: Conf): number {
  const requested = (conf["topology.tasks"] as number | null | undefined) ?? hint;
  const max = (conf["topology.max.task.parallelism"] as number | null | undefined) ?? requested;
  return Math.min(requested, max);
}

/** Splits items into near-equal parts, largest first. No part is empty, because every executor needs a task. */
export function partitionFixed<T>(items: readonly T[], parts: number): T[][] {
  const size = Math.floor(items.length / parts);
  const larger = items.length % parts;
  const result: T[][] = [];
  for (let part = 0, start = 0; part < parts && start < items.length; part++) {
    const end = start + size + (part < larger ? 1 : 0);
    result.push(items.slice(start, end));
    start = end;
  }
  return result;
}
