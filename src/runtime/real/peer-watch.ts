/**
 * Detects that the peer of a paused socket has disconnected. Node reports this only after all buffered data is read,
 * but /proc/net/tcp shows it immediately; see proc(5). On other systems, it is detected when reading resumes.
 */
import { readlinkSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type net from "node:net";
import { tcpTableFiles } from "./tcp-table.ts";

const pollMs = 1000;
/** Captures the inodes of established connections. This runs every second, and is cheaper than `parseTcpTable`. */
const established = /^\s*\d+: \S+ \S+ 01 (?:\S+ +){5}(\d+)/gm;

/** The disconnect callbacks of paused sockets, by inode. */
const watched = new Map<string, () => void>();
let pollTimer: NodeJS.Timeout | null = null;

/** Calls `onLeft` at most once. The returned function ends the watch. */
export function watchPeer(socket: net.Socket, onLeft: () => void): () => void {
  const inode = findInode(socket);
  if (inode === null) return () => {};
  watched.set(inode, onLeft);
  pollTimer ??= setInterval(() => void poll(), pollMs).unref();
  return () => forget(inode);
}

function forget(inode: string): void {
  watched.delete(inode);
  if (watched.size > 0 || pollTimer === null) return;
  clearInterval(pollTimer);
  pollTimer = null;
}

async function poll(): Promise<void> {
  const before = [...watched.keys()];
  const texts = await Promise.all(tcpTableFiles.map((table) => readFile(table, "latin1").catch(() => "")));
  if (texts[0] === "") return;
  const open = new Set(texts.flatMap((text) => [...text.matchAll(established)].map(([, inode]) => inode)));
  for (const inode of before) {
    const onLeft = watched.get(inode);
    if (onLeft === undefined || open.has(inode)) continue;
    forget(inode);
    onLeft();
  }
}

function findInode(socket: net.Socket): string | null {
  const { _handle: handle } = socket as net.Socket & { readonly _handle?: { readonly fd?: number } | null };
  if (handle?.fd === undefined || handle.fd < 0) return null;
  try {
    return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/self/fd/${handle.fd}`))?.[1] ?? null;
  } catch {
    return null;
  }
}
