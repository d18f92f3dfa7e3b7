/**
 * Registers a cluster locally from the state on its hosts, without changing them. The hosts are authoritative, because
 * another machine may have created or changed the cluster, or the local folder may have been lost.
 */

import { isDeepStrictEqual } from "node:util";
import { isStormLabError } from "../../src/platform/base/index.ts";
import { readTextIfExists } from "../../src/runtime/index.ts";
import type { ClusterSpec, SshHostSpec } from "../cluster/cluster-spec.ts";
import { editClusterFile } from "../cluster/edit-cluster-file.ts";
import { type ClusterFile, formatClusterFileCopy, readCopy } from "../cluster/file-copy.ts";
import { getHostClusterFolder, inheritSubfolders, withoutSubfolders, withSubfolder } from "../cluster/host-home.ts";
import { countNodes, getClientYamlPath } from "../cluster/layout.ts";
import { parseClusterFile } from "../cluster/read-cluster-file.ts";
import { readSecret, withSecret } from "../cluster/secret.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { type OccupiedHost, readDeployedSecret, refuseForeignHost, requireSecret } from "../hosts/foreign-host.ts";
import { type HostState, readHostState } from "../hosts/read-host-state.ts";
import { findSubfolder } from "../hosts/shared-home.ts";
import { planOwnFiles } from "../hosts/up.ts";
import { applyPlan } from "../processes/apply.ts";
import type { Host } from "../site/host.ts";
import {
  getClusterFilePath,
  getClusterFolder,
  type ProvisionContext,
  readFormerSpecs,
  resolveClusterLayout,
  saveFormerSpecs,
} from "../site/provision-context.ts";
import { readDeployedEngine } from "./refuse-move.ts";

export interface AdoptOptions {
  /** The file that the spec comes from. */
  readonly source: ClusterFile["source"];
  /** Whether one reachable host with the cluster is enough. Otherwise every host must respond. */
  readonly allowsLostHosts: boolean;
}

interface Member extends HostState {
  /** The host's entry in this machine's file. */
  readonly entry: SshHostSpec;
  /** The cluster's folder on the host. */
  readonly folder: string;
}

/**
 * Saves the cluster found on the hosts of `wanted`, including its password, in the local folder. An existing
 * cluster.yaml is kept. The caller holds the cluster's lock.
 *
 * Returns the hosts in node order if `wanted` lists them differently, and otherwise null. Rejects if a host is
 * unreachable.
 */
export async function adoptCluster(
  context: ProvisionContext,
  wanted: ClusterSpec,
  { source, allowsLostHosts }: AdoptOptions,
): Promise<readonly SshHostSpec[] | null> {
  if (!getTraits(wanted).isShared) return null;
  const former = await readFormerSpecs(context, wanted.name);
  const spec = inheritSubfolders(wanted, former);
  const last = former.at(-1);
  const knownEngine = await readDeployedEngine(context, spec.name);
  // A cluster with this name runs elsewhere, which `refuseMove` will report.
  if (knownEngine !== null && (last === undefined || !getTraits(last).isShared || last.home !== spec.home)) return null;
  const members = await findMembers(context, spec, allowsLostHosts);
  const [first] = members;
  if (first === undefined) return null;
  const { text } = readCopy(first.clusterFile);
  const written = await parseClusterFile(text, `${first.entry.host}:${first.folder}/cluster.yaml`);
  const hosts = matchHosts(written, spec, members);
  // Hosts have different engines during an unfinished migration.
  const engine = members.every((one) => one.engine === first.engine) ? first.engine : (knownEngine ?? written.engine);
  const running = inheritSubfolders({ ...written, name: spec.name, hosts, engine }, former);
  const listed = withoutSubfolders(hosts);
  const ownText = isDeepStrictEqual(listed, written.hosts) ? text : editClusterFile(text, ["hosts"], listed);
  await writeClientFiles(context, running, formatClusterFileCopy({ text: ownText, source }), first.clientYaml);
  await saveFormerSpecs(context, spec.name, [...former.filter((one) => !hasSameHosts(one, running)), running]);
  const used = hosts.slice(0, countNodes(running));
  // A clone claims the node of its original, but changes nothing about the order.
  const isShuffled = used.some((host, index) => spec.hosts[index] !== host);
  if (!isShuffled || !used.every((host) => spec.hosts.includes(host))) return null;
  return [...used, ...spec.hosts.filter((host) => !used.includes(host))];
}

/** Returns the hosts that have a node of the cluster, in the order of their nodes. */
async function findMembers(context: ProvisionContext, spec: ClusterSpec, allowsLostHosts: boolean): Promise<Member[]> {
  // Logging in creates the `home` folder. Use "/" when only looking for the cluster, so that nothing is created.
  const isKnown = (await context.runtime.fs.stat(getClusterFilePath(context, spec.name))) !== null;
  const login = allowsLostHosts && !isKnown ? { ...spec, home: "/", hosts: withoutSubfolders(spec.hosts) } : spec;
  const outcomes = await Promise.allSettled(
    spec.hosts.slice(0, countNodes(spec)).map(async (entry, index): Promise<Member[]> => {
      const member = await readMember(await context.hosts.getHost(login, index + 1), spec, entry);
      return member === null ? [] : [member];
    }),
  );
  const members = outcomes.flatMap((outcome) => (outcome.status === "fulfilled" ? outcome.value : []));
  for (const outcome of outcomes) {
    if (outcome.status === "fulfilled") continue;
    if (!allowsLostHosts || members.length === 0 || !isStormLabError(outcome.reason)) throw outcome.reason;
  }
  const deployed = await readDeployedSecret(context, spec);
  for (const member of members) requireSecret(spec, deployed, { ...member, host: member.entry.host });
  const answeredCount = outcomes.filter(({ status }) => status === "fulfilled").length;
  const clientYaml = getClientYamlPath(getClusterFolder(context, spec.name));
  const knownSecret = readSecret(await readTextIfExists(context.runtime.fs, clientYaml));
  refuseForeignHost(spec, await Promise.all(members.map(toOccupiedHost)), answeredCount, knownSecret);
  return members.sort((a, b) => a.nodeNumber - b.nodeNumber);
}

/** Also looks for a subfolder that this machine does not know of, because another machine may have run `up`. */
async function readMember(host: Host, spec: ClusterSpec, entry: SshHostSpec): Promise<Member | null> {
  const folder = getHostClusterFolder({ ...spec, hosts: [entry] }, 1);
  const state = await readHostState(host, folder);
  if (state !== null) return { ...state, entry, folder };
  const subfolder = entry.subfolder === undefined ? await findSubfolder(host, spec, entry) : undefined;
  return subfolder === undefined ? null : readMember(host, spec, withSubfolder(entry, subfolder));
}

async function toOccupiedHost({ entry, nodeNumber, clusterFile, clientYaml }: Member): Promise<OccupiedHost> {
  const theirs = await parseClusterFile(clusterFile, null).catch(() => null);
  const peers = theirs?.hosts.slice(0, countNodes(theirs)).filter((_, index) => index + 1 !== nodeNumber) ?? [];
  return { host: entry.host, secret: readSecret(clientYaml), peers: peers.map(({ host }) => host) };
}

/** Maps the running cluster's hosts to the local file's entries, because SSH users and keys differ between machines. */
function matchHosts(running: ClusterSpec, own: ClusterSpec, members: readonly Member[]): SshHostSpec[] {
  return running.hosts.map(
    (theirs, index) =>
      findHolder(members, index + 1, theirs)?.entry ??
      own.hosts.find(({ host, port }) => host === theirs.host && port === theirs.port) ??
      theirs,
  );
}

/** Returns the host that holds a node. If a clone holds it too, the original is the one that is still called `name`. */
function findHolder(members: readonly Member[], number: number, { host: name }: SshHostSpec): Member | undefined {
  const holders = members.filter(({ nodeNumber }) => nodeNumber === number);
  return holders.find(({ entry }) => entry.host === name) ?? holders[0];
}

function hasSameHosts(one: ClusterSpec, other: ClusterSpec): boolean {
  const list = (spec: ClusterSpec) => spec.hosts.slice(0, countNodes(spec)).map(({ host, port }) => `${host}:${port}`);
  return isDeepStrictEqual(list(one), list(other));
}

/** Writes all client files if they are missing. Otherwise updates only storm.yaml, if the password has changed. */
async function writeClientFiles(
  context: ProvisionContext,
  running: ClusterSpec,
  clusterFile: string,
  hostYaml: string,
) {
  const { runtime } = context;
  const layout = withSecret(await resolveClusterLayout(context, running), hostYaml, runtime.random);
  const isKnown = (await runtime.fs.stat(getClusterFilePath(context, running.name))) !== null;
  const secrets = [hostYaml, await readTextIfExists(runtime.fs, layout.clientYaml)].map(readSecret);
  if (isKnown && (secrets[0] === null || secrets[0] === secrets[1])) return;
  const plan = await planOwnFiles(context, layout, clusterFile);
  const actions = plan.actions.filter((one) => !isKnown || one.kind !== "file" || one.path === layout.clientYaml);
  await applyPlan(runtime, { ...plan, actions });
}
