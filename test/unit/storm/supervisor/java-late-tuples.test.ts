/** Tests how a supervisor counts the late tuples of a Java worker. test/interop uses a real worker. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { JavaLateTuples } from "../../../../src/storm/supervisor/java-late-tuples.ts";
import { MemoryLossStore } from "../../../../src/storm/topology/index.ts";

const formatLine = (number: number, bolt = "close") => `${number} 5000 Thread-14-${bolt}-executor[2, 2]\n`;

/** Gives the worker each log in turn. Returns the stored count after each. */
function listCounts(logs: readonly string[]): Promise<(number | undefined)[]> {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "node" });
  const lateTuples = new JavaLateTuples(runtime, { getHome: () => "/worker" });
  const read = async () => {
    await runtime.fs.makeDirectory("/worker");
    const losses = new MemoryLossStore();
    await lateTuples.store("w", "/worker", losses);
    const counts: (number | undefined)[] = [];
    for (const log of logs) {
      await runtime.fs.writeFile("/worker/late-tuples.log", Buffer.from(log));
      await lateTuples.store("w", "/worker", losses);
      counts.push((await losses.getLoss("w"))?.count);
    }
    return counts;
  };
  return world.finish(read(), { what: "the logs are read", deadlineMs: 200_000 });
}

describe("the late tuples of a Java worker", () => {
  it("are stored at each poll, and survive log rotation", async () => {
    assert.deepEqual(await listCounts(["", formatLine(1), formatLine(2), "3 Thr"]), [undefined, 1, 2, 2]);
  });

  it("name the timestamp that has moved the watermark far ahead of them, once the worker has saved it", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "node" });
    const lateTuples = new JavaLateTuples(runtime, { getHome: () => "/worker" });
    const losses = new MemoryLossStore();
    const poll = async (decidingMs: number) => {
      await runtime.fs.makeDirectory("/worker");
      await runtime.fs.writeFile("/worker/late-tuples.log", Buffer.from(formatLine(1)));
      await runtime.fs.writeFile(
        "/worker/results.json",
        Buffer.from(JSON.stringify({ report: { tasks: [{ decidingMs }] } })),
      );
      await lateTuples.store("w", "/worker", losses);
      return (await losses.getLoss("w"))?.jump;
    };
    assert.equal(await world.finish(poll(9000), { what: "a poll" }), undefined);
    assert.deepEqual(await world.finish(poll(1e12), { what: "a poll" }), { aheadMs: 1e12, lateMs: 5000 });
  });

  it("are counted from the last complete line of a long log", async () => {
    const log = Array.from({ length: 30_000 }, (_, at) => formatLine(at + 1, "by-minute")).join("");
    assert.deepEqual(await listCounts([`${log}30001 Thread-14-by`]), [30_000]);
  });
});
