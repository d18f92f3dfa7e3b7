/** What the checks of the student's DRPC functions share. */
import {
  type Check,
  type CheckContext,
  describeNotRunning,
  type Observation,
  refuse,
  type StepResult,
  type StepVerdict,
  type UiTopology,
} from "storm-lab/lab";

/** One of the student's bolts, and how it reads from the previous one. */
export interface ChainBolt {
  readonly tasks: number;
  /** A name such as `shuffle`, or null if the bolt has no grouping. */
  readonly grouping: string | null;
  /** The fields of a fields grouping. */
  readonly fields: readonly string[];
}

export interface RunningFunction {
  readonly chain: readonly ChainBolt[];
  /** Resolves with null if the call fails or times out. */
  readonly call: (argument: string) => Promise<string | null>;
}

interface FunctionCheck extends Pick<StepResult, "expected" | "where"> {
  /** The function's name. Its topology is `NAME-drpc`. */
  readonly name: string;
  readonly judge: (running: RunningFunction, context: CheckContext) => Promise<StepVerdict>;
}

/** How long the verdict on a running topology is reused, so that polling does not keep the cluster busy. */
const reuseMs = 15_000;
/** LinearDRPCTopologyBuilder numbers the bolts, and appends JoinResult and ReturnResults. */
const addedBolts = 2;

/** A call without a response does not show whether the function is correct. */
export const noAnswer: StepVerdict = {
  met: false,
  isUnfinished: true,
  seen: {
    reason: "no-response",
    en:
      "the call has not returned yet. If this persists, check that the function name is correct, " +
      "that every tuple starts with the request ID, and that the last bolt emits a result",
    zh: "调用还没有得到结果。如果一直这样，请检查：函数名对不对？每个 tuple 的第一个值是不是请求 id？最后一个 bolt 有没有发出结果？",
  },
};

/** Creates a check that lets `judge` call the function on the cluster. */
export function createFunctionCheck({ name, judge, ...texts }: FunctionCheck): Check {
  let last: { readonly id: string; readonly atMs: number; readonly verdict: StepVerdict } | null = null;
  return async (context) => {
    const { cluster, runtime } = context;
    const topology = await cluster.findTopology(`${name}-drpc`);
    if (topology === null) return { ...texts, met: false, seen: describeNotRunning(`${name}-drpc`) };
    if (last?.id === topology.id && runtime.clock.monotonicMs() - last.atMs < reuseMs)
      return { ...texts, ...last.verdict };
    const chain = await readChain(context, topology);
    const verdict =
      findChainFault(chain) ??
      (await judge({ chain, call: (argument) => cluster.call(name, argument, topology.name) }, context));
    // If the topology was replaced meanwhile, the answers may come from other code than `chain` describes.
    if ((await cluster.findTopology(`${name}-drpc`))?.id !== topology.id) return { ...texts, ...noAnswer };
    if (verdict.isUnfinished !== true) last = { id: topology.id, atMs: runtime.clock.monotonicMs(), verdict };
    return { ...texts, ...verdict };
  };
}

/** Returns a sentence to append to a wrong answer, if the last bolt's grouping can explain it. */
export function explainLastBolt(chain: readonly ChainBolt[]): Observation | null {
  const last = chain.at(-1);
  if (last === undefined || last.tasks === 1) return null;
  // The student chooses the name of the request id's field.
  if (last.fields.length === 1 && /id|req|call/i.test(last.fields.join())) return null;
  const grouping = formatGrouping(last);
  return {
    reason: "last-bolt-grouping",
    en:
      `. The last bolt has ${last.tasks} tasks and uses ${grouping} grouping. ` +
      "Only one task's result is returned, so group by the request ID alone",
    zh: `。最后一个 bolt 有 ${last.tasks} 个 task，grouping 是 ${grouping}。给出结果的只是其中一个，所以它只能按请求 id 分组`,
  };
}

export function formatGrouping({ grouping, fields }: ChainBolt): string {
  return fields.length === 0 ? `${grouping}` : `${grouping}(${fields.join(", ")})`;
}

async function readChain({ cluster }: CheckContext, { id, bolts }: UiTopology): Promise<ChainBolt[]> {
  const inputs = await cluster.readInputs(id);
  const count = new Set(inputs.map(({ bolt }) => bolt).filter((bolt) => /^bolt\d+$/.test(bolt))).size - addedBolts;
  return Array.from({ length: count }, (_, index) => {
    const input = inputs.find(
      ({ bolt, source, stream }) =>
        !stream.endsWith("/coord-stream") && bolt === `bolt${index}` && source === `bolt${index - 1}`,
    );
    const tasks = bolts.find(({ boltId }) => boltId === `bolt${index}`)?.tasks ?? 0;
    return { tasks, grouping: input?.grouping ?? null, fields: input?.fields ?? [] };
  });
}

function findChainFault(chain: readonly ChainBolt[]): StepVerdict | null {
  if (chain.some(({ tasks }) => tasks === 0))
    return {
      ...refuse("tasks-starting", "the topology's tasks have not started yet", "topology 的 task 还没有启动"),
      isUnfinished: true,
    };
  const number = 1 + chain.findIndex(({ grouping }, index) => index > 0 && grouping === null);
  if (number === 0) return null;
  return refuse(
    "missing-grouping",
    `bolt ${number} in the chain has no grouping, so it receives no tuples`,
    `第 ${number} 个 bolt 没有 grouping，所以收不到 tuple`,
  );
}
