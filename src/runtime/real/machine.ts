/**
 * Provides system information that is not part of the Runtime: limits, free space, and the processes of other programs.
 */

import { lookup } from "node:dns/promises";
import { existsSync, readdirSync, readFileSync, readlinkSync, rmdirSync } from "node:fs";
import { mkdtemp, stat } from "node:fs/promises";
import { availableParallelism, cpus, freemem, hostname, release, tmpdir, totalmem, type } from "node:os";
import { getErrorMessage } from "../../platform/base/index.ts";
import { dirname, join } from "../../platform/base/paths.ts";
import { findLocalAddress, listOwnAddresses } from "./address-watch.ts";
import { findBsdPortHolder, listBsdProcesses, readBsdAvailableBytes } from "./bsd-machine.ts";
import { readFreeBytes } from "./free-space.ts";
import { platform } from "./platform.ts";
import { parseTcpTable, tcpTableFiles } from "./tcp-table.ts";

/** Implements the doctor's `LocalMachine`, where the members are documented. */
export const thisMachine = {
  hasAddress: (address: string) => listOwnAddresses().has(address),
  resolveAddress: (name: string) =>
    lookup(name).then(
      ({ address }) => address,
      () => null,
    ),
  readFreeBytes,
  getHostName: hostname,
  findPortHolder,
  readSystemFacts,
  isAdminServer,
  listProcesses: () => (platform === "darwin" ? listBsdProcesses() : processIds().map(describeProcess)),
};

/** Returns what a measurement must say about this machine. */
export function describeMachine(): { processor: string; cores: number; memoryGb: number; system: string } {
  return {
    processor: cpus()[0]?.model.trim() ?? "",
    cores: availableParallelism(),
    memoryGb: Number((totalmem() / 2 ** 30).toPrecision(2)),
    system: `${type()} ${release()}`,
  };
}

/** A documentation address (RFC 5737), which only the default route matches. */
const outsideAddress = "203.0.113.1";

/** Returns this machine's IPv4 address on its default route. Returns null if it has none. */
export function findDefaultAddress(): Promise<string | null> {
  return findLocalAddress(outsideAddress);
}

/** Describes the disk of a folder, which need not exist. Returns null if the system does not report its free space. */
export async function readDisk(folder: string): Promise<{ device: number; freeBytes: number } | null> {
  const path = findExistingAncestor(folder);
  const freeBytes = await readFreeBytes(path);
  return freeBytes === null ? null : { device: (await stat(path)).dev, freeBytes };
}

async function readSystemFacts(folder: string) {
  const path = findExistingAncestor(folder);
  return {
    nodeVersion: process.version,
    kernel: type(),
    glibc: getGlibcVersion(),
    availableBytes: readAvailableBytes(),
    openFilesMax: openFilesMax(),
    home: path,
    freeBytes: await readFreeBytes(path),
    temp: {
      path: tmpdir(),
      problem: await catchErrorMessage(async () => rmdirSync(await mkdtemp(join(tmpdir(), "storm-lab-doctor-")))),
    },
    hostName: { name: hostname(), problem: await catchErrorMessage(() => lookup(hostname())) },
  };
}

async function catchErrorMessage(work: () => Promise<unknown>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    return getErrorMessage(error);
  }
}

/** Returns the nearest existing parent of a folder that will be made later. */
function findExistingAncestor(path: string): string {
  return existsSync(path) || path === dirname(path) ? path : findExistingAncestor(dirname(path));
}

/** Returns the glibc version on Linux only, because under Wine, Node's diagnostic report blocks for seconds. */
function getGlibcVersion(): string | null {
  if (type() !== "Linux") return null;
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } };
  return header.glibcVersionRuntime ?? null;
}

/** Returns the memory that the system can provide without killing other processes. Source: proc(5), MemAvailable. */
export function readAvailableBytes(): number {
  if (platform === "darwin") return readBsdAvailableBytes() ?? freemem();
  const kilobytes = /^MemAvailable:\s+(\d+) kB$/m.exec(readTextOrEmpty("/proc/meminfo"))?.[1];
  return kilobytes === undefined ? freemem() : Number(kilobytes) * 1024;
}

/** Returns the hard limit, since Node raises its own limit up to it. */
export function openFilesMax(): number | null {
  const limit = /^Max open files\s+\S+\s+(\d+)/m.exec(readTextOrEmpty("/proc/self/limits"))?.[1];
  return limit === undefined ? null : Number(limit);
}

const adminTimeoutMs = 1000;

/** Detects ZooKeeper's AdminServer by its /commands page. Source: JettyAdminServer. */
async function isAdminServer(host: string, port: number): Promise<boolean> {
  try {
    const answer = await fetch(`http://${host}:${port}/commands`, { signal: AbortSignal.timeout(adminTimeoutMs) });
    return (await answer.text()).includes("/commands/");
  } catch {
    return false;
  }
}

/**
 * Finds this user's process that listens on a port; the host `0.0.0.0` matches any address. /proc/net/tcp gives the
 * socket's inode, and /proc/PID/fd its owner. Source: proc(5).
 */
export function findPortHolder(host: string, port: number): { readonly pid: number; readonly command: string } | null {
  if (platform === "darwin") return findBsdPortHolder(host, port);
  const inodes = tcpTableFiles
    .flatMap((file) => parseTcpTable(readTextOrEmpty(file)))
    .filter(({ state, localPort }) => state === "listening" && localPort === port)
    .filter(({ localAddress }) => host === "0.0.0.0" || [host, "0.0.0.0", "::"].includes(localAddress))
    .map(({ inode }) => `socket:[${inode}]`);
  for (const pid of processIds()) {
    if (listDirectory(`/proc/${pid}/fd`).some((fd) => inodes.includes(readLinkOrEmpty(`/proc/${pid}/fd/${fd}`))))
      return describeProcess(pid);
  }
  return null;
}

function processIds(): number[] {
  return listDirectory("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map(Number);
}

function describeProcess(pid: number) {
  return { pid, command: readTextOrEmpty(`/proc/${pid}/cmdline`).replaceAll("\0", " ").trim() };
}

function readTextOrEmpty(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}

function listDirectory(path: string): string[] {
  try {
    return readdirSync(path);
  } catch {
    return [];
  }
}

function readLinkOrEmpty(path: string): string {
  try {
    return readlinkSync(path);
  } catch {
    return "";
  }
}
