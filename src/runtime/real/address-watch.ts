/**
 * Detects that this machine or a peer has a new address, as with DHCP. TCP does not report that: a listener stays bound
 * to the old address, and a connection retransmits for 15 minutes (tcp(7), tcp_retries2). A time limit would also end
 * connections to peers that are only slow, so this asks the resolver and the kernel instead. One timer serves all
 * watches of a thread.
 */
import { createSocket, type Socket as DatagramSocket } from "node:dgram";
import { lookup } from "node:dns/promises";
import { isIP, isIPv4 } from "node:net";
import { networkInterfaces } from "node:os";
import { isLoopback, normalizeAddress } from "../addresses.ts";
import type { Timer } from "../runtime.ts";

/** The two ends of a connection. */
export interface Route {
  readonly localAddress: string;
  readonly remoteAddress: string;
  /** The name that resolved to `remoteAddress`. If it is absent, only the local address is checked. */
  readonly host?: string | undefined;
}

/** The interval between checks. Each check resolves every watched name once. */
const checkIntervalMs = 5000;
/** An arbitrary port for route lookups, which send no packets. */
const discardPort = 9;

/** The addresses at one moment. Each name is resolved once. */
class AddressSnapshot {
  readonly #resolved = new Map<string, Promise<string[]>>();
  #own: ReadonlySet<string> | null = null;

  /**
   * Resolves a name, or returns an empty list on failure. Loopback addresses are omitted, because a machine without a
   * DHCP lease resolves its own name to loopback.
   */
  resolve(host: string): Promise<string[]> {
    const addresses =
      this.#resolved.get(host) ??
      lookup(host, { all: true }).then(
        (all) => all.map(({ address }) => address).filter((address) => !isLoopback(address)),
        () => [],
      );
    this.#resolved.set(host, addresses);
    return addresses;
  }

  /**
   * Returns true if this machine no longer has the address. Node omits unplugged interfaces, so the result is confirmed
   * with the kernel.
   */
  async isRemoved(address: string): Promise<boolean> {
    this.#own ??= listOwnAddresses();
    if (this.#own.has(address)) return false;
    const result = await probe(address, (socket, done) => socket.bind({ address, port: 0, exclusive: true }, done));
    return result.errorCode === "EADDRNOTAVAIL";
  }

  /** Describes the address change that broke the route. Returns null if the addresses are valid or the lookup fails. */
  async findChange({ localAddress, remoteAddress, host }: Route): Promise<string | null> {
    const local = normalizeAddress(localAddress);
    const remote = normalizeAddress(remoteAddress);
    if (await this.isRemoved(local)) return `this machine no longer has the address ${local}`;
    if (host === undefined || isIP(host) !== 0) return null;
    const addresses = await this.resolve(host);
    return addresses.length === 0 || addresses.includes(remote) ? null : `${host} has moved to ${addresses[0]}`;
  }
}

type Check = (snapshot: AddressSnapshot) => Promise<void>;

const checks = new Set<Check>();
let interval: NodeJS.Timeout | null = null;
let isChecking = false;

/**
 * Calls `check` every five seconds until the timer is cancelled. `check` must not reject.
 * The timer keeps no process alive.
 */
export function watchAddresses(check: Check): Timer {
  checks.add(check);
  interval ??= setInterval(() => void runChecks(), checkIntervalMs).unref();
  return {
    cancel: () => {
      checks.delete(check);
      if (checks.size > 0 || interval === null) return;
      clearInterval(interval);
      interval = null;
    },
  };
}

/** Implements `Net.watchRoute`. ZeroMQ and Java connect to the first IPv4 address of a name, so that one is watched. */
export function watchRoute(host: string, onChange: (reason: string) => void): Timer {
  if (isLoopback(host)) return { cancel: () => {} };
  let isCancelled = false;
  let known = findRoute(new AddressSnapshot(), host);
  const timer = watchAddresses(async (snapshot) => {
    const route = await known;
    const reason = route === null ? null : await snapshot.findChange(route);
    if (route === null || reason !== null) known = findRoute(snapshot, host);
    if (reason !== null && !isCancelled) onChange(reason);
  });
  return {
    cancel: () => {
      isCancelled = true;
      timer.cancel();
    },
  };
}

/** The checks run one after the other, so a slow resolver holds only one thread of Node's pool. */
async function runChecks(): Promise<void> {
  if (isChecking) return;
  isChecking = true;
  const snapshot = new AddressSnapshot();
  try {
    for (const check of [...checks]) if (checks.has(check)) await check(snapshot);
  } finally {
    isChecking = false;
  }
}

/** Returns null while there is no route. */
async function findRoute(snapshot: AddressSnapshot, host: string): Promise<Route | null> {
  const addresses = await snapshot.resolve(host);
  const remoteAddress = addresses.find((address) => isIPv4(address)) ?? addresses[0];
  if (remoteAddress === undefined) return null;
  const localAddress = await findLocalAddress(remoteAddress);
  return localAddress === null ? null : { host, remoteAddress, localAddress };
}

/** Returns the source address for `remoteAddress` without sending anything (udp(7)), or null if there is no route. */
export async function findLocalAddress(remoteAddress: string): Promise<string | null> {
  const { localAddress } = await probe(remoteAddress, (socket, done) =>
    socket.connect(discardPort, remoteAddress, done),
  );
  return localAddress ?? null;
}

/** Opens a UDP socket of the address's family, lets `use` bind or connect it, and closes it. */
function probe(
  address: string,
  use: (socket: DatagramSocket, done: (error?: NodeJS.ErrnoException) => void) => void,
): Promise<{ readonly localAddress?: string; readonly errorCode?: string | undefined }> {
  return new Promise((resolve) => {
    const socket = createSocket(isIPv4(address) ? "udp4" : "udp6").unref();
    const onDone = (error?: NodeJS.ErrnoException): void => {
      resolve(error === undefined ? { localAddress: socket.address().address } : { errorCode: error.code });
      socket.close();
    };
    socket.once("error", onDone);
    use(socket, onDone);
  });
}

/** Returns this machine's addresses, or none if the system does not permit listing its interfaces. */
export function listOwnAddresses(): ReadonlySet<string> {
  try {
    return new Set(Object.values(networkInterfaces()).flatMap((all) => all?.map(({ address }) => address) ?? []));
  } catch {
    return new Set();
  }
}
