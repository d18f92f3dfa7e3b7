/** Carries tuples between the threads of one worker, using the usual frame format over shared-memory ring buffers. */
import type { Runtime } from "../../../runtime/index.ts";
import { createFrameTransport } from "../frames/endpoint.ts";
import type { Transport, WaterMarks } from "../transport.ts";
import { formatRingAddress, RingLinks, type RingMemory } from "./links.ts";

export interface RingTransportOptions {
  readonly memory: RingMemory;
  /** This thread's number. */
  readonly thread: number;
  /** The thread's slot in the shared memory. Default: its number. */
  readonly slot?: number;
  readonly marks?: WaterMarks;
}

/** The watermarks are low, because a ring has no network latency to hide. */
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
