/** Tests how a call ends: with its result, with its failure, or with its timeout. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { DRPC } from "../../../../src/storm/drpc/drpc.ts";
import { getOutcome, Harness } from "./harness.ts";

const exclamation = "exclamation";

describe("a DRPC call", () => {
  it("is fetched with Storm's fetchRequest and gets its result", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const nothing = await harness.finish(topology.fetchRequest({ functionName: exclamation }), "an early fetch");
    assert.deepEqual(nothing, { func_args: "", request_id: "" });
    const call = client.execute({ functionName: exclamation, funcArgs: "hello" });
    await harness.settle();
    const request = await harness.finish(topology.fetchRequest({ functionName: exclamation }), "a fetch");
    assert.equal(request.func_args, "hello");
    assert.match(request.request_id, /^[1-9][0-9]*$/);
    await harness.finish(topology.result({ id: request.request_id, result: "hello!" }), "the result");
    assert.equal(await harness.end(call, "the call"), "hello!");
    await harness.finish(topology.result({ id: request.request_id, result: "late" }), "a second result");
  });

  it("may omit its arguments, and may have an empty result", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const call = client.execute({ functionName: "f" });
    const [request] = await harness.finish(
      topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }),
      "fetch",
    );
    assert.equal(request?.func_args, "");
    await harness.finish(topology.result({ id: request?.request_id ?? "" }), "the result");
    assert.equal(await harness.end(call, "the call"), "");
  });

  it("fails with Storm's default message, or with the topology's own", async () => {
    const harness = new Harness();
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const calls = ["a", "b", "c"].map((funcArgs) => client.execute({ functionName: "f", funcArgs }));
    await harness.settle();
    const requests = await harness.finish(topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }), "fetch");
    const [a = "", b = "", c = ""] = requests.map(({ request_id }) => request_id);
    await harness.finish(topology.failRequest({ id: a }), "fail");
    await harness.finish(topology.failRequestV2({ id: b, e: { msg: "no such page" } }), "fail in words");
    const failure = { msg: "broken", type: "INTERNAL_ERROR" } as const;
    await harness.finish(topology.results({ results: [{ request_id: c, failure }] }), "fail in a batch");
    const ends = await harness.finish(Promise.all(calls.map(getOutcome)), "all");
    assert.deepEqual(ends, [
      "FAILED_REQUEST: Request failed",
      "FAILED_REQUEST: no such page",
      "INTERNAL_ERROR: broken",
    ]);
  });

  it("times out after drpc.request.timeout.secs, whether it was fetched or not", async () => {
    const harness = new Harness({ "drpc.request.timeout.secs": 5 });
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const { clock } = harness.clientRuntime;
    const beganMs = clock.monotonicMs();
    const fetched = client.execute({ functionName: "slow", funcArgs: "x" });
    const nobody = client.execute({ functionName: "nobody", funcArgs: "y" });
    const [request] = await harness.finish(
      topology.fetchRequests({ functionName: "slow", max: 1, waitMs: 1000 }),
      "fetch",
    );
    assert.equal(await harness.end(fetched, "the slow one"), "SERVER_TIMEOUT: Timed Out");
    assert.equal(await harness.end(nobody, "the other"), "SERVER_TIMEOUT: Timed Out");
    const tookMs = clock.monotonicMs() - beganMs;
    assert.ok(tookMs >= 5000 && tookMs < 5100, `${tookMs} ms`);
    await harness.finish(topology.result({ id: request?.request_id ?? "", result: "too late" }), "a late result");
    const late = await harness.finish(topology.fetchRequest({ functionName: "nobody" }), "a late fetch");
    assert.equal(late.request_id, "");
  });

  it("is never fetched after its client has disconnected", async () => {
    const harness = new Harness();
    await harness.serve();
    const gone = await harness.connectClient();
    const { calls: stays } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    gone.calls.execute({ functionName: "f", funcArgs: "gone" }).catch(() => {});
    await harness.settle();
    await harness.finish(gone.close(), "one goes");
    await harness.settle();
    const call = stays.execute({ functionName: "f", funcArgs: "stays" });
    const requests = await harness.finish(topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }), "fetch");
    assert.deepEqual(
      requests.map(({ func_args }) => func_args),
      ["stays"],
    );
    await harness.finish(topology.result({ id: requests[0]?.request_id ?? "", result: "ok" }), "the result");
    assert.equal(await harness.end(call, "the call"), "ok");
  });

  it("is refused when too many calls of its function are waiting, and other calls still succeed", async () => {
    const harness = new Harness({ "storm-lab.drpc.function.waiting.max": 2 });
    await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const waiting = ["1", "2"].map((funcArgs) => client.execute({ functionName: "f", funcArgs }));
    assert.match(await harness.end(client.execute({ functionName: "f" }), "one too many"), /^INTERNAL_ERROR: Too many/);
    waiting.push(client.execute({ functionName: "other", funcArgs: "3" }));
    await harness.settle();
    for (const functionName of ["f", "other"]) {
      const requests = await harness.finish(topology.fetchRequests({ functionName, max: 9, waitMs: 1000 }), "fetch");
      const results = requests.map(({ request_id, func_args: result }) => ({ request_id, result }));
      await harness.finish(topology.results({ results }), "results");
    }
    assert.deepEqual(await harness.finish(Promise.all(waiting), "the others"), ["1", "2", "3"]);
  });

  it("leaks no entry for its function, whether it succeeds, fails or is withdrawn", () => {
    const { serverRuntime } = new Harness();
    const limits = { requestTimeoutMs: 1000, functionWaitingMax: 9, heldCharactersMax: 99 };
    const drpc = new DRPC(serverRuntime, limits);
    const waiting = { onResult: () => undefined, onFailure: () => undefined };
    const [a, b, c] = ["a", "b", "c"].map((name) => drpc.execute(name, "x", waiting));
    assert.equal(drpc.functionCount, 3);
    drpc.result(a?.id ?? "", "done");
    drpc.fail(b?.id ?? "", null);
    if (c != null) drpc.cancel(c);
    drpc.fetch("d");
    assert.equal(drpc.functionCount, 0);
    drpc.close();
  });
});

describe("a DRPC server that stops", () => {
  it("fails waiting calls with SERVER_SHUTDOWN, and ends long polls with an empty list", async () => {
    const harness = new Harness();
    const server = await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const calls = ["f", "g"].map((functionName) => client.execute({ functionName, funcArgs: "x" }));
    const fetched = await harness.finish(
      topology.fetchRequests({ functionName: "g", max: 1, waitMs: 9000 }),
      "a fetch",
    );
    assert.equal(fetched.length, 1);
    const poll = topology.fetchRequests({ functionName: "h", max: 1, waitMs: 9000 });
    await harness.settle();
    const ends = Promise.all(calls.map(getOutcome));
    await harness.finish(server.stop(), "the stop");
    assert.deepEqual(await harness.finish(poll, "the poll"), []);
    const expected = "SERVER_SHUTDOWN: Server Shutting Down";
    assert.deepEqual(await harness.finish(ends, "the calls"), [expected, expected]);
  });
});
