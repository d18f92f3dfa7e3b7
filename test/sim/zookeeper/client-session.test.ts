/**
 * Tests the ZooKeeper client in simulation, with servers that die and connections that break. The client must never
 * consider a session valid after the servers have ended it, lose a watch, or leave a request waiting forever.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isStormLabError } from "../../../src/platform/base/index.ts";
import type { Proposal } from "../../../src/platform/wire/zookeeper/index.ts";
import { type Runtime, SeededRandom } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { openZooKeeper, type ZooKeeperClient, type ZooKeeperSession } from "../../../src/zookeeper/index.ts";
import type { RoleHost } from "../../../src/zookeeper/server/role.ts";
import { generateSeeds } from "../../kit/index.ts";
import { SimulatedEnsemble } from "./ensemble.ts";

const servers = "zk1:2181,zk2:2181,zk3:2181";
const serverHosts = ["zk1", "zk2", "zk3"];
const sessionTimeoutMs = 2000;
const connectionTimeoutMs = 1500;
const faultsUntilMs = 25_000;
const calmMs = 60_000;

/** The state that one seed's simulated programs share with the test. */
class SharedRecord {
  readonly sessions = new Map<bigint, ZooKeeperSession>();
  readonly violations: string[] = [];
  written = 0;
  seen = 0;
  asked = 0;
  succeeded = 0;
  faultsOver = false;

  /** Called when the servers have agreed to end a session. */
  recordEnd(sessionId: bigint, atMs: number): void {
    const assuredMs = this.sessions.get(sessionId)?.assuredMs() ?? 0;
    if (assuredMs > 0) this.violations.push(`${atMs} ms: ended with ${assuredMs} ms assured to its client`);
  }
}

function open(runtime: Runtime): ZooKeeperClient {
  return openZooKeeper(runtime, { servers, sessionTimeoutMs, connectionTimeoutMs });
}

/** Keeps a session open, as a leading nimbus does, and opens a new one when it is lost. */
async function holdSession(runtime: Runtime, story: SharedRecord): Promise<number> {
  const client = open(runtime);
  for (;;) {
    const session = await client.session().catch(() => null);
    if (session === null) continue;
    story.sessions.set(session.id, session);
    await session.create("/owner", Buffer.from(session.id.toString(16)), { mode: "ephemeral" }).catch(() => undefined);
    await new Promise<void>((resolve) => {
      if (session.ended.aborted) resolve();
      else session.ended.addEventListener("abort", () => resolve(), { once: true });
    });
  }
}

/** Increments a counter in one znode. Every request must end with a result or an error. */
async function write(runtime: Runtime, story: SharedRecord): Promise<number> {
  const client = open(runtime);
  while (!story.faultsOver) {
    story.asked++;
    const next = story.written + 1;
    const data = Buffer.from(String(next));
    try {
      await client.setData("/value", data).catch((error: unknown) => {
        if (!isStormLabError(error, "SL-ZK-NO-NODE")) throw error;
        return client.create("/value", data);
      });
      story.written = next;
    } catch (error) {
      if (!isStormLabError(error)) throw error;
    }
    story.succeeded++;
    await new Promise<void>((resolve) => runtime.timers.after(runtime.random.below(200), resolve));
  }
  // The last write always succeeds, so that the reader has a final value to reach.
  story.written++;
  for (;;) {
    try {
      await client.setData("/value", Buffer.from(String(story.written)));
      return 0;
    } catch (error) {
      if (!isStormLabError(error)) throw error;
    }
  }
}

/** Follows the counter only through watch events, so that a lost watch leaves it with a stale value. */
async function watch(runtime: Runtime, story: SharedRecord): Promise<number> {
  const client = open(runtime);
  for (;;) {
    const changed = Promise.withResolvers<void>();
    const onChange = () => changed.resolve();
    try {
      const node =
        (await client.exists("/value", { watch: onChange })) === null ? null : await client.getData("/value");
      if (node !== null) story.seen = Number(node.data);
      await changed.promise;
    } catch (error) {
      if (!isStormLabError(error)) throw error;
    }
  }
}

function createObservingHost(story: SharedRecord, world: SimulatedWorld, inner: RoleHost): RoleHost {
  return {
    serve: (role) => inner.serve(role),
    stopServing: (reason) => inner.stopServing(reason),
    respond: (request, error) => inner.respond(request, error),
    fail: (error) => inner.fail(error),
    onSessionExpired: (sessionId, timeoutMs) => inner.onSessionExpired(sessionId, timeoutMs),
    commit: (proposal: Proposal, request) => {
      if (proposal.txn.kind === "closeSession") story.recordEnd(proposal.header.clientId, world.nowMs);
      inner.commit(proposal, request);
    },
  };
}

/** Causes a fault every second or so, and repairs it some time later. */
function schedule(world: SimulatedWorld, ensemble: SimulatedEnsemble, pids: readonly number[], seed: number): void {
  const random = new SeededRandom(seed);
  for (let atMs = 2000; atMs < faultsUntilMs; atMs += 400 + random.below(1600)) {
    const lastsMs = 100 + random.below(4500);
    const member = ensemble.members[random.below(3)];
    const pid = pids[random.below(pids.length)];
    const host = ["owner", "writer", "watcher"][random.below(3)] ?? "owner";
    const kind = random.below(5);
    if (member === undefined || pid === undefined) continue;
    if (kind === 0) {
      world.at(atMs, () => ensemble.kill(member));
      world.at(atMs + lastsMs, () => ensemble.start(member));
    } else if (kind === 1) {
      world.at(atMs, () => world.pause(pid));
      world.at(atMs + lastsMs, () => world.resume(pid));
    } else {
      const far = kind === 2 ? [member.host] : serverHosts;
      world.at(atMs, () => world.partition([host], far, { oneWay: kind === 4 }));
      world.at(atMs + lastsMs, () => world.heal([host], far));
    }
  }
}

async function runScenario(seed: number): Promise<SharedRecord> {
  const story = new SharedRecord();
  const world = new SimulatedWorld({ seed, logLevel: "error", profile: { network: { loss: 0.005 } } });
  const wrapHost = (_server: string, _database: unknown, inner: RoleHost) => createObservingHost(story, world, inner);
  const ensemble = new SimulatedEnsemble({ world, size: 3, tickMs: 500, wrapHost });
  ensemble.startAll();
  const programs = { owner: holdSession, writer: write, watcher: watch } as const;
  const pids = Object.entries(programs).map(
    ([host, program]) => world.start({ host, name: host, program: (runtime) => program(runtime, story) }).pid,
  );
  schedule(world, ensemble, pids, seed);
  await world.run({ untilMs: faultsUntilMs + 5000 });
  world.heal();
  for (const member of ensemble.members) ensemble.start(member);
  story.faultsOver = true;
  await world.until(() => story.seen === story.written, {
    deadlineMs: calmMs,
    what: "the watcher to see the last value",
  });
  return story;
}

describe("the ZooKeeper client under faults", () => {
  it("never considers a session valid longer than the servers do, and loses no watch", async () => {
    const total = { sessions: 0, written: 0, refused: 0 };
    for (const seed of generateSeeds({ smoke: 12 })) {
      const story = await runScenario(seed).catch((error: unknown) => {
        throw new Error(`seed ${seed}: ${error instanceof Error ? error.message : error}`, { cause: error });
      });
      assert.deepEqual(story.violations, [], `seed ${seed}`);
      assert.ok(story.asked - story.succeeded <= 1, `seed ${seed}: a request without an end`);
      total.sessions += story.sessions.size;
      total.written += story.written;
    }
    if (process.env.STORM_LAB_SEED !== undefined) return;
    assert.ok(total.sessions > 12 * 1.5, `the faults ended only ${total.sessions - 12} sessions`);
    assert.ok(total.written > 12 * 50, `only ${total.written} writes`);
  });
});
