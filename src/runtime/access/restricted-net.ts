/**
 * Enforces the allow list on all of a cluster's ports. Each connection is checked when it is accepted, before its
 * server sees it. See docs/design/security.md.
 */
import { isLoopback, normalizeAddress } from "../addresses.ts";
import type { ListenOptions, Net, Runtime, Socket } from "../runtime.ts";
import { AccessCheck, type AllowListSource } from "./access-check.ts";
import { formatHostsOnlyLine, formatRefusalLine } from "./refusal.ts";

type RestrictedRuntime = Pick<Runtime, "clock" | "log" | "net" | "timers">;

/** The limit on connections waiting for DNS, and on those waiting for a refusal message. Any more are closed. */
const heldSocketsMax = 64;
/** A refused client has this long to send its request and to read the response. */
const explanationTimeoutMs = 2000;
/** The maximum number of request bytes read before a refusal is sent. */
const requestBytesMax = 1024;
/** In each period, every address and port is logged only once, and at most `linesMax` refusals are logged. */
const logPeriodMs = 60_000;
const linesMax = 20;

/** Returns a `Net` whose listeners accept only this machine and the allow list. */
export function createRestrictedNet(runtime: RestrictedRuntime, source: AllowListSource): Net {
  const filter = new ConnectionFilter(runtime, source);
  return {
    ...runtime.net,
    listen: async (options, onConnection) => {
      let isOpen = true;
      const accept = (socket: Socket) => (isOpen ? onConnection(socket) : drop(socket));
      const listener = await runtime.net.listen(options, (socket) => filter.check(socket, options, accept));
      return {
        get host() {
          return listener.host;
        },
        port: listener.port,
        close: () => {
          isOpen = false;
          return listener.close();
        },
      };
    },
  };
}

class ConnectionFilter {
  readonly #runtime: RestrictedRuntime;
  readonly #access: AccessCheck;
  #waitingCount = 0;
  #explainingCount = 0;
  readonly #logged = new Set<string>();
  #loggedSinceMs = -Infinity;

  constructor(runtime: RestrictedRuntime, source: AllowListSource) {
    this.#runtime = runtime;
    this.#access = new AccessCheck(runtime, source);
  }

  check(socket: Socket, options: ListenOptions, accept: (socket: Socket) => void): void {
    const address = toPlainAddress(socket.remoteAddress);
    // A connection whose source and destination addresses are equal comes from this machine.
    const isOwn = isLoopback(address) || address === toPlainAddress(socket.localAddress);
    // A socket that was reset before it was accepted has no address.
    const decision =
      address === "" ? null : isOwn || this.#access.isAllowed(address, options.service, options.isForHostsOnly);
    const finish = (isAllowed: boolean) => (isAllowed ? accept(socket) : this.#refuse(socket, address, options));
    if (typeof decision === "boolean") finish(decision);
    else if (decision === null || this.#waitingCount >= heldSocketsMax) drop(socket);
    else {
      this.#waitingCount++;
      void decision.then((isAllowed) => {
        this.#waitingCount--;
        finish(isAllowed);
      });
    }
  }

  #refuse(socket: Socket, address: string, { service, isForHostsOnly, explainRefusal }: ListenOptions): void {
    const port = socket.localPort;
    this.#log(isForHostsOnly === true ? formatHostsOnlyLine(address, port) : formatRefusalLine(address, port, service));
    if (explainRefusal === undefined || this.#explainingCount >= heldSocketsMax) {
      drop(socket);
      return;
    }
    this.#explainingCount++;
    const refusal = { cluster: this.#access.cluster, address, service };
    const timer = this.#runtime.timers.after(explanationTimeoutMs, () => socket.destroy());
    let request: Buffer | null = Buffer.alloc(0);
    socket.handle({
      // The rest of the request is read and dropped, since closing with unread bytes would reset the connection and
      // lose the response.
      data: (bytes) => {
        if (request === null) return;
        request = Buffer.concat([request, bytes.subarray(0, requestBytesMax - request.length)]);
        const answer = explainRefusal(request, refusal);
        if (answer === null && request.length < requestBytesMax) return;
        request = null;
        if (answer !== null) socket.write(answer);
        socket.end();
      },
      close: () => {
        timer.cancel();
        this.#explainingCount--;
      },
    });
  }

  #log(line: string): void {
    const nowMs = this.#runtime.clock.monotonicMs();
    if (nowMs - this.#loggedSinceMs >= logPeriodMs) {
      this.#logged.clear();
      this.#loggedSinceMs = nowMs;
    }
    if (this.#logged.has(line) || this.#logged.size >= linesMax) return;
    this.#logged.add(line);
    this.#runtime.log.warn(line);
  }
}

/** Leaves out the zone of a link-local address, such as `%eth0`. */
function toPlainAddress(address: string): string {
  return normalizeAddress(address).replace(/%.*/, "");
}

function drop(socket: Socket): void {
  socket.handle({ data: () => {}, close: () => {} });
  socket.destroy();
}
