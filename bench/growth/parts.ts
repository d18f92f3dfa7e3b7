/** The parts of the growth benchmark: what grows, in which steps, and what each step measures. */
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { BenchCluster, measureIdleCost } from "../cluster/lab.ts";
import { withTopology } from "../word-count/cases.ts";
import { readPssMb } from "./memory.ts";
import { measureScheduling } from "./scheduling.ts";

export interface Part {
  /** The name of the quantity that is increased. */
  readonly grows: string;
  readonly steps: readonly number[];
  /** The unit of each figure. */
  readonly units: Readonly<Record<string, string>>;
  readonly measure: (step: number) => Promise<Readonly<Record<string, number>>>;
}

const warmUpMs = 1000;
const measureMs = 2000;
const settleMs = 5000;
const lineUnits = { throughput: "tuples/s", memory: "MB", start: "ms" };

export const parts: Readonly<Record<string, Part>> = {
  executors: {
    grows: "executors of a bolt",
    steps: [1, 10, 100, 300, 1000],
    units: lineUnits,
    measure: (step) => measureLine(1, { executors: step, tasks: step }),
  },
  tasks: {
    grows: "tasks of two bolts, in up to ten executors each",
    steps: [2, 20, 200, 2000, 10_000],
    units: lineUnits,
    measure: (step) => measureLine(1, { components: 2, executors: Math.min(10, step / 2), tasks: step / 2 }),
  },
  components: {
    grows: "bolts in a line",
    steps: [1, 10, 100, 300, 500],
    units: lineUnits,
    measure: (step) => measureLine(1, { components: step }),
  },
  workers: {
    grows: "workers, each a process with one spout and two bolts",
    steps: [1, 2, 4, 8, 16],
    units: lineUnits,
    measure: (step) => measureLine(step, { components: 2, spouts: step, executors: step, tasks: step }),
  },
  topologies: {
    grows: "topologies on a cluster of real processes, one worker each",
    steps: [1, 10, 30, 100],
    units: { memory: "MB", cpu: "% of a core", submit: "ms" },
    measure: measureTopologies,
  },
  scheduling: {
    grows: "topologies that wait for slots on as many simulated supervisors",
    steps: [1, 10, 100, 300, 1000],
    units: { nimbus: "ms", scheduler: "ms" },
    measure: measureScheduling,
  },
};

/**
 * Measures the tuples that bolts execute in a second, the memory of all processes, and the time until
 * the spouts are open.
 */
async function measureLine(workers: number, options: Readonly<Record<string, number>>) {
  const file = new URL("line-topology.ts", import.meta.url).href;
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const beginMs = performance.now();
  return withTopology(file, workers, args, async (run) => {
    const start = performance.now() - beginMs;
    const countExecuted = async () => {
      const { components } = await run.report(false);
      return Object.values(components).reduce((sum, component) => sum + component.executed, 0);
    };
    await sleep(warmUpMs);
    const before = await countExecuted();
    const startMs = performance.now();
    await sleep(measureMs);
    const done = (await countExecuted()) - before;
    const throughput = done / ((performance.now() - startMs) / 1000);
    return { throughput, memory: await readPssMb(), start };
  });
}

/** Measures the memory and cpu of the whole cluster when all topologies run, and how long the last submission took. */
async function measureTopologies(count: number) {
  const small = fileURLToPath(new URL("./small-topology.ts", import.meta.url));
  await using lab = await BenchCluster.make();
  // A hundred workers on a few cores sometimes lag, which only Storm's longer timeouts tolerate.
  const size = ["--supervisors", "2", "--slots", String(Math.ceil(count / 2)), "--ports", "free", "--pace", "storm"];
  await lab.run("init", "--yes", ...size, "--file", `${lab.home}/cluster.yaml`, "--up");
  let submit = 0;
  for (let number = 1; number <= count; number++) {
    const startMs = performance.now();
    await lab.run("submit", small, `small-${number}`);
    submit = performance.now() - startMs;
  }
  await sleep(settleMs);
  const { pssMb: memory, cpu } = await measureIdleCost(await lab.processes(), settleMs);
  return { memory, cpu: cpu * 100, submit };
}
