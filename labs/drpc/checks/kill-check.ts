/** Checks that the function `reach` survives the death of its workers. */
import { type CheckContext, describeNotRunning, formatProcess, pluralize, type StepResult } from "storm-lab/lab";
import { url } from "./reach-checks.ts";

const reach = "reach-drpc";

interface KillBaseline {
  readonly pids: readonly string[];
  readonly late: number;
  readonly failed: number;
  /** Calls that failed, or whose callers gave up. */
  readonly lost: number;
}

export async function readKillBaseline({ cluster }: CheckContext): Promise<KillBaseline> {
  const [workers, { late, failed, executed, answered, waiting }] = await Promise.all([
    cluster.listWorkers(reach),
    cluster.fetchDrpcCounts("reach"),
  ]);
  return { pids: workers.map(formatProcess), late, failed, lost: executed - answered - waiting };
}

/**
 * Checks that the function works again after its workers were killed. `bad` selects the counter of failed calls. Java
 * uses "lost", because the DRPC server does not reassign the calls of a Java spout that dies.
 */
export async function checkOutlivesWorkers(
  context: CheckContext,
  bad: "failed" | "lost" = "failed",
): Promise<StepResult> {
  const before = context.baselines.get("kill") as KillBaseline | undefined;
  const now = await readKillBaseline(context);
  const ended = (before?.pids ?? []).filter((pid) => !now.pids.includes(pid));
  // For Java ("lost"), late calls prove nothing, because its first calls are late even without a fault.
  const late = bad === "lost" ? 0 : now.late - (before?.late ?? 0);
  const failed = now[bad] - (before?.[bad] ?? 0);
  const expected = {
    en: 'workers are killed during calls to "reach", and new workers take over',
    zh: "reach 正在被调用时 worker 结束了，之后新的 worker 能回答调用",
  };
  const unmet = { met: false, expected, where: "storm-lab ps" };
  if ((await context.cluster.findTopology(reach)) === null) return { ...unmet, seen: describeNotRunning(reach) };
  if (ended.length === 0)
    return {
      ...unmet,
      seen: {
        reason: "no-worker-exited",
        en: 'no worker of topology "reach-drpc" has exited',
        zh: "reach-drpc 的 worker 都还在",
      },
    };
  const lateCalls =
    late > 0 ? { en: `; late responses: ${late}`, zh: `，${late} 个晚了一些才得到结果` } : { en: "", zh: "" };
  const describe = (reason?: string, en = "", zh = "") => ({
    reason: reason,
    en: `${pluralize(ended.length, "worker")} exited; failed calls: ${failed}${lateCalls.en}${en}`,
    zh: `${ended.length} 个 worker 结束了；${failed} 个调用失败${lateCalls.zh}${zh}`,
  });
  if (late + failed <= 0) {
    const seen = describe(
      "no-call-affected",
      ". A hanging call is counted only after it times out. If no call was in progress, repeat the step",
      "。卡住的调用要等到超时才会被计入。如果当时没有调用在进行，请重做这一步",
    );
    return { ...unmet, seen, waitsFor: { en: "waiting for a late or failed call", zh: "正在等待迟到或失败的调用" } };
  }
  // If the check made its call any earlier, it would be counted as one of the student's calls.
  if (now.pids.length === 0 || (await context.cluster.call("reach", url)) === null)
    return {
      ...unmet,
      isUnfinished: true,
      waitsFor: { en: "waiting for a new worker", zh: "正在等待新的 worker" },
      seen: describe("no-new-worker", ". No new worker has responded yet", "。新的 worker 还没有回答"),
    };
  return { ...unmet, met: true, seen: describe() };
}
