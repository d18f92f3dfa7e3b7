/**
 * Tests the leader latch on simulated servers, with candidates that die, are cut off and come back. Also checks that
 * fencing rejects a former leader's writes.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import { type Runtime, SeededRandom } from "../../../../src/runtime/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  joinLeaderLatch,
  type LeaderLatch,
  type Leadership,
} from "../../../../src/storm/cluster-state/leader-latch.ts";
import { Znodes } from "../../../../src/storm/cluster-state/znodes.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../../src/zookeeper/index.ts";
import { generateSeeds } from "../../../kit/index.ts";

const path = "/storm/leader-lock";
const sessionTimeoutMs = 2000;

class Candidate {
  readonly name: string;
  readonly zk: SimulatedZooKeeper;
  process!: SimulatedProcess;
  client!: ZooKeeperClient;
  znodes!: Znodes;
  latch!: LeaderLatch;
  gained: Leadership[] = [];

  constructor(zk: SimulatedZooKeeper, name: string) {
    this.zk = zk;
    this.name = name;
    this.start();
  }

  start(): void {
    this.process = this.zk.world.start({ host: this.name, name: this.name });
    const { runtime } = this.process;
    this.client = openZooKeeper(runtime, { servers: this.zk.servers, sessionTimeoutMs, connectionTimeoutMs: 1500 });
    this.znodes = new Znodes(this.client);
    this.gained = [];
    this.latch = joinLeaderLatch(runtime, this.client, this.znodes, {
      path,
      id: `${this.name}:6627:0`,
      onGained: (leadership) => this.gained.push(leadership),
    });
  }

  kill(): void {
    this.zk.world.kill(this.process.pid);
  }

  get leads(): boolean {
    return this.process.alive && this.latch.leadership?.held === true;
  }
}

function listLeaders(candidates: readonly Candidate[]): string[] {
  return candidates.filter(({ leads }) => leads).map(({ name }) => name);
}

describe("the leader latch", () => {
  it("makes the first candidate leader, and the next one when the first's session expires", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const zk = new SimulatedZooKeeper(world);
    const first = new Candidate(zk, "n1");
    await world.until(() => first.leads, { what: "the first leads" });
    const second = new Candidate(zk, "n2");
    await world.run({ forMs: 1000 });
    assert.deepEqual(listLeaders([first, second]), ["n1"]);
    const killedMs = world.nowMs;
    first.kill();
    await world.until(() => second.leads, { what: "the second leads" });
    assert.ok(world.nowMs - killedMs < sessionTimeoutMs + 1000, `after ${world.nowMs - killedMs} ms`);
  });

  it("returns leadership immediately to a process that was killed and started again", async () => {
    const world = new SimulatedWorld({ seed: 2, logLevel: "error" });
    const zk = new SimulatedZooKeeper(world);
    const only = new Candidate(zk, "n1");
    await world.until(() => only.leads, { what: "it leads" });
    only.kill();
    only.start();
    const startedMs = world.nowMs;
    await world.until(() => only.leads, { what: "it leads again" });
    assert.ok(world.nowMs - startedMs < 500, `after ${world.nowMs - startedMs} ms`);
  });

  it("hands over at once when the leader quits, and lets it lead again after its pause", async () => {
    const world = new SimulatedWorld({ seed: 3, logLevel: "error" });
    const zk = new SimulatedZooKeeper(world);
    const first = new Candidate(zk, "n1");
    await world.until(() => first.leads, { what: "the first leads" });
    const second = new Candidate(zk, "n2");
    await world.run({ forMs: 500 });
    first.latch.quitFor(3000);
    assert.equal(first.latch.leadership, null);
    await world.until(() => second.leads, { what: "the second leads", deadlineMs: 200 });
    await world.run({ forMs: 4000 });
    await world.finish(second.latch.close(), { what: "the second leaves" });
    await world.until(() => first.leads, { what: "the first leads again", deadlineMs: 200 });
    assert.equal(first.gained.length, 2);
  });

  it("gives up leadership and rejoins when its znode is deleted", async () => {
    const world = new SimulatedWorld({ seed: 4, logLevel: "error" });
    const zk = new SimulatedZooKeeper(world);
    const only = new Candidate(zk, "n1");
    await world.until(() => only.leads, { what: "it leads" });
    const { runtime } = world.start({ host: "student" });
    const student = openZooKeeper(runtime, { servers: zk.servers });
    const [name] = (await world.finish(student.getChildren(path), { what: "the line" }))?.children ?? [];
    await world.finish(student.delete(`${path}/${name}`), { what: "its deletion" });
    await world.until(() => only.gained.length === 2, { what: "it leads by a new node", deadlineMs: 1000 });
    assert.ok(only.gained[0]?.lost.aborted);
    await assert.rejects(
      world.finish(new Znodes(only.client, only.gained[0]!.barrier).put("/x", Buffer.from("1")), { what: "a write" }),
      (error) => isStormLabError(error, "SL-STATE-NOT-LEADER"),
    );
  });
});

/** Increments a znode with fenced writes while the candidate leads. Each value includes its term. */
async function count(runtime: Runtime, candidate: Candidate, story: SharedRecord): Promise<void> {
  for (;;) {
    await new Promise<void>((resolve) => runtime.timers.after(20, resolve));
    const { leadership } = candidate.latch;
    if (leadership === null) continue;
    // A paused leader is unaware that it lost the leadership, so rely on the fence instead of `held`.
    story.term.set(leadership, story.term.get(leadership) ?? ++story.terms);
    const term = story.term.get(leadership) ?? 0;
    const barrier = story.fenced ? leadership.barrier : undefined;
    const write = new Znodes(candidate.client, barrier).put("/storm/term", Buffer.from(`${term}`));
    await write.then(
      () => story.written++,
      (error: unknown) => isStormLabError(error, "SL-STATE-NOT-LEADER") && story.refused++,
    );
  }
}

interface SharedRecord {
  readonly fenced: boolean;
  readonly term: Map<Leadership, number>;
  terms: number;
  written: number;
  refused: number;
}

async function runSeed(seed: number, fenced = true): Promise<string[]> {
  const random = new SeededRandom(seed);
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  const zk = new SimulatedZooKeeper(world, { size: 3 });
  const story: SharedRecord = { fenced, term: new Map(), terms: 0, written: 0, refused: 0 };
  await zk.waitUntilHealthy();
  const candidates = ["n1", "n2", "n3"].map((name) => new Candidate(zk, name));
  const startCounting = (candidate: Candidate) => void count(candidate.process.runtime, candidate, story);
  for (const candidate of candidates) startCounting(candidate);
  const { runtime } = world.start({ host: "observer" });
  const observer = openZooKeeper(runtime, { servers: zk.servers, connectionTimeoutMs: 20_000 });
  const wrong: string[] = [];
  let newest = 0;
  const observe = () => {
    if (listLeaders(candidates).length > 1) wrong.push(`${world.nowMs} ms: ${listLeaders(candidates)} lead at once`);
    const read = observer.getData("/storm/term").then((node) => {
      const term = Number(node?.data?.toString() ?? 0);
      if (term < newest) wrong.push(`${world.nowMs} ms: term ${term} wrote after term ${newest}`);
      newest = Math.max(newest, term);
    });
    read.catch(() => undefined);
  };
  runtime.timers.every(10, observe);
  for (let fault = 0; fault < 8; fault++) {
    await world.run({ forMs: 200 + random.below(1500) });
    const victim = candidates[random.below(3)] as Candidate;
    const kind = random.below(4);
    if (kind === 0) {
      victim.kill();
      await world.run({ forMs: random.below(3000) });
      victim.start();
      startCounting(victim);
    } else if (kind === 1) {
      world.pause(victim.process.pid);
      await world.run({ forMs: random.below(6000) });
      world.resume(victim.process.pid);
    } else if (kind === 2) {
      world.partition([victim.name], zk.hosts);
      await world.run({ forMs: random.below(6000) });
      world.heal();
    } else {
      const host = zk.hosts[random.below(3)] as string;
      zk.kill(host);
      await world.run({ forMs: random.below(3000) });
      zk.start(host);
    }
  }
  await world.until(() => listLeaders(candidates).length === 1, { what: "one leads in the end", deadlineMs: 30_000 });
  if (story.written < 20) wrong.push(`only ${story.written} writes: nothing was tested`);
  return wrong;
}

describe("leader fencing", () => {
  it("never lets two leaders write, under kills, pauses and partitions", async () => {
    for (const seed of generateSeeds({ smoke: 6 })) assert.deepEqual(await runSeed(seed), [], `seed ${seed}`);
  });

  it("is necessary: without it, the simulation finds a violation", async () => {
    let caught = false;
    for (let seed = 1; seed <= 12 && !caught; seed++) caught = (await runSeed(seed, false)).length > 0;
    assert.ok(caught, "twelve seeds noticed nothing");
  });
});
