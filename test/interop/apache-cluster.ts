/**
 * Runs Apache Storm's nimbus and one supervisor with one slot, on an ensemble of storm-lab.
 * The nodes have no storm-lab program.
 */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { prepareApacheStorm } from "../../scripts/interop/apache-storm.ts";
import { startOurs } from "../contract/zookeeper/our-servers.ts";
import {
  createTemporaryDirectory,
  findFreePorts,
  type RunningProcess,
  repositoryRoot,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { killWorkersOnDispose } from "./apache-workers.ts";
import { useClassArchive } from "./shared-storm.ts";

const host = "127.0.0.1";
const startsMax = 3;

export class ApacheCluster implements AsyncDisposable {
  readonly directory: TemporaryDirectory;
  readonly #port: number;
  readonly #parts = new AsyncDisposableStack();

  private constructor(directory: TemporaryDirectory, port: number) {
    this.directory = directory;
    this.#port = port;
    this.#parts.use(directory);
  }

  /**
   * Starts the cluster. `conf` adds storm.yaml settings. `version` overrides the tests' default version of Apache
   * Storm.
   */
  static async start(conf: Readonly<Record<string, unknown>> = {}, version?: string): Promise<ApacheCluster> {
    if (version === undefined) await useClassArchive();
    const [thriftPort = 0, supervisorPort = 0, slot = 0] = await findFreePorts(3);
    const cluster = new ApacheCluster(await createTemporaryDirectory(), thriftPort);
    try {
      await cluster.#start(supervisorPort, slot, conf, version);
      return cluster;
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
  }

  get home(): string {
    return this.directory.join("home");
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#parts.disposeAsync();
  }

  /** Runs a storm-lab command, and asserts its exit code. */
  async run(args: readonly string[], exitCode = 0): Promise<RunningProcess> {
    await using child = this.startCommand(args);
    await child.assertExit(exitCode, timeouts.cluster);
    return child;
  }

  async listTopologies(): Promise<readonly { readonly name: string; readonly status: string }[]> {
    return JSON.parse((await this.run(["list", "-o", "json"])).stdout);
  }

  /** Starts a command that keeps running. */
  startCommand(args: readonly string[]): RunningProcess {
    const addressArgs = ["--conf", `nimbus.seeds=["${host}"]`, "--conf", `nimbus.thrift.port=${this.#port}`];
    const env = {
      STORM_LAB_EXECUTABLE: join(repositoryRoot, "dist", "storm-lab"),
      STORM_LAB_HOME: this.directory.join("lab"),
      NO_COLOR: "1",
    };
    return startStormLab([...args, ...addressArgs], { cwd: this.directory.path, env });
  }

  async #start(
    supervisorPort: number,
    slot: number,
    conf: Readonly<Record<string, unknown>>,
    version: string | undefined,
  ): Promise<void> {
    const { home, directory } = this;
    const ours = await startOurs(1);
    this.#parts.defer(() => ours.stop());
    const storm = await prepareApacheStorm({
      ...{ folder: home, version, zooKeeperHosts: [host], zooKeeperPort: ours.servers[0]?.clientPort ?? 0 },
      ...{ sessionTimeoutMs: 8000, hostName: host, thriftPort: this.#port },
      conf: {
        "supervisor.slots.ports": [slot],
        "supervisor.thrift.port": supervisorPort,
        "nimbus.monitor.freq.secs": 2,
        "supervisor.monitor.frequency.secs": 1,
        "executor.metrics.frequency.secs": 1,
        "topology.component.resources.onheap.memory.mb": 64,
        ...conf,
      },
    });
    const folders = (process.env.PATH ?? "").split(delimiter);
    const env = {
      PATH: folders.filter((folder) => !existsSync(join(folder, "storm-lab"))).join(delimiter),
      // The executable unpacks its files here, so they are removed with the test.
      HOME: directory.path,
    };
    const start = ([program = "", ...args]: readonly string[]) =>
      startProcess(program, args, { cwd: directory.path, env });
    const nimbus = this.#parts.use(start(storm.nimbus));
    this.#parts.use(killWorkersOnDispose(home));
    await nimbus.waitForLine(/gained leadership/, timeouts.cluster);
    this.#parts.use(supervise(() => start(storm.supervisor)));
  }
}

/**
 * Restarts a daemon when it exits, as Storm's manual requires. Apache's supervisor exits if a topology is killed while
 * its code is being downloaded.
 */
function supervise(start: () => RunningProcess): AsyncDisposable {
  let daemon = start();
  let isOver = false;
  const watched = (async () => {
    for (let starts = 1; starts < startsMax; starts++) {
      await daemon.ended;
      if (isOver) return;
      daemon = start();
    }
  })();
  return {
    async [Symbol.asyncDispose]() {
      isOver = true;
      await daemon.kill();
      await watched;
    },
  };
}
