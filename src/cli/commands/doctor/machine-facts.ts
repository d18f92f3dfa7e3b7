/** Collects the facts about this machine that the doctor's checks need. */
import { lookup } from "node:dns/promises";
import { existsSync, readdirSync, readFileSync, readlinkSync, rmdirSync } from "node:fs";
import { mkdtemp, statfs } from "node:fs/promises";
import { freemem, hostname, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import {
  type ClusterLayout,
  javaFactsHere,
  type Place,
  portProblem,
  siteOf,
  stalePidFiles,
} from "../../../../provision/index.ts";
import { messageOf } from "../../../base/index.ts";
import type { Machine, MachineFacts, TakenPort } from "../../../doctor/index.ts";

/** What the doctor asks this machine while it examines files and clusters. */
export const thisMachine: Machine = {
  addressOf: (name) =>
    lookup(name).then(
      ({ address }) => address,
      () => null,
    ),
  freeBytes: (folder) =>
    statfs(folder).then(
      ({ bavail, bsize }) => bavail * bsize,
      () => null,
    ),
};

/** `needed` are clusters whose stopped daemons will need their ports. */
export async function gatherMachineFacts(
  place: Place,
  needed: readonly ClusterLayout[],
  known: readonly ClusterLayout[],
): Promise<MachineFacts> {
  const path = nearestFolder(place.home);
  const { bavail, bsize } = await statfs(path);
  // Nodes in containers use this machine's Java.
  const software = [...needed, ...known].flatMap((layout) =>
    siteOf(place, layout).javaSource === "host" ? [] : layout.software,
  );
  const local = known.flatMap((layout) => siteOf(place, layout).localLayout ?? []);
  return {
    nodeVersion: process.version,
    platform: process.platform,
    glibc: glibcVersion(),
    ...(software.length === 0 ? { java: "unneeded" } : await javaFactsHere(place.runtime, software)),
    availableBytes: availableBytes(),
    openFilesMax: openFilesMax(),
    disk: { path, freeBytes: bavail * bsize },
    temp: {
      path: tmpdir(),
      problem: await problemOf(async () => rmdirSync(await mkdtemp(join(tmpdir(), "storm-lab-doctor-")))),
    },
    hostName: { name: hostname(), problem: await problemOf(() => lookup(hostname())) },
    nowMs: Date.now(),
    takenPorts: (await Promise.all(needed.map((layout) => takenPorts(place, layout)))).flat(),
    leftPidFiles: (await Promise.all(local.map((layout) => leftPidFiles(place, layout)))).flat(),
    leftProcesses: leftProcesses(place.home, known),
  };
}

/** Pid files of known daemons do not matter, since a daemon writes its file again when it starts. */
async function leftPidFiles(place: Place, layout: ClusterLayout): Promise<MachineFacts["leftPidFiles"]> {
  const own = new Set(layout.daemons.map(({ pidFile }) => pidFile));
  return (await stalePidFiles(place.runtime, layout)).filter(({ path }) => !own.has(path));
}

async function problemOf(work: () => Promise<unknown>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

/** Returns the nearest existing parent of a folder that will be made later. */
function nearestFolder(path: string): string {
  return existsSync(path) || path === dirname(path) ? path : nearestFolder(dirname(path));
}

function glibcVersion(): string | null {
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } };
  return header.glibcVersionRuntime ?? null;
}

/** Returns the memory that the system can give without ending other processes. Source: proc(5), MemAvailable. */
function availableBytes(): number {
  const kilobytes = /^MemAvailable:\s+(\d+) kB$/m.exec(textOf("/proc/meminfo"))?.[1];
  return kilobytes === undefined ? freemem() : Number(kilobytes) * 1024;
}

/** Returns the hard limit, since Node raises its own limit up to it. */
export function openFilesMax(): number | null {
  const limit = /^Max open files\s+\S+\s+(\d+)/m.exec(textOf("/proc/self/limits"))?.[1];
  return limit === undefined ? null : Number(limit);
}

async function takenPorts(place: Place, layout: ClusterLayout): Promise<TakenPort[]> {
  const rows = await siteOf(place, layout).list();
  const own = new Set(
    rows
      .filter(({ state }) => state !== "stopped")
      .flatMap(({ node, ports }) => ports.map((port) => `${node}:${port}`)),
  );
  const stopped = new Set(rows.filter(({ state }) => state === "stopped").map(({ id }) => id));
  const found: TakenPort[] = [];
  for (const { id, node, ports } of layout.daemons) {
    for (const { host, port, use } of stopped.has(id) ? ports : []) {
      if (own.has(`${node}:${port}`) || (await portProblem(place.runtime, host, port)) === null) continue;
      found.push({ host, port, use, holder: holderOf(host, port), isAdminServer: await isAdminServer(host, port) });
    }
  }
  return found;
}

const adminAnswerMs = 1000;

/** Source: ZooKeeper's JettyAdminServer. /commands lists its commands. */
async function isAdminServer(host: string, port: number): Promise<boolean> {
  try {
    const answer = await fetch(`http://${host}:${port}/commands`, { signal: AbortSignal.timeout(adminAnswerMs) });
    return (await answer.text()).includes("/commands/");
  } catch {
    return false;
  }
}

/**
 * Which process listens there; `0.0.0.0`: on any address. Processes of other users are not seen.
 * Source: proc(5): /proc/net/tcp names a socket's inode, /proc/PID/fd whose it is.
 */
export function holderOf(host: string, port: number): TakenPort["holder"] {
  const wanted = port.toString(16).toUpperCase().padStart(4, "0");
  const address = Buffer.from(host.split(".").map(Number).reverse()).toString("hex").toUpperCase();
  const listening = /^\s*\d+: ([0-9A-F]+):([0-9A-F]{4}) \S+ 0A +(?:\S+ +){5}(\d+)/gm;
  const rows = ["/proc/net/tcp", "/proc/net/tcp6"].flatMap((file) => [...textOf(file).matchAll(listening)]);
  const inodes = rows
    .filter(
      ([, local = "", number]) =>
        number === wanted && (local === address || /^0+$/.test(local) || local.endsWith(address)),
    )
    .map(([, , , inode]) => `socket:[${inode}]`);
  for (const pid of processIds()) {
    if (namesIn(`/proc/${pid}/fd`).some((fd) => inodes.includes(linkOf(`/proc/${pid}/fd/${fd}`))))
      return { pid, command: commandOf(pid) };
  }
  return null;
}

/** Finds daemons and workers of clusters in this home whose folders were deleted. */
function leftProcesses(home: string, known: readonly ClusterLayout[]): MachineFacts["leftProcesses"] {
  const names = new Set(known.map(({ spec }) => spec.name));
  return processIds().flatMap((pid) => {
    const command = commandOf(pid);
    const at = command.includes("storm-lab") ? command.indexOf(`${home}/clusters/`) : -1;
    const cluster = at < 0 ? "" : (command.slice(at + home.length + "/clusters/".length).split("/")[0] ?? "");
    return cluster === "" || names.has(cluster) ? [] : [{ pid, command, cluster }];
  });
}

function processIds(): number[] {
  return namesIn("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map(Number);
}

function commandOf(pid: number): string {
  return textOf(`/proc/${pid}/cmdline`).replaceAll("\0", " ").trim();
}

function textOf(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}

function namesIn(path: string): string[] {
  try {
    return readdirSync(path);
  } catch {
    return [];
  }
}

function linkOf(path: string): string {
  try {
    return readlinkSync(path);
  } catch {
    return "";
  }
}
