/** Carries tuples between the threads of one worker: the frames of every other link, through rings in shared memory. */
import type { Runtime } from "../../../runtime/index.ts";
import { createFrameTransport } from "../frames/endpoint.ts";
import type { Transport, WaterMarks } from "../transport.ts";
import { formatRingAddress, RingLinks, type RingMemory } from "./links.ts";

export interface RingTransportOptions {
  readonly memory: RingMemory;
  /** This thread's number. */
  readonly thread: number;
  /** Default: the thread's number. */
  readonly slot?: number;
  readonly marks?: WaterMarks;
}

/** A ring has no delay to cover, so little has to wait before it. */
const ringMarks: WaterMarks = { highMarkBytes: 256 * 1024, lowMarkBytes: 128 * 1024 };

export function createRingTransport(
  { clock, timers, random, threads }: Runtime,
  options: RingTransportOptions,
): Transport {
  const { memory, thread, slot = thread, marks = ringMarks } = options;
  const links = new RingLinks(threads, memory, slot);
  return createFrameTransport(
    { clock, timers, random, links },
    { worker: thread, topologyId: "", listen: formatRingAddress(slot), marks },
  );
}
