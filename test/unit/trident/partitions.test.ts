/** Tests which task gets a tuple of a Trident stream. The expected values are those of Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Conf, CustomStreamGrouping, TopologyContext } from "../../../src/storm/topology/index.ts";
import { Count, type TridentCollector, type TridentFunction, type TridentTuple } from "../../../src/trident/index.ts";
import { collectOutput, createBatchSpout, createIndexSpout } from "./harness.ts";

class AddPartition implements TridentFunction {
  private partition = -1;

  prepare(_conf: Conf, context: TopologyContext): void {
    this.partition = context.thisTaskIndex;
  }

  execute(_tuple: TridentTuple, collector: TridentCollector): void {
    collector.emit([this.partition]);
  }
}

describe("parallelismHint", () => {
  it("has no effect right after a repartitioning", async () => {
    const seen = await collectOutput((topology) =>
      topology.newStream("s", createIndexSpout(1)).shuffle().parallelismHint(3),
    );
    assert.deepEqual(seen, [[0]]);
  });

  it("is limited by a FixedBatchSpout", async () => {
    const seen = await collectOutput((topology) =>
      topology
        .newStream("s", createBatchSpout(["word"], [["a"], ["b"]]))
        .partitionAggregate(["word"], new Count(), ["count"])
        .parallelismHint(3),
    );
    assert.deepEqual(seen, [[2]]);
  });

  it("propagates through a merge, whose tuples stay in their partitions", async () => {
    const seen = await collectOutput((topology) =>
      topology
        .merge(topology.newStream("l", createIndexSpout(1)), topology.newStream("r", createIndexSpout(1)))
        .parallelismHint(3)
        .each([], new AddPartition(), ["partition"]),
    );
    assert.deepEqual(seen.map(String), ["0,0", "0,0", "1,1", "1,1", "2,2", "2,2"]);
  });
});

describe("batchGlobal", () => {
  it("sends the transactions 1, 2, 3 to the partitions 1, 2, 0", async () => {
    const seen = await collectOutput((topology) =>
      topology
        .newStream("s", createBatchSpout(["txid"], [[1]], [[2]], [[3]]))
        .batchGlobal()
        .each([], new AddPartition(), ["partition"])
        .parallelismHint(3),
    );
    assert.deepEqual(seen.map(String), ["1,1", "2,2", "3,0"]);
  });
});

describe("a custom grouping", () => {
  it("gets the batch attempt as one value, and then the fields", async () => {
    const seen: unknown[] = [];
    const createGrouping = (): CustomStreamGrouping => {
      let tasks: readonly number[] = [];
      return {
        prepare: (_context, _stream, targetTasks) => {
          tasks = targetTasks;
        },
        chooseTasks: (_taskId, values) => {
          seen.push(values);
          return tasks;
        },
      };
    };
    await collectOutput((topology) =>
      topology.newStream("s", createBatchSpout(["word"], [["a"]])).partition(createGrouping),
    );
    assert.deepEqual(seen, [[{ txid: 1, attempt: 0 }, "a"]]);
  });
});
