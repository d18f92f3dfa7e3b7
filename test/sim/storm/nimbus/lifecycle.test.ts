/** Follows a topology from its submission to its final cleanup, with the calls that Storm's commands make. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must, StormLabError, verbatim } from "../../../../src/platform/base/index.ts";
import type { LeaderWrites } from "../../../../src/storm/cluster-state/index.ts";
import { buildWordCountThrift as wordCount } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture, paceConf, submit } from "./nimbus-fixture.ts";

async function startCluster(seed: number, supervisors = 2): Promise<NimbusFixture> {
  const fixture = new NimbusFixture(seed);
  const nimbus = fixture.startNimbus();
  for (let each = 1; each <= supervisors; each++) fixture.startSupervisor(`s${each}`);
  await fixture.until(() => nimbus.leads, "nimbus leads");
  await fixture.eventually(
    async () => (await fixture.state.listSupervisorIds()).length === supervisors,
    "the supervisors are there",
  );
  return fixture;
}

describe("a topology", () => {
  it("is assigned at once, and the assignment is pushed to the supervisors", async () => {
    const fixture = await startCluster(1);
    await fixture.submit("wc", wordCount(), { "topology.workers": 2 });
    const beforeMs = fixture.world.nowMs;
    const id = (await fixture.finish(fixture.state.listTopologyIds()))[0] ?? "";
    assert.match(id, /^wc-1-\d+$/);
    const assignment = await fixture.eventually(() => fixture.state.getAssignment(id), "it is assigned");
    assert.ok(fixture.world.nowMs - beforeMs < 500, `after ${fixture.world.nowMs - beforeMs} ms`);
    // 1 spout, 2 + 2 bolts, and an acker for each of two workers.
    assert.deepEqual(
      assignment.executor_node_port.map(([executor]) => executor),
      [1, 2, 3, 4, 5, 6, 7].map((task) => [task, task]),
    );
    assert.deepEqual(
      [...assignment.node_host],
      [
        ["s1", "s1"],
        ["s2", "s2"],
      ],
    );
    await fixture.until(
      () => [...fixture.supervisors.values()].every(({ pushed }) => pushed === 1),
      "both were told",
      300,
    );
    for (const { workers } of fixture.supervisors.values()) assert.deepEqual([...workers.keys()], [id]);
    const [summary] = await fixture.call((calls) => calls.getTopologySummaries());
    assert.equal(summary?.name, "wc");
    assert.equal(summary?.status, "ACTIVE");
    assert.deepEqual([summary?.num_tasks, summary?.num_executors, summary?.num_workers], [7, 7, 2]);
    assert.equal(summary?.owner, "student");
  });

  it("moves at once to the new slots of a supervisor that restarts on other ports", async () => {
    const fixture = await startCluster(1, 1);
    await fixture.submit("wc", wordCount(), { "topology.workers": 1 });
    const before = must(fixture.supervisors.get("s1"), "the supervisor");
    await fixture.until(() => before.workers.size === 1, "it runs");
    before.kill();
    const after = fixture.startSupervisor("s1", [21_100]);
    await fixture.until(() => [...after.workers.values()].join() === "21100", "it has moved", 10_000);
  });

  it("is killed after its wait time, its supervisors are notified, and its znodes and blobs are removed", async () => {
    const fixture = await startCluster(2);
    await fixture.submit("wc", wordCount(), { "topology.workers": 2 });
    const id = (await fixture.finish(fixture.state.listTopologyIds()))[0] ?? "";
    await fixture.until(() => [...fixture.supervisors.values()].every(({ workers }) => workers.size === 1), "it runs");
    await fixture.call((calls) => calls.killTopologyWithOpts({ name: "wc", options: { wait_secs: 4 } }));
    const killedMs = fixture.world.nowMs;
    assert.equal((await fixture.finish(fixture.state.getStormBase(id)))?.status, "KILLED");
    await assert.rejects(fixture.submit("wc", wordCount()), /wc is already alive: it is being killed/);
    await assert.rejects(
      fixture.call((calls) => calls.activate({ name: "wc" })),
      /No transition for event: ACTIVATE, status: KILLED/,
    );
    await fixture.eventually(async () => (await fixture.state.listTopologyIds()).length === 0, "it is gone");
    assert.ok(Math.abs(fixture.world.nowMs - killedMs - 4000) < 300, `after ${fixture.world.nowMs - killedMs} ms`);
    await fixture.until(
      () => [...fixture.supervisors.values()].every(({ workers }) => workers.size === 0),
      "told",
      500,
    );
    await assert.rejects(
      fixture.call((calls) => calls.killTopology({ name: "wc" })),
      /wc is not alive/,
    );
    const listLeftovers = async () => [
      ...(await fixture.state.listIdsWithData()),
      ...(await fixture.state.listBlobKeys()),
      ...(await fixture.state.listAssignmentIds()),
    ];
    assert.notDeepEqual(await fixture.finish(listLeftovers()), []);
    await fixture.eventually(
      async () => (await listLeftovers()).length === 0,
      "nothing is left",
      paceConf["nimbus.topology.blobstore.deletion.delay.ms"] + 25_000,
    );
    assert.deepEqual((await fixture.call((calls) => calls.getTopologyHistory({}))).topo_ids, [id]);
    await fixture.submit("wc", wordCount());
  });

  it("keeps its upload for further submits, as on Storm 2.8.3, unless it is too large to be read", async () => {
    const fixture = await startCluster(7, 1);
    const locations: string[] = [];
    const trySubmit = (name: string, jsonConf: string) =>
      fixture.call(async (calls) => {
        const location = await calls.beginFileUpload();
        locations.push(location);
        await calls.finishFileUpload({ location });
        await calls.submitTopology({ name, uploadedJarLocation: location, jsonConf, topology: wordCount() });
      });
    await trySubmit("wc", "{}");
    await assert.rejects(trySubmit("wc", "{}"), /already alive/);
    await assert.rejects(trySubmit("a.b", "{}"), /name/);
    await assert.rejects(trySubmit("large", `{${" ".repeat(2_000_000)}}`));
    await fixture.world.run({ forMs: 1000 });
    const { fs } = fixture.world.start({ host: "n1" }).runtime;
    const isThere = await fixture.finish(Promise.all(locations.map(async (path) => (await fs.stat(path)) !== null)));
    assert.deepEqual(isThere, [true, true, true, false]);
    const uploadedJarLocation = locations[1] ?? "";
    for (const name of ["second", "third"])
      await fixture.call((calls) =>
        calls.submitTopology({ name, uploadedJarLocation, jsonConf: "{}", topology: wordCount() }),
      );
    assert.equal((await fixture.finish(fixture.state.listTopologyIds())).length, 3);
  });

  it("has its blobs cleaned up again when another nimbus registers one after the kill", async () => {
    const fixture = await startCluster(6, 1);
    await fixture.submit("wc", wordCount());
    const id = (await fixture.finish(fixture.state.listTopologyIds()))[0] ?? "";
    await fixture.call((calls) => calls.killTopologyWithOpts({ name: "wc", options: { wait_secs: 0 } }));
    const sweptMs = paceConf["nimbus.topology.blobstore.deletion.delay.ms"] + 25_000;
    const isSwept = async () => (await fixture.state.listBlobKeys()).length === 0;
    await fixture.eventually(isSwept, "it is swept away", sweptMs);
    await fixture.finish(fixture.state.keepBlob(`${id}-stormconf.ser`, "n2:6627:0", 1));
    assert.equal(await fixture.finish(isSwept()), false);
    await fixture.eventually(isSwept, "it is swept away again", 2 * sweptMs);
  });

  it("is killed and rebalanced even when ZooKeeper's response to nimbus is lost", async (context) => {
    const fixture = await startCluster(8);
    for (const name of ["wc1", "wc2"]) await fixture.submit(name, wordCount(), { "topology.workers": 1 });
    const writes = Object.getPrototypeOf(
      fixture.state.createLeaderWrites({ barrier: undefined } as never),
    ) as LeaderWrites;
    const { replaceStorm } = writes;
    context.after(() => {
      writes.replaceStorm = replaceStorm;
    });
    const loseReply = async (call: Parameters<NimbusFixture["call"]>[0]) => {
      writes.replaceStorm = async function (...args) {
        writes.replaceStorm = replaceStorm;
        await replaceStorm.apply(this, args);
        throw new StormLabError({
          code: "SL-ZK-CONNECTION-LOSS",
          what: verbatim("the answer was lost"),
          why: verbatim("test"),
          hint: verbatim("none"),
        });
      };
      await assert.rejects(fixture.call(call), /the answer was lost/);
    };
    await loseReply((calls) => calls.killTopologyWithOpts({ name: "wc1", options: { wait_secs: 1 } }));
    await fixture.eventually(async () => (await fixture.state.listTopologyIds()).length === 1, "wc1 is gone", 10_000);
    const [id = ""] = await fixture.finish(fixture.state.listTopologyIds());
    await loseReply((calls) => calls.rebalance({ name: "wc2", options: { wait_secs: 1, num_workers: 2 } }));
    const readWorkers = async () => (await fixture.state.getStormBase(id))?.num_workers;
    await fixture.eventually(async () => (await readWorkers()) === 2, "it has two workers", 10_000);
    await fixture.eventually(
      async () => (await fixture.state.getStormBase(id))?.status === "ACTIVE",
      "it is active again",
      10_000,
    );
  });

  it("is deactivated and activated", async () => {
    const fixture = await startCluster(3);
    await fixture.submit("wc", wordCount());
    const readStatus = async () => (await fixture.call((calls) => calls.getTopologySummaries()))[0]?.status;
    for (const twice of [1, 2]) {
      await fixture.call((calls) => calls.deactivate({ name: "wc" }));
      assert.equal(await readStatus(), "INACTIVE", `${twice}`);
    }
    await fixture.call((calls) => calls.activate({ name: "wc" }));
    assert.equal(await readStatus(), "ACTIVE");
  });

  it("is rebalanced: more workers, other executors, a new conf", async () => {
    const fixture = await startCluster(4);
    await fixture.submit("wc", wordCount({ split: 4 }), { "topology.workers": 1 });
    const id = (await fixture.finish(fixture.state.listTopologyIds()))[0] ?? "";
    const readWorkers = async () => {
      const assignment = await fixture.state.getAssignment(id);
      return new Set(assignment?.executor_node_port.map(([, slot]) => `${slot.node} ${[...slot.port]}`)).size;
    };
    await fixture.eventually(async () => (await readWorkers()) === 1, "one worker");
    const options = {
      wait_secs: 2,
      num_workers: 3,
      num_executors: new Map([["split", 2]]),
      topology_conf_overrides: JSON.stringify({ "topology.max.spout.pending": 7 }),
    };
    await assert.rejects(
      fixture.call((calls) => calls.rebalance({ name: "wc", options: { num_executors: new Map([["nope", 1]]) } })),
      /Invalid component nope for topology wc, valid values are count,sentences,split/,
    );
    const topology_resources_overrides = new Map([["typo", new Map()]]);
    await assert.rejects(
      fixture.call((calls) => calls.rebalance({ name: "wc", options: { topology_resources_overrides } })),
      /Invalid component typo/,
    );
    // A rebalance rejects the same configuration as a submit.
    const topology_conf_overrides = JSON.stringify({ "topology.blobstore.map": {} });
    await assert.rejects(
      fixture.call((calls) => calls.rebalance({ name: "wc", options: { topology_conf_overrides } })),
      /Cannot rebalance the topology: .*topology\.blobstore\.map/,
    );
    await fixture.call((calls) => calls.rebalance({ name: "wc", options }));
    assert.equal((await fixture.finish(fixture.state.getStormBase(id)))?.status, "REBALANCING");
    await fixture.eventually(async () => (await readWorkers()) === 3, "the new assignment");
    // The old workers must not emit again before they are stopped.
    await fixture.world.run({ forMs: 1000 });
    assert.equal((await fixture.finish(fixture.state.getStormBase(id)))?.status, "REBALANCING");
    await fixture.eventually(
      async () => (await fixture.state.getStormBase(id))?.status === "ACTIVE",
      "it is active again",
    );
    const base = await fixture.finish(fixture.state.getStormBase(id));
    assert.equal(base?.topology_action_options, undefined);
    assert.equal(await fixture.finish(readWorkers()), 3);
    const info = await fixture.call((calls) => calls.getTopologyInfo({ id }));
    assert.deepEqual(
      info.executors.filter(({ component_id }) => component_id === "split").map(({ executor_info }) => executor_info),
      [
        { task_start: 5, task_end: 6 },
        { task_start: 7, task_end: 8 },
      ],
    );
    assert.equal(
      JSON.parse(await fixture.call((calls) => calls.getTopologyConf({ id })))["topology.max.spout.pending"],
      7,
    );
  });

  it("is reassigned from a slot whose worker stops heartbeats, and its status reports when no slot is left", async () => {
    const fixture = await startCluster(5, 1);
    await fixture.submit("wc", wordCount(), { "topology.workers": 2 });
    const id = (await fixture.finish(fixture.state.listTopologyIds()))[0] ?? "";
    await fixture.until(() => fixture.supervisors.get("s1")?.workers.size === 1, "it runs");
    await fixture.world.run({ forMs: 12_000 });
    const other = fixture.startSupervisor("s2", [6700]);
    const silentMs = fixture.world.nowMs;
    fixture.supervisors.get("s1")?.silent.add(6701);
    await fixture.until(() => other.workers.size === 1, "s2 gets it", 20_000);
    assert.ok(fixture.world.nowMs - silentMs < 5000 + 3000, `after ${fixture.world.nowMs - silentMs} ms`);
    for (const { kill } of [other]) kill.call(other);
    fixture.supervisors.get("s1")?.kill();
    await fixture.world.run({ forMs: 15_000 });
    const [summary] = await fixture.call((calls) => calls.getTopologySummaries());
    assert.match(summary?.sched_status ?? "", /slot/i);
    assert.equal(summary?.sched_detail?.lacksSlots, true);
    assert.match(summary.sched_detail.zh, /^slot 不足/);
    assert.ok(
      fixture.logs.some((line) => line.includes("n1 warn") && line.includes(id)),
      fixture.logs.slice(-5).join("\n"),
    );
  });
});

describe("a nimbus that does not lead", () => {
  it("refuses heartbeats with an error that names the leader", async () => {
    const fixture = new NimbusFixture(7);
    const first = fixture.startNimbus("n1");
    await fixture.until(() => first.leads, "n1 leads");
    fixture.startNimbus("n2");
    const heartbeat = { supervisor_id: "s1", worker_heartbeats: [] };
    await fixture.call((calls) => calls.sendSupervisorWorkerHeartbeats({ heartbeats: heartbeat }));
    const heatbeat = { storm_id: "wc-1-1", executors: [], time_secs: 1 };
    const refusal = /not a leader, current leader is NimbusInfo\{host='n1'/;
    await assert.rejects(
      fixture.call((calls) => calls.sendSupervisorWorkerHeartbeats({ heartbeats: heartbeat }), "n2"),
      refusal,
    );
    await assert.rejects(
      fixture.call((calls) => calls.sendSupervisorWorkerHeartbeat({ heatbeat }), "n2"),
      refusal,
    );
  });
});

describe("a nimbus whose ZooKeeper session expires during a submit", () => {
  it("finishes the submit once it leads again, and starts the topology once", async () => {
    const fixture = await startCluster(8);
    const { pid } = must(fixture.nimbuses.get("n1")?.process, "a running nimbus");
    const submitted = fixture.callFrom((calls) => submit(calls, "wc", wordCount()), "n1");
    submitted.catch(() => {});
    await fixture.until(
      () => fixture.logs.some((line) => line.includes("Received topology submission")),
      "the submit begins",
    );
    fixture.world.pause(pid);
    await fixture.world.run({ forMs: 2 * paceConf["storm.zookeeper.session.timeout"] });
    fixture.world.resume(pid);
    await fixture.finish(submitted);
    const { topologies } = await fixture.call((calls) => calls.getClusterInfo());
    assert.deepEqual(
      topologies.map(({ name, status }) => `${name} ${status}`),
      ["wc ACTIVE"],
    );
  });
});
