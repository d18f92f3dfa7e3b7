/** The receiving end of a simulated link, like ZeroMQ's PULL. */

import { BoundedQueue } from "../../platform/base/index.ts";
import { isLoopback, isWildcard, type LinkAddress, loopbackAddress } from "../addresses.ts";
import { NetError, type PullLink } from "../runtime.ts";
import type { PortOwner } from "./host.ts";
import type { Kernel } from "./kernel.ts";
import type { EndKind, OwnedResource, SimulatedProcess } from "./process.ts";
import { hashBytes, traced } from "./trace.ts";

/** The sending end of a link, as the receiving end sees it. */
interface Pusher {
  readonly process: SimulatedProcess;
  probeIfStuck(): void;
  onRead(puller: SimulatedPullLink, bytes: number): void;
  onDisconnect(puller: SimulatedPullLink): void;
}

/** A limit on the total of queued frames. Each pusher is already limited by its own window. */
const waitingFrames = 1 << 20;

export class SimulatedPullLink implements PullLink, PortOwner, OwnedResource {
  readonly address: string;
  readonly boundAddress: string | null;
  readonly process: SimulatedProcess;
  readonly #kernel: Kernel;
  readonly #unbind: () => void;
  readonly #onFrame: (frame: Uint8Array) => void;
  readonly #inbox = new BoundedQueue<{ frame: Uint8Array; from: Pusher }>(waitingFrames);
  readonly #pushers = new Set<Pusher>();
  #readPlanned = false;
  #paused = false;
  #closed = false;

  constructor(
    kernel: Kernel,
    process: SimulatedProcess,
    binding: { readonly address: string; readonly boundAddress: string | null },
    unbind: (self: PortOwner) => void,
    onFrame: (frame: Uint8Array) => void,
  ) {
    this.#kernel = kernel;
    this.process = process;
    this.address = binding.address;
    this.boundAddress = binding.boundAddress;
    this.#unbind = () => unbind(this);
    this.#onFrame = onFrame;
  }

  get closed(): boolean {
    return this.#closed;
  }

  attach(pusher: Pusher): void {
    this.#pushers.add(pusher);
  }

  detach(pusher: Pusher): void {
    this.#pushers.delete(pusher);
  }

  receive(frame: Uint8Array, from: Pusher): void {
    this.#inbox.push({ frame, from });
    this.#planRead();
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    if (!this.process.beginCall()) return;
    this.#paused = false;
    this.#planRead();
  }

  close(): Promise<void> {
    if (!this.process.beginCall()) return new Promise(() => {});
    if (!this.#closed) {
      this.process.release(this);
      this.#shutDown(true);
    }
    return new Promise((resolve) => this.process.dispatch(resolve));
  }

  onOwnerEnd(how: EndKind): void {
    this.#shutDown(how !== "power off");
  }

  #shutDown(notifiesPushers: boolean): void {
    this.#closed = true;
    this.#inbox.clear();
    this.#unbind();
    for (const pusher of this.#pushers) pusher.probeIfStuck();
    if (!notifiesPushers) return;
    const { network } = this.#kernel;
    for (const pusher of this.#pushers) {
      network.sendOnce(this.process.host, pusher.process.host, () => pusher.onDisconnect(this));
    }
  }

  #planRead(): void {
    if (this.#readPlanned || this.#paused || this.#closed || this.#inbox.size === 0) return;
    this.#readPlanned = true;
    this.process.dispatch(() => this.#read());
  }

  #read(): void {
    this.#readPlanned = false;
    if (this.#paused || this.#closed) return;
    const next = this.#inbox.shift();
    if (next === undefined) return;
    const { frame, from } = next;
    this.#kernel.record(
      this.process,
      traced.frame,
      hashBytes(frame),
      () => `${this.address} received a frame of ${frame.length} bytes`,
    );
    from.onRead(this, frame.length);
    this.#planRead();
    this.#onFrame(frame);
  }
}

/** Binds a pull link to the address, or returns the error. */
export function bindPull(
  kernel: Kernel,
  process: SimulatedProcess,
  address: LinkAddress,
  onFrame: (frame: Uint8Array) => void,
): SimulatedPullLink | NetError {
  const { host } = process;
  if (address.kind === "ipc") {
    const { path } = address;
    if (host.paths.has(path)) return new NetError("EADDRINUSE", `address already in use: ipc://${path}`);
    const binding = { address: `ipc://${path}`, boundAddress: null };
    const link = new SimulatedPullLink(kernel, process, binding, () => host.paths.delete(path), onFrame);
    host.paths.set(path, link);
    process.hold(link);
    return link;
  }
  const anywhere = isWildcard(address.host);
  if (!anywhere && !host.isOwn(address.host))
    return new NetError("EADDRNOTAVAIL", `not an address of ${host.name}: ${address.host}`);
  const port = address.port === 0 ? host.allocateEphemeralPort() : address.port;
  const namedAddress = isLoopback(address.host) ? loopbackAddress : host.address;
  const boundAddress = anywhere ? null : namedAddress;
  const binding = { address: `tcp://${boundAddress ?? host.address}:${port}`, boundAddress };
  const link = new SimulatedPullLink(kernel, process, binding, (self) => host.unbind(port, self), onFrame);
  if (!host.bind(port, link)) return new NetError("EADDRINUSE", `address already in use: ${binding.address}`);
  process.hold(link);
  return link;
}
