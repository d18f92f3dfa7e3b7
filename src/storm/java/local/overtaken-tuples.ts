/** Explains why Apache's windows have dropped records that were in order within their partition. This code is pure. */
import { defineError, exitCodes, pluralize } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { TaskEvidence } from "../../topology/index.ts";

/** Throws SL-WINDOW-OVERTAKEN if a window of the topology has dropped such a record. */
export function requireNoneOvertaken(tasks: readonly TaskEvidence[]): void {
  const found = tasks.flatMap(({ componentId, window }) =>
    window?.overtaken ? { componentId, ...window.overtaken } : [],
  );
  const [worst] = found.toSorted((a, b) => b.behindMs - a.behindMs);
  if (worst === undefined) return;
  const { componentId, partition, leader } = worst;
  const count = found.reduce((sum, each) => sum + (each.componentId === componentId ? each.count : 0), 0);
  const seconds = Math.ceil(worst.behindMs / 1000);
  const parallel = listParallelBolts(tasks, componentId).map((id) => `"${id}"`);
  const cause = partition === leader ? describeReordering(parallel, seconds) : describeGap(partition, leader, seconds);
  const fixes = [
    ...(partition === leader ? [] : [onePartition]),
    ...(parallel.length > 0 ? [toOneTask(parallel)] : []),
  ];
  throw overtakenError({
    what: {
      en: `the window of "${componentId}" dropped ${pluralize(count, "tuple")} that had been in order at the source`,
      zh: `“${componentId}”的窗口丢弃了 ${count} 个在数据源中本来有序的 tuple`,
    },
    why: {
      en: `${cause.en}, and Apache Storm's watermark follows the latest timestamp of a stream`,
      zh: `${cause.zh}，而 Apache Storm 的水位线跟随 stream 中最新的时间戳`,
    },
    hint: {
      en: [fixes.map(({ en }) => en).join(" and "), lateStream.en].filter(Boolean).join(", or "),
      zh: [fixes.map(({ zh }) => zh).join("，并"), lateStream.zh].filter(Boolean).join("；或者"),
    },
  });
}

const overtakenError = defineError({
  code: "SL-WINDOW-OVERTAKEN",
  meaning: {
    en: `In a local Java run, an event-time window dropped records that were in order within their partition. Apache \
Storm keeps one timestamp for each input stream, so a faster partition or task makes the others' tuples late.`,
    zh: `本地运行 Java 程序时，事件时间窗口丢弃了在各自分区内有序的记录。Apache Storm 为每个输入 stream 只记一个时间戳，\
所以较快的分区或 task 会让其余的 tuple 迟到。`,
  },
  hint: {
    en: `read the records in time order from one partition, with one task for each component before the window, or \
process the late tuples with withLateTupleStream`,
    zh: "请从单个分区按时间顺序读取记录，并让窗口之前的每个组件只有一个 task；或者用 withLateTupleStream 处理迟到的 tuple",
  },
  exitCode: exitCodes.refused,
});

const onePartition: Text = {
  en: "read all records in time order, with one spout task and from one partition",
  zh: "只用一个 spout task，从单个分区按时间顺序读取全部记录",
};
const lateStream: Text = {
  en: "add withLateTupleStream to the window and process that stream in a bolt",
  zh: "给窗口加上 withLateTupleStream，再用一个 bolt 处理这个 stream",
};

function toOneTask(bolts: readonly string[]): Text {
  return { en: `set the parallelism of ${bolts.join(", ")} to 1`, zh: `把 ${bolts.join("、")} 的并行度设为 1` };
}

function describeGap(partition: string, leader: string, seconds: number): Text {
  return {
    en: `the records from ${leader} were up to ${seconds} s ahead of those from ${partition}`,
    zh: `来自 ${leader} 的记录比来自 ${partition} 的最多领先 ${seconds} 秒`,
  };
}

function describeReordering(bolts: readonly string[], seconds: number): Text {
  const way =
    bolts.length > 0
      ? { en: `in the parallel tasks of ${bolts.join(", ")}`, zh: `在 ${bolts.join("、")} 的并行 task 中` }
      : { en: "on the way", zh: "在途中" };
  return {
    en: `later records overtook them by up to ${seconds} s ${way.en}`,
    zh: `后面的记录${way.zh}超过了它们，最多领先 ${seconds} 秒`,
  };
}

/** Returns the bolts before the window that have several tasks. */
function listParallelBolts(tasks: readonly TaskEvidence[], windowId: string): string[] {
  const byComponent = Map.groupBy(tasks, ({ componentId }) => componentId);
  const listInputs = (id: string) => byComponent.get(id)?.[0]?.inputs ?? [];
  const ids = new Set([windowId]);
  // The loop also visits the ids that it adds.
  for (const id of ids) for (const { componentId } of listInputs(id)) ids.add(componentId);
  return [...ids].filter(
    (id) => id !== windowId && listInputs(id).length > 0 && (byComponent.get(id)?.length ?? 0) > 1,
  );
}
