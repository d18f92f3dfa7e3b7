/**
 * Connects to each host when it is first needed, over SSH or in its container, and keeps the connection until this process ends. Each
 * library is loaded only when it is needed.
 */

import { isStormLabError, must } from "../../src/platform/base/index.ts";
import type { ConnectOptions, Socket } from "../../src/runtime/index.ts";
import type { ClusterSpec, SshHostSpec } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { Host, Hosts, MissingMachine, ProgramFile } from "../site/host.ts";
import type { EngineAccess } from "./containers/engine.ts";
import type { ConnectContext } from "./ssh/connection.ts";
import type { SshEntry } from "./ssh/target.ts";

type HostAccess = EngineAccess & Omit<ConnectContext, "name">;

/** Connects to the host of a node, numbered from 1. Rejects when it cannot be reached. */
type OpenHost = (spec: ClusterSpec, number: number, access: HostAccess) => Promise<Host>;

const loadContainers = () => import("./containers/containers.ts");

interface JumpRoute {
  readonly spec: ClusterSpec;
  /** The host's name in its own cluster. */
  readonly name: string;
}

export class HostPool implements Hosts, AsyncDisposable {
  readonly #open: OpenHost;
  readonly #access: HostAccess;
  readonly #hosts = new Map<string, Promise<Host>>();
  /** Hosts behind a jump host, by address and by name. */
  readonly #behindJump = new Map<string, JumpRoute>();
  /** The host from which the others are reached, by the cluster's name. */
  readonly #entries = new Map<string, Host>();

  constructor(access: HostAccess, open: OpenHost = openHost) {
    this.#access = access;
    this.#open = open;
  }

  /** Finds a host where `ssh` would find it. */
  async resolveAddress(spec: ClusterSpec, number: number): Promise<string> {
    const { resolveTarget } = await import("./ssh/target.ts");
    const { runtime, localUser } = this.#access;
    const entry = getNodeSshEntry(spec, number);
    const { host: address, through } = await resolveTarget(runtime.fs, localUser, entry);
    const name = entry.address;
    for (const one of [address, name]) {
      if (through !== null) this.#behindJump.set(one, { spec, name });
      else this.#behindJump.delete(one);
    }
    return address;
  }

  async connect(options: ConnectOptions): Promise<Socket | null> {
    const there = this.#behindJump.get(options.host);
    if (there === undefined) return null;
    const entry = await this.#openEntryHost(there.spec);
    return must(entry.connect?.({ ...options, host: there.name }), "a way from a host over SSH");
  }

  async enter(spec: ClusterSpec): Promise<boolean> {
    const isBehindJump = spec.hosts.some(({ host }) => this.#behindJump.has(host));
    if (isBehindJump) await this.#openEntryHost(spec);
    return isBehindJump;
  }

  async findMissing(layout: ClusterLayout): Promise<readonly MissingMachine[]> {
    if (!getTraits(layout.spec).createsMachines) return [];
    const { buildContainersOptions, findMissingContainers } = await loadContainers();
    return findMissingContainers(await buildContainersOptions(this.#access, layout));
  }

  async make(layout: ClusterLayout, program: ProgramFile, onMade: (node: string) => void): Promise<void> {
    const { buildContainersOptions, makeContainers } = await loadContainers();
    await makeContainers(await buildContainersOptions(this.#access, layout), program, onMade);
    // Some nodes have other machines now.
    await this[Symbol.asyncDispose]();
  }

  async drop(spec: ClusterSpec, number: number): Promise<void> {
    if (getTraits(spec).createsMachines)
      await (await loadContainers()).removeContainers(spec.name, { ...this.#access, node: `node${number}` });
  }

  async release(spec: ClusterSpec, keepData: boolean): Promise<void> {
    await this[Symbol.asyncDispose]();
    if (getTraits(spec).createsMachines)
      await (await loadContainers()).removeContainers(spec.name, { ...this.#access, keepData });
  }

  async getHost(spec: ClusterSpec, number: number): Promise<Host> {
    const { name, target, hosts, home } = spec;
    const key = JSON.stringify([name, target, home, hosts[number - 1], number]);
    const known = this.#hosts.get(key);
    if (known !== undefined) {
      const host = await known;
      if (!host.isLost) return host;
      // Another caller may have opened a new connection meanwhile.
      if (this.#hosts.get(key) === known) this.#hosts.delete(key);
      return this.getHost(spec, number);
    }
    const opening = this.#open(spec, number, this.#access);
    this.#hosts.set(key, opening);
    // The next caller tries again.
    opening.catch(() => this.#hosts.delete(key));
    return opening;
  }

  /** Returns the first host; when it is off, the first one that answers. */
  async #openEntryHost(spec: ClusterSpec): Promise<Host> {
    const known = this.#entries.get(spec.name);
    if (known?.isLost === false) return known;
    const entry = await this.getHost(spec, 1).catch((error: unknown) => {
      // A refused login would be refused again.
      if (!isStormLabError(error) || error.retriable !== true) throw error;
      const others = spec.hosts.slice(1).map((_, index) => this.getHost(spec, index + 2));
      return Promise.any(others).catch(() => Promise.reject(error));
    });
    this.#entries.set(spec.name, entry);
    return entry;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const all = await Promise.allSettled(this.#hosts.values());
    this.#hosts.clear();
    const hosts = all.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
    await Promise.all(hosts.map((host) => host[Symbol.asyncDispose]()));
  }
}

async function openHost(spec: ClusterSpec, number: number, access: HostAccess): Promise<Host> {
  const [name, { home }] = [`node${number}`, spec];
  if (getTraits(spec).createsMachines)
    return (await loadContainers()).reachContainer({ ...access, cluster: spec.name, home }, name);
  return (await import("./ssh/ssh-host.ts")).openSshHost({ ...access, ...getNodeSshEntry(spec, number), name, home });
}

function getNodeSshEntry({ hosts }: ClusterSpec, number: number): SshEntry {
  return toSshEntry(must(hosts[number - 1], `the host of node${number}`));
}

/** Converts a host of cluster.yaml into the form that the SSH side needs. */
export function toSshEntry({ host: address, user, port, identityFile, proxyJump: jump }: SshHostSpec): SshEntry {
  return { address, user, port, jump, identityFiles: identityFile === undefined ? [] : [identityFile] };
}
