/**
 * This module carries tuples between workers, in one process or over message links, and between the
 * threads of a worker.
 */
export type { AddressedTuple } from "../../platform/wire/tuple/index.ts";
export { createFrameTransport, type FrameRuntime, type FrameTransportOptions } from "./frames/endpoint.ts";
export type { InprocessRuntime } from "./inprocess/endpoint.ts";
export { InprocessHub, type InprocessTransportOptions } from "./inprocess/hub.ts";
export { createRingMemory, formatRingAddress, type RingMemory } from "./rings/links.ts";
export { createRingTransport } from "./rings/transport.ts";
export {
  defaultMarks,
  type Endpoint,
  type Transport,
  type TransportHandlers,
  type TransportStats,
  type WaterMarks,
} from "./transport.ts";
export { createZeromqLinks, preloadZeromq } from "./zeromq/links.ts";
