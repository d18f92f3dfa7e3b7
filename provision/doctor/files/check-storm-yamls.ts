/** Checks each storm.yaml, the daemons on this machine that read it, and the cluster that it names. */

import { stormSupports } from "../../../src/storm/client/index.ts";
import {
  getBlobFolder,
  getTopologyBlobKeys,
  NodePaths,
  type RegisteredTopology,
} from "../../../src/storm/cluster-state/index.ts";
import { knownKeys, type StormConf } from "../../../src/storm/conf/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { findTemplateVariable } from "../apache/cause.ts";
import { judgeStormYaml } from "../apache/storm-yaml.ts";
import { explainDrpcSpouts } from "../hand-built/drpc-spout.ts";
import { type ExaminedCluster, examineCluster } from "../hand-built/examine-cluster.ts";
import { type Installation, readInstallation } from "../hand-built/installation.ts";
import { type CheckedYaml, reportLostCode } from "../hand-built/live-checks.ts";
import { checkLocal, checkOwnName, type OwnName } from "../hand-built/local-checks.ts";
import { gatherLocalStormFacts, getStormFolder } from "../hand-built/local-facts.ts";
import { isOwnAddress } from "../machine.ts";
import { checkYamls } from "../storm/yaml-checks.ts";
import { gatherYamlFacts, type YamlFacts } from "../storm/yaml-facts.ts";
import { isClusterInUse } from "./cluster-in-use.ts";
import { type FileContext, type FileResults, hasStarted } from "./file-context.ts";
import { judgeYamlFile, readText } from "./judge-files.ts";

interface LoadedFile {
  readonly installation: Installation;
  /** Null if Storm cannot start with the file. */
  readonly usable: (CheckedYaml & { readonly facts: YamlFacts }) | null;
}

/** Reads a file whose version is not known yet. Storm 1 accepts every value that later versions accept. */
const lenientVersion = "1.0";

export async function checkStormYamls(context: FileContext, files: readonly string[]): Promise<FileResults> {
  const { runtime, machine, attempts } = context;
  const loading = files.map((file) => attempts.to(file, null, () => loadFile(context, file)));
  const loaded = (await Promise.all(loading)).filter((one) => one !== null);
  const yamls = loaded.flatMap(({ usable }) => usable ?? []);
  // Files specified together are treated as one cluster. The first valid file provides the daemons' addresses.
  const [first] = yamls;
  const cluster = first === undefined ? null : await examineCluster(context, first);
  const isInUse =
    loaded.some(({ installation }) => installation.version !== null) ||
    (first !== undefined &&
      (await attempts.to(first.file, true, () => isClusterInUse(runtime, machine, first.conf, first.facts))));
  const judging = loaded.map((file) =>
    attempts.to(file.installation.configFile, null, () => judgeFile(context, file, cluster)),
  );
  const judged = (await Promise.all(judging)).filter((one) => one !== null);
  const ofYamls = checkYamls(yamls.map(({ facts }) => withRelevantHosts(facts, cluster)));
  // Nothing is broken if nobody has started the cluster yet.
  const ofCluster = (cluster?.findings ?? []).map((one): Problem => (isInUse ? one : { ...one, severity: "warning" }));
  const findings = [...judged.flatMap((one) => one.findings), ...ofYamls, ...ofCluster];
  return {
    verdicts: judged.map(({ verdict }) => verdict),
    findings: [...explainDrpcSpouts(findings, cluster?.drpcHost ?? null), ...findings],
    probes: cluster?.probes ?? [],
    isInUse,
  };
}

async function loadFile({ runtime, machine, daemons }: FileContext, file: string): Promise<LoadedFile> {
  const installation = await readInstallation(runtime, "storm", file, daemons);
  const { version } = installation;
  const { values } = judgeStormYaml(await readText(runtime, file), version ?? lenientVersion);
  if (values === null) return { installation, usable: null };
  const nimbusHost = version !== null && !stormSupports(version, "currentConfig") ? values["nimbus.host"] : undefined;
  const hasOldKey = typeof nimbusHost === "string";
  const settings = { ...omitInvalid(values), ...(hasOldKey ? { "nimbus.seeds": [nimbusHost] } : {}) };
  const { conf, facts } = await gatherYamlFacts(runtime, machine, { name: file, file }, settings);
  const seedsKey = hasOldKey ? "nimbus.host" : "nimbus.seeds";
  const hosts = facts.hosts.map((host) => (host.key === "nimbus.seeds" ? { ...host, key: seedsKey } : host));
  return {
    installation,
    usable: conf && { file, conf, keys: Object.keys(values), seedsKey, facts: { ...facts, hosts } },
  };
}

async function judgeFile(context: FileContext, { installation, usable }: LoadedFile, cluster: ExaminedCluster | null) {
  const { runtime, machine } = context;
  const isInstalled = installation.version !== null;
  const judged = await judgeYamlFile(runtime, installation.configFile, {
    version: installation.version ?? cluster?.version ?? null,
    isInstalled,
    isRunning: hasStarted(runtime, installation, "nimbus"),
    isLive: cluster?.isLive === true,
  });
  if (!isInstalled) return judged;
  const topologies = cluster?.topologies ?? [];
  const local = await gatherLocalStormFacts(
    runtime,
    machine,
    installation,
    usable?.conf ?? null,
    topologies.map(({ id }) => id),
  );
  const hasDaemons = installation.daemons.length > 0 || local.stopped.length > 0;
  const ofName = usable !== null && hasDaemons ? checkOwnName(await resolveOwnName(context, usable), usable.file) : [];
  const hasFailed = local.stopped.some(
    ({ role, error }) => role === "nimbus" && error?.includes("KeyNotFoundException"),
  );
  const ofCode = usable !== null && hasFailed ? await checkOwnCode(context, installation, usable, topologies) : [];
  return { ...judged, findings: [...judged.findings, ...ofName, ...ofCode, ...checkLocal(local)] };
}

/** Looks for the topologies' code on the disk of this machine's nimbus, which has exited for lack of some blob. */
async function checkOwnCode(
  { runtime, machine }: FileContext,
  installation: Installation,
  { file, conf }: CheckedYaml,
  topologies: readonly RegisteredTopology[],
): Promise<Problem[]> {
  const { local, blobs } = new NodePaths(getStormFolder(installation, conf, "storm.local.dir"), "");
  const found = topologies.map(async (topology) => {
    const folder = getBlobFolder(blobs, `data_${getTopologyBlobKeys(topology.id).code}`);
    return (await runtime.fs.stat(folder)) === null
      ? [reportLostCode(topology, machine.getHostName(), local, file)]
      : [];
  });
  return (await Promise.all(found)).flat();
}

async function resolveOwnName({ machine }: FileContext, { conf, keys }: CheckedYaml): Promise<OwnName> {
  const isSet = keys.includes("storm.local.hostname");
  const host = isSet ? String(conf.get("storm.local.hostname")) : machine.getHostName();
  const address = await machine.resolveAddress(host);
  return { host, isSet, address, isLocal: isOwnAddress(machine, address) };
}

function withRelevantHosts(facts: YamlFacts, cluster: ExaminedCluster | null): YamlFacts {
  // Do not suggest adding a template variable to /etc/hosts. Such variables are reported separately.
  const hosts = facts.hosts.filter(({ host, address }) =>
    address === null ? findTemplateVariable(host) === null : cluster?.isOneMachine !== true,
  );
  return { ...facts, hosts };
}

/**
 * Omits values that Apache Storm accepts but our clients reject. Also omits the obsolete `nimbus.host`, which is
 * handled separately.
 */
function omitInvalid(values: StormConf["values"]): StormConf["values"] {
  const isValid = (key: string, value: unknown) =>
    !Object.hasOwn(knownKeys, key) || knownKeys[key]?.rule.isValid(value);
  return Object.fromEntries(
    Object.entries(values).filter(([key, value]) => key !== "nimbus.host" && isValid(key, value)),
  );
}
