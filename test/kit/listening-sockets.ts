/** Asks the kernel on which addresses a process listens. Every address that is not loopback is open to the network. */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

export interface ListeningSocket {
  /** The address in the form of `/proc/net/tcp`, with the bytes in the machine's order. */
  readonly address: string;
  readonly port: number;
  readonly isLoopback: boolean;
}

/** Source: proc(5). The list is empty if there is no /proc, or if the process has ended or belongs to another user. */
export function findListeningSockets(pid: number): ListeningSocket[] {
  const inodes = new Set(listDirectory(`/proc/${pid}/fd`).map((fd) => readLinkOrEmpty(`/proc/${pid}/fd/${fd}`)));
  const rows = ["/proc/net/tcp", "/proc/net/tcp6"].flatMap((file) => [...readTextOrEmpty(file).matchAll(listening)]);
  return rows.flatMap(([, address = "", port = "", inode]) =>
    inodes.has(`socket:[${inode}]`)
      ? [{ address, port: Number.parseInt(port, 16), isLoopback: loopback.test(address) }]
      : [],
  );
}

const listening = /^\s*\d+: ([0-9A-F]+):([0-9A-F]{4}) \S+ 0A +(?:\S+ +){5}(\d+)/gm;
/** Matches 127.x.x.x, its IPv4-mapped IPv6 form, and ::1. */
const loopback = /^(?:0{16}FFFF0000)?[0-9A-F]{6}7F$|^0{24}01000000$/;

function listDirectory(path: string): string[] {
  return tryOr(() => readdirSync(path), []);
}

/** Reads a /proc file, or returns an empty string if it no longer exists. */
export function readTextOrEmpty(path: string): string {
  return tryOr(() => readFileSync(path, "latin1"), "");
}

function readLinkOrEmpty(path: string): string {
  return tryOr(() => readlinkSync(path), "");
}

/** Returns `otherwise` on an error, because processes may exit or close files while being examined. */
function tryOr<T>(look: () => T, otherwise: T): T {
  try {
    return look();
  } catch {
    return otherwise;
  }
}
