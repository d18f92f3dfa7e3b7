/** Waits until a new topology on Apache Storm shows that it works. Nimbus gives out slots whether the processes can start or not. */

import { exitCodes, quoteTypedArg, StormLabError, suggestCommand, verbatim } from "../../platform/base/index.ts";
import type { ErrorInfo, ExecutorSummary, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { pause } from "../../runtime/index.ts";
import { isSystemId } from "../topology/index.ts";
import type { SubmitContext } from "./context.ts";
import { reportedPrefix } from "./task-errors.ts";

/** `idle`: all executors run without an error, but no bolt has reported a tuple. `unknown`: the time ran out before they had reported. */
export type TupleFlow = "flowing" | "idle" | "unknown";

/** Storm's workers have two minutes to start, and report once a minute by default. */
const flowTimeoutMs = 180_000;
const pollMs = 500;
/** Executors that have run this long have started their processes. */
const idleSecs = 20;
/** Tuples may reach one bolt while another one still starts. So errors count for this long after the first tuple. */
const confirmMs = 2000;

/** Throws SL-TOPOLOGY-START with the first error if a process of the topology has ended. */
export async function waitForTuples(
  { runtime, client, signal }: Omit<SubmitContext, "onEvent">,
  name: string,
): Promise<TupleFlow> {
  const startMs = runtime.clock.monotonicMs();
  let flowingMs: number | null = null;
  for (;;) {
    const info = await client.calls.getTopologyInfoByName({ name });
    checkStarted(info);
    const nowMs = runtime.clock.monotonicMs();
    const executors = info.executors.filter(({ component_id }) => !isSystemId(component_id));
    const haveReported = executors.length > 0 && executors.every(({ stats }) => stats !== undefined);
    if (haveReported && executors.some(hasExecuted)) flowingMs ??= nowMs;
    if (flowingMs !== null && nowMs - flowingMs >= confirmMs) return "flowing";
    if (flowingMs === null && haveReported && executors.every(({ uptime_secs }) => uptime_secs >= idleSecs))
      return "idle";
    if (nowMs - startMs >= flowTimeoutMs || signal.aborted) return "unknown";
    await pause(runtime.timers, pollMs);
  }
}

/** Ticks and checkpoints come without any input. */
function hasExecuted({ stats }: ExecutorSummary): boolean {
  const inputs = [...(stats?.specific.bolt?.executed.values() ?? [])].flatMap((counts) => [...counts]);
  return inputs.some(([{ streamId }, count]) => count > 0 && !isSystemId(streamId) && streamId !== "$checkpoint");
}

function checkStarted({ name, errors }: TopologyInfo): void {
  const all = [...errors].flatMap(([id, own]) => own.map((error) => ({ id, ...error })));
  const isReported = ({ error }: ErrorInfo) => error.startsWith(reportedPrefix);
  const [fatal] = all.filter((each) => !isReported(each)).sort((a, b) => a.error_time_secs - b.error_time_secs);
  if (fatal === undefined) return;
  // A process says why it ends. Storm's own error then only says that the pipe is broken.
  const last = all.find((each) => each.id === fatal.id && isReported(each));
  const lines = (last?.error.slice(reportedPrefix.length) ?? fatal.error).split("\n");
  throw new StormLabError({
    code: "SL-TOPOLOGY-START",
    what: {
      en: `${name} is submitted, but its component "${fatal.id}" has failed on ${fatal.host}`,
      zh: `${name} 已提交，但它的组件 "${fatal.id}" 在 ${fatal.host} 上失败了`,
    },
    why: verbatim(
      lines
        .filter((line) => !line.startsWith("\t"))
        .join("\n")
        .trim(),
    ),
    hint: suggestCommand(`storm-lab get-errors ${quoteTypedArg(name)}`),
    exitCode: exitCodes.refused,
  });
}
