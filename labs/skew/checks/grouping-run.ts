/**
 * Simulates two senders that route a text with the student's grouping. A few single words are sent first, because they
 * give the shortest counterexamples.
 */
import { inspect } from "node:util";
import { type Observation, type RunEvent, type Violation, violation } from "storm-lab/lab";

export type Grouping = (tasks: number, frequent: { word: string; share: number }[]) => unknown;

export interface Scenario {
  readonly tasks: number;
  /** The words that come more than once in the text, and how often. The most frequent is first. */
  readonly frequent: readonly (readonly [word: string, count: number])[];
  /** The words sent before the text. A null word restarts the sender. */
  readonly first: readonly (readonly [sender: number, word: string | null])[];
}

export const textLength = 2000;
/** The busiest task may get this many times its fair share. */
export const overloadMax = 1.2;

const syllables = "ba ka lo mi nu re sa sha shi so sta su ti".split(" ");
/** Invented words. Like real words, they have similar lengths, and many share a prefix. */
const madeUp = Array.from({ length: textLength - 3 }, (_, number) =>
  [1, 13, 169].map((divisor) => syllables[Math.floor(number / divisor) % 13]).join(""),
);
/** The rare words. Diagrams show the last few. */
export const rareWords = [...madeUp, "cat", "dog", "owl"];
/** A prime stride that shuffles the text. */
const stride = 797;

interface Sent {
  readonly sender: number;
  readonly task: number;
  readonly starts: number;
}

export class GroupingRun {
  readonly #grouping: Grouping;
  readonly #scenario: Scenario;
  readonly #onEvent: (event: RunEvent) => void;
  readonly #senders: { choose: unknown; starts: number }[] = [];
  readonly #sent = new Map<string, Sent>();

  constructor(grouping: Grouping, scenario: Scenario, onEvent: (event: RunEvent) => void) {
    this.#grouping = grouping;
    this.#scenario = scenario;
    this.#onEvent = onEvent;
  }

  run(): Violation | null {
    const { frequent, first, tasks } = this.#scenario;
    for (const sender of [0, 1]) this.#start(sender);
    for (const [sender, word] of first) {
      const at = `split${sender + 1}`;
      if (word === null) {
        this.#onEvent({ kind: "death", at, text: { en: "worker crashes", zh: "它的 worker 崩溃了" } });
        this.#onEvent({
          kind: "start",
          at,
          text: { en: "restarts and calls grouping() again", zh: "再次调用 grouping" },
        });
        this.#start(sender);
      }
      const task = word === null ? 0 : this.#send(sender, word, true);
      if (typeof task !== "number") return task;
    }
    this.#onEvent({
      kind: "note",
      at: "split1",
      text: { en: `the two senders emit ${textLength} words in total`, zh: `两边共发 ${textLength} 个词` },
    });
    const repeated = frequent.flatMap(([word, count]) => new Array<string>(count).fill(word));
    const loads = new Array<number>(tasks).fill(0);
    for (let turn = 0; turn < textLength; turn++) {
      const at = (turn * stride) % textLength;
      const task = this.#send(turn % 2, repeated[at] ?? rareWords[at] ?? "", false, at >= repeated.length);
      if (typeof task !== "number") return task;
      loads[task] = (loads[task] ?? 0) + 1;
    }
    return Math.max(...loads) > (overloadMax * textLength) / tasks ? this.#explainBottleneck(loads) : null;
  }

  #start(sender: number): void {
    const { tasks, frequent } = this.#scenario;
    const shares = frequent.map(([word, count]) => ({ word, share: count / textLength }));
    this.#senders[sender] = { choose: this.#grouping(tasks, shares), starts: (this.#senders[sender]?.starts ?? 0) + 1 };
  }

  /** Sends one word. With `isLast`, the word does not occur again, so its task is not recorded. */
  #send(sender: number, word: string, isReported: boolean, isLast = false): number | Violation {
    const { choose, starts = 0 } = this.#senders[sender] ?? {};
    const { tasks } = this.#scenario;
    if (typeof choose !== "function")
      return violation("task", "split1", {
        reason: "not-a-function",
        en: "grouping() must return a function of the form (word) => task.",
        zh: "grouping 必须返回一个函数：(word) => task。",
      });
    const task: number = choose(word);
    if (!Number.isInteger(task) || task < 0 || task >= tasks) {
      const shown = inspect(task).slice(0, 40);
      const at = `split${sender + 1}`;
      this.#onEvent({ kind: "note", at, text: `"${word}": ${shown}` });
      const en = `Your grouping returned ${shown} for "${word}", but a task index must be an integer from 0 to ${tasks - 1}.`;
      return violation("task", at, {
        reason: "invalid-task",
        en,
        zh: `你为 "${word}" 返回了 ${shown}，可是 task 必须是 0 到 ${tasks - 1} 的整数。`,
      });
    }
    const before = this.#sent.get(word);
    const now = { sender, task, starts };
    if (before === undefined && !isLast) this.#sent.set(word, now);
    const isSplit = before !== undefined && before.task !== task;
    if (isSplit && !isReported) this.#reportMessage(before, `"${word}"`);
    if (isSplit || isReported) this.#reportMessage(now, `"${word}"`);
    return isSplit ? explainSplitWord(word, before, now) : task;
  }

  #reportMessage({ sender, task }: Sent, text: string): void {
    this.#onEvent({ kind: "message", from: `split${sender + 1}`, to: `task${task}`, text });
  }

  #explainBottleneck(loads: readonly number[]): Violation {
    const { frequent, tasks } = this.#scenario;
    const on = (task: number) => frequent.filter(([word]) => this.#sent.get(word)?.task === task);
    const sumOn = (task: number) => on(task).reduce((sum, [, count]) => sum + count, 0);
    for (const [task, load] of loads.entries()) {
      for (const [word, count] of on(task))
        this.#reportMessage({ sender: 0, task, starts: 0 }, `"${word}": ${formatPercent(count)}`);
      const rare = formatPercent(load - sumOn(task));
      const all = formatPercent(load);
      const text = { en: `rare words: ${rare}, total: ${all}`, zh: `低频词 ${rare}，共 ${all}` };
      this.#onEvent({ kind: "note", at: `task${task}`, text });
    }
    const most = Math.max(...loads);
    const limit = (overloadMax * textLength) / tasks;
    const task = loads.indexOf(most);
    const words = on(task).map(([word]) => `"${word}"`);
    const { reason, en, zh } = explainOverload(words, sumOn(task) > limit);
    return violation("even", `task${task}`, {
      reason: reason,
      en: `task${task} is a bottleneck, with ${formatPercent(most)} of the text (the limit is ${formatPercent(limit)}): ${en}.`,
      zh: `task${task} 是瓶颈，它分到了文本的 ${formatPercent(most)}，最多允许 ${formatPercent(limit)}：${zh}。`,
    });
  }
}

/** Explains a task's overload. `words` are its frequent words, and `areTooMany` means that they alone overload it. */
function explainOverload(words: readonly string[], areTooMany: boolean): Observation {
  if (words.length === 0)
    return { reason: "too-many-rare", en: "it receives too many rare words", zh: "发到那里的低频词太多了" };
  if (areTooMany)
    return {
      reason: "frequent-together",
      en: `it receives all of the frequent words ${words.join(", ")}`,
      zh: `高频词 ${words.join("、")} 挤在了一起`,
    };
  return {
    reason: "frequent-and-rare",
    en: `it already receives ${words.join(", ")}, so it should get fewer rare words`,
    zh: `它已经有 ${words.join("、")}，低频词就该少分一些`,
  };
}

function explainSplitWord(word: string, before: Sent, now: Sent): Violation {
  const { reason, en, zh } = explainChange(before, now);
  return violation("place", `task${now.task}`, {
    reason: reason,
    en: `"${word}" is counted in both task${before.task} and task${now.task}: ${en}.`,
    zh: `"${word}" 在 task${before.task} 和 task${now.task} 两处计数：${zh}。`,
  });
}

function explainChange(before: Sent, now: Sent): Observation {
  if (before.sender !== now.sender)
    return {
      reason: "senders-disagree",
      en: "the two senders share no memory and chose different tasks",
      zh: "两个发送方选得不一样，而它们不共享内存",
    };
  if (before.starts !== now.starts)
    return {
      reason: "choice-lost",
      en: "the sender lost its earlier choice when it restarted",
      zh: "发送方重启后忘了原来的选择",
    };
  return {
    reason: "choice-changed",
    en: "the same sender chose a different task the second time",
    zh: "同一个发送方前后选得不一样",
  };
}

function formatPercent(count: number): string {
  return `${Number(((100 * count) / textLength).toFixed(1))}%`;
}
