/** Checks the steps in which a bolt fails one tuple, by what the student's spout and counter print. */
import {
  type Check,
  createLocalCheck,
  type FolderCheckContext,
  type Observation,
  pluralize,
  type StepVerdict,
  type Text,
} from "storm-lab/lab";
import { isWaitingForAcks } from "./missing-acks.ts";
import { readSampleText, type SampleText } from "./sample-text.ts";

interface FaultyRun {
  readonly lines: number;
  /** How often the spout's methods were called. */
  readonly acked: number;
  readonly failed: number;
  /** True if the run has warned that the spout is waiting for acks, which proves that it uses message ids. */
  readonly isWaiting: boolean;
  /** A word is listed once for each count that it lacks, or that it has too many. */
  readonly missing: readonly string[];
  readonly surplus: readonly string[];
}

interface Goal {
  readonly expected: Text;
  /** Returns why the step is not done, or null. */
  readonly findFault: (run: FaultyRun) => Observation | null;
}

const wordsShownMax = 10;

const faults = {
  noDrop: {
    reason: "nothing-dropped",
    en: "FaultyBolt did not drop anything, because no tuple contained the victim word",
    zh: "FaultyBolt 没有丢掉任何 tuple：没有哪个 tuple 含有选定的单词",
  },
  noId: {
    reason: "missing-message-id",
    en: "Storm tracks only tuples that have a message ID",
    zh: "Storm 只跟踪带消息 id 的 tuple",
  },
  waiting: { reason: "awaiting-acks", en: "It is still waiting for acks", zh: "它还在等待 ack" },
  noAck: {
    reason: "missing-ack",
    en: "A line is fully processed only when the bolts have acked it",
    zh: "bolt 都 ack 之后，一行才算处理完",
  },
  noReplay: { reason: "missing-replay", en: "The failed line was not replayed", zh: "失败的那一行没有再来" },
  noReplayId: {
    reason: "missing-replay-id",
    en: "Every line must eventually be acked once, so a replay also needs a message ID",
    zh: "每一行最终都应该得到一次 ack，所以重发时也要带消息 id",
  },
  surplus: {
    reason: "extra-replay",
    en: "Only the failed line should be replayed, and only once",
    zh: "只应该重发失败的那一行，而且只发一次",
  },
  noAnchor: {
    reason: "missing-anchor",
    en: "The spout was not notified of the loss: either the word is not anchored, or its line was acked before the word was emitted",
    zh: "spout 不知道丢了数据：这个单词没有锚定，或者发出它之前就 ack 了它所在的行",
  },
} as const satisfies Record<string, Observation>;

const goals = {
  // A student who has already repaired the spout loses no word, and may go on.
  lost: { expected: { en: "FaultyBolt drops a line", zh: "FaultyBolt 丢掉一行" }, findFault: () => null },
  acked: {
    expected: {
      en: "the spout receives a fail for one line and an ack for each of the others",
      zh: "spout 收到一行的 fail，以及其余各行的 ack",
    },
    findFault: findTrackingFault,
  },
  replay: {
    expected: {
      en: "a line fails, but every word is still counted exactly once",
      zh: "有一行失败，但每个单词仍然恰好数了一次",
    },
    findFault: (run) => findReplayFault(run) ?? (run.surplus.length > 0 ? faults.surplus : null),
  },
  anchored: {
    expected: {
      en: "a word fails, but no word is missing from the counts",
      zh: "有一个单词失败，但最终一个单词也不少",
    },
    findFault: (run) => (run.failed === 0 && run.acked > 0 ? faults.noAnchor : findReplayFault(run)),
  },
} as const satisfies Record<string, Goal>;

/** Creates a step's check, which runs `storm-lab local` with `args`. */
export function createFaultCheck(step: keyof typeof goals, ...args: readonly string[]): Check<FolderCheckContext> {
  let text: SampleText;
  const check = createLocalCheck(
    args,
    goals[step].expected,
    (printed) => judgeFaultyRun(step, text, printed),
    isWaitingForAcks,
  );
  return async (context) => {
    text = await readSampleText(context);
    return check(context);
  };
}

export function judgeFaultyRun(
  step: keyof typeof goals,
  { lines, words }: SampleText,
  printed: readonly string[],
): StepVerdict {
  const countPrints = (label: string) => printed.filter((line) => line.startsWith(`${label}: `)).length;
  if (countPrints("dropped") === 0) return { met: false, seen: faults.noDrop };
  const map = printed.flatMap((line) => /\{(\S+=\d+.*)\}$/.exec(line)?.[1] ?? []).at(-1) ?? "";
  const counted = [...map.matchAll(/(\S+)=(\d{1,4})/g)].flatMap(([, word = "", count]) =>
    Array<string>(Number(count)).fill(word),
  );
  const missing = subtract(words, counted);
  const surplus = subtract(counted, words);
  const run = {
    lines: lines.length,
    acked: countPrints("acked"),
    failed: countPrints("failed"),
    isWaiting: isWaitingForAcks(printed),
    missing,
    surplus,
  };
  const fault: Observation | null = goals[step].findFault(run);
  const callbacks = `${pluralize(run.acked, "ack")} and ${pluralize(run.failed, "fail")}`;
  const en = `${counted.length} of ${words.length} words counted${formatWords("; missing: ", missing)}${formatWords("; extra: ", surplus)}`;
  const zh = `应有 ${words.length} 个单词，数出 ${counted.length} 个${formatWords("；少了：", missing)}${formatWords("；多了：", surplus)}`;
  return {
    met: fault === null,
    seen: {
      reason: fault?.reason,
      en: `${en}. The spout received ${callbacks}${fault === null ? "" : `. ${fault.en}`}`,
      zh: `${zh}。spout 收到 ${run.acked} 次 ack、${run.failed} 次 fail${fault === null ? "" : `。${fault.zh}`}`,
    },
  };
}

function findTrackingFault({ lines, acked, failed, isWaiting }: FaultyRun): Observation | null {
  if (failed === 0) return isWaiting ? faults.waiting : faults.noId;
  return acked < lines - 1 ? faults.noAck : null;
}

function findReplayFault(run: FaultyRun): Observation | null {
  const fault = findTrackingFault(run);
  if (fault !== null) return fault;
  if (run.missing.length > 0) return faults.noReplay;
  if (run.acked > run.lines) return faults.surplus;
  return run.acked < run.lines ? faults.noReplayId : null;
}

/** Removes the last occurrence from `words` for each of `others`. */
function subtract(words: readonly string[], others: readonly string[]): string[] {
  const left = Map.groupBy(others, (word) => word);
  return words
    .toReversed()
    .filter((word) => left.get(word)?.pop() === undefined)
    .reverse();
}

function formatWords(label: string, words: readonly string[]): string {
  if (words.length === 0) return "";
  return `${label}${words.slice(0, wordsShownMax).join(" ")}${words.length > wordsShownMax ? " …" : ""}`;
}
