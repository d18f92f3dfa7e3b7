/** Checks that strangers can read the data of daemons that authenticate with ZooKeeper, but cannot write it. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isStormLabError, SimulatedWorld } from "../../../src/base/index.ts";
import { SimulatedZooKeeper } from "../../../src/simulate/index.ts";
import { type Leadership, openClusterState, topologyLogin } from "../../../src/state/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";

const auth = [{ scheme: "digest", auth: Buffer.from("storm:word") }];

class Stage {
  readonly world: SimulatedWorld;
  readonly zk: SimulatedZooKeeper;
  readonly stranger: ZooKeeperClient;

  constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "error" });
    this.zk = new SimulatedZooKeeper(this.world);
    this.stranger = openZooKeeper(this.world.start({ host: "stranger" }).runtime, { servers: this.zk.servers });
  }

  do<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "an answer" });
  }

  async nimbus(host: string, isOwner: boolean) {
    const { runtime } = this.world.start({ host });
    const place = { servers: this.zk.servers, root: "/storm", sessionTimeoutMs: 2000, patienceMs: 20_000 };
    const state = openClusterState(runtime, isOwner ? { ...place, auth } : place);
    let leadership: Leadership | null = null;
    state.joinLeaderLatch({ id: `${host}:6627:0`, onGained: (gained) => (leadership = gained) });
    await this.world.until(() => leadership !== null, { what: `${host} leads` });
    await this.do(state.makeBaseNodes());
    return { state, writes: state.leaderWrites(leadership as unknown as Leadership) };
  }

  async refused(promise: Promise<unknown>, what: string): Promise<void> {
    await assert.rejects(this.do(promise), (error) => isStormLabError(error, "SL-ZK-NO-AUTH"), what);
  }
}

const base = { name: "wc", status: "ACTIVE", num_workers: 1 } as const;
const everybody = [{ perms: 31, scheme: "world", id: "anyone" }];
const creds = { creds: new Map([["key", "secret"]]) };

describe("cluster state with ACLs", () => {
  it("is readable by all except for credentials, and writable only by the daemons", async () => {
    const stage = new Stage(1);
    const { state, writes } = await stage.nimbus("n1", true);
    await stage.do(writes.createStorm("wc-1", base));
    await stage.do(writes.setCredentials("wc-1", creds));
    await stage.do(writes.setupTopology("wc-1"));
    await stage.do(state.reportError("wc-1", "split", { error: "none", error_time_secs: 1 }));
    const { stranger } = stage;
    const folders = (await stage.do(stranger.getChildren("/storm")))?.children ?? [];
    assert.ok(folders.includes("storms") && folders.includes("leader-lock"));
    for (const folder of folders) {
      await stage.refused(stranger.create(`/storm/${folder}/mine`), `create below ${folder}`);
      await stage.refused(stranger.setAcl(`/storm/${folder}`, everybody), `open ${folder}`);
    }
    assert.ok(((await stage.do(stranger.getData("/storm/storms/wc-1")))?.data?.length ?? 0) > 0);
    await stage.refused(stranger.setData("/storm/storms/wc-1", null), "set");
    await stage.refused(stranger.delete("/storm/storms/wc-1"), "delete");
    await stage.refused(stranger.getData("/storm/credentials/wc-1"), "credentials are for daemons");
    await stage.do(writes.removeStorm("wc-1"));
    await stage.do(writes.removeRemains("wc-1"));
  });

  it("lets a Java topology write only its own znodes and the Trident state of its spouts", async () => {
    const stage = new Stage(3);
    const { state, writes } = await stage.nimbus("n1", true);
    const as = (login: string) =>
      openZooKeeper(stage.world.start({ host: "worker" }).runtime, {
        servers: stage.zk.servers,
        auth: [{ scheme: "digest", auth: Buffer.from(login) }],
        acl: [{ perms: 31, scheme: "auth", id: "" }],
      });
    const daemon = as("storm:word");
    for (const path of ["", "/lines", "/lines/user", "/other"]) await stage.do(daemon.create(`/transactional${path}`));
    await stage.do(daemon.setAcl("/storm", [{ perms: 31, scheme: "auth", id: "" }]));
    const start = async (topologyId: string, spout: string) => {
      await stage.do(writes.createStorm(topologyId, base));
      await stage.do(writes.setupTopology(topologyId));
      await stage.do(writes.setCredentials(topologyId, creds));
      const login = topologyLogin("storm:word", topologyId);
      const admission = { topologyId, login, transactionalRoot: "/transactional", components: new Set([spout]) };
      // Two supervisors do it at the same time.
      await stage.do(Promise.all([state.admit(admission), state.admit(admission)]));
      return as(login);
    };
    const [first, second] = [await start("a-1-9", "spout-lines"), await start("b-2-9", "spout-new")];
    for (const path of ["/storm/workerbeats/a-1-9/s1", "/storm/errors/a-1-9/x", "/transactional/lines/user/1"]) {
      await stage.refused(second.create(path), `another topology creates ${path}`);
      await stage.do(first.create(path));
    }
    assert.notEqual(await stage.do(first.getChildren("/storm")), null, "a root that Apache's nimbus has closed");
    await stage.do(first.create("/transactional/more"));
    await stage.do(second.create("/transactional/new"));
    assert.notEqual(await stage.do(first.getData("/storm/credentials/a-1-9")), null);
    assert.notEqual(await stage.do(stage.stranger.getChildren("/storm/workerbeats/a-1-9")), null);
    await stage.refused(second.getData("/storm/credentials/a-1-9"), "the credentials of another");
    await stage.refused(first.setData("/storm/credentials/a-1-9", null), "its own credentials");
    await stage.refused(first.setData("/storm/storms/a-1-9", null), "nimbus' nodes");
    await stage.refused(first.setData("/transactional/other", null), "the state of another");

    // Storm's worker also names the daemons in the ACL of what it makes.
    await stage.do(first.delete("/transactional/lines/user/1"));
    await stage.do(writes.removeStorm("a-1-9"));
    const third = await start("c-3-9", "spout-lines");
    await stage.do(third.setData("/transactional/lines/user", null));
    await stage.refused(first.setData("/transactional/lines/user", null), "a topology that has ended");
  });

  it("is migrated from a state without ACLs, and older workers can still report errors", async () => {
    const stage = new Stage(2);
    const before = await stage.nimbus("n1", false);
    await stage.do(before.writes.createStorm("wc-1", base));
    await stage.do(before.writes.setupTopology("wc-1"));
    await stage.do(before.writes.setCredentials("wc-1", creds));
    const old = before.state;
    await stage.do(stage.stranger.create("/storm/storms/open"));
    const worker = openClusterState(stage.world.start({ host: "w1" }).runtime, {
      servers: stage.zk.servers,
      root: "/storm",
      sessionTimeoutMs: 2000,
      patienceMs: 20_000,
    });
    await stage.do(old.close());
    const { state, writes } = await stage.nimbus("n2", true);
    await stage.do(state.takeOver());
    await stage.refused(stage.stranger.create("/storm/storms/mine"), "create");
    await stage.refused(stage.stranger.setData("/storm/storms/wc-1", null), "set");
    await stage.refused(stage.stranger.getData("/storm/credentials/wc-1"), "credentials");
    await stage.refused(stage.stranger.create("/storm/mine"), "below the root");
    await stage.do(worker.reportError("wc-1", "split", { error: "of an older worker", error_time_secs: 1 }));
    assert.equal((await stage.do(state.errors("wc-1", "split"))).length, 1);
    await stage.do(writes.removeStorm("wc-1"));
    await stage.do(writes.removeRemains("wc-1"));
  });
});
