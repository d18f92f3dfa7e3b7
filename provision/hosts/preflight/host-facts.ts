/**
 * Collects facts about the machines for a cluster, before storm-lab is installed there. All machines are queried in
 * parallel, with a timeout.
 */

import { isStormLabError, must, type StormLabError } from "../../../src/platform/base/index.ts";
import { parseTcpTable, type Runtime } from "../../../src/runtime/index.ts";
import { isService } from "../../../src/services/index.ts";
import { buildJavaProbeScript, type JavaFacts, parseJavaFacts } from "../../../src/software/index.ts";
import { toHostLayout, toInternalLayout } from "../../cluster/compute-layout.ts";
import { estimateFootprints, type Footprint } from "../../cluster/footprint.ts";
import { type ClusterLayout, type Daemon, listAllDaemons, type PlannedPort } from "../../cluster/layout.ts";
import { getNodeHostName } from "../../cluster/node-part.ts";
import type { MachineFacts } from "../../host-problems/machine-facts.ts";
import type { Host } from "../../site/host.ts";
import type { PortHolder, ProvisionContext } from "../../site/provision-context.ts";
import { hostLostError } from "../ssh/errors.ts";
import { probeScript, systemScript } from "./probe-script.ts";

export interface HostInspection {
  /** The node's name, such as `node1`. */
  readonly node: string;
  /** The display name of the node's machine. */
  readonly host: string;
  /** The address that the other hosts use. */
  readonly address: string;
  readonly home: string;
  readonly needs: Footprint;
  /** The facts, or why the machine could not be queried. */
  readonly found: HostFacts | StormLabError;
}

/** The properties that determine whether storm-lab can run on a machine. */
export interface HostSystem {
  /** The kernel's name, such as `Linux`. */
  readonly kernel: string;
  /** The kernel's version, such as `3.10.0-1160.el7.x86_64`. Null means unknown. */
  readonly release: string | null;
  /** The processor, such as `x86_64` or `aarch64`. */
  readonly processor: string;
  /** The distribution, such as `Debian GNU/Linux 12 (bookworm)`, or empty if unknown. */
  readonly system: string;
  /** The version, such as `2.36`. Null means that the host has another C library. */
  readonly glibc: string | null;
  /** A library that Node needs besides glibc, and that the host lacks. */
  readonly missingLibrary: string | undefined;
}

type ProbedFact =
  "availableBytes" | "freeBytes" | "openFilesMax" | "homeProblem" | "writableSshPaths" | "takenPorts" | "aheadMs";

/** The facts about one host. Unless noted otherwise, null means that the host did not report the value. */
export interface HostFacts extends HostSystem, JavaFacts, Required<Pick<MachineFacts, ProbedFact>> {
  /** The type of the file system that has storm-lab's home folder, such as `ext4` or `nfs4`. */
  readonly fileSystem: string | null;
  /** The name of the user who logs in. */
  readonly user: string | null;
  /** The address to which the host resolves its own name, or null if the name does not resolve. */
  readonly ownAddress: string | null;
  /** True means that `ownAddress` belongs to another machine, such as a router. */
  readonly isForeign: boolean;
  /** Whether daemons of this cluster are running on the host. */
  readonly runsOurs: boolean;
}

/** A host whose probe takes longer is considered down. */
const probeTimeoutMs = 15_000;

export function inspectHosts(
  context: ProvisionContext,
  seenFromHere: ClusterLayout,
): Promise<readonly HostInspection[]> {
  const layout = toInternalLayout(seenFromHere);
  const footprints = estimateFootprints(layout.spec);
  return Promise.all(
    layout.nodes.map(async ({ name, address }, index): Promise<HostInspection> => {
      const onHost = toHostLayout(layout, index + 1);
      const daemons = listAllDaemons(onHost).filter(({ node }) => node === name);
      const needs = must(footprints[index], `the footprint of ${name}`);
      const about = { node: name, host: getNodeHostName(layout, name), address, home: layout.spec.home, needs };
      try {
        const host = await context.hosts.getHost(layout.spec, index + 1);
        return { ...about, found: await probeHost(context.runtime, host, onHost, daemons, address) };
      } catch (error) {
        if (!isStormLabError(error)) throw error;
        return { ...about, found: error };
      }
    }),
  );
}

/** Queries a host's operating system and processor. Rejects if the host is unreachable. */
export async function inspectHostSystem(runtime: Runtime, host: Host): Promise<HostSystem> {
  const stdout = await runProbe(runtime, host, ["sh", "-c", systemScript]);
  return parseHostFacts(stdout, { ports: [], folder: "", nowMs: 0 });
}

async function probeHost(
  runtime: Runtime,
  host: Host,
  layout: ClusterLayout,
  daemons: readonly Daemon[],
  address: string,
): Promise<HostFacts> {
  // Skip the service ports. They cannot be changed, so require-services.ts checks them with different advice.
  const ports = daemons.flatMap(({ role, ports }) => (role === "proxy" || isService(role) ? [] : ports));
  const software = layout.software.filter(({ home }) => daemons.some(({ args }) => args.includes(home)));
  const { clock } = runtime;
  const sentAtMs = clock.nowMs();
  let receivedAtMs: number | null = null;
  // Starting Java is slow, so check it only on hosts that need it.
  const script = software.length > 0 ? `${probeScript}${buildJavaProbeScript(software, host.home)}` : probeScript;
  const argv = ["sh", "-c", script, "sh", host.home, address, ports.map(({ port }) => port).join(" ")];
  const onLine = (): void => {
    receivedAtMs ??= clock.nowMs();
  };
  const stdout = await runProbe(runtime, host, argv, onLine);
  // The host's clock was read somewhere between the request and the response.
  return parseHostFacts(stdout, { ports, folder: layout.folder, nowMs: (sentAtMs + (receivedAtMs ?? sentAtMs)) / 2 });
}

async function runProbe({ timers }: Runtime, host: Host, argv: string[], onLine = (): void => {}): Promise<string> {
  const late = new AbortController();
  const timer = timers.after(probeTimeoutMs, () => late.abort());
  try {
    return (await host.run(argv, { signal: late.signal, onLine })).stdout;
  } catch (error) {
    throw late.signal.aborted ? hostLostError(host.name, error) : error;
  } finally {
    timer.cancel();
  }
}

interface ProbeContext {
  readonly ports: readonly PlannedPort[];
  /** The cluster's folder on the host. storm-lab's daemons have it on their command lines. */
  readonly folder: string;
  readonly nowMs: number;
}

/** Reads the facts from the script's output. */
export function parseHostFacts(text: string, { ports, folder, nowMs }: ProbeContext): HostFacts {
  const entries = text.split("\n").map((line) => {
    const at = line.indexOf(" ");
    return { name: line.slice(0, at), value: line.slice(at + 1).trim() };
  });
  const getAll = (name: string) => entries.filter((one) => one.name === name).map(({ value }) => value);
  const getFirst = (name: string) => getAll(name).find((value) => value !== "") ?? null;
  const taken = parseTcpTable(text);
  const holders = new Map(getAll("holder").map(parsePortHolder));
  const isOurs = (holder: PortHolder | undefined) => holder?.command.includes(`${folder}/`) === true;
  return {
    kernel: getFirst("kernel") ?? "",
    release: getFirst("release"),
    processor: getFirst("processor") ?? "",
    system: getFirst("system") ?? "",
    glibc: /^glibc ([\d.]+)/.exec(getFirst("libc") ?? "")?.[1] ?? null,
    missingLibrary: ["libstdc++", "libatomic"].find((name) => getFirst(name) === null),
    availableBytes: kilobytesToBytes(getFirst("memory")),
    freeBytes: kilobytesToBytes(getFirst("disk")),
    openFilesMax: parseNumber(getFirst("files")),
    homeProblem: getFirst("home")?.replace(/^.*: /, "") ?? null,
    fileSystem: getFirst("filesystem"),
    user: getFirst("user"),
    writableSshPaths: getFirst("writable"),
    ownAddress: getFirst("address"),
    isForeign: getFirst("foreign") !== null,
    takenPorts: ports.flatMap((planned) => {
      const inode = taken.find(({ localPort }) => localPort === planned.port)?.inode;
      const holder = holders.get(inode ?? "");
      return inode === undefined || isOurs(holder) ? [] : [{ ...planned, holder: holder ?? null }];
    }),
    runsOurs: [...holders.values()].some(isOurs),
    aheadMs: computeClockSkewMs(getFirst("time"), nowMs),
    ...parseJavaFacts(text),
  };
}

/** A line has the form `inode pid command`. */
function parsePortHolder(text: string): readonly [string, PortHolder] {
  const [inode = "", pid = "", ...command] = text.split(" ");
  return [inode, { pid: Number(pid), command: command.join(" ") }];
}

function parseNumber(text: string | null): number | null {
  return text !== null && /^\d+$/.test(text) ? Number(text) : null;
}

function kilobytesToBytes(kilobytes: string | null): number | null {
  const count = parseNumber(kilobytes);
  return count === null ? null : count * 1024;
}

/** Some versions of `date` print only whole seconds, in which case half a second is added as the best estimate. */
function computeClockSkewMs(time: string | null, nowMs: number): number | null {
  const [, seconds, part] = /^(\d+)\.(\d+)?/.exec(time ?? "") ?? [];
  if (seconds === undefined) return null;
  return Number(seconds) * 1000 + (part === undefined ? 500 : Number(`0.${part}`) * 1000) - nowMs;
}
