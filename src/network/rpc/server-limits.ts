/** These limits bound what clients can cost a Thrift server. */

export interface ServerLimits {
  /**
   * A longer call ends its connection.
   * Default 1 MiB, as in Storm for nimbus, supervisor and DRPC (`*.max_buffer_size`).
   */
  readonly maxFrameBytes: number;
  /** One more closes the connection that has been silent longest, without an open call. */
  readonly connectionsMax: number;
  /** The most open calls of one connection. With so many, nothing more is read from it. */
  readonly callsPerConnectionMax: number;
  /**
   * The most bytes of all open calls: above it nothing is read. It also bounds all unfinished frames:
   * above it, one connection at a time may finish its frame.
   */
  readonly heldBytesMax: number;
  /** The most bytes of answers that one client has not read; above it the connection is closed. */
  readonly unsentBytesMax: number;
  /** How long a client may take to finish a frame, and to read waiting answers. */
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
