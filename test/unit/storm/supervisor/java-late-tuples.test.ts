/** Tests when a supervisor reports the late tuples of a Java worker. test/interop has a real worker's. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { JavaLateTuples } from "../../../../src/storm/supervisor/java-late-tuples.ts";

const formatLine = (number: number, bolt = "close") => `${number} Thread-14-${bolt}-executor[2, 2]\n`;

/** Gives the worker each log in turn, after so many seconds. Returns the bolt and the number of each report. */
function listReports(logs: readonly (readonly [afterSecs: number, log: string])[]): Promise<(string | null)[]> {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "node" });
  const lateTuples = new JavaLateTuples(runtime, { getHome: () => "/worker" });
  const read = async () => {
    await runtime.fs.makeDirectory("/worker");
    assert.equal(await lateTuples.takeReport("w"), null);
    const reports: (string | null)[] = [];
    for (const [afterSecs, log] of logs) {
      await pause(runtime.timers, afterSecs * 1000);
      await runtime.fs.writeFile("/worker/late-tuples.log", Buffer.from(log));
      const report = await lateTuples.takeReport("w");
      reports.push(report && `${report.componentId} ${/dropped (\S+) late/.exec(report.error)?.[1]}`);
    }
    return reports;
  };
  return world.finish(read(), { what: "the logs are read", deadlineMs: 200_000 });
}

describe("the late tuples of a Java worker", () => {
  it("are reported at once, then at most once a minute, and only if there are more", async () => {
    const reports = await listReports([
      [0, formatLine(1)],
      [59, formatLine(2)],
      [2, formatLine(2)],
      [61, formatLine(2)],
    ]);
    assert.deepEqual(reports, ["close 1", null, "close 2", null]);
  });

  it("are counted by the last whole line of a long log", async () => {
    const log = Array.from({ length: 30_000 }, (_, at) => formatLine(at + 1, "by-minute")).join("");
    assert.deepEqual(await listReports([[0, `${log}30001 Thread-14-by`]]), ["by-minute 30,000"]);
  });
});
