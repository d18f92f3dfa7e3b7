/** Opens workers in a test harness, connects them and closes them. */
import assert from "node:assert/strict";
import type { Endpoint } from "../../../../src/storm/transport/index.ts";
import { Recorder, type TransportHarness, type WorkerOptions } from "./harness.ts";

export interface Worker {
  readonly endpoint: Endpoint;
  readonly seen: Recorder;
}

export type Play = (title: string, act: (harness: TransportHarness) => Promise<void>) => void;

export async function open(harness: TransportHarness, worker: number, options?: WorkerOptions): Promise<Worker> {
  const seen = new Recorder();
  const endpoint = await harness.finish(
    harness.createTransport(worker, options).open(seen),
    `worker ${worker} is open`,
  );
  assert.equal(endpoint.address, harness.getAddress(worker, options));
  return { endpoint, seen };
}

/** Opens two workers that have each other's addresses. */
export async function openPair(harness: TransportHarness, options?: WorkerOptions): Promise<[Worker, Worker]> {
  const one = await open(harness, 1, options);
  const two = await open(harness, 2, options);
  one.endpoint.connect(2, two.endpoint.address);
  two.endpoint.connect(1, one.endpoint.address);
  return [one, two];
}

export async function closeAll(harness: TransportHarness, ...workers: Worker[]): Promise<void> {
  for (const { endpoint, seen } of workers) {
    await harness.finish(endpoint.close(0), "the endpoint closes");
    assert.deepEqual(seen.problems, []);
  }
}

export function range(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index);
}
