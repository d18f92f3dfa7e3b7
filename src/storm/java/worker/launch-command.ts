/**
 * Builds the command that starts Apache Storm's own worker, for Java topologies. Source: BasicContainer.mkLaunchCommand
 * of Storm 2.8.
 */

import type { listWorkerTuning } from "../../../java/toolchain.ts";
import { delimiter, relative } from "../../../platform/base/paths.ts";
import {
  getComponentConf,
  gzipThrift,
  isJavaTopology,
  type LocalAssignment,
  StormTopology,
} from "../../../platform/wire/thrift/index.ts";
import { listenHost, type Runtime, type SpawnOptions } from "../../../runtime/index.ts";
import { type Environment, readHeapMb } from "../../../software/apache/given-options.ts";
import { labSourcesKey } from "../../../software/lab-folders.ts";
import type { Permit } from "../../../software/standby/index.ts";
import { computeDigestId, deriveTopologyLogin } from "../../cluster-state/index.ts";
import {
  agentOptionsKey,
  blockingWaitStrategies,
  findJdwpOption,
  formatJdwpOption,
  getConnectString,
  knownKeys,
  readMemoryLimitMb,
  type StormConf,
} from "../../conf/index.ts";
import { listListenOptions } from "../listening/listen-options.ts";

type Conf = Readonly<Record<string, unknown>>;

/** The folder for the jars that a Java topology needs besides its own. */
export const dependenciesFolder = "dependencies";

/** The topology conf key with the JVM option that selects the workers' locale data. */
export const localeOptionKey = "storm-lab.worker.locale.option";
/** The topology conf key that is true if the workers should run on the node's `olderJava`, if it has one. */
export const olderJavaKey = "storm-lab.worker.older.java";
/** The agent option that names the `main` which MainInWorker.java runs again in the worker. */
export const workerMainOption = "-Dstorm-lab.worker.main=";

/** The Java installation of this node. */
export interface NodeJava {
  /** Returns the major versions, or null if Java is not installed. `older` runs the topologies with `olderJavaKey`. */
  readVersions(): Promise<{ readonly usual: number; readonly older: number } | null>;
  /** Gets Apache Storm if it is missing. `download` writes a blob of the cluster into a file. */
  fetchPrograms(
    download: (key: string, path: string) => Promise<void>,
    isTuned: boolean,
    prefersOlder: boolean,
  ): Promise<JavaPrograms>;
  /**
   * Returns the JVM options for the agent that redirects service connections. `hosts` are the hosts that Storm uses.
   */
  prepareServicesAgent(programs: JavaPrograms, hosts: readonly string[]): Promise<string[]>;
  /**
   * Returns the JVM options for the agent that reports watermarks. If it cannot be built, logs why and returns none.
   */
  prepareProgressAgent(programs: JavaPrograms): Promise<string[]>;
  /**
   * Creates `folder` with a `storm-lab` command for ShellBolts, and prepends it to `path` (default: the node's PATH).
   */
  preparePath(folder: string, path?: string): Promise<string>;
  /** Returns a permit that is granted while a Java lab or `dev` on this machine allows standby JVMs. */
  followPermits(): Promise<Permit>;
}

/** The programs that run a Java topology, as absolute paths. */
export interface JavaPrograms {
  readonly java: string;
  /** True if `java` would only warn about the option in `localeOptionKey`. Default: false. */
  readonly lacksJava8Locales?: boolean;
  /** The folder of Apache Storm. */
  readonly storm: string;
  /** The folder in `storm` with the jars of workers. */
  readonly library: string;
  /** Log4j's configuration for workers, as `formatLoggingFile` writes it. */
  readonly logging: string;
  /** The folder with the Netty extension, which controls access to the worker's port. */
  readonly extension: string;
  /** JVM options that this node needs or that speed up startup. */
  readonly options: readonly string[];
  /** `jar` comes from `writeRewrittenStorm`. Null if tuning is disabled or unsupported for this Storm version. */
  readonly tuning: { readonly jar: string; readonly listOptions: typeof listWorkerTuning } | null;
  /** A launcher that shuts the worker down gracefully on systems without signals. */
  readonly launcher?: { readonly folder: string; readonly className: string };
}

export interface JavaWorker extends JavaPrograms {
  /** The JVM's port of the debugger's relay. Default: no debugger. */
  readonly jdwpPort?: number | undefined;
  readonly conf: StormConf;
  readonly topologyConf: Conf;
  readonly assignment: LocalAssignment;
  readonly supervisorId: string;
  readonly thriftPort: number;
  readonly port: number;
  readonly workerId: string;
  readonly codeDirectory: string;
  /** The number of jars in the topology's `dependenciesFolder`. */
  readonly dependencyCount: number;
  /** `storm.log.dir`. */
  readonly logDir: string;
  /** The folder for this worker's logs. */
  readonly artifacts: string;
  /** The worker's own folder, with the `storm.yaml` that it reads. */
  readonly home: string;
  readonly localDir: string;
}

/** Returns the component conf of each spout and bolt by id, or null if the topology is not written in Java. */
export async function readJavaComponents({ fs }: Runtime, codeDirectory: string): Promise<Map<string, Conf> | null> {
  const topology = gzipThrift(StormTopology).decode(await fs.readFile(`${codeDirectory}/stormcode.ser`));
  if (!isJavaTopology(topology)) return null;
  const components = [...topology.spouts, ...topology.bolts];
  return new Map(components.map(([id, { common }]) => [id, getComponentConf({ common })]));
}

/** Returns the hosts listed in this node's storm.yaml. */
export function listClusterHosts(conf: StormConf): string[] {
  const keys = ["storm.zookeeper.servers", "nimbus.seeds", "drpc.servers", "storm.local.hostname"];
  const addresses = keys.flatMap((key) => splitArgs(conf.values[key]));
  return [...new Set(addresses.map((address) => address.replace(/^([^:]*):\d+$/, "$1")))];
}

/** Returns the login of a topology's workers. Returns null if the cluster has no password. */
export function findLogin(conf: StormConf, topologyId: string): string | null {
  const payload = conf.get("storm.zookeeper.auth.payload");
  return typeof payload === "string" ? deriveTopologyLogin(payload, topologyId) : null;
}

/**
 * Derives the worker's storm.yaml from the node's, without the cluster's login. Workers accept tuples only from peers
 * with the topology's login, because other users of the hosts can reach their ports.
 */
export function buildJavaWorkerConf({ conf, localDir, assignment, tuning }: JavaWorker): Conf {
  const own = Object.entries(conf.values).filter(
    ([key, value]) => value !== knownKeys[key]?.default && !key.startsWith("storm.zookeeper.auth."),
  );
  // Split off the last server's port. Storm has a single port setting, and will append it to this string again.
  const [, servers, port] = /^(.*):(\d+)$/.exec(getConnectString(conf)) ?? [];
  const login = findLogin(conf, assignment.topology_id);
  const proof = {
    "storm.zookeeper.superACL": `digest:${computeDigestId(String(conf.get("storm.zookeeper.auth.payload")))}`,
    "storm.zookeeper.topology.auth.scheme": "digest",
    "storm.zookeeper.topology.auth.payload": login,
    "storm.messaging.netty.authentication": true,
  };
  return {
    ...(tuning === null ? {} : blockingWaitStrategies),
    ...Object.fromEntries(own),
    "storm.zookeeper.servers": [servers],
    "storm.zookeeper.port": Number(port),
    "storm.local.dir": localDir,
    ...(login === null ? {} : proof),
  };
}

/** `env` is the worker's environment. */
export function buildJavaCommand(
  worker: JavaWorker,
  env: Environment = {},
): Pick<SpawnOptions, "program" | "args" | "cwd"> {
  const { assignment, port, workerId, codeDirectory, home, logDir, storm, conf } = worker;
  const merged: Conf = { ...conf.values, ...worker.topologyConf };
  const { jdwpPort } = worker;
  // Java refuses a second debugging agent.
  const isKept = (arg: string) => jdwpPort === undefined || findJdwpOption(arg) === undefined;
  const expandOptions = (value: unknown) =>
    splitArgs(value)
      .filter(isKept)
      .map((arg) => substitute(arg, worker));
  const properties = {
    "logging.sensitivity": "S3",
    "logfile.name": "worker.log",
    "storm.home": storm,
    "workers.artifacts": `${logDir}/workers-artifacts`,
    "storm.id": assignment.topology_id,
    "worker.id": workerId,
    "worker.port": port,
    "storm.log.dir": logDir,
    "storm.local.dir": worker.localDir,
    "storm.conf.file": `${home}/storm.yaml`,
    "storm.options": "",
    "java.io.tmpdir": `${home}/tmp`,
    "java.library.path": `${codeDirectory}/resources${delimiter}${merged["java.library.path"]}`,
    "log4j.configurationFile": worker.logging,
    Log4jContextSelector: "org.apache.logging.log4j.core.selector.BasicContextSelector",
  };
  const agentOptions = splitArgs(merged[agentOptionsKey]);
  const classPath = [
    ...(worker.tuning === null ? [] : [worker.tuning.jar]),
    `${storm}/${worker.library}/*`,
    `${codeDirectory}/stormjar.jar`,
    // List each jar, because a wildcard has no defined order. Relative paths fit Windows' limit on command length.
    ...Array.from(
      { length: worker.dependencyCount },
      (_, index) => `${relative(home, codeDirectory)}/${dependenciesFolder}/${index}.jar`,
    ),
    ...splitArgs(merged["topology.classpath"]),
    // A `main` that runs again in the worker needs LocalCluster, which Apache's `lib-worker` lacks.
    ...(agentOptions.some((option) => option.startsWith(workerMainOption)) ? [`${storm}/lib/*`] : []),
    worker.extension,
    ...(worker.launcher === undefined ? [] : [worker.launcher.folder]),
  ];
  const childOptions = [
    ...expandOptions(conf.get("worker.childopts")),
    ...expandOptions(merged["topology.worker.childopts"]),
    ...expandOptions(merged["topology.worker.gc.childopts"] ?? conf.get("worker.gc.childopts")),
  ];
  // The advice for a full heap names worker.heap.memory.mb, so a smaller -Xmx must not override a topology's value.
  const ownMb = readMemoryLimitMb(worker.topologyConf);
  if (ownMb !== null && (readHeapMb(childOptions) || 0) < ownMb) childOptions.push(`-Xmx${Math.ceil(ownMb)}m`);
  const args = [
    "-server",
    ...(worker.tuning?.listOptions(childOptions, env) ?? []),
    ...worker.options,
    ...(jdwpPort === undefined ? [] : [formatJdwpOption(jdwpPort)]),
    ...listListenOptions(listenHost(String(conf.get("storm.local.hostname")))),
    ...Object.entries(properties).map(([key, value]) => `-D${key}=${value}`),
    ...(worker.lacksJava8Locales === true ? [] : splitArgs(merged[localeOptionKey])),
    ...agentOptions,
    ...childOptions,
    ...["-cp", classPath.join(delimiter)],
    ...(worker.launcher === undefined ? [] : [worker.launcher.className]),
    "org.apache.storm.daemon.worker.Worker",
    ...[assignment.topology_id, worker.supervisorId, `${worker.thriftPort}`, `${port}`, workerId],
  ];
  return { program: worker.java, args, cwd: home };
}

function splitArgs(value: unknown): string[] {
  if (Array.isArray(value)) return value.map(String);
  return typeof value === "string" ? value.split(/\s+/).filter((arg) => arg !== "") : [];
}

/** Substitutes the worker's values into a JVM option. `artifacts/` refers to the worker's log folder. */
function substitute(option: string, worker: JavaWorker): string {
  const { port, workerId, assignment, artifacts } = worker;
  const values: Readonly<Record<string, string | number>> = {
    ID: port,
    "WORKER-ID": workerId,
    "TOPOLOGY-ID": assignment.topology_id,
    "WORKER-PORT": port,
    "HEAP-MEM": Math.ceil(chooseHeapMb(worker)),
    "OFF-HEAP-MEM": Math.ceil(assignment.resources?.mem_off_heap ?? 0),
  };
  return option
    .replace(/%([A-Z-]+)%/g, (variable, name: string) => String(values[name] ?? variable))
    .replace(/([:=])artifacts\//, (_, before: string) => `${before}${artifacts}/`);
}

/** The default of `topology.component.resources.onheap.memory.mb`. */
const executorHeapMb = 128;

/**
 * Storm uses worker.heap.memory.mb only if nimbus has planned no memory. Here a value that the user has set wins. A
 * lab's workers also get it unless a component asks for more memory, so that a standby JVM fits any parallelism.
 */
function chooseHeapMb({ assignment, topologyConf, conf }: JavaWorker): number {
  const assignedMb = assignment.resources?.mem_on_heap ?? 0;
  const hasLabHeap = labSourcesKey in topologyConf && assignedMb <= executorHeapMb * assignment.executors.length;
  const plannedMb = assignedMb === 0 || hasLabHeap ? conf.getNumber("worker.heap.memory.mb") : assignedMb;
  return readMemoryLimitMb(topologyConf, conf.values) ?? plannedMb;
}
