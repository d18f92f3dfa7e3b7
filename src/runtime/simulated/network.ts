/** Models reachability and latency between simulated hosts, for both sockets and links. */

import type { SeededRandom } from "../random.ts";
import type { SimulatedHost } from "./host.ts";
import type { NetworkProfile } from "./profile.ts";
import type { Scheduler } from "./scheduler.ts";

export class Network {
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
  profile: NetworkProfile;
  /** Called for every delivery over a connection. */
  watch: ((from: SimulatedHost, to: SimulatedHost) => void) | null = null;
  /** The ordered pairs of hosts between which traffic is blocked. */
  readonly #blocked = new Set<number>();

  constructor(scheduler: Scheduler, random: SeededRandom, profile: NetworkProfile) {
    this.scheduler = scheduler;
    this.random = random;
    this.profile = profile;
  }

  block(from: SimulatedHost, to: SimulatedHost): void {
    this.#blocked.add(toPairKey(from, to));
  }

  unblock(from: SimulatedHost, to: SimulatedHost): void {
    this.#blocked.delete(toPairKey(from, to));
  }

  unblockAll(): void {
    this.#blocked.clear();
  }

  /** Returns whether a packet sent by `from` now would reach `to`. */
  canReach(from: SimulatedHost, to: SimulatedHost): boolean {
    if (from === to) return from.up;
    return from.up && to.up && (this.#blocked.size === 0 || !this.#blocked.has(toPairKey(from, to)));
  }

  /** Decides randomly whether a segment is lost. */
  shouldDrop(from: SimulatedHost, to: SimulatedHost): boolean {
    return from !== to && this.profile.loss > 0 && this.random.chance(this.profile.loss);
  }

  drawDelayUs(from: SimulatedHost, to: SimulatedHost): number {
    const { profile, random } = this;
    const range = from === to ? profile.loopbackMs : profile.delayMs;
    return random.between(range.min, range.max) * 1000;
  }

  /** Sends a packet that is never retransmitted, such as a reset. */
  sendOnce(from: SimulatedHost, to: SimulatedHost, arrive: () => void): void {
    const { scheduler } = this;
    if (!this.canReach(from, to) || this.shouldDrop(from, to)) return;
    scheduler.at(scheduler.nowUs + this.drawDelayUs(from, to), () => {
      if (this.canReach(from, to)) arrive();
    });
  }
}

function toPairKey(from: SimulatedHost, to: SimulatedHost): number {
  return from.index * 65_536 + to.index;
}
