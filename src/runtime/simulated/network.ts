/** The network knows which host reaches which, and how long that takes. Sockets and links share it. */

import type { SeededRandom } from "../random.ts";
import type { SimulatedHost } from "./host.ts";
import type { NetworkProfile } from "./profile.ts";
import type { Scheduler } from "./scheduler.ts";

export class Network {
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
  profile: NetworkProfile;
  /** Hears of everything that has arrived over a connection. */
  watch: ((from: SimulatedHost, to: SimulatedHost) => void) | null = null;
  /** Ordered pairs of hosts that nothing passes between. */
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

  /** Whether what leaves `from` now gets to `to`. */
  canReach(from: SimulatedHost, to: SimulatedHost): boolean {
    if (from === to) return from.up;
    return from.up && to.up && (this.#blocked.size === 0 || !this.#blocked.has(toPairKey(from, to)));
  }

  /** Whether a segment is lost by chance. */
  shouldDrop(from: SimulatedHost, to: SimulatedHost): boolean {
    return from !== to && this.profile.loss > 0 && this.random.chance(this.profile.loss);
  }

  drawDelayUs(from: SimulatedHost, to: SimulatedHost): number {
    const { profile, random } = this;
    const range = from === to ? profile.loopbackMs : profile.delayMs;
    return random.between(range.min, range.max) * 1000;
  }

  /** Something that is sent once and never again, such as a reset. */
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
