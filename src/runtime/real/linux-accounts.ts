/** Finds the accounts that own TCP sockets on Linux. It needs no privileges. */

import { execFile } from "node:child_process";
import { closeSync, openSync, readFile, readSync } from "node:fs";
import { userInfo } from "node:os";
import { promisify } from "node:util";
import type { LocalAccounts } from "../access/accounts.ts";
import { toPlainAddress } from "../access/accounts.ts";
import { isWildcard, listenHost } from "../addresses.ts";
import type { ListenerAccount } from "../runtime.ts";
import { isOwnAddress } from "./own-addresses.ts";
import { shareReads } from "./shared-read.ts";
import { openSocketQuery, type SocketEnd, type SocketQuery } from "./sock-diag.ts";
import { isOwnServerIn, parseTcpTable, type TcpTableRow, tcpTableFiles } from "./tcp-table.ts";

/** The kernel builds the tables page by page, so a read can miss a row while other sockets open and close. */
const tableReadsMax = 3;
/** Login names are cached, so that another account cannot make this process start programs at will. */
const nameAgeMaxMs = 60_000;
const nameTimeoutMs = 2000;
/** The kernel pads each line of /proc/net/tcp to this length. */
const ipv4RowBytes = 150;

/** `openQuery` is called once, when it is first needed. If it returns null, every lookup reads /proc. */
export function createLinuxAccounts(openQuery: () => SocketQuery | null = openSocketQuery): LocalAccounts {
  let query: SocketQuery | null | undefined;
  const getQuery = () => (query = query === undefined ? openQuery() : query);
  let isWorking = false;
  return {
    ownUid: getOwnUid(),
    isOwnAddress,
    findName,
    // The tables come first, because loading the query's library takes longer than reading them.
    isLookupWorking: async (ownPort) => {
      isWorking ||= (await findInTables(({ localPort }) => localPort === ownPort)) !== undefined || getQuery() !== null;
      return isWorking;
    },
    isOwnServer: async ({ address, port }) => {
      return isOwnServerIn(await listServerRows(address, port), getOwnUid());
    },
    findClientUid: (socket) => {
      const client = { address: toPlainAddress(socket.remoteAddress), port: socket.remotePort };
      const server = { address: toPlainAddress(socket.localAddress), port: socket.localPort };
      const uid = getQuery()?.(client, server);
      return uid === undefined ? findUidInTables(client, server) : uid;
    },
  };
}

/** Implements `Net.findListenerAccount`. */
export async function findListenerAccount(host: string, port: number): Promise<ListenerAccount | null> {
  const address = listenHost(host) ?? host;
  if (listenHost(host) === null && !isOwnAddress(address)) return null;
  const listeners = (await listServerRows(address, port)).filter(({ state }) => state === "listening");
  const row =
    listeners.find(({ localAddress }) => localAddress === address) ??
    listeners.find(({ localAddress }) => isWildcard(localAddress));
  return row === undefined ? null : { name: await findName(row.uid), isOwn: row.uid === getOwnUid() };
}

/** Returns the sockets that a connection to this address reaches: its listeners, and perhaps accepted connections. */
async function listServerRows(address: string, port: number): Promise<TcpTableRow[]> {
  const isReached = ({ localAddress, localPort }: TcpTableRow) =>
    localPort === port && (localAddress === address || isWildcard(localAddress));
  // While an IPv4 socket listens, the kernel lets no other account listen at that address, not even through IPv6.
  const listeners = address.includes(":") ? [] : (await readIpv4Listeners()).filter(isReached);
  return listeners.length > 0 ? listeners : (await readTables()).filter(isReached);
}

function getOwnUid(): number {
  return process.geteuid?.() ?? -1;
}

async function findUidInTables(client: SocketEnd, server: SocketEnd): Promise<number | null> {
  const isClient = (row: TcpTableRow) =>
    row.localPort === client.port &&
    row.remotePort === server.port &&
    row.localAddress === client.address &&
    row.remoteAddress === server.address;
  const row = await findInTables(isClient);
  // A socket that its process has closed has inode 0, and its uid column is meaningless.
  return row === undefined || row.inode === "0" ? null : row.uid;
}

async function findInTables(matches: (row: TcpTableRow) => boolean): Promise<TcpTableRow | undefined> {
  for (let read = 0; read < tableReadsMax; read++) {
    const row = (await readTables()).find(matches);
    if (row !== undefined) return row;
  }
  return undefined;
}

const readTables = shareReads(async (): Promise<TcpTableRow[]> => {
  // Best effort: tcp6 is missing without IPv6, and a socket that is not found has no known owner.
  const texts = await Promise.all(tcpTableFiles.map((file) => promisify(readFile)(file, "latin1").catch(() => "")));
  return texts.flatMap(parseTcpTable);
});

/** The table begins with the listeners. Reading row by row stops the kernel before its slow search for the others. */
const readIpv4Listeners = shareReads(async (): Promise<TcpTableRow[]> => {
  // The other connections that this turn of the event loop completes then share the next read.
  await new Promise((resolve) => setImmediate(resolve));
  const line = Buffer.alloc(ipv4RowBytes);
  const rows: TcpTableRow[] = [];
  try {
    using cleanup = new DisposableStack();
    const file = cleanup.adopt(openSync(tcpTableFiles[0], "r"), closeSync);
    while (readSync(file, line) === line.length) {
      const [row] = parseTcpTable(line.toString("latin1"));
      if (row?.state === "listening") rows.push(row);
      else if (row !== undefined) break;
    }
  } catch {
    // Best effort: the whole tables are read for a listener that is not found here.
  }
  return rows;
});

const names = new Map<number, { readonly name: Promise<string>; readonly foundMs: number }>();

function findName(uid: number): Promise<string> {
  const known = names.get(uid);
  if (known !== undefined && performance.now() - known.foundMs < nameAgeMaxMs) return known.name;
  // Best effort: the last known name survives an outage of the directory server, and a uid can stand in for a name.
  const name = lookUpName(uid).catch(() => known?.name ?? `${uid}`);
  names.set(uid, { name, foundMs: performance.now() });
  return name;
}

/** Asks `getent` about other accounts, because a university's accounts are usually in LDAP and not in /etc/passwd. */
async function lookUpName(uid: number): Promise<string> {
  if (uid === getOwnUid()) return userInfo().username;
  const { stdout } = await promisify(execFile)("getent", ["passwd", `${uid}`], { timeout: nameTimeoutMs });
  return stdout.slice(0, stdout.indexOf(":"));
}
