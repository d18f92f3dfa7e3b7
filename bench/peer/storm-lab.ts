/** Runs storm-lab's side: a cluster that is controlled by the commands that a user types. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { must } from "../../src/platform/base/index.ts";
import { BenchCluster } from "../cluster/lab.ts";
import { type ClusterProcess, type ComparedCluster, listWorkers, slots, waitUntil } from "./compared-cluster.ts";
import type { TopologyOptions } from "./options.ts";
import { buildTopologyJar } from "./topology-jar.ts";

const program = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
const topology = fileURLToPath(new URL("topology.ts", import.meta.url));
const sizes = ["--zookeeper", "1", "--nimbus", "1", "--supervisors", "1", "--slots", String(slots), "--ui", "0"];
const noOverrides = /^storm: \{\}$/m;
const stormsWorkerTimeouts = {
  "storm.zookeeper.session.timeout": 20_000,
  "nimbus.task.timeout.secs": 30,
  "supervisor.worker.timeout.secs": 30,
};

export class StormLab implements ComparedCluster {
  readonly #lab: BenchCluster;
  readonly #file: string;
  #jar: Promise<string> | undefined;

  private constructor(lab: BenchCluster, file: string) {
    this.#lab = lab;
    this.#file = file;
  }

  /** Prepares everything, but starts no process. `stormsPace`: uses Storm's timeouts, not those for a classroom. */
  static async prepare(stormsPace = false): Promise<StormLab> {
    const lab = await BenchCluster.make();
    const file = join(lab.home, "cluster.yaml");
    const pace = stormsPace ? "storm" : "classroom";
    await lab.run("init", "--yes", "--ports", "free", "--pace", pace, ...sizes, "--file", file);
    return new StormLab(lab, file);
  }

  /** Prepares a cluster with classroom timing, except that workers may be suspended for as long as on Storm. */
  static async prepareClassroomForTurns(): Promise<StormLab> {
    const cluster = await StormLab.prepare();
    const text = await readFile(cluster.#file, "utf8");
    must(text.match(noOverrides), "cluster.yaml has no empty section storm");
    await writeFile(cluster.#file, text.replace(noOverrides, `storm: ${JSON.stringify(stormsWorkerTimeouts)}`));
    return cluster;
  }

  get config(): string {
    return join(this.#lab.folder, "conf", "storm.yaml");
  }

  async start(): Promise<void> {
    await this.#lab.run("up", "--file", this.#file);
  }

  async submit(options: TopologyOptions): Promise<void> {
    if (options.isJar) this.#jar ??= buildTopologyJar(this.#lab.home);
    const args = options.isJar ? [`${await this.#jar}`, "PeerTopology"] : [topology];
    await this.#lab.run("submit", ...args, JSON.stringify(options));
  }

  async kill(name: string): Promise<void> {
    await this.#lab.run("kill", name, "-w", "0");
    await waitUntil("the end of the workers", async () => (await listWorkers(this, name)).length === 0);
  }

  processes(): Promise<readonly ClusterProcess[]> {
    return this.#lab.processes();
  }

  getLocalCommand(options: TopologyOptions): readonly string[] {
    return [process.execPath, program, "local", topology, JSON.stringify(options)];
  }

  async stop(): Promise<void> {
    await this.#lab[Symbol.asyncDispose]();
  }
}
