/**
 * Sends many DRPC calls to two real servers. Meanwhile one server is killed repeatedly with kill -9, and connections to
 * topologies break. Every call must get its own response. STORM_LAB_DRPC_CALLS sets the number of calls, and `npm run
 * soak -- drpc-calls` makes a million.
 */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { describe, it } from "node:test";
import { DRPCClient } from "../../src/storm/client/index.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  type TemporaryDirectory,
  timeouts,
  withDeadline,
} from "../kit/index.ts";
import { freePorts, startDRPCProcess } from "./drpc-process.ts";
import { startResponder } from "./drpc-responder.ts";
import { runtime } from "./zookeeper-process.ts";

const callCount = Number(process.env.STORM_LAB_DRPC_CALLS ?? 20_000);
const clientCount = 64;
const functionName = "digest";
/** The total number of calls between kills, enough for the server to recover well before the next one. */
const callsBetweenKills = 20_000;
const callsBetweenBreaks = 3000;
const endMs = timeouts.command + callCount * 3;
const longBytes = 1_000_000;

/** Computes a value unique to the call, to detect responses delivered to the wrong caller. */
function computeDigest(args: string): string {
  return createHash("sha1").update(args).digest("hex");
}

/** Builds a call's arguments. Some are long, some empty, and some non-ASCII. */
function buildArgs(number: number): string {
  if (number % 20_011 === 7) return `${number}${"x".repeat(longBytes - 20)}`;
  if (number % 997 === 0) return "";
  return number % 3 === 0 ? `${number} größe-字-😀` : `${number}`;
}

describe("DRPC calls", () => {
  it("each get their own result while servers are killed and topologies disconnect", async (context) => {
    await using folder = await createTemporaryDirectory();
    const servers = await Promise.all([createServer(folder), createServer(folder)]);
    await using _all = {
      [Symbol.asyncDispose]: async () => void (await Promise.all(servers.map((each) => each.stop()))),
    };
    await using answers = startResponders(servers.map(({ invocationsPort }) => invocationsPort));
    const addresses = servers.map(({ port }) => ({ host: "127.0.0.1", port }));
    let next = 0;
    let kills = 0;
    let troubles = Promise.resolve();
    const injectFault = (number: number): void => {
      if (number % callsBetweenBreaks === callsBetweenBreaks - 1)
        troubles = troubles.then(() => answers.breakOne(number));
      if (number % callsBetweenKills !== callsBetweenKills / 2) return;
      const server = servers[kills++ % servers.length]!;
      troubles = troubles.then(() => server.killAndStart());
    };
    const run = async (): Promise<void> => {
      await using client = new DRPCClient(addresses, 3772, { runtime, timeoutMs: endMs });
      for (let number = next++; number < callCount; number = next++) {
        injectFault(number);
        const args = buildArgs(number);
        assert.equal(await client.execute(functionName, args), computeDigest(args), `call ${number}`);
      }
    };
    await withDeadline(Promise.all(Array.from({ length: clientCount }, run)), endMs, `${callCount} calls`);
    await troubles;
    assert.ok(kills > 0);
    context.diagnostic(`${callCount} calls, each with its own answer; a server was killed ${kills} times`);
  });

  it("queue up to 10,000 at once, and are all answered when a topology connects", async () => {
    await using folder = await createTemporaryDirectory();
    await using child = startDRPCProcess(folder, freePorts);
    const { port, invocationsPort } = await child.ports;
    const clients = Array.from({ length: 20 }, () => new DRPCClient("127.0.0.1", port, { runtime }));
    await using _all = {
      [Symbol.asyncDispose]: async () => void (await Promise.all(clients.map((each) => each.close()))),
    };
    const calls = Array.from({ length: 10_000 }, (_, number) =>
      clients[number % clients.length]!.execute(functionName, `${number}`).then(
        (result) => result === computeDigest(`${number}`),
      ),
    );
    // Each client sends a probe call last. Its response proves that the client's earlier calls have reached the server.
    await using probe = startResponder(invocationsPort, "probe", (args) => args);
    await withDeadline(
      Promise.all(clients.map((client) => client.execute("probe", "x"))),
      timeouts.command,
      "the probes",
    );
    await using answers = startResponder(invocationsPort, functionName, computeDigest);
    const right = await withDeadline(Promise.all(calls), timeouts.command, "ten thousand calls");
    assert.equal(right.filter(Boolean).length, 10_000);
    assert.ok(probe !== answers);
  });

  it("carry args and results of a million bytes", async () => {
    await using folder = await createTemporaryDirectory();
    await using child = startDRPCProcess(folder, freePorts);
    const { port, invocationsPort } = await child.ports;
    await using client = new DRPCClient("127.0.0.1", port, { runtime });
    await using _answers = startResponder(invocationsPort, "turned", (args) => `${args.slice(1)}${args[0]}`);
    const args = Array.from({ length: 8 }, (_, number) => `${number}${"é".repeat(longBytes / 2 - 10)}`);
    const results = await withDeadline(
      Promise.all(args.map((each) => client.execute("turned", each))),
      timeouts.command,
      "long calls",
    );
    for (const [number, result] of results.entries()) assert.ok(result === `${args[number]!.slice(1)}${number}`);
  });
});

/** The server keeps its ports over restarts. */
async function createServer(folder: TemporaryDirectory) {
  const port = await findFreePort();
  const invocationsPort = await findFreePort();
  const conf = [`drpc.port=${port}`, `drpc.invocations.port=${invocationsPort}`, "drpc.http.port=-1"];
  let child = startDRPCProcess(folder, conf);
  await child.ports;
  return {
    port,
    invocationsPort,
    async killAndStart(): Promise<void> {
      await child.process.kill();
      child = startDRPCProcess(folder, conf);
      await child.ports;
    },
    stop: () => child[Symbol.asyncDispose](),
  };
}

/** Starts two responders for each server. */
function startResponders(ports: readonly number[]) {
  const all = [...ports, ...ports].map((port) => startResponder(port, functionName, computeDigest));
  return {
    breakOne: (number: number) => all[number % all.length]!.disconnect(),
    async [Symbol.asyncDispose](): Promise<void> {
      await Promise.all(all.map((each) => each[Symbol.asyncDispose]()));
    },
  };
}
