/**
 * Checks that a coordinated bolt in a process of its own counts emits from the worker's responses, which arrive after
 * `emit` has returned.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Handshake } from "../../../../../src/platform/wire/multilang/index.ts";
import { CoordinatedBolt, coordinatedStreamId } from "../../../../../src/storm/coordination/index.ts";
import { type BoltScript, bolt } from "../../../../kit/scripted-components.ts";
import { FakeWorker, splitHandshake } from "./fake-worker.ts";

/** `split` tells the two tasks of `count` how many words of a request it has sent them. */
const handshake: Handshake = {
  ...splitHandshake,
  context: {
    ...splitHandshake.context,
    streams: ["default", coordinatedStreamId],
    "stream->outputfields": { default: ["request", "word"], [coordinatedStreamId]: ["id", "count"] },
    "stream->target->grouping": {
      default: { count: { type: "FIELDS", fields: ["word"] } },
      [coordinatedStreamId]: { count: { type: "DIRECT" } },
    },
  },
};

const split: BoltScript["execute"] = (tuple, out) => {
  for (const word of tuple.getString(1).split(" ")) out.emit(tuple, [tuple.getValue(0), word]);
  out.ack(tuple);
};

function start(execute = split): Promise<FakeWorker> {
  return FakeWorker.start(() => new CoordinatedBolt(bolt({ execute })(), { sources: {}, idStream: null }), handshake);
}

function request(id: string, ...tuple: readonly unknown[]) {
  return { id, comp: "sentences", stream: "default", task: 6, tuple };
}

function createCoordination(id: string, task: number, tuple: readonly unknown[]) {
  const direct = { command: "emit", need_task_ids: false, stream: coordinatedStreamId, task: 2 ** 32 + task };
  return { ...direct, anchors: [id], tuple };
}

describe("a coordinated bolt in its own process", () => {
  it("sends its counts downstream and acks only after the worker has returned all target tasks", async () => {
    const side = await start();
    side.send(request("1", 77, "a b c"));
    const emits = await side.waitForMessages(3);
    assert.deepEqual(
      emits.map(({ need_task_ids }) => need_task_ids),
      [true, true, true],
    );
    side.send([2], [3]);
    // Messages are answered in order, so the two answers were read before this one.
    side.send({ comp: null, stream: "__heartbeat", task: -1, tuple: [], id: "" });
    assert.deepEqual((await side.waitForMessages(4))[3], { command: "sync" });
    side.send([2]);
    assert.deepEqual((await side.waitForMessages(7)).slice(4), [
      createCoordination("1", 2, [77, 2]),
      createCoordination("1", 3, [77, 1]),
      { command: "ack", id: "1" },
    ]);
  });

  it("keeps separate counts for overlapping requests", async () => {
    const side = await start();
    side.send(request("1", 1, "a"), request("2", 2, "b c"));
    assert.equal((await side.waitForMessages(3)).length, 3);
    side.send([3], [2], [2]);
    assert.deepEqual((await side.waitForMessages(9)).slice(3), [
      ...[createCoordination("1", 2, [1, 0]), createCoordination("1", 3, [1, 1])],
      ...[createCoordination("2", 2, [2, 2]), createCoordination("2", 3, [2, 0])],
      { command: "ack", id: "1" },
      { command: "ack", id: "2" },
    ]);
  });

  it("sends no counts for a failed request", async () => {
    const side = await start((tuple, out) => {
      out.emit(tuple, [tuple.getValue(0), "a"]);
      out.fail(tuple);
    });
    side.send(request("1", 1, "a"));
    await side.waitForMessages(2);
    side.send([2], { comp: null, stream: "__heartbeat", task: -1, tuple: [], id: "" });
    assert.deepEqual((await side.waitForMessages(3)).slice(1), [{ command: "fail", id: "1" }, { command: "sync" }]);
  });
});
