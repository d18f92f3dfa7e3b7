/** The student writes a sink that counts exactly once, first under simulated crashes, then under real ones. */

import {
  type CheckContext,
  type ClusterLab,
  createPartSteps,
  describeNotRunning,
  type Observation,
  pluralize,
  type StepResult,
  workerFaults,
} from "storm-lab/lab";
import { mistakes } from "./checks/mistakes.ts";
import { part } from "./checks/part.ts";

/** Source: starter/topology.ts. */
const topology = "sink";
const textLength = 400;
const truth = 80;
const submit = ["submit", "topology.ts"];

export const lab: ClusterLab = {
  id: "sink",
  minutes: 35,
  reading: { chapter: "04-exactly-once", source: "src/trident/state/map-state.ts" },
  in: "typescript",
  needs: { cluster: true, supervisors: 1, freeSlots: 1 },
  topologies: [topology],
  submissions: [{ steps: ["real"], topology, args: ["topology.ts"] }],
  mistakes,
  steps: [
    ...createPartSteps(part),
    {
      id: "real",
      kind: "break",
      faults: workerFaults,
      check: checkCountsTrue,
      test: {
        starter: ["starter", submit],
        fails: { reason: "wrong-counts", values: [2, "storm"] },
        solution: ["solution", [...submit, "--replace"]],
      },
    },
  ],
};

async function checkCountsTrue({ cluster }: CheckContext): Promise<StepResult> {
  const expected = {
    en: `the worker is killed, but each word is still counted exactly ${truth} times`,
    zh: `worker 被杀掉过，而每个词正好数了 ${truth} 次`,
  };
  const fail = (seen: Observation) => ({ met: false, expected, seen, where: "storm-lab logs sink" });
  const running = await cluster.findTopology(topology);
  if (running === null) return fail(describeNotRunning(topology));
  const { acked = [], deaths = [], counts = [] } = (await cluster.readPublished(running.id))[0]?.results ?? {};
  const done = Number(acked[0] ?? 0);
  const killed = Number(deaths[0] ?? 0);
  if (done < textLength)
    return fail({
      reason: "still-running",
      en: `${done} of ${textLength} words have been acked`,
      zh: `${textLength} 个词中 ack 了 ${done} 个`,
    });
  const found = Object.entries(counts[0] ?? {});
  const summary = found.map(([word, count]) => `${word}=${count}`).join(", ");
  const met = killed > 0 && found.length > 0 && found.every(([, count]) => count === truth);
  const en = `the worker was killed ${pluralize(killed, "time")}; counts: ${summary}`;
  const zh = `worker 被杀掉了 ${killed} 次；${summary}`;
  if (met) return { ...fail({ en, zh }), met };
  return fail({
    reason: found.some(([, count]) => count !== truth) ? "wrong-counts" : "no-crash",
    en: `${en}. The run has finished, and each count should be ${truth}. Fix the sink and press u.`,
    zh: `${zh}。运行已经结束，正确的是 ${truth}。请修改 sink，再按 u。`,
  });
}
