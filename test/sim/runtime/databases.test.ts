import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Runtime } from "../../../src/runtime/index.ts";
import { redisServer, SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { generateSeeds } from "../../kit/index.ts";

const writes = 20;

/**
 * Creates a program that writes 1, 2, 3, …, each number to two keys in one write, and records the acknowledged numbers.
 */
function createWriter(address: string, promised: number[]): (runtime: Runtime) => Promise<number> {
  return async (runtime) => {
    const database = await runtime.databases.open(address);
    for (let i = 1; i <= writes; i++) {
      await database.write(
        new Map([
          ["left", String(i)],
          ["right", String(i)],
        ]),
      );
      promised.push(i);
    }
    return 0;
  };
}

for (const address of ["sqlite:/data/state.db", "redis://db/0"]) {
  describe(`${address} in a simulated world`, () => {
    it("applies a write atomically, at whichever call the writing process dies", async () => {
      let cutShort = 0;
      for (const seed of generateSeeds({ smoke: 8 })) {
        for (let operation = 1; operation <= 40; operation++) {
          const world = new SimulatedWorld({ seed });
          world.start({ host: "db", program: redisServer });
          const promised: number[] = [];
          const process = world.start({ host: "a", program: createWriter(address, promised) });
          world.killAtOperation(process.pid, operation);
          await world.finish(process.exited, { what: "its end" });
          const found = await read(world, address);
          const last = promised.at(-1) ?? 0;
          assert.ok(found === last || found === last + 1, `seed ${seed}, call ${operation}: ${found} after ${last}`);
          if (found > last) cutShort++;
        }
      }
      assert.ok(cutShort > 0, "some writes were done whose process never heard of it");
    });

    it("keeps every acknowledged write when every host loses power", async () => {
      for (const seed of generateSeeds({ smoke: 20 })) {
        const world = new SimulatedWorld({ seed });
        world.start({ host: "db", program: redisServer });
        const promised: number[] = [];
        world.start({ host: "a", program: createWriter(address, promised) });
        await world.run({ forMs: seed });
        for (const host of ["a", "db"]) world.crashHost(host);
        world.start({ host: "db", program: redisServer });
        const found = await read(world, address);
        const last = promised.at(-1) ?? 0;
        assert.ok(found === last || found === last + 1, `seed ${seed}: ${found} after ${last}`);
      }
    });
  });
}

describe("a simulated Redis that is killed", () => {
  it("is waited for until it restarts, and keeps its data", async () => {
    for (const seed of generateSeeds({ smoke: 10 })) {
      const world = new SimulatedWorld({ seed });
      const server = world.start({ host: "db", program: redisServer });
      const database = await world.finish(world.start({ host: "a" }).runtime.databases.open("redis://db/0"), {
        what: "the database",
      });
      await world.finish(database.write(new Map([["a", "1"]])), { what: "a write" });
      world.kill(server.pid);
      const answer = database.get(["a"]);
      await world.run({ forMs: 3000 });
      world.start({ host: "db", program: redisServer });
      assert.deepEqual(await world.finish(answer, { what: "the answer" }), ["1"]);
    }
  });

  it("fails the client with SL-DATABASE-UNREACHABLE after ten seconds", async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const { runtime } = world.start({ host: "a" });
    const startedMs = world.nowMs;
    const failed = assert.rejects(runtime.databases.open("redis://db/0"), { code: "SL-DATABASE-UNREACHABLE" });
    await world.finish(failed, { what: "the refusal" });
    const waitedMs = world.nowMs - startedMs;
    assert.ok(waitedMs >= 10_000 && waitedMs < 12_000, `${waitedMs} ms`);
  });

  it("may have applied a write that it did not acknowledge", async () => {
    const outcomes = new Set<number>();
    for (let operation = 10; operation <= 40; operation++) {
      const world = new SimulatedWorld({ seed: operation, uncaught: "end the process" });
      const server = world.start({ host: "db", program: redisServer });
      world.killAtOperation(server.pid, operation);
      const promised: number[] = [];
      const process = world.start({ host: "a", program: createWriter("redis://db/0", promised) });
      await world.finish(process.exited, { what: "the writer's end, by an error" });
      assert.ok(promised.length < writes);
      world.start({ host: "db", program: redisServer });
      outcomes.add((await read(world, "redis://db/0")) - promised.length);
    }
    assert.deepEqual([...outcomes].sort(), [0, 1]);
  });
});

/** Returns the value of both keys as another process reads them. They must be equal. */
async function read(world: SimulatedWorld, address: string): Promise<number> {
  const { runtime } = world.start({ host: "a" });
  const database = await world.finish(runtime.databases.open(address), { what: "the database" });
  const [left, right] = await world.finish(database.get(["left", "right"]), { what: "the answer" });
  assert.equal(left, right);
  return Number(left ?? 0);
}
