/** Tests when a local Java run keeps running, and when it reports readiness. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ExecutorStats } from "../../../../src/platform/wire/thrift/index.ts";
import type { RunStatus } from "../../../../src/storm/java/local/run-status.ts";
import { Staying } from "../../../../src/storm/java/local/staying.ts";

interface Moment {
  readonly kafkaTopics?: string | null;
  readonly startingTasks?: number;
  readonly emptyCalls?: number;
  readonly isHeld?: boolean;
}

/** Polls once a second. Returns whether the run keeps running, and each event with its time in seconds. */
function watch(until: "auto" | "idle" | "ctrl-c", describe: (second: number) => Moment): string {
  const seen: string[] = [];
  let second = 0;
  let stays = false;
  const staying = new Staying(until, (event) => seen.push(`${second}: ${Object.values(event).join(" ")}`));
  for (; second < 30; second++) {
    const { kafkaTopics = "a,b", startingTasks = 0, emptyCalls = 1, isHeld = false } = describe(second);
    const stats = { specific: { spout: {} } } as ExecutorStats;
    const executors = [{ componentId: "kafka", executor: [1, 1] as const, uptimeSecs: second, stats, emptyCalls }];
    const topologies = [{ id: "t", hasWorkers: true, isKilled: false, startingTasks, executors }];
    const status: Partial<RunStatus> = { timeMs: second * 1000, kafkaTopics, isHeld, topologies };
    stays = staying.observe(status as RunStatus);
  }
  return [stays ? "stays" : "ends", ...seen].join("; ");
}

describe("a run in Java", () => {
  it("keeps running if it reads Kafka, unless the user specifies when it ends", () => {
    const plain = () => ({ kafkaTopics: null });
    assert.deepEqual(
      [watch("auto", plain), watch("ctrl-c", plain), watch("idle", () => ({}))],
      ["ends", "stays", "ends"],
    );
  });

  it("is ready a moment after its spout has first asked for records", () => {
    assert.equal(
      watch("auto", (second) => ({ startingTasks: second < 3 ? 1 : 0, emptyCalls: second < 5 ? 0 : 1 })),
      "stays; 7: waiting a,b 0",
    );
  });

  it("names its topics even if nextTuple or open never returns", () => {
    assert.equal(
      watch("auto", () => ({ emptyCalls: 0 })),
      "stays; 5: waiting a,b 0",
    );
    assert.equal(
      watch("auto", () => ({ startingTasks: 2 })),
      "stays; 15: waiting a,b 2",
    );
  });

  it("says that it is ready even after a slow start", () => {
    assert.equal(
      watch("auto", (second) => ({ startingTasks: second < 20 ? 1 : 0 })),
      "stays; 15: waiting a,b 1; 22: waiting a,b 0",
    );
  });

  it("is not ready while a second topology starts", () => {
    const start = (second: number) => ({ startingTasks: second > 0 && second < 6 ? 3 : 0 });
    assert.equal(watch("auto", start), "stays; 8: waiting a,b 0");
  });

  it("reports once that the program has reached its end and is being kept alive", () => {
    assert.equal(
      watch("ctrl-c", (second) => ({ kafkaTopics: null, isHeld: second > 3 })),
      "stays; 4: held",
    );
  });
});
