import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { makeDurableDirectory, type Runtime, replaceFile } from "../../../src/runtime/index.ts";
import { type Program, SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { toBytes, toText } from "./programs.ts";

/** Runs a program to its end. */
async function run<T>(world: SimulatedWorld, host: string, body: (runtime: Runtime) => Promise<T>): Promise<T> {
  const { runtime } = world.start({ host });
  return world.finish(body(runtime), { what: "the body" });
}

async function readText(runtime: Runtime, path: string): Promise<string | null> {
  return (await runtime.fs.stat(path)) === null ? null : toText(await runtime.fs.readFile(path));
}

describe("a simulated power failure", () => {
  it("keeps data whose file and folder were synced, for every seed", async () => {
    for (let seed = 1; seed <= 30; seed++) {
      const world = new SimulatedWorld({ seed });
      await run(world, "a", async ({ fs }) => {
        await makeDurableDirectory(fs, "/data/log");
        const handle = await fs.open("/data/log/1", "create");
        await handle.write(toBytes("synced"), 0);
        await handle.sync();
        await fs.syncDirectory("/data/log");
        await handle.write(toBytes(", and not"), 6);
      });
      world.crashHost("a");
      const left = String(await run(world, "a", (runtime) => readText(runtime, "/data/log/1")));
      assert.ok(left.startsWith("synced"), `seed ${seed}: ${left}`);
      assert.ok(left.length <= "synced, and not".length);
    }
  });

  it("may lose a synced file whose folder was not synced", async () => {
    const fates = new Map<string, number>();
    for (let seed = 1; seed <= 40; seed++) {
      const world = new SimulatedWorld({ seed });
      await run(world, "a", async ({ fs }) => {
        const handle = await fs.open("/file", "create");
        await handle.write(toBytes("synced"), 0);
        await handle.sync();
      });
      world.crashHost("a");
      const left = String(await run(world, "a", (runtime) => readText(runtime, "/file")));
      fates.set(left, (fates.get(left) ?? 0) + 1);
    }
    assert.deepEqual([...fates.keys()].sort(), ["null", "synced"]);
  });

  it("does not restore a file's old path after a synced rename", async () => {
    for (let seed = 1; seed <= 30; seed++) {
      const world = new SimulatedWorld({ seed });
      await run(world, "a", async ({ fs }) => {
        await makeDurableDirectory(fs, "/from");
        await makeDurableDirectory(fs, "/to");
        await fs.writeFile("/from/file", toBytes("x"));
        await fs.rename("/from/file", "/to/file");
        await fs.syncDirectory("/to");
      });
      world.crashHost("a");
      const left = await run(world, "a", async ({ fs }) => [await fs.list("/from"), await fs.list("/to")]);
      assert.deepEqual(left, [[], ["file"]], `seed ${seed}`);
    }
  });

  it("is not implied by a kill: unsynced data of a killed process survives", async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const writer = world.start({ host: "a" });
    const written = writer.runtime.fs.writeFile("/file", toBytes("in the page cache"));
    await world.finish(written, { what: "write" });
    world.kill(writer.pid);
    assert.equal(await run(world, "a", (runtime) => readText(runtime, "/file")), "in the page cache");
  });

  it("leaves the old, the new or a damaged file after a rename without syncs", async () => {
    const left = new Set<string | null>();
    for (let seed = 1; seed <= 60; seed++) {
      const world = new SimulatedWorld({ seed });
      await run(world, "a", ({ fs }) => replaceFile(fs, "/file", toBytes("old")));
      await run(world, "a", async ({ fs }) => {
        await fs.writeFile("/file.new", toBytes("new"));
        await fs.rename("/file.new", "/file");
      });
      world.crashHost("a");
      left.add(await run(world, "a", (runtime) => readText(runtime, "/file")));
    }
    assert.ok(left.has("old") && left.has("new"), [...left].join());
    assert.ok(left.size > 2, "some seed has to show why a file is synced before it is renamed");
  });
});

describe("atomic file replacement", () => {
  it("leaves the old file or the new one, wherever the power fails", async () => {
    const left = new Map<string | null, number>();
    for (let count = 1; count <= 8; count++) {
      for (let seed = 1; seed <= 25; seed++) {
        const world = new SimulatedWorld({ seed });
        await run(world, "a", ({ fs }) => replaceFile(fs, "/file", toBytes("old")));
        const writer = world.start({ host: "a" });
        void replaceFile(writer.runtime.fs, "/file", toBytes("new"));
        await world.run({ forMs: count * 0.3 });
        const operations = writer.operations;
        world.crashHost("a");
        const text = await run(world, "a", (runtime) => readText(runtime, "/file"));
        assert.ok(text === "old" || text === "new", `seed ${seed}, ${operations} calls: ${text}`);
        left.set(text, (left.get(text) ?? 0) + 1);
      }
    }
    assert.ok((left.get("old") ?? 0) > 10 && (left.get("new") ?? 0) > 10, [...left].join());
  });

  it("is durable when it has resolved", async () => {
    for (let seed = 1; seed <= 20; seed++) {
      const world = new SimulatedWorld({ seed });
      await run(world, "a", async ({ fs }) => {
        await makeDurableDirectory(fs, "/conf");
        await replaceFile(fs, "/conf/epoch", toBytes("7"));
      });
      world.crashHost("a");
      assert.equal(await run(world, "a", (runtime) => readText(runtime, "/conf/epoch")), "7");
    }
  });
});

describe("a simulated disk", () => {
  it("fails writes with ENOSPC while it is full, and accepts them once there is space again", async () => {
    const world = new SimulatedWorld({ seed: 1, profile: { disk: { capacityBytes: 8192 } } });
    await run(world, "a", async ({ fs }) => {
      await fs.writeFile("/small", new Uint8Array(4000));
      await assert.rejects(fs.writeFile("/large", new Uint8Array(6000)), { name: "FsError", code: "ENOSPC" });
      await fs.remove("/small");
      await fs.writeFile("/large", new Uint8Array(6000));
    });
    world.setDisk("b", { full: true });
    await run(world, "b", ({ fs }) => assert.rejects(fs.writeFile("/any", new Uint8Array(1)), { code: "ENOSPC" }));
    world.setDisk("b", { full: false, writeMs: { min: 500, max: 500 } });
    const beganMs = world.nowMs;
    await run(world, "b", ({ fs }) => fs.writeFile("/any", new Uint8Array(1)));
    assert.ok(world.nowMs - beganMs >= 500);
  });

  it("can fail a read with EIO", async () => {
    const world = new SimulatedWorld({ seed: 1, profile: { disk: { readError: 1 } } });
    await run(world, "a", async ({ fs }) => {
      await fs.writeFile("/file", new Uint8Array(10));
      await assert.rejects(fs.readFile("/file"), { code: "EIO" });
    });
  });

  it("may keep part of a write when the process dies during it", async () => {
    const lengths = new Set<number>();
    const writer: Program = async ({ fs }) => {
      await fs.writeFile("/file", new Uint8Array(1000).fill(1));
      return 0;
    };
    for (let seed = 1; seed <= 30; seed++) {
      const world = new SimulatedWorld({ seed, profile: { disk: { writeMs: { min: 5, max: 5 } } } });
      const process = world.start({ host: "a", program: writer });
      await world.run({ forMs: 2 });
      world.kill(process.pid);
      lengths.add(await run(world, "a", async (runtime) => (await runtime.fs.stat("/file"))?.size ?? -1));
    }
    assert.ok(lengths.has(-1) && lengths.has(1000), [...lengths].join());
    assert.ok(
      [...lengths].some((length) => length > 0 && length < 1000),
      [...lengths].join(),
    );
  });
});
