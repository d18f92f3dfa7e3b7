/**
 * Checks that windows, sessions and joins in event time give exact rows, while a file grows, processes are killed with
 * kill -9, and the topology is rebalanced, gets other numbers of tasks, and is restored from savepoints.
 * STORM_LAB_EVENT_TIME_SECONDS repeats all of that.
 */
import { test } from "node:test";
import { pause, SeededRandom } from "../../src/runtime/index.ts";
import { generateSeeds, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { EventFile } from "./event-file.ts";
import { chooseVictims, type Kind, killProcesses, shuffleKinds } from "./process-faults.ts";
import { runtime } from "./zookeeper-process.ts";

const seconds = Number(process.env.STORM_LAB_EVENT_TIME_SECONDS ?? 0);
const name = "event-time";
const writeMs = 50;
const eventsAtOnce = 5;
const changes = ["worker", "rebalance", "worker", "tasks", "worker", "savepoint"] as const;

test("event-time rows stay exact through kills, rebalances, task count changes and savepoints", {
  timeout: seconds * 2000 + timeouts.test,
}, async (context) => {
  const [seed = 1] = generateSeeds({ smoke: 1 });
  const random = new SeededRandom(seed);
  await using lab = await createClusterHome();
  const events = new EventFile(lab.directory.join("events.txt"), `sqlite:${lab.directory.join("events.db")}`, seed);
  // Only a soak kills daemons.
  await lab.up(...(seconds === 0 ? ["--zookeeper", "1"] : []));
  await events.add(200);
  let tasks = 2;
  let workers = 2;
  await lab.run(["submit", ...events.listArguments(tasks)]);
  await events.waitUntilRead();
  const struck: string[] = [];
  const strike = async (fault: Kind | (typeof changes)[number]) => {
    if (fault === "rebalance") {
      workers = 1 + (workers % 3);
      await lab.run(["rebalance", name, "-w", "0", "-n", String(workers)]);
    } else if (fault === "tasks" || fault === "savepoint") {
      const file = `${struck.length}.savepoint`;
      if (fault === "savepoint") await lab.run(["savepoint", name, "--to", file]);
      tasks = 1 + ((tasks + random.below(3)) % 4);
      workers = 2;
      const from = fault === "savepoint" ? ["--from", file] : [];
      await lab.run(["submit", "--replace", ...from, ...events.listArguments(tasks)]);
    } else {
      killProcesses(await chooseVictims(lab, fault, random));
      await lab.run(["start"]);
    }
    struck.push(fault);
    await events.waitUntilRead();
  };
  let isWriting = true;
  const write = async () => {
    for (; isWriting; await pause(runtime.timers, writeMs)) await events.add(eventsAtOnce);
  };
  const written = write();
  try {
    const endMs = runtime.clock.monotonicMs() + seconds * 1000;
    for (const fault of changes) await strike(fault);
    while (runtime.clock.monotonicMs() < endMs)
      for (const fault of [...shuffleKinds(random), ...changes]) await strike(fault);
  } finally {
    isWriting = false;
    await written;
  }
  const counts = [...Map.groupBy(struck, String)].map(([fault, { length }]) => `${fault} ${length}`);
  context.diagnostic(`seed ${seed}: ${await events.assertRows()}; ${counts.join(", ")}`);
  await lab.run(["down", "--yes"]);
  await lab.assertNoneLeft();
});
