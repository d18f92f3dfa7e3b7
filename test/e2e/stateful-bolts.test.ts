/** Runs a windowed and a stateful bolt on a cluster of real processes, and kills their workers with kill -9. */

import { test } from "node:test";
import { Engine } from "../interop/engines/engine.ts";
import { timeouts } from "../kit/index.ts";
import { assertKeepsState } from "./state-case.ts";

const plan = "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\n";

test("windows and states survive kill -9 of their workers", { timeout: timeouts.job }, async () => {
  const engine = await Engine.start(plan);
  try {
    await assertKeepsState(engine);
  } finally {
    await engine.lab[Symbol.asyncDispose]();
  }
});
