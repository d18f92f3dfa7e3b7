import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { BaseBatchBolt, LinearDRPCTopologyBuilder, type OutputFieldsDeclarer } from "../../../../src/index.ts";
import { basicBolt } from "../../../kit/scripted-components.ts";

class Batch extends BaseBatchBolt {
  override prepare(): void {}
  override execute(): void {}
  override finishBatch(): void {}
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "value"]);
  }
}

function getWarnings(addLast: (builder: LinearDRPCTopologyBuilder) => unknown): string {
  const builder = new LinearDRPCTopologyBuilder("sum");
  builder.addBolt(new Batch(), 2);
  addLast(builder);
  return builder
    .createRemoteTopology()
    .description.warnings.map(({ en }) => en)
    .join("\n");
}

describe("the groupings of a linear DRPC function", () => {
  it("get a warning if the task that answers may miss tuples", () => {
    const warning = /^the last bolt of "sum" has 3 tasks.*use fieldsGrouping\(\["id"\]\)$/;
    assert.match(
      getWarnings((builder) => builder.addBolt(new Batch(), 3).globalGrouping()),
      warning,
    );
    for (const fields of [["value"], ["id", "value"]])
      assert.match(
        getWarnings((builder) => builder.addBolt(new Batch(), 3).fieldsGrouping(fields)),
        warning,
      );
    assert.match(
      getWarnings(() => {}),
      /has 2 tasks.*use fieldsGrouping\(\["request"\]\)$/,
    );
  });

  it("get a warning if a later bolt has no grouping", () => {
    assert.match(
      getWarnings((builder) => builder.addBolt(new Batch())),
      /^Batch-2 of "sum" has no grouping/,
    );
  });

  it("get no warning with a grouping by the request, with one task, or without batches", () => {
    const plain = basicBolt({ declares: ["id", "value"], execute: () => {} });
    assert.equal(
      getWarnings((builder) => builder.addBolt(new Batch(), 3).fieldsGrouping(["id"])),
      "",
    );
    assert.equal(
      getWarnings((builder) => builder.addBolt(new Batch()).shuffleGrouping()),
      "",
    );
    assert.equal(
      getWarnings((builder) => builder.addBolt(plain, 3).shuffleGrouping()),
      "",
    );
  });
});
