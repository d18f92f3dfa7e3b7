/** The messages that explain an inconclusive verdict, and the limitations of a check. */

import { escapeControls, pluralize, quoteTypedArg } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { shorten } from "./analysis/sentences.ts";
import { type ComparedView, type Instability, readsTuples } from "./analysis/view.ts";
import type { Outcome } from "./report.ts";
import type { TopicSummary } from "./runner.ts";

const namesMax = 5;

export const reasons = {
  noTuples: { en: "No tuple from any spout reached a bolt.", zh: "没有 spout 发出的 tuple 到达 bolt。" },
  noOutcome: {
    en: "The topology has no result that `check` can compare. Publish or store a result that is the same for any number of tasks.",
    zh: "这个 topology 没有 check 能比较的结果。请让它发布或保存一个与 task 数无关的结果。",
  },
  unfinished: {
    en: "Even without faults, tuples fail or time out and the run never finishes. Fix that first.",
    zh: "即使没有故障，tuple 也会失败或超时，导致运行无法结束。请先解决该问题。",
  },
  workersDiffer: {
    en: "Even without faults, the result differs with multiple workers. Fix that first.",
    zh: "即使没有故障，多个 worker 的结果也不一样。请先解决这个问题。",
  },
  notTried: { en: "This seed injects no faults.", zh: "该种子未注入故障。" },
  noRuns: { en: "None of the runs with faults finished.", zh: "有故障的运行没有一次正常结束。" },
} as const satisfies Record<string, Text>;

export function explainInstability(view: ComparedView): Text {
  const { en, zh } = describeDependence(view);
  return { en: `Two runs without faults differ: ${en}.`, zh: `两次没有故障的运行结果不同：${zh}。` };
}

export function explainReplayedOrder(view: ComparedView): Text {
  const { en, zh } = describeDependence(view);
  return { en: `A replay changes the result, but ${en}.`, zh: `重发改变了结果，但是${zh}。` };
}

export function explainUnknownDifference({ en, zh }: Text): Text {
  return {
    en: `After a fault, ${en}. This cannot be explained by a lost or duplicated tuple.`,
    zh: `故障之后，${zh}。这无法用 tuple 丢失或重复来解释。`,
  };
}

export function explainHiddenDuplicates({ en, zh }: Text): Text {
  return {
    en: `Replays change the result for half of the input but not for the full input: ${en}. A limit may be hiding duplicates.`,
    zh: `只用一半输入时重发会改变结果，用全部输入时却不会：${zh}。可能是某个上限掩盖了重复。`,
  };
}

export function explainUnknownResult(name: string, { published, tuples, fields, stored }: Outcome): Text {
  const names = [published, tuples, fields, stored].flatMap(Object.keys).map((each) => `"${shorten(each)}"`);
  return {
    en: `The topology has no result named "${shorten(name)}". Available results: ${names.join(", ") || "none"}.`,
    zh: `该 topology 没有名为“${shorten(name)}”的结果。现有结果：${names.join("、") || "无"}。`,
  };
}

export function explainHarmlessDrops(bolt: string): Text {
  return {
    en: `Tuples lost after "${bolt}" are not replayed. None of the tested losses changed the result; use --exhaustive to test them all.`,
    zh: `在“${bolt}”之后丢失的 tuple 不会被重发。已测试的丢失情况均未影响结果；可用 --exhaustive 测试所有情况。`,
  };
}

export function explainSkippedReplays(bolt: string): Text {
  return {
    en: `"${bolt}" ignores some replays that arrive after later tuples. If it drops every id below the highest one so far, \
it loses tuples; remember each id instead.`,
    zh: `“${bolt}”会忽略一部分晚于后续 tuple 到达的重发。如果它把小于目前最大 id 的 tuple 一律丢弃，就会丢失数据；请改为记住每一个 id。`,
  };
}

export function explainSplitReport(bolt: string): Text {
  return {
    en:
      `Multiple tasks of "${bolt}" report different numbers than a single task does, and \`check\` cannot tell whether ` +
      "they add up. Publish the result.",
    zh: `“${bolt}”的多个 task 给出的数值与单个 task 不同，\`check\` 无法判断其总和是否正确。请发布该结果。`,
  };
}

export function explainOtherInput(spout: string): Text {
  return {
    en:
      `Multiple tasks of "${spout}" emit different tuples than a single task does, or emit them in a different order, ` +
      "so the results cannot be compared.",
    zh: `“${spout}”的多个 task 发出的 tuple（或其顺序）与单个 task 不同，因此无法比较结果。`,
  };
}

export function explainOutsideWriter(bolt: string): Text {
  return {
    en: `A replayed tuple reaches "${bolt}" again, and \`check\` cannot tell whether its external write is counted twice.`,
    zh: `重发的 tuple 会再次到达“${bolt}”，\`check\` 无法判断其对外写入是否被重复计算。`,
  };
}

export function explainHeldTuples(bolt: string): Text {
  return {
    en: `After a fault, "${bolt}" holds a tuple forever. This may be caused by its data loss, so fix that first.`,
    zh: `故障之后，“${bolt}”一直持有某个 tuple。这可能是其丢失数据所致，请先解决数据丢失的问题。`,
  };
}

export function explainUnseenResult(bolt: string): Text {
  return {
    en:
      `\`check\` cannot see the result of "${bolt}". Write the result to a file, or compare the bolt's tuples with ` +
      `--result ${quoteTypedArg(bolt)}`,
    zh: `\`check\` 无法获取“${bolt}”的结果。请将结果写入文件，或比较到达该 bolt 的 tuple：--result ${quoteTypedArg(bolt)}`,
  };
}

export function explainUnnoticedControl(view: ComparedView): Text {
  const { en, zh } = describeView(view);
  return {
    en:
      `\`check\` deliberately withheld some input, but ${en} stayed the same, so a loss would go undetected. Try an ` +
      "input that changes it.",
    zh: `\`check\` 有意去掉了部分输入，${zh}却没有变化，因此无法发现此处的数据丢失。请改用能改变该结果的输入。`,
  };
}

export function explainUnwrittenRest(bolt: string): Text {
  return {
    en:
      `"${bolt}" writes only full batches, so each run leaves different tuples unwritten. Write the remainder when a ` +
      "tick tuple arrives.",
    zh: `"${bolt}" 只在攒满一批时才写入，所以每次运行没写入的 tuple 都不同。请在收到 tick tuple 时写入剩下的。`,
  };
}

export function explainUnreadFile(bolt: string, file: string, isEmpty: boolean): Text {
  if (isEmpty)
    return {
      en: `"${bolt}" leaves ${file} empty even without faults. Flush each line before you ack it.`,
      zh: `即使没有故障，"${bolt}" 留下的 ${file} 也是空的。请在 ack 之前 flush 每一行。`,
    };
  return {
    en: `\`check\` cannot compare ${file}, which "${bolt}" writes, because it is binary or too long.`,
    zh: `\`check\` 无法比较“${bolt}”写入的 ${file}：该文件不是文本或过长。`,
  };
}

export function noteSilentBolt(bolt: string): Text {
  return {
    en: `"${bolt}" never acks. Nothing times out, but only because its inputs are not anchored. Once you anchor them, ack them too.`,
    zh: `"${bolt}" 从不 ack。没有 tuple 超时，只是因为它的输入没有锚定。加上锚定时，也要加上 ack。`,
  };
}

export function noteRewrittenFile(component: string, file: string): Text {
  return {
    en:
      `"${component}" rewrites ${file} in place, and \`check\` did not test a kill during that write. Write to a ` +
      "temporary file and rename it.",
    zh: `“${component}”会原地重写 ${file}，而 \`check\` 未测试在写入中途杀掉进程的情况。请先写入临时文件，再重命名。`,
  };
}

export function explainUnfinishedRuns(runs: number, seed: number, error: string | undefined): Text {
  const subject = runs === 1 ? "One run" : `${runs} runs`;
  return {
    en: `${subject} did not recover from the faults, first with seed ${seed}${error === undefined ? "" : `: ${error}`}.`,
    zh: `有 ${runs} 次运行没能从故障中恢复，第一次的种子是 ${seed}${error === undefined ? "" : `：${error}`}。`,
  };
}

export function explainEndlessBatches(tuplesMax: number): Text {
  return {
    en: `The Trident input has more than ${tuplesMax} tuples. Use a shorter input, or raise the limit with --tuples.`,
    zh: `Trident 的输入超过了 ${tuplesMax} 个 tuple。请换一个短一些的输入，或用 --tuples 提高上限。`,
  };
}

export function explainEmptyTopic(topic: string): Text {
  const option = `--topic ${quoteTypedArg(`${topic}=FILE`)}`;
  return {
    en:
      `Topic "${topic}" has no records, so \`check\` has no input. Send some records, or specify a file with one ` +
      `record per line: ${option}`,
    zh: `topic "${topic}" 里没有记录，所以 check 没有输入。请发送一些记录，或者指定一个每行一条记录的文件：${option}`,
  };
}

export function noteTopic({ name, records, hasMore }: TopicSummary): Text {
  if (hasMore)
    return {
      en: `Each run received the first ${pluralize(records, "record")} of topic "${name}". Use --tuples to change that number.`,
      zh: `每次运行都得到了 topic "${name}" 的前 ${records} 条记录。--tuples 可以改变这个数量。`,
    };
  return {
    en: `Each run received the ${pluralize(records, "record")} in topic "${name}".`,
    zh: `每次运行都得到了 topic "${name}" 的 ${records} 条记录。`,
  };
}

export function noteLimit(spout: string, tuplesMax: number): Text {
  return {
    en:
      `"${spout}" was stopped after ${tuplesMax} tuples, so its worker was never killed. Use a shorter input to let ` +
      "`check` test that too.",
    zh: `“${spout}”发出 ${tuplesMax} 个 tuple 后即被停止，因此未测试杀掉其 worker 的情况。改用较短的输入即可覆盖该情况。`,
  };
}

export function noteUnstableView(view: ComparedView): Text {
  const { en, zh } = describeDependence(view);
  return {
    en: `Even without faults, ${en}. After a replay, \`check\` therefore verified only that each tuple is processed.`,
    zh: `即使没有故障，${zh}。所以在重发之后，check 只确认了每个 tuple 都得到处理。`,
  };
}

export function noteInventedInput(spout: string): Text {
  return {
    en: `"${spout}" emits different values in each run, so \`check\` reused the values from the first run and did not kill its worker.`,
    zh: `“${spout}”每次运行发出的值都不同，因此 \`check\` 沿用了第一次运行的值，且未杀掉其 worker。`,
  };
}

export function noteOneTask(spout: string): Text {
  return {
    en: `"${spout}" was run with only one task, because the values from additional tasks cannot be compared.`,
    zh: `"${spout}" 只用一个 task 运行过，因为其他 task 的值无法比较。`,
  };
}

export function noteGivingUp(spout: string, failures: number): Text {
  return {
    en: `"${spout}" stops replaying a tuple after it has failed ${pluralize(failures, "time")}.`,
    zh: `tuple 失败 ${failures} 次后，“${spout}”将不再重发。`,
  };
}

export function notePartialView(bolt: string): Text {
  return {
    en: `Some fields of the tuples that reach "${bolt}" differ from run to run. Only the others were compared.`,
    zh: `到达 "${bolt}" 的 tuple 里，有些字段每次运行都不同。只比较了其余的字段。`,
  };
}

export function noteIgnored({ name, ignored = [] }: ComparedView): Text {
  const names = [
    ...ignored.slice(0, namesMax).map((each) => `"${shorten(each)}"`),
    ...(ignored.length > namesMax ? ["…"] : []),
  ];
  return {
    en: `\`check\` ignored the time of day or the random value in ${names.join(", ")} (${shorten(name)}).`,
    zh: `${names.join("、")}（${shorten(name)}）里的当前时间或随机值没有参与比较。`,
  };
}

export function noteOutside(outside: readonly string[]): Text {
  return {
    en: `The code uses external systems (${outside.join(", ")}), so it ran in real processes that were really killed.`,
    zh: `代码会访问外部系统（${outside.join("、")}），因此在真实进程中运行，并实际杀掉了进程。`,
  };
}

function describeDependence(view: ComparedView): Text {
  const causes: Record<Instability, Text> = {
    chance: { en: "randomness, the clock or an external system", zh: "随机数、时钟或外部系统" },
    time: { en: "how fast the tuples arrive", zh: " tuple 到达的快慢" },
    order: { en: "the order of the tuples", zh: " tuple 的顺序" },
  };
  const what = describeView(view);
  const cause = causes[view.instability ?? "chance"];
  return { en: `${what.en} depends on ${cause.en}`, zh: `${what.zh}取决于${cause.zh}` };
}

function describeView(view: ComparedView): Text {
  const { component, kind, name } = view;
  if (readsTuples(view) || kind === "answers")
    return { en: `what reaches "${component}"`, zh: `到达 "${component}" 的 tuple ` };
  if (kind === "published" || kind === "stored" || kind === "fields" || kind === "file")
    return { en: `${shorten(name)} of "${component}"`, zh: `"${component}" 的 ${shorten(name)} ` };
  return { en: `what "${component}" prints`, zh: `"${component}" 打印的内容` };
}

export function noteFixedBatches(stream: string): Text {
  return {
    en: `\`check\` preserved the position of FixedBatchSpout "${stream}" after each kill. On a cluster, that spout would start over.`,
    zh: `每次杀掉 worker 后，check 都保留了 FixedBatchSpout "${stream}" 的位置。在集群上，这个 spout 会从头开始。`,
  };
}

/** The note about an SQL file. `error` is MariaDB's message for the first statement that failed, if any. */
export function noteSqlFile(path: string, error: string | undefined): Text {
  if (error !== undefined)
    return {
      en: `\`check\` could not load all of ${shorten(path)} into its private MySQL: ${escapeControls(error)}`,
      zh: `\`check\` 未能将 ${shorten(path)} 完整载入其专用的 MySQL：${escapeControls(error)}`,
    };
  return {
    en: `\`check\` loaded ${shorten(path)} into a private MySQL.`,
    zh: `\`check\` 已将 ${shorten(path)} 载入其专用的 MySQL。`,
  };
}

export function noteNoSqlFile(): Text {
  return {
    en: "`check` used an empty, private MySQL. If the program does not create its own tables, add --sql FILE.",
    zh: "`check` 使用的是专用的空 MySQL。如果程序不会自行建表，请加上 --sql FILE。",
  };
}

export function noteUnobservedRedis(): Text {
  return {
    en: `Connections to port 6379 were redirected to a private Redis. \`check\` observes only writes made through Jedis, \
so it cannot verify the data in that Redis.`,
    zh: "到 6379 端口的连接已重定向到私有的 Redis。check 只能观察 Jedis 的写入，所以无法判断这个 Redis 里的结果。",
  };
}

export const noteNoKills: Text = {
  en: "No worker was killed (--no-kills), so the verdict covers only lost, late and failed tuples.",
  zh: "没有杀掉任何 worker（--no-kills），所以结论只涉及丢失、迟到和失败的 tuple。",
};
