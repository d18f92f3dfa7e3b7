/**
 * Tests storm-lab's DRPC topology over the network, against two servers: storm-lab's, which pushes calls, and one that
 * supports only Storm's polling API.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Conf, LocalCluster, type StormTopology } from "../../../../src/index.ts";
import { type Handlers, serveThrift } from "../../../../src/network/rpc/index.ts";
import { DistributedRPC, DistributedRPCInvocations } from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { DRPCClient } from "../../../../src/storm/client/index.ts";
import { DRPC } from "../../../../src/storm/drpc/drpc.ts";
import { createClientHandlers, createInvocationHandlers } from "../../../../src/storm/drpc/thrift-calls.ts";
import { buildExclamation, buildUniqueWords } from "../../../unit/storm/drpc/functions.ts";

const conf: Conf = { "drpc.servers": ["one", "two"], "topology.message.timeout.secs": 10 };
const limits = { requestTimeoutMs: 60_000, functionWaitingMax: 20_000, heldCharactersMax: 10_000_000 };

type Methods = typeof DistributedRPCInvocations.methods;

function createFixture(kind: "ours" | "stock", seed = 1) {
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  let fetchCount = 0;
  world.registerProgram("server", async (runtime) => {
    const drpc = new DRPC(runtime, limits);
    const allCalls = createInvocationHandlers(drpc);
    const { result, failRequest, failRequestV2 } = allCalls;
    const fetchRequest: typeof allCalls.fetchRequest = (args, call) => {
      fetchCount++;
      return allCalls.fetchRequest?.(args, call) ?? { func_args: "", request_id: "" };
    };
    // A method without a handler gives UNKNOWN_METHOD.
    const stock = { result, failRequest, failRequestV2, fetchRequest } as Handlers<Methods>;
    const handlers = kind === "stock" ? stock : { ...allCalls, fetchRequest };
    await serveThrift({ runtime, port: 3773, service: DistributedRPCInvocations, handlers });
    await serveThrift({ runtime, port: 3772, service: DistributedRPC, handlers: createClientHandlers(drpc) });
    return new Promise<number>(() => {});
  });
  const servers = ["one", "two"].map((host) => world.start({ host, program: "server" }));
  const startTopology = (made: () => StormTopology, host = "worker") =>
    world.start({
      host,
      program: async (runtime) => {
        const cluster = new LocalCluster({ runtime, onError: () => {} });
        await cluster.submitTopology("functions", { ...conf, "topology.workers": 2 }, made());
        return new Promise<number>(() => {});
      },
    });
  const { runtime } = world.start({ host: "client", name: "client" });
  const createClient = (host: string) => new DRPCClient(host, 3772, { runtime });
  const finishAll = (calls: readonly Promise<string>[]) =>
    world.finish(Promise.all(calls), { what: "all answer", deadlineMs: 120_000 });
  return {
    world,
    servers,
    topology: startTopology,
    createClient: createClient,
    all: finishAll,
    fetchCount: () => fetchCount,
  };
}

for (const kind of ["ours", "stock"] as const) {
  describe(`a DRPC topology served by ${kind === "ours" ? "our server" : "a server with only Storm's API"}`, () => {
    it("answers the calls of several servers", async () => {
      const { topology, createClient, all, fetchCount } = createFixture(kind);
      topology(() => buildUniqueWords().createRemoteTopology());
      const one = createClient("one");
      const two = createClient("two");
      const calls = Array.from({ length: 200 }, (_, size) => {
        const text = Array.from({ length: size }, (_, each) => `w${each}`).join(" ");
        return (size % 2 === 0 ? one : two).execute("unique-words", text);
      });
      assert.deepEqual(
        await all(calls),
        calls.map((_, size) => String(size)),
      );
      assert.equal(fetchCount() > 0, kind === "stock", `it was asked ${fetchCount()} times`);
    });

    it("reports a failed request, and a result that exceeds drpc.max_buffer_size", async () => {
      const { world, topology, createClient } = createFixture(kind);
      topology(() => buildExclamation().createRemoteTopology());
      const client = createClient("one");
      const finish = (call: Promise<string>) => world.finish(call, { what: "it ends", deadlineMs: 60_000 });
      await assert.rejects(finish(client.execute("exclamation", "fail")), { message: "Request failed" });
      const long = "x".repeat(1_048_576 - 200);
      await assert.rejects(finish(client.execute("exclamation", long)), /result is \d+ bytes.* drpc\.max_buffer_size/);
      const fitting = "x".repeat(1_000_000);
      assert.equal(await finish(client.execute("exclamation", fitting)), `${fitting}!`);
    });

    it("reconnects to a server that was killed and restarted", async () => {
      const { world, servers, topology, createClient, all } = createFixture(kind);
      topology(() => buildExclamation().createRemoteTopology());
      assert.deepEqual(await all([createClient("one").execute("exclamation", "a")]), ["a!"]);
      world.kill(servers[0]?.pid ?? 0);
      world.start({ host: "one", program: "server" });
      assert.deepEqual(await all([createClient("one").execute("exclamation", "b")]), ["b!"]);
    });
  });
}

describe("calls that were pushed to a worker that is killed", () => {
  it("are answered by another worker", async () => {
    const { world, topology, createClient, all } = createFixture("ours");
    const silent = topology(() => buildExclamation().createRemoteTopology(), "first");
    const client = createClient("one");
    assert.deepEqual(await all([client.execute("exclamation", "before")]), ["before!"]);
    world.pause(silent.pid);
    const calls = Array.from({ length: 50 }, (_, each) => client.execute("exclamation", `w${each}`));
    // Start the second worker only after the calls have been pushed to the paused one.
    world.at(world.nowMs + 1000, () => void topology(() => buildExclamation().createRemoteTopology(), "second"));
    world.at(world.nowMs + 3000, () => world.kill(silent.pid));
    assert.deepEqual(
      await all(calls),
      calls.map((_, each) => `w${each}!`),
    );
  });
});
