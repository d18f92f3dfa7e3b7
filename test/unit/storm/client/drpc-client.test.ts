/** Tests DRPCClient: which server it calls, and how a call ends if no server answers. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { connectThrift } from "../../../../src/network/rpc/index.ts";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { DistributedRPCInvocations, DRPCExecutionException } from "../../../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { withFunction } from "../../../../src/storm/client/drpc-errors.ts";
import { DRPCClient } from "../../../../src/storm/client/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { startDRPC } from "../../../../src/storm/drpc/index.ts";

const functionName = "f";
const hosts = ["drpc-1", "drpc-2", "drpc-3"];

class Harness {
  readonly world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  readonly runtime: Runtime = this.world.start({ host: "client" }).runtime;

  async serve(host: string, conf = {}): Promise<SimulatedProcess> {
    const process = this.world.start({ host });
    await this.finish(startDRPC({ runtime: process.runtime, conf: new StormConf(conf) }), "a server");
    return process;
  }

  /** Responds to every call on this server with the server's host name. */
  async serveWith(host: string): Promise<void> {
    const { runtime } = this.world.start({ host: `topology-of-${host}` });
    const service = DistributedRPCInvocations;
    const { calls } = await this.finish(connectThrift({ runtime, host, port: 3773, service }), "a topology");
    const loop = async (): Promise<void> => {
      for (;;) {
        const requests = await calls.fetchRequests({ functionName, max: 9, waitMs: 60_000 });
        const results = requests.map(({ request_id, func_args }) => ({
          request_id,
          result: `${func_args} of ${host}`,
        }));
        if (results.length > 0) await calls.results({ results });
      }
    };
    loop().catch(() => {});
  }

  finish<T>(promise: Promise<T>, what: string): Promise<T> {
    return this.world.finish(promise, { what, deadlineMs: 60_000 });
  }

  catchFailure(promise: Promise<string>, what: string): Promise<StormLabError> {
    const failed = promise.then(
      (result) => assert.fail(`${what} was answered: ${result}`),
      (error: unknown) => error as StormLabError,
    );
    return this.finish(failed, what);
  }
}

describe("DRPCClient", () => {
  it("calls another server when one is down", async () => {
    const harness = new Harness();
    await harness.serve("drpc-2");
    await harness.serveWith("drpc-2");
    for (let attempt = 0; attempt < 5; attempt++) {
      const client = new DRPCClient(hosts, 3772, { runtime: harness.runtime });
      assert.equal(await harness.finish(client.execute(functionName, "a"), "a call"), "a of drpc-2");
      await harness.finish(client.close(), "the end");
    }
  });

  it("retries all pending calls on another server when its server is killed", async () => {
    const harness = new Harness();
    const first = await harness.serve("drpc-1");
    const client = new DRPCClient(["drpc-1", "drpc-2"], 3772, { runtime: harness.runtime });
    const calls = ["a", "b", "c"].map((args) => client.execute(functionName, args));
    await harness.serve("drpc-2");
    await harness.serveWith("drpc-2");
    harness.world.kill(first.pid);
    const results = await harness.finish(Promise.all(calls), "all calls");
    assert.deepEqual(results, ["a of drpc-2", "b of drpc-2", "c of drpc-2"]);
  });

  it("reconnects to its only server after a restart", async () => {
    const harness = new Harness();
    const server = await harness.serve("drpc-1");
    await harness.serveWith("drpc-1");
    const client = new DRPCClient("drpc-1", 3772, { runtime: harness.runtime });
    assert.equal(await harness.finish(client.execute(functionName, "a"), "a call"), "a of drpc-1");
    harness.world.kill(server.pid);
    await harness.serve("drpc-1");
    await harness.serveWith("drpc-1");
    assert.equal(await harness.finish(client.execute(functionName, "b"), "a second call"), "b of drpc-1");
  });

  it("opens one connection when concurrent calls reconnect, and closes it", async () => {
    const harness = new Harness();
    const server = await harness.serve("drpc-1");
    await harness.serveWith("drpc-1");
    let connects = 0;
    const { net } = harness.runtime;
    const connect: typeof net.connect = (options) => {
      connects++;
      return net.connect(options);
    };
    const client = new DRPCClient("drpc-1", 3772, { runtime: { ...harness.runtime, net: { ...net, connect } } });
    await harness.finish(client.execute(functionName, "warm"), "a call");
    harness.world.kill(server.pid);
    await harness.serve("drpc-1");
    await harness.serveWith("drpc-1");
    await harness.finish(Promise.all(["a", "b", "c"].map((args) => client.execute(functionName, args))), "the calls");
    assert.equal(connects, 2);
    await harness.finish(client.close(), "the end");
  });

  it("refuses an argument one byte above the server's limit, without disturbing other calls", async () => {
    const harness = new Harness();
    await harness.serve("drpc-1", { "drpc.max_buffer_size": 5000 });
    const client = new DRPCClient("drpc-1", 3772, { runtime: harness.runtime });
    const other = client.execute(functionName, "other");
    const error = await harness.catchFailure(client.execute(functionName, "é".repeat(2483)), "a large call");
    assert.equal(error.code, "SL-DRPC-TOO-LARGE");
    assert.match(error.message, /4966 bytes, but drpc.max_buffer_size is 5000/);
    const largest = client.execute("unserved", "x".repeat(4958), { timeoutMs: 1000 });
    assert.equal((await harness.catchFailure(largest, "a call that just fits")).code, "SL-DRPC-DEADLINE");
    await harness.serveWith("drpc-1");
    assert.equal(await harness.finish(other, "the other call"), "other of drpc-1");
  });

  it("names every server in its error when none responds", async () => {
    const harness = new Harness();
    const client = new DRPCClient(hosts, 3772, { runtime: harness.runtime });
    const error = await harness.catchFailure(client.execute(functionName, "a"), "the call");
    assert.equal(error.code, "SL-DRPC-NO-SERVER");
    for (const host of hosts) assert.ok(error.message.includes(`${host}:3772`), error.message);
  });

  it("rejects a call on timeout, on abort, and when the client is closed", async () => {
    const harness = new Harness();
    await harness.serve("drpc-1");
    const { runtime } = harness;
    const client = new DRPCClient("drpc-1", 3772, { runtime });
    const late = await harness.catchFailure(client.execute(functionName, "a", { timeoutMs: 1500 }), "a slow call");
    assert.equal(late.code, "SL-DRPC-DEADLINE");
    const control = new AbortController();
    const given = client.execute(functionName, "a", { signal: control.signal });
    runtime.timers.after(100, () => control.abort());
    assert.equal((await harness.catchFailure(given, "a call that is given up")).code, "SL-RPC-ABORTED");
    const cut = client.execute(functionName, "a");
    runtime.timers.after(100, () => void client.close());
    assert.equal((await harness.catchFailure(cut, "a call of a closed client")).code, "SL-RPC-LOST");
  });

  it("does not retry a call that the topology failed", async () => {
    const harness = new Harness();
    await harness.serve("drpc-1");
    const { runtime } = harness;
    const topology = connectThrift({ runtime, host: "drpc-1", port: 3773, service: DistributedRPCInvocations });
    const { calls } = await harness.finish(topology, "a topology");
    const client = new DRPCClient("drpc-1", 3772, { runtime });
    const failing = harness
      .catchFailure(client.execute(functionName, "a"), "the call")
      .catch((error: unknown) => error);
    const fail = async (): Promise<void> => {
      const [request] = await calls.fetchRequests({ functionName, max: 1, waitMs: 9000 });
      await calls.failRequest({ id: request?.request_id ?? "" });
    };
    void fail();
    const error = await failing;
    assert.ok(DRPCExecutionException.is(error), String(error));
    assert.deepEqual(error.value, { msg: "Request failed", type: "FAILED_REQUEST" });
  });
});

it("a failure that names its own cause is not also blamed on a bolt", () => {
  const explain = (msg: string, type: "FAILED_REQUEST" | "INTERNAL_ERROR") =>
    (withFunction("f", DRPCExecutionException.error({ msg, type })) as StormLabError).why;
  assert.equal(explain("Request failed: the worker ended", "FAILED_REQUEST"), explain("no", "INTERNAL_ERROR"));
  assert.notEqual(explain("Request failed", "FAILED_REQUEST"), explain("no", "INTERNAL_ERROR"));
});
