/**
 * Checks that unauthenticated clients can read the data of daemons that authenticate with ZooKeeper, but cannot write
 * it.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { deriveTopologyLogin, type Leadership, openClusterState } from "../../../../src/storm/cluster-state/index.ts";
import { Znodes } from "../../../../src/storm/cluster-state/znodes.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../../src/zookeeper/index.ts";

const auth = [{ scheme: "digest", auth: Buffer.from("storm:word") }];

class OwnershipFixture {
  readonly world: SimulatedWorld;
  readonly zk: SimulatedZooKeeper;
  readonly stranger: ZooKeeperClient;

  constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "error" });
    this.zk = new SimulatedZooKeeper(this.world);
    this.stranger = openZooKeeper(this.world.start({ host: "stranger" }).runtime, { servers: this.zk.servers });
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "an answer" });
  }

  async startNimbus(host: string, isOwner: boolean) {
    const { runtime } = this.world.start({ host });
    const options = { servers: this.zk.servers, root: "/storm", sessionTimeoutMs: 2000, connectionTimeoutMs: 20_000 };
    const state = openClusterState(runtime, isOwner ? { ...options, auth } : options);
    let leadership: Leadership | null = null;
    state.joinLeaderLatch({ id: `${host}:6627:0`, onGained: (gained) => (leadership = gained) });
    await this.world.until(() => leadership !== null, { what: `${host} leads` });
    await this.finish(state.makeBaseNodes());
    return { state, writes: state.createLeaderWrites(leadership as unknown as Leadership) };
  }

  async assertRefused(promise: Promise<unknown>, what: string): Promise<void> {
    await assert.rejects(this.finish(promise), (error) => isStormLabError(error, "SL-ZK-NO-AUTH"), what);
  }
}

const base = { name: "wc", status: "ACTIVE", num_workers: 1 } as const;
const everybody = [{ perms: 31, scheme: "world", id: "anyone" }];
const creds = { creds: new Map([["key", "secret"]]) };

function connectAs(fixture: OwnershipFixture, login: string) {
  return openZooKeeper(fixture.world.start({ host: "worker" }).runtime, {
    servers: fixture.zk.servers,
    auth: [{ scheme: "digest", auth: Buffer.from(login) }],
    acl: [{ perms: 31, scheme: "auth", id: "" }],
  });
}

describe("cluster state with ACLs", () => {
  it("is readable by all except for credentials, and writable only by the daemons", async () => {
    const fixture = new OwnershipFixture(1);
    const { state, writes } = await fixture.startNimbus("n1", true);
    await fixture.finish(writes.createStorm("wc-1", base));
    await fixture.finish(writes.setCredentials("wc-1", creds));
    await fixture.finish(writes.setupTopology("wc-1"));
    await fixture.finish(state.reportError("wc-1", "split", { error: "none", error_time_secs: 1 }));
    const { stranger } = fixture;
    const folders = (await fixture.finish(stranger.getChildren("/storm")))?.children ?? [];
    assert.ok(folders.includes("storms") && folders.includes("leader-lock"));
    for (const folder of folders) {
      await fixture.assertRefused(stranger.create(`/storm/${folder}/mine`), `create below ${folder}`);
      await fixture.assertRefused(stranger.setAcl(`/storm/${folder}`, everybody), `open ${folder}`);
    }
    assert.ok(((await fixture.finish(stranger.getData("/storm/storms/wc-1")))?.data?.length ?? 0) > 0);
    await fixture.assertRefused(stranger.setData("/storm/storms/wc-1", null), "set");
    await fixture.assertRefused(stranger.delete("/storm/storms/wc-1"), "delete");
    await fixture.assertRefused(stranger.getData("/storm/credentials/wc-1"), "credentials are for daemons");
    await fixture.finish(writes.removeStorm("wc-1"));
    await fixture.finish(writes.removeWorkerData("wc-1"));
  });

  it("lets a Java topology write only its own znodes and the Trident state of its spouts", async () => {
    const fixture = new OwnershipFixture(3);
    const { state, writes } = await fixture.startNimbus("n1", true);
    const daemon = connectAs(fixture, "storm:word");
    for (const path of ["", "/lines", "/lines/user", "/other"])
      await fixture.finish(daemon.create(`/transactional${path}`));
    await fixture.finish(daemon.setAcl("/storm", [{ perms: 31, scheme: "auth", id: "" }]));
    const start = async (topologyId: string, spout: string) => {
      await fixture.finish(writes.createStorm(topologyId, base));
      await fixture.finish(writes.setupTopology(topologyId));
      await fixture.finish(writes.setCredentials(topologyId, creds));
      const login = deriveTopologyLogin("storm:word", topologyId);
      const admission = { topologyId, login, transactionalRoot: "/transactional", components: new Set([spout]) };
      // Two supervisors call `admit` concurrently.
      await fixture.finish(Promise.all([state.admit(admission), state.admit(admission)]));
      return connectAs(fixture, login);
    };
    const first = await start("a-1-9", "spout-lines");
    const second = await start("b-2-9", "spout-new");
    for (const path of ["/storm/workerbeats/a-1-9/s1", "/storm/errors/a-1-9/x", "/transactional/lines/user/1"]) {
      await fixture.assertRefused(second.create(path), `another topology creates ${path}`);
      await fixture.finish(first.create(path));
    }
    assert.notEqual(await fixture.finish(first.getChildren("/storm")), null, "a root that Apache's nimbus has closed");
    await fixture.finish(first.create("/transactional/more"));
    await fixture.finish(second.create("/transactional/new"));
    assert.notEqual(await fixture.finish(first.getData("/storm/credentials/a-1-9")), null);
    assert.notEqual(await fixture.finish(fixture.stranger.getChildren("/storm/workerbeats/a-1-9")), null);
    await fixture.assertRefused(second.getData("/storm/credentials/a-1-9"), "the credentials of another");
    await fixture.assertRefused(first.setData("/storm/credentials/a-1-9", null), "its own credentials");
    await fixture.assertRefused(first.setData("/storm/storms/a-1-9", null), "nimbus' nodes");
    await fixture.assertRefused(first.setData("/transactional/other", null), "the state of another");

    // Storm's worker also lists the daemons in the ACLs of the znodes that it creates.
    await fixture.finish(first.delete("/transactional/lines/user/1"));
    await fixture.finish(writes.removeStorm("a-1-9"));
    const third = await start("c-3-9", "spout-lines");
    await fixture.finish(third.setData("/transactional/lines/user", null));
    await fixture.assertRefused(first.setData("/transactional/lines/user", null), "a topology that has ended");
  });

  it("lets a Java Trident topology create its state, if a daemon writes below the root after its admission", async () => {
    const fixture = new OwnershipFixture(4);
    const { state } = await fixture.startNimbus("n1", true);
    const login = deriveTopologyLogin("storm:word", "a-1-9");
    const components = new Set(["$mastercoord-bg0"]);
    await fixture.finish(state.admit({ topologyId: "a-1-9", login, transactionalRoot: "/transactional", components }));
    await fixture.finish(new Znodes(connectAs(fixture, "storm:word")).makePath("/transactional/__services"));
    await fixture.finish(connectAs(fixture, login).create("/transactional/lines"));
  });

  it("is migrated from a state without ACLs, and workers without a login can still report errors", async () => {
    const fixture = new OwnershipFixture(2);
    const before = await fixture.startNimbus("n1", false);
    await fixture.finish(before.writes.createStorm("wc-1", base));
    await fixture.finish(before.writes.setupTopology("wc-1"));
    await fixture.finish(before.writes.setCredentials("wc-1", creds));
    const old = before.state;
    await fixture.finish(fixture.stranger.create("/storm/storms/open"));
    const worker = openClusterState(fixture.world.start({ host: "w1" }).runtime, {
      servers: fixture.zk.servers,
      root: "/storm",
      sessionTimeoutMs: 2000,
      connectionTimeoutMs: 20_000,
    });
    await fixture.finish(old.close());
    const { state, writes } = await fixture.startNimbus("n2", true);
    await fixture.finish(state.takeOver());
    await fixture.assertRefused(fixture.stranger.create("/storm/storms/mine"), "create");
    await fixture.assertRefused(fixture.stranger.setData("/storm/storms/wc-1", null), "set");
    await fixture.assertRefused(fixture.stranger.getData("/storm/credentials/wc-1"), "credentials");
    await fixture.assertRefused(fixture.stranger.create("/storm/mine"), "below the root");
    await fixture.finish(worker.reportError("wc-1", "split", { error: "of a worker", error_time_secs: 1 }));
    assert.equal((await fixture.finish(state.listErrors("wc-1", "split"))).length, 1);
    await fixture.finish(writes.removeStorm("wc-1"));
    await fixture.finish(writes.removeWorkerData("wc-1"));
  });
});
