/** Tests how calls are pushed to topologies: many at once, evenly, and to others when a topology is lost. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { getOutcome, Harness } from "./harness.ts";

const functionName = "f";
const waitMs = 30_000;

describe("a topology that polls a DRPC server", () => {
  it("gets simultaneous calls in one response, and no more than it asked for", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const first = topology.fetchRequests({ functionName, max: 3, waitMs });
    await harness.settle();
    const args = ["a", "b", "c", "d"];
    const ends = args.map((funcArgs) => getOutcome(client.execute({ functionName, funcArgs })));
    const pushed = await harness.finish(first, "the first push");
    assert.deepEqual(
      pushed.map(({ func_args }) => func_args),
      ["a", "b", "c"],
    );
    const rest = await harness.finish(topology.fetchRequests({ functionName, max: 3, waitMs }), "the second push");
    assert.deepEqual(
      rest.map(({ func_args }) => func_args),
      ["d"],
    );
    const results = [...pushed, ...rest].map(({ request_id, func_args }) => ({ request_id, result: `${func_args}!` }));
    await harness.finish(topology.results({ results: results.reverse() }), "results in another order");
    assert.deepEqual(await harness.finish(Promise.all(ends), "calls"), ["a!", "b!", "c!", "d!"]);
  });

  it("gets an empty response after its wait time, which the server caps at a minute", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: topology } = await harness.connectTopology();
    const { clock } = harness.clientRuntime;
    const beganMs = clock.monotonicMs();
    assert.deepEqual(
      await harness.finish(topology.fetchRequests({ functionName, max: 1, waitMs: 700 }), "nothing"),
      [],
    );
    assert.ok(clock.monotonicMs() - beganMs >= 700);
    const forever = topology.fetchRequests({ functionName, max: -1, waitMs: 2_000_000_000 });
    assert.deepEqual(await harness.finish(forever, "nothing, later", 62_000), []);
  });

  it("shares calls evenly with other polling topologies", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const topologies = [await harness.connectTopology(), await harness.connectTopology()];
    const polls = topologies.map(({ calls }) => calls.fetchRequests({ functionName, max: 100, waitMs }));
    await harness.settle();
    for (let index = 0; index < 10; index++) client.execute({ functionName, funcArgs: "x" }).catch(() => {});
    const pushed = await harness.finish(Promise.all(polls), "both pushes");
    assert.deepEqual(
      pushed.map(({ length }) => length),
      [5, 5],
    );
  });

  it("has its calls requeued ahead of later ones when it disconnects", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const lost = await harness.connectTopology();
    const ends = ["a", "b"].map((funcArgs) => getOutcome(client.execute({ functionName, funcArgs })));
    await harness.settle();
    await harness.finish(lost.calls.fetchRequests({ functionName, max: 9, waitMs }), "a push");
    ends.push(getOutcome(client.execute({ functionName, funcArgs: "c" })));
    await harness.settle();
    await harness.finish(lost.close(), "it is lost");
    await harness.settle();
    const { calls: other } = await harness.connectTopology();
    const pushed = await harness.finish(other.fetchRequests({ functionName, max: 9, waitMs }), "a push to another");
    assert.deepEqual(
      pushed.map(({ func_args }) => func_args),
      ["a", "b", "c"],
    );
    const results = pushed.map(({ request_id, func_args: result }) => ({ request_id, result }));
    await harness.finish(other.results({ results }), "results");
    assert.deepEqual(await harness.finish(Promise.all(ends), "calls"), ["a", "b", "c"]);
  });

  it("makes a call fail once three spouts have disconnected while holding that call", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const end = getOutcome(client.execute({ functionName, funcArgs: "poison" }));
    for (let attempt = 1; attempt <= 3; attempt++) {
      const topology = await harness.connectTopology();
      const { length } = await harness.finish(topology.calls.fetchRequests({ functionName, max: 9, waitMs }), "a push");
      assert.equal(length, 1);
      await harness.finish(topology.close(), "it is lost");
    }
    assert.match(
      await harness.finish(end, "the call"),
      /^FAILED_REQUEST: Request failed: the worker that fetched it ended 3 times/,
    );
  });

  it("can still deliver a result after its spout disconnects, and the call is not fetched again", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const spout = await harness.connectTopology();
    const { calls: returning } = await harness.connectTopology();
    const end = getOutcome(client.execute({ functionName, funcArgs: "a" }));
    const [request] = await harness.finish(spout.calls.fetchRequests({ functionName, max: 9, waitMs }), "a push");
    const id = request?.request_id ?? "";
    await harness.finish(spout.close(), "the spout is lost");
    await harness.settle();
    await harness.finish(returning.result({ id, result: "from before" }), "its result");
    assert.equal(await harness.finish(end, "the call"), "from before");
    const again = await harness.finish(returning.fetchRequests({ functionName, max: 9, waitMs: 100 }), "nothing left");
    assert.deepEqual(again, []);
  });

  it("does not have its calls requeued on disconnect if it uses Storm's fetchRequest", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const spout = await harness.connectTopology();
    const { calls: returning } = await harness.connectTopology();
    const end = getOutcome(client.execute({ functionName, funcArgs: "a" }));
    await harness.settle();
    const request = await harness.finish(spout.calls.fetchRequest({ functionName }), "a fetch");
    await harness.finish(spout.close(), "the spout goes");
    const nothing = await harness.finish(returning.fetchRequests({ functionName, max: 9, waitMs: 100 }), "nothing");
    assert.deepEqual(nothing, []);
    await harness.finish(returning.result({ id: request.request_id, result: "ok" }), "its result");
    assert.equal(await harness.finish(end, "the call"), "ok");
  });

  it("gets calls with long args in separate responses", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const long = "ü".repeat(200_000);
    const ends = [1, 2, 3].map((number) => getOutcome(client.execute({ functionName, funcArgs: `${number}${long}` })));
    await harness.settle(2000);
    for (let number = 1; number <= 3; number++) {
      const pushed = await harness.finish(topology.fetchRequests({ functionName, max: 9, waitMs }), "a push");
      assert.deepEqual(
        pushed.map(({ func_args }) => func_args === `${number}${long}`),
        [true],
      );
      await harness.finish(topology.result({ id: pushed[0]?.request_id ?? "", result: long }), "the result");
    }
    assert.deepEqual(await harness.finish(Promise.all(ends), "calls"), [long, long, long]);
  });
});
