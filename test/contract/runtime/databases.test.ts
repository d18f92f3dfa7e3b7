import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { redisServer, SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { timeouts } from "../../kit/index.ts";
import { getErrorCode, toBytes } from "./conversation.ts";
import { type DatabaseHarness, defineDatabasesSuite } from "./databases-suite.ts";
import { bothSides, createRealHarness } from "./harness.ts";

const realSqlite: DatabaseHarness = {
  name: "SQLite",
  run: (body) =>
    createRealHarness().run(({ runtime, peer, directory }) =>
      body({ runtime, peer, address: `sqlite:${directory}/of/its/own/state.db` }),
    ),
};

function createSimulatedHarness(name: string, address: string, seed: number): DatabaseHarness {
  return {
    name: `${name}, simulated, seed ${seed}`,
    run: async (body) => {
      const world = new SimulatedWorld({ seed });
      world.start({ host: "db", program: redisServer });
      const runtime = world.start({ host: "a" }).runtime;
      const peer = world.start({ host: "a" }).runtime;
      await world.finish(body({ runtime, peer, address }), {
        what: "the end of the body",
        deadlineMs: timeouts.command,
      });
    },
  };
}

defineDatabasesSuite(realSqlite);
for (const seed of [1, 2]) {
  defineDatabasesSuite(createSimulatedHarness("SQLite", "sqlite:/data/state.db", seed));
  defineDatabasesSuite(createSimulatedHarness("Redis", "redis://db/0", seed));
}

for (const side of bothSides) {
  describe(`SQL, ${side.name}`, () => {
    it("runs a batch of statements atomically, and returns their rows", () =>
      side.run(async ({ runtime, directory }) => {
        const database = await runtime.databases.open(`sqlite:${directory}/state.db`);
        const insert = "INSERT INTO counts VALUES (?, ?) RETURNING word";
        await database.run([["CREATE TABLE counts (word UNIQUE, count)"]]);
        const inserted = await database.run([
          [insert, "a", 1],
          [insert, "b", null],
        ]);
        assert.deepEqual(toRows(inserted), [[["a"]], [["b"]]]);
        const twice = database.run([
          [insert, "c", 3],
          [insert, "a", 4],
        ]);
        await assert.rejects(twice, { code: "SL-DATABASE-REFUSED", message: /UNIQUE constraint failed/ });
        assert.deepEqual(toRows(await database.run([["SELECT * FROM counts"]])), [
          [
            ["a", 1],
            ["b", null],
          ],
        ]);
        await database.close();
      }));
  });

  describe(`a SQLite file whose writer is killed, ${side.name}`, () => {
    it("keeps every acknowledged write, and has no partial write", () =>
      side.run(async ({ runtime, directory }) => {
        const address = `sqlite:${directory}/state.db`;
        for (let round = 1; round <= 4; round++) {
          const child = await runtime.processes.spawn({ program: "storm-lab", args: ["keep", address], channel: true });
          let acknowledged = 0;
          await new Promise<void>((resolve) => {
            child.onMessage((message) => {
              acknowledged = Number(message);
              if (acknowledged === 5 * round) resolve();
            });
          });
          child.signal("SIGKILL");
          await child.exited;
          const database = await runtime.databases.open(address);
          const [left, right] = await database.get(["left", "right"]);
          await database.close();
          assert.equal(left, right);
          assert.ok(Number(left) >= acknowledged, `${left} of ${acknowledged}`);
        }
      }));
  });

  describe(`database addresses, ${side.name}`, () => {
    it("are rejected when invalid, with an error that omits the password", () =>
      side.run(async ({ runtime: { databases } }) => {
        for (const address of ["", "state.db", "sqlite:state.db", "redis:", "redis://a/b", "mysql://a:secret@b/0"]) {
          const opened = databases.open(address);
          assert.equal(await getErrorCode(opened), "SL-DATABASE-ADDRESS", address);
          await assert.rejects(opened, ({ message }: Error) => !message.includes("secret"));
        }
      }));

    it("are rejected when they point to a folder or to a file that is not a database", () =>
      side.run(async ({ runtime: { databases, fs }, directory }) => {
        await fs.writeFile(`${directory}/notes.txt`, toBytes("milk, bread, and enough to be no database".repeat(100)));
        assert.equal(await getErrorCode(databases.open(`sqlite:${directory}/notes.txt`)), "SL-DATABASE-REFUSED");
        assert.equal(await getErrorCode(databases.open(`sqlite:${directory}`)), "SL-DATABASE-REFUSED");
      }));
  });
}

function toRows(answers: readonly unknown[]): unknown[][][] {
  return (answers as Record<string, unknown>[][]).map((rows) => rows.map((row) => Object.values(row)));
}
