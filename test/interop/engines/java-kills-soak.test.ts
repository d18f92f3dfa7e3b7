/**
 * Kills workers, supervisors and nimbus under a tracked word count in Java.
 * STORM_LAB_CLUSTER_KILL_SECONDS sets the length.
 */

import { test } from "node:test";
import { assertAcksUnderKills } from "../../e2e/cluster-kills.ts";
import { timeouts } from "../../kit/index.ts";
import { assertAllKindsBatched, batchLogArgs, listBatchRoutes } from "../batch-routes.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildRecordedWordCountJar } from "../word-count-jar.ts";
import { Engine, quickJava } from "./engine.ts";

const seconds = Number(process.env.STORM_LAB_CLUSTER_KILL_SECONDS ?? 60);
const options = { skip: interopSkipped, timeout: seconds * 2000 + timeouts.test };

test(
  "every sentence of a Java topology is acked while workers, supervisors, nimbus and nodes are killed",
  options,
  async (context) => {
    const plan = `zookeeper: { servers: 1 }\nui: { count: 0 }\ndrpc: { count: 0 }\n${quickJava}`;
    const engine = await Engine.start(plan, { installStorm: warmHome });
    await using lab = engine.lab;
    const jar = await buildRecordedWordCountJar(lab.directory.path);
    await assertAcksUnderKills(context, {
      lab,
      seconds,
      kinds: ["worker", "supervisor", "nimbus", "node"],
      submit: (args) => engine.run(["submit", jar, "RecordedWordCount", ...args, "--burst", "400"]),
      inspect: async () => assertAllKindsBatched(listBatchRoutes(await engine.run(batchLogArgs))),
    });
  },
);
