/** The one-sentence description of each finding: the component, the cause, and then the effect. */

import { escapeControls, pluralize } from "../../../platform/base/index.ts";
import { type Text, truncateLine } from "../../../platform/i18n/index.ts";
import { isKeyedGrouping, listGroupingFields } from "../../../storm/topology/index.ts";
import type { Cause } from "../report.ts";
import type { ComponentNode } from "../runner.ts";
import type { Evidence } from "./diagnosis.ts";
import { formatValue } from "./entries.ts";
import type { Emit, Execution } from "./trace.ts";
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
  if (actual === undefined) return { en: `${subject.en} is missing`, zh: `${subject.zh}不见了` };
  if (expected === undefined)
    return { en: `${subject.en} is ${is}, but should not exist`, zh: `${subject.zh}是 ${is}，但它不该存在` };
  return { en: `${subject.en} is ${is} instead of ${was}`, zh: `${subject.zh}是 ${is}，而不是 ${was}` };
}

/** Adds a note that a number is the sum over a bolt's tasks. */
export function mentionSum({ en, zh }: Text): Text {
  return { en: `${en}, added up over the tasks`, zh: `${zh}（各个 task 相加）` };
}

export function describeParts(difference: ViewDifference, parts: readonly number[]): Text {
  const name = nameEntry(difference);
  const total = difference.expected;
  return {
    en: `${name.en} is ${parts.join(" in one task and ")} in another, and no task knows the total ${total}`,
    zh: `${name.zh}在各个 task 里分别是 ${parts.join("、")}，没有一个 task 知道总数 ${total}`,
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
  if (was === 0) return { en: `${list} has the wrong entry ${item}`, zh: `${list} 里有错误的一项 ${item}` };
  return is === 0
    ? { en: `${list} lacks ${item}`, zh: `${list} 里缺少 ${item}` }
    : { en: `${list} has ${item} ${times}`, zh: `${list} 里有 ${is} 个 ${item}，而不是 ${was} 个` };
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
    return { en: `the answer for ${args}`, zh: `对 ${args} 的回答` };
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
        zh: `属于一起的 tuple 分散到了 ${bolt} 的 ${tasks} 个分区`,
      },
      effect,
    );
  if (cause === "key-split")
    return join(
      {
        en: `The ${grouping?.type} grouping${by} spreads tuples that belong together over the ${tasks} tasks of ${bolt}`,
        zh: `${grouping?.type} grouping${by} 把属于一起的 tuple 分给了 ${bolt} 的 ${tasks} 个 task`,
      },
      effect,
    );
  if (cause === "order-changed")
    return join(
      {
        en: `The tuples of one key overtake each other in the ${tasks} tasks of ${bolt}, and the result depends on their order`,
        zh: `同一个 key 的 tuple 在 ${bolt} 的 ${tasks} 个 task 里互相超过，而结果取决于顺序`,
      },
      effect,
    );
  if (cause !== "shared-variable")
    return join({ en: `${bolt} gives a different outcome in parallel`, zh: `${bolt} 并行运行时结果不同` }, effect);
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
    en: silent.length === 0 ? "" : `; ${names.join(" and ")} never ${silent.length === 1 ? "acks" : "ack"}, either`,
    zh: silent.length === 0 ? "" : `；${names.join("、")} 也从不 ack`,
  };
  if (event.messageId !== null)
    return {
      en: `topology.acker.executors is 0, so nobody tracks the tuples of "${component}"${also.en}.`,
      zh: `topology.acker.executors 是 0，所以没有人跟踪 "${component}" 的 tuple${also.zh}。`,
    };
  if (isReplay(emit))
    return {
      en: `"${component}" replays a tuple without a message id, so nobody tracks the replay.`,
      zh: `"${component}" 重发 tuple 时没有给 message id，所以没有人跟踪这次重发。`,
    };
  return {
    en: `"${component}" emits without a message id, so its tuples get no acks, and no loss is noticed${also.en}.`,
    zh: `"${component}" 发出 tuple 时没有给 message id，所以收不到 ack，丢了也没人知道${also.zh}。`,
  };
}

export function describeMissingAck({ component, event }: Execution, isAfterFault: boolean): Text {
  const tuple = shorten(formatValue(event.values));
  if (isAfterFault)
    return {
      en: `After a fault, "${component}" never acks ${tuple}: it may be waiting for a tuple that will not come again.`,
      zh: `故障之后，"${component}" 每次收到重发的 ${tuple} 都留着不 ack：它可能在等一个不会再来的 tuple。`,
    };
  return {
    en: `"${component}" neither acks nor fails ${tuple}, so its message times out.`,
    zh: `"${component}" 对 ${tuple} 既不 ack 也不 fail，所以它的消息超时了。`,
  };
}

export function describeEmitAfterAck({ component, event }: Emit): Text {
  const tuple = shorten(formatValue(event.values));
  return {
    en: `"${component}" acks its input before it emits ${tuple}, so the tree never becomes complete, and its message times out.`,
    zh: `"${component}" 先 ack 了输入，才发出 ${tuple}，所以 tuple 树永远不会完成，它的消息超时了。`,
  };
}

export function describeSharedFile(component: string, file: string, effect: Text): Text {
  return join(
    {
      en: `The tasks of "${component}" overwrite each other in ${file}`,
      zh: `"${component}" 的各个 task 在 ${file} 里互相覆盖`,
    },
    effect,
  );
}

export function explainLostTuple({ cause, component, isDiverted, file, database, emit }: Evidence, effect: Text): Text {
  const name = `"${component}"`;
  if (database !== undefined) return join(describeLostWrite(cause, name, shorten(database)), effect);
  if (cause === "no-message-id" && emit !== undefined && isReplay(emit))
    return join(
      {
        en: `${name} replays a tuple without a message id, so a second loss is final`,
        zh: `${name} 重发 tuple 时没有给 message id，再丢一次就找不回来了`,
      },
      effect,
    );
  if (cause === "early-ack" && file !== undefined)
    return join(
      {
        en: `${name} acks a tuple before its line is in the file`,
        zh: `${name} 还没把这一行写进文件，就 ack 了 tuple`,
      },
      effect,
    );
  if (isDiverted === true)
    return join(
      {
        en: `A replay reaches ${name} after its window has closed, and nothing adds the late tuple to that window's result`,
        zh: `重发的 tuple 到达 ${name} 时，它的窗口已经关闭，也没有谁把这个迟到的 tuple 加进那个窗口的结果`,
      },
      effect,
    );
  const causes: Partial<Record<Cause, Text>> = {
    "no-message-id": {
      en: `The tuples of ${name} are not tracked, so it cannot replay a lost one`,
      zh: `${name} 的 tuple 没有被跟踪，丢了就无法重发`,
    },
    "no-replay": {
      en: `${name} does not replay a tuple that failed or was never acked`,
      zh: `${name} 没有重发失败的或没收到 ack 的 tuple`,
    },
    "unanchored-emit": {
      en: `${name} emits without an anchor to each of its inputs, so the spout is not notified of a loss`,
      zh: `${name} 发出 tuple 时没有锚定它的每个输入，spout 不知道它丢了`,
    },
    "early-ack": {
      en: `${name} acks a tuple before its work is done, so nobody replays it`,
      zh: `${name} 还没做完就 ack 了 tuple，所以没有人重发它`,
    },
    "replay-ignored": {
      en: `${name} skips a replayed tuple, although its first attempt was lost`,
      zh: `${name} 跳过了重发的 tuple，但它的第一次尝试已经丢了`,
    },
    "replay-changed": {
      en: `${name} replays a failed tuple with different values`,
      zh: `${name} 重发失败的 tuple 时，值已经变了`,
    },
    "file-overwritten": {
      en: `The file of ${name} is emptied at each start, and nobody replays the acked lines`,
      zh: `${name} 的文件每次启动都被清空，而已经 ack 的行没有人重发`,
    },
    "late-replay": {
      en: `A replay reaches ${name} after its window has closed, and is dropped and acked`,
      zh: `重发的 tuple 到达 ${name} 时，它的窗口已经关闭，于是它被丢弃并 ack`,
    },
    "state-not-put": {
      en: `${name} changes a value of its state and does not put it again, so no checkpoint saves the change`,
      zh: `${name} 修改了状态里的值，却没有再 put，所以没有 checkpoint 保存这次修改`,
    },
    "state-in-memory": {
      en: `${name} keeps its state only in memory, and it dies with its worker`,
      zh: `${name} 的状态只在内存里，worker 一崩溃就没了`,
    },
  };
  return join(
    causes[cause] ?? { en: `A fault changes the outcome at ${name}`, zh: `故障改变了 ${name} 的结果` },
    effect,
  );
}

function describeLostWrite(cause: Cause, bolt: string, database: string): Text {
  if (cause === "early-ack")
    return {
      en: `${bolt} acks a tuple before it is in ${database}, so nobody replays it`,
      zh: `${bolt} 还没把 tuple 写进 ${database} 就 ack 了，所以没有人重发它`,
    };
  if (cause === "replay-ignored")
    return {
      en: `${bolt} dies between two writes to ${database}, and then skips the replay as a duplicate`,
      zh: `${bolt} 在对 ${database} 的两次写入之间崩溃，之后把重发的 tuple 当成见过的跳过了`,
    };
  return {
    en: `${bolt} removes its results from ${database} at each start, and nobody replays the acked tuples`,
    zh: `${bolt} 每次启动都删掉它在 ${database} 里的结果，而已经 ack 的 tuple 没有人重发`,
  };
}

export function describeReplay(component: string, effect: Text, isBatch: boolean): Text {
  if (isBatch)
    return join(
      { en: `"${component}" treats a replayed batch as a new one`, zh: `"${component}" 把重发的批次当成了新的` },
      effect,
    );
  return join(
    { en: `"${component}" treats a replayed tuple as a new one`, zh: `"${component}" 把重发的 tuple 当成了新的` },
    effect,
  );
}

export function describeRepeat(component: string, effect: Text): Text {
  return join(
    {
      en: `"${component}" tracks what it has seen only in memory, so it repeats that work after its worker dies`,
      zh: `"${component}" 只在内存里记着它见过什么，所以 worker 崩溃后它会重复`,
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
