import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { assertEvery } from "../../../../kit/index.ts";
import { spout } from "../../../../kit/scripted-components.ts";
import { FakeWorker, splitHandshake, withoutAckers } from "./fake-worker.ts";

const handshake = {
  ...splitHandshake,
  context: { ...splitHandshake.context, "source->stream->grouping": {}, "source->stream->fields": {} },
};
const sync = { command: "sync" };
const next = { command: "next", id: "" };

describe("a spout in its own process", () => {
  it("answers each command with sync after its emits, and maps message ids back for ack and fail", async () => {
    const log: unknown[] = [];
    const ids = [{ an: "object" }, 7, 0];
    let count = 0;
    const side = await FakeWorker.start(
      spout({
        activate: () => log.push("activate"),
        deactivate: () => log.push("deactivate"),
        nextTuple: async (out) => {
          const id = ids[count++];
          await Promise.resolve();
          if (id !== undefined) out.emit([`${count}`], id);
          if (count === 4) out.emit(["untracked"]);
        },
        ack: (id) => log.push(["ack", id]),
        fail: (id) => log.push(["fail", id]),
      }),
      handshake,
    );
    side.send({ command: "activate", id: "" }, next, next, next, next);
    const emit = { command: "emit", need_task_ids: false };
    assert.deepEqual(await side.waitForMessages(9), [
      sync,
      { ...emit, id: 1, tuple: ["1"] },
      sync,
      { ...emit, id: 2, tuple: ["2"] },
      sync,
      { ...emit, id: 3, tuple: ["3"] },
      sync,
      { ...emit, anchors: [], tuple: ["untracked"] },
      sync,
    ]);
    side.send({ command: "fail", id: 1 }, { command: "ack", id: 3 }, { command: "ack", id: 2 });
    side.send({ command: "ack", id: 2 }, { command: "deactivate", id: "" });
    await side.waitForMessages(14);
    assert.deepEqual(log, ["activate", ["fail", ids[0]], ["ack", 0], ["ack", 7], "deactivate"]);
    assert.equal(log[1]?.[1 as never], ids[0], "the very object");
    assert.equal(await side.end(), 0);
  });

  it("responds while nextTuple is pending, but calls the spout only afterwards, and makes deactivate wait", async () => {
    const log: unknown[] = [];
    const { promise, resolve } = Promise.withResolvers<void>();
    const side = await FakeWorker.start(
      spout({
        nextTuple: (out) => {
          log.push("next");
          out.emit(["a"], "acked");
          return promise;
        },
        ack: (id) => log.push(id),
        deactivate: () => log.push("deactivate"),
      }),
      handshake,
    );
    const listen = async () => (await side.listen(1000)).map(({ command }) => command);
    side.send(next, { command: "ack", id: 1 }, next);
    assert.deepEqual(await listen(), ["emit", "sync", "sync", "sync"]);
    side.send({ command: "deactivate", id: "" });
    assertEvery(await listen(), (command) => command === "log");
    assert.deepEqual(log, ["next"]);
    resolve();
    assert.deepEqual(
      (await listen()).filter((command) => command !== "log"),
      ["sync"],
    );
    assert.deepEqual(log, ["next", "acked", "deactivate"]);
  });

  it("acks by itself if there are no ackers, and gives the worker no id", async () => {
    const acked: unknown[] = [];
    const side = await FakeWorker.start(
      spout({ nextTuple: (out) => void out.emit(["a"], 7), ack: (id) => acked.push(id) }),
      withoutAckers,
    );
    side.send(next);
    assert.deepEqual(await side.listen(1000), [
      { command: "emit", need_task_ids: false, anchors: [], tuple: ["a"] },
      sync,
    ]);
    assert.deepEqual(acked, [7]);
  });

  it("answers thousands of pipelined commands", async () => {
    const side = await FakeWorker.start(spout({ nextTuple: async () => {} }), handshake);
    const commands = Array.from({ length: 5000 }, () => next);
    side.send(...commands);
    await side.waitForMessages(5000);
    assertEvery(side.received, (message) => message.command === "sync");
  });

  it("sends the error and exits when nextTuple rejects", async () => {
    const nextTuple = () => Promise.reject(new Error("no more"));
    const side = await FakeWorker.start(spout({ nextTuple }), handshake);
    side.send(next, next);
    assert.deepEqual(await side.waitForMessages(1), [
      { command: "error", msg: 'component "split" (task 8) threw Error: no more' },
    ]);
    assert.equal(await side.exitCode(), 11);
  });
});
