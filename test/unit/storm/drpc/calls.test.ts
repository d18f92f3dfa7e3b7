/** Tests how a call ends: with its result, with its failure, or with its timeout. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { DRPC } from "../../../../src/storm/drpc/drpc.ts";
import { getOutcome, Harness } from "./harness.ts";

const exclamation = "exclamation";

describe("a DRPC call", () => {
  it("is fetched with Storm's fetchRequest and gets its result", async () => {
    const stage = new Harness();
    await stage.serve();
    const { calls: client } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    const nothing = await stage.finish(topology.fetchRequest({ functionName: exclamation }), "an early fetch");
    assert.deepEqual(nothing, { func_args: "", request_id: "" });
    const call = client.execute({ functionName: exclamation, funcArgs: "hello" });
    await stage.settle();
    const request = await stage.finish(topology.fetchRequest({ functionName: exclamation }), "a fetch");
    assert.equal(request.func_args, "hello");
    assert.match(request.request_id, /^[1-9][0-9]*$/);
    await stage.finish(topology.result({ id: request.request_id, result: "hello!" }), "the result");
    assert.equal(await stage.end(call, "the call"), "hello!");
    await stage.finish(topology.result({ id: request.request_id, result: "late" }), "a second result");
  });

  it("without arguments has empty ones, and may have an empty result", async () => {
    const stage = new Harness();
    await stage.serve();
    const { calls: client } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    const call = client.execute({ functionName: "f" });
    const [request] = await stage.finish(topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }), "fetch");
    assert.equal(request?.func_args, "");
    await stage.finish(topology.result({ id: request?.request_id ?? "" }), "the result");
    assert.equal(await stage.end(call, "the call"), "");
  });

  it("fails with Storm's default message, or with the topology's own", async () => {
    const stage = new Harness();
    await stage.serve();
    const { calls: client } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    const calls = ["a", "b", "c"].map((funcArgs) => client.execute({ functionName: "f", funcArgs }));
    await stage.settle();
    const requests = await stage.finish(topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }), "fetch");
    const [a = "", b = "", c = ""] = requests.map(({ request_id }) => request_id);
    await stage.finish(topology.failRequest({ id: a }), "fail");
    await stage.finish(topology.failRequestV2({ id: b, e: { msg: "no such page" } }), "fail in words");
    const failure = { msg: "broken", type: "INTERNAL_ERROR" } as const;
    await stage.finish(topology.results({ results: [{ request_id: c, failure }] }), "fail in a batch");
    const ends = await stage.finish(Promise.all(calls.map(getOutcome)), "all");
    assert.deepEqual(ends, [
      "FAILED_REQUEST: Request failed",
      "FAILED_REQUEST: no such page",
      "INTERNAL_ERROR: broken",
    ]);
  });

  it("times out after drpc.request.timeout.secs, whether it was fetched or not", async () => {
    const stage = new Harness({ "drpc.request.timeout.secs": 5 });
    await stage.serve();
    const { calls: client } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    const { clock } = stage.clientRuntime;
    const beganMs = clock.monotonicMs();
    const fetched = client.execute({ functionName: "slow", funcArgs: "x" });
    const nobody = client.execute({ functionName: "nobody", funcArgs: "y" });
    const [request] = await stage.finish(
      topology.fetchRequests({ functionName: "slow", max: 1, waitMs: 1000 }),
      "fetch",
    );
    assert.equal(await stage.end(fetched, "the slow one"), "SERVER_TIMEOUT: Timed Out");
    assert.equal(await stage.end(nobody, "the other"), "SERVER_TIMEOUT: Timed Out");
    const tookMs = clock.monotonicMs() - beganMs;
    assert.ok(tookMs >= 5000 && tookMs < 5100, `${tookMs} ms`);
    await stage.finish(topology.result({ id: request?.request_id ?? "", result: "too late" }), "a late result");
    const late = await stage.finish(topology.fetchRequest({ functionName: "nobody" }), "a late fetch");
    assert.equal(late.request_id, "");
  });

  it("is never fetched after its client has disconnected", async () => {
    const stage = new Harness();
    await stage.serve();
    const gone = await stage.connectClient();
    const { calls: stays } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    gone.calls.execute({ functionName: "f", funcArgs: "gone" }).catch(() => {});
    await stage.settle();
    await stage.finish(gone.close(), "one goes");
    await stage.settle();
    const call = stays.execute({ functionName: "f", funcArgs: "stays" });
    const requests = await stage.finish(topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }), "fetch");
    assert.deepEqual(
      requests.map(({ func_args }) => func_args),
      ["stays"],
    );
    await stage.finish(topology.result({ id: requests[0]?.request_id ?? "", result: "ok" }), "the result");
    assert.equal(await stage.end(call, "the call"), "ok");
  });

  it("is refused when too many calls of its function are waiting, and other calls still succeed", async () => {
    const stage = new Harness({ "storm-lab.drpc.function.waiting.max": 2 });
    await stage.serve();
    const { calls: client } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    const waiting = ["1", "2"].map((funcArgs) => client.execute({ functionName: "f", funcArgs }));
    assert.match(await stage.end(client.execute({ functionName: "f" }), "one too many"), /^INTERNAL_ERROR: Too many/);
    waiting.push(client.execute({ functionName: "other", funcArgs: "3" }));
    await stage.settle();
    for (const functionName of ["f", "other"]) {
      const requests = await stage.finish(topology.fetchRequests({ functionName, max: 9, waitMs: 1000 }), "fetch");
      const results = requests.map(({ request_id, func_args: result }) => ({ request_id, result }));
      await stage.finish(topology.results({ results }), "results");
    }
    assert.deepEqual(await stage.finish(Promise.all(waiting), "the others"), ["1", "2", "3"]);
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
    const stage = new Harness();
    const server = await stage.serve();
    const { calls: client } = await stage.connectClient();
    const { calls: topology } = await stage.connectTopology();
    const calls = ["f", "g"].map((functionName) => client.execute({ functionName, funcArgs: "x" }));
    const fetched = await stage.finish(topology.fetchRequests({ functionName: "g", max: 1, waitMs: 9000 }), "a fetch");
    assert.equal(fetched.length, 1);
    const poll = topology.fetchRequests({ functionName: "h", max: 1, waitMs: 9000 });
    await stage.settle();
    const ends = Promise.all(calls.map(getOutcome));
    await stage.finish(server.stop(), "the stop");
    assert.deepEqual(await stage.finish(poll, "the poll"), []);
    const expected = "SERVER_SHUTDOWN: Server Shutting Down";
    assert.deepEqual(await stage.finish(ends, "the calls"), [expected, expected]);
  });
});
