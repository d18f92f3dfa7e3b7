/** Feeds a word count's messages to the student's acker, and checks each result against the actual state. */
import { inspect } from "node:util";
import type { Label, RunEvent, Text, Violation } from "storm-lab/lab";
import type { Answer, Message } from "../solution/acker.ts";
import { createEnvelopes, type Envelope, type Scenario, type Sentence } from "./word-count.ts";

export type Acker = (ledger: Map<string, unknown>, message: Message) => Answer | undefined;

/** Storm's acker has three buckets, so it forgets a tree at the third tick. */
const ticksMax = 3;

/** The actual state of a sentence's tuple tree. */
interface TreeState {
  readonly sentence: Sentence;
  /** The ids that bolts have acked. */
  readonly done: Set<number>;
  readonly received: Exclude<Message, { kind: "tick" }>[];
  hasFailed: boolean;
  /** The ticks since the acker received its first message about this tree. */
  ticks: number;
  /** The tick at which the tree's entry was removed from the ledger. */
  droppedAt: number | null;
  outcome: string | null;
}

export class AckerRun {
  readonly #ledger = new Map<string, unknown>();
  readonly #truths = new Map<string, TreeState>();
  readonly #inFlight: (Envelope & { readonly sent: number })[] = [];
  readonly #acker: Acker;
  readonly #onEvent: (event: RunEvent) => void;
  readonly #show: () => void;
  #eventCount = 0;

  constructor(acker: Acker, onEvent: (event: RunEvent) => void, show: (state: () => readonly Label[]) => void) {
    this.#acker = acker;
    this.#onEvent = (event) => {
      this.#eventCount++;
      onEvent(event);
    };
    const formatLedger = () => inspect(Object.fromEntries(this.#ledger), { breakLength: Number.POSITIVE_INFINITY });
    this.#show = () => show(() => [`ledger = ${formatLedger()}`]);
  }

  run({ sentences, steps, hasTicks }: Scenario): Violation | null {
    for (const sentence of sentences) {
      const nothing = { hasFailed: false, ticks: 0, droppedAt: null, outcome: null };
      this.#truths.set(sentence.root, { sentence, done: new Set(), received: [], ...nothing });
      this.#inFlight.push(...createEnvelopes(sentence).map((post) => ({ ...post, sent: 0 })));
    }
    let violated: Violation | null = null;
    for (const step of steps) {
      const index = step === "tick" ? -1 : this.#inFlight.findIndex(({ name }) => name === step.name);
      if (step === "tick") violated ??= this.#tick();
      else if (index >= 0) violated ??= this.#deliver(index, step.isLost);
    }
    while (violated === null && this.#inFlight.length > 0) violated = this.#deliver(0, false);
    if (!hasTicks) return violated;
    for (let tick = 0; tick < ticksMax && this.#ledger.size > 0; tick++) violated ??= this.#tick();
    const [root] = this.#ledger.keys();
    if (violated !== null || root === undefined) return violated;
    return this.#truths.get(root)?.received.some(({ kind }) => kind === "init") === false
      ? createViolation("empty", {
          en: `${root} never got its init, and is still in the ledger after three ticks.`,
          zh: `${root} 一直没等到 init，三次 tick 之后还留在 ledger 里。`,
        })
      : createViolation("empty", {
          en: `${root} is still in the ledger, though three ticks have passed since you made its entry.`,
          zh: `${root} 的记录建立之后已经过了三次 tick，它还留在 ledger 里。`,
        });
  }

  #tick(): Violation | null {
    const before = new Set(this.#ledger.keys());
    this.#onEvent({ kind: "note", at: "acker", text: "tick" });
    const answer = this.#acker(this.#ledger, { kind: "tick" }) ?? null;
    this.#show();
    for (const [root, truth] of this.#truths) {
      if (truth.received.length > 0) truth.ticks++;
      if (before.has(root) && !this.#ledger.has(root)) truth.droppedAt ??= truth.ticks;
    }
    if (answer === null) return null;
    return createViolation("once", {
      en: "A tick names no sentence, so return null: the spout has a clock of its own.",
      zh: "tick 不针对任何句子，请返回 null：spout 有自己的时钟。",
    });
  }

  #deliver(index: number, isLost: boolean): Violation | null {
    const [{ from, to, sent, sentence, carries, causes }] = this.#inFlight.splice(index, 1) as [
      Envelope & { sent: number },
    ];
    const truth = this.#truths.get(sentence.root) as TreeState;
    this.#onEvent({ kind: isLost ? "lost" : "message", from, to, sent, text: describeMessage(sentence, carries) });
    if (isLost) return null;
    this.#inFlight.push(...causes.map((post) => ({ ...post, sent: this.#eventCount })));
    if ("id" in carries) {
      if (carries.fails) truth.hasFailed = true;
      else truth.done.add(carries.id);
      return null;
    }
    truth.received.push(carries);
    const answer = this.#acker(this.#ledger, { ...carries }) ?? null;
    this.#show();
    return answer === null ? checkMissingAnswer(truth) : this.#checkAnswer(truth, answer);
  }

  #checkAnswer(truth: TreeState, answer: NonNullable<Answer>): Violation | null {
    const { root, spout, tuples } = truth.sentence;
    const { say } = answer;
    if (say !== "ack" && say !== "fail") {
      const got = inspect(answer, { breakLength: Number.POSITIVE_INFINITY });
      const form = '{ spout, say: "ack" }';
      return createViolation("once", {
        en: `You return ${got}, but an answer looks like ${form}.`,
        zh: `你返回了 ${got}，但回答应该形如 ${form}。`,
      });
    }
    if (answer.spout !== spout) {
      const en = `You answer spout ${inspect(answer.spout)} about ${root}`;
      const zh = `你把 ${root} 的结果告诉了 spout ${inspect(answer.spout)}`;
      return truth.received.some(({ kind }) => kind === "init")
        ? createViolation("once", {
            en: `${en}, but its init named spout ${spout}.`,
            zh: `${zh}，但它的 init 里写的是 spout ${spout}。`,
          })
        : createViolation("once", {
            en: `${en} before its init has said which spout waits.`,
            zh: `${zh}，可 init 还没到，你还不知道是哪个 spout 在等。`,
          });
    }
    this.#onEvent({ kind: "message", from: "acker", to: `spout${spout}`, text: `${say} ${root}` });
    const open = tuples.find(({ id }) => !truth.done.has(id));
    if (say === "ack" && truth.hasFailed)
      return createViolation("processed", {
        en: `You ack ${root}, but a bolt has failed one of its tuples.`,
        zh: `你 ack 了 ${root}，但 bolt 处理它的一个 tuple 时失败了。`,
      });
    if (say === "ack" && open?.text === "")
      return createViolation("processed", {
        en: `You ack ${root} before split has got it.`,
        zh: `split 还没收到 ${root}，你就 ack 了它。`,
      });
    if (say === "ack" && open !== undefined)
      return createViolation("processed", {
        en: `You ack ${root}, but its word "${open.text}" is not counted yet.`,
        zh: `你 ack 了 ${root}，但它的单词 “${open.text}” 还没有被计数。`,
      });
    if (say === "fail" && !truth.hasFailed)
      return createViolation("once", {
        en: `You fail ${root}, but no bolt has failed a tuple of it.`,
        zh: `你 fail 了 ${root}，但没有 bolt fail 过它的 tuple。`,
      });
    if (truth.outcome !== null)
      return createViolation("once", { en: `You answer about ${root} a second time.`, zh: `你第二次回答了 ${root}。` });
    truth.outcome = say;
    if (!this.#ledger.has(root)) return null;
    return createViolation("empty", {
      en: `You have answered about ${root}, but it stays in the ledger.`,
      zh: `你已经回答了 ${root}，但它还留在 ledger 里。`,
    });
  }
}

/** Checks that the acker reports an outcome as soon as it is determined, unless the sentence has timed out. */
function checkMissingAnswer({
  sentence: { root, tuples },
  received,
  ticks,
  droppedAt,
  outcome,
}: TreeState): Violation | null {
  const kinds = received.map(({ kind }) => kind);
  const hasFail = kinds.includes("fail");
  if (outcome !== null || ticks >= ticksMax || !kinds.includes("init") || !(hasFail || received.length > tuples.length))
    return null;
  const createUnanswered = (sentence: Text) => createViolation("answered", sentence);
  if (droppedAt !== null)
    return createUnanswered({
      en: `You forgot ${root} at its tick number ${droppedAt}, but it has time until the third.`,
      zh: `你在第 ${droppedAt} 次 tick 时就忘掉了 ${root}，但它可以等到第三次。`,
    });
  if (hasFail)
    return kinds.at(-1) === "init"
      ? createUnanswered({
          en: `The fail of ${root} came before its init, and the spout never hears of it.`,
          zh: `${root} 的 fail 比 init 先到，spout 一直没有得到通知。`,
        })
      : createUnanswered({
          en: `A bolt has failed a tuple of ${root}, and you do not tell the spout.`,
          zh: `bolt 处理 ${root} 的一个 tuple 时失败了，你却没有告诉 spout。`,
        });
  const sum = `${received.map((message) => ("xor" in message ? message.xor : 0)).join(" ^ ")} = 0`;
  if (kinds.at(-1) === "init")
    return createUnanswered({
      en: `The init of ${root} came last and completed it (${sum}), but you do not ack.`,
      zh: `${root} 的 init 最后才到，这时它已经完成（${sum}），你却没有 ack。`,
    });
  if (kinds[0] !== "init")
    return createUnanswered({
      en: `An ack of ${root} came before its init and was not kept: ${sum}, but you do not ack.`,
      zh: `${root} 的一个 ack 比 init 先到，没有被记住：${sum}，你却没有 ack。`,
    });
  return createUnanswered({
    en: `${root} is complete, since ${sum}, but you do not ack.`,
    zh: `${root} 已经完成，因为 ${sum}，你却没有 ack。`,
  });
}

function describeMessage({ root }: Sentence, carries: Envelope["carries"]): Label {
  if (!("id" in carries)) return "xor" in carries ? `${carries.kind} ${root}, xor ${carries.xor}` : `fail ${root}`;
  const { text, id } = carries;
  if (text === "") return { en: `sentence ${root}, id ${id}`, zh: `句子 ${root}，id ${id}` };
  return { en: `word "${text}" of ${root}, id ${id}`, zh: `${root} 的单词 “${text}”，id ${id}` };
}

function createViolation(promise: "processed" | "answered" | "once" | "empty", sentence: Text): Violation {
  return { promise, sentence, at: "acker" };
}
