/** TCP of one simulated process, with names, ports, the handshake and its timeouts. */

import { isLoopback, isWildcard, loopbackAddress } from "../addresses.ts";
import { type ConnectOptions, type Listener, type ListenOptions, type Net, NetError, type Socket } from "../runtime.ts";
import type { SimulatedEvent } from "./event-heap.ts";
import type { PortOwner, SimulatedHost } from "./host.ts";
import type { Kernel } from "./kernel.ts";
import type { OwnedResource, SimulatedProcess } from "./process.ts";
import { SimulatedSocket } from "./socket.ts";

/** The delay before the first SYN retransmission, which then doubles (RFC 6298 §2.1). */
const synRetryUs = 1_000_000;
/** The duration of a system call. */
const systemCallUs = 20;

export class SimulatedNet implements Net {
  readonly #kernel: Kernel;
  readonly #process: SimulatedProcess;

  constructor(kernel: Kernel, process: SimulatedProcess) {
    this.#kernel = kernel;
    this.#process = process;
  }

  listen(options: ListenOptions, onConnection: (socket: Socket) => void): Promise<Listener> {
    return this.#defer((resolve, reject) => {
      const listener = bindListener(this.#kernel, this.#process, options, onConnection);
      if (listener instanceof NetError) reject(listener);
      else resolve(listener);
    });
  }

  connect(options: ConnectOptions): Promise<Socket> {
    return this.#defer((resolve, reject) => {
      const target = findTarget(this.#kernel, this.#process.host, options.host);
      if (target instanceof NetError) return reject(target);
      new Handshake(this.#kernel, this.#process, target, options, resolve, reject).start();
    });
  }

  /** Settles the promise in a later turn, or never if the process has died by then. */
  #defer<T>(begin: (resolve: (value: T) => void, reject: (error: NetError) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const process = this.#process;
      if (!process.beginCall()) return;
      const { scheduler } = this.#kernel;
      scheduler.at(process.nowUs + systemCallUs, () => {
        if (!process.alive) return;
        begin(
          (value) => process.dispatch(() => resolve(value)),
          (error) => process.dispatch(() => reject(error)),
        );
      });
    });
  }
}

interface Target {
  readonly host: SimulatedHost;
  /** Either the loopback address or the host's address. */
  readonly address: string;
}

function findTarget(kernel: Kernel, from: SimulatedHost, name: string): Target | NetError {
  if (isLoopback(name) || isWildcard(name)) return { host: from, address: loopbackAddress };
  const host = kernel.findHost(name);
  if (host !== undefined) return { host, address: host.address };
  if (/^[\d.]+$|:/.test(name)) return new NetError("EHOSTUNREACH", `connect EHOSTUNREACH ${name}`);
  return new NetError("ENOTFOUND", `getaddrinfo ENOTFOUND ${name}`);
}

class SimulatedListener implements Listener, PortOwner, OwnedResource {
  readonly host: string;
  readonly port: number;
  readonly boundAddress: string | null;
  readonly process: SimulatedProcess;
  readonly #onConnection: (socket: Socket) => void;
  #closed = false;

  constructor(
    process: SimulatedProcess,
    host: string,
    boundAddress: string | null,
    port: number,
    onConnection: (socket: Socket) => void,
  ) {
    this.process = process;
    this.host = host;
    this.boundAddress = boundAddress;
    this.port = port;
    this.#onConnection = onConnection;
  }

  /** Delivers an established connection to the listening process in its next turn. */
  accept(socket: SimulatedSocket): void {
    this.process.dispatch(() => {
      if (this.#closed) return socket.destroy();
      if (socket.closed) return;
      socket.onOpen();
      this.#onConnection(socket);
    });
  }

  close(): Promise<void> {
    if (!this.process.beginCall()) return new Promise(() => {});
    if (!this.#closed) {
      this.#closed = true;
      this.process.release(this);
      this.process.host.unbind(this.port, this);
    }
    return new Promise((resolve) => this.process.dispatch(resolve));
  }

  onOwnerEnd(): void {
    this.#closed = true;
    this.process.host.unbind(this.port, this);
  }
}

function bindListener(
  kernel: Kernel,
  process: SimulatedProcess,
  options: ListenOptions,
  onConnection: (socket: Socket) => void,
): SimulatedListener | NetError {
  const { host } = process;
  const bindHost = options.host;
  if (bindHost !== undefined && !isWildcard(bindHost) && !host.isOwn(bindHost)) {
    const known = kernel.findHost(bindHost) !== undefined || /^[\d.]+$|:/.test(bindHost);
    const code = known ? "EADDRNOTAVAIL" : "ENOTFOUND";
    return new NetError(code, `listen ${code}: ${bindHost}:${options.port}`);
  }
  let boundAddress: string | null = null;
  if (bindHost !== undefined && !isWildcard(bindHost))
    boundAddress = isLoopback(bindHost) ? loopbackAddress : host.address;
  const port = options.port === 0 ? host.allocateEphemeralPort() : options.port;
  const listener = new SimulatedListener(
    process,
    boundAddress ?? (bindHost === "0.0.0.0" ? bindHost : "::"),
    boundAddress,
    port,
    onConnection,
  );
  if (!host.bind(port, listener))
    return new NetError("EADDRINUSE", `listen EADDRINUSE: address already in use ${bindHost ?? "::"}:${port}`);
  process.hold(listener);
  return listener;
}

/** A connection attempt, from the first SYN to the socket, the refusal or the timeout. */
class Handshake {
  readonly #kernel: Kernel;
  readonly #process: SimulatedProcess;
  readonly #target: Target;
  readonly #options: ConnectOptions;
  readonly #resolve: (socket: Socket) => void;
  readonly #reject: (error: NetError) => void;
  readonly #localPort: number;
  #retryUs = synRetryUs;
  #timeout: SimulatedEvent | null = null;
  #done = false;

  constructor(
    kernel: Kernel,
    process: SimulatedProcess,
    target: Target,
    options: ConnectOptions,
    resolve: (socket: Socket) => void,
    reject: (error: NetError) => void,
  ) {
    this.#kernel = kernel;
    this.#process = process;
    this.#target = target;
    this.#options = options;
    this.#resolve = resolve;
    this.#reject = reject;
    this.#localPort = process.host.allocateEphemeralPort();
  }

  start(): void {
    const { scheduler } = this.#kernel;
    const endUs = scheduler.nowUs + this.#options.timeoutMs * 1000;
    this.#timeout = scheduler.at(endUs, () => this.#fail("ETIMEDOUT"));
    this.#sendSyn();
  }

  #sendSyn(): void {
    if (this.#done || !this.#process.alive) return;
    const { network, scheduler } = this.#kernel;
    const { host } = this.#process;
    const there = this.#target.host;
    if (!network.canReach(host, there) || network.shouldDrop(host, there)) {
      this.#retry();
      return;
    }
    scheduler.at(scheduler.nowUs + network.drawDelayUs(host, there), () => this.#onSyn());
  }

  #retry(): void {
    const { scheduler } = this.#kernel;
    scheduler.at(scheduler.nowUs + this.#retryUs, () => this.#sendSyn());
    this.#retryUs *= 2;
  }

  /** Handles the SYN's arrival at the server's host. The reply may be lost too. */
  #onSyn(): void {
    if (this.#done) return;
    const { network, scheduler } = this.#kernel;
    const { host } = this.#process;
    const there = this.#target.host;
    if (!network.canReach(host, there) || !network.canReach(there, host) || network.shouldDrop(there, host)) {
      this.#retry();
      return;
    }
    const backUs = scheduler.nowUs + network.drawDelayUs(there, host);
    const owner = there.findOwner(this.#options.port, this.#target.address);
    if (!(owner instanceof SimulatedListener)) {
      scheduler.at(backUs, () => this.#fail("ECONNREFUSED"));
      return;
    }
    const { dialled, accepted } = SimulatedSocket.pair(this.#kernel, this.#process, owner.process, {
      localAddress: there === host && this.#target.address === loopbackAddress ? loopbackAddress : host.address,
      localPort: this.#localPort,
      remoteAddress: this.#target.address,
      remotePort: this.#options.port,
    });
    owner.accept(accepted);
    scheduler.at(backUs, () => this.#succeed(dialled));
  }

  #succeed(socket: SimulatedSocket): void {
    if (!this.#process.alive) return;
    if (this.#done) {
      socket.destroy();
      return;
    }
    this.#finish();
    if (socket.closed) {
      this.#reject(new NetError("ECONNRESET", `connect ECONNRESET ${this.#formatTarget()}`));
      return;
    }
    this.#resolve(socket);
    socket.onOpen();
  }

  #fail(code: string): void {
    if (this.#done) return;
    this.#finish();
    this.#reject(new NetError(code, `connect ${code} ${this.#formatTarget()}`));
  }

  #finish(): void {
    this.#done = true;
    if (this.#timeout !== null) this.#kernel.scheduler.cancel(this.#timeout);
  }

  #formatTarget(): string {
    return `${this.#target.address}:${this.#options.port}`;
  }
}
