/** Runs storm-lab's side: a cluster that is controlled by the commands that a user types. */
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { must } from "../../src/platform/base/index.ts";
import { BenchCluster } from "../cluster/lab.ts";
import type { Side } from "../java-cost/side.ts";
import { type ClusterProcess, type ComparedCluster, listWorkers, slots, waitUntil } from "./compared-cluster.ts";
import type { TopologyOptions } from "./options.ts";
import { buildTopologyJar, buildTutorialJar } from "./topology-jar.ts";

const program = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
const topology = fileURLToPath(new URL("topology.ts", import.meta.url));
const sizes = ["--zookeeper", "1", "--nimbus", "1", "--supervisors", "1", "--slots", String(slots), "--ui", "0"];
const noOverrides = /^storm: \{\}$/m;
const stormsWorkerTimeouts = {
  "storm.zookeeper.session.timeout": 20_000,
  "nimbus.task.timeout.secs": 30,
  "supervisor.worker.timeout.secs": 30,
};
/** The workers of one build stay suspended while the other build compiles and starts a topology. */
const longWorkerTimeouts = { "nimbus.task.timeout.secs": 600, "supervisor.worker.timeout.secs": 600 };

export class StormLab implements ComparedCluster {
  readonly #lab: BenchCluster;
  readonly #file: string;
  #jar: Promise<string> | undefined;

  private constructor(lab: BenchCluster, file: string) {
    this.#lab = lab;
    this.#file = file;
  }

  /**
   * Prepares everything, but starts no process. `stormsPace`: uses Storm's timeouts, not those for a classroom.
   * The default `build` is this checkout, with an empty home.
   */
  static async prepare(stormsPace = false, build?: Side): Promise<StormLab> {
    const lab = await BenchCluster.make(build?.root, build?.home);
    const file = join(lab.home, "cluster.yaml");
    const pace = stormsPace ? "storm" : "classroom";
    await lab.run("init", "--yes", "--ports", "free", "--pace", pace, ...sizes, "--file", file);
    return new StormLab(lab, file);
  }

  /** Prepares a cluster with classroom timing, except that workers may be suspended for as long as on Storm. */
  static async prepareClassroomForTurns(build?: Side): Promise<StormLab> {
    const cluster = await StormLab.prepare(false, build);
    const text = await readFile(cluster.#file, "utf8");
    must(text.match(noOverrides), "cluster.yaml has no empty section storm");
    const conf = { ...stormsWorkerTimeouts, ...(build === undefined ? {} : longWorkerTimeouts) };
    await writeFile(cluster.#file, text.replace(noOverrides, `storm: ${JSON.stringify(conf)}`));
    return cluster;
  }

  get config(): string {
    return join(this.#lab.folder, "conf", "storm.yaml");
  }

  async start(): Promise<void> {
    await this.#lab.run("up", "--file", this.#file);
  }

  async submit(options: TopologyOptions): Promise<void> {
    const makeFolder = () => mkdtemp(join(this.#lab.folder, "jar-"));
    if (options.shape === "tutorial") {
      const jar = await buildTutorialJar(await makeFolder());
      await this.#lab.run("submit", jar, "TutorialWordCount", options.name, options.folder);
      return;
    }
    if (options.isJar) this.#jar ??= makeFolder().then(buildTopologyJar);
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
