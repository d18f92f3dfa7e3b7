/** DRPC servers for the simulation: the real one, and several with one bug each. */

import { serveThrift } from "../../../../src/network/rpc/index.ts";
import { DistributedRPC, DistributedRPCInvocations } from "../../../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { DRPC, type DRPCLimits } from "../../../../src/storm/drpc/drpc.ts";
import { createClientHandlers, createInvocationHandlers } from "../../../../src/storm/drpc/thrift-calls.ts";

export type ServerKind = keyof typeof serverKinds;

type World = ConstructorParameters<typeof DRPC>[0];

export const requestTimeoutMs = 8000;
const limits: DRPCLimits = { requestTimeoutMs, functionWaitingMax: 10_000, heldCharactersMax: 1_000_000 };

export const serverKinds = {
  whole: (runtime: World) => new DRPC(runtime, limits),
  "it does not notice that a client has disconnected": (runtime: World) => {
    const drpc = new DRPC(runtime, limits);
    drpc.cancel = () => {};
    return drpc;
  },
  "it does not notice that a spout has disconnected": (runtime: World) => {
    const drpc = new DRPC(runtime, limits);
    drpc.onFetcherGone = () => {};
    return drpc;
  },
  "it reuses its request ids after a restart": ({ clock, timers }: World) =>
    new DRPC({ clock, timers, random: { uint32: () => 0 } as World["random"] }, limits),
  "it checks for timeouts only periodically": (runtime: World) =>
    new DRPC(runtime, { ...limits, requestTimeoutMs: requestTimeoutMs * 3 }),
  "it gives a result to the oldest request": (runtime: World) => new Mistaken(runtime, limits),
};

/** Sometimes gives a result to the oldest call of the function instead of the right one. */
class Mistaken extends DRPC {
  #calls = 0;
  #last = "";

  override result(id: string, result: string): void {
    const takes = ++this.#calls % 50 === 0 ? this.#last : id;
    this.#last = id;
    super.result(takes, result);
    super.result(id, `wrong ${result}`);
  }
}

export function createServerProgram(kind: ServerKind) {
  return async (runtime: Runtime): Promise<number> => {
    const drpc = serverKinds[kind](runtime);
    const service = DistributedRPCInvocations;
    await serveThrift({ runtime, port: 3773, service, handlers: createInvocationHandlers(drpc) });
    await serveThrift({ runtime, port: 3772, service: DistributedRPC, handlers: createClientHandlers(drpc) });
    return new Promise(() => {});
  };
}
