/** Tests the outcomes of a call: a response, a declared exception, or an error that describes the failure. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import {
  AuthorizationException,
  DistributedRPC,
  DRPCExecutionException,
  isApplicationError,
  LogConfig,
  Nimbus,
  type NimbusSummary,
  NotAliveException,
} from "../../../../src/platform/wire/thrift/index.ts";
import { Harness } from "./harness.ts";

const leader: NimbusSummary = { host: "n", port: 6627, uptime_secs: 1, isLeader: true, version: "2.8.8", tlsPort: 0 };

describe("an RPC call", () => {
  it("transfers arguments, options and results", async () => {
    const killed: unknown[] = [];
    const harness = new Harness({
      service: Nimbus,
      handlers: {
        getLeader: () => leader,
        isTopologyNameAllowed: async ({ name }) => name !== "taken",
        killTopologyWithOpts: (args) => void killed.push(args),
        downloadChunk: ({ id }) => Buffer.from(id),
        getTopologySummaries: () => [],
      },
    });
    await harness.serve();
    const { calls } = await harness.connect();
    assert.deepEqual(await harness.finish(calls.getLeader(), "leader"), leader);
    assert.equal(await harness.finish(calls.isTopologyNameAllowed({ name: "taken" }), "name"), false);
    const options = { name: "wc", options: { wait_secs: 30 } };
    assert.equal(await harness.finish(calls.killTopologyWithOpts(options), "kill"), undefined);
    assert.deepEqual(killed, [options]);
    assert.deepEqual(await harness.finish(calls.downloadChunk({ id: "ab" }), "chunk"), new Uint8Array([97, 98]));
    assert.deepEqual(await harness.finish(calls.getTopologySummaries(), "list"), []);
  });

  it("throws a declared exception with its type and fields", async () => {
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: ({ functionName }) => {
          if (functionName === "secret") throw AuthorizationException.error({ msg: "not yours" });
          throw DRPCExecutionException.error({ msg: "too late", type: "SERVER_TIMEOUT" });
        },
      },
    });
    await harness.serve();
    const { calls } = await harness.connect();
    const late = await harness.catchError(calls.execute({ functionName: "f", funcArgs: "" }), "execute");
    assert.ok(DRPCExecutionException.is(late));
    assert.deepEqual(late.value, { msg: "too late", type: "SERVER_TIMEOUT" });
    const refused = await harness.catchError(calls.execute({ functionName: "secret" }), "execute");
    assert.ok(AuthorizationException.is(refused) && !DRPCExecutionException.is(refused));
    assert.equal(refused.code, "SL-STORM-AUTHORIZATION");
  });

  it("that fails on the server gets a Thrift application error, and the connection stays open", async () => {
    const harness = new Harness({
      service: Nimbus,
      handlers: {
        getLeader: () => ({ ...leader, port: 0.5 }),
        getLogConfig: ({ name }) => (name === "none" ? null : { named_logger_level: new Map() }),
        activate: async () => {
          throw new TypeError("a bug");
        },
        // The method getNimbusConf declares no NotAliveException.
        getNimbusConf: () => {
          throw NotAliveException.error({ msg: "x" });
        },
      },
    });
    await harness.serve();
    const { calls } = await harness.connect();
    const kinds = [];
    for (const call of [
      calls.getLeader(),
      calls.getLogConfig({ name: "none" }),
      calls.activate({ name: "wc" }),
      calls.getNimbusConf(),
      calls.deactivate({ name: "wc" }),
    ]) {
      const error = await harness.catchError(call, "a refusal");
      kinds.push(isApplicationError(error) ? error.kind : error);
    }
    assert.deepEqual(kinds, ["INTERNAL_ERROR", "MISSING_RESULT", "INTERNAL_ERROR", "INTERNAL_ERROR", "UNKNOWN_METHOD"]);
    const bug = (await harness.catchError(calls.activate({ name: "wc" }), "a bug")) as StormLabError;
    assert.match(bug.message, /Internal error processing activate: a bug/);
    assert.ok(harness.log.some(({ level, message }) => level === "error" && message.includes("activate")));
    assert.deepEqual(await harness.finish(calls.getLogConfig({ name: "x" }), "config"), {
      named_logger_level: new Map(),
    });
    assert.deepEqual(LogConfig.decode(LogConfig.encode({})), {});
  });

  it("with invalid arguments is not sent, and the connection stays open", async () => {
    const harness = new Harness({ service: Nimbus, handlers: { isTopologyNameAllowed: () => true } });
    await harness.serve();
    const { calls } = await harness.connect();
    const refused = calls.isTopologyNameAllowed({ name: 7 as unknown as string });
    const sent = calls.isTopologyNameAllowed({ name: "7" });
    assert.equal(((await harness.catchError(refused, "no string")) as StormLabError).code, "SL-THRIFT-VALUE");
    assert.equal(await harness.finish(sent, "a string"), true);
  });
});

describe("concurrent calls", () => {
  it("resolve in the order of completion, each with its own response", async () => {
    const waiting = new Map<string, (answer: string) => void>();
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: ({ funcArgs = "" }) =>
          new Promise((resolve) => {
            waiting.set(funcArgs, resolve);
          }),
      },
    });
    await harness.serve();
    const client = await harness.connect();
    const done: string[] = [];
    const calls = Array.from({ length: 1000 }, async (_, index) => {
      const answer = await client.calls.execute({ functionName: "f", funcArgs: String(index) });
      assert.equal(answer, `${index}!`);
      done.push(answer);
    });
    await harness.waitUntil(() => waiting.size === 1000, "all calls are there");
    const backwards = [...waiting].reverse();
    for (const [index, resolve] of backwards) resolve(`${index}!`);
    await harness.finish(Promise.all(calls), "all answers");
    assert.deepEqual(
      done,
      backwards.map(([index]) => `${index}!`),
    );
    assert.equal(client.waitingCount, 0);
  });

  it("are rejected with SL-RPC-BUSY beyond the connection's limit", async () => {
    const harness = new Harness({
      service: DistributedRPC,
      handlers: { execute: () => new Promise<string>(() => {}) },
    });
    await harness.serve();
    const { calls } = await harness.connect({ callsMax: 2 });
    for (let count = 0; count < 2; count++) calls.execute({ functionName: "f" }).catch(() => {});
    const error = await harness.catchError(calls.execute({ functionName: "f" }), "the third");
    assert.equal((error as StormLabError).code, "SL-RPC-BUSY");
  });
});

describe("a call without a response", () => {
  const createSilentHarness = () =>
    new Harness({
      service: DistributedRPC,
      handlers: {
        execute: ({ functionName }) => (functionName === "quick" ? "now" : new Promise<string>(() => {})),
      },
    });

  it("rejects at its timeout, and a late response is dropped", async () => {
    let answer: ((answer: string) => void) | undefined;
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: ({ funcArgs }) =>
          funcArgs === "quick"
            ? "now"
            : new Promise((resolve) => {
                answer = resolve;
              }),
      },
    });
    await harness.serve();
    const client = await harness.connect({ timeoutMs: 5000 });
    const beganMs = harness.world.nowMs;
    const long = client.calls.execute({ functionName: "f" }, { timeoutMs: 20_000 });
    const error = await harness.catchError(client.calls.execute({ functionName: "g" }), "the deadline");
    assert.equal((error as StormLabError).code, "SL-RPC-DEADLINE");
    assert.ok(harness.world.nowMs - beganMs >= 5000 && harness.world.nowMs - beganMs < 5010);
    answer?.("late");
    assert.equal(
      await harness.finish(client.calls.execute({ functionName: "f", funcArgs: "quick" }), "the next"),
      "now",
    );
    const later = await harness.catchError(long, "the longer deadline");
    assert.equal((later as StormLabError).code, "SL-RPC-DEADLINE");
    assert.ok(harness.world.nowMs - beganMs >= 20_000 && harness.world.nowMs - beganMs < 20_010);
  });

  it("rejects when its signal is aborted", async () => {
    const harness = createSilentHarness();
    await harness.serve();
    const { calls } = await harness.connect();
    const control = new AbortController();
    const call = calls.execute({ functionName: "f" }, { signal: control.signal });
    await harness.world.run({ forMs: 10 });
    control.abort();
    assert.equal(((await harness.catchError(call, "given up")) as StormLabError).code, "SL-RPC-ABORTED");
    const next = calls.execute({ functionName: "f" }, { signal: control.signal });
    assert.equal(((await harness.catchError(next, "not even sent")) as StormLabError).code, "SL-RPC-ABORTED");
    assert.equal(await harness.finish(calls.execute({ functionName: "quick" }), "the connection lives"), "now");
  });

  it("rejects with SL-RPC-LOST when the connection is lost, as do later calls", async () => {
    const harness = createSilentHarness();
    await harness.serve();
    const client = await harness.connect();
    const call = client.calls.execute({ functionName: "f" });
    await harness.world.run({ forMs: 10 });
    harness.world.kill(harness.serverProcess.pid);
    const error = (await harness.catchError(call, "lost")) as StormLabError;
    assert.equal(error.code, "SL-RPC-LOST");
    assert.ok(!DRPCExecutionException.is(error));
    assert.match(error.message, /before execute returned/);
    await harness.finish(client.closed, "the client knows");
    assert.equal(client.isOpen, false);
    const next = (await harness.catchError(client.calls.execute({ functionName: "f" }), "the next")) as StormLabError;
    assert.equal(next.code, "SL-RPC-LOST");
    const again = (await harness.catchError(harness.startConnecting(), "nobody listens")) as StormLabError;
    assert.equal(again.code, "SL-RPC-UNREACHABLE");
  });

  it("rejects when its client is closed, by its owner or by its signal", async () => {
    const harness = createSilentHarness();
    await harness.serve();
    const control = new AbortController();
    for (const close of ["close", "signal"]) {
      const client = await harness.connect({ signal: control.signal });
      const call = client.calls.execute({ functionName: "f" });
      if (close === "close") void client.close();
      else control.abort();
      assert.equal(((await harness.catchError(call, close)) as StormLabError).code, "SL-RPC-LOST");
      await harness.finish(client.closed, "closed");
    }
    const late = await harness.catchError(harness.startConnecting({ signal: control.signal }), "too late");
    assert.equal((late as StormLabError).code, "SL-RPC-ABORTED");
  });
});

describe("a handler", () => {
  it("is notified once when its client disconnects before the response", async () => {
    const gone: string[] = [];
    const answers = new Map<string, (answer: string) => void>();
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: ({ functionName }, call) => {
          call.onClientGone(() => gone.push(functionName));
          call.connection.onGone(() => gone.push(`the connection of ${functionName}`));
          return new Promise((resolve) => {
            answers.set(functionName, (answer) => {
              if (call.connection.isOver) call.onClientGone(() => gone.push(`${functionName} again`));
              resolve(answer);
            });
          });
        },
      },
    });
    const server = await harness.serve();
    const stays = await harness.connect();
    const leaves = await harness.connect();
    const answered = stays.calls.execute({ functionName: "stays" });
    leaves.calls.execute({ functionName: "leaves" }).catch(() => {});
    await harness.waitUntil(() => answers.size === 2, "both wait");
    assert.equal(server.connectionCount, 2);
    await harness.finish(leaves.close(), "one leaves");
    await harness.waitUntil(() => gone.length > 0, "its handler is told");
    answers.get("leaves")?.("to nobody");
    answers.get("stays")?.("here");
    assert.equal(await harness.finish(answered, "the other"), "here");
    await harness.finish(stays.close(), "the other leaves");
    await harness.waitUntil(() => server.connectionCount === 0, "nobody is left");
    // `stays` itself is not listed, because that call was answered before its connection closed.
    assert.deepEqual(gone, ["leaves", "the connection of leaves", "leaves again", "the connection of stays"]);
  });

  it("may be a method of an object", async () => {
    class Functions {
      readonly greeting = "hello ";
      execute({ funcArgs }: { readonly funcArgs?: string | undefined }): string {
        return this.greeting + funcArgs;
      }
    }
    const harness = new Harness({ service: DistributedRPC, handlers: new Functions() });
    await harness.serve();
    const { calls } = await harness.connect();
    assert.equal(await harness.finish(calls.execute({ functionName: "f", funcArgs: "you" }), "hello"), "hello you");
  });
});

describe("an RPC server", () => {
  it("sends its finished responses when it closes, and the pending calls reject", async () => {
    const answers: ((answer: string) => void)[] = [];
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: () =>
          new Promise<string>((resolve) => {
            answers.push(resolve);
          }),
      },
    });
    const server = await harness.serve();
    const { calls } = await harness.connect();
    const answered = calls.execute({ functionName: "a" });
    const lost = calls.execute({ functionName: "b" });
    await harness.connectRaw();
    await harness.waitUntil(() => answers.length === 2, "both wait");
    const outcomes = Promise.allSettled([answered, lost]);
    answers[0]?.("last");
    await harness.finish(
      Promise.resolve().then(() => server.close()),
      "closed",
      1500,
    );
    const [last, without] = await harness.finish(outcomes, "both outcomes");
    assert.deepEqual(last, { status: "fulfilled", value: "last" });
    assert.ok(without?.status === "rejected" && without.reason.code === "SL-RPC-LOST");
    assert.equal(server.connectionCount, 0);
    await harness.finish(server.close(), "closed twice");
  });

  it("fails with SL-RPC-LISTEN on a port that is in use", async () => {
    const harness = new Harness({ service: DistributedRPC, handlers: {} });
    await harness.serve();
    assert.equal(
      ((await harness.catchError(harness.startServer(), "a second")) as StormLabError).code,
      "SL-RPC-LISTEN",
    );
  });
});
