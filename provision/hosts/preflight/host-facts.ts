/**
 * Collects facts about the machines for a cluster, before storm-lab is installed there. All machines are asked at the same time, for a
 * limited time.
 */
import { isStormLabError, type Runtime, type StormLabError } from "../../../src/base/index.ts";
import { type JavaFacts, javaFactsIn, javaScriptFor } from "../../apache/java.ts";
import { type ClusterLayout, type Daemon, layoutWithin, type PlannedPort } from "../../cluster/layout.ts";
import { type Footprint, footprint } from "../../cluster/memory.ts";
import type { Host } from "../../site/host.ts";
import type { Place, PortHolder } from "../../site/place.ts";
import { hostLost } from "../ssh/errors.ts";
import { probeScript } from "./probe-script.ts";

export interface HostLook {
  /** The node's name, such as `node1`. */
  readonly node: string;
  /** The address that the other hosts use. */
  readonly address: string;
  readonly home: string;
  readonly needs: Footprint;
  /** The facts, or why the machine could not be asked. */
  readonly found: HostFacts | StormLabError;
}

/** Null means that the host does not report it, unless a comment says otherwise. */
export interface HostFacts extends JavaFacts {
  /** The kernel's name, such as `Linux`. */
  readonly kernel: string;
  /** The processor, such as `x86_64` or `aarch64`. */
  readonly processor: string;
  /** The system, such as `Debian GNU/Linux 12 (bookworm)`; empty: unknown. */
  readonly system: string;
  /** The version, such as `2.36`. Null: the host has another C library. */
  readonly glibc: string | null;
  readonly hasCppLibrary: boolean;
  readonly availableBytes: number | null;
  readonly freeBytes: number | null;
  readonly openFilesMax: number | null;
  /** Why programs cannot be installed and run in its home folder. Null: they can. */
  readonly homeProblem: string | null;
  /** The address of the host's own name, as seen on the host. Null: none. */
  readonly ownAddress: string | null;
  /** True: that address belongs to another machine, such as a router. */
  readonly isForeign: boolean;
  /** Ports that the host's daemons need but that other programs use. */
  readonly takenPorts: readonly (PlannedPort & { readonly holder: PortHolder | null })[];
  /** True: daemons of this cluster run there. */
  readonly runsOurs: boolean;
  /** Names of other nodes' machines that the host cannot resolve. */
  readonly unknownNames: readonly string[];
  /** Nodes that do not answer the host at all, not even with a refusal. */
  readonly awayNodes: readonly { readonly node: string; readonly port: string; readonly problem: string }[];
  /** How far the host's clock is ahead of this machine's. */
  readonly aheadMs: number | null;
}

/** A machine that takes longer counts as off. The longest step waits 3 s for another host. */
const askedMs = 15_000;
/** The daemons that other nodes call. */
const talkative: readonly Daemon["role"][] = ["zookeeper", "nimbus", "supervisor"];

export function lookAtHosts(place: Place, seenFromHere: ClusterLayout): Promise<readonly HostLook[]> {
  const layout = layoutWithin(seenFromHere);
  return Promise.all(
    layout.nodes.map(async ({ name, address }, index): Promise<HostLook> => {
      const daemons = layout.daemons.filter(({ node }) => node === name);
      const about = { node: name, address, home: layout.spec.home, needs: needsOf(layout, daemons) };
      try {
        const host = await place.hosts.hostOf(layout.spec, index + 1);
        return { ...about, found: await ask(place.runtime, host, layout, daemons, address) };
      } catch (error) {
        if (!isStormLabError(error)) throw error;
        return { ...about, found: error };
      }
    }),
  );
}

function needsOf({ spec }: ClusterLayout, daemons: readonly Daemon[]): Footprint {
  const count = (wanted: Daemon["role"]) => daemons.filter(({ role }) => role === wanted).length;
  const [zookeeper, nimbus, supervisor] = [count("zookeeper"), count("nimbus"), count("supervisor")];
  const counts = { zookeeper, nimbus, supervisor, drpc: count("drpc"), ui: count("ui") };
  return footprint(counts, spec.supervisors.slots, spec);
}

async function ask(
  { clock, timers }: Runtime,
  host: Host,
  layout: ClusterLayout,
  daemons: readonly Daemon[],
  address: string,
): Promise<HostFacts> {
  const ports = daemons.flatMap((daemon) => daemon.ports);
  const peers = layout.daemons.flatMap(({ node, role, ports: [first] }) =>
    node === host.name || first === undefined || !talkative.includes(role)
      ? []
      : [`${node}/${first.host}/${first.port}`],
  );
  const software = layout.software.filter(({ home }) => daemons.some(({ args }) => args.includes(home)));
  const late = new AbortController();
  const timer = timers.after(askedMs, () => late.abort());
  const askedAtMs = clock.nowMs();
  let toldAtMs: number | null = null;
  try {
    // Starting Java takes time, so it is asked only where it is needed.
    const script = software.length > 0 ? `${probeScript}${javaScriptFor(software)}` : probeScript;
    const words = ["sh", "-c", script, "sh", host.home, address, ports.map(({ port }) => port).join(" "), ...peers];
    const onLine = (): void => {
      toldAtMs ??= clock.nowMs();
    };
    const { stdout } = await host.run(words, { signal: late.signal, onLine });
    // The host's clock was read somewhere between question and answer.
    return hostFacts(stdout, { ports, folder: layout.folder, nowMs: (askedAtMs + (toldAtMs ?? askedAtMs)) / 2 });
  } catch (error) {
    throw late.signal.aborted ? hostLost(host.name, error) : error;
  } finally {
    timer.cancel();
  }
}

interface Known {
  readonly ports: readonly PlannedPort[];
  /** The cluster's folder on the host. storm-lab's daemons have it on their command lines. */
  readonly folder: string;
  readonly nowMs: number;
}

/** Reads the facts from the script's output. */
export function hostFacts(text: string, { ports, folder, nowMs }: Known): HostFacts {
  // Answers about the other hosts come in any order.
  const told = text
    .split("\n")
    .sort()
    .map((line) => {
      const at = line.indexOf(" ");
      return { name: line.slice(0, at), value: line.slice(at + 1).trim() };
    });
  const all = (name: string) => told.filter((one) => one.name === name).map(({ value }) => value);
  const one = (name: string) => all(name).find((value) => value !== "") ?? null;
  const taken = all("taken").map((value) => value.split(" "));
  const holders = new Map(all("holder").map(holderIn));
  const isOurs = (holder: PortHolder | undefined) => holder?.command.includes(`${folder}/`) === true;
  return {
    kernel: one("kernel") ?? "",
    processor: one("processor") ?? "",
    system: one("system") ?? "",
    glibc: /^glibc ([\d.]+)/.exec(one("libc") ?? "")?.[1] ?? null,
    hasCppLibrary: one("libstdc++") !== null,
    availableBytes: bytesOf(one("memory")),
    freeBytes: bytesOf(one("disk")),
    openFilesMax: numberOf(one("files")),
    homeProblem: one("home")?.replace(/^.*: /, "") ?? null,
    ownAddress: one("address"),
    isForeign: one("foreign") !== null,
    takenPorts: ports.flatMap((planned) => {
      const inode = taken.find(([port]) => Number(port) === planned.port)?.[1];
      const holder = holders.get(inode ?? "");
      return inode === undefined || isOurs(holder) ? [] : [{ ...planned, holder: holder ?? null }];
    }),
    runsOurs: [...holders.values()].some(isOurs),
    unknownNames: [...new Set(all("unknown").map((peer) => peer.split("/")[1] ?? ""))],
    awayNodes: all("away").map((value) => {
      const [, node = "", port = "", problem = ""] = /^([^/]+)\/.*\/(\d+) (.*)$/.exec(value) ?? [];
      return { node, port, problem };
    }),
    aheadMs: aheadOf(one("time"), nowMs),
    ...javaFactsIn(text),
  };
}

/** A line has the form `inode pid command`. */
function holderIn(text: string): readonly [string, PortHolder] {
  const [inode = "", pid = "", ...command] = text.split(" ");
  return [inode, { pid: Number(pid), command: command.join(" ") }];
}

function numberOf(text: string | null): number | null {
  return text !== null && /^\d+$/.test(text) ? Number(text) : null;
}

function bytesOf(kilobytes: string | null): number | null {
  const count = numberOf(kilobytes);
  return count === null ? null : count * 1024;
}

/** Some versions of `date` know only whole seconds. Half a second more is then the best guess. */
function aheadOf(time: string | null, nowMs: number): number | null {
  const [, seconds, part] = /^(\d+)\.(\d+)?/.exec(time ?? "") ?? [];
  if (seconds === undefined) return null;
  return Number(seconds) * 1000 + (part === undefined ? 500 : Number(`0.${part}`) * 1000) - nowMs;
}
