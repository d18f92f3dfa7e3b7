/** Trident's internal groupings. Source: IdentityGrouping and IndexHashGrouping of Storm 2.8. */
import { requireSync } from "../platform/base/index.ts";
import type { CustomStreamGrouping } from "../storm/topology/index.ts";

/** Keeps tuples in their partition: the first task sends to the first task, the second to the second, and so on. */
export function createIdentityGrouping(): CustomStreamGrouping {
  const targetsBySource = new Map<number, readonly number[]>();
  return {
    prepare: (context, { componentId }, targetTasks) => {
      // Both components have the same number of tasks, unless `storm-lab check` has changed one.
      for (const [index, task] of context.getComponentTasks(componentId).entries())
        targetsBySource.set(task, [targetTasks[index % targetTasks.length] as number]);
    },
    chooseTasks: (taskId) => targetsBySource.get(taskId) as readonly number[],
  };
}

/** Sends all tuples of a batch to one task. The first value of each tuple is its transaction id. */
export function createBatchGrouping(): CustomStreamGrouping {
  let targets: readonly (readonly number[])[] = [];
  return {
    prepare: (_context, _stream, targetTasks) => {
      targets = targetTasks.map((task) => [task]);
    },
    chooseTasks: (_taskId, values) =>
      targets[chooseBatchPartition(values[0] as number, targets.length)] as readonly number[],
  };
}

/** Returns the index of the task that gets a whole batch. */
export function chooseBatchPartition(txid: number, partitions: number): number {
  return txid % partitions;
}

/**
 * Wraps a custom grouping so that it receives Storm's value layout: the transaction attempt, then the stream's fields.
 */
export function adaptCustomGrouping(grouping: CustomStreamGrouping): CustomStreamGrouping {
  const { refreshLoad } = requireSync(grouping, "partition(…)");
  return {
    prepare: (context, stream, targetTasks) => grouping.prepare(context, stream, targetTasks),
    chooseTasks: (taskId, values) => {
      const own = values.slice(1);
      own[0] = { txid: values[0], attempt: values[1] };
      return grouping.chooseTasks(taskId, own);
    },
    ...(refreshLoad === undefined ? {} : { refreshLoad: refreshLoad.bind(grouping) }),
  };
}
