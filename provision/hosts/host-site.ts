/** The site of a cluster whose nodes have machines of their own. Each host does its part by itself; this machine tells it what. */

import { isStormLabError, type NetworkFault, type Signal } from "../../src/base/index.ts";
import type { ApacheSoftware } from "../apache/software.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { type ClusterLayout, type Daemon, faultFileOf, layoutWithin, type Node } from "../cluster/layout.ts";
import { type ClusterPart, partsOf } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { Plan } from "../plan/actions.ts";
import { faultText, networkFaults, writeFaults } from "../processes/fault-file.ts";
import type { Host, RunOptions } from "../site/host.ts";
import type { Place } from "../site/place.ts";
import type {
  ApplyDownOptions,
  ApplyUpOptions,
  PreparedUp,
  ProcessRow,
  RanOnHosts,
  Site,
  WorkOptions,
} from "../site/site.ts";
import { callNode, hasProgram, hostEnv, programOf } from "./call-node.ts";
import { formerSpecs, hostOfPart, rememberSpecs } from "./cluster-parts.ts";
import { applyDownOnHosts, planDownOnHosts } from "./down.ts";
import { cutHosts } from "./firewall.ts";
import { shellWords } from "./shell.ts";
import { softwareFor } from "./software-on-hosts.ts";
import { refusedBecause } from "./ssh/errors.ts";
import { applyUpOnHosts, planOwnFiles, planUpOnHosts } from "./up.ts";

export class HostSite implements Site {
  readonly software: readonly ApacheSoftware[];
  readonly javaSource: "image" | "host";
  readonly sharesDownloads = false;
  readonly installsProgram = true;
  readonly hasFirewalls: boolean;
  readonly localLayout = null;
  readonly #place: Place;
  readonly #layout: ClusterLayout;

  constructor(place: Place, layout: ClusterLayout) {
    this.#place = place;
    this.#layout = layout;
    this.software = softwareFor(place, layout);
    const { createsMachines } = getTraits(layout.spec);
    this.javaSource = createsMachines ? "image" : "host";
    this.hasFirewalls = !createsMachines;
  }

  planUp(clusterFile: string): Promise<PreparedUp> {
    return planUpOnHosts(this.#place, this.#layout, clusterFile);
  }

  planFiles(clusterFile: string): Promise<Plan> {
    return planOwnFiles(this.#place, this.#layout, clusterFile);
  }

  applyUp(prepared: PreparedUp, options: ApplyUpOptions): Promise<void> {
    return applyUpOnHosts(this.#place, prepared, options);
  }

  /** The first node checks, because the nodes reach each other where this machine may not. */
  async verify(interrupted: AbortSignal): Promise<void> {
    const request = { do: "verify", layout: layoutWithin(this.#layout), isUnchanged: true } as const;
    await callNode(await this.#place.hosts.hostOf(this.#layout.spec, 1), request, { signal: interrupted });
  }

  planDown(keepData: boolean): Promise<Plan> {
    return planDownOnHosts(this.#place, this.#layout, keepData);
  }

  async applyDown(plan: Plan, options: ApplyDownOptions): Promise<void> {
    // Firewall rules are outside of the cluster's folders.
    if ((await networkFaults(this.#place, this.#layout)).length > 0) await this.setFaults([]).catch(() => {});
    await applyDownOnHosts(this.#place, this.#layout, plan, options);
  }

  /** On an unreachable host the processes are `lost`, since their state is unknown. Rejects when the wait for a host is aborted. */
  async list(): Promise<ProcessRow[]> {
    return this.#onParts(async (part) => {
      const host = hostOfPart(this.#place, part);
      try {
        return await callNode(await host, { do: "list", layout: part.layout });
      } catch (error) {
        if (isStormLabError(error, "SL-HOST-INTERRUPTED")) throw error;
        const isOff = getTraits(part.spec).createsMachines && isStormLabError(error, "SL-HOST-LOST");
        const state = isOff || (await isBare(host, part.layout)) ? "stopped" : "lost";
        return part.layout.daemons.map((daemon) => rowOf(daemon, state));
      }
    });
  }

  /** Containers publish their ports on this machine. */
  async listPortHolders(): Promise<ProcessRow[]> {
    return getTraits(this.#layout.spec).createsMachines ? this.list() : [];
  }

  requireNewPorts(): Promise<void> {
    return Promise.resolve();
  }

  examineNodes(withFiles: boolean): Promise<{ readonly node: string; readonly answer: unknown }[]> {
    return this.#onParts(async (part) => {
      const request = { do: "examine", withFiles, layout: part.layout } as const;
      try {
        return [{ node: part.name, answer: await callNode(await hostOfPart(this.#place, part), request) }];
      } catch (error) {
        if (!isStormLabError(error)) throw error;
        return [{ node: part.name, answer: error }];
      }
    });
  }

  start(rows: readonly ProcessRow[]): Promise<string[]> {
    return this.#change(rows, { do: "start" });
  }

  stop(rows: readonly ProcessRow[]): Promise<string[]> {
    return this.#change(rows, { do: "stop" });
  }

  signal(rows: readonly ProcessRow[], signal: Signal): Promise<string[]> {
    return this.#change(rows, { do: "signal", signal });
  }

  async setFaults(faults: readonly NetworkFault[]): Promise<ReadonlySet<string>> {
    const [place, layout] = [this.#place, this.#layout];
    const all = [...faults, ...(await networkFaults(place, layout))];
    const isCut = this.hasFirewalls && all.some(({ kind }) => kind === "partition");
    const cut = isCut ? await cutHosts(place, layoutWithin(layout), faults) : new Set<string>();
    const text = faultText(layout, faults);
    await this.#onParts(async (part) => {
      await writeThere(await hostOfPart(place, part), faultFileOf(layout.folder), text);
      return [];
    });
    await writeFaults(place, layout, faults);
    return cut;
  }

  /** This machine records the new engine only when all hosts have finished. Until then, the command can be repeated. */
  async changeEngine(engine: ClusterSpec["engine"]): Promise<void> {
    const { name } = this.#layout.spec;
    await this.#onParts(async (part) => {
      await callNode(await hostOfPart(this.#place, part), { do: "engine", layout: part.layout, engine });
      return [];
    });
    const specs = (await formerSpecs(this.#place, name)).map((spec) => ({ ...spec, engine }));
    await rememberSpecs(this.#place, name, specs);
  }

  async workOn(
    node: Node,
    line: string | null,
    { terminal, onLine, onError, signal }: WorkOptions,
  ): Promise<number | null> {
    const host = await this.#place.hosts.hostOf(this.#layout.spec, this.#layout.nodes.indexOf(node) + 1);
    if (line === null) return host.shell(terminal);
    const { code, stderr } = await host.run(shellWords(host.home, line), { onLine, signal });
    onError(stderr);
    return code;
  }

  async runOnHosts(words: readonly string[], options: Pick<RunOptions, "onLine" | "signal">): Promise<RanOnHosts> {
    const { spec } = this.#layout;
    const lost: { node: string; error: unknown }[] = [];
    const ended = await this.#onParts(async (part) => {
      try {
        const host = await hostOfPart(this.#place, part);
        const all = [programOf(host), ...words, "--cluster", spec.name];
        return [await host.run(all, { ...options, env: hostEnv(host) })];
      } catch (error) {
        lost.push({ node: part.name, error });
        return [];
      }
    });
    const [first] = lost;
    if (ended.length === 0 && first !== undefined) throw first.error;
    return { ended, lost };
  }

  /** Each host gets the rows of its node. */
  #change(
    rows: readonly ProcessRow[],
    change: { readonly do: "start" | "stop" } | { readonly do: "signal"; readonly signal: Signal },
  ): Promise<string[]> {
    return this.#onParts(async (part) => {
      const own = rows.filter(({ node }) => node === part.name);
      if (own.length === 0) return [];
      return callNode(await hostOfPart(this.#place, part), { ...change, layout: part.layout, rows: own });
    });
  }

  async #onParts<T>(work: (part: ClusterPart) => Promise<readonly T[]>): Promise<T[]> {
    return (await Promise.all(partsOf(this.#layout).map(work))).flat();
  }
}

/** True when the host is reachable but has no storm-lab: `up` was interrupted, or somebody has removed the program. */
function isBare(host: Promise<Host>, part: ClusterLayout): Promise<boolean> {
  return host.then(async (one) => !(await hasProgram(one, part))).catch(() => false);
}

function rowOf({ id, role, node, ports }: Daemon, state: "stopped" | "lost"): ProcessRow {
  return { id, role, node, state, pid: null, ports: ports.map(({ port }) => port), topology: null };
}

const replaceScript = 'umask 077; cat >"$1.new" && mv "$1.new" "$1"';

/** Writes a small file, whole or not at all. */
async function writeThere(host: Host, path: string, text: string): Promise<void> {
  const { code, stderr } = await host.run(["sh", "-c", replaceScript, "sh", path], { input: text });
  if (code !== 0) throw refusedBecause(host.name, path, stderr.trim().split("\n").at(-1) ?? "");
}
