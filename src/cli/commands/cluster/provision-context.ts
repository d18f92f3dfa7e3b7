/** Determines which cluster a command applies to, and finds its folder. */

import { existsSync } from "node:fs";
import { hostname } from "node:os";
import type { ClusterLayout, ProvisionContext } from "../../../../provision/index.ts";
import { getErrorMessage, isStormLabError } from "../../../platform/base/index.ts";
import { basename } from "../../../platform/base/paths.ts";
import {
  getAccessKeyPath,
  getLabHome,
  getSelfCommand,
  type Links,
  listFolderIfExists,
  type Net,
  type Runtime,
  readFreeBytes,
  selectClusterPorts,
} from "../../../runtime/index.ts";
import type { CommandContext, OptionSpec } from "../../command.ts";
import type { OptionsInput } from "../../define-command.ts";
import { warn } from "../shared/texts.ts";
import { findOwnExecutable, isClone } from "./own-executable.ts";

export const clusterOption = {
  flags: "--cluster <name>",
  summary: {
    en: "cluster name, optional if there is only one (env: STORM_LAB_CLUSTER)",
    zh: "集群名称；只有一个集群时可省略（环境变量 STORM_LAB_CLUSTER）",
  },
  completes: "cluster",
} as const satisfies OptionSpec;

export const fileOption = {
  flags: "-f, --file <file>",
  summary: {
    en: "the cluster file; also works for a cluster on hosts that was created from another machine",
    zh: "集群文件；也适用于由其他机器在主机上创建的集群",
  },
} as const satisfies OptionSpec;

export const yesOption = {
  flags: "-y, --yes",
  summary: { en: "skip the confirmation prompt", zh: "跳过确认" },
} as const satisfies OptionSpec;
export const acceptStateLossOption = {
  flags: "--accept-state-loss",
  summary: {
    en: "continue even if a running topology would lose its state",
    zh: "即使运行中的 topology 会丢失状态也继续",
  },
} as const satisfies OptionSpec;
export const dryRunOption = {
  flags: "--dry-run",
  summary: { en: "show the plan without changing anything", zh: "只显示计划，不做任何改动" },
} as const satisfies OptionSpec;
export const retainOption = {
  flags: "--retain",
  summary: {
    en: "keep processes and files after a failure, for debugging",
    zh: "失败后保留现场，便于查看",
  },
} as const satisfies OptionSpec;

export const paceOption = {
  flags: "--pace <pace>",
  summary: {
    en: "timeout profile: short timeouts for a classroom, or Storm's defaults",
    zh: "超时：classroom 较短，storm 为 Storm 的默认值",
  },
  choices: ["classroom", "storm"],
} as const satisfies OptionSpec;
export const portsOption = {
  flags: "--ports <ports>",
  summary: {
    en: "auto (default: classic if available), classic (Storm's usual ports), free (any free block of 200), or the first port of a block",
    zh: "auto（默认：优先用 classic）、classic（Storm 的常用端口）、free（任意一段 200 个空闲端口），或端口段的起始端口",
  },
} as const satisfies OptionSpec;

export interface ProvisionContextOptions {
  readonly links?: Links;
  /** True if the command changes nothing on the hosts, and so uses a short timeout for unreachable hosts. */
  readonly isReadOnly?: boolean;
  /** True if logins must neither prompt nor warn, because a full-screen view owns the terminal. */
  readonly isQuiet?: boolean;
  /** True if other users may read the files that the command writes, such as a student's lab files. */
  readonly sharesFiles?: boolean;
}

/** The clusters that this command uses, by folder. */
const trackedClusters = new Map<string, Promise<void>>();

/**
 * Counts this command as use of the cluster in `folder` until the process exits, and makes sure that it can reach the
 * cluster's containers. Never rejects.
 */
export function trackUse(context: CommandContext, runtime: Runtime, folder: string): Promise<void> {
  const tracking =
    trackedClusters.get(folder) ??
    import("../../../../provision/idle/track-use.ts")
      .then(({ trackCommand }) => trackCommand(runtime, folder))
      .then(() => resumeContainerForwarder(context, runtime, folder));
  trackedClusters.set(folder, tracking);
  return tracking;
}

/** Containers come back by themselves after a reboot, but their forwarder does not. */
async function resumeContainerForwarder(context: CommandContext, runtime: Runtime, folder: string): Promise<void> {
  if (!existsSync(getAccessKeyPath(folder)) || !existsSync(`${folder}/forwarder`)) return;
  const { resumeForwarder } = await import("../../../../provision/index.ts");
  // The command may be the one that repairs or removes the cluster.
  await resumeForwarder(createProvisionContext(context, runtime), basename(folder)).catch((error: unknown) =>
    warn(context, isStormLabError(error) ? error.messages.what : getErrorMessage(error)),
  );
}

/** Returns a host pool that imports the SSH code on first use, so that local clusters never load it. */
function createLazyHosts(
  context: CommandContext,
  runtime: Runtime,
  options: ProvisionContextOptions & { readonly onLogin: (cluster: string) => Promise<void> },
): ProvisionContext["hosts"] {
  let pool: Promise<ProvisionContext["hosts"]> | null = null;
  const getPool = () =>
    (pool ??= import("./open-hosts.ts").then(({ openHostsFor }) => openHostsFor(context, runtime, options)));
  return {
    getHost: async (spec, number) => (await getPool()).getHost(spec, number),
    resolveAddress: async (spec, number) => (await getPool()).resolveAddress(spec, number),
    describeRoute: async (spec, number) => (await getPool()).describeRoute(spec, number),
    openAt: async (spec, number, address) => (await getPool()).openAt(spec, number, address),
    connect: async (target) => (await pool)?.connect(target) ?? null,
    enter: async (spec) => (await pool)?.enter(spec) ?? false,
    findMissing: async (layout) => (await getPool()).findMissing(layout),
    make: async (layout, onMade) => (await getPool()).make(layout, onMade),
    wake: async (spec, number) => (await getPool()).wake(spec, number),
    drop: async (spec, number) => (await getPool()).drop(spec, number),
    release: async (spec, keepData) => (await getPool()).release(spec, keepData),
  };
}

/**
 * Creates the context for managing clusters. It wraps `own`, this process's runtime, so that connections to remote
 * clusters go through SSH.
 */
export function createProvisionContext(
  context: CommandContext,
  own: Runtime,
  options: ProvisionContextOptions = {},
): ProvisionContext {
  const builds = new Map<string, Promise<string>>();
  const buildExecutable = (arch: string = process.arch) => {
    const build =
      builds.get(arch) ??
      import("./build-executable.ts").then((module) => module.buildExecutable(context, own, `linux-${arch}`));
    builds.set(arch, build);
    return build;
  };
  const onLogin = (cluster: string) => resumeQuietly(provisionContext, cluster);
  const hosts = createLazyHosts(context, own, { ...options, onLogin });
  const net: Net = {
    listen: (address, onConnection) => own.net.listen(address, onConnection),
    findListenerAccount: own.net.findListenerAccount,
    connect: async (target) => (await hosts.connect(target)) ?? own.net.connect(target),
  };
  const provisionContext: ProvisionContext = {
    runtime: { ...own, net },
    home: getLabHome(),
    hostName: hostname(),
    program: getSelfCommand(),
    get executable() {
      return findOwnExecutable();
    },
    buildExecutable: isClone() && !process.env.STORM_LAB_EXECUTABLE ? buildExecutable : undefined,
    hosts,
    exportSecrets: async () => (await import("./open-hosts.ts")).exportSecrets(),
    onUse: (folder) => {
      selectClusterPorts(folder);
      return trackUse(context, own, folder);
    },
    readFreeBytes,
    portHolder: async (host, port) => (await import("../../../runtime/real/machine.ts")).findPortHolder(host, port),
  };
  return provisionContext;
}

/** Starts the cluster's forwarder again if it is wanted but has ended, as after a reboot. Never rejects. */
async function resumeQuietly(provisionContext: ProvisionContext, cluster: string): Promise<void> {
  const { resumeForwarder } = await import("../../../../provision/index.ts");
  // Best effort: this command does not need the forwarder, and `up` and `status` report why it does not start.
  await resumeForwarder(provisionContext, cluster).catch(() => {});
}

/** Calls `resumeQuietly` for all clusters, without a login. Loads no further code if none has a forwarder. */
export async function resumeForwarders(context: CommandContext, runtime: Runtime): Promise<void> {
  const clusters = `${getLabHome()}/clusters`;
  for (const name of await listFolderIfExists(runtime.fs, clusters))
    if (existsSync(`${clusters}/${name}/forwarder`))
      await resumeQuietly(createProvisionContext(context, runtime), name);
}

export function openProvisionContext(
  context: CommandContext,
  name: string,
  options: ProvisionContextOptions = {},
): ProvisionContext {
  const { links, sharesFiles = false } = options;
  const runtime = context.openRuntime({
    name,
    level: "error",
    keepsFilesPrivate: !sharesFiles,
    ...(links === undefined ? {} : { links }),
  });
  return createProvisionContext(context, runtime, options);
}

/**
 * Selects the cluster for a command: the named cluster, else the cluster of `--file`, else the only existing one. A
 * cluster that is not registered on this machine is looked up on the hosts in its cluster.yaml. Throws SL-CLUSTER-NONE,
 * SL-CLUSTER-WHICH and host errors.
 */
export function resolveTargetCluster(place: ProvisionContext, input: ClusterInput, file?: string): Promise<string> {
  return resolveCluster(place, getClusterOption(input), file ?? null);
}

/** Like `resolveTargetCluster`, for a name and a file that are already parsed. */
export async function resolveCluster(
  provisionContext: ProvisionContext,
  named: string | null,
  file: string | null,
): Promise<string> {
  const { adoptFromFile, requireOnlyCluster } = await import("../../../../provision/index.ts");
  const adopted = await adoptFromFile(provisionContext, named, file);
  return named ?? adopted ?? requireOnlyCluster(provisionContext);
}

/** Loads the cluster that `resolveTargetCluster` chooses. */
export async function resolveLayout(
  provisionContext: ProvisionContext,
  input: ClusterInput,
  file?: string,
): Promise<ClusterLayout> {
  return (await import("../../../../provision/index.ts")).loadCluster(
    provisionContext,
    await resolveTargetCluster(provisionContext, input, file),
  );
}

/** Adds the cluster's name to the command line, unless it is the only cluster. */
export async function formatClusterCommand(
  context: CommandContext,
  provisionContext: ProvisionContext,
  cluster: string,
  commandLine: string,
): Promise<string> {
  const { listClusterNames } = await import("../../../../provision/index.ts");
  return context.formatCommand(commandLine, (await listClusterNames(provisionContext)).length > 1 ? cluster : null);
}

/** Returns the cluster name from `--cluster` or the environment, or null. */
export function getClusterOption({ options }: ClusterInput): string | null {
  return resolveClusterName(options.cluster);
}

/** Returns `given`, or else the name in STORM_LAB_CLUSTER. Returns null if there is neither. */
export function resolveClusterName(given: string | undefined): string | null {
  const name = given ?? process.env.STORM_LAB_CLUSTER ?? "";
  return name === "" ? null : name;
}

/** The input of a command that has `--cluster`. */
export type ClusterInput = OptionsInput<typeof clusterOption>;
