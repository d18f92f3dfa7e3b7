/** Finds out where a cluster's SSH hosts are, and where each machine expects them to be. */

import { exitCodes, isStormLabError, type StormLabError } from "../../src/platform/base/index.ts";
import { NetError, platform, type Runtime, stretchTimeout } from "../../src/runtime/index.ts";
import {
  findHostProblem,
  findOwnReport,
  type HostSurvey,
  hasHostName,
  type MachineReport,
  type SurveyedHost,
  toProblemError,
} from "../../src/storm/health/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { getNodePartPath } from "../cluster/files.ts";
import { getHostClusterFolder } from "../cluster/host-home.ts";
import { type ClusterLayout, countNodes } from "../cluster/layout.ts";
import { getHostName } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { addressScript, parseMachineReport } from "../hosts/preflight/address-script.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { runScript, type ScriptTarget } from "../site/run-script.ts";

/** The kernel takes three seconds to report that an address in the local network is unreachable. */
const connectTimeoutMs = 3000;
const sshPort = 22;

/**
 * Logs in to all hosts at once. `clusterFile` is the file in which the user edits the hosts. Rejects only with
 * SL-HOST-INTERRUPTED; the errors of failed logins are in `errors`.
 */
export async function surveyHosts(
  context: ProvisionContext,
  spec: ClusterSpec,
  clusterFile: string,
): Promise<HostSurvey & { readonly errors: readonly StormLabError[] }> {
  const { runtime, hosts: pool } = context;
  const visits = await Promise.all(
    listHosts(spec).map(async (about, index) => {
      const [{ file, ...route }, login] = await Promise.all([
        pool.describeRoute(spec, index + 1),
        pool.getHost(spec, index + 1).catch(keepLoginError),
      ]);
      const error = isStormLabError(login) ? login : null;
      const { failure = null, knownKey, removal = "", ownerKey } = error?.details ?? {};
      const changedKey =
        knownKey === undefined ? null : { location: knownKey, removal, isOfOtherHost: ownerKey !== undefined };
      const report = isStormLabError(login)
        ? null
        : await fetchReport(runtime, async () => login, spec, getHostClusterFolder(spec, index + 1));
      const host = { ...about, route: { ...route, file: file ?? clusterFile }, report, failure, changedKey };
      return { host: { ...host, found: null }, error };
    }),
  );
  const hosts = visits.map(({ host }) => host);
  const errors = visits.flatMap(({ error }) => error ?? []);
  const isInPlace = (host: SurveyedHost) => host.report !== null && findOwnReport(host, hosts) === host.report;
  if (hosts.every(isInPlace)) return { hosts, ownNode: null, errors };
  // A host's subfolder is visible on other machines too, so it does not tell which machine this is.
  const folder = `${spec.home}/clusters/${spec.name}`;
  const local = platform === "linux" ? await fetchReport(runtime, "local", spec, folder) : null;
  const ownName = local === null ? null : findOwnName(local, hosts);
  const search = async (host: SurveyedHost, index: number): Promise<SurveyedHost> => {
    if (findOwnReport(host, hosts) !== null) return host;
    const candidates = listCandidates(host, hosts, local);
    return { ...host, found: host.name === ownName ? local : await findHostAt(context, spec, index + 1, candidates) };
  };
  const ownNode = hosts.find(({ name }) => name === ownName)?.node ?? null;
  return { hosts: await Promise.all(hosts.map(search)), ownNode, errors };
}

/**
 * Surveys the hosts from `ownNode`, which cannot log in to the others, and only learns whether they are up. Returns
 * null if this machine cannot report its addresses.
 */
export async function surveyFromHost(
  runtime: Runtime,
  { spec, daemons, folder }: ClusterLayout,
  ownNode: string,
): Promise<HostSurvey | null> {
  const own = await fetchReport(runtime, "local", spec, folder);
  if (own === null) return null;
  const timeoutMs = stretchTimeout(runtime.timers, connectTimeoutMs);
  const findFailure = (host: string, port: number) =>
    runtime.net.connect({ host, port, timeoutMs }).then(
      (socket) => {
        socket.destroy();
        return null;
      },
      // A refusal shows that the machine is up.
      (error: unknown) => (error instanceof NetError && error.code !== "ECONNREFUSED" ? error.code : null),
    );
  const hosts = listHosts(spec).map(async (about, index): Promise<SurveyedHost> => {
    const { name, node } = about;
    const port = spec.hosts[index]?.port ?? sshPort;
    const route = hasHostName(about)
      ? { name, address: own.names[name] ?? null, port, file: "/etc/hosts", isDirect: true }
      : { name: null, address: name, port, file: "cluster.yaml", isDirect: true };
    const daemonPort = daemons.find((daemon) => daemon.node === node)?.ports[0]?.port ?? port;
    // sshd logs, and may ban, a client that keeps connecting. So it is tried only to tell a firewall from a dead host.
    const isSilent = node !== ownNode && (await findFailure(name, daemonPort)) !== null;
    const failure = isSilent ? await findFailure(name, port) : null;
    return { ...about, route, report: null, failure, changedKey: null, found: node === ownNode ? own : null };
  });
  return { hosts: await Promise.all(hosts), ownNode };
}

/**
 * Rejects unless every SSH host of `spec` can be reached, and every machine has the right address for every host.
 * Other clusters pass. The error is that of the diagnosis, or else that of the first failed login.
 */
export async function requireReachableHosts(
  context: ProvisionContext,
  spec: ClusterSpec,
  clusterFile: string,
): Promise<void> {
  if (!getTraits(spec).usesHostList) return;
  const survey = await surveyHosts(context, spec, clusterFile);
  const problem = findHostProblem(survey);
  // Without a cluster option, the advised `up` gets the options of the command that has failed.
  if (problem !== null)
    throw toProblemError(problem, "", survey.errors.length > 0 ? exitCodes.access : exitCodes.preflight);
  if (survey.errors[0] !== undefined) throw survey.errors[0];
}

/** Returns the host that this machine is, if any. A clone holds another host's node, so its own name comes first. */
function findOwnName({ hostName, installed }: MachineReport, hosts: readonly SurveyedHost[]): string | undefined {
  return hosts.some(({ name }) => name === hostName) ? hostName : installed?.name;
}

function listHosts(spec: ClusterSpec): Pick<SurveyedHost, "node" | "title" | "name">[] {
  return spec.hosts.slice(0, countNodes(spec)).map(({ host: name }, index) => {
    const node = `node${index + 1}`;
    return { node, name, title: getHostName({ name: node, spec, number: index + 1 }) };
  });
}

/** `folder` is the cluster's folder on the `target` machine. */
async function fetchReport(
  runtime: Runtime,
  target: ScriptTarget,
  spec: ClusterSpec,
  folder: string,
): Promise<MachineReport | null> {
  const names = listHosts(spec).flatMap((host) => (hasHostName(host) ? host.name : []));
  const output = await runScript(runtime, target, addressScript, [getNodePartPath(folder), ...names]);
  return output === null ? null : parseMachineReport(output);
}

/**
 * Returns the addresses at which a missing host may be: where the other machines expect it, and where an unexpected
 * host key has turned up. The network is never scanned.
 */
function listCandidates(host: SurveyedHost, hosts: readonly SurveyedHost[], local: MachineReport | null): string[] {
  if (!host.route.isDirect) return [];
  const expected = [local, ...hosts.map(({ report }) => report)].map((report) => report?.names[host.name]);
  const unexpected = hosts.map(({ changedKey, route }) => (changedKey === null ? null : route.address));
  return [...new Set([...expected, ...unexpected])].flatMap((address) =>
    address == null || address === host.route.address || address.startsWith("127.") ? [] : address,
  );
}

/** Returns the report of the machine at one of `addresses` that has the host's key, and holds no other host's node. */
async function findHostAt(
  { runtime, hosts }: ProvisionContext,
  spec: ClusterSpec,
  number: number,
  addresses: readonly string[],
): Promise<MachineReport | null> {
  const visit = async (address: string) => {
    const login = await hosts.openAt(spec, number, address).catch(keepLoginError);
    if (isStormLabError(login)) return null;
    await using host = login;
    return await fetchReport(runtime, async () => host, spec, getHostClusterFolder(spec, number));
  };
  const reports = await Promise.all(addresses.map(visit));
  return reports.find((report) => report && (report.installed?.node ?? `node${number}`) === `node${number}`) ?? null;
}

function keepLoginError(error: unknown): StormLabError {
  if (!isStormLabError(error) || error.code === "SL-HOST-INTERRUPTED") throw error;
  return error;
}
