/**
 * Decides who may connect to this process's ports. Each connection is checked when it is accepted, before its server
 * sees it: by account if it comes from this machine or another of the cluster's hosts, and by address otherwise.
 * See docs/design/security.md.
 */
import { isLoopback } from "../addresses.ts";
import type { Listener, ListenOptions, Net, Runtime, Socket } from "../runtime.ts";
import { AccessCheck, type AllowListSource } from "./access-check.ts";
import type { LocalAccounts } from "./accounts.ts";
import { allUsersSource, formatUserSource, isOwnerOrRoot, toPlainAddress } from "./accounts.ts";
import type { Refusal } from "./allow-list.ts";
import { askForAccount, type ClientAccount } from "./host-accounts.ts";
import {
  formatAccountLine,
  formatRefusalLine,
  formatSilentHostLine,
  formatUnknownAccountLine,
  noAccountLookupError,
} from "./refusal.ts";

export interface AccessRules {
  /** The cluster's allow list. Null admits every other machine, and no other account of this one. */
  readonly allowList: AllowListSource | null;
  /** Null if the system cannot tell who owns a connection. Every account of this machine is then admitted. */
  readonly accounts: LocalAccounts | null;
}

type RestrictedRuntime = Pick<Runtime, "clock" | "log" | "net" | "random" | "timers">;
type Accept = (socket: Socket) => void;

interface OtherClient {
  /** Null if `host` didn't answer. */
  readonly account: Exclude<ClientAccount, "owner"> | null;
  /** Absent for a client on this machine. */
  readonly host?: string;
}

/** The limit on connections waiting for a name, and on those waiting for a refusal message. Any more are closed. */
const heldSocketsMax = 64;
/** The limit on connections waiting for another host's answer. It is higher, as the owner's bursts wait there. */
const questionsMax = 1024;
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
  readonly #allowList: AllowListSource | null;
  readonly #access: AccessCheck | null;
  readonly #accounts: LocalAccounts | null;
  readonly #lookups = new WaitingRoom(heldSocketsMax);
  readonly #questions = new WaitingRoom(questionsMax);
  #explainingCount = 0;
  readonly #logged = new Set<string>();
  #loggedSinceMs = -Infinity;

  constructor(runtime: RestrictedRuntime, { allowList, accounts }: AccessRules) {
    this.#runtime = runtime;
    this.#allowList = allowList;
    this.#access = allowList === null ? null : new AccessCheck(runtime, allowList);
    this.#accounts = accounts;
  }

  /** Returns false if every local connection would be refused, because the system names no accounts. */
  async canAdmitOwner({ port }: Listener, options: ListenOptions): Promise<boolean> {
    const isWorking = (await this.#accounts?.isLookupWorking?.(port)) ?? true;
    return isWorking || this.#isListed(allUsersSource, options);
  }

  check(socket: Socket, options: ListenOptions, accept: Accept): void {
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

  #checkAddress(socket: Socket, address: string, options: ListenOptions, accept: Accept): void {
    const access = this.#access;
    if (access === null) {
      accept(socket);
      return;
    }
    const { service } = options;
    const finish = (isAllowed: boolean) => {
      if (isAllowed) return this.#checkHostAccount(socket, access.findHost(address, service), options, accept);
      this.#log(formatRefusalLine(address, socket.localPort, service));
      this.#refuse(socket, options, { cluster: access.cluster, address, service });
    };
    const decision = access.isAllowed(address, service);
    if (typeof decision === "boolean") finish(decision);
    else this.#lookups.hold(socket, () => decision, finish);
  }

  /** Asks one of the cluster's hosts whose connection this is. `host` is null if its address is allowed as a whole. */
  #checkHostAccount(socket: Socket, host: string | null, options: ListenOptions, accept: Accept): void {
    const key = host === null || this.#isListed(allUsersSource, options) ? null : this.#allowList?.readAccessKey();
    if (host === null || !key) {
      accept(socket);
      return;
    }
    const finish = (account: ClientAccount | null) => {
      socket.isOwner = account === "owner";
      return account === "owner" ? accept(socket) : this.#checkUser(socket, { account, host }, options, accept);
    };
    this.#questions.hold(socket, () => askForAccount(this.#runtime, key, host, socket), finish);
  }

  #checkAccount(socket: Socket, options: ListenOptions, accept: Accept): void {
    const accounts = this.#accounts;
    if (accounts === null) {
      accept(socket);
      return;
    }
    const decide = (uid: number | null) => {
      socket.isOwner = isOwnerOrRoot(accounts, uid);
      if (socket.isOwner || this.#isListed(allUsersSource, options)) return accept(socket);
      if (uid === null) return this.#checkUser(socket, { account: "unknown" }, options, accept);
      const finish = (name: string) => this.#checkUser(socket, { account: { uid: `${uid}`, name } }, options, accept);
      this.#lookups.hold(socket, () => accounts.findName(uid), finish);
    };
    const uid = accounts.findClientUid(socket);
    if (uid instanceof Promise) void uid.then(decide);
    else decide(uid);
  }

  /** Admits another account if the list names it. */
  #checkUser(socket: Socket, { account, host }: OtherClient, options: ListenOptions, accept: Accept): void {
    const { service } = options;
    const user = account === "unknown" ? null : account;
    if (user !== null && [user.name, user.uid].some((each) => this.#isListed(formatUserSource(each), options))) {
      accept(socket);
      return;
    }
    const silentHost = account === null ? host : undefined;
    if (silentHost !== undefined) this.#log(formatSilentHostLine(silentHost, socket.localPort, service));
    else if (user !== null) this.#log(formatAccountLine(user.name, host, socket.localPort, service));
    // A connection without an owner is usually a probe that has already disconnected, so it is not logged.
    else options.onUnknownAccount?.();
    const refusal = { cluster: this.#access?.cluster ?? null, user: user?.name ?? null, silentHost, service };
    const findOwner = async () => (await this.#accounts?.findName(this.#accounts.ownUid)) ?? "unknown";
    this.#lookups.hold(socket, findOwner, (owner) => this.#refuse(socket, options, { ...refusal, owner }));
  }

  #isListed(source: string, { service }: ListenOptions): boolean {
    return this.#access?.isListed(source, service) === true;
  }

  #refuse(socket: Socket, { explainRefusal, speaksFirst, isErrorIgnored }: ListenOptions, refusal: Refusal): void {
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
      if (bytes.length > 0 && "user" in refusal && refusal.user === null && refusal.silentHost === undefined)
        this.#log(formatUnknownAccountLine(socket.localPort, refusal.service));
      request = Buffer.concat([request, bytes.subarray(0, requestBytesMax - request.length)]);
      const answer = explainRefusal(request, refusal);
      if (answer === null && request.length < requestBytesMax) return;
      request = isErrorIgnored?.(request) === true ? Buffer.alloc(0) : null;
      if (answer !== null) socket.write(answer);
      if (request === null) socket.end();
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

/** Keeps a limited number of connections waiting. */
class WaitingRoom {
  #freeCount: number;

  constructor(size: number) {
    this.#freeCount = size;
  }

  /** Runs a lookup that never rejects, or closes the connection if too many are waiting already. */
  hold<Result>(socket: Socket, lookUp: () => Promise<Result>, finish: (result: Result) => void): void {
    if (this.#freeCount === 0) {
      drop(socket);
      return;
    }
    this.#freeCount--;
    void lookUp().then((result) => {
      this.#freeCount++;
      finish(result);
    });
  }
}

function drop(socket: Socket): void {
  socket.handle({ data: () => {}, close: () => {} });
  socket.destroy();
}
