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
  /** Whether nimbus overwrites the garbage. Otherwise it stays until removed manually. */
  readonly isRepaired?: true;
  /** Whether only the node's name matters, so its value cannot be unreadable. */
  readonly isNameOnly?: true;
}

const cases: readonly Case[] = [
  { path: "storms/test" },
  { path: "assignments/test" },
  { path: "assignments/ID", isRepaired: true },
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
  const fixture = new NimbusFixture(seed);
  const nimbus = fixture.startNimbus();
  for (const id of ["s1", "s2"]) fixture.startSupervisor(id);
  await fixture.until(() => nimbus.leads, "nimbus leads");
  await fixture.eventually(
    async () => (await fixture.state.listSupervisorIds()).length === 2,
    "the supervisors are there",
  );
  await fixture.submit("wc", wordCount());
  const [id = ""] = await fixture.finish(fixture.state.listTopologyIds());
  await fixture.eventually(() => fixture.state.getAssignment(id), "it is placed");
  return { fixture, nimbus, id, raw: openZooKeeper(fixture.client, { servers: fixture.zk.servers }) };
}

describe("nimbus with undecodable znodes", () => {
  for (const [index, { path, isRepaired, isNameOnly }] of cases.entries()) {
    it(`keeps scheduling and responding with garbage at ${path}`, async () => {
      const { fixture, nimbus, id, raw } = await startWithTopology(100 + index);
      const at = `/storm/${path.replace("ID", id)}`;
      const parents = at.split("/").slice(2, -1);
      for (const end of parents.keys()) {
        const parent = `/storm/${parents.slice(0, end + 1).join("/")}`;
        if ((await fixture.finish(raw.exists(parent))) === null) await fixture.finish(raw.create(parent));
      }
      const garbage = Buffer.from("hello");
      if ((await fixture.finish(raw.exists(at))) === null) await fixture.finish(raw.create(at, garbage));
      else await fixture.finish(raw.setData(at, garbage));
      const unreadable = await fixture.finish(findUnreadableNodes(raw, "/storm"));
      assert.deepEqual(
        unreadable.map((node) => node.path),
        isNameOnly ? [] : [at],
      );
      // Restart nimbus, because a new leader reads every znode.
      nimbus.kill();
      nimbus.start();
      await fixture.until(() => nimbus.leads, "nimbus leads again");
      await fixture.submit("second", wordCount());
      const both = await fixture.eventually(async () => {
        const found = await Promise.all(
          (await fixture.state.listTopologyIds()).map((each) => fixture.state.getAssignment(each)),
        );
        return found.filter((each) => each !== null).length === 2 && found;
      }, "both are placed");
      assert.ok(both);
      const { topologies, supervisors, nimbuses } = await fixture.call((calls) => calls.getClusterInfo());
      assert.deepEqual(topologies.map(({ name }) => name).sort(), ["second", "wc"]);
      assert.deepEqual([supervisors.length, nimbuses.length], [2, 1]);
      await fixture.call((calls) => calls.getTopologyPageInfo({ id, window: ":all-time", is_include_sys: true }));
      await fixture.call((calls) =>
        calls.getComponentPageInfo({
          topology_id: id,
          component_id: "split",
          window: ":all-time",
          is_include_sys: true,
        }),
      );
      await fixture.world.run({ forMs: 10_000 });
      const warnings = fixture.logs.filter((line) => line.includes(" warn ") && line.includes(`${at} holds no`));
      assert.ok(warnings.length <= 3, `once by each who reads it: ${warnings.join("\n")}`);
      const after = await fixture.finish(raw.getData(at));
      if (isRepaired) assert.notDeepEqual(after?.data, garbage);
      else assert.deepEqual(after?.data, garbage, "it is left to who wrote it");
    });
  }

  it("keeps a topology's assignment and slots if its StormBase is garbage", async () => {
    const { fixture, id, raw } = await startWithTopology(99);
    const before = await fixture.finish(fixture.state.getAssignment(id));
    await fixture.finish(raw.setData(`/storm/storms/${id}`, Buffer.from("hello")));
    await fixture.submit("second", wordCount(), { "topology.workers": 4 });
    await fixture.world.run({ forMs: 10_000 });
    assert.deepEqual(await fixture.finish(fixture.state.getAssignment(id)), before);
    const slots = new Set(before?.executor_node_port.map(([, { node, port }]) => `${node}:${[...port]}`));
    const second = (await fixture.finish(fixture.state.listTopologyIds())).find((each) => each !== id) ?? "";
    const others = (await fixture.finish(fixture.state.getAssignment(second)))?.executor_node_port ?? [];
    assert.ok(others.length > 0 && others.every(([, { node, port }]) => !slots.has(`${node}:${[...port]}`)));
  });

  it("removes unknown znodes below a topology together with the topology", async () => {
    const { fixture, id, raw } = await startWithTopology(98);
    for (const name of ["storms", "assignments"]) await fixture.finish(raw.create(`/storm/${name}/${id}/mine`));
    await fixture.call((calls) => calls.killTopologyWithOpts({ name: "wc", options: { wait_secs: 1 } }));
    await fixture.eventually(async () => (await fixture.state.listTopologyIds()).length === 0, "it is gone");
    assert.deepEqual(await fixture.finish(fixture.state.listAssignmentIds()), []);
  });
});
