/** Tests reverting Kafka and Redis to an earlier copy of their data, as when node1 is restored from a snapshot. */

import assert from "node:assert/strict";
import { cp, rm, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { waitForLastingErrors } from "./lasting-errors.ts";
import { createServicesHome } from "./services-home.ts";

const source = `import * as trident from "storm-lab/trident";
export default () => {
  const topology = new trident.TridentTopology();
  const state = new trident.DatabaseMapStateFactory("redis://127.0.0.1:6379", "cups", "opaque");
  topology
    .newStream("cups", new trident.KafkaTridentSpoutOpaque({ bootstrapServers: "127.0.0.1:9092", topics: ["orders"] }))
    .groupBy(["value"])
    .persistentAggregate(state, ["value"], new trident.Count(), ["total"]);
  return { name: "cups", topology: topology.build() };
};
`;

it("a total that may be wrong stays an error through a new submit, until the state is reset", {
  skip: interopSkipped,
}, async () => {
  await using lab = await createServicesHome();
  await warmHome(lab.home);
  await writeFile(lab.directory.join("cups.mjs"), source);
  await writeFile(lab.directory.join("100.txt"), "tea\n".repeat(100));
  const send = () => lab.run(["kafka", "send", "orders", "100.txt"]);
  const waitForTotal = (total: number) => lab.runUntilMatch(["results", "cups"], new RegExp(`tea +${total}\\b`));
  const copyData = async (from: string, to: string) => {
    for (const service of ["kafka", "redis"]) {
      await lab.run(["stop", service]);
      await rm(`${to}/${service}`, { recursive: true, force: true });
      await cp(`${from}/${service}`, `${to}/${service}`, { recursive: true });
    }
    await lab.run(["start"]);
  };
  const listOpenCodes = async () => {
    const { problems } = JSON.parse(await lab.run(["status", "-o", "json"])) as { problems: Record<string, string>[] };
    return [...new Set(problems.flatMap(({ code, severity }) => (severity === "resolved" ? [] : code)))].join();
  };
  await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "kafka,redis"]);
  await send();
  await lab.run(["submit", "cups.mjs"]);
  await waitForTotal(100);
  await copyData(`${lab.getFolder()}/node1`, lab.directory.join("snapshot"));
  for (let times = 0; times < 3; times++) await send();
  await waitForTotal(400);
  await copyData(lab.directory.join("snapshot"), `${lab.getFolder()}/node1`);
  await send();
  await waitForTotal(300);
  await waitForLastingErrors(lab, [
    ["cups", "SL-KAFKA-OFFSET", "orders-0"],
    ["cups", "SL-TRIDENT-GAP"],
  ]);

  await lab.run(["submit", "cups.mjs", "--replace"]);
  const isOnlyProblem = async () => (await listOpenCodes()) === "SL-DOCTOR-RESULTS" || undefined;
  await eventually(isOnlyProblem, timeouts.cluster, "the new topology to inherit the error");
  await lab.run(["status", "--exit-code"], exitCodes.noCluster);

  await lab.run(["submit", "cups.mjs", "--replace", "--fresh", "--accept-state-loss"]);
  await waitForTotal(200);
  assert.equal(await listOpenCodes(), "");
});
