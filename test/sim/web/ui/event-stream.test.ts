/** Tests the event stream while daemons change the cluster's data in ZooKeeper. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Assignment, StormBase } from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { type ClusterState, type Leadership, openClusterState } from "../../../../src/storm/cluster-state/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { listLeaderTerms } from "../../../../src/web/page/leader-terms.ts";
import { ClusterWatcher } from "../../../../src/web/ui/events/cluster-watcher.ts";
import { createEventStream, formatEvent, streamStart } from "../../../../src/web/ui/events/event-stream.ts";

const id = "wc-1-1";
const sessionTimeoutMs = 2000;
const base: StormBase = { name: "wc", status: "ACTIVE", num_workers: 1, component_executors: new Map([["split", 2]]) };
const assignment: Assignment = {
  master_code_dir: "storm-local",
  node_host: new Map([["s1", "node1"]]),
  executor_node_port: [[[1, 2], { node: "s1", port: new Set([6700]) }]],
  executor_start_time_secs: [[[1, 2], 1700000000]],
  worker_resources: [],
  total_shared_off_heap: new Map(),
};

async function createFixture() {
  const world = new SimulatedWorld({ seed: 5, logLevel: "error" });
  const zooKeeper = new SimulatedZooKeeper(world);
  const startDaemon = (host: string, timeoutMs = sessionTimeoutMs) => {
    const process = world.start({ host });
    const options = {
      servers: zooKeeper.servers,
      root: "/storm",
      sessionTimeoutMs: timeoutMs,
      connectionTimeoutMs: 20_000,
    };
    return { process, state: openClusterState(process.runtime, options) };
  };
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "an answer" });
  const lead = async (host: string) => {
    const { process, state } = startDaemon(host);
    const gained = Promise.withResolvers<Leadership>();
    state.joinLeaderLatch({ id: `${host}:6627:0`, onGained: (leadership) => void gained.resolve(leadership) });
    return { process, state, writes: state.createLeaderWrites(await finish(gained.promise)) };
  };
  const ui = startDaemon("ui");
  await finish(ui.state.makeBaseNodes());
  const watch = new ClusterWatcher(ui.process.runtime, ui.state, { sessionTimeoutMs });
  const waitForEvent = (event: string) =>
    world.until(() => watch.log.listAfter(0)?.some((each) => each.event === event) === true, { what: event });
  const zooKeeperHosts = zooKeeper.servers.split(",").map((server) => server.replace(/:\d+$/, ""));
  return { world, zooKeeper, zooKeeperHosts, daemon: startDaemon, finish, lead, watch, until: waitForEvent };
}

function sendHeartbeat(state: ClusterState, startedSecs: number): Promise<void> {
  return state.setWorkerHeartbeat(id, "s1", 6700, {
    storm_id: id,
    executor_stats: [],
    time_secs: startedSecs + 5,
    uptime_secs: 5,
  });
}

describe("the event stream", () => {
  it("sends daemon events in order, and resumes after a client's last event id", async () => {
    const { daemon, finish, lead, watch, until } = await createFixture();
    const nimbus = await lead("nimbus1");
    await until("leader-elected");
    const node = daemon("node1");
    const info = { time_secs: 1, hostname: "node1", meta: [6700, 6701] };
    node.state.keepSupervisor("s1", 1000, () => info);
    await until("supervisor-joined");
    await finish(nimbus.writes.setupTopology(id));
    await finish(nimbus.writes.createStorm(id, base));
    await finish(nimbus.writes.setAssignment(id, assignment));
    await until("topology-scheduled");
    await finish(sendHeartbeat(node.state, 100));
    await until("worker-started");
    const seen = streamStart(watch, "life", null);
    assert.match(seen.text, /^retry: 1000\n\nid: life-\d+\nevent: snapshot\ndata: \{.*"startedSecs":100.*\}\n\n$/);
    await finish(
      node.state.reportError(id, "split", { error: "no\n  at split", error_time_secs: 9, host: "node1", port: 6700 }),
    );
    await until("error");
    await finish(sendHeartbeat(node.state, 200));
    await until("worker-ended");
    const missed = watch.log.listAfter(seen.seq) ?? [];
    assert.deepEqual(
      missed.map(({ event }) => event),
      ["error", "worker-ended", "worker-started"],
    );
    const again = streamStart(watch, "life", `life-${seen.seq}`);
    assert.equal(again.text, `retry: 1000\n\n${missed.map((event) => formatEvent("life", event)).join("")}`);
    assert.match(streamStart(watch, "life", "other-3").text, /event: snapshot/);
    assert.match(streamStart(watch, "life", "life-999999").text, /event: snapshot/);
    assert.match(streamStart(watch, "life", "nonsense\n").text, /event: snapshot/);
    assert.deepEqual(
      (watch.log.listAfter(0) ?? []).slice(0, 3).map(({ event }) => event),
      ["nimbus-joined", "leader-elected", "supervisor-joined"],
    );
  });

  it("shows existing topologies to a client that connects before the cluster has been read", async () => {
    const { world, daemon, finish, lead } = await createFixture();
    await finish((await lead("nimbus1")).writes.createStorm(id, base));
    const { process, state } = daemon("ui2");
    const respond = createEventStream(
      process.runtime,
      new ClusterWatcher(process.runtime, state, { sessionTimeoutMs }),
      "life",
    );
    const sent: string[] = [];
    respond({ headers: new Map() }).begin((text) => void sent.push(text));
    await world.until(() => sent.length > 0, { what: "a snapshot" });
    assert.match(sent[0] ?? "", /event: snapshot\ndata: .*"id":"wc-1-1"/);
  });

  it("says since when it couldn't see the cluster, if the leader was lost meanwhile", async () => {
    const { world, zooKeeperHosts, lead, watch, until } = await createFixture();
    const nimbus = await lead("nimbus1");
    await until("leader-elected");
    const { clock } = nimbus.process.runtime;
    const cutMs = clock.nowMs();
    world.kill(nimbus.process.pid);
    world.partition(["ui"], zooKeeperHosts);
    await world.until(() => clock.nowMs() > cutMs + 20_000, { what: "the outage" });
    world.heal();
    await until("leader-lost");
    const { atMs = 0, sinceMs = atMs } = watch.log.listAfter(0)?.find(({ event }) => event === "leader-lost") ?? {};
    assert.ok(Math.abs(sinceMs - cutMs) <= 1500 && atMs > cutMs + 20_000, JSON.stringify({ cutMs, sinceMs, atMs }));
  });

  it("trusts no heartbeat from before an outage, and says since when its worker may have been gone", async () => {
    const { world, zooKeeperHosts, finish, lead, watch, until } = await createFixture();
    const { process, state, writes } = await lead("nimbus1");
    await finish(writes.setupTopology(id));
    await finish(writes.createStorm(id, base));
    await finish(writes.setAssignment(id, assignment));
    await finish(sendHeartbeat(state, 100));
    await world.until(() => watch.snapshot.topologies.get(id)?.liveWorkers.size === 1, { what: "the worker" });
    assert.deepEqual(watch.unconfirmedWorkers.slots, []);
    const cutMs = process.runtime.clock.nowMs();
    world.partition(["ui"], zooKeeperHosts);
    await world.run({ forMs: 20_000 });
    world.heal();
    await world.run({ forMs: 4 * sessionTimeoutMs });
    assert.deepEqual(watch.unconfirmedWorkers.slots, ["node1:6700"]);
    await finish(sendHeartbeat(state, 200));
    await until("worker-ended");
    const [ended, started] = watch.log.listAfter(0)?.slice(-2) ?? [];
    assert.ok(Math.abs((ended?.sinceMs ?? 0) - cutMs) <= 1500, JSON.stringify({ cutMs, ended }));
    assert.deepEqual(
      [started?.event, started?.sinceMs, watch.unconfirmedWorkers.slots],
      ["worker-started", undefined, []],
    );
  });

  it("trusts no heartbeat from a time when its worker had neither a supervisor nor a nimbus", async () => {
    const { world, finish, lead, watch } = await createFixture();
    const { process, state, writes } = await lead("nimbus1");
    await finish(writes.setupTopology(id));
    await finish(writes.createStorm(id, base));
    await finish(writes.setAssignment(id, assignment));
    await finish(sendHeartbeat(state, 100));
    world.kill(process.pid);
    const successor = await lead("nimbus2");
    await world.run({ forMs: 3000 });
    assert.deepEqual(watch.unconfirmedWorkers.slots, ["node1:6700"]);
    await finish(sendHeartbeat(successor.state, 101));
    await world.run({ forMs: 3000 });
    assert.deepEqual(watch.unconfirmedWorkers.slots, []);
  });

  it("takes a worker's last heartbeat for no new worker, if its slot is assigned again", async () => {
    const { world, finish, lead, watch, until } = await createFixture();
    const { state, writes } = await lead("nimbus1");
    const countWorkers = () => watch.snapshot.topologies.get(id)?.liveWorkers.size;
    await finish(writes.setupTopology(id));
    await finish(writes.createStorm(id, base));
    await finish(writes.setAssignment(id, assignment));
    await finish(sendHeartbeat(state, 100));
    await world.until(() => countWorkers() === 1, { what: "the worker" });
    await finish(writes.setAssignment(id, { ...assignment, executor_node_port: [], executor_start_time_secs: [] }));
    await until("worker-ended");
    await finish(writes.setAssignment(id, assignment));
    await world.run({ forMs: 3000 });
    assert.deepEqual([watch.snapshot.topologies.get(id)?.slots.size, countWorkers()], [1, 0]);
    await finish(sendHeartbeat(state, 200));
    await world.until(() => countWorkers() === 1, { what: "the new worker" });
  });

  it("ends a leader's term at a lost quorum, and gives none to an abandoned znode", async () => {
    const { world, zooKeeper, daemon, lead, watch, until } = await createFixture();
    const first = await lead("nimbus1");
    await until("leader-elected");
    // Its longer session keeps its znode at the head of the queue for a while.
    const standby = daemon("nimbus2", 2 * sessionTimeoutMs);
    standby.state.joinLeaderLatch({ id: "nimbus2:6627:0", onGained: () => assert.fail("nimbus2 leads") });
    await world.run({ forMs: 3000 });
    const { clock } = first.process.runtime;
    const lostMs = clock.nowMs();
    for (const host of zooKeeper.hosts) zooKeeper.kill(host);
    world.kill(standby.process.pid);
    await world.run({ forMs: 30_000 });
    for (const host of zooKeeper.hosts) zooKeeper.start(host);
    await world.run({ forMs: 20_000 });
    const [current, former, ...others] = listLeaderTerms(watch.log.listNewest(100).toReversed());
    assert.deepEqual([current?.host, current?.to, former?.host, others], ["nimbus1", null, "nimbus1", []]);
    assert.ok(typeof former?.to === "object" && former.to?.isExact === false && former.to.ms <= lostMs + 1000);
    assert.ok(typeof current?.from === "object" && current.from.ms >= lostMs + 30_000);
  });

  it("reports a lost leader and a lost supervisor when their sessions expire", async () => {
    const { world, daemon, lead, until } = await createFixture();
    const nimbus = await lead("nimbus1");
    const node = daemon("node1");
    node.state.keepSupervisor("s1", 1000, () => ({ time_secs: 1, hostname: "node1", meta: [] }));
    await until("supervisor-joined");
    world.kill(node.process.pid);
    world.kill(nimbus.process.pid);
    await until("supervisor-lost");
    await until("leader-lost");
    await lead("nimbus2");
    await until("nimbus-lost");
  });
});
