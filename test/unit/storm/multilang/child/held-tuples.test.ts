import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { addUntrackedMark } from "../../../../../src/storm/multilang/child/untracked-mark.ts";
import { subprocessKeys } from "../../../../../src/storm/topology/index.ts";
import { bolt } from "../../../../kit/scripted-components.ts";
import { createSentence, FakeWorker, withConf, withoutAckers } from "./fake-worker.ts";

const streams = ["sentences", "split"].map((componentId) => ({
  componentId,
  streamId: "default",
  isEncoded: true,
  groupings: [],
}));
const encoded = withConf({ [subprocessKeys.streams]: streams });
const idle = bolt({ execute: () => {} });
const ack = { command: "ack", id: "1" };

describe("tuple tracking in a bolt's process", () => {
  it("acks an untracked tuple on behalf of the bolt, and marks its children as untracked", async () => {
    const side = await FakeWorker.start(
      bolt({ execute: (tuple, out) => void out.emit(tuple, [`${tuple.getString(0)}!`]) }),
      encoded,
    );
    side.send(createSentence("1", ...addUntrackedMark(["a"])), createSentence("2", "b"));
    const emit = { command: "emit", need_task_ids: false };
    assert.deepEqual(await side.listen(1000), [
      { ...emit, anchors: [], tuple: addUntrackedMark(["a!"]) },
      ack,
      { ...emit, anchors: ["2"], tuple: ["b!"] },
    ]);
  });

  it("acks a tick", async () => {
    const side = await FakeWorker.start(idle);
    side.send({ comp: "__system", stream: "__tick", task: -1, tuple: [7], id: "1" });
    assert.deepEqual(await side.listen(1000), [ack]);
  });

  it("acks each tuple if there are no ackers", async () => {
    const side = await FakeWorker.start(idle, withoutAckers);
    side.send(createSentence("1", "a"));
    assert.deepEqual(await side.listen(1000), [ack]);
  });

  it("fails a tracked tuple after three to four message timeouts", async () => {
    const side = await FakeWorker.start(idle, withConf({ "topology.message.timeout.secs": 10 }));
    await side.listen(9000);
    side.send(createSentence("1", "a"));
    assert.deepEqual(await side.listen(30_000), []);
    assert.deepEqual(await side.listen(10_000), [{ command: "fail", id: "1" }]);
  });

  it("keeps a tracked tuple if trees do not time out", async () => {
    const side = await FakeWorker.start(
      idle,
      withConf({ "topology.message.timeout.secs": 1, "topology.enable.message.timeouts": false }),
    );
    side.send(createSentence("1", "a"));
    assert.deepEqual(await side.listen(10_000), []);
  });

  const sentByCalls = {
    "emit ack ack": "emit",
    "emit ack fail": "emit fail",
    "emit fail ack": "emit fail",
    "ack ack": "ack",
    "ack fail": "ack",
  };
  for (const [calls, sent] of Object.entries(sentByCalls)) {
    it(`sends "${sent}" for "${calls}", so the tree ends as in Java`, async () => {
      const side = await FakeWorker.start(
        bolt({
          execute: (tuple, out) => {
            for (const call of calls.split(" ")) {
              if (call === "emit") out.emit(tuple, ["child"]);
              else out[call as "ack" | "fail"](tuple);
            }
          },
        }),
      );
      side.send(createSentence("1", "a"));
      assert.equal((await side.listen(1000)).map(({ command }) => command).join(" "), sent);
    });
  }

  it("signals that the process is alive while it has stopped reading tuples", async () => {
    const side = await FakeWorker.start(bolt({ execute: () => new Promise(() => {}) }));
    side.send(...Array.from({ length: 1000 }, (_, id) => createSentence(String(id), "a")));
    await side.listen(5000);
    assert.deepEqual((await side.listen(1000))[0], { command: "log", msg: "the component is busy", level: 0 });
  });
});
