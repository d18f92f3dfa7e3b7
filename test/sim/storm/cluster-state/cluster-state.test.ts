/**
 * Tests that the cluster state is stored in Storm's layout. Also tests ephemeral znodes when sessions expire or
 * processes are killed, and watchers that lose their watches.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import {
  type Assignment,
  type ErrorInfo,
  StormBase,
  type SupervisorInfo,
} from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  type ClusterState,
  type Leadership,
  openClusterState,
  watchZnodes,
  type ZnodeWatcher,
} from "../../../../src/storm/cluster-state/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../../src/zookeeper/index.ts";

const sessionTimeoutMs = 2000;
const storm: StormBase = { name: "wc", status: "ACTIVE", num_workers: 2, component_executors: new Map([["split", 4]]) };
const assignment: Assignment = {
  master_code_dir: "storm-local",
  node_host: new Map([["s1", "host1"]]),
  executor_node_port: [[[1, 2], { node: "s1", port: new Set([6700]) }]],
  executor_start_time_secs: [[[1, 2], 1700000000]],
  worker_resources: [],
  total_shared_off_heap: new Map(),
  owner: "me",
};

function createSupervisorInfo(timeSecs: number): SupervisorInfo {
  return { time_secs: timeSecs, hostname: "host1", meta: [6700, 6701], server_port: 6628 };
}

class StateFixture {
  readonly warnings: string[] = [];
  readonly world: SimulatedWorld;
  readonly zk: SimulatedZooKeeper;
  /** A plain client for inspecting the stored bytes. */
  readonly raw: ZooKeeperClient;

  constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "warn", log: ({ message }) => void this.warnings.push(message) });
    this.zk = new SimulatedZooKeeper(this.world);
    this.raw = openZooKeeper(this.world.start({ host: "eye" }).runtime, { servers: this.zk.servers });
  }

  startDaemon(host: string, more: { readonly isStrict?: boolean } = {}) {
    const process = this.world.start({ host });
    const options = {
      servers: this.zk.servers,
      root: "/storm",
      sessionTimeoutMs,
      connectionTimeoutMs: 20_000,
      ...more,
    };
    return { process, state: openClusterState(process.runtime, options) };
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "an answer" });
  }

  async startLeader(host = "nimbus") {
    const { process, state } = this.startDaemon(host);
    let leadership: Leadership | null = null;
    state.joinLeaderLatch({ id: `${host}:6627:0`, onGained: (gained) => (leadership = gained) });
    await this.world.until(() => leadership !== null, { what: `${host} leads` });
    const held = leadership as unknown as Leadership;
    return { process, state, leadership: held, writes: state.createLeaderWrites(held) };
  }

  async listChildren(path: string): Promise<string[]> {
    return [...((await this.finish(this.raw.getChildren(path)))?.children ?? [])].sort();
  }

  async readOwner(path: string): Promise<bigint> {
    return (await this.finish(this.raw.exists(path)))?.ephemeralOwner ?? -1n;
  }
}

describe("the cluster state in ZooKeeper", () => {
  it("has Storm's layout: the same base znodes, and gzipped Thrift values", async () => {
    const fixture = new StateFixture(1);
    const { state, writes } = await fixture.startLeader();
    await fixture.finish(state.makeBaseNodes());
    assert.deepEqual(await fixture.listChildren("/storm"), [
      "assignments",
      "backpressure",
      "blobstore",
      "errors",
      "leader-lock",
      "logconfigs",
      "nimbuses",
      "storms",
      "supervisors",
      "workerbeats",
    ]);
    assert.deepEqual((await fixture.finish(fixture.raw.getData("/storm/storms")))?.data, Buffer.of(7));
    assert.equal(await fixture.finish(writes.createStorm("wc-1-1700000000", storm)), true);
    assert.equal(
      await fixture.finish(writes.createStorm("wc-1-1700000000", storm)),
      true,
      "as when an answer was lost",
    );
    assert.equal(await fixture.finish(writes.createStorm("wc-1-1700000000", { ...storm, num_workers: 9 })), false);
    const bytes = (await fixture.finish(fixture.raw.getData("/storm/storms/wc-1-1700000000")))?.data ?? Buffer.alloc(0);
    assert.deepEqual(StormBase.decode(gunzipSync(bytes)), storm);
    assert.deepEqual(await fixture.finish(state.getStormBase("wc-1-1700000000")), storm);
  });

  it("returns what was written, and removes it with the topology", async () => {
    const fixture = new StateFixture(2);
    const { state, writes } = await fixture.startLeader();
    const id = "wc-1-1700000000";
    await fixture.finish(writes.setupTopology(id));
    await fixture.finish(writes.createStorm(id, storm));
    await fixture.finish(writes.setAssignment(id, assignment));
    await fixture.finish(writes.setCredentials(id, { creds: new Map([["a", "b"]]) }));
    await fixture.finish(writes.setLogConfig(id, { named_logger_level: new Map() }));
    const request = {
      nodeInfo: { node: "host1", port: new Set([6700]) },
      action: "JSTACK_DUMP" as const,
      time_stamp: 7,
    };
    await fixture.finish(writes.setProfileRequest(id, request));
    assert.deepEqual(await fixture.listChildren(`/storm/profilerconfigs/${id}`), ["host1_6700_JSTACK_DUMP"]);
    assert.deepEqual(await fixture.finish(state.getAssignment(id)), assignment);
    assert.deepEqual((await fixture.finish(state.getCredentials(id)))?.creds, new Map([["a", "b"]]));
    assert.deepEqual(await fixture.finish(state.listProfileRequests(id)), [request]);
    const heartbeat = { storm_id: id, executor_stats: [], time_secs: 5, uptime_secs: 3 };
    await fixture.finish(state.setWorkerHeartbeat(id, "s1", 6700, heartbeat));
    assert.deepEqual(await fixture.listChildren(`/storm/workerbeats/${id}`), ["s1-6700"]);
    assert.deepEqual(await fixture.finish(state.getWorkerHeartbeat(id, "s1", 6700)), heartbeat);
    assert.deepEqual([...(await fixture.finish(state.listIdsWithData()))], [id]);
    await fixture.finish(writes.removeStorm(id));
    await fixture.finish(writes.removeWorkerData(id));
    for (const folder of [
      "storms",
      "assignments",
      "credentials",
      "logconfigs",
      "profilerconfigs",
      "workerbeats",
      "errors",
    ]) {
      assert.deepEqual(await fixture.listChildren(`/storm/${folder}`), [], folder);
    }
  });

  it("refuses an assignment for a topology that was removed", async () => {
    const fixture = new StateFixture(12);
    const { state, writes } = await fixture.startLeader();
    for (const assigned of [true, false]) {
      await fixture.finish(writes.createStorm("t", storm));
      if (assigned) await fixture.finish(writes.setAssignment("t", assignment));
      await fixture.finish(writes.removeStorm("t"));
      assert.equal(await fixture.finish(writes.setAssignment("t", assignment)), false);
      assert.deepEqual(await fixture.finish(state.listAssignmentIds()), []);
      assert.deepEqual(await fixture.finish(state.listTopologyIds()), []);
    }
    await fixture.finish(fixture.raw.create("/storm/assignments/orphan"));
    await fixture.finish(writes.removeStorm("orphan"));
    assert.deepEqual(await fixture.finish(state.listAssignmentIds()), []);
  });

  it("replaces a topology's StormBase only at the version that was read", async () => {
    const fixture = new StateFixture(3);
    const { state, writes } = await fixture.startLeader();
    await fixture.finish(writes.createStorm("t", storm));
    const read = await fixture.finish(state.getVersionedStormBase("t"));
    const version = read?.version ?? -1;
    assert.equal(await fixture.finish(writes.replaceStorm("t", { ...storm, status: "KILLED" }, version)), true);
    assert.equal(await fixture.finish(writes.replaceStorm("t", { ...storm, status: "INACTIVE" }, version)), false);
    assert.equal((await fixture.finish(state.getStormBase("t")))?.status, "KILLED");
  });

  it("keeps the newest ten errors of a component, whatever its name, and the last one", async () => {
    const fixture = new StateFixture(4);
    const { state } = fixture.startDaemon("worker");
    const errors = Array.from(
      { length: 13 },
      (_, index): ErrorInfo => ({
        error: `error ${index}`,
        error_time_secs: 100 + Math.floor(index / 2),
        host: "host1",
        port: 6700,
      }),
    );
    for (const error of errors) await fixture.finish(state.reportError("t", "a/b (1)", error));
    assert.deepEqual(await fixture.listChildren("/storm/errors/t"), ["a%2Fb+%281%29", "a%2Fb+%281%29-last-error"]);
    assert.deepEqual(await fixture.finish(state.listErrors("t", "a/b (1)")), errors.slice(3).reverse());
    assert.deepEqual(await fixture.finish(state.getLastError("t", "a/b (1)")), errors[12]);
    assert.deepEqual(await fixture.finish(state.listErrors("t", "none")), []);
    assert.equal(await fixture.finish(state.getLastError("t", "none")), null);
  });

  it("lists the last error after the others have ended with a Java worker's session", async () => {
    const fixture = new StateFixture(4);
    const { state } = fixture.startDaemon("worker");
    const error = { error: "no file", error_time_secs: 100 };
    await fixture.finish(state.reportError("t", "spout", error));
    const [name] = await fixture.listChildren("/storm/errors/t/spout");
    await fixture.finish(fixture.raw.delete(`/storm/errors/t/spout/${name}`));
    assert.deepEqual(await fixture.finish(state.listErrors("t", "spout")), [error]);
  });

  it("skips undecodable znodes with one warning per write, and rejects them in strict mode", async () => {
    const fixture = new StateFixture(5);
    const { state } = fixture.startDaemon("s1");
    const strict = fixture.startDaemon("w1", { isStrict: true }).state;
    await fixture.finish(state.keepSupervisor("s1", 5000, () => createSupervisorInfo(1)).refresh());
    for (const [name, data] of [
      ["junk", "junk"],
      ["empty", ""],
    ] as const) {
      await fixture.finish(fixture.raw.create(`/storm/supervisors/${name}`, Buffer.from(data)));
    }
    await fixture.finish(fixture.raw.create("/storm/supervisors/bomb", gzipSync(Buffer.alloc(40 * 1024 * 1024))));
    const listWarnings = () =>
      fixture.warnings.filter((line) => /\/storm\/supervisors\/junk .*SupervisorInfo/.test(line));
    for (const times of [1, 2]) {
      for (let round = 0; round < 3; round++)
        assert.deepEqual([...(await fixture.finish(state.getSupervisorInfos()))], [["s1", createSupervisorInfo(1)]]);
      assert.equal(listWarnings().length, times);
      await fixture.finish(fixture.raw.setData("/storm/supervisors/junk", Buffer.from("other junk")));
    }
    for (const name of ["junk", "empty", "bomb"]) {
      assert.equal(await fixture.finish(state.getSupervisorInfo(name)), null);
      await assert.rejects(
        fixture.finish(strict.getSupervisorInfo(name)),
        (error) => isStormLabError(error, "SL-STATE-VALUE"),
        name,
      );
    }
  });
});

describe("a leader's writes", () => {
  it("are rejected once another nimbus leads", async () => {
    const fixture = new StateFixture(6);
    const old = await fixture.startLeader("n1");
    assert.equal(await fixture.finish(old.writes.setAssignment("t", assignment)), false, "there is no such topology");
    await fixture.finish(old.writes.createStorm("t", storm));
    assert.equal(await fixture.finish(old.writes.setAssignment("t", assignment)), true);
    fixture.world.partition(["n1"], ["zk1"]);
    const next = await fixture.startLeader("n2");
    assert.equal(old.leadership.held, false);
    await fixture.finish(next.writes.setAssignment("t", { ...assignment, owner: "n2" }));
    fixture.world.heal();
    await assert.rejects(
      fixture.finish(old.writes.setAssignment("t", { ...assignment, owner: "n1" })),
      (error) => isStormLabError(error, "SL-STATE-NOT-LEADER") || isStormLabError(error, "SL-ZK-SESSION-EXPIRED"),
    );
    assert.equal((await fixture.finish(next.state.getAssignment("t")))?.owner, "n2");
  });
});

describe("a daemon's self-renewing ephemeral znodes", () => {
  it("are retried soon after computing their value throws", async () => {
    const fixture = new StateFixture(8);
    const { state } = fixture.startDaemon("s1");
    let callCount = 0;
    const kept = state.keepSupervisor("s1", 500, () => {
      if (++callCount < 3) throw new Error("odd");
      return createSupervisorInfo(callCount);
    });
    await assert.rejects(fixture.finish(kept.refresh()), /odd/);
    await fixture.world.run({ forMs: 3000 });
    assert.notEqual(await fixture.readOwner("/storm/supervisors/s1"), -1n);
  });

  it("are recreated after the session expires, and after they are deleted", async () => {
    const fixture = new StateFixture(7);
    const { state } = fixture.startDaemon("s1");
    let heartbeats = 0;
    const kept = state.keepSupervisor("s1", 500, () => createSupervisorInfo(++heartbeats));
    await fixture.finish(kept.refresh());
    const path = "/storm/supervisors/s1";
    const first = await fixture.readOwner(path);
    fixture.world.partition(["s1"], ["zk1"]);
    await fixture.world.run({ forMs: sessionTimeoutMs * 2 });
    assert.equal(await fixture.readOwner(path), -1n, "its session has expired");
    fixture.world.heal();
    await fixture.world.run({ forMs: 1500 });
    assert.notEqual(await fixture.readOwner(path), -1n);
    assert.notEqual(await fixture.readOwner(path), first);
    await fixture.finish(fixture.raw.delete(path));
    await fixture.world.run({ forMs: 600 });
    assert.notEqual(await fixture.readOwner(path), -1n);
    await fixture.finish(kept.close());
    await fixture.world.run({ forMs: 3000 });
    assert.equal(await fixture.readOwner(path), -1n, "it was closed");
  });

  it("are taken over from the daemon's previous process after a restart", async () => {
    const fixture = new StateFixture(8);
    const before = fixture.startDaemon("s1");
    await fixture.finish(before.state.keepSupervisor("s1", 5000, () => createSupervisorInfo(1)).refresh());
    fixture.world.kill(before.process.pid);
    const after = fixture.startDaemon("s1");
    await fixture.finish(after.state.keepSupervisor("s1", 5000, () => createSupervisorInfo(2)).refresh());
    await fixture.world.run({ forMs: sessionTimeoutMs * 2 });
    assert.equal((await fixture.finish(after.state.getSupervisorInfo("s1")))?.time_secs, 2);
    assert.notEqual(await fixture.readOwner("/storm/supervisors/s1"), 0n);
  });

  it("record only the current version of a blob that a nimbus holds", async () => {
    const fixture = new StateFixture(9);
    const { state, writes } = await fixture.startLeader("n1");
    const old = await fixture.finish(state.keepBlob("key", "n1:6627:0", 1));
    await fixture.finish(old.close());
    await fixture.finish(fixture.raw.create("/storm/blobstore/key/n1:6627:0-2", null, { mode: "ephemeral" }));
    await fixture.finish(state.keepBlob("key", "n1:6627:0", 3));
    assert.deepEqual(await fixture.finish(state.listBlobHolders("key")), [{ nimbusId: "n1:6627:0", version: 3 }]);
    await fixture.finish(writes.setBlobMaxVersion("key", 3));
    assert.deepEqual(
      (await fixture.finish(fixture.raw.getData("/storm/blobstoremaxkeysequencenumber/key")))?.data,
      Buffer.of(0, 0, 0, 3),
    );
    assert.equal(await fixture.finish(state.getBlobMaxVersion("key")), 3);
  });
});

describe("a self-renewing znode", () => {
  it("is written only when its bytes differ from those in ZooKeeper", async () => {
    const fixture = new StateFixture(12);
    const path = "/storm/supervisors/s1";
    const kept = fixture.startDaemon("s1").state.keepSupervisor("s1", 1000, () => createSupervisorInfo(1));
    await fixture.finish(kept.refresh());
    await fixture.world.run({ forMs: 5000 });
    const node = await fixture.finish(fixture.raw.getData(path));
    assert.equal(node?.stat.version, 0);
    await fixture.finish(fixture.raw.setData(path, Buffer.from("garbage")));
    await fixture.world.run({ forMs: 2000 });
    assert.deepEqual((await fixture.finish(fixture.raw.getData(path)))?.data, node.data);
  });
});

describe("a watcher of cluster state", () => {
  function startWatcher(fixture: StateFixture, state: ClusterState, pollMs: number) {
    const seen: string[] = [];
    const { runtime } = fixture.world.start({ host: "follower" });
    const watcher: ZnodeWatcher = watchZnodes(runtime, {
      name: "supervisors",
      read: (watch) => state.listSupervisorIds(watch),
      pollMs,
      onValue: (ids) => void seen.push(ids.join()),
    });
    return { seen, watcher };
  }

  it("sees each change at once, even when it starts before the parent znode exists", async () => {
    const fixture = new StateFixture(10);
    const { state } = fixture.startDaemon("n1");
    const { seen, watcher } = startWatcher(fixture, state, 1_000_000);
    await fixture.world.until(() => seen.length === 1, { what: "the first reading" });
    assert.deepEqual(seen, [""]);
    for (const id of ["s1", "s2", "s3"]) {
      await fixture.finish(
        fixture
          .startDaemon(id)
          .state.keepSupervisor(id, 5000, () => createSupervisorInfo(1))
          .refresh(),
      );
      await fixture.world.until(() => seen.at(-1)?.endsWith(id) === true, { what: `${id} is seen`, deadlineMs: 100 });
    }
    fixture.zk.kill("zk1");
    await fixture.world.run({ forMs: 300 });
    fixture.zk.start("zk1");
    await fixture.finish(
      fixture
        .startDaemon("s4")
        .state.keepSupervisor("s4", 5000, () => createSupervisorInfo(1))
        .refresh(),
    );
    await fixture.world.until(() => seen.at(-1)?.endsWith("s4") === true, { what: "s4 is seen", deadlineMs: 3000 });
    watcher.stop();
    const readings = seen.length;
    await fixture.finish(fixture.raw.create("/storm/supervisors/s5"));
    await fixture.world.run({ forMs: 1000 });
    assert.equal(seen.length, readings);
  });

  it("sees a change by polling when no watch fires", async () => {
    const fixture = new StateFixture(11);
    const { state } = fixture.startDaemon("n1");
    const deaf = Object.create(state, {
      listSupervisorIds: { value: () => state.listSupervisorIds() },
    }) as ClusterState;
    const { seen } = startWatcher(fixture, deaf, 1000);
    await fixture.world.until(() => seen.length === 1, { what: "the first reading" });
    await fixture.finish(state.keepSupervisor("s1", 5000, () => createSupervisorInfo(1)).refresh());
    await fixture.world.until(() => seen.at(-1) === "s1", { what: "s1 is seen", deadlineMs: 1100 });
  });
});
