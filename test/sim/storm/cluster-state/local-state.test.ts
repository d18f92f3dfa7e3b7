import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { LSApprovedWorkers, LSSupervisorId } from "../../../../src/platform/wire/thrift/index.ts";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { LocalState } from "../../../../src/storm/cluster-state/index.ts";
import { generateSeeds } from "../../../kit/index.ts";

const directory = "/storm-local/supervisor/localstate";

class Disk {
  readonly world: SimulatedWorld;

  constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "error" });
  }

  open() {
    const process = this.world.start({ host: "h" });
    return { process, runtime: process.runtime, state: new LocalState(process.runtime, directory) };
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "the disk" });
  }
}

describe("local state", () => {
  it("keeps four versions, and reads its keys from the newest", async () => {
    const disk = new Disk(1);
    const { state, runtime } = disk.open();
    assert.equal(await disk.finish(state.get("supervisor-id", LSSupervisorId)), null);
    for (let count = 1; count <= 6; count++) {
      await disk.finish(state.put("supervisor-id", LSSupervisorId, { supervisor_id: `s${count}` }));
    }
    await disk.finish(state.put("approved-workers", LSApprovedWorkers, { approved_workers: new Map([["w", 6700]]) }));
    const again = disk.open().state;
    assert.deepEqual(await disk.finish(again.get("supervisor-id", LSSupervisorId)), { supervisor_id: "s6" });
    assert.equal(
      (await disk.finish(again.get("approved-workers", LSApprovedWorkers)))?.approved_workers.get("w"),
      6700,
    );
    assert.equal((await disk.finish(runtime.fs.list(directory))).length, 8);
  });

  it("shows each new version to a reader that polls", async () => {
    const disk = new Disk(3);
    const writer = disk.open().state;
    const reader = disk.open().state;
    for (const supervisor_id of ["first", "second"]) {
      await disk.finish(writer.put("supervisor-id", LSSupervisorId, { supervisor_id }));
      for (let poll = 0; poll < 2; poll++)
        assert.deepEqual(await disk.finish(reader.get("supervisor-id", LSSupervisorId)), { supervisor_id });
    }
  });

  it("skips a version that is incomplete or unreadable", async () => {
    const disk = new Disk(2);
    const { state, runtime } = disk.open();
    await disk.finish(state.put("supervisor-id", LSSupervisorId, { supervisor_id: "good" }));
    await disk.finish(runtime.fs.writeFile(`${directory}/9000000000001`, Buffer.of(1, 2, 3)));
    await disk.finish(runtime.fs.writeFile(`${directory}/9000000000002`, Buffer.of(1, 2, 3)));
    await disk.finish(runtime.fs.writeFile(`${directory}/9000000000002.version`, Buffer.of()));
    assert.deepEqual(await disk.finish(state.get("supervisor-id", LSSupervisorId)), { supervisor_id: "good" });
    await disk.finish(state.put("supervisor-id", LSSupervisorId, { supervisor_id: "newer" }));
    assert.deepEqual(await disk.finish(state.get("supervisor-id", LSSupervisorId)), { supervisor_id: "newer" });
  });

  it("loses nothing that was put when the power fails in the middle of the next put", async () => {
    for (const seed of generateSeeds({ smoke: 40 })) {
      const random = new SeededRandom(seed);
      const disk = new Disk(seed);
      await disk.finish(disk.open().state.put("supervisor-id", LSSupervisorId, { supervisor_id: "old" }));
      const { process, state } = disk.open();
      disk.world.killAtOperation(process.pid, 1 + random.below(30));
      void state.put("supervisor-id", LSSupervisorId, { supervisor_id: "new" });
      await disk.world.run({ forMs: 1000 });
      disk.world.crashHost("h");
      const found = await disk.finish(disk.open().state.get("supervisor-id", LSSupervisorId));
      assert.ok(["old", "new"].includes(found?.supervisor_id ?? ""), `seed ${seed}: ${JSON.stringify(found)}`);
    }
  });
});
