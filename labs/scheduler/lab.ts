/** The student writes a scheduler, and the real nimbus runs it. */

import {
  type Action,
  type Check,
  type CheckContext,
  type ClusterLab,
  createPartSteps,
  describeNotRunning,
  describeScheduling,
  type Observation,
  type StepResult,
} from "storm-lab/lab";
import { mistakes } from "./checks/mistakes.ts";
import { part } from "./checks/part.ts";

const topology = "placed";
const up: Action = ["up", "--scheduler", "scheduler.ts", "--yes"];
const body = "Record<string, string[]> {\n";

export const lab: ClusterLab = {
  id: "scheduler",
  minutes: 40,
  reading: { chapter: "06-scheduling", source: "src/storm/scheduler/even-scheduler.ts" },
  in: "typescript",
  needs: { cluster: true, supervisors: 2, freeSlots: 2 },
  topologies: [topology],
  mistakes,
  steps: [
    ...createPartSteps(part),
    {
      id: "real",
      kind: "do",
      check: createPlacementCheck(false, {
        en: 'your scheduler has assigned slots to topology "placed"',
        zh: "你的调度器给 placed 分好了 slot",
      }),
      test: { fails: "default-scheduler", solution: [up, ["submit", "topology.ts", "--name", topology]] },
    },
    { id: "guess-broken", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "broken",
      kind: "break",
      faults: ["SL-DOCTOR-SCHEDULER"],
      check: createPlacementCheck(true, {
        en: "nimbus reports that your scheduler failed",
        zh: "nimbus 报告你的调度器出错了",
      }),
      reveals: "guess-broken",
      test: {
        fails: "scheduler-works",
        solution: [{ edit: "scheduler.ts", from: body, to: `${body}  throw new Error("oops");\n` }, up],
      },
    },
    {
      id: "back",
      kind: "do",
      faults: ["SL-DOCTOR-SCHEDULER"],
      check: checkGivenBack,
      test: {
        fails: { reason: "custom-scheduler", values: ["scheduler.ts"] },
        solution: [
          ["up", "--scheduler", "default", "--yes"],
          ["kill", topology, "-w", "0"],
        ],
      },
    },
  ],
};

const stormsOwn = {
  reason: "default-scheduler",
  en: "nimbus is using Storm's default scheduler",
  zh: "nimbus 用的是 Storm 的调度器",
};

async function checkGivenBack({ cluster }: CheckContext): Promise<StepResult> {
  const expected = {
    en: `${stormsOwn.en}, and topology "placed" is no longer running`,
    zh: `${stormsOwn.zh}，placed 已经终止`,
  };
  const file = cluster.schedulerFile;
  if (file !== null) {
    const seen = {
      reason: "custom-scheduler",
      en: `nimbus is using the scheduler in ${file}`,
      zh: `nimbus 用的是 ${file}`,
    };
    return { met: false, expected, seen, where: "storm-lab remoteconfvalue storm.scheduler" };
  }
  const met = (await cluster.findTopology(topology)) === null;
  const running = {
    reason: "still-running",
    en: `${stormsOwn.en}, but topology "placed" is still running`,
    zh: `${stormsOwn.zh}，但 placed 还在运行`,
  };
  return { met, expected, seen: met ? expected : running, where: "storm-lab list" };
}

function createPlacementCheck(shouldFail: boolean, expected: StepResult["expected"]): Check {
  return async ({ cluster }: CheckContext) => {
    const fail = (seen: Observation) => ({ met: false, expected, seen, where: "storm-lab status" });
    if (cluster.schedulerFile === null) return fail(stormsOwn);
    const running = await cluster.findTopology(topology);
    if (running === null) return fail(describeNotRunning(topology));
    const slots = (await cluster.listWorkers(topology)).map(({ node, ports }) => `${node}:${ports[0]}`);
    const status = running.schedulerInfo ?? "";
    if (slots.length < 2 || status === "")
      return fail({
        reason: "workers-missing",
        en: `${slots.length} of 2 workers running. ${status}`,
        zh: `2 个 worker 中有 ${slots.length} 个在运行。${describeScheduling(status, running.schedulerDetail).zh}`,
      });
    const fault = running.schedulerDetail?.failure ?? null;
    const seen = {
      reason: fault === null ? "scheduler-works" : "scheduler-failed",
      en: `topology "placed" is running on ${slots.join(", ")}; the scheduler ${fault === null ? "is working" : `failed: ${fault}`}`,
      zh: `placed 运行在 ${slots.join("、")}；调度器${fault === null ? "正常" : `出错：${fault}`}`,
    };
    return { ...fail(seen), met: (fault !== null) === shouldFail, ...(fault === null ? {} : { actual: "3" }) };
  };
}
