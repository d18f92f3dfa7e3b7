/** Tests that an unanswered call gets its real cause within seconds, and that a test call needs both ports. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { serveThrift } from "../../../../src/network/rpc/index.ts";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { DistributedRPC } from "../../../../src/platform/wire/thrift/index.ts";
import { type CallFacts, explainUnansweredCall } from "../../../../src/storm/client/drpc-causes.ts";
import { callFunction, completesTestCall, fetchDrpcStatus } from "../../../../src/storm/client/index.ts";
import { Harness } from "../drpc/harness.ts";

const at = (port: number) => ({ host: "server", port });

/** Returns the notices and the outcome of a call, each with the whole seconds since its start. */
async function trace(harness: Harness, functionName: string, { port = 3772, waitsForTimeout = false } = {}) {
  const { clientRuntime: runtime } = harness;
  const startedMs = runtime.clock.monotonicMs();
  const lines: string[] = [];
  const note = (text: string) =>
    lines.push(`${Math.floor((runtime.clock.monotonicMs() - startedMs) / 1000)} s: ${text}`);
  const call = callFunction({
    ...{ runtime, functionName, waitsForTimeout, servers: [at(port)], args: "", timeoutMs: 20_000 },
    signal: new AbortController().signal,
    findConf: async () => null,
    onWait: ({ code }) => note(`waiting, ${code}`),
  });
  await harness.finish(
    call.then(note, ({ code, messages }: StormLabError) => note(`${code} ${messages.what.en}`)),
    "the call",
  );
  return lines.join("\n");
}

/** Starts a server with a spout of the function "work", which takes one call and never answers. */
async function startWork(): Promise<Harness> {
  const harness = new Harness();
  await harness.serve();
  const { calls } = await harness.connectTopology();
  calls.fetchRequests({ functionName: "work", max: 1, waitMs: 60_000 }).catch(() => {});
  await harness.settle();
  return harness;
}

describe("an unanswered call", () => {
  it("fails soon if nobody serves the function, and suggests a similar one", async () => {
    assert.match(await trace(await startWork(), "wrok"), /^1 s: SL-DRPC-NO-FUNCTION .*did you mean "work"/);
  });

  it("waits for a missing topology if the user has chosen the timeout", async () => {
    const lines = await trace(await startWork(), "wrok", { waitsForTimeout: true });
    assert.match(lines, /^1 s: waiting, SL-DRPC-NO-FUNCTION\n20 s: SL-DRPC-NO-FUNCTION/);
  });

  it("says soon that a topology has taken it, and keeps waiting", async () => {
    assert.match(
      await trace(await startWork(), "work"),
      /^1 s: waiting, SL-DRPC-UNANSWERED\n20 s: SL-DRPC-UNANSWERED a topology picked up/,
    );
  });

  it("names the HTTP port and the invocations port", async () => {
    assert.match(await trace(await startWork(), "work", { port: 3774 }), /^[0-2] s: SL-DRPC-WRONG-PORT .* HTTP port/);
    assert.match(await trace(await startWork(), "work", { port: 3773 }), /^0 s: SL-DRPC-WRONG-PORT the Thrift service/);
  });

  it("names a server that does not respond", async () => {
    const harness = new Harness();
    const listening = harness.serverRuntime.net.listen({ port: 3772 }, (socket) =>
      socket.handle({ data: () => {}, close: () => {} }),
    );
    await harness.finish(listening, "a silent server");
    assert.match(await trace(harness, "work"), /^3 s: SL-DRPC-SILENT/);
  });
});

describe("the cause of an unanswered call", () => {
  const status = { uptime_secs: 400, port: 3772, invocations_port: 3773, max_buffer_size: 1024, functions: [] };
  const owner = { name: "t", status: "ACTIVE", uptimeSecs: 400, functions: ["work"] };
  const blockedPort = "server:3773";
  const justAsked = (taken: number) => ({
    ...status,
    functions: [{ name: "work", queued: 1, queued_ms: 1500, taken, idle_ms: 1600 }],
  });
  const cases: readonly (readonly [string, Partial<CallFacts>, RegExp])[] = [
    [
      "a starting topology",
      { topologies: [{ ...owner, uptimeSecs: 3 }] },
      /^waits SL-DRPC-UNANSWERED .*still starting/,
    ],
    ["a topology that skips the server", {}, /^waits SL-DRPC-UNANSWERED .*not fetching calls from server:3772/],
    [
      "an inactive topology",
      { topologies: [{ ...owner, status: "INACTIVE" }] },
      /^ends SL-DRPC-NO-FUNCTION .*deactivated/,
    ],
    ["a busy topology", { status: justAsked(1) }, /^waits SL-DRPC-UNANSWERED .*is busy/],
    ["a worker that has just died", { status: justAsked(0) }, /^waits SL-DRPC-UNANSWERED .*not fetching calls/],
    [
      "a topology that was just deactivated",
      { status: justAsked(1), topologies: [{ ...owner, status: "INACTIVE" }] },
      /^ends SL-DRPC-NO-FUNCTION .*deactivated/,
    ],
    [
      "a rebalance",
      { status: justAsked(0), topologies: [{ ...owner, status: "REBALANCING" }] },
      /^waits SL-DRPC-UNANSWERED .*being rebalanced/,
    ],
    ["a blocked port", { blockedPort }, /^ends SL-DRPC-INVOCATIONS-PORT .*server:3773/],
    ["a typo, behind a blocked port", { blockedPort, functionName: "wrok" }, /^ends SL-DRPC-NO-FUNCTION .*"work"/],
    ["unknown on Apache's server", { status: null }, /^waits SL-DRPC-UNANSWERED no response to the call to "work"$/],
    ["a typo on Apache's server", { status: null, functionName: "wrok" }, /^waits SL-DRPC-NO-FUNCTION .*"work"/],
  ];
  for (const [title, changes, expected] of cases)
    it(`may be ${title}`, () => {
      const facts = { functionName: "work", server: "server:3772", status, blockedPort: null, topologies: [owner] };
      const { error, isFinal } = explainUnansweredCall({ ...facts, ...changes });
      assert.match(`${isFinal ? "ends" : "waits"} ${error.code} ${error.messages.what.en}`, expected);
    });
});

describe("a test call", () => {
  it("succeeds only through both ports of one server, and leaves no function behind", async () => {
    const harness = new Harness();
    const { clientRuntime: runtime, serverRuntime } = harness;
    await harness.serve();
    const handlers = { execute: () => new Promise<string>(() => {}) };
    await harness.finish(
      serveThrift({ runtime: serverRuntime, port: 4772, service: DistributedRPC, handlers }),
      "another server",
    );
    const test = (port: number, invocations: number) =>
      harness.finish(completesTestCall(runtime, at(port), at(invocations)), "a test call");
    assert.equal(await test(3772, 3773), true);
    assert.equal(await test(3772, 3999), false);
    assert.equal(await test(4772, 3773), false);
    assert.deepEqual((await harness.finish(fetchDrpcStatus(runtime, at(3772)), "the status"))?.functions, []);
  });
});
