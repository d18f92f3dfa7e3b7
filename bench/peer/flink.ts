/**
 * Runs Apache Flink. Each job has its own JobManager and TaskManager, mostly in one JVM, so nothing runs between jobs.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { fetchMavenJars } from "../../scripts/interop/maven-jars.ts";
import { print } from "../kit.ts";
import { type ClusterProcess, type ComparedCluster, timeoutMs } from "./compared-cluster.ts";
import type { TopologyOptions } from "./options.ts";
import { createSentences } from "./rows.ts";

export const flinkVersion = "2.3.0";

/** The latest Kafka connector. Its version includes the Flink version that it was built for. */
const kafkaConnector = { group: "org.apache.flink", artifact: "flink-connector-kafka", version: "5.0.0-2.2" };

/**
 * The parallel collector is the JVM's choice for throughput.
 * Without a limit, the heap would grow with the machine's memory.
 */
export const flinkJvmOptions = ["-XX:+UseParallelGC", "-Xmx1g"];
/** The settings of the queries with windows. A generic type would make Flink fall back to a slow serializer. */
export const flinkQueryConf = { "execution.checkpointing.interval": "1 s", "pipeline.generic-types": false };
/** Keeps compiler threads alive, because an exited thread's CPU time cannot be told from the job's. */
const keepsCompilers = "-XX:-UseDynamicNumberOfCompilerThreads";

const host = "127.0.0.1";
const errorCharactersMax = 8000;

export class Flink implements ComparedCluster {
  readonly #classes: string;
  readonly #classPath: string;
  /** The processes of each job, by their role. */
  readonly #jobs = new Map<string, Map<string, ChildProcess>>();

  private constructor(classes: string, classPath: string) {
    this.#classes = classes;
    this.#classPath = classPath;
  }

  /** Fetches Flink and compiles the job, but starts no process. */
  static async prepare(): Promise<Flink> {
    const artifacts = ["flink-clients", "flink-streaming-java"].map((artifact) => ({
      group: "org.apache.flink",
      artifact,
      version: flinkVersion,
    }));
    const connectors = [kafkaConnector, { ...kafkaConnector, artifact: "flink-connector-base", version: flinkVersion }];
    const folders = [
      await fetchMavenJars(`apache-flink-${flinkVersion}`, artifacts),
      await fetchMavenJars(`apache-flink-kafka-${kafkaConnector.version}`, connectors),
    ];
    const jars = folders.map((folder) => join(folder, "*")).join(delimiter);
    const resolveHere = (path: string) => fileURLToPath(new URL(path, import.meta.url));
    const own = (await readdir(resolveHere("flink"))).map((name) => `flink/${name}`);
    const files = [...own, "java/meter.java"].map(resolveHere);
    const classes = await mkdtemp(join(tmpdir(), "storm-lab-peer-"));
    const flink = new Flink(classes, [classes, jars].join(delimiter));
    try {
      const args = ["-nowarn", "-proc:none", "-d", classes, "-cp", jars, ...files];
      await promisify(execFile)("javac", args, { timeout: timeoutMs });
    } catch (error) {
      await flink.stop();
      throw error;
    }
    return flink;
  }

  start(): Promise<void> {
    return Promise.resolve();
  }

  async submit(options: TopologyOptions): Promise<void> {
    this.#jobs.set(options.name, new Map());
    if (!options.restartsWorker) return this.#launch("worker", options);
    const conf = { ...createRestartSettings(await findFreePort()), ...options.conf };
    await this.#launch("jobmanager", { ...options, conf: { ...conf, "peer.role": "jobmanager" } });
    await this.#launch("worker", { ...options, conf: { ...conf, "peer.role": "taskmanager" } });
  }

  async kill(name: string): Promise<void> {
    const children = this.#jobs.get(name)?.values() ?? [];
    this.#jobs.delete(name);
    for (const child of children)
      if (child.kill("SIGKILL")) await once(child, "exit", { signal: AbortSignal.timeout(timeoutMs) });
  }

  processes(): Promise<readonly ClusterProcess[]> {
    const children = [...this.#jobs.values()].flatMap((job) => [...job]);
    return Promise.resolve(children.map(([role, { pid }]) => ({ role, pid: pid! })));
  }

  /** Writes the sentences into the topology's folder. The JVM's files go there too, since a killed JVM removes none. */
  getLocalCommand(options: TopologyOptions): readonly string[] {
    const sentences = join(options.folder, "sentences");
    if (!existsSync(sentences)) writeFileSync(sentences, createSentences(options.shape).join("\n"));
    const files = ["-XX:-UsePerfData", `-Djava.io.tmpdir=${options.folder}`];
    const settings = Object.entries(createSettings(options)).flatMap(([key, value]) => [key, String(value)]);
    return ["java", ...flinkJvmOptions, keepsCompilers, ...files, "-cp", this.#classPath, "PeerJob", ...settings];
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#jobs.keys()].map((name) => this.kill(name)));
    await rm(this.#classes, { recursive: true, force: true });
  }

  async #launch(role: string, options: TopologyOptions): Promise<void> {
    const [program = "", ...args] = this.getLocalCommand(options);
    const child = spawn(program, args, { cwd: options.folder, stdio: ["ignore", "ignore", "pipe"] });
    this.#jobs.get(options.name)?.set(role, child);
    let errors = "";
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      errors = (errors + text).slice(-errorCharactersMax);
    });
    child.once("close", (code) => {
      if (code !== null) print(`Flink ended with ${code}:\n${errors}`);
      // Restart the worker here, because Flink relies on a service manager for that.
      else if (options.restartsWorker && role === "worker" && this.#jobs.has(options.name))
        void this.#launch(role, options);
    });
    await once(child, "spawn");
  }
}

async function findFreePort(): Promise<number> {
  await using server = createServer().listen(0, host);
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/** The settings for a TaskManager in a process of its own. Source: Flink, Configuration. */
function createRestartSettings(jobManagerPort: number): Record<string, unknown> {
  return {
    "jobmanager.rpc.address": host,
    "jobmanager.rpc.port": jobManagerPort,
    "taskmanager.host": host,
    "taskmanager.numberOfTaskSlots": 2,
    // With a fixed id, the JobManager sees immediately that a new TaskManager replaces the old one.
    "taskmanager.resource-id": "taskmanager",
    // The TaskManager may be ready before the JobManager. Flink's default is to try again after ten seconds.
    "cluster.registration.error-delay": "200 ms",
    "restart-strategy.type": "fixed-delay",
    "restart-strategy.fixed-delay.attempts": 5,
    "restart-strategy.fixed-delay.delay": "200 ms",
  };
}

/** Source: Flink, Configuration. Checkpoints are off unless the case's conf gives their interval. */
function createSettings({ name, folder, conf }: TopologyOptions): Record<string, unknown> {
  return {
    "peer.name": name,
    "peer.folder": folder,
    "parallelism.default": 2,
    "pipeline.object-reuse": true,
    "pipeline.operator-chaining.enabled": true,
    "state.backend.type": "hashmap",
    "execution.checkpointing.mode": "EXACTLY_ONCE",
    "execution.checkpointing.storage": "filesystem",
    "execution.checkpointing.dir": pathToFileURL(join(folder, "checkpoints")).href,
    // A restart would silently distort the figures.
    "restart-strategy.type": "none",
    // The timeout is long because the JVM is suspended while the other side is measured.
    "heartbeat.timeout": `${timeoutMs} ms`,
    "pekko.ask.timeout": `${timeoutMs} ms`,
    "jobmanager.bind-host": host,
    "taskmanager.bind-host": host,
    "rest.address": host,
    "rest.bind-address": host,
    "rest.bind-port": 0,
    ...conf,
  };
}
