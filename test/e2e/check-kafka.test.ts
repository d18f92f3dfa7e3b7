/**
 * Checks TypeScript topologies that read Kafka.
 * Their records come from a list here; test/interop/check has a real broker.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, it } from "node:test";
import { type CheckTopologyOptions, checkTopology } from "../../src/index.ts";
import { assertExpectation } from "../corpus/expectation.ts";
import { repositoryRoot } from "../kit/index.ts";

const file = join(repositoryRoot, "test", "corpus", "kafka", "pipelines.ts");
const lines = ["to be or not to be", "to sleep"];
const counts = { to: 3, be: 2, or: 1, not: 1, sleep: 1 };

function check(kind: string, options: CheckTopologyOptions = {}) {
  return checkTopology(file, { args: [kind], seeds: 0, topics: { lines }, ...options });
}

describe("check of a topology that reads Kafka", () => {
  it("compares what is in Redis, although the spout begins at the latest offset", async () => {
    const report = await check("state");
    assertExpectation("// check: holds at-least-once", report);
    assert.deepEqual(report.outcome.stored["redis://127.0.0.1:1/0"], { counts });
  });

  it("finds counts that are only in memory", async () =>
    assertExpectation("// check: fails state-in-memory in count", await check("memory")));

  it("reports exactly-once only with Trident's own Kafka spout", async () => {
    assertExpectation("// check: holds exactly-once", await check("trident-opaque"));
    assertExpectation("// check: holds at-least-once", await check("trident-plain"));
  });

  it("takes the first records of a longer topic, and compares what a KafkaBolt writes", async () => {
    const report = await check("to-kafka", { topics: { lines: ["a", "b", "c"] }, tuples: 2 });
    assertExpectation("// check: holds at-least-once", report);
    assert.deepEqual(report.outcome.stored, {
      "topic words": [
        [null, "a"],
        [null, "b"],
      ],
    });
    assert.match(report.notes[0]?.en ?? "", /\b2 .*"lines".*--tuples/);
  });

  for (const kind of ["state", "trident-opaque"])
    it(`reports an empty topic, and gives no verdict (${kind})`, async () => {
      const { verdict, properties } = await check(kind, { topics: { lines: [] } });
      assert.equal(verdict, "unknown");
      assert.match(properties[0]?.reason?.en ?? "", /"lines".*--topic/);
    });
});
