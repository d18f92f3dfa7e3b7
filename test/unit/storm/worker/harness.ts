/** Runs one worker alone. The test is the other side of its endpoint. */
import assert from "node:assert/strict";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { type ComponentFailure, planTopology } from "../../../../src/storm/executor/index.ts";
import { TopologyBuilder, type Tuple } from "../../../../src/storm/topology/index.ts";
import type { AddressedTuple, Endpoint, Transport, TransportHandlers } from "../../../../src/storm/transport/index.ts";
import { Worker } from "../../../../src/storm/worker/index.ts";
import { createAddressedTuple, type TupleRow, toTupleRow } from "../../../kit/addressed-tuple.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";

export type Sent = readonly [peer: number, ...TupleRow];

/** An endpoint whose other side is the test. */
class FakeEndpoint implements Endpoint {
  readonly address = "fake://0";
  readonly sent: Sent[] = [];
  readonly connections: [peer: number, address: string][] = [];
  readonly pressures: (readonly number[])[] = [];
  readonly greeted: number[] = [];
  readonly disconnected: number[] = [];
  flushes = 0;
  closedWithMs: number | null = null;

  connect(peer: number, address: string): void {
    this.connections.push([peer, address]);
  }
  greet(peer: number): void {
    this.greeted.push(peer);
  }
  disconnect(peer: number): void {
    this.disconnected.push(peer);
  }
  send(peer: number, tuple: AddressedTuple): void {
    this.sent.push([peer, ...toTupleRow(tuple)]);
  }
  flush(): void {
    this.flushes++;
  }
  isCongested(): boolean {
    return false;
  }
  sendPressure(tasks: readonly number[]): void {
    this.pressures.push(tasks);
  }
  stats() {
    const none = { framesSent: 0, framesReceived: 0, bytesSent: 0, bytesReceived: 0, framesLost: 0, framesRefused: 0 };
    return { ...none, tuplesSent: this.sent.length, tuplesReceived: 0, bytesWaiting: 0 };
  }
  close(lingerMs: number): Promise<void> {
    this.closedWithMs = lingerMs;
    return Promise.resolve();
  }
}

/** The addresses of workers 0, 1, … */
export function toAddresses(...all: string[]): Map<number, string> {
  return new Map(all.entries());
}

/**
 * Worker 0 of two, without ackers. Bolt "b" (tasks 1 and 2, here) reads from spout "s" (task 4, here),
 * and bolt "c" (task 3, in worker 1) reads from "b".
 */
export class WorkerHarness {
  readonly world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  readonly endpoint = new FakeEndpoint();
  readonly executed: Tuple[] = [];
  readonly problems: StormLabError[] = [];
  readonly failures: ComponentFailure[] = [];
  readonly appeared: number[] = [];
  readonly worker: Worker;
  handlers!: TransportHandlers;
  spoutEmits = 0;
  emitting = false;
  readonly release: (() => void)[] = [];

  constructor(options: { readonly prepare?: () => Promise<void>; readonly slow?: boolean } = {}) {
    const builder = new TopologyBuilder();
    const source = spout({
      declares: ["v"],
      nextTuple: (out) => (this.emitting ? void out.emit([this.spoutEmits++]) : out.exhausted()),
    });
    builder.setSpout("s", source);
    const middle = bolt({
      declares: ["v"],
      prepare: () => options.prepare?.(),
      execute: (tuple, out) => {
        this.executed.push(tuple);
        out.emit(tuple, [tuple.getValue(0)]);
        if (options.slow !== true) return;
        const { promise, resolve } = Promise.withResolvers<void>();
        this.release.push(resolve);
        return promise;
      },
    });
    builder.setBolt("b", middle, 2).shuffleGrouping("s");
    builder
      .setBolt("c", bolt({ execute: () => {} }))
      .shuffleGrouping("b")
      .shuffleGrouping("s");
    const topology = builder.createTopology();
    const conf = { "topology.acker.executors": 0, "topology.executor.receive.buffer.size": 4 };
    const transport: Transport = {
      open: (handlers) => {
        this.handlers = handlers;
        return Promise.resolve(this.endpoint);
      },
    };
    this.worker = new Worker({
      runtime: this.world.start({ host: "a", name: "worker" }).runtime,
      topologyId: "t-1",
      topologyName: "t",
      topology,
      plan: planTopology(topology.description, conf),
      assignment: new Map([
        [0, [1, 2, 4]],
        [1, [3]],
      ]),
      worker: 0,
      port: 6700,
      codeDirectory: "/",
      transport,
      listener: {
        onFailure: (failure) => this.failures.push(failure),
        onReportedError: (failure) => this.failures.push(failure),
        onProblem: (error) => this.problems.push(error),
        onPeerUp: (peer) => this.appeared.push(peer),
      },
    });
  }

  async listen(): Promise<void> {
    assert.equal(await this.finish(this.worker.listen()), "fake://0");
    this.worker.connect(toAddresses("fake://0", "fake://1"));
  }

  async start(): Promise<void> {
    await this.listen();
    assert.equal(await this.finish(this.worker.open()), true);
    this.worker.runner.start(true);
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "the worker's answer" });
  }

  /** Delivers a value as if worker 1 had sent it to task 1 on stream 1, which is the stream of "s". */
  receive(
    value: unknown,
    ids: readonly [number, number, number, number] = [0, 0, 0, 0],
    more: number[] | null = null,
  ): void {
    this.handlers.onTuple(createAddressedTuple(1, 4, 1, ...ids, more, [value]));
  }
}
