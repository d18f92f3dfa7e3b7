/** The one-sentence description of each finding: the component, the cause, and then the effect. */

import { escapeControls, pluralize } from "../../../platform/base/index.ts";
import { type Text, truncateLine } from "../../../platform/i18n/index.ts";
import { isKeyedGrouping, listGroupingFields } from "../../../storm/topology/index.ts";
import type { Cause } from "../report.ts";
import type { ComponentNode } from "../runner.ts";
import type { FaultEvidence } from "./diagnosis.ts";
import { formatValue } from "./entries.ts";
import type { Emit, Execution } from "./trace-records.ts";
import { readsTuples, type ViewDifference } from "./view.ts";

const valueWidthMax = 60;

/** Truncates user data to fit on a line. */
export function shorten(text: unknown): string {
  return truncateLine(escapeControls(String(text)), valueWidthMax);
}

export function describeDifference(difference: ViewDifference): Text {
  const { item, expected, actual } = difference;
  if (item !== undefined) return describeCopies(difference, shorten(formatValue(item)));
  const subject = nameEntry(difference);
  const was = shorten(expected);
  const is = shorten(actual);
  if (actual === undefined) return { en: `${subject.en} is missing`, zh: `${subject.zh}缺失` };
  if (expected === undefined)
    return { en: `${subject.en} is ${is}, but should not exist`, zh: `${subject.zh}是 ${is}，但该项不应存在` };
  return { en: `${subject.en} is ${is} instead of ${was}`, zh: `${subject.zh}是 ${is}，而不是 ${was}` };
}

/** Adds a note that a number is the sum over a bolt's tasks. */
export function mentionSum({ en, zh }: Text): Text {
  return { en: `${en}, summed over all tasks`, zh: `${zh}（各个 task 相加）` };
}

export function describeParts(difference: ViewDifference, parts: readonly number[]): Text {
  const name = nameEntry(difference);
  const total = difference.expected;
  return {
    en: `${name.en} is ${parts.join(" in one task and ")} in another, and no task has the total ${total}`,
    zh: `${name.zh}在各个 task 中分别是 ${parts.join("、")}，没有任何 task 得到总数 ${total}`,
  };
}

function describeCopies({ view, path, expected, actual }: ViewDifference, item: string): Text {
  const bolt = `"${view.component}"`;
  const was = Number(expected ?? 0);
  const is = Number(actual ?? 0);
  const countTimes = (count: number) => ["never", "once", "twice"][count] ?? `${count} times`;
  const times = `${countTimes(is)} instead of ${countTimes(was)}`;
  if (view.kind === "output" && view.name === "printed")
    return {
      en: `${bolt} prints ${pluralize(is, "line")} instead of ${was}`,
      zh: `${bolt} 打印了 ${is} 行，而不是 ${was} 行`,
    };
  if (view.kind === "output") return { en: `${bolt} writes ${times}`, zh: `${bolt} 写了 ${is} 次，而不是 ${was} 次` };
  if (view.kind === "tuples")
    return is === 0
      ? { en: `${item} never reaches ${bolt}`, zh: `${item} 没有到达 ${bolt}` }
      : { en: `${item} reaches ${bolt} ${times}`, zh: `${item} 到达 ${bolt} ${is} 次，而不是 ${was} 次` };
  if (view.kind === "lines")
    return is === 0
      ? { en: `${bolt} never prints ${item}`, zh: `${bolt} 没有打印 ${item}` }
      : { en: `${bolt} prints ${item} ${times}`, zh: `${bolt} 打印了 ${is} 次 ${item}，而不是 ${was} 次` };
  const list = shorten(path.join(".") || view.name);
  if (was === 0) return { en: `${list} contains the incorrect entry ${item}`, zh: `${list} 里有错误的一项 ${item}` };
  return is === 0
    ? { en: `${list} is missing ${item}`, zh: `${list} 里缺少 ${item}` }
    : { en: `${list} contains ${item} ${times}`, zh: `${list} 里有 ${is} 个 ${item}，而不是 ${was} 个` };
}

function nameEntry({ view, path }: ViewDifference): Text {
  const { kind, component } = view;
  if (kind === "printed") {
    const label = shorten(path.at(-1));
    return { en: `the number printed after "${label}"`, zh: `打印在 "${label}" 后面的数` };
  }
  if (kind === "file") {
    const place = shorten(JSON.stringify(path[0] === view.name ? path.slice(1).join(".") : path[0]));
    return { en: `${place} in ${view.name}`, zh: `${view.name} 里的 ${place} ` };
  }
  if (kind === "answers") {
    const args = shorten(JSON.stringify(path.at(-1)));
    return { en: `the result for ${args}`, zh: `${args} 的调用结果` };
  }
  if (kind === "last-lines") {
    const like = path.map((form) => shorten(JSON.stringify(form)))[0];
    if (like === undefined) return { en: `the last line of "${component}"`, zh: `"${component}" 的最后一行` };
    return { en: `the last line like ${like}`, zh: `最后一行 ${like} ` };
  }
  const name = shorten(readsTuples(view) ? `[${path.join(", ")}]` : path.join("."));
  if (kind === "sums" && path.length === 1)
    return { en: `the sum of the numbers that reach "${component}"`, zh: `"${component}" 收到的数之和` };
  if (kind === "sums") return { en: `the sum of ${name} at "${component}"`, zh: `"${component}" 收到的 ${name} 之和` };
  if (!readsTuples(view)) return { en: name, zh: `${name} ` };
  return { en: `the number in ${name} at "${component}"`, zh: `"${component}" 收到的 ${name} 里的数` };
}

export function describeDropped({ event }: Emit | Execution): Text {
  const tuple = shorten(formatValue(event.values));
  return { en: `${tuple} is never processed`, zh: `${tuple} 没有得到处理` };
}

export function describeReadTwice(spout: string, tasks: number, tuple: string): Text {
  return {
    en: `Each of the ${tasks} tasks of "${spout}" reads the whole input: they all emit ${shorten(tuple)}.`,
    zh: `"${spout}" 的 ${tasks} 个 task 都读了全部输入：它们都发出了 ${shorten(tuple)}。`,
  };
}

export function describeParallelMistake(
  cause: Cause,
  {
    component,
    tasks,
    inputs,
    isOneWorker,
    isTrident,
  }: { component: string; tasks: number; inputs: ComponentNode["inputs"]; isOneWorker: boolean; isTrident: boolean },
  effect: Text,
): Text {
  const bolt = `"${component}"`;
  const grouping = (inputs.find((input) => !isKeyedGrouping(input.grouping)) ?? inputs[0])?.grouping;
  const by = grouping !== undefined && isKeyedGrouping(grouping) ? ` (${listGroupingFields(grouping).join(", ")})` : "";
  if (cause === "key-split" && isTrident)
    return join(
      {
        en: `Tuples that belong together are spread over the ${tasks} partitions of ${bolt}`,
        zh: `本应一起处理的 tuple 被分散到了 ${bolt} 的 ${tasks} 个分区`,
      },
      effect,
    );
  if (cause === "key-split")
    return join(
      {
        en: `The ${grouping?.type} grouping${by} spreads tuples that belong together over the ${tasks} tasks of ${bolt}`,
        zh: `${grouping?.type} grouping${by} 将本应一起处理的 tuple 分给了 ${bolt} 的 ${tasks} 个 task`,
      },
      effect,
    );
  if (cause === "order-changed")
    return join(
      {
        en: `Tuples with the same key are reordered across the ${tasks} tasks of ${bolt}, and the result depends on their order`,
        zh: `同一个 key 的 tuple 在 ${bolt} 的 ${tasks} 个 task 之间发生乱序，而结果取决于顺序`,
      },
      effect,
    );
  if (cause !== "shared-variable")
    return join(
      { en: `${bolt} produces a different result when run in parallel`, zh: `${bolt} 并行运行时结果不同` },
      effect,
    );
  return isOneWorker
    ? join(
        {
          en: `The tasks of ${bolt} in one worker publish the same variable`,
          zh: `${bolt} 在同一个 worker 里的 task 发布了同一个变量`,
        },
        effect,
      )
    : join(
        {
          en: `${bolt} relies on a variable that tasks share only within one worker`,
          zh: `${bolt} 依赖的变量只在同一个 worker 内共用`,
        },
        effect,
      );
}

/** Describes a spout tuple that no acker tracks. `silent` lists the bolts that never ack. */
export function describeUntracked(emit: Emit, silent: readonly string[]): Text {
  const { component, event } = emit;
  const names = silent.map((id) => `"${id}"`);
  const also = {
    en: silent.length === 0 ? "" : `; ${names.join(" and ")} never ${silent.length === 1 ? "acks" : "ack"} either`,
    zh: silent.length === 0 ? "" : `；${names.join("、")} 也从不 ack`,
  };
  if (event.messageId !== null)
    return {
      en: `topology.acker.executors is 0, so the tuples of "${component}" are not tracked${also.en}.`,
      zh: `topology.acker.executors 为 0，因此“${component}”的 tuple 不会被跟踪${also.zh}。`,
    };
  if (isReplay(emit))
    return {
      en: `"${component}" replays a tuple without a message id, so the replay is not tracked.`,
      zh: `“${component}”重发 tuple 时未指定 message id，因此这次重发不会被跟踪。`,
    };
  return {
    en: `"${component}" emits without a message id, so its tuples are never acked and losses go unnoticed${also.en}.`,
    zh: `“${component}”发出 tuple 时未指定 message id，因此收不到 ack，丢失也无法察觉${also.zh}。`,
  };
}

export function describeMissingAck({ component, event }: Execution, isAfterFault: boolean): Text {
  const tuple = shorten(formatValue(event.values));
  if (isAfterFault)
    return {
      en: `After a fault, "${component}" never acks ${tuple}; it may be waiting for a tuple that will not be replayed.`,
      zh: `故障之后，“${component}”始终未 ack ${tuple}，可能是在等待一个不会重发的 tuple。`,
    };
  return {
    en: `"${component}" neither acks nor fails ${tuple}, so its message times out.`,
    zh: `“${component}”对 ${tuple} 既不 ack 也不 fail，导致消息超时。`,
  };
}

export function describeEmitAfterAck({ component, event }: Emit): Text {
  const tuple = shorten(formatValue(event.values));
  return {
    en: `"${component}" acks its input before emitting ${tuple}, so the tuple tree never completes and the message times out.`,
    zh: `“${component}”先 ack 输入再发出 ${tuple}，因此 tuple 树永远无法完成，导致消息超时。`,
  };
}

export function describeSharedFile(component: string, file: string, effect: Text): Text {
  return join(
    {
      en: `The tasks of "${component}" overwrite each other's data in ${file}`,
      zh: `“${component}”的各个 task 在 ${file} 中互相覆盖数据`,
    },
    effect,
  );
}

export function explainLostTuple(
  { cause, component, isDiverted, file, database, emit }: FaultEvidence,
  effect: Text,
): Text {
  const name = `"${component}"`;
  if (database !== undefined) return join(describeLostWrite(cause, name, shorten(database)), effect);
  if (cause === "no-message-id" && emit !== undefined && isReplay(emit))
    return join(
      {
        en: `${name} replays a tuple without a message id, so a second loss cannot be recovered`,
        zh: `${name} 重发 tuple 时未指定 message id，再次丢失将无法恢复`,
      },
      effect,
    );
  if (cause === "early-ack" && file !== undefined)
    return join(
      {
        en: `${name} acks a tuple before its line is written to the file`,
        zh: `${name} 还没把这一行写进文件，就 ack 了 tuple`,
      },
      effect,
    );
  if (isDiverted === true)
    return join(
      {
        en: `A replayed tuple reaches ${name} after its window has closed and is never added to that window's result`,
        zh: `重发的 tuple 到达 ${name} 时窗口已关闭，且该迟到的 tuple 未被计入窗口结果`,
      },
      effect,
    );
  const causes: Partial<Record<Cause, Text>> = {
    "no-message-id": {
      en: `The tuples of ${name} are not tracked, so lost tuples cannot be replayed`,
      zh: `${name} 的 tuple 未被跟踪，丢失后无法重发`,
    },
    "no-replay": {
      en: `${name} does not replay a tuple that failed or was never acked`,
      zh: `${name} 没有重发失败的或没收到 ack 的 tuple`,
    },
    "unanchored-emit": {
      en: `${name} emits without anchoring to all of its inputs, so the spout is not notified of a loss`,
      zh: `${name} 发出 tuple 时未锚定所有输入，丢失时 spout 不会收到通知`,
    },
    "early-ack": {
      en: `${name} acks a tuple before it finishes processing it, so the tuple is never replayed`,
      zh: `${name} 在处理完成之前就 ack 了 tuple，因此该 tuple 不会被重发`,
    },
    "replay-ignored": {
      en: `${name} skips a replayed tuple, although its first attempt was lost`,
      zh: `${name} 跳过了重发的 tuple，但第一次的处理结果已经丢失`,
    },
    "replay-changed": {
      en: `${name} replays a failed tuple with different values`,
      zh: `${name} 重发失败的 tuple 时使用了不同的值`,
    },
    "file-overwritten": {
      en: `The file that ${name} writes is truncated on every start, and acked lines are not replayed`,
      zh: `${name} 的文件在每次启动时都会被清空，而已 ack 的行不会重发`,
    },
    "late-replay": {
      en: `A replayed tuple reaches ${name} after its window has closed, so it is dropped and acked`,
      zh: `重发的 tuple 到达 ${name} 时，它的窗口已经关闭，于是它被丢弃并 ack`,
    },
    "state-not-put": {
      en: `${name} modifies a value in its state without calling put again, so no checkpoint saves the change`,
      zh: `${name} 修改了状态里的值，却没有再 put，所以没有 checkpoint 保存这次修改`,
    },
    "state-in-memory": {
      en: `${name} keeps its state only in memory, so the state is lost when its worker crashes`,
      zh: `${name} 的状态只保存在内存中，worker 崩溃后即丢失`,
    },
  };
  return join(
    causes[cause] ?? { en: `A fault changes the result of ${name}`, zh: `故障改变了 ${name} 的结果` },
    effect,
  );
}

function describeLostWrite(cause: Cause, bolt: string, database: string): Text {
  if (cause === "early-ack")
    return {
      en: `${bolt} acks a tuple before writing it to ${database}, so the tuple is never replayed`,
      zh: `${bolt} 在写入 ${database} 之前就 ack 了 tuple，因此该 tuple 不会被重发`,
    };
  if (cause === "replay-ignored")
    return {
      en: `${bolt} crashes between two writes to ${database} and then skips the replay as a duplicate`,
      zh: `${bolt} 在两次写入 ${database} 之间崩溃，之后将重发的 tuple 当作重复数据跳过`,
    };
  return {
    en: `${bolt} deletes its results from ${database} on every start, and acked tuples are not replayed`,
    zh: `${bolt} 每次启动都会删除 ${database} 中的结果，而已 ack 的 tuple 不会重发`,
  };
}

export function describeReplay(component: string, effect: Text, isBatch: boolean): Text {
  if (isBatch)
    return join(
      { en: `"${component}" treats a replayed batch as a new one`, zh: `“${component}”将重发的批次当作新批次处理` },
      effect,
    );
  return join(
    { en: `"${component}" treats a replayed tuple as a new one`, zh: `“${component}”将重发的 tuple 当作新 tuple 处理` },
    effect,
  );
}

export function describeRepeat(component: string, effect: Text): Text {
  return join(
    {
      en: `"${component}" tracks what it has seen only in memory, so it repeats that work after its worker crashes`,
      zh: `“${component}”只在内存中记录已处理的数据，因此 worker 崩溃后会重复处理`,
    },
    effect,
  );
}

/** Adds a note that the sentence's numbers refer to a shortened input. */
export function mentionInput({ en, zh }: Text, tuples: number): Text {
  const first = tuples === 1 ? "the first tuple" : `the first ${tuples} tuples`;
  return { en: `${en.slice(0, -1)} (input: ${first}).`, zh: `${zh.slice(0, -1)}（输入：前 ${tuples} 个 tuple）。` };
}

function isReplay(emit: Emit): boolean {
  return emit.message !== null && emit.message.emits[0] !== emit;
}

function join({ en, zh }: Text, effect: Text): Text {
  return { en: `${en}: ${effect.en}.`, zh: `${zh}：${effect.zh}。` };
}
