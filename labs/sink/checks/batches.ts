/**
 * Sends batches to the student's sink, lets its worker die between any two operations, and compares the counts with the
 * expected ones.
 */

import { type Observation, type RunEvent, type Violation, violation } from "storm-lab/lab";

interface Store {
  get(key: string): unknown;
  set(key: string, entry: unknown): void;
}

export type Sink = (batch: { txid: number; words: string[] }, store: Store, ack: () => void) => unknown;

export interface Batch {
  readonly words: readonly string[];
  /** The fault of each attempt except the last. */
  readonly mishaps: readonly Fault[];
}

export interface Fault {
  /** The number of operations (including the ack) after which the worker dies. Null means that the ack is lost. */
  readonly after: number | null;
  /** The additional words in the replayed batch. */
  readonly more: readonly string[];
  /** Whether the replayed batch has its words in reverse order. */
  readonly isReversed: boolean;
}

type RunListener = (event: RunEvent) => void;

interface BatchHistory {
  tries: number;
  hasDied: boolean;
  hasGrown: boolean;
  isReordered: boolean;
  diedAfterAck: boolean;
  /** Whether the sink has written a key that is not a word. */
  hasMark: boolean;
}

export function runBatches(
  sink: Sink,
  batches: readonly Batch[],
  onEvent: RunListener,
  show: (state: () => string[]) => void,
): Violation | null {
  const stored = new Map<string, string>();
  const truth = new Map<string, number>();
  const report: RunListener = (event) => {
    onEvent(event);
    show(() => [...stored].map(([key, json]) => `${key}: ${formatEntry(json)}`));
  };
  for (const [index, batch] of batches.entries()) {
    const txid = index + 1;
    const history: BatchHistory = {
      tries: 0,
      hasDied: false,
      hasGrown: false,
      isReordered: false,
      diedAfterAck: false,
      hasMark: false,
    };
    let { words } = batch;
    for (const mishap of [...batch.mishaps, null]) {
      const end = runAttempt(sink, { txid, words }, mishap, { stored, history, onEvent: report });
      if (end === "acked") break;
      if (end === "silent")
        return violation("acks", "sink", {
          en: `Your sink returned from batch ${txid} without calling ack(), so no further batches arrive.`,
          zh: `处理批次 ${txid} 时你没有调用 ack() 就返回了，后面的批次不会再来。`,
        });
      history.hasGrown ||= mishap?.more.length !== 0;
      words = [...words, ...(mishap?.more ?? [])];
      if (mishap?.isReversed !== true) continue;
      history.isReordered = true;
      words = words.toReversed();
    }
    for (const word of words) truth.set(word, (truth.get(word) ?? 0) + 1);
    for (const [word, right] of truth) {
      const count = JSON.parse(stored.get(word) ?? '{"count":0}')?.count;
      if (count !== right)
        return explainWrongCount(
          { word, count, right, txid, isTwice: words.indexOf(word) !== words.lastIndexOf(word) },
          history,
        );
    }
  }
  return null;
}

/** Runs one attempt. After a simulated crash, the sink continues on a copy of the store, so it cannot notice. */
function runAttempt(
  sink: Sink,
  { txid, words }: { readonly txid: number; readonly words: readonly string[] },
  mishap: Fault | null,
  {
    stored,
    history,
    onEvent,
  }: { readonly stored: Map<string, string>; readonly history: BatchHistory; readonly onEvent: RunListener },
): "acked" | "again" | "silent" {
  const now = { entries: stored, done: 0, isAcked: false, isLost: false };
  const isStillAlive = (): boolean => {
    if (now.done++ === mishap?.after) {
      onEvent({ kind: "death", at: "sink", text: "kill -9" });
      now.entries = new Map(stored);
      history.hasDied = true;
      history.diedAfterAck = now.isAcked;
    }
    return now.entries === stored;
  };
  const store: Store = {
    get: (key) => {
      const json = now.entries.get(String(key));
      if (isStillAlive())
        onEvent({ kind: "message", from: "store", to: "sink", text: `get ${key}: ${formatEntry(json)}` });
      return json === undefined ? undefined : JSON.parse(json);
    },
    set: (key, entry) => {
      const isAlive = isStillAlive();
      const json = JSON.stringify(entry) ?? "null";
      now.entries.set(String(key), json);
      history.hasMark ||= !words.includes(key);
      if (isAlive) onEvent({ kind: "message", from: "sink", to: "store", text: `set ${key}: ${formatEntry(json)}` });
    },
  };
  const ack = () => {
    if (!isStillAlive()) return;
    now.isLost = mishap?.after === null;
    now.isAcked = !now.isLost;
    onEvent({ kind: now.isLost ? "lost" : "message", from: "sink", to: "spout", text: `ack ${txid}` });
  };
  const text = {
    en: `batch ${txid}${history.tries++ > 0 ? " (replay)" : ""}: ${words.join(" ")}`,
    zh: `${history.tries > 1 ? "重发" : ""}批次 ${txid}：${words.join(" ")}`,
  };
  onEvent({ kind: "message", from: "spout", to: "sink", text });
  sink({ txid, words: [...words] }, store, ack);
  if (now.entries !== stored)
    onEvent({ kind: "start", at: "sink", text: { en: "a new worker starts", zh: "新的 worker" } });
  if (now.isAcked) return "acked";
  return now.isLost || now.entries !== stored ? "again" : "silent";
}

interface Mismatch {
  readonly word: string;
  readonly count: unknown;
  readonly right: number;
  readonly txid: number;
  /** Whether the word occurs more than once in this batch. */
  readonly isTwice: boolean;
}

function explainWrongCount(wrong: Mismatch, story: BatchHistory): Violation {
  const { word, count, right } = wrong;
  if (typeof count !== "number")
    return violation("counts", "store", {
      reason: "not-a-number",
      en: `The "count" field of the entry for "${word}" is not a number.`,
      zh: `"${word}" 这一项的 count 字段不是数字。`,
    });
  const { reason, en, zh } = describeReason(wrong, count > right, story);
  return violation("counts", "store", {
    reason: reason,
    en: `The stored count for "${word}" is ${count} instead of ${right}: ${en}.`,
    zh: `存储里 "${word}" 是 ${count}，正确的是 ${right}：${zh}。`,
  });
}

function describeReason({ txid, isTwice }: Mismatch, isMore: boolean, story: BatchHistory): Observation {
  if (story.diedAfterAck)
    return {
      reason: "early-ack",
      en: `you acked batch ${txid} before it was stored`,
      zh: `批次 ${txid} 还没存好，你就 ack 了`,
    };
  if (story.tries === 1)
    return isTwice && !isMore
      ? {
          reason: "repeated-word",
          en: `the word occurs more than once in batch ${txid}`,
          zh: `这个词在批次 ${txid} 里不止出现一次`,
        }
      : {
          reason: "wrong-sum",
          en: `batch ${txid} was not replayed, but it was added incorrectly`,
          zh: `批次 ${txid} 只来了一次，却加错了`,
        };
  if (story.hasDied && story.hasMark)
    return {
      reason: "separate-writes",
      en: "your marker and this count are separate writes, and the worker crashed between them",
      zh: "你的标记和这个计数是两次写入，worker 在两者之间崩溃了",
    };
  if (story.isReordered)
    return {
      reason: "relies-on-order",
      en: `batch ${txid} was replayed in a different order, and you relied on the original order`,
      zh: `批次 ${txid} 重发时词的顺序变了，而你依赖了原来的顺序`,
    };
  if (isMore && story.tries > 2)
    return {
      reason: "previous-overwritten",
      en: `batch ${txid} was delivered ${story.tries} times, and an earlier replay overwrote the value you need to undo it`,
      zh: `批次 ${txid} 来了 ${story.tries} 次，前一次重发时你改掉了撤销它所需的旧值`,
    };
  if (isMore)
    return {
      reason: "replay-counted",
      en: `batch ${txid} was replayed, and you added it again`,
      zh: `批次 ${txid} 重发了，你又加了一遍`,
    };
  return story.hasGrown
    ? {
        reason: "new-words-skipped",
        en: `batch ${txid} was replayed with additional words, and you skipped them`,
        zh: `批次 ${txid} 重发时多了几个词，你把它们跳过了`,
      }
    : {
        reason: "replay-skipped",
        en: `batch ${txid} was replayed, and you skipped words that had not been stored yet`,
        zh: `批次 ${txid} 重发了，你跳过了还没存下的部分`,
      };
}

function formatEntry(json: string | undefined): string {
  return json === undefined ? "undefined" : json.replaceAll('"', "").replaceAll(/[:,]/g, "$& ").slice(0, 80);
}
