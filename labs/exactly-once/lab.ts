/**
 * The exactly-once lab: the same text is counted at most once, at least once and exactly once, while the worker
 * dies at the same places.
 */
import {
  type Action,
  type CheckContext,
  type ClusterLab,
  describeNotRunning,
  type Observation,
  pause,
  type StepResult,
  withJava,
  workerFaults,
} from "storm-lab/lab";
import { makeOpaque, writeSplit, writeStream } from "./checks/edits.ts";
import { inJava } from "./checks/in-java.ts";
import { mistakes } from "./checks/mistakes.ts";
import { createPointsCheck } from "./checks/purchases.ts";

/** Source: starter/text.ts. */
const lines = 2000;
const words = 4 * lines;
const settleMs = 1000;

const guarantees = ["most", "least", "once"] as const;
type Guarantee = (typeof guarantees)[number];

const expectedCounts: Readonly<Record<Guarantee, Observation>> = {
  most: {
    en: "the whole text is emitted, but some words are missing from the count",
    zh: "文本已经发完，但漏数了一些词",
  },
  least: { en: "the whole text is emitted, but some words are counted twice", zh: "文本已经发完，但有些词数了两次" },
  once: {
    en: `the whole text is emitted, and exactly ${words} words are counted`,
    zh: `文本已经发完，正好数了 ${words} 个词`,
  },
};
const allCounted = {
  en: "the whole text is emitted, and no word is missing from the count",
  zh: "文本已经发完，没有漏数的词",
};
const noDeath = {
  reason: "no-crash",
  en: "the count is correct, but the worker never crashed. BadLuck must kill it",
  zh: "计数正确，但 worker 没有崩溃过。必须让 BadLuck 杀掉它",
};

const submit = (guarantee: Guarantee, run: string): Action => ["submit", `${guarantee}.ts`, run];

const inTypeScript: ClusterLab = {
  id: "exactly-once",
  minutes: 55,
  reading: { chapter: "04-exactly-once", source: "src/trident/coordinator.ts" },
  needs: { cluster: true, supervisors: 1, freeSlots: 3 },
  topologies: guarantees,
  submissions: [
    { steps: ["most"], topology: "most", args: ["most.ts", "1"] },
    { steps: ["least"], topology: "least", args: ["least.ts", "1"] },
    { steps: ["trident"], topology: "once", args: ["once.ts", "1", "--fresh"] },
    { steps: ["once"], topology: "once", args: ["once.ts", "20", "--fresh"] },
  ],
  edits: [writeSplit, writeStream, makeOpaque],
  mistakes,
  steps: [
    { id: "guess-most", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "most",
      kind: "do",
      faults: workerFaults,
      check: (context) => isCounted(context, "most", (counted) => counted < words),
      reveals: "guess-most",
      test: { fails: { reason: "not-running", values: ["most"] }, solution: [submit("most", "1")] },
    },
    { id: "guess-least", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "least",
      kind: "do",
      faults: workerFaults,
      check: (context) => isCounted(context, "least", (counted) => counted > words),
      reveals: "guess-least",
      test: { fails: { reason: "not-running", values: ["least"] }, solution: [submit("least", "1")] },
    },
    {
      id: "trident",
      kind: "do",
      faults: workerFaults,
      check: (context) => isCounted(context, "once", (counted) => counted >= words, allCounted),
      test: {
        fails: { reason: "not-running", values: ["once"] },
        solution: [writeSplit, writeStream, ["submit", "once.ts", "1", "--fresh"]],
      },
    },
    {
      id: "once",
      kind: "do",
      faults: workerFaults,
      check: (context) => isCounted(context, "once", (counted) => counted === words),
      test: {
        fails: { reason: "wrong-count", values: ["once", 2000, 8800, 8000] },
        solution: [makeOpaque, ["submit", "once.ts", "20", "--fresh", "--replace"]],
      },
    },
    {
      id: "exercise",
      kind: "exercise",
      faults: workerFaults,
      check: createPointsCheck(["points-driver.ts"], "points-topology.ts"),
      test: {
        fails: { reason: "throws", values: ["addBatch is not written yet"] },
        solution: [{ install: "exercise" }],
      },
    },
  ],
};

export const lab = withJava(inTypeScript, inJava);

interface Count {
  readonly sent: number;
  readonly counted: number;
  /** How often the worker has died. Only the topology `once` reports it. */
  readonly deaths: number;
}

/** Returns null when the topology does not run. */
async function readCount({ cluster }: CheckContext, guarantee: Guarantee): Promise<Count | null> {
  const running = await cluster.findTopology(guarantee);
  if (running === null) return null;
  if (await cluster.isJava(running.id)) {
    // Java components publish nothing. They print lines such as `lines sent: 300`.
    const log = await cluster.readTopologyLog(running);
    const getLast = (name: string) => Number([...log.matchAll(new RegExp(`${name}: (\\d+)$`, "gm"))].at(-1)?.[1] ?? 0);
    return { sent: getLast("lines sent"), counted: getLast("words counted"), deaths: getLast("earlier deaths") };
  }
  const published = await cluster.readPublished(running.id);
  const getHighest = (name: string) =>
    Math.max(0, ...published.flatMap(({ results }) => results[name] ?? []).map(Number));
  return { sent: getHighest("sent"), counted: getHighest("counted"), deaths: getHighest("deaths") };
}

async function isCounted(
  context: CheckContext,
  guarantee: Guarantee,
  holds: (counted: number) => boolean,
  expected = expectedCounts[guarantee],
): Promise<StepResult> {
  const where = `storm-lab logs ${guarantee} --grep dies`;
  const count = await readCount(context, guarantee);
  if (count === null) return { met: false, expected, seen: describeNotRunning(guarantee), where };
  // A right count proves nothing without the fault.
  if (guarantee === "once" && count.sent === lines && count.counted === words && count.deaths === 0)
    return { met: false, expected, seen: noDeath, where };
  const met = count.sent === lines && holds(count.counted) && (await isSettled(context, guarantee, count));
  const actual = classifyCount(count.counted, words);
  return { met, expected, seen: describeCount(guarantee, count), where, ...(met ? { actual } : {}) };
}

/** Returns true if the count no longer grows. The last lines are sent before they are counted, and may get no ack. */
async function isSettled(context: CheckContext, guarantee: Guarantee, { counted }: Count): Promise<boolean> {
  await pause(context.runtime.timers, settleMs);
  return (await readCount(context, guarantee))?.counted === counted;
}

/** Returns the correct prediction: choice 1 if too few words were counted, 2 if exactly all, 3 if too many. */
function classifyCount(counted: number, words: number): string {
  if (counted < words) return "1";
  return counted === words ? "2" : "3";
}

function describeCount(guarantee: Guarantee, { sent, counted }: Count): Observation {
  if (sent < lines)
    return {
      reason: "still-emitting",
      en: `topology "${guarantee}" has emitted ${sent} of ${lines} lines`,
      zh: `${guarantee}：${lines} 行中发出了 ${sent} 行`,
    };
  return {
    reason: ["wrong-count", counted >= lines && counted < lines * 1.5 ? "one-word-per-line" : undefined],
    en: `topology "${guarantee}" emitted all ${lines} lines and counted ${counted} words (the text has ${words})`,
    zh: `${guarantee}：${lines} 行全部发出；数了 ${counted} 个词，文本有 ${words} 个`,
  };
}
