/**
 * Waits until the tasks of a restored topology have loaded their states. A task that is still starting has not failed.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import type { TopologyInfo } from "../../../platform/wire/thrift/index.ts";
import { waitFor } from "../../../runtime/index.ts";
import { interrupted, type SavepointContext } from "../../drain/index.ts";
import { getRestorePath } from "../../savepoint/index.ts";
import { listTaskErrors, type TaskError } from "../task-errors.ts";
import { notRestoredError } from "./errors.ts";

const pollMs = 250;
/** An error fails the restore only after this long without progress, because open tasks may report unrelated errors. */
const quietMs = 5000;
/**
 * An error that occurs this many times counts as permanent. One crash can be normal, for example when a topology is
 * moved to the host that has its files.
 */
const failuresMax = 3;
/** The timeout without progress for a topology that has an error or no slots. */
const stalledMs = 120_000;
/** The timeout while workers are starting. On Apache Storm, starting a process per task can take minutes under load. */
const startingMs = 600_000;

/** `id` is the restore's id. Throws SL-SAVEPOINT-RESTORE. */
export async function waitUntilLoaded(context: SavepointContext, name: string, id: string): Promise<void> {
  const { client, transactional, runtime, signal, onProgress } = context;
  const folder = getRestorePath(id);
  const entriesByTask = new Map<string, number>();
  let seen = "";
  let seenAtMs = runtime.clock.monotonicMs();
  // `findFailure` enforces the timeout, because it depends on what the tasks report.
  const wait = { what: `the state of ${name}`, intervalMs: pollMs, timeoutMs: Infinity, signal };
  const isLoaded = await waitFor(runtime, wait, async () => {
    const pending = await transactional.list(folder);
    if (pending.length === 0) return true;
    const texts = await Promise.all(pending.map((task) => transactional.get(`${folder}/${task}`)));
    for (const [index, task] of pending.entries())
      if (texts[index] !== null) entriesByTask.set(task, Number(texts[index]));
    onProgress({ step: "loading", entries: [...entriesByTask.values()].reduce((sum, count) => sum + count, 0) });
    if (texts.join() !== seen) seenAtMs = runtime.clock.monotonicMs();
    seen = texts.join();
    const info = await client.calls.getTopologyInfoByName({ name });
    const failure = findFailure(info, runtime.clock.monotonicMs() - seenAtMs, decodeURIComponent(pending.join(", ")));
    if (failure !== null) throw notRestoredError(name, failure);
    return false;
  });
  if (!isLoaded) throw notRestoredError(name, interrupted);
}

/** Returns why the restore failed, or null if it may still succeed. `waitedMs` is the time since the last progress. */
function findFailure(info: TopologyInfo, waitedMs: number, pending: string): Text | null {
  if (waitedMs < quietMs) return null;
  const errors = listTaskErrors(info);
  const countFailures = ({ component, line }: TaskError) =>
    new Set(errors.filter((each) => each.component === component && each.line === line).map(({ atSecs }) => atSecs))
      .size;
  const error =
    errors.find((each) => countFailures(each) >= failuresMax) ?? (waitedMs > stalledMs ? errors.at(-1) : undefined);
  if (error !== undefined) {
    const { component, host, line } = error;
    return {
      en: `component "${component}" failed on ${host}: ${line}`,
      zh: `组件“${component}”在 ${host} 上运行失败：${line}`,
    };
  }
  if (waitedMs <= (info.executors.length === 0 ? stalledMs : startingMs)) return null;
  const seconds = Math.round(waitedMs / 1000);
  const detail = (info.executors.length === 0 && info.sched_status) || pending;
  return {
    en: `its tasks did not start within ${seconds} s: ${detail}`,
    zh: `其 task 未在 ${seconds} 秒内启动：${detail}`,
  };
}
