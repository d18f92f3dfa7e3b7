/** Tests which workers the log cleaner considers alive, from the files of the supervisor and the workers. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { LSWorkerHeartbeat } from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { LocalState } from "../../../../src/storm/cluster-state/index.ts";
import { findLiveWorkers } from "../../../../src/web/ui/live-workers.ts";

const local = "/storm-local";

describe("a node's live workers", () => {
  it("are those that have a running process or a recent heartbeat, or are being launched", async () => {
    const world = new SimulatedWorld({ seed: 3 });
    const { runtime } = world.start({ host: "node1" });
    const worker = world.start({ host: "node1" });
    const elsewhere = world.start({ host: "node2" });
    const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the disk" });
    const findLive = () => finish(findLiveWorkers(runtime, local, 30_000));
    assert.deepEqual(await findLive(), { ids: new Set(), slots: new Set() }, "a node without any");

    const writeWorkerHome = async (id: string, files: Readonly<Record<string, string>>): Promise<void> => {
      for (const folder of ["pids", "heartbeats"])
        await finish(runtime.fs.makeDirectory(`${local}/workers/${id}/${folder}`));
      for (const [name, text] of Object.entries({ port: "6700\n", topology: `${id}-1-1\n`, ...files }))
        await finish(runtime.fs.writeFile(`${local}/workers/${id}/${name}`, Buffer.from(text)));
    };
    const identity = runtime.processes.getIdentity(worker.pid) ?? "";
    const writeBeat = (id: string, agoSecs: number) => {
      const time_secs = Math.floor(runtime.clock.nowMs() / 1000) - agoSecs;
      const state = new LocalState(runtime, `${local}/workers/${id}/heartbeats`);
      const value = { time_secs, topology_id: `${id}-2-2`, executors: [], port: 6701 };
      return finish(state.put("worker-heartbeat", LSWorkerHeartbeat, value));
    };
    await writeWorkerHome("runs", { [`pids/${worker.pid}`]: identity });
    await writeWorkerHome("another-has-its-pid", { [`pids/${worker.pid}`]: "somebody else" });
    await writeWorkerHome("ended", { "pids/4000000": "gone" });
    await writeWorkerHome("launched", {});
    await writeWorkerHome("beats", { "pids/4000000": "gone" });
    await writeBeat("beats", 20);
    await writeWorkerHome("silent", { "pids/4000000": "gone" });
    await writeBeat("silent", 31);
    assert.deepEqual(await findLive(), {
      ids: new Set(["beats", "launched", "runs"]),
      slots: new Set(["beats-1-1/6700", "beats-2-2/6701", "launched-1-1/6700", "runs-1-1/6700"]),
    });
    world.kill(worker.pid);
    assert.deepEqual((await findLive()).ids, new Set(["beats", "launched"]));
    world.kill(elsewhere.pid);
  });
});
