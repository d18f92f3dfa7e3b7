/** Writes unreadable data to nodes in ZooKeeper, one at a time. None of them may stop the cluster. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findUnreadableNodes } from "../../../../src/storm/cluster-state/index.ts";
import { openZooKeeper } from "../../../../src/zookeeper/index.ts";
import { buildWordCountThrift as wordCount } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

interface Case {
  /** The path below Storm's root. `ID` stands for a running topology. */
  readonly path: string;
  /** True: nimbus writes its own value there again. Otherwise the garbage stays until somebody removes it. */
  readonly isMended?: true;
  /** True: only the node's name matters, so its value cannot be unreadable. */
  readonly isNameOnly?: true;
}

const cases: readonly Case[] = [
  { path: "storms/test" },
  { path: "assignments/test" },
  { path: "assignments/ID", isMended: true },
  { path: "supervisors/test" },
  { path: "nimbuses/test" },
  { path: "workerbeats/ID/s1-6700" },
  { path: "errors/ID/split/e0000000001" },
  { path: "errors/ID/split-last-error" },
  { path: "credentials/ID" },
  { path: "logconfigs/ID" },
  { path: "profilerconfigs/ID/s1_6700_JSTACK_DUMP" },
  { path: "blobstore/test", isNameOnly: true },
  { path: "blobstore/ID-stormcode.ser/hello-99", isNameOnly: true },
  { path: "blobstoremaxkeysequencenumber/ID-stormcode.ser" },
  { path: "backpressure/ID/s1-6700", isNameOnly: true },
  { path: "leader-lock/latch-0000000000" },
];

async function startWithTopology(seed: number) {
  const stage = new NimbusFixture(seed);
  const nimbus = stage.startNimbus();
  for (const id of ["s1", "s2"]) stage.startSupervisor(id);
  await stage.until(() => nimbus.leads, "nimbus leads");
  await stage.eventually(async () => (await stage.state.listSupervisorIds()).length === 2, "the supervisors are there");
  await stage.submit("wc", wordCount());
  const [id = ""] = await stage.finish(stage.state.listTopologyIds());
  await stage.eventually(() => stage.state.getAssignment(id), "it is placed");
  return { stage, nimbus, id, raw: openZooKeeper(stage.client, { servers: stage.zk.servers }) };
}

describe("a znode with undecodable data", () => {
  for (const [index, { path, isMended, isNameOnly }] of cases.entries()) {
    it(`at ${path} does not stop nimbus from scheduling and responding`, async () => {
      const { stage, nimbus, id, raw } = await startWithTopology(100 + index);
      const at = `/storm/${path.replace("ID", id)}`;
      const parents = at.split("/").slice(2, -1);
      for (const end of parents.keys()) {
        const parent = `/storm/${parents.slice(0, end + 1).join("/")}`;
        if ((await stage.finish(raw.exists(parent))) === null) await stage.finish(raw.create(parent));
      }
      const garbage = Buffer.from("hello");
      if ((await stage.finish(raw.exists(at))) === null) await stage.finish(raw.create(at, garbage));
      else await stage.finish(raw.setData(at, garbage));
      const unreadable = await stage.finish(findUnreadableNodes(raw, "/storm"));
      assert.deepEqual(
        unreadable.map((node) => node.path),
        isNameOnly ? [] : [at],
      );
      // A new leader reads everything.
      nimbus.kill();
      nimbus.start();
      await stage.until(() => nimbus.leads, "nimbus leads again");
      await stage.submit("second", wordCount());
      const both = await stage.eventually(async () => {
        const found = await Promise.all(
          (await stage.state.listTopologyIds()).map((each) => stage.state.getAssignment(each)),
        );
        return found.filter((each) => each !== null).length === 2 && found;
      }, "both are placed");
      assert.ok(both);
      const { topologies, supervisors, nimbuses } = await stage.call((calls) => calls.getClusterInfo());
      assert.deepEqual(topologies.map(({ name }) => name).sort(), ["second", "wc"]);
      assert.deepEqual([supervisors.length, nimbuses.length], [2, 1]);
      await stage.call((calls) => calls.getTopologyPageInfo({ id, window: ":all-time", is_include_sys: true }));
      await stage.call((calls) =>
        calls.getComponentPageInfo({
          topology_id: id,
          component_id: "split",
          window: ":all-time",
          is_include_sys: true,
        }),
      );
      await stage.world.run({ forMs: 10_000 });
      const warnings = stage.logs.filter((line) => line.includes(" warn ") && line.includes(`${at} holds no`));
      assert.ok(warnings.length <= 3, `once by each who reads it: ${warnings.join("\n")}`);
      const after = await stage.finish(raw.getData(at));
      if (isMended) assert.notDeepEqual(after?.data, garbage);
      else assert.deepEqual(after?.data, garbage, "it is left to who wrote it");
    });
  }

  it("in place of a topology's StormBase leaves its assignment unchanged and its slots reserved", async () => {
    const { stage, id, raw } = await startWithTopology(99);
    const before = await stage.finish(stage.state.getAssignment(id));
    await stage.finish(raw.setData(`/storm/storms/${id}`, Buffer.from("hello")));
    await stage.submit("second", wordCount(), { "topology.workers": 4 });
    await stage.world.run({ forMs: 10_000 });
    assert.deepEqual(await stage.finish(stage.state.getAssignment(id)), before);
    const slots = new Set(before?.executor_node_port.map(([, { node, port }]) => `${node}:${[...port]}`));
    const second = (await stage.finish(stage.state.listTopologyIds())).find((each) => each !== id) ?? "";
    const others = (await stage.finish(stage.state.getAssignment(second)))?.executor_node_port ?? [];
    assert.ok(others.length > 0 && others.every(([, { node, port }]) => !slots.has(`${node}:${[...port]}`)));
  });

  it("below a topology's znodes is removed with the topology", async () => {
    const { stage, id, raw } = await startWithTopology(98);
    for (const name of ["storms", "assignments"]) await stage.finish(raw.create(`/storm/${name}/${id}/mine`));
    await stage.call((calls) => calls.killTopologyWithOpts({ name: "wc", options: { wait_secs: 1 } }));
    await stage.eventually(async () => (await stage.state.listTopologyIds()).length === 0, "it is gone");
    assert.deepEqual(await stage.finish(stage.state.listAssignmentIds()), []);
  });
});
