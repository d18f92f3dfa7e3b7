/** The sending end of a simulated link, like ZeroMQ's PUSH. It connects again after each break until it is closed. */

import { assert, BoundedQueue } from "../../platform/base/index.ts";
import { isLoopback, isWildcard, type LinkAddress, loopbackAddress } from "../addresses.ts";
import type { PushLink } from "../runtime.ts";
import { Flow } from "./flow.ts";
import type { SimulatedHost } from "./host.ts";
import type { Kernel } from "./kernel.ts";
import type { EndKind, OwnedResource, SimulatedProcess } from "./process.ts";
import { SimulatedPullLink } from "./pull-link.ts";

const writable: Promise<void> = Promise.resolve();
const probeEveryUs = 5_000_000;

export class SimulatedPushLink implements PushLink, OwnedResource {
  readonly address: string;
  readonly process: SimulatedProcess;
  readonly #kernel: Kernel;
  readonly #target: LinkAddress;
  readonly #queue: BoundedQueue<Uint8Array>;
  #flow: Flow<Uint8Array> | null = null;
  #puller: SimulatedPullLink | null = null;
  /** The number of frames in flight or queued at the puller. */
  #unreadFrames = 0;
  #unreadBytes = 0;
  #waiting: (() => void) | null = null;
  #closed = false;
  #isProbing = false;
  #whenEmpty: (() => void) | null = null;

  constructor(kernel: Kernel, process: SimulatedProcess, address: string, target: LinkAddress) {
    this.#kernel = kernel;
    this.process = process;
    this.address = address;
    this.#target = target;
    this.#queue = new BoundedQueue<Uint8Array>(kernel.profile.links.highWaterMark);
    process.hold(this);
    if (process.beginCall()) this.#dial();
  }

  send(frame: Uint8Array): Promise<void> {
    if (!this.process.beginCall()) return new Promise(() => {});
    if (this.#closed) return writable;
    assert(
      this.#waiting === null && this.#queue.push(frame),
      "a link takes one frame at a time: await send before the next",
    );
    this.#pump();
    if (!this.#queue.full) return writable;
    return new Promise((resolve) => {
      this.#waiting = resolve;
    });
  }

  close(lingerMs = 0): Promise<void> {
    if (!this.process.beginCall()) return new Promise(() => {});
    this.#closed = true;
    return new Promise((resolve) => {
      const finish = () => {
        if (this.#whenEmpty === null) return;
        this.#whenEmpty = null;
        this.#detachPuller();
        if (this.#waiting !== null) this.process.dispatch(this.#waiting);
        this.#waiting = null;
        this.process.release(this);
        this.process.dispatch(resolve);
      };
      this.#whenEmpty = finish;
      const { scheduler } = this.#kernel;
      if (lingerMs <= 0) this.#queue.clear();
      if (lingerMs <= 0 || this.#isEmpty()) finish();
      else scheduler.at(scheduler.nowUs + lingerMs * 1000, finish);
    });
  }

  onOwnerEnd(how: EndKind): void {
    this.#closed = true;
    this.#queue.clear();
    if (how === "power off") this.#flow?.close();
    this.#puller?.detach(this);
  }

  /** Called when the puller's process has consumed a frame. */
  onRead(puller: SimulatedPullLink, bytes: number): void {
    if (puller !== this.#puller) return;
    this.#unreadFrames--;
    this.#unreadBytes -= bytes;
    if (this.#queue.size === 0) {
      this.#notifyIfEmpty();
      return;
    }
    const { scheduler, network } = this.#kernel;
    scheduler.at(scheduler.nowUs + network.drawDelayUs(puller.process.host, this.process.host), () => this.#pump());
  }

  /** Called when the notification of the puller's disconnect arrives. */
  onDisconnect(puller: SimulatedPullLink): void {
    if (puller !== this.#puller) return;
    this.#flow?.close();
    this.#detachPuller();
    this.#dialLater();
  }

  /** Models TCP's zero-window probe, which detects a dead puller even if its reset was lost (RFC 9293, 3.8.6.1). */
  probeIfStuck(): void {
    const puller = this.#puller;
    if (this.#queue.size === 0 || puller?.closed !== true || this.#isProbing) return;
    const { scheduler, network } = this.#kernel;
    this.#isProbing = true;
    scheduler.at(scheduler.nowUs + probeEveryUs, () => {
      this.#isProbing = false;
      if (!this.process.alive) return;
      const here = this.process.host;
      const there = puller.process.host;
      if (network.canReach(here, there) && network.canReach(there, here)) this.onDisconnect(puller);
      this.probeIfStuck();
    });
  }

  /** Disconnects from the puller. Frames in flight are not cancelled. */
  #detachPuller(): void {
    this.#flow = null;
    this.#puller?.detach(this);
    this.#puller = null;
    this.#unreadFrames = 0;
    this.#unreadBytes = 0;
  }

  #pump(): void {
    const flow = this.#flow;
    if (flow === null) return;
    const { highWaterMark, windowBytes } = this.#kernel.profile.links;
    while (this.#queue.size > 0 && this.#unreadFrames < highWaterMark && this.#unreadBytes < windowBytes) {
      const frame = this.#queue.shift() as Uint8Array;
      this.#unreadFrames++;
      this.#unreadBytes += frame.length;
      flow.send(frame, this.process.nowUs);
    }
    this.probeIfStuck();
    const waiting = this.#waiting;
    if (waiting !== null && !this.#queue.full) {
      this.#waiting = null;
      this.process.dispatch(waiting);
    }
    this.#notifyIfEmpty();
  }

  #notifyIfEmpty(): void {
    if (this.#whenEmpty !== null && this.#isEmpty()) this.#whenEmpty();
  }

  #isEmpty(): boolean {
    return this.#queue.size === 0 && (this.#flow?.inFlight ?? 0) === 0;
  }

  #dialLater(): void {
    const { scheduler, profile, network } = this.#kernel;
    const waitMs = profile.links.reconnectMs * network.random.between(1, 1.1);
    scheduler.at(scheduler.nowUs + waitMs * 1000, () => this.#dial());
  }

  #dial(): void {
    if (!this.process.alive || (this.#closed && this.#whenEmpty === null)) return;
    const { scheduler, network } = this.#kernel;
    const { host } = this.process;
    const there = this.#findTargetHost();
    if (there === undefined || !network.canReach(host, there) || !network.canReach(there, host)) {
      this.#dialLater();
      return;
    }
    const roundTripUs = network.drawDelayUs(host, there) + network.drawDelayUs(there, host);
    scheduler.at(Math.max(scheduler.nowUs, this.process.nowUs) + roundTripUs, () => this.#connect(there));
  }

  #connect(there: SimulatedHost): void {
    if (!this.process.alive || (this.#closed && this.#whenEmpty === null)) return;
    const puller = this.#findPuller(there);
    if (puller === undefined || !this.#kernel.network.canReach(this.process.host, there)) {
      this.#dialLater();
      return;
    }
    this.#puller = puller;
    puller.attach(this);
    const flow: Flow<Uint8Array> = new Flow(
      this.#kernel.network,
      this.process.host,
      there,
      (frame) => this.#onArrival(puller, frame),
      () => this.onDisconnect(puller),
    );
    this.#flow = flow;
    this.#pump();
  }

  /** A frame has reached the puller's host. */
  #onArrival(puller: SimulatedPullLink, frame: Uint8Array): void {
    if (!puller.closed) {
      puller.receive(frame, this);
      if (puller === this.#puller && this.#queue.size === 0) this.#notifyIfEmpty();
      return;
    }
    this.#kernel.network.sendOnce(puller.process.host, this.process.host, () => this.onDisconnect(puller));
  }

  #findTargetHost(): SimulatedHost | undefined {
    const target = this.#target;
    if (target.kind === "ipc" || isLoopback(target.host) || isWildcard(target.host)) return this.process.host;
    return this.#kernel.findHost(target.host);
  }

  #findPuller(there: SimulatedHost): SimulatedPullLink | undefined {
    const target = this.#target;
    const local = target.kind === "tcp" && there === this.process.host && isLoopback(target.host);
    const owner =
      target.kind === "ipc"
        ? there.paths.get(target.path)
        : there.findOwner(target.port, local ? loopbackAddress : there.address);
    return owner instanceof SimulatedPullLink ? owner : undefined;
  }
}
