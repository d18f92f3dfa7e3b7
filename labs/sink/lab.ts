/** Lab 19: the student writes a sink that counts exactly once, first under simulated crashes, then under real ones. */
import { partSteps } from "../checker/index.ts";
import type { Act, Asked, ClusterLab, Evidence } from "../engine/index.ts";
import { mistakes } from "./mistakes.ts";
import { sinkPart } from "./part.ts";

/** Source: starter/topology.ts. */
const [topology, textLength, truth] = ["sink", 400, 80];
const submit: Act = ["submit", "topology.ts"];

export const ownSink: ClusterLab = {
  id: "sink",
  number: 19,
  minutes: 35,
  needs: { cluster: true, supervisors: 1, freeSlots: 1 },
  topologies: [topology],
  mistakes,
  steps: [
    ...partSteps(sinkPart),
    {
      id: "real",
      kind: "break",
      check: areCountsTrue,
      proof: {
        starter: ["starter", submit],
        fails: /^the worker was killed 2 times; storm (?!80)\d+, /,
        solution: [["kill", topology, "-w", "0"], "solution", submit],
      },
    },
  ],
};

async function areCountsTrue({ cluster }: Asked): Promise<Evidence> {
  const expected = {
    en: `the worker is killed, and each word is counted ${truth} times`,
    zh: `worker 被杀掉过，而每个词正好数了 ${truth} 次`,
  };
  const unmet = (en: string, zh: string) => ({ met: false, expected, seen: { en, zh }, where: "storm-lab logs sink" });
  const running = await cluster.topology(topology);
  if (running === null) return unmet("no topology sink runs", "没有名为 sink 的 topology 在运行");
  const { acked = [], deaths = [], counts = [] } = (await cluster.published(running.id))[0]?.results ?? {};
  const [done, killed] = [Number(acked[0] ?? 0), Number(deaths[0] ?? 0)];
  if (done < textLength)
    return unmet(`${done} of ${textLength} words are acked`, `${textLength} 个词中 ack 了 ${done} 个`);
  const found = Object.entries(counts[0] ?? {});
  const told = found.map(([word, count]) => `${word} ${count}`).join(", ");
  const met = killed > 0 && found.length > 0 && found.every(([, count]) => count === truth);
  const [en, zh] = [`the worker was killed ${killed} times; ${told}`, `worker 被杀掉了 ${killed} 次；${told}`];
  if (met) return { ...unmet(en, zh), met };
  const again = `storm-lab kill ${topology} -w 0`;
  return unmet(
    `${en}. The run is over, and ${truth} is right. Mend the sink, type ${again} and submit again.`,
    `${zh}。运行已经结束，正确的是 ${truth}。请修改 sink，输入 ${again}，再重新提交。`,
  );
}
