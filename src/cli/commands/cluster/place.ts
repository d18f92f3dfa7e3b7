/** Finds the cluster that a command means, and its folder. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import type { ClusterLayout, Place } from "../../../../provision/index.ts";
import { isSingleFile, type Links, type Net, ownCommand, packageFolder, type Runtime } from "../../../base/index.ts";
import type { CommandContext, CommandInput, OptionSpec } from "../../command.ts";

export const clusterOption: OptionSpec = {
  flags: "--cluster <name>",
  summary: {
    en: "the cluster's name. Default: the only cluster (env: STORM_LAB_CLUSTER)",
    zh: "哪个集群；只有一个时可以省略（环境变量 STORM_LAB_CLUSTER）",
  },
  completes: "cluster",
};

export const fileOption: OptionSpec = {
  flags: "-f, --file <file>",
  summary: {
    en: "the cluster file. It is enough for a cluster on hosts that another machine has made",
    zh: "集群文件；即使主机上的集群是别的机器创建的，有这个文件就够了",
  },
};

export const yesOption: OptionSpec = { flags: "-y, --yes", summary: { en: "do not ask", zh: "不再询问" } };
export const dryRunOption: OptionSpec = {
  flags: "--dry-run",
  summary: { en: "show the plan and change nothing", zh: "只显示计划，不做任何改动" },
};
export const retainOption: OptionSpec = {
  flags: "--retain",
  summary: {
    en: "keep processes and files after a failure, so that you can examine them",
    zh: "失败后保留现场，便于查看",
  },
};

export const paceOption: OptionSpec = {
  flags: "--pace <pace>",
  summary: { en: "time-outs: short ones, or Storm's own", zh: "超时：classroom 较短，storm 为 Storm 的默认值" },
  choices: ["classroom", "storm"],
};
export const portsOption: OptionSpec = {
  flags: "--ports <ports>",
  summary: {
    en: "classic (Storm's usual ports), free (any free ports), or the first port of a block of 200",
    zh: "classic（Storm 的常用端口）、free（任意空闲端口），或端口段（200 个端口）的起始端口",
  },
};

/** Clusters are in `STORM_LAB_HOME`, or in `.storm-lab` in the user's home folder. */
export function clusterHome(): string {
  const { STORM_LAB_HOME: home = "" } = process.env;
  return home === "" ? join(homedir(), ".storm-lab") : resolve(home);
}

/**
 * Returns the program as one file: this one, the result of `npm run build:binary`, or the one that a variable names. Null: there is none.
 */
export function ownExecutable(): string | null {
  const { STORM_LAB_EXECUTABLE: named = "" } = process.env;
  if (named !== "") return resolve(named);
  if (isSingleFile()) return process.execPath;
  const built = join(packageFolder(), "dist", "storm-lab");
  return existsSync(built) ? built : null;
}

export interface PlaceOptions {
  readonly links?: Links;
  /** True: the command changes nothing on the hosts. So it does not wait long for a host that is off. */
  readonly onlyLooks?: boolean;
  /** True: others may read the files that it writes, such as a student's own files. */
  readonly sharesFiles?: boolean;
}

/** The code for hosts is loaded only if a cluster has hosts. */
function lazyHosts(context: CommandContext, runtime: Runtime, onlyLooks: boolean): Place["hosts"] {
  let pool: Promise<Place["hosts"]> | null = null;
  const opened = () =>
    (pool ??= import("./open-hosts.ts").then(({ openHostsFor }) => openHostsFor(context, runtime, onlyLooks)));
  return {
    hostOf: async (spec, number) => (await opened()).hostOf(spec, number),
    addressOf: async (spec, number) => (await opened()).addressOf(spec, number),
    connect: async (options) => (await pool)?.connect(options) ?? null,
    enter: async (spec) => (await pool)?.enter(spec) ?? false,
    missing: async (layout) => (await opened()).missing(layout),
    make: async (layout, file, onMade) => (await opened()).make(layout, file, onMade),
    drop: async (spec, number) => (await opened()).drop(spec, number),
    release: async (spec, keepData) => (await opened()).release(spec, keepData),
  };
}

/** `own` is the runtime of this process. The runtime of the returned place also reaches clusters behind a jump host. */
export function placeOf(context: CommandContext, own: Runtime, { onlyLooks = false }: PlaceOptions = {}): Place {
  const file = ownExecutable();
  const hosts = lazyHosts(context, own, onlyLooks);
  const net: Net = {
    listen: (options, onConnection) => own.net.listen(options, onConnection),
    connect: async (options) => (await hosts.connect(options)) ?? own.net.connect(options),
  };
  return {
    runtime: { ...own, net },
    home: clusterHome(),
    program: ownCommand(),
    executable: file,
    hosts,
    portHolder: async (host, port) => (await import("../../../base/runtime/real/machine.ts")).holderOf(host, port),
  };
}

export function openPlace(context: CommandContext, name: string, options: PlaceOptions = {}): Place {
  const { links, sharesFiles = false } = options;
  const runtime = context.openRuntime({
    name,
    level: "error",
    keepsFilesPrivate: !sharesFiles,
    ...(links === undefined ? {} : { links }),
  });
  return placeOf(context, runtime, options);
}

/**
 * Decides which cluster a command is for: the one that is named, else that of `--file`, else the only one there is. A cluster that this
 * machine does not know is looked for on the hosts of its cluster.yaml. Throws SL-CLUSTER-NONE, SL-CLUSTER-WHICH and the errors of hosts.
 */
export function meantCluster(place: Place, input: Pick<CommandInput, "options">, file?: unknown): Promise<string> {
  return resolveCluster(place, namedCluster(input), file === undefined ? null : String(file));
}

/** Like `meantCluster`, for a name and a file that are already parsed. */
export async function resolveCluster(place: Place, named: string | null, file: string | null): Promise<string> {
  const { adoptFromFile, onlyCluster } = await import("../../../../provision/index.ts");
  const adopted = await adoptFromFile(place, named, file);
  return named ?? adopted ?? onlyCluster(place);
}

/** Loads the cluster that `meantCluster` chooses. */
export async function meantLayout(
  place: Place,
  input: Pick<CommandInput, "options">,
  file?: unknown,
): Promise<ClusterLayout> {
  return (await import("../../../../provision/index.ts")).loadCluster(place, await meantCluster(place, input, file));
}

/** Adds the cluster's name to each command in `text`, unless it is the only cluster. */
export async function hintFor(context: CommandContext, place: Place, cluster: string, text: string): Promise<string> {
  const { clusterNames } = await import("../../../../provision/index.ts");
  return context.hint(text, (await clusterNames(place)).length > 1 ? cluster : undefined);
}

/** Returns the name that the option or the environment gives. Null: neither does. */
export function namedCluster({ options }: Pick<CommandInput, "options">): string | null {
  return resolveClusterName(options.cluster === undefined ? undefined : String(options.cluster));
}

/** Returns `given`, or else the name in STORM_LAB_CLUSTER. Null: there is neither. */
export function resolveClusterName(given: string | undefined): string | null {
  const name = given ?? process.env.STORM_LAB_CLUSTER ?? "";
  return name === "" ? null : name;
}
