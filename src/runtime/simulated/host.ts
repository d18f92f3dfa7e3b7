/** A simulated machine has an address, a clock that may be wrong, ports, a disk, and power. */

import { isLoopback } from "../addresses.ts";
import type { SeededRandom } from "../random.ts";
import { Disk } from "./disk.ts";
import type { Profile } from "./profile.ts";
import type { Scheduler } from "./scheduler.ts";

/** What a new host needs from the kernel. */
interface HostKernel {
  readonly hosts: ReadonlyMap<string, SimulatedHost>;
  readonly profile: Profile;
  readonly scheduler: Scheduler;
  readonly startMs: number;
  createRandom(stream: string): SeededRandom;
}

/** The owner of a TCP port: a listener of sockets, or a link that pulls. */
export interface PortOwner {
  /** The bound address, or null for all of the host's addresses. */
  readonly boundAddress: string | null;
}

const firstEphemeralPort = 32_768;
const lastEphemeralPort = 60_999;

export class SimulatedHost {
  readonly name: string;
  readonly address: string;
  readonly index: number;
  readonly disk: Disk;
  readonly random: SeededRandom;
  /** Added to the wall clock, ms. */
  skewMs = 0;
  up = true;
  /** The number of cores reported to the host's processes. */
  cores = 1;
  /** The origin of this host's monotonic clock. It differs between hosts, as on real machines. */
  readonly bootUs: number;
  readonly ports = new Map<number, PortOwner[]>();
  /** Unix sockets by path, for links. */
  readonly paths = new Map<string, PortOwner>();
  #nextPort: number;

  constructor(kernel: HostKernel, name: string) {
    this.name = name;
    this.index = kernel.hosts.size + 1;
    this.address = `10.0.${this.index >> 8}.${this.index & 255}`;
    this.random = kernel.createRandom(`host ${name}`);
    this.bootUs = -Math.floor(this.random.float() * 1e9);
    this.disk = new Disk(
      this.random,
      kernel.profile.disk,
      () => kernel.startMs + kernel.scheduler.nowUs / 1000 + this.skewMs,
    );
    this.#nextPort = firstEphemeralPort + this.random.below(lastEphemeralPort - firstEphemeralPort);
  }

  /** Returns true if `address`, when used on this host, refers to this host. */
  isOwn(address: string): boolean {
    return isLoopback(address) || address === this.name || address === this.address;
  }

  /** Returns a port that has no listener. */
  allocateEphemeralPort(): number {
    do {
      this.#nextPort = this.#nextPort >= lastEphemeralPort ? firstEphemeralPort : this.#nextPort + 1;
    } while (this.ports.has(this.#nextPort));
    return this.#nextPort;
  }

  /** Binds a port. Returns false if it is already in use on an overlapping address. */
  bind(port: number, owner: PortOwner): boolean {
    const owners = this.ports.get(port) ?? [];
    for (const other of owners) {
      if (owner.boundAddress === null || other.boundAddress === null || other.boundAddress === owner.boundAddress)
        return false;
    }
    this.ports.set(port, [...owners, owner]);
    return true;
  }

  unbind(port: number, owner: PortOwner): void {
    const rest = (this.ports.get(port) ?? []).filter((other) => other !== owner);
    if (rest.length === 0) this.ports.delete(port);
    else this.ports.set(port, rest);
  }

  /** Returns the owner of this port at `address` (the loopback's or the host's own). */
  findOwner(port: number, address: string): PortOwner | undefined {
    return this.ports.get(port)?.find((owner) => owner.boundAddress === null || owner.boundAddress === address);
  }
}
