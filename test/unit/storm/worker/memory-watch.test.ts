/** Tests when a worker warns about its memory and when it ends, on a simulated clock. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { type MemoryProblem, readMemoryLimitMb } from "../../../../src/storm/conf/index.ts";
import { explainFullMap, watchMemory } from "../../../../src/storm/worker/memory-watch.ts";

const mb = 1024 * 1024;
const states = [
  { componentId: "a", name: "single", keys: 15 },
  { componentId: "b", name: "large", keys: 10 },
  { componentId: "b", name: "large", keys: 10 },
];

/**
 * Watches for 59 s. `live` returns the MB of objects and of buffers.
 * There are always 500 MB of garbage, and a collection takes 1 s.
 */
async function watch(limitMb: number | null, live: (secs: number) => readonly [number, number]) {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "node1" });
  const startMs = runtime.clock.monotonicMs();
  const read = (garbageMb: number) => {
    const [heapMb, externalMb] = live((runtime.clock.monotonicMs() - startMs) / 1000);
    const used = { heapBytes: (heapMb + garbageMb) * mb, externalBytes: externalMb * mb };
    return {
      ...used,
      heapPagesBytes: used.heapBytes,
      residentBytes: used.heapBytes + used.externalBytes,
      heapBytesMax: 1000 * mb,
      machineBytes: 8000 * mb,
    };
  };
  let collections = 0;
  const gatherMemory = async (collects: boolean) => {
    collections += Number(collects);
    if (collects) await pause(runtime.timers, 1000);
    return [{ ...read(collects ? 0 : 500), states }];
  };
  const warnings: MemoryProblem[] = [];
  const deaths: MemoryProblem[] = [];
  watchMemory({
    runtime: { ...runtime, threads: { ...runtime.threads, readMemory: () => read(500) } },
    limitMb,
    worker: { threadHeapMbMax: null, gatherMemory },
    onWarning: (problem) => warnings.push(problem),
    onFull: (problem) => deaths.push(problem),
  });
  await world.finish(pause(runtime.timers, 59_000), { what: "the watch" });
  return { warnings, deaths, collections };
}

describe("the worker memory monitor", () => {
  it("does not count garbage, and spends a tenth of the time collecting it", async () => {
    const { warnings, deaths, collections } = await watch(200, () => [50, 50]);
    assert.deepEqual([warnings, deaths], [[], []]);
    assert.ok(collections <= 7, `${collections} collections`);
  });

  it("warns once, with the state that has the most keys over its tasks", async () => {
    const { warnings, deaths } = await watch(200, () => [50, 120]);
    const state = { componentId: "b", name: "large", keys: 20 };
    assert.deepEqual(warnings, [{ limit: "conf", usedMb: 170, limitMb: 200, state }]);
    assert.deepEqual(deaths, []);
  });

  it("warns in time and stops the worker once, even if the heap grows fast between collections", async () => {
    const { warnings, deaths } = await watch(null, (secs) => [40 * secs, 0]);
    assert.ok(warnings.length === 1 && (warnings[0]?.usedMb ?? 1000) < 880, JSON.stringify(warnings));
    assert.deepEqual(
      deaths.map(({ limit }) => limit),
      ["heap"],
    );
  });

  it("only warns of buffers that fill the machine, if no limit is set", async () => {
    const { warnings, deaths } = await watch(null, () => [50, 9000]);
    assert.deepEqual([warnings.map(({ limit }) => limit), deaths], [["machine"], []]);
  });
});

it("Storm's default of worker.heap.memory.mb is a limit only if the topology sets it", () => {
  const conf = (value: unknown) => ({ "worker.heap.memory.mb": value });
  assert.equal(readMemoryLimitMb({}, conf(768)), null);
  assert.equal(readMemoryLimitMb({}, conf(500)), 500);
  assert.equal(readMemoryLimitMb(conf(768), conf(500)), 768);
  assert.throws(() => readMemoryLimitMb(conf("2g")), { code: "SL-CONF-VALUE" });
});

it("the error 'Map maximum size exceeded' becomes SL-MAP-FULL, and keeps the user's stack", () => {
  const thrown = new RangeError("Map maximum size exceeded");
  assert.partialDeepStrictEqual({ ...(explainFullMap(thrown) as object) }, { code: "SL-MAP-FULL" });
  assert.equal((explainFullMap(thrown) as Error).stack, thrown.stack);
  const other = new RangeError("Invalid array length");
  assert.equal(explainFullMap(other), other);
});
