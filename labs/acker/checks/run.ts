/** Feeds a word count's messages to the student's acker, and checks each result against the actual state. */
import { inspect } from "node:util";
import type { Label, Observation, RunEvent, Violation } from "storm-lab/lab";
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
          reason: "uninitialized-not-expired",
          en: `The init for ${root} never arrived, but its entry is still in the ledger after three ticks.`,
          zh: `${root} 一直没等到 init，三次 tick 之后还留在 ledger 里。`,
        })
      : createViolation("empty", {
          reason: "not-expired",
          en: `The entry for ${root} is still in the ledger, although it was created three ticks ago.`,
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
      reason: "result-at-tick",
      en: "A tick does not refer to any sentence, so return null. The spout handles timeouts itself.",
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
        reason: "invalid-result",
        en: `Your acker returned ${got}, but a result must look like ${form}.`,
        zh: `你返回了 ${got}，但回答应该形如 ${form}。`,
      });
    }
    if (answer.spout !== spout) {
      const en = `Your acker notified spout ${inspect(answer.spout)} about ${root}`;
      const zh = `你把 ${root} 的结果告诉了 spout ${inspect(answer.spout)}`;
      return truth.received.some(({ kind }) => kind === "init")
        ? createViolation("once", {
            reason: "wrong-spout",
            en: `${en}, but the init specified spout ${spout}.`,
            zh: `${zh}，但它的 init 里写的是 spout ${spout}。`,
          })
        : createViolation("once", {
            reason: "before-init",
            en: `${en} before the init had identified the spout.`,
            zh: `${zh}，可 init 还没到，你还不知道是哪个 spout 在等。`,
          });
    }
    this.#onEvent({ kind: "message", from: "acker", to: `spout${spout}`, text: `${say} ${root}` });
    const open = tuples.find(({ id }) => !truth.done.has(id));
    if (say === "ack" && truth.hasFailed)
      return createViolation("processed", {
        reason: "failed-but-acked",
        en: `Your acker acked ${root}, although a bolt failed one of its tuples.`,
        zh: `你 ack 了 ${root}，但 bolt 处理它的一个 tuple 时失败了。`,
      });
    if (say === "ack" && open?.text === "")
      return createViolation("processed", {
        reason: "not-split-yet",
        en: `Your acker acked ${root} before bolt "split" received it.`,
        zh: `split 还没收到 ${root}，你就 ack 了它。`,
      });
    if (say === "ack" && open !== undefined)
      return createViolation("processed", {
        reason: "word-not-counted",
        en: `Your acker acked ${root} before its word "${open.text}" was counted.`,
        zh: `你 ack 了 ${root}，但它的单词 “${open.text}” 还没有被计数。`,
      });
    if (say === "fail" && !truth.hasFailed)
      return createViolation("once", {
        reason: "needless-fail",
        en: `Your acker failed ${root}, although no bolt failed any of its tuples.`,
        zh: `你 fail 了 ${root}，但没有 bolt fail 过它的 tuple。`,
      });
    if (truth.outcome !== null)
      return createViolation("once", {
        reason: "reported-twice",
        en: `Your acker notified the spout about ${root} twice.`,
        zh: `你第二次回答了 ${root}。`,
      });
    truth.outcome = say;
    if (!this.#ledger.has(root)) return null;
    return createViolation("empty", {
      reason: "entry-kept",
      en: `Your acker notified the spout about ${root} but left its entry in the ledger.`,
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
  const createUnanswered = (sentence: Observation) => createViolation("answered", sentence);
  if (droppedAt !== null)
    return createUnanswered({
      reason: "expired-early",
      en: `Your acker removed ${root} at tick ${droppedAt}, but an entry must be kept until its third tick.`,
      zh: `你在第 ${droppedAt} 次 tick 时就忘掉了 ${root}，但它可以等到第三次。`,
    });
  if (hasFail)
    return kinds.at(-1) === "init"
      ? createUnanswered({
          reason: "early-fail-lost",
          en: `The fail for ${root} arrived before its init, and the spout was never notified.`,
          zh: `${root} 的 fail 比 init 先到，spout 一直没有得到通知。`,
        })
      : createUnanswered({
          reason: "fail-not-reported",
          en: `A bolt failed a tuple of ${root}, but your acker did not notify the spout.`,
          zh: `bolt 处理 ${root} 的一个 tuple 时失败了，你却没有告诉 spout。`,
        });
  const sum = `${received.map((message) => ("xor" in message ? message.xor : 0)).join(" ^ ")} = 0`;
  if (kinds.at(-1) === "init")
    return createUnanswered({
      reason: "init-came-last",
      en: `The init for ${root} arrived last and completed the tree (${sum}), but your acker did not ack it.`,
      zh: `${root} 的 init 最后才到，这时它已经完成（${sum}），你却没有 ack。`,
    });
  if (kinds[0] !== "init")
    return createUnanswered({
      reason: "early-ack-lost",
      en: `An ack for ${root} arrived before its init and was discarded. The tree is complete (${sum}), but your acker did not ack it.`,
      zh: `${root} 的一个 ack 比 init 先到，没有被记住：${sum}，你却没有 ack。`,
    });
  return createUnanswered({
    reason: "ack-not-reported",
    en: `The tree of ${root} is complete (${sum}), but your acker did not ack it.`,
    zh: `${root} 已经完成，因为 ${sum}，你却没有 ack。`,
  });
}

function describeMessage({ root }: Sentence, carries: Envelope["carries"]): Label {
  if (!("id" in carries)) return "xor" in carries ? `${carries.kind} ${root}, xor ${carries.xor}` : `fail ${root}`;
  const { text, id } = carries;
  if (text === "") return { en: `sentence ${root}, id ${id}`, zh: `句子 ${root}，id ${id}` };
  return { en: `word "${text}" of ${root}, id ${id}`, zh: `${root} 的单词 “${text}”，id ${id}` };
}

function createViolation(invariant: "processed" | "answered" | "once" | "empty", sentence: Observation): Violation {
  return { promise: invariant, sentence, at: "acker" };
}
