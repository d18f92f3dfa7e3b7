/**
 * Runs Apache Storm as its users do: with their ZooKeeper, their JVM options and their defaults,
 * except for ports and folders.
 */
import { execFile, spawn } from "node:child_process";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { type ApacheStorm as Commands, prepareApacheStorm } from "../../scripts/interop/apache-storm.ts";
import { type ApacheEnsemble, prepareApacheZooKeeper } from "../../scripts/interop/apache-zookeeper.ts";
import { findFreePorts } from "../../scripts/interop/free-ports.ts";
import { connectThrift } from "../../src/network/rpc/index.ts";
import { Nimbus } from "../../src/platform/wire/thrift/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import {
  type ClusterProcess,
  type ComparedCluster,
  listWorkers,
  slots,
  timeoutMs,
  waitUntil,
} from "./compared-cluster.ts";
import type { TopologyOptions } from "./options.ts";
import { buildTopologyJar } from "./topology-jar.ts";
import { signalProcesses } from "./worker-processes.ts";

const run = promisify(execFile);
const runtime = createRealRuntime({ name: "bench", self: { command: [process.execPath] }, level: "error" });
const stormLab = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
const topology = fileURLToPath(new URL("topology.ts", import.meta.url));
const host = "127.0.0.1";
/** Identifies processes by command line. A log writer's command line contains that of the worker it starts. */
const roles = [
  ["org.apache.storm.LogWriter", "log writer"],
  ["org.apache.storm.daemon.worker.Worker", "worker"],
  ["org.apache.storm.daemon.supervisor.Supervisor", "supervisor"],
  ["org.apache.storm.daemon.nimbus.Nimbus", "nimbus"],
  ["StockServer", "drpc"],
] as const;

interface Parts {
  readonly folder: string;
  readonly jar: string;
  readonly thriftPort: number;
  /** The DRPC server's ports for clients and for topologies. */
  readonly callPorts: readonly [number, number];
  readonly zooKeeper: ApacheEnsemble;
  readonly commands: Commands;
}

export class ApacheStorm implements ComparedCluster {
  readonly #parts: Parts;

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Prepares everything, but starts no process. */
  static async prepare(): Promise<ApacheStorm> {
    const folder = await mkdtemp(join(tmpdir(), "storm-lab-peer-"));
    const ports = await findFreePorts(5 + slots);
    const [zooKeeperPort = 0, thriftPort = 0, supervisorPort = 0, callPort = 0, invocationPort = 0] = ports;
    const zooKeeper = await prepareApacheZooKeeper({
      folder: join(folder, "zookeeper"),
      clientPorts: [zooKeeperPort],
      tickTimeMs: 2000,
      javaOptions: ["-Xmx1000m"],
    });
    const commands = await prepareApacheStorm({
      folder: join(folder, "storm"),
      zooKeeperHosts: [host],
      zooKeeperPort,
      sessionTimeoutMs: 20_000,
      hostName: host,
      thriftPort,
      jvm: "stock",
      conf: {
        "supervisor.slots.ports": ports.slice(5),
        "supervisor.thrift.port": supervisorPort,
        "drpc.servers": [host],
        "drpc.port": callPort,
        "drpc.invocations.port": invocationPort,
      },
    });
    return new ApacheStorm({
      folder,
      jar: await buildTopologyJar(folder),
      thriftPort,
      callPorts: [callPort, invocationPort],
      zooKeeper,
      commands,
    });
  }

  get config(): string {
    return join(this.#parts.folder, "storm", "conf", "storm.yaml");
  }

  async start(): Promise<void> {
    const { zooKeeper, commands, folder, jar, callPorts } = this.#parts;
    for (const server of zooKeeper.servers) server.start();
    await Promise.all(zooKeeper.servers.map((server) => server.waitUntilServing()));
    const leads = this.#startDaemon("nimbus", commands.nimbus, /gained leadership/);
    // The jar with Storm's DRPC daemon is in no registry. StockServer runs the same services without the HTTP port, and
    // prints nothing when it is ready.
    const [program = "", ...args] = commands.submit(jar, "StockServer", callPorts.map(String));
    spawn(program, args, { cwd: folder, stdio: "ignore" });
    await Promise.all([leads, this.#startDaemon("supervisor", commands.supervisor, /Starting supervisor with id/)]);
  }

  async submit(options: TopologyOptions): Promise<void> {
    const json = JSON.stringify(options);
    const [program = "", ...args] = options.isOnApacheStorm
      ? [process.execPath, stormLab, "submit", "--no-wait", "--config", this.config, topology, json]
      : this.#parts.commands.submit(this.#parts.jar, "PeerTopology", [json]);
    await run(program, args, { timeout: timeoutMs, cwd: this.#parts.folder, maxBuffer: outputBytesMax });
  }

  async kill(name: string): Promise<void> {
    const { thriftPort: port } = this.#parts;
    const client = await connectThrift({ runtime, host, port, service: Nimbus, timeoutMs: timeoutMs });
    await client.calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } }).finally(() => client.close());
    await waitUntil("the end of the workers", async () => (await listWorkers(this, name)).length === 0);
  }

  getLocalCommand(options: TopologyOptions): readonly string[] {
    return this.#parts.commands.submit(this.#parts.jar, "PeerTopology", [JSON.stringify(options), "local"]);
  }

  /** Returns the processes whose command lines contain the folder of this run. */
  async processes(): Promise<readonly ClusterProcess[]> {
    const found: ClusterProcess[] = [];
    for (const { pid } of this.#parts.zooKeeper.servers) if (pid !== null) found.push({ role: "zookeeper", pid });
    for (const pid of (await readdir("/proc")).filter((name) => /^\d+$/.test(name))) {
      const command = await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
      const role = command.includes(this.#parts.folder) && roles.find(([mainClass]) => command.includes(mainClass));
      if (role) found.push({ role: role[1], pid: Number(pid) });
    }
    return found;
  }

  async stop(): Promise<void> {
    // Stop the supervisor first, because it would restart its workers.
    for (const rolePart of ["supervisor", ""]) {
      const chosen = (await this.processes()).filter(({ role }) => role.includes(rolePart));
      signalProcesses(chosen, "SIGKILL");
    }
    await this.#parts.zooKeeper.stop();
    await rm(this.#parts.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Resolves when the daemon prints that it is ready. */
  async #startDaemon(name: string, [program = "", ...args]: readonly string[], ready: RegExp): Promise<void> {
    const child = spawn(program, args, { cwd: this.#parts.folder, stdio: ["ignore", "pipe", "ignore"] });
    let last = "";
    await new Promise<void>((resolve, reject) => {
      const late = setTimeout(() => reject(new Error(`${name} is not ready: ${last}`)), timeoutMs);
      child.once("error", reject).once("exit", (code) => reject(new Error(`${name} ended with ${code}: ${last}`)));
      createInterface({ input: child.stdout }).on("line", (line) => {
        last = line;
        if (ready.test(line)) resolve(clearTimeout(late));
      });
    });
  }
}

const outputBytesMax = 16 * 1024 * 1024;
