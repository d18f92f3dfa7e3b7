/**
 * Simulates one DRPC server, its clients, and the topologies that answer their calls. The seed determines the faults.
 */

import { connectThrift, type ThriftClient } from "../../../../src/network/rpc/index.ts";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import {
  DistributedRPCInvocations,
  DRPCExecutionException,
  type DRPCRequest,
} from "../../../../src/platform/wire/thrift/index.ts";
import { type Runtime, SeededRandom } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { DRPCClient } from "../../../../src/storm/client/index.ts";
import { tooManyDeliveriesError } from "../../../../src/storm/drpc/failures.ts";
import { createServerProgram, requestTimeoutMs, type ServerKind } from "./server-kinds.ts";

export interface Sight {
  readonly answered: number;
  readonly failed: number;
  /** The number of calls that were handed to another spout after their first spout died. */
  readonly again: number;
  /** Calls that ended because their client died. */
  readonly withdrawn: number;
  readonly timedOut: number;
  /** The invariant violations that were found. */
  readonly faults: readonly string[];
}

type Invocations = ThriftClient<typeof DistributedRPCInvocations.methods>;

const functionName = "f";
const clientCount = 3;
const spoutCount = 2;
const callsAtOnce = 6;
const faultCount = 10;
/** An allowance for server processing and network delay. A call is late if it exceeds its timeout by more. */
const slackMs = 1000;
/** How long after its client's death a call may still reach a spout, because it was already in flight. */
const handOutSlackMs = 500;
/** Arguments that a topology fails, and arguments that it never answers. */
const failing = "fails";
const silent = "silent";

class Watch {
  answered = 0;
  failed = 0;
  again = 0;
  withdrawn = 0;
  timedOut = 0;
  readonly faults: string[] = [];
  /** The time when each call ended for its client. The key is the argument, which is unique. */
  readonly overAtMs = new Map<string, number>();
  readonly handedOut = new Map<string, number>();
  /** The calls that each client waits for. */
  readonly waiting = new Map<string, Set<string>>();
  serverWasKilled = false;
}

export async function runSeed(seed: number, kind: ServerKind): Promise<Sight> {
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  const random = new SeededRandom(seed, "faults");
  const watch = new Watch();
  world.registerProgram("server", createServerProgram(kind));
  let server = world.start({ host: "server", program: "server" });
  let born = 0;
  const startClient = () => {
    const name = `client-${++born}`;
    return { name, pid: world.start({ host: name, program: createClientProgram(world, name, watch) }).pid };
  };
  const startSpout = () => world.start({ host: `spout-${++born}`, program: createSpoutProgram(world, watch) }).pid;
  const clients = Array.from({ length: clientCount }, startClient);
  const spouts = Array.from({ length: spoutCount }, startSpout);
  const replaceClient = (index: number): void => {
    const { name, pid } = clients[index]!;
    world.kill(pid);
    for (const args of watch.waiting.get(name) ?? []) {
      watch.withdrawn++;
      watch.overAtMs.set(args, world.nowMs);
    }
    watch.waiting.delete(name);
    clients[index] = startClient();
  };
  // With even seeds, the server can be killed too. With odd seeds it is not, so no call may fail for that reason.
  const choices = seed % 2 === 0 ? 3 : 2;
  for (let fault = 0; fault < faultCount; fault++) {
    await world.run({ forMs: 300 + random.below(900) });
    const choice = random.below(choices);
    if (choice === 0) {
      // Sometimes all spouts die. Then calls wait, and some of their clients die.
      const dying = random.below(2) === 0 ? spoutCount : 1;
      for (let index = 0; index < dying; index++) world.kill(spouts[index]!);
      await world.run({ forMs: random.below(600) });
      if (dying === spoutCount) replaceClient(random.below(clientCount));
      await world.run({ forMs: random.below(1500) });
      for (let index = 0; index < dying; index++) spouts[index] = startSpout();
    } else if (choice === 1) {
      replaceClient(random.below(clientCount));
    } else {
      watch.serverWasKilled = true;
      for (let life = random.below(3); life >= 0; life--) {
        world.kill(server.pid);
        await world.run({ forMs: random.below(50) });
        server = world.start({ host: "server", program: "server" });
        await world.run({ forMs: random.below(300) });
      }
    }
  }
  await world.run({ forMs: requestTimeoutMs * 2 });
  return watch;
}

/** Makes several calls at a time until it is killed. */
function createClientProgram(world: SimulatedWorld, name: string, watch: Watch) {
  return async (runtime: Runtime): Promise<number> => {
    const client = new DRPCClient("server", 3772, { runtime, timeoutMs: requestTimeoutMs * 10 });
    const waiting = new Set<string>();
    watch.waiting.set(name, waiting);
    let number = 0;
    const callAgain = async (): Promise<void> => {
      for (;;) {
        const kind = runtime.random.below(40);
        let ending = "";
        if (kind < 4) ending = failing;
        else if (kind === 4) ending = silent;
        const args = `${name}/${++number}${ending}`;
        const beganMs = world.nowMs;
        waiting.add(args);
        await executeAndRecord(client, args, watch);
        waiting.delete(args);
        watch.overAtMs.set(args, world.nowMs);
        const tookMs = world.nowMs - beganMs;
        // A call retried after a server restart gets a new full timeout.
        const allowedMs = (watch.serverWasKilled ? 2 : 1) * requestTimeoutMs + slackMs;
        if (tookMs > allowedMs) watch.faults.push(`${args} took ${tookMs} ms`);
        await sleep(runtime, runtime.random.below(100));
      }
    };
    await Promise.all(Array.from({ length: callsAtOnce }, callAgain));
    return 0;
  };
}

async function executeAndRecord(client: DRPCClient, args: string, watch: Watch): Promise<void> {
  try {
    const result = await client.execute(functionName, args);
    watch.answered++;
    if (result !== `${args}!`) watch.faults.push(`${args} was answered ${result}`);
  } catch (error) {
    watch.failed++;
    if (DRPCExecutionException.is(error)) {
      const { msg, type } = error.value;
      const isItsOwn = msg === args && args.endsWith(failing);
      const isLate = type === "SERVER_TIMEOUT" && msg === "Timed Out" && args.endsWith(silent);
      if (isLate) watch.timedOut++;
      const isOfSpouts = type === "FAILED_REQUEST" && msg === tooManyDeliveriesError(3).value.msg;
      if (!isItsOwn && !isLate && !isOfSpouts) watch.faults.push(`${args} failed: ${type} ${msg}`);
    } else if (!watch.serverWasKilled || !isStormLabError(error, "SL-DRPC-NO-SERVER"))
      watch.faults.push(`${args} failed: ${String(error)}`);
  }
}

/** Takes calls over one connection and answers them over others, after a while, in batches or one by one. */
function createSpoutProgram(world: SimulatedWorld, watch: Watch) {
  return async (runtime: Runtime): Promise<number> => {
    for (;;) {
      const fetching = await connect(runtime);
      while (fetching.isOpen) {
        const pending = fetching.calls.fetchRequests({ functionName, max: 1 + runtime.random.below(20), waitMs: 2000 });
        const requests = await pending.catch(() => []);
        for (const { func_args } of requests) recordHandOut(world, watch, func_args);
        if (requests.length > 0) respond(runtime, requests).catch((error: unknown) => watch.faults.push(String(error)));
      }
    }
  };
}

function recordHandOut(world: SimulatedWorld, watch: Watch, args: string): void {
  const count = (watch.handedOut.get(args) ?? 0) + 1;
  watch.handedOut.set(args, count);
  if (count > 1) watch.again++;
  const overAtMs = watch.overAtMs.get(args);
  if (overAtMs !== undefined && world.nowMs - overAtMs > handOutSlackMs)
    watch.faults.push(`${args} was handed out ${world.nowMs - overAtMs} ms after it was over`);
}

/** Sends results, trying other connections on failure like Storm's ReturnResults. This may need a server restart. */
async function respond(runtime: Runtime, all: readonly DRPCRequest[]): Promise<void> {
  await sleep(runtime, runtime.random.below(400));
  const requests = all.filter(({ func_args }) => !func_args.endsWith(silent));
  for (let attempt = 0; attempt < 3; attempt++) {
    const connection = await connect(runtime);
    const isTaken = await sendResults(runtime, connection, requests).then(
      () => true,
      () => false,
    );
    await connection.close();
    if (isTaken) return;
  }
}

async function sendResults(runtime: Runtime, { calls }: Invocations, requests: readonly DRPCRequest[]): Promise<void> {
  if (runtime.random.below(2) === 0) {
    for (const { request_id: id, func_args: args } of requests) {
      if (args.endsWith(failing)) await calls.failRequestV2({ id, e: { msg: args, type: "FAILED_REQUEST" } });
      else await calls.result({ id, result: `${args}!` });
    }
    return;
  }
  const results = requests.map(({ request_id, func_args: args }) =>
    args.endsWith(failing) ? { request_id, failure: { msg: args } } : { request_id, result: `${args}!` },
  );
  await calls.results({ results });
}

async function connect(runtime: Runtime): Promise<Invocations> {
  for (;;) {
    const options = { runtime, host: "server", port: 3773, service: DistributedRPCInvocations, timeoutMs: 5000 };
    const client = await connectThrift(options).catch(() => null);
    if (client !== null) return client;
    await sleep(runtime, 50);
  }
}

function sleep(runtime: Runtime, delayMs: number): Promise<void> {
  return new Promise((resolve) => {
    runtime.timers.after(delayMs, resolve);
  });
}
