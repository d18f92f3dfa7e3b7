/**
 * Decides who may connect to this process's ports. Each connection is checked when it is accepted, before its server
 * sees it: by account if it comes from this machine, and by address otherwise. See docs/design/security.md.
 */
import { isLoopback } from "../addresses.ts";
import type { Listener, ListenOptions, Net, Runtime, Socket } from "../runtime.ts";
import { AccessCheck, type AllowListSource } from "./access-check.ts";
import type { LocalAccounts } from "./accounts.ts";
import { allUsersSource, formatUserSource, isOwnerOrRoot, toPlainAddress } from "./accounts.ts";
import type { Refusal } from "./allow-list.ts";
import { formatAccountLine, formatRefusalLine, formatUnknownAccountLine, noAccountLookupError } from "./refusal.ts";

export interface AccessRules {
  /** The cluster's allow list. Null admits every other machine, and no other account of this one. */
  readonly allowList: AllowListSource | null;
  /** Null if the system cannot tell who owns a connection. Every account of this machine is then admitted. */
  readonly accounts: LocalAccounts | null;
}

type RestrictedRuntime = Pick<Runtime, "clock" | "log" | "net" | "timers">;

/** The limit on connections waiting for a name, and on those waiting for a refusal message. Any more are closed. */
const heldSocketsMax = 64;
/** A refused client has this long to send its request and to read the response. */
const explanationTimeoutMs = 2000;
/** The maximum number of request bytes read before a refusal is sent. */
const requestBytesMax = 1024;
/** In each period, every address and port is logged only once, and at most `linesMax` refusals are logged. */
const logPeriodMs = 60_000;
const linesMax = 20;

/** Returns a `Net` whose listeners enforce the rules, unless they are opened with `isPublic`. */
export function createRestrictedNet(runtime: RestrictedRuntime, rules: AccessRules): Net {
  const filter = new ConnectionFilter(runtime, rules);
  return {
    ...runtime.net,
    listen: async (options, onConnection) => {
      if (options.isPublic === true) return runtime.net.listen(options, onConnection);
      let isOpen = true;
      const accept = (socket: Socket) => (isOpen ? onConnection(socket) : drop(socket));
      const listener = await runtime.net.listen(options, (socket) => filter.check(socket, options, accept));
      if (!(await filter.canAdmitOwner(listener, options))) {
        await listener.close();
        throw noAccountLookupError();
      }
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
  readonly #access: AccessCheck | null;
  readonly #accounts: LocalAccounts | null;
  #waitingCount = 0;
  #explainingCount = 0;
  readonly #logged = new Set<string>();
  #loggedSinceMs = -Infinity;

  constructor(runtime: RestrictedRuntime, { allowList, accounts }: AccessRules) {
    this.#runtime = runtime;
    this.#access = allowList === null ? null : new AccessCheck(runtime, allowList);
    this.#accounts = accounts;
  }

  /** Returns false if every local connection would be refused, because the system names no accounts. */
  async canAdmitOwner({ port }: Listener, { service }: ListenOptions): Promise<boolean> {
    const isWorking = (await this.#accounts?.isLookupWorking?.(port)) ?? true;
    return isWorking || this.#access?.isListed(allUsersSource, service) === true;
  }

  check(socket: Socket, options: ListenOptions, accept: (socket: Socket) => void): void {
    const address = toPlainAddress(socket.remoteAddress);
    // A socket that was reset before it was accepted has no address.
    if (address === "") drop(socket);
    else if (this.#isLocal(address, toPlainAddress(socket.localAddress))) this.#checkAccount(socket, options, accept);
    else this.#checkAddress(socket, address, options, accept);
  }

  /** A local client can choose any of the machine's addresses as its source, including one on the allow list. */
  #isLocal(from: string, to: string): boolean {
    if (isLoopback(from) || from === to) return true;
    return this.#accounts !== null && (isLoopback(to) || this.#accounts.isOwnAddress(from));
  }

  #checkAddress(socket: Socket, address: string, options: ListenOptions, accept: (socket: Socket) => void): void {
    const access = this.#access;
    const { service } = options;
    const finish = (isAllowed: boolean) => {
      if (isAllowed || access === null) return accept(socket);
      this.#log(formatRefusalLine(address, socket.localPort, service));
      this.#refuse(socket, options, { cluster: access.cluster, address, service });
    };
    const decision = access?.isAllowed(address, service) ?? true;
    if (typeof decision === "boolean") finish(decision);
    else this.#hold(socket, decision, finish);
  }

  #checkAccount(socket: Socket, options: ListenOptions, accept: (socket: Socket) => void): void {
    const accounts = this.#accounts;
    if (accounts === null) {
      accept(socket);
      return;
    }
    const { service } = options;
    const isListed = (source: string) => this.#access?.isListed(source, service) === true;
    const decide = (uid: number | null) => {
      if (isOwnerOrRoot(accounts, uid) || isListed(allUsersSource)) return accept(socket);
      if (uid === null) options.onUnknownAccount?.();
      const names = Promise.all([accounts.findName(accounts.ownUid), uid === null ? null : accounts.findName(uid)]);
      this.#hold(socket, names, ([owner, user]) => {
        if (user !== null && [user, `${uid}`].map(formatUserSource).some(isListed)) return accept(socket);
        // A connection without an owner is usually a probe that has already disconnected, so it is not logged.
        if (user !== null) this.#log(formatAccountLine(user, socket.localPort, service));
        this.#refuse(socket, options, { cluster: this.#access?.cluster ?? null, owner, user, service });
      });
    };
    const uid = accounts.findClientUid(socket);
    if (uid instanceof Promise) void uid.then(decide);
    else decide(uid);
  }

  /** Keeps a connection waiting for a lookup that never rejects, or closes it if too many are waiting already. */
  #hold<Result>(socket: Socket, lookup: Promise<Result>, finish: (result: Result) => void): void {
    if (this.#waitingCount >= heldSocketsMax) {
      drop(socket);
      return;
    }
    this.#waitingCount++;
    void lookup.then((result) => {
      this.#waitingCount--;
      finish(result);
    });
  }

  #refuse(socket: Socket, { explainRefusal, speaksFirst }: ListenOptions, refusal: Refusal): void {
    if (explainRefusal === undefined || this.#explainingCount >= heldSocketsMax) {
      drop(socket);
      return;
    }
    this.#explainingCount++;
    const timer = this.#runtime.timers.after(explanationTimeoutMs, () => socket.destroy());
    let request: Buffer | null = Buffer.alloc(0);
    // The rest of the request is read and dropped, since closing with unread bytes would reset the connection and
    // lose the response.
    const data = (bytes: Uint8Array) => {
      if (request === null) return;
      // Such a client has already closed its socket, so only the log can tell that its request was lost.
      if (bytes.length > 0 && "user" in refusal && refusal.user === null)
        this.#log(formatUnknownAccountLine(socket.localPort, refusal.service));
      request = Buffer.concat([request, bytes.subarray(0, requestBytesMax - request.length)]);
      const answer = explainRefusal(request, refusal);
      if (answer === null && request.length < requestBytesMax) return;
      request = null;
      if (answer !== null) socket.write(answer);
      socket.end();
    };
    socket.handle({
      data,
      close: () => {
        timer.cancel();
        this.#explainingCount--;
      },
    });
    if (speaksFirst === true) data(new Uint8Array());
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

function drop(socket: Socket): void {
  socket.handle({ data: () => {}, close: () => {} });
  socket.destroy();
}
