/** Searches for database failures that make the student's `addBatch` miscount, fewest failures first. */
import { type InputRandom, type Observation, refuse, type StepVerdict, type Text, withEvents } from "storm-lab/lab";

type Batch = readonly (readonly [customer: string, points: number])[];
/** The key is URL-encoded, and the numbers are separated by commas. */
type Write = readonly [key: string, numbers: string];

interface Attempt {
  /** True means that the program's variables, static ones included, are reset first. */
  readonly isMemoryLost: boolean;
  readonly txid: number;
  /** Where the database goes down: 1 is before the first write, 2 after it, 3 before the second, and so on. */
  readonly failsAt: number;
  readonly purchases: Batch;
  readonly rows: ReadonlyMap<string, string>;
}

/** Calls the student's code. Returns the writes that were saved, and an error that the database did not cause. */
export type AddBatch = (attempt: Attempt) => Promise<{ writes: readonly Write[]; error: Observation | null }>;

/** A failed attempt. If `failsAt` is `never`, all its writes succeed, but the batch's ack is lost. */
type Failure = Pick<Attempt, "txid" | "failsAt">;

/** When the program loses its variables. */
type Forgets = "never" | "afterFailure" | "always";

interface Run {
  readonly verdict: StepVerdict | null;
  /** True if the student's code threw, exited or hung, so that another run would tell nothing more. */
  readonly isAborted?: boolean;
  /** The failures that could follow the run's last one, each with the state of the database that it would leave. */
  readonly next: readonly { readonly failure: Failure; readonly state: string }[];
}

const never = 1_000_000;
/** A solution that leaves new rows after each failure has no end of states. A typical one has about 25. */
const crashRunsMax = 200;

/** Customers buy twice in a batch, skip a batch, and come late. Equal purchases and equal batches all count. */
export function generateBatches(random: InputRandom): Batch[] {
  const [a = "", b = "", c = "", d = ""] = random.shuffle(["li", "wang", "zhang", "chen"]);
  const buy = (...names: readonly string[]): Batch => names.map((name) => [name, random.drawInteger(11, 99)]);
  const first = buy(a, b, a, c);
  const pair = buy(b, d);
  return [first, first, [...pair, ...pair], buy(c, c, a, c), buy(d, a, b, c), buy(b)];
}

/** Tries a crash before and after each write, then further crashes during the replays, until no new state appears. */
export async function searchFailures(batches: readonly Batch[], addBatch: AddBatch): Promise<StepVerdict> {
  const play = (failures: readonly Failure[], forgets: Forgets) => playRun(batches, addBatch, failures, forgets);
  const plans: (readonly Failure[])[] = [[]];
  const states = new Set<string>();
  let singleFailures: Run["next"] = [];
  for (const plan of plans) {
    const { verdict, next, isAborted } = await play(plan, "afterFailure");
    if (verdict !== null) {
      if (isAborted) return verdict;
      if ((await play(plan, "always")).verdict === null) return addExplanation(verdict, isMisledByMemory);
      return (await play(plan, "never")).verdict === null ? addExplanation(verdict, reliesOnMemory) : verdict;
    }
    if (plan.length === 0) singleFailures = next;
    for (const { failure, state } of next) {
      if (!states.has(state) && plans.length < crashRunsMax) plans.push([...plan, failure]);
      states.add(state);
    }
  }
  // Trident also replays a batch without restarting the worker.
  for (const { failure } of singleFailures) {
    const { verdict } = await play([failure], "never");
    if (verdict !== null) return addExplanation(verdict, isMisledByMemory);
  }
  const runs = plans.length + singleFailures.length;
  const seen = {
    en: `the points were correct in all ${runs} runs, with a failure injected before and after each write`,
    zh: `在每次写入的前后制造故障，共运行 ${runs} 次，积分全部正确`,
  };
  return { met: true, seen };
}

const reliesOnMemory = {
  reason: "relies-on-memory",
  en: "Your code relies on a variable that was lost in the crash",
  zh: "你的代码依赖某个变量，而崩溃清空了它",
};
const isMisledByMemory = {
  reason: "stale-variable",
  en: "Your code used a stale value left in a variable by an earlier call",
  zh: "之前的调用留下的变量误导了你的代码",
};

async function playRun(
  batches: readonly Batch[],
  addBatch: AddBatch,
  failures: readonly Failure[],
  forgets: Forgets,
): Promise<Run> {
  const rows = new Map<string, string>();
  const totals = new Map<string, number>();
  const events: Text[] = [];
  const next: Run["next"][number][] = [];
  let isMemoryLost = true;
  for (const [index, purchases] of batches.entries()) {
    const txid = index + 1;
    if (txid > 1 && txid <= (failures[0]?.txid ?? never)) events.splice(0, Infinity, describeEarlierBatches(txid - 1));
    const own = failures.filter((failure) => failure.txid === txid);
    /** The rows that the batch's failed attempts have written. */
    const written = new Set<string>();
    for (const [attempt, { failsAt }] of [...own, { failsAt: never }].entries()) {
      const fails = attempt < own.length;
      const { writes, error } = await addBatch({ isMemoryLost, txid, failsAt, purchases, rows });
      events.push(describeAttempt(txid, attempt === 0 ? purchases : null, writes));
      if (error !== null) return { verdict: withEvents(refuse(error), events), next, isAborted: true };
      if (!fails && txid >= (failures.at(-1)?.txid ?? 0)) next.push(...listFailures(txid, rows, writes));
      for (const [key, numbers] of writes) {
        rows.set(key, numbers);
        if (fails) written.add(key);
      }
      if (fails) events.push(describeFailure(failsAt, forgets !== "never"));
      isMemoryLost = forgets === "always" || (fails && forgets === "afterFailure");
    }
    const earlier = new Map(totals);
    for (const [name, points] of purchases) totals.set(name, (totals.get(name) ?? 0) + points);
    for (const [name, total] of totals) {
      const saved = Number(rows.get(name)?.split(",")[0] ?? 0);
      if (saved === total) continue;
      const verdict = refuse(
        ["wrong-points", txid === 1 ? "in-first-batch" : undefined],
        `after batch ${txid}, customer "${name}" should have ${total} points but has ${saved}`,
        `批次 ${txid} 之后，${name} 应该有 ${total} 分，实际是 ${saved} 分`,
      );
      const explanation =
        own.length > 0
          ? explainReplay(name, saved > total, written.has(name))
          : explainBatch(name, purchases, saved - (earlier.get(name) ?? 0));
      return { verdict: withEvents(addExplanation(verdict, explanation), events), next };
    }
  }
  return { verdict: null, next };
}

/** Lists the points at which an attempt with these writes can fail. */
function listFailures(txid: number, rows: ReadonlyMap<string, string>, writes: readonly Write[]): Run["next"] {
  const points = Array.from({ length: 2 * writes.length }, (_, index) => index + 1);
  return [...points, never].map((failsAt) => {
    const left = new Map([...rows, ...writes.slice(0, Math.floor(failsAt / 2))]);
    return { failure: { txid, failsAt }, state: JSON.stringify([txid, [...left].sort()]) };
  });
}

function explainReplay(name: string, isTooMany: boolean, wasWritten: boolean): Observation {
  if (isTooMany)
    return {
      reason: "replay-counted",
      en: "The replay added points that had already been saved",
      zh: "重发时，已经保存的积分又被加了一次",
    };
  if (wasWritten)
    return {
      reason: "replay-undercounted",
      en: `The failed attempt wrote the row for "${name}", but the replay left it with too few points`,
      zh: `失败的那次尝试写过 ${name} 这一行，但重发之后积分少了`,
    };
  return {
    reason: "replay-skipped",
    en: `The failure occurred before the row for "${name}" was written, and the replay did not add the missing points`,
    zh: `故障发生时 ${name} 这一行还没有写入，而重发时也没有补上`,
  };
}

function explainBatch(name: string, purchases: Batch, growth: number): Observation {
  const sum = purchases.flatMap(([customer, points]) => (customer === name ? [points] : [])).join(" + ") || "0";
  return {
    reason: "wrong-sum",
    en: `This batch did not fail, but it changed the points for "${name}" by ${growth} instead of ${sum}`,
    zh: `这个批次没有出故障，但 ${name} 的积分变化了 ${growth}，而不是 ${sum}`,
  };
}

function addExplanation(verdict: StepVerdict, { reason, en, zh }: Observation): StepVerdict {
  return {
    ...verdict,
    seen: { reason: [verdict.seen.reason, reason], en: `${verdict.seen.en}. ${en}`, zh: `${verdict.seen.zh}。${zh}` },
  };
}

function describeEarlierBatches(last: number): Observation {
  return last === 1
    ? { en: "Batch 1 is counted correctly.", zh: "批次 1 的计算正确。" }
    : { en: `Batches 1 to ${last} are counted correctly.`, zh: `批次 1 到 ${last} 的计算都正确。` };
}

/** `purchases` is null for a replay. */
function describeAttempt(txid: number, purchases: Batch | null, writes: readonly Write[]): Observation {
  const bought = purchases?.map((purchase) => purchase.join(" ")).join(", ");
  const saved = writes.map(([key, numbers]) => `${decodeURIComponent(key)}=[${numbers}]`).join(", ");
  return {
    en: `Batch ${txid} ${bought ? `arrives: ${bought}` : "is replayed"}. Your code saves ${saved || "nothing"}.`,
    zh: `批次 ${txid} ${bought ? `到达：${bought}` : "重发"}。你的代码${saved ? `保存了 ${saved}` : "没有保存任何内容"}。`,
  };
}

function describeFailure(failsAt: number, crashes: boolean): Observation {
  const write = Math.ceil(failsAt / 2);
  const atWrite =
    failsAt % 2 === 0
      ? {
          en: `The database saves write ${write} but fails before acknowledging it.`,
          zh: `数据库保存了第 ${write} 次写入，但在确认之前出了故障。`,
        }
      : { en: `The database fails before saving write ${write}.`, zh: `数据库在保存第 ${write} 次写入之前出了故障。` };
  const { en, zh } = failsAt === never ? { en: "The batch's ack is lost.", zh: "这个批次的 ack 丢失了。" } : atWrite;
  return crashes
    ? { en: `${en} The worker restarts and loses all variables.`, zh: `${zh}worker 重启，所有变量都被清空。` }
    : { en: `${en} The worker keeps running.`, zh: `${zh}worker 继续运行。` };
}
