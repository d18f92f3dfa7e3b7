import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { loadMsgpackCodec } from "../../../../../src/platform/wire/multilang/index.ts";
import { FailedException, type TopologyContext, type Tuple } from "../../../../../src/storm/topology/index.ts";
import { basicBolt, bolt } from "../../../../kit/scripted-components.ts";
import { createSentence, FakeWorker, splitHandshake, withConf } from "./fake-worker.ts";

const splitting = bolt({
  execute: (tuple, out) => {
    for (const word of tuple.getStringByField("sentence").split(" ")) out.emit(tuple, [word]);
    out.ack(tuple);
  },
});

const createEmit = (id: string, word: string) => ({
  command: "emit",
  need_task_ids: false,
  anchors: [id],
  tuple: [word],
});

describe("a bolt in its own process", () => {
  it("sends its anchored emits and its acks, those of one turn in one write", async () => {
    const side = await FakeWorker.start(splitting);
    side.send(createSentence("-12", "say hello"), createSentence("34", "über"));
    assert.deepEqual(await side.waitForMessages(5), [
      createEmit("-12", "say"),
      createEmit("-12", "hello"),
      { command: "ack", id: "-12" },
      createEmit("34", "über"),
      { command: "ack", id: "34" },
    ]);
    assert.equal(side.writes, 1);
    assert.equal(await side.end(), 0);
  });

  it("omits anchors that it has already acked, because Storm would kill the worker", async () => {
    const side = await FakeWorker.start(
      bolt({
        execute: (tuple, out) => {
          out.ack(tuple);
          out.emit(tuple, ["late"]);
        },
      }),
    );
    side.send(createSentence("1", "a"));
    assert.deepEqual(await side.waitForMessages(2), [
      { command: "ack", id: "1" },
      { ...createEmit("1", "late"), anchors: [] },
    ]);
    assert.equal(await side.end(), 0);
  });

  it("reports its metrics and published values, as in a storm-lab worker", async () => {
    const side = await FakeWorker.start(
      bolt({
        prepare: (_conf, context) => context.publish("words", 3),
        execute: (tuple, out) => {
          out.emit(tuple, ["one"]);
          out.ack(tuple);
        },
      }),
    );
    side.send(createSentence("1", "a"), createSentence("2", "b"));
    await side.waitForMessages(4);
    const [task] = side.component?.metrics() ?? [];
    assert.deepEqual(
      [task?.executed, task?.acked, task?.emitted, task?.emittedByStream],
      [2, 2, 2, { default: 2, longest: 0 }],
    );
    assert.deepEqual(side.component?.results(), new Map([["words", [3]]]));
  });

  it("uses MessagePack when its worker does", async () => {
    const side = await FakeWorker.start(splitting, splitHandshake, await loadMsgpackCodec());
    side.send(createSentence("1", "say"));
    const [emit, ack] = await side.waitForMessages(2);
    assert.deepEqual([emit?.tuple, ack], [["say"], { command: "ack", id: "1" }]);
  });

  it("answers heartbeats, even while it is busy, and gets ticks as tuples", async () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const side = await FakeWorker.start(
      bolt({
        execute: async (tuple, out) => {
          if (tuple.getSourceStreamId() === "__tick") out.emit([tuple.getNumberByField("rate_secs")]);
          else await promise;
          out.ack(tuple);
        },
      }),
    );
    const system = { comp: "__system", stream: "__tick", task: -1, tuple: [7], id: "2" };
    side.send(createSentence("1", "a"), system, { comp: null, stream: "__heartbeat", task: -1, tuple: [], id: "" });
    assert.deepEqual(await side.waitForMessages(1), [{ command: "sync" }]);
    resolve();
    assert.deepEqual((await side.waitForMessages(4)).slice(1), [
      { command: "ack", id: "1" },
      { command: "emit", need_task_ids: false, anchors: [], tuple: [7] },
      { command: "ack", id: "2" },
    ]);
  });

  it("fails the input of a basic bolt for a FailedException, and acks it otherwise", async () => {
    const side = await FakeWorker.start(
      basicBolt({
        execute: (tuple, out) => {
          if (tuple.getString(0) === "bad") throw new FailedException("no");
          out.emit([tuple.getString(0)]);
        },
      }),
    );
    side.send(createSentence("1", "bad"), createSentence("2", "good"));
    assert.deepEqual(await side.waitForMessages(3), [
      { command: "fail", id: "1" },
      createEmit("2", "good"),
      { command: "ack", id: "2" },
    ]);
  });

  it("takes as many tuples at a time as the conf allows", async () => {
    const waiting: Array<() => void> = [];
    const script = { execute: () => new Promise<void>((resolve) => waiting.push(resolve)) };
    const side = await FakeWorker.start(bolt(script), withConf({ "storm-lab.task.execute.max.in.flight": 3 }));
    side.send(...Array.from({ length: 900 }, (_, index) => createSentence(`${index}`, "a")));
    await side.waitUntil(() => waiting.length === 3, "three executions");
    for (let done = 0; done < 900; done++) {
      await side.waitUntil(() => waiting.length > done, "the next execution");
      assert.ok(waiting.length <= done + 3);
      waiting[done]?.();
    }
  });

  it("sends direct emits to subscribed tasks, and exits with an error for any other task", async () => {
    const side = await FakeWorker.start(
      bolt({
        execute: (tuple, out, context) => {
          const [task = 0] = context.getComponentTasks("longest");
          out.emitDirect(task, "longest", tuple, ["a"]);
          out.emitDirect(2, "longest", ["b"]);
        },
      }),
    );
    side.send(createSentence("1", "a"));
    const [emit, error] = await side.waitForMessages(2);
    assert.deepEqual(emit, {
      ...{ command: "emit", need_task_ids: false, stream: "longest" },
      ...{ task: 2 ** 32 + 4, anchors: ["1"], tuple: ["a"] },
    });
    assert.match(String(error?.msg), /cannot send to task 2/);
    assert.equal(await side.exitCode(), 11);
  });

  it("continues after reportError, and sends the error and exits when the component throws", async () => {
    const side = await FakeWorker.start(
      bolt({
        execute: (tuple, out) => {
          out.reportError(new Error("odd"));
          out.ack(tuple);
          throw new TypeError("broken");
        },
      }),
    );
    side.send(createSentence("1", "a"), createSentence("2", "b"));
    assert.deepEqual(await side.waitForMessages(3), [
      { command: "error", msg: 'component "split" (task 8) reported Error: odd' },
      { command: "ack", id: "1" },
      { command: "error", msg: 'component "split" (task 8) threw TypeError: broken' },
    ]);
    assert.equal(await side.exitCode(), 11);
    assert.equal(side.received.length, 3);
  });

  it("cleans up when the worker has ended", async () => {
    let isClean = false;
    const cleanup = () => {
      isClean = true;
    };
    const side = await FakeWorker.start(bolt({ execute: () => {}, cleanup }));
    assert.equal(await side.end(), 0);
    assert.ok(isClean);
  });

  it("answers heartbeats and exits even when prepare never finishes", async () => {
    const never = new Promise<void>(() => {});
    const side = await FakeWorker.start(bolt({ prepare: () => never, execute: () => {}, cleanup: () => never }));
    side.send({ comp: null, stream: "__heartbeat", task: -1, tuple: [], id: "" });
    assert.deepEqual(await side.waitForMessages(1), [{ command: "sync" }]);
    assert.equal(await side.end(), 0);
  });
});

describe("the context of a component in its own process", () => {
  it("throws a specific error for data that multilang lacks, such as target tasks or the worker's port", async () => {
    const responses: string[] = [];
    const probe = (question: () => unknown): void => {
      try {
        responses.push(String(question()));
      } catch (error) {
        responses.push((error as Error).message);
      }
    };
    const side = await FakeWorker.start(
      bolt({
        execute: (tuple: Tuple, out, context) => {
          const tasks = out.emit(tuple, ["a"]);
          probe(() => tasks.length);
          probe(() => [...tasks]);
          probe(() => context.thisWorkerTasks);
          probe(() => context.thisWorkerPort);
          probe(() => context.getComponentStreams("count"));
          probe(() => context.getSources("count"));
          probe(() => tuple.getMessageId());
          probe(() => context.getComponentTasks("nobody"));
          out.resetTimeout(tuple);
          out.resetTimeout(tuple);
          out.ack(tuple);
        },
      }),
    );
    side.send(createSentence("1", "a"));
    const [, warning, ack] = await side.waitForMessages(3);
    assert.deepEqual(responses, [
      'component "split" asked which tasks its tuple was sent to',
      'component "split" asked which tasks its tuple was sent to',
      'component "split" asked for the other tasks in its worker',
      `component "split" asked for its worker's port`,
      'component "split" asked for the streams of "count"',
      'component "split" asked for the sources of "count"',
      "a bolt requested the ids of the tuple trees that a tuple belongs to",
      'component "split" looked up component "nobody", which does not exist',
    ]);
    assert.equal(warning?.level, 3);
    assert.match(String(warning?.msg), /topology\.message\.timeout\.secs/);
    assert.deepEqual(ack, { command: "ack", id: "1" });
  });

  it("provides the ids, tasks, streams and groupings from Apache Storm's handshake", async () => {
    let received: unknown;
    const prepare = (_out: unknown, context: TopologyContext) => {
      received = {
        ids: [context.topologyId, context.topologyName, context.thisComponentId, context.thisTaskId],
        components: context.getComponentIds(),
        index: context.thisTaskIndex,
        tasks: context.getComponentTasks("longest"),
        streams: [context.getComponentStreams("split"), context.getComponentStreams("sentences")],
        fields: context.getComponentOutputFields("sentences", "told").names,
        sources: context.getSources("split").get("sentences")?.get("default"),
        targets: context.getTargets("split").get("default")?.get("count"),
      };
    };
    const side = await FakeWorker.start(bolt({ prepare, execute: () => {} }), splitHandshake);
    await side.waitUntil(() => received !== undefined, "prepare");
    assert.deepEqual(received, {
      ids: ["wc-1-1797838941", "wc", "split", 8],
      components: ["count", "longest", "sentences", "split"],
      index: 0,
      tasks: [4, 5],
      streams: [
        ["default", "longest"],
        ["default", "told"],
      ],
      fields: ["what", "id"],
      sources: { type: "shuffle" },
      targets: { type: "fields", fields: ["word"] },
    });
  });

  it("passes a tuple's target tasks to hooks once the worker has returned them", async () => {
    const received: unknown[] = [];
    const side = await FakeWorker.start(
      bolt({
        prepare: (_out, context) =>
          context.addTaskHook({
            emit: ({ values, outTasks }) => received.push([values, outTasks]),
            boltAck: ({ tuple, ackingTaskId }) => received.push([tuple.getString(0), ackingTaskId]),
          }),
        execute: (tuple, out) => {
          out.emit(tuple, ["a"]);
          out.emit(tuple, ["b"]);
          out.ack(tuple);
        },
      }),
    );
    side.send(createSentence("1", "ab"));
    assert.equal((await side.waitForMessages(3))[0]?.need_task_ids, true);
    side.send([2], [3]);
    await side.waitUntil(() => received.length === 3, "the hooks");
    assert.deepEqual(received, [
      ["ab", 8],
      [["a"], [2]],
      [["b"], [3]],
    ]);
  });
});
