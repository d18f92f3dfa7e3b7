/**
 * Two servers, a DRPC topology on three workers, and clients that call it.
 * A seed decides when workers and servers are killed and started again.
 */

import { serveThrift } from "../../../../src/network/rpc/index.ts";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import {
  DistributedRPC,
  DistributedRPCInvocations,
  DRPCExecutionException,
} from "../../../../src/platform/wire/thrift/index.ts";
import { pause, SeededRandom } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { DRPCClient } from "../../../../src/storm/client/index.ts";
import { DRPC } from "../../../../src/storm/drpc/drpc.ts";
import { createClientHandlers, createInvocationHandlers } from "../../../../src/storm/drpc/thrift-calls.ts";
import { type Conf, topologyDefaults } from "../../../../src/storm/topology/index.ts";
import { buildSortedWords } from "../../../unit/storm/drpc/functions.ts";
import { Coordinator } from "../executor/coordinator.ts";

export interface TopologySight {
  readonly answered: number;
  readonly failed: number;
  readonly kills: number;
  /** The invariant violations that were found. */
  readonly faults: readonly string[];
}

const servers = ["one", "two"] as const;
const workerCount = 3;
const clientCount = 6;
const callingMs = 20_000;
const betweenCallsMs = 100;
/** The topology's message timeout. A call that is lost with a worker fails within twice this time. */
const messageTimeoutSecs = 3;
/** The maximum time of a call: two message timeouts, three retries, a worker's restart, and the search for a server. */
const callMsMax = 40_000;
const limits = { requestTimeoutMs: 120_000, functionWaitingMax: 20_000, heldCharactersMax: 10_000_000 };
const conf: Conf = {
  ...topologyDefaults,
  "drpc.servers": servers,
  "topology.message.timeout.secs": messageTimeoutSecs,
  "topology.acker.executors": workerCount,
};

class Run {
  readonly world: SimulatedWorld;
  readonly random: SeededRandom;
  readonly faults: string[] = [];
  readonly coordinator: Coordinator;
  answered = 0;
  failed = 0;
  kills = 0;
  /** The time of the last kill or restart. */
  troubledMs = Number.NEGATIVE_INFINITY;
  #calls = 0;
  readonly #pids = new Map<string, number>();

  constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "error" });
    this.random = new SeededRandom(seed, "drpc");
    for (const host of servers) this.startServer(host);
    this.coordinator = new Coordinator({
      world: this.world,
      workers: workerCount,
      conf,
      makeTopology: () => buildSortedWords().createRemoteTopology(),
      restartDelayMs: () => 200 + this.random.below(1500),
      moves: () => this.random.below(2) === 0,
    });
    this.coordinator.startAll();
  }

  startServer(host: string): void {
    const program = async (runtime: SimulatedWorldRuntime): Promise<number> => {
      const drpc = new DRPC(runtime, limits);
      await serveThrift({
        runtime,
        port: 3773,
        service: DistributedRPCInvocations,
        handlers: createInvocationHandlers(drpc),
      });
      await serveThrift({ runtime, port: 3772, service: DistributedRPC, handlers: createClientHandlers(drpc) });
      return new Promise(() => {});
    };
    this.#pids.set(host, this.world.start({ host, program }).pid);
  }

  injectFault(): void {
    this.kills++;
    this.troubledMs = this.world.nowMs;
    if (this.random.below(4) > 0) {
      const pid = this.coordinator.findPid(this.random.below(workerCount));
      if (pid !== undefined) this.world.kill(pid);
      return;
    }
    const host = servers[this.random.below(servers.length)] as string;
    const pid = this.#pids.get(host);
    // The process is already being restarted.
    if (pid === undefined) return;
    this.#pids.delete(host);
    this.world.kill(pid);
    this.world.at(this.world.nowMs + 300 + this.random.below(1500), () => this.startServer(host));
  }

  async call(client: DRPCClient, mayFail: boolean): Promise<void> {
    const { world, random } = this;
    const number = ++this.#calls;
    const words = Array.from({ length: random.below(30) }, () => `w${random.below(12)}`);
    const fails = random.below(15) === 0;
    const text = [`call${number}`, ...words, ...(fails ? ["fail"] : [])].join(" ");
    const right = [...new Set(text.split(" "))].sort().join(" ");
    const startMs = world.nowMs;
    const reportFault = (what: string) => this.faults.push(`call ${number} (${text}) ${what}`);
    try {
      const answer = await client.execute("sorted-words", text, { timeoutMs: callMsMax });
      if (answer !== right || fails) reportFault(`was answered ${answer}`);
      this.answered++;
    } catch (error) {
      this.failed++;
      const troubled = this.troubledMs > startMs - 4 * messageTimeoutSecs * 1000;
      // Both servers were down.
      if (mayFail && troubled && isStormLabError(error, "SL-DRPC-NO-SERVER")) return;
      if (!DRPCExecutionException.is(error)) reportFault(`ended with ${String(error)}`);
      else if (!fails && !(mayFail && troubled)) reportFault(`failed: ${error.value.type} ${error.value.msg}`);
    }
    if (world.nowMs - startMs > callMsMax) reportFault(`took ${world.nowMs - startMs} ms`);
  }
}

type SimulatedWorldRuntime = Parameters<NonNullable<Parameters<SimulatedWorld["registerProgram"]>[1]>>[0];

export async function runTopologySeed(seed: number, { kills = true } = {}): Promise<TopologySight> {
  const run = new Run(seed);
  const { world, random, coordinator } = run;
  const { runtime } = world.start({ host: "client", name: "client" });
  const clients = Array.from({ length: clientCount }, () => new DRPCClient([...servers], 3772, { runtime }));
  await world.until(() => coordinator.allStarted, { what: "the workers start", deadlineMs: 30_000 });
  const endMs = world.nowMs + callingMs;
  const injectNextFault = (): void => {
    if (world.nowMs >= endMs) return;
    run.injectFault();
    world.at(world.nowMs + 1000 + random.below(4000), injectNextFault);
  };
  if (kills) world.at(world.nowMs + random.below(3000), injectNextFault);
  const calling = clients.map(async (client) => {
    while (world.nowMs < endMs) {
      await run.call(client, true);
      await pause(runtime.timers, random.below(betweenCallsMs));
    }
  });
  await world.finish(Promise.all(calling), { what: "every call ends", deadlineMs: callingMs + 2 * callMsMax });
  await world.until(() => coordinator.allStarted, { what: "the workers are back", deadlineMs: 60_000 });
  // Wait until every call that a fault affected has ended. New calls must then succeed.
  await world.until(() => world.nowMs > run.troubledMs + callMsMax, { what: "time passes", deadlineMs: callMsMax * 2 });
  const after = clients.map((client) => run.call(client, false));
  await world.finish(Promise.all(after), { what: "calls after the last kill end", deadlineMs: 2 * callMsMax });
  const { answered, failed, kills: count, faults } = run;
  return { answered, failed, kills: count, faults: [...faults, ...coordinator.failures.map(String)] };
}
