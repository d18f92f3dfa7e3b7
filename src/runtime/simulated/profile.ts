/** The configurable parameters of the simulated machines and network. */

export interface Range {
  readonly min: number;
  readonly max: number;
}

export interface CpuProfile {
  /** What one turn (one callback and the promises it settles) costs, µs. */
  readonly turnUs: Range;
  /** The cost of one Runtime call in µs. Reading a clock counts too, so that busy-wait loops terminate. */
  readonly callUs: number;
  /** How long `soon` takes, µs. */
  readonly soonUs: Range;
}

export interface NetworkProfile {
  /** The one-way latency between two hosts, in ms. */
  readonly delayMs: Range;
  /** The one-way latency within a host, in ms. */
  readonly loopbackMs: Range;
  /** Chance that a segment between two hosts is lost and has to be sent again after `retransmitMs`. */
  readonly loss: number;
  /** First retransmission timeout; doubles each time up to `retransmitMaxMs`. RFC 6298 and Linux: 200 ms … 120 s. */
  readonly retransmitMs: number;
  readonly retransmitMaxMs: number;
  /** A connection whose bytes stay unacknowledged for so long dies with ETIMEDOUT. Linux: about 15 minutes. */
  readonly unacknowledgedMs: number;
  /** Chance that a connection cut by a partition is gone when the partition heals, as behind a stateful firewall. */
  readonly lostByPartition: number;
  /** How many bytes may be in flight or unread before the sender must buffer. It models both kernels' buffers. */
  readonly windowBytes: number;
  /** The probability that a segment is split in two, and also that consecutive writes are merged into one read. */
  readonly split: number;
  readonly merge: number;
  /** Chance that a killed process's peer sees a reset at once instead of the end of the stream first. */
  readonly resetOnKill: number;
}

export interface LinkProfile {
  /** The queue limit in frames at each end: ZeroMQ's SNDHWM and RCVHWM, with the value that the transport uses. */
  readonly highWaterMark: number;
  /** How many bytes may be in flight between the two queues. */
  readonly windowBytes: number;
  /** ZeroMQ's reconnect interval. */
  readonly reconnectMs: number;
}

export interface DiskProfile {
  readonly readMs: Range;
  readonly writeMs: Range;
  readonly syncMs: Range;
  /** The disk's capacity, which is used in 4 KiB pages. Writes beyond it fail with ENOSPC. */
  readonly capacityBytes: number;
  /** Chance that a read fails with EIO. */
  readonly readError: number;
  /**
   * If true, a power failure has one of four equally likely effects on unsynced data: all of it survives, none of it, a
   * prefix, or a random set of 512-byte sectors.
   */
  readonly keepsUnsynced: boolean;
}

export interface Profile {
  readonly cpu: CpuProfile;
  readonly network: NetworkProfile;
  readonly links: LinkProfile;
  readonly disk: DiskProfile;
}

export type ProfileOptions = { readonly [Part in keyof Profile]?: Partial<Profile[Part]> };

/** A data center: sub-millisecond network, no loss, an SSD. */
export const dataCenterProfile: Profile = {
  cpu: { turnUs: { min: 1, max: 4 }, callUs: 0.1, soonUs: { min: 1, max: 6 } },
  network: {
    delayMs: { min: 0.1, max: 0.5 },
    loopbackMs: { min: 0.02, max: 0.08 },
    loss: 0,
    retransmitMs: 200,
    retransmitMaxMs: 120_000,
    unacknowledgedMs: 924_600,
    lostByPartition: 0.25,
    windowBytes: 256 * 1024,
    split: 0.1,
    merge: 0.5,
    resetOnKill: 0.5,
  },
  links: { highWaterMark: 16, windowBytes: 256 * 1024, reconnectMs: 100 },
  disk: {
    readMs: { min: 0.02, max: 0.1 },
    writeMs: { min: 0.01, max: 0.05 },
    syncMs: { min: 0.2, max: 2 },
    capacityBytes: Number.MAX_SAFE_INTEGER,
    readError: 0,
    keepsUnsynced: true,
  },
};

export function mergeProfile(base: Profile, options: ProfileOptions): Profile {
  return {
    cpu: { ...base.cpu, ...options.cpu },
    network: { ...base.network, ...options.network },
    links: { ...base.links, ...options.links },
    disk: { ...base.disk, ...options.disk },
  };
}
