/** Limits on the resources that clients can consume in a Thrift server. */

export interface ServerLimits {
  /**
   * The maximum size of a call; a larger call closes its connection. Default 1 MiB, as in Storm for nimbus, supervisor
   * and DRPC (`*.max_buffer_size`).
   */
  readonly maxFrameBytes: number;
  /** The connection limit. Above it, the longest-idle connection without a pending call is closed. */
  readonly connectionsMax: number;
  /** The maximum number of pending calls per connection. At this limit, reading is paused. */
  readonly callsPerConnectionMax: number;
  /**
   * The maximum total size of pending calls, above which reading is paused. Incomplete frames have a separate limit of
   * the same size, above which only one connection at a time is read.
   */
  readonly heldBytesMax: number;
  /** The maximum size of one client's unread responses, above which the connection is closed. */
  readonly unsentBytesMax: number;
  /** How long a client may take to finish a frame, and to read pending responses. */
  readonly stallMs: number;
}

export const defaultServerLimits: ServerLimits = {
  maxFrameBytes: 1024 * 1024,
  connectionsMax: 10_000,
  callsPerConnectionMax: 1024,
  heldBytesMax: 128 * 1024 * 1024,
  unsentBytesMax: 64 * 1024 * 1024,
  stallMs: 60_000,
};
