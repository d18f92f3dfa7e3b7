/**
 * Waits until a new topology on Apache Storm processes tuples, because nimbus assigns slots whether the processes can
 * start or not.
 */

import { defineError, exitCodes, quoteTypedArg, suggestCommand, verbatim } from "../../platform/base/index.ts";
import type { ErrorInfo, ExecutorSummary, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import { ComponentNameCache, type NimbusCalls } from "../client/index.ts";
import { isSystemId } from "../topology/index.ts";
import type { SubmitContext, TupleFlow } from "./context.ts";
import { reportedPrefix } from "./task-errors.ts";

/** Storm's workers have two minutes to start, and report once a minute by default. */
const flowTimeoutMs = 180_000;
const pollMs = 500;
/** After this much uptime, executors are assumed to have started their subprocesses. */
const idleSecs = 20;
/** Keep watching for errors this long after the first tuple, because other bolts may still be starting. */
const confirmMs = 2000;

/** Throws SL-TOPOLOGY-START with the first error if a process of the topology has ended. */
export async function waitForTuples(
  { runtime, client, signal }: Omit<SubmitContext, "onEvent">,
  name: string,
): Promise<TupleFlow> {
  const wait = { what: `the first tuples of ${name}`, intervalMs: pollMs, timeoutMs: flowTimeoutMs, signal };
  let flowingMs: number | null = null;
  const flow = await waitFor<TupleFlow>(runtime, wait, async () => {
    const info = await client.calls.getTopologyInfoByName({ name });
    await checkStarted(info, client.calls);
    const nowMs = runtime.clock.monotonicMs();
    const executors = info.executors.filter(({ component_id }) => !isSystemId(component_id));
    const haveReported = executors.length > 0 && executors.every(({ stats }) => stats !== undefined);
    if (haveReported && executors.some(hasExecuted)) flowingMs ??= nowMs;
    if (flowingMs !== null && nowMs - flowingMs >= confirmMs) return "flowing";
    if (flowingMs === null && haveReported && executors.every(({ uptime_secs }) => uptime_secs >= idleSecs))
      return "idle";
    return null;
  });
  return flow ?? "unknown";
}

/** Ignores ticks and checkpoint markers, which arrive even without input. */
function hasExecuted({ stats }: ExecutorSummary): boolean {
  const inputs = [...(stats?.specific.bolt?.executed.values() ?? [])].flatMap((counts) => [...counts]);
  return inputs.some(([{ streamId }, count]) => count > 0 && !isSystemId(streamId) && streamId !== "$checkpoint");
}

async function checkStarted({ id: topologyId, name, errors }: TopologyInfo, calls: NimbusCalls): Promise<void> {
  const all = [...errors].flatMap(([id, own]) => own.map((error) => ({ id, ...error })));
  const isReported = ({ error }: ErrorInfo) => error.startsWith(reportedPrefix);
  const [fatal] = all.filter((each) => !isReported(each)).sort((a, b) => a.error_time_secs - b.error_time_secs);
  if (fatal === undefined) return;
  // Prefer the subprocess's own error, because Storm's only reports a broken pipe.
  const last = all.find((each) => each.id === fatal.id && isReported(each));
  const lines = (last?.error.slice(reportedPrefix.length) ?? fatal.error).split("\n");
  const names = await new ComponentNameCache(calls).fetch(topologyId);
  throw topologyStartError({ name, id: names.getName(fatal.id), host: fatal.host, lines });
}

const topologyStartError = defineError({
  code: "SL-TOPOLOGY-START",
  meaning: {
    en: "Apache Storm accepted the topology, but one of its processes failed to start or exited immediately.",
    zh: "Apache Storm 已接受该 topology，但其中某个进程无法启动或启动后立即退出。",
  },
  hint: {
    en: "Fix the reported cause and submit again with --replace. Until then, Storm keeps restarting the worker.",
    zh: "先解决消息里指出的原因，再用 --replace 重新提交。在此之前 Storm 会不断重启 worker。",
  },
  exitCode: exitCodes.refused,
  describe: ({
    name,
    id,
    host,
    lines,
  }: {
    name: string;
    id: string;
    host: string | undefined;
    lines: readonly string[];
  }) => ({
    what: {
      en: `topology "${name}" was submitted, but component "${id}" failed on ${host}`,
      zh: `topology“${name}”已提交，但组件“${id}”在 ${host} 上运行失败`,
    },
    why: verbatim(
      lines
        .filter((line) => !line.startsWith("\t"))
        .join("\n")
        .trim(),
    ),
    hint: suggestCommand(`storm-lab get-errors ${quoteTypedArg(name)}`),
  }),
});
