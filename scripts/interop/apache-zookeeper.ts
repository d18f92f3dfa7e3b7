/**
 * Runs Apache ZooKeeper servers on loopback. The contract suite and the benchmarks compare storm-lab's servers with
 * them, and mixed ensembles contain both.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { timeouts } from "../../test/kit/timeouts.ts";
import { type ApacheJars, fetchZooKeeperJars } from "./apache-zookeeper-jars.ts";
import { fetchServerMode, type ServerMode, sendFourLetterWord } from "./four-letter-word.ts";
import { findFreePorts } from "./free-ports.ts";

export interface ApacheEnsembleOptions {
  /** Default: `apacheZooKeeperVersion`. */
  readonly version?: string;
  /** 1 is a standalone server. Default 1. */
  readonly servers?: number;
  /** Default 500. */
  readonly tickTimeMs?: number;
  /** Lines added to every `zoo.cfg`. */
  readonly config?: readonly string[];
  /** Further jars. */
  readonly classPath?: string;
  readonly javaOptions?: readonly string[];
  /** The folder for data, configuration and logs. Default: a temporary folder, which is removed at the end. */
  readonly folder?: string;
  /** The client port of each server. Default: free ports. */
  readonly clientPorts?: readonly number[];
}

export interface ApacheEnsemble extends AsyncDisposable {
  readonly connectString: string;
  readonly servers: readonly ApacheServer[];
  /** Returns the leader, or the only server, once there is one. Rejects after `deadlineMs`. */
  waitForLeader(deadlineMs?: number): Promise<ApacheServer>;
  /** Ends every server and removes its files. */
  stop(): Promise<void>;
}

/** A server keeps its data and its ports when it is killed and started again. */
export interface ApacheServer {
  readonly id: number;
  readonly clientPort: number;
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly dataDir: string;
  readonly pid: number | null;
  mode(): Promise<ServerMode | null>;
  /** Starts the process. `waitUntilServing` waits until it answers. */
  start(): void;
  /**
   * Resolves when the server answers clients. Rejects after `deadlineMs` (default 30 s), or when the process ends,
   * with the last lines of its log.
   */
  waitUntilServing(deadlineMs?: number): Promise<void>;
  /** Sends SIGKILL. Resolves when the process has ended. */
  kill(): Promise<void>;
  log(): Promise<string>;
}

/** Starts all servers, and waits until each answers clients. */
export async function startApacheZooKeeper(options: ApacheEnsembleOptions = {}): Promise<ApacheEnsemble> {
  const ensemble = await prepareApacheZooKeeper(options);
  try {
    for (const server of ensemble.servers) server.start();
    await Promise.all(ensemble.servers.map((server) => server.waitUntilServing()));
  } catch (error) {
    await ensemble.stop();
    throw error;
  }
  return ensemble;
}

/** Prepares the same ensemble without starting a server. */
export async function prepareApacheZooKeeper(options: ApacheEnsembleOptions = {}): Promise<ApacheEnsemble> {
  const own = await fetchZooKeeperJars(options.version);
  const jars = { ...own, classPath: [own.classPath, options.classPath ?? []].flat().join(":") };
  const folder = options.folder ?? (await mkdtemp(join(tmpdir(), "storm-lab-apache-ensemble-")));
  const count = options.servers ?? 1;
  const ports = await findFreePorts(3 * count);
  const specs = Array.from({ length: count }, (_, index): ServerSpec => {
    const id = index + 1;
    const [clientPort, quorumPort, electionPort] = ports.slice(3 * index) as [number, number, number];
    return {
      id,
      clientPort: options.clientPorts?.[index] ?? clientPort,
      quorumPort,
      electionPort,
      folder: join(folder, String(id)),
    };
  });
  await Promise.all(specs.map((spec) => writeConfiguration(spec, specs, options)));
  const servers = specs.map((spec) => createServer(spec, jars, options.javaOptions ?? smallHeap));
  async function stop(): Promise<void> {
    await Promise.all(servers.map((server) => server.kill()));
    if (options.folder === undefined) await rm(folder, { recursive: true, force: true });
  }
  return {
    connectString: servers.map((server) => `127.0.0.1:${server.clientPort}`).join(","),
    servers,
    waitForLeader: (deadlineMs = timeouts.process) => findLeader(servers, deadlineMs),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

/** Several servers must fit on a small machine. */
const smallHeap = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto"];
const pollMs = 50;
const started = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of started) child.kill("SIGKILL");
});

interface ServerSpec {
  readonly id: number;
  readonly clientPort: number;
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly folder: string;
}

async function writeConfiguration(
  spec: ServerSpec,
  specs: readonly ServerSpec[],
  options: ApacheEnsembleOptions,
): Promise<void> {
  const data = join(spec.folder, "data");
  await mkdir(data, { recursive: true });
  const lines = [
    `tickTime=${options.tickTimeMs ?? 500}`,
    "initLimit=20",
    "syncLimit=10",
    `dataDir=${data}`,
    `clientPort=${spec.clientPort}`,
    "maxClientCnxns=0",
    "4lw.commands.whitelist=*",
    "admin.enableServer=false",
    "extendedTypesEnabled=true",
    "preAllocSize=1024",
    ...(options.config ?? []),
  ];
  if (specs.length > 1) {
    await writeFile(join(data, "myid"), `${spec.id}\n`);
    for (const { id, quorumPort, electionPort } of specs)
      lines.push(`server.${id}=127.0.0.1:${quorumPort}:${electionPort}`);
  }
  await writeFile(join(spec.folder, "zoo.cfg"), `${lines.join("\n")}\n`);
  await writeFile(
    join(spec.folder, "logback.xml"),
    `<configuration><appender name="OUT" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%d %-5p %c{1} - %m%n</pattern>
</encoder></appender><root level="INFO"><appender-ref ref="OUT"/></root></configuration>\n`,
  );
}

function createServer(spec: ServerSpec, jars: ApacheJars, javaOptions: readonly string[]): ApacheServer {
  const logFile = join(spec.folder, "server.log");
  let child: ChildProcess | null = null;
  const log = () => readFile(logFile, "utf8").catch(() => "");
  return {
    ...spec,
    dataDir: join(spec.folder, "data"),
    get pid() {
      return child?.pid ?? null;
    },
    mode: () => fetchServerMode(spec.clientPort),
    start() {
      if (child !== null) throw new Error(`server ${spec.id} is already running`);
      const logging = `-Dlogback.configurationFile=${join(spec.folder, "logback.xml")}`;
      const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
      const java = ["-cp", jars.classPath, logging, ...javaOptions, main, join(spec.folder, "zoo.cfg")];
      const command = 'exec java "$@" >>"$0" 2>&1';
      const process = spawn("/bin/sh", ["-c", command, logFile, ...java], { stdio: "ignore", cwd: spec.folder });
      child = process;
      started.add(process);
      process.once("exit", () => {
        started.delete(process);
        if (child === process) child = null;
      });
    },
    async waitUntilServing(deadlineMs = timeouts.process) {
      const attempts = Math.ceil(deadlineMs / pollMs);
      for (let attempt = 0; attempt < attempts; attempt++) {
        if (child === null) throw new Error(`Apache ZooKeeper ${spec.id} ended:\n${(await log()).slice(-4000)}`);
        if (await isServing(spec.clientPort)) return;
        await pause(pollMs);
      }
      throw new Error(
        `Apache ZooKeeper ${spec.id} is not serving after ${deadlineMs} ms:\n${(await log()).slice(-4000)}`,
      );
    },
    async kill() {
      const process = child;
      if (process === null) return;
      const gone = new Promise((resolve) => process.once("exit", resolve));
      process.kill("SIGKILL");
      await gone;
    },
    log,
  };
}

async function isServing(port: number): Promise<boolean> {
  return (await sendFourLetterWord(port, "ruok")) === "imok" && (await fetchServerMode(port)) !== null;
}

async function findLeader(servers: readonly ApacheServer[], deadlineMs: number): Promise<ApacheServer> {
  const attempts = Math.ceil(deadlineMs / pollMs);
  for (let attempt = 0; attempt < attempts; attempt++) {
    for (const server of servers) {
      const mode = server.pid === null ? null : await server.mode();
      if (mode === "leader" || mode === "standalone") return server;
    }
    await pause(pollMs);
  }
  throw new Error(`no Apache ZooKeeper server leads after ${deadlineMs} ms`);
}
