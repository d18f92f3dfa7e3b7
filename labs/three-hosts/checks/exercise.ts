/** The exercise: the student finds and repairs a wrong setting, which the lab has put on one of the machines. */
import {
  type Action,
  type CheckContext,
  createAnswerAction,
  createInputRandom,
  createQuestionStep,
  type FolderCheckContext,
  type LabStep,
  labUnfinishedError,
  type Question,
  type Reason,
  type StepResult,
} from "storm-lab/lab";
import { buildFiles, clientPort, drawFault, type Fault } from "./classmate.ts";
import { byHand, checkDaemonsRun } from "./cluster.ts";
import { findSshProblem, machines, runRemote } from "./machines.ts";

export const question: Question = {
  asks: [
    { en: "the misconfigured value", zh: "那个错误的值" },
    { en: "the machine with that value", zh: "出错的机器" },
    { en: "the name of the file that contains it", zh: "出错的文件名" },
  ],
  method: {
    en: "The web UI shows which daemon is missing. To find the wrong port, read its .out file or compare its files with another machine's.",
    zh: "网页上能看出少了哪个守护进程。读它的 .out 文件，或者和另一台机器的配置文件比较，就能找到错误的端口。",
  },
  findAnswer: async (context) => {
    const { port, machine, file } = getFault(context);
    return [String(port), machine, file];
  },
};

const questionStep = createQuestionStep(question);
const startAll = { shell: "bash start-all.sh" };

const repair: Action = {
  method: { en: `Replace the wrong port with ${clientPort}.`, zh: `把错误的端口改成 ${clientPort}。` },
  derive: async (context) => {
    const { port, machine, file } = getFault(context);
    return [{ shell: `ssh ${machine} sed -i s/${port}/${clientPort}/ ${byHand}/${file}` }];
  },
};

/** The answer alone, with the daemons started as the step's text says. */
export const answerWithoutRepair = [createAnswerAction(question), startAll];

export const exercise: LabStep<FolderCheckContext> = {
  id: "exercise",
  kind: "exercise",
  // A question's baseline and check use the cluster only through `findAnswer`, and this one needs none.
  baseline: async (context) => {
    await questionStep.baseline?.(context as CheckContext);
    return plantFault(context);
  },
  check: async (context) => {
    const answer = await questionStep.check?.(context as CheckContext);
    return answer?.met === false ? answer : checkRepaired(context);
  },
  test: {
    starter: [["stop", "--cluster", "three"]],
    fails: "no-answer",
    solution: [createAnswerAction(question), repair, { shell: "bash stop-all.sh" }, startAll],
  },
};

/** Writes whole files, so that a step that begins again has only its new fault. Throws SL-LAB-UNFINISHED. */
async function plantFault({ runtime }: FolderCheckContext): Promise<Fault> {
  const fault = drawFault(createInputRandom(runtime.random.uint32()));
  for (const machine of machines) {
    const writes = Object.entries(buildFiles(machine, fault)).map(
      ([path, text]) => `printf %s '${text}' >${byHand}/${path}`,
    );
    const { code } = await runRemote(runtime, machine, [`mkdir -p ${byHand}/zk-data`, ...writes].join(" && "));
    if (code !== 0) throw labUnfinishedError({ en: `copying the files to ${machine}`, zh: `向 ${machine} 复制文件` });
  }
  return fault;
}

/** Also reads the file, because the cluster of `up` is complete without any repair. */
async function checkRepaired(context: FolderCheckContext): Promise<StepResult> {
  const { port, machine, file } = getFault(context);
  const daemon = file === "zoo.cfg" ? "zookeeper" : "supervisor";
  const script = `cd ${byHand}; grep -q '^[^#]*${port}' ${file} && echo wrong; kill -0 $(cat ${daemon}.pid) && echo runs`;
  const [evidence, result] = await Promise.all([checkDaemonsRun(context), runRemote(context.runtime, machine, script)]);
  const fail = (reason: Reason, en: string, zh: string) => ({ ...evidence, met: false, seen: { reason, en, zh } });
  const trouble = findSshProblem([result]);
  if (trouble !== null) return fail(trouble.reason, trouble.en, trouble.zh);
  if (result.stdout.includes("wrong"))
    return fail(
      ["not-repaired", evidence.seen.reason],
      `your answer is correct, but ${file} on ${machine} still contains ${port}; ${evidence.seen.en}`,
      `答案正确，但 ${machine} 的 ${file} 里仍然是 ${port}；${evidence.seen.zh}`,
    );
  if (result.stdout.includes("runs")) return evidence;
  return fail(
    "daemon-not-running",
    `the ${daemon} daemon from start-all.sh is not running on ${machine}`,
    `${machine} 上没有 start-all.sh 启动的 ${daemon}`,
  );
}

function getFault({ baselines }: FolderCheckContext): Fault {
  return baselines.get("exercise") as Fault;
}
