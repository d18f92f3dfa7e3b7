/** Handles `--config` and `-c`, the options by which every Storm command finds its configuration. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { type StormLabError, wrongUsageError } from "../../platform/base/index.ts";
import { basename, dirname, join, resolve } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { getHomeFolder, getLabHome, type Runtime } from "../../runtime/index.ts";
import type { CheckedConf, ReadConf, StormConf } from "../../storm/conf/index.ts";
import type { CommandContext, OptionSpec } from "../command.ts";
import type { OptionValues } from "../define-command.ts";
import { createProvisionContext, resolveCluster, resolveClusterName } from "./cluster/provision-context.ts";
import { warn } from "./texts.ts";

export const fileOption = {
  flags: "--config <file>",
  summary: {
    en: "the storm.yaml to read. Default: the one in $STORM_CONF_DIR, or in conf/",
    zh: "要读取的 storm.yaml；默认用 $STORM_CONF_DIR 或当前文件夹 conf/ 里的",
  },
} as const satisfies OptionSpec;

const clusterOption = {
  flags: "--cluster <name>",
  summary: {
    en: "the name of a cluster on this machine (env: STORM_LAB_CLUSTER)",
    zh: "本机集群的名字（环境变量 STORM_LAB_CLUSTER）",
  },
  completes: "cluster",
} as const satisfies OptionSpec;

export const confOptions = [
  fileOption,
  {
    flags: "-c, --conf <key=value>",
    summary: {
      en: "override a key of storm.yaml with JSON or a string; repeat it for several keys",
      zh: "覆盖 storm.yaml 的一个配置项，值可以是 JSON 或字符串；可以多次使用",
    },
    repeatable: true,
  },
] as const satisfies readonly OptionSpec[];

/**
 * The options of commands that talk to a cluster. A cluster that `up` has made is found by its name,
 * or because it is the only one.
 */
export const clientOptions = [...confOptions, clusterOption] as const satisfies readonly OptionSpec[];

/** The options of commands that only need a cluster's place. */
export const clusterSelectionOptions = [fileOption, clusterOption] as const satisfies readonly OptionSpec[];

/** The input of a command that has some of `clientOptions`. */
export interface ConfInput {
  readonly options: Partial<OptionValues<(typeof clientOptions)[number]>> & { readonly dryRun?: boolean };
}

/** Where a configuration comes from. */
export interface ConfSource {
  /** The storm.yaml that the user has named. */
  readonly file?: string | undefined;
  /** The cluster that the user has named. STORM_LAB_CLUSTER counts if there is none. */
  readonly cluster?: string | undefined;
  /** Each is `key=value`, and overrides the file. */
  readonly overrides?: readonly string[];
  /** True means that no cluster is looked for. */
  readonly dryRun?: boolean;
}

export function parseConfSource({ options: { config, cluster, conf = [], dryRun = false } }: ConfInput): ConfSource {
  return {
    file: config,
    cluster,
    overrides: conf,
    dryRun,
  };
}

/** A `standalone` command reads only a file that the user names. */
type ConfReaderKind = "daemon" | "client" | "standalone";

/**
 * Reads the configuration of a daemon or a client. Warnings go to standard error.
 * A daemon's keys are checked for storm-lab's own engine if they begin with `family`.
 */
export async function readConf(
  context: CommandContext,
  runtime: Runtime,
  source: ConfSource,
  role: ConfReaderKind,
  family = "",
): Promise<StormConf> {
  const read = await readConfFile(context, runtime, source, role);
  if (role !== "client") reportConfProblems(context, read, family);
  return read.conf;
}

/**
 * Warns about the keys that begin with `family` and have no effect on storm-lab's own engine.
 * Throws SL-CONF-REFUSED for a key that it cannot honour.
 */
export function reportConfProblems(
  context: CommandContext,
  { ignored, refusals }: OwnEngineProblems,
  family = "",
): void {
  for (const [key, refusal] of Object.entries(refusals)) if (key.startsWith(family)) throw refusal;
  for (const [key, warning] of Object.entries(ignored)) if (key.startsWith(family)) warn(context, warning);
}

/** The problems that a configuration has only on storm-lab's own engine. */
export type OwnEngineProblems = Pick<CheckedConf, "ignored" | "refusals">;

export interface ClientContext {
  /** The runtime's sockets reach a cluster on hosts through SSH. */
  readonly runtime: Runtime;
  readonly conf: StormConf;
  /** True means that only the runtime's sockets reach the cluster, and those of Node do not. */
  readonly isForwarded: boolean;
  /** The storm.yaml that was read. Null means that there was none. */
  readonly file: string | null;
  /** People know it by this: its name, or the hosts of its nimbus. */
  readonly cluster: string;
  /** The problems if the cluster runs on storm-lab's own engine. `checkConfForEngine` asks which engine it has. */
  readonly ifOwn: OwnEngineProblems;
}

/**
 * Opens what commands need to talk to a cluster's daemons. `name` is the process's name in logs.
 * Throws SL-CLUSTER-OTHER.
 */
export function openClient(context: CommandContext, input: ConfInput, name: string): Promise<ClientContext> {
  return openClientFrom(context, parseConfSource(input), name);
}

/** Like `openClient`, for callers whose own command line does not name the cluster. */
export async function openClientFrom(
  context: CommandContext,
  source: ConfSource,
  name: string,
): Promise<ClientContext> {
  const client = await connectClient(context, source, name);
  const addressKeys = addressKeysByCommand[name] ?? nimbusAddressKeys;
  const isAddressGiven = source.overrides?.some((arg) => addressKeys.test(arg)) === true;
  if (source.dryRun !== true && !isAddressGiven) await checkClusterId(context, client);
  return client;
}

/**
 * Throws SL-CLUSTER-OTHER. A nimbus that was started by hand is at Storm's default address, and is used with a warning.
 */
async function checkClusterId(context: CommandContext, { runtime, conf, file }: ClientContext): Promise<void> {
  const { clusterIdKey, fetchClusterId } = await import("../../network/rpc/index.ts");
  const id = conf.get(clusterIdKey);
  if (file !== null && id === null) return;
  const { listNimbusSeeds } = await import("../../storm/conf/index.ts");
  const nimbus = await fetchClusterId(runtime, listNimbusSeeds(conf));
  if (nimbus === null) return;
  const { address } = nimbus;
  if (nimbus.clusterId === id) {
    if (file === null) warn(context, describeDefaultNimbus(address)[context.globals.language]);
    return;
  }
  const { otherClusterError, unnamedClusterError } = await import("../../../provision/index.ts");
  throw file === null ? unnamedClusterError(address) : otherClusterError(address, findClusterByFile(file));
}

function describeDefaultNimbus(address: string): Text {
  return {
    en: `you have no cluster and no storm.yaml, so this command uses the nimbus at ${address}`,
    zh: `你没有集群，也没有 storm.yaml，所以这个命令使用 ${address} 上的 nimbus`,
  };
}

async function connectClient(context: CommandContext, source: ConfSource, name: string): Promise<ClientContext> {
  const runtime = context.openRuntime({ name, level: "error" });
  const { conf, file, ...ifOwn } = await readConfFile(context, runtime, source, "client");
  const own = file === null ? null : findClusterByFile(file);
  const cluster = own ?? conf.getStrings("nimbus.seeds").join(", ");
  const clientContext = { runtime, isForwarded: false, conf, file, ifOwn, cluster };
  // A cluster that is not on hosts over SSH needs nothing more. The comments of every cluster.yaml name ssh.
  if (own === null || !/^[^#\n]*ssh/m.test(readFileSync(getClusterFilePath(own), "utf8"))) return clientContext;
  const { loadCluster } = await import("../../../provision/index.ts");
  const provisionContext = createProvisionContext(context, runtime, { isReadOnly: true });
  const { spec } = await loadCluster(provisionContext, own);
  const isForwarded = await provisionContext.hosts.enter(spec);
  return { ...clientContext, runtime: provisionContext.runtime, isForwarded };
}

/** Returns the cluster whose storm.yaml this is; null when `up` did not make it. */
export function findClusterByFile(file: string): string | null {
  const name = basename(dirname(dirname(file)));
  return file === getClientYamlPath(name) && existsSync(getClusterFilePath(name)) ? name : null;
}

function getClusterFilePath(cluster: string): string {
  return join(getLabHome(), "clusters", cluster, "cluster.yaml");
}

async function readConfFile(
  context: CommandContext,
  runtime: Runtime,
  source: ConfSource,
  role: ConfReaderKind,
): Promise<ReadConf> {
  const { readStormConf } = await import("../../storm/conf/index.ts");
  const { file: config, overrides: conf = [] } = source;
  const found = role === "client" ? await findClientConfFile(context, runtime, source) : null;
  // Where nothing names a cluster, there is probably none, and the person need not wait for one.
  const isGuess = role === "client" && found === null && config === undefined && conf.length === 0;
  const read = await readStormConf(runtime, {
    file: config === undefined ? found : resolve(config),
    candidates: role === "daemon" ? listDaemonConfFiles(process.env) : [],
    overrides: isGuess ? ["storm.nimbus.retry.times=0"] : conf,
  });
  for (const warning of read.warnings) warn(context, warning);
  return read;
}

export function listDaemonConfFiles({ STORM_CONF_DIR: confDir = "" }: NodeJS.ProcessEnv): string[] {
  return [...(confDir === "" ? [] : [resolve(confDir, "storm.yaml")]), resolve("conf/storm.yaml")];
}

/**
 * Finds the storm.yaml of the cluster that is meant. A cluster that is named comes first, then a file where Storm
 * looks for one, then the cluster that every command means. Null means that the options say where the cluster is,
 * or nothing does; then Storm's defaults count. Throws SL-CLUSTER-NONE and SL-CLUSTER-WHICH.
 */
export async function findClientConfFile(
  context: CommandContext,
  runtime: Runtime,
  source: ConfSource,
): Promise<string | null> {
  const { file: config, overrides: conf = [], dryRun, cluster } = source;
  if (config !== undefined && cluster !== undefined) throw conflictingOptionsError(cluster, config);
  // A dry run needs no cluster.
  if (config !== undefined || dryRun === true) return null;
  const named = resolveClusterName(cluster);
  const storms = [...listDaemonConfFiles(process.env), resolve(getHomeFolder(), ".storm", "storm.yaml")].find(
    existsSync,
  );
  if (named === null && storms !== undefined) return storms;
  const clusters = join(getLabHome(), "clusters");
  const listClusters = () => (existsSync(clusters) ? readdirSync(clusters) : []);
  const names = named === null ? listClusters() : [named];
  const [only, ...others] = names.map(getClientYamlPath).filter(existsSync);
  if (only !== undefined && others.length === 0) return only;
  if (named === null && (only === undefined || conf.some((arg) => hostKeys.test(arg)))) return null;
  const { requireCluster } = await import("../../../provision/index.ts");
  const provisionContext = createProvisionContext(context, runtime);
  const name = await resolveCluster(provisionContext, named, null);
  await requireCluster(provisionContext, name);
  return getClientYamlPath(name);
}

function conflictingOptionsError(cluster: string, config: string): StormLabError {
  return wrongUsageError({
    what: {
      en: `--cluster ${cluster} and --config ${config} may name two clusters`,
      zh: `--cluster ${cluster} 和 --config ${config} 可能指两个集群`,
    },
    why: { en: "a command works on one cluster", zh: "一个命令只针对一个集群" },
    hint: { en: "leave one of the two options out", zh: "去掉其中一个选项" },
  });
}

const hostKeys = /^(nimbus\.seeds|drpc\.servers|storm\.zookeeper\.servers)=/;
/** With one of these, the user has said where the daemon is that the command calls. Most commands call nimbus. */
const nimbusAddressKeys = /^nimbus\.(seeds|thrift\.port)=/;
const drpcAddressKeys = /^drpc\.(servers|port)=/;
const addressKeysByCommand: Readonly<Record<string, RegExp>> = {
  zk: /^storm\.zookeeper\.(servers|port)=/,
  "drpc-call": drpcAddressKeys,
  "drpc-bench": drpcAddressKeys,
};

function getClientYamlPath(cluster: string): string {
  return join(getLabHome(), "clusters", cluster, "conf", "storm.yaml");
}
