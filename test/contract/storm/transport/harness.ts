/** The harnesses for the transport contract. Each provides a way to open workers and a way to wait. */

import type { StormLabError } from "../../../../src/platform/base/index.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  type AddressedTuple,
  createFrameTransport,
  createRingMemory,
  createRingTransport,
  type Endpoint,
  formatRingAddress,
  InprocessHub,
  type Transport,
  type TransportHandlers,
  type WaterMarks,
} from "../../../../src/storm/transport/index.ts";
import { createAddressedTuple, toTupleRow } from "../../../kit/addressed-tuple.ts";

export interface WorkerOptions {
  /** Whether the worker uses its alternative address. */
  readonly elsewhere?: boolean;
  readonly marks?: WaterMarks;
}

export interface TransportHarness {
  /** Whether values are encoded for the transport. */
  readonly encodes: boolean;
  createTransport(worker: number, options?: WorkerOptions): Transport;
  /** Returns the transport's address before it is opened. */
  getAddress(worker: number, options?: WorkerOptions): string;
  finish<T>(promise: Promise<T>, what: string): Promise<T>;
  until(condition: () => boolean, what: string): Promise<void>;
  close(): Promise<void>;
}

export type Received = readonly [
  target: number,
  source: number,
  stream: number,
  ids: readonly [number, number, number, number],
  more: readonly number[] | null,
  values: readonly unknown[],
];

/** Handlers that record everything. */
export class Recorder implements TransportHandlers {
  readonly tuples: Received[] = [];
  readonly pressures: [peer: number, tasks: readonly number[]][] = [];
  readonly congestions: [peer: number, congested: boolean][] = [];
  readonly appearances: number[] = [];
  readonly losses: [peer: number, frames: number][] = [];
  readonly problems: StormLabError[] = [];

  onTuple(tuple: AddressedTuple): void {
    const [target, source, stream, rootHi, rootLo, edgeHi, edgeLo, more, values] = toTupleRow(tuple);
    this.tuples.push([target, source, stream, [rootHi, rootLo, edgeHi, edgeLo], more, values]);
  }

  onPressure(peer: number, tasks: readonly number[]): void {
    this.pressures.push([peer, tasks]);
  }

  onCongestion(peer: number, congested: boolean): void {
    this.congestions.push([peer, congested]);
  }

  onPeerUp(peer: number): void {
    this.appearances.push(peer);
  }

  onFramesLost(peer: number, frames: number): void {
    this.losses.push([peer, frames]);
  }

  onProblem(error: StormLabError): void {
    this.problems.push(error);
  }

  /** Returns the first value of every tuple from a source task. */
  listFrom(source: number): unknown[] {
    return this.tuples.filter((tuple) => tuple[1] === source).map((tuple) => tuple[5][0]);
  }
}

/** Sends an untracked tuple with one value. */
export function sendValue(from: Endpoint, peer: number, source: number, value: unknown): void {
  from.send(peer, createAddressedTuple(1, source, 0, 0, 0, 0, 0, null, [value]));
}

export function createInprocessHarness(): TransportHarness {
  const world = new SimulatedWorld({ seed: 1 });
  const hub = new InprocessHub(world.start({ host: "node1", name: "local" }).runtime);
  const getAddress = (worker: number, options?: WorkerOptions) =>
    `inprocess://${worker}${options?.elsewhere === true ? "-elsewhere" : ""}`;
  return {
    encodes: false,
    getAddress,
    createTransport: (worker, options) =>
      hub.createTransport({ worker, listen: getAddress(worker, options), ...getMarks(options) }),
    ...createVirtualTimeControls(world),
  };
}

/** Creates a simulated harness with a host for every worker. */
export function createSimulatedHarness(): TransportHarness {
  const world = new SimulatedWorld({ seed: 1 });
  const getAddress = (worker: number, options?: WorkerOptions) =>
    `tcp://${world.host(`node${worker}`).address}:${options?.elsewhere === true ? 6800 : 6700}`;
  return {
    encodes: true,
    getAddress,
    createTransport: (worker, options) => {
      const { runtime } = world.start({ host: `node${worker}`, name: `worker-${worker}` });
      const listen = getAddress(worker, options);
      return createFrameTransport(runtime, { worker, topologyId: "word-count-1", listen, ...getMarks(options) });
    },
    ...createVirtualTimeControls(world),
  };
}

/** Creates a harness with a slot for each of the two addresses of three workers. */
export function createRingHarness(
  getRuntime: () => Runtime,
  capacityBytes?: number,
): Omit<TransportHarness, "finish" | "until" | "close"> {
  const memory = createRingMemory(8, capacityBytes);
  const getSlot = (worker: number, options?: WorkerOptions) => worker + (options?.elsewhere === true ? 4 : 0);
  return {
    encodes: true,
    getAddress: (worker, options) => formatRingAddress(getSlot(worker, options)),
    createTransport: (worker, options) =>
      createRingTransport(getRuntime(), {
        memory,
        thread: worker,
        slot: getSlot(worker, options),
        ...getMarks(options),
      }),
  };
}

export function createVirtualTimeControls(world: SimulatedWorld): Pick<TransportHarness, "finish" | "until" | "close"> {
  return {
    finish: (promise, what) => world.finish(promise, { what }),
    until: (condition, what) => world.until(condition, { what }),
    close: () => Promise.resolve(),
  };
}

export function getMarks(options: WorkerOptions | undefined): { marks?: WaterMarks } {
  return options?.marks === undefined ? {} : { marks: options.marks };
}
