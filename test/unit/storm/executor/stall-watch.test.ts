/** Tests which asynchronous calls are reported for holding up tuples. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { parseStall, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

it("only the bolt whose execute never settles is named, and a spout that stays in nextTuple holds up nothing", async () => {
  const cluster = new VirtualCluster();
  const { timers } = cluster.runtime;
  const never = new Promise<void>(() => {});
  const tuples = 5000;
  let executed = 0;
  const builder = new TopologyBuilder();
  builder.setSpout(
    "s",
    spout({
      declares: ["n"],
      nextTuple: async (out) => {
        await pause(timers, 1);
        for (let n = 0; n < tuples; n++) out.emit([n]);
        await never;
      },
    }),
  );
  const bolts = {
    quick: bolt({ execute: () => void executed++ }),
    slow: bolt({ execute: async () => void (await pause(timers, 25_000)) }),
    retrying: bolt({
      execute: (_, out) => {
        timers.every(10_000, () => out.reportError(new Error("no database")));
        return never;
      },
    }),
    stuck: bolt({ execute: () => never }),
  };
  for (const [id, each] of Object.entries(bolts)) builder.setBolt(id, each).shuffleGrouping("s");
  const running = await cluster.submit(builder.createTopology());
  const listStalls = () => cluster.errors.filter(({ code }) => code === "SL-TUPLES-STUCK");
  await cluster.runUntil(() => listStalls().length >= 2, "two reports");
  await cluster.finish(running.kill(), "the topology is killed");
  assert.deepEqual(
    listStalls().map(({ message, cause }) => [message.split('"')[1], parseStall((cause as Error).message)]),
    [30, 35].map((seconds) => ["stuck", { method: "execute", seconds, tuples, frame: undefined }]),
  );
  assert.equal(executed, tuples);
});
