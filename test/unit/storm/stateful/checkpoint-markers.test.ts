/** Tests a bolt's handling of checkpoint markers in isolation. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { StormLabError, verbatim } from "../../../../src/platform/base/index.ts";
import { StreamInfo, TaskTuple } from "../../../../src/storm/executor/index.ts";
import { CheckpointMarkers, checkpointStreamId } from "../../../../src/storm/stateful/checkpoint-markers.ts";
import type { CheckpointAction } from "../../../../src/storm/stateful/checkpoint-steps.ts";
import type { OutputCollector, TopologyContext } from "../../../../src/storm/topology/index.ts";

const stream = new StreamInfo(0, "source", checkpointStreamId, ["txid", "action"], false);
const down = new StormLabError({
  code: "SL-DATABASE-UNREACHABLE",
  what: verbatim("away"),
  why: verbatim(""),
  hint: verbatim(""),
  retriable: true,
});

/** Runs a bolt that reads from tasks 1 and 2, and records what it does. */
class Bench {
  readonly done: string[] = [];
  answer: () => boolean = () => true;
  readonly markers: CheckpointMarkers;

  constructor() {
    const context = {
      thisComponentId: "bolt",
      getSources: () => new Map([["source", new Map([[checkpointStreamId, { type: "all" }]])]]),
      getComponentTasks: () => [1, 2],
    } as unknown as TopologyContext;
    const collector = {
      emit: (_stream: string, _marker: TaskTuple, [txid, action]: unknown[]) =>
        void this.done.push(`→ ${action} ${txid}`),
      ack: () => {},
      fail: () => void this.done.push("failed"),
      reportError: ({ message }: Error) => void this.done.push(message),
    } as unknown as OutputCollector;
    this.markers = new CheckpointMarkers(context, collector, async (action, txid) => {
      this.done.push(`${action} ${txid}`);
      return this.answer();
    });
  }

  async receive(action: CheckpointAction, txid: number, ...tasks: readonly number[]): Promise<readonly string[]> {
    for (const task of tasks) await this.markers.take(new TaskTuple([txid, action], stream, task, 9, null, 0, 0));
    return this.done.splice(0);
  }
}

describe("a checkpoint marker", () => {
  it("takes effect once every upstream task has sent it; duplicates and old ones do not count", async () => {
    const bench = new Bench();
    assert.deepEqual(await bench.receive("PREPARE", 4, 1, 1), []);
    assert.deepEqual(await bench.receive("PREPARE", 4, 2), ["PREPARE 4", "→ PREPARE 4"]);
    assert.deepEqual(await bench.receive("COMMIT", 3, 1, 2), [], "an old one");
  });

  it("is discarded by a rollback if only some tasks had sent it", async () => {
    const bench = new Bench();
    await bench.receive("PREPARE", 4, 1);
    assert.deepEqual(await bench.receive("ROLLBACK", 4, 1, 2), ["ROLLBACK 4", "→ ROLLBACK 4"]);
    assert.deepEqual(await bench.receive("PREPARE", 4, 2), []);
    assert.deepEqual(await bench.receive("PREPARE", 4, 1), ["PREPARE 4", "→ PREPARE 4"]);
  });

  it("rolls back and restarts the transaction ids if it is an INITSTATE from a spout that lost its state", async () => {
    const bench = new Bench();
    await bench.receive("PREPARE", 40, 1, 2);
    const begun = ["ROLLBACK -1", "INITSTATE -1", "→ INITSTATE -1"];
    assert.deepEqual(await bench.receive("INITSTATE", -1, 1, 2), begun);
    assert.deepEqual(await bench.receive("PREPARE", 0, 1, 2), ["PREPARE 0", "→ PREPARE 0"]);
  });

  it("is failed if its action is refused or the store is down; other errors are rethrown", async () => {
    const bench = new Bench();
    bench.answer = () => false;
    assert.deepEqual(await bench.receive("PREPARE", 1, 1, 2), ["PREPARE 1", "failed"]);
    bench.answer = () => {
      throw down;
    };
    assert.deepEqual(await bench.receive("COMMIT", 1, 1, 2), ["COMMIT 1", "away", "failed"]);
    bench.answer = () => {
      throw new TypeError("the user's");
    };
    await assert.rejects(bench.receive("COMMIT", 1, 1, 2), TypeError);
  });
});
