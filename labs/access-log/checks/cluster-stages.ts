/** The checks of the stages that read Kafka and write MySQL. Each submitted topology gets one trial in a stage. */
import {
  type Check,
  type CheckContext,
  describeNotRunning,
  readTextIfExists,
  refuse,
  replaceFile,
  reportBehind,
  type StepVerdict,
  type Text,
  type UiTopology,
} from "storm-lab/lab";
import { killInFlight, lockMs } from "./kill-in-flight.ts";
import { findTableFault, prepareServices, readRows, sendLog, table, topology } from "./services.ts";
import { compareAfterKill, compareBeforeKill, generateCrashTestLog } from "./trial-log.ts";

type Stage = "store" | "crash" | "apache";

/** This is saved in the student's folder, because each `lab check` is a process of its own. */
interface CrashTestState {
  readonly stage: Stage;
  readonly topologyId: string;
  readonly seed: number;
  readonly phase: "sent" | "killing" | "killed" | "abandoned";
  readonly savedMs: number;
}

const trialFile = "trial.json";
const sentFile = "sent.log";

export const checkStore = createCheck("store", {
  en: `table ${table} has the correct PV and UV for each page`,
  zh: `${table} 里每个页面的 PV 和 UV 都正确`,
});

export const checkCrash = createCheck("crash", {
  en: `table ${table} is still correct after a worker is killed and some lines are sent twice`,
  zh: `worker 被杀、日志重复之后，${table} 仍然正确`,
});

export const checkApache = createCheck("apache", {
  en: `your topology writes the correct totals to table ${table} on Apache Storm`,
  zh: `在 Apache Storm 上，你的 topology 向 ${table} 写入了正确的结果`,
});

export async function findTopologyId({ cluster }: CheckContext): Promise<string | null> {
  return (await cluster.findTopology(topology))?.id ?? null;
}

function createCheck(stage: Stage, expected: Text): Check {
  return async (context) => ({
    ...(await judgeStage(context, stage)),
    expected,
    where: `storm-lab results ${topology}   storm-lab logs ${topology}`,
  });
}

async function judgeStage(context: CheckContext, stage: Stage): Promise<StepVerdict> {
  const { cluster, baselines } = context;
  if (stage === "apache" && cluster.layout.spec.engine !== "apache-storm")
    return refuse({
      reason: "wrong-engine",
      en: "the cluster's engine is still storm-lab",
      zh: "集群的引擎还是 storm-lab",
    });
  const running = await cluster.findTopology(topology);
  if (running === null) return refuse(describeNotRunning(topology));
  if (running.id === baselines.get(stage))
    return refuse({
      reason: "not-resubmitted",
      en: "the test will start when you resubmit the topology",
      zh: "重新提交 topology 之后，测试才会开始",
    });
  const trial = await readCrashTest(context);
  if (trial?.stage !== stage || trial.topologyId !== running.id || trial.phase === "abandoned")
    return startTrial(context, stage, running);
  if (trial.phase === "killing")
    return reportBehind({ en: "another check is killing the workers", zh: "另一个检查正在杀掉 worker" });
  const fault = await findTableFault(cluster);
  if (fault !== null) return refuse(fault);
  const log = generateCrashTestLog(trial.seed);
  const rows = await readRows(cluster, log.tag);
  const difference = (trial.phase === "killed" ? compareAfterKill : compareBeforeKill)(log, rows);
  if (difference !== null) return (difference.isBehind ? reportBehind : refuse)(difference.seen);
  if (stage === "crash" && trial.phase === "sent") return crashWorkers(context, trial, running);
  return {
    met: true,
    seen: {
      en: `the totals for all ${rows.length} pages under /${log.tag} are correct`,
      zh: `/${log.tag} 下的 ${rows.length} 个页面全部正确`,
    },
  };
}

async function startTrial(context: CheckContext, stage: Stage, { id }: UiTopology): Promise<StepVerdict> {
  const { cluster, runtime } = context;
  // A worker of the replaced topology would process the new lines, too.
  const isOld = (other: string | null) => other !== id && other?.replace(/-\d+-\d+$/, "") === topology;
  if ((await cluster.listProcesses()).some((row) => isOld(row.topology) && row.state !== "stopped"))
    return reportBehind({
      en: "a worker of the previous topology is still running",
      zh: "上一个 topology 的 worker 还在运行",
    });
  const missing = await prepareServices(cluster);
  if (missing !== null) return refuse(missing);
  const seed = runtime.random.uint32();
  await sendLog(cluster, generateCrashTestLog(seed).before);
  await saveCrashTest(context, { stage, topologyId: id, seed, phase: "sent" });
  return reportBehind({
    en: "new lines were sent to Kafka; the next check will read the table",
    zh: "已向 Kafka 发送新的日志，下次检查会读取表里的结果",
  });
}

async function crashWorkers(context: CheckContext, trial: CrashTestState, running: UiTopology): Promise<StepVerdict> {
  const log = generateCrashTestLog(trial.seed);
  let phase: CrashTestState["phase"] = "abandoned";
  // Another check may have come first while this one read the table.
  if ((await readCrashTest(context))?.savedMs !== trial.savedMs) return judgeStage(context, trial.stage);
  await saveCrashTest(context, { ...trial, phase: "killing" });
  try {
    if (!(await killInFlight(context, running, log)))
      return reportBehind({ en: "the test was interrupted and will start again", zh: "测试被打断了，将重新开始" });
    await sendLog(context.cluster, log.after);
    phase = "killed";
    return reportBehind({
      en: "the workers were killed; the next check will read the table",
      zh: "已杀掉 worker，下次检查会读取表里的结果",
    });
  } finally {
    await saveCrashTest(context, { ...trial, phase });
  }
}

/** Returns null also for a trial whose check has died during the kill. */
async function readCrashTest({ runtime, folder }: CheckContext): Promise<CrashTestState | null> {
  const trial = JSON.parse(
    (await readTextIfExists(runtime.fs, `${folder}/out/${trialFile}`)) || "null",
  ) as CrashTestState | null;
  return trial?.phase === "killing" && Math.abs(runtime.clock.nowMs() - trial.savedMs) > lockMs ? null : trial;
}

/** Also writes the lines that were sent, for the student. */
async function saveCrashTest({ runtime, folder }: CheckContext, trial: Omit<CrashTestState, "savedMs">): Promise<void> {
  const { fs, clock, processes } = runtime;
  const write = (name: string, text: string) =>
    replaceFile(fs, `${folder}/out/${name}`, Buffer.from(text), `.${processes.pid}`);
  const { before, during, after } = generateCrashTestLog(trial.seed);
  const sent = trial.phase === "killed" ? [...before, ...during, ...after] : before;
  await fs.makeDirectory(`${folder}/out`);
  await write(trialFile, JSON.stringify({ ...trial, savedMs: clock.nowMs() }));
  await write(sentFile, sent.map(({ line }) => `${line}\n`).join(""));
}
