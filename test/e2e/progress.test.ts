/** Runs a few seeds of test/sim/storm/submit/progress-seeds.test.ts with the real commands, on a real cluster. */

import { readFileSync } from "node:fs";
import { appendFile, mkdir } from "node:fs/promises";
import { it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { eventually, generateSeeds, repositoryRoot, timeouts } from "../kit/index.ts";
import { type Cluster, runOperations } from "../kit/progress/run-operations.ts";
import { type Output, type Program, topologyName } from "../kit/progress/topology.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";

/** What `submit --replace` prints to standard error as it goes on. */
const replaceLines = 2;

class RealCluster implements Cluster {
  readonly #lab: ClusterHome;
  readonly #folder: string;

  constructor(lab: ClusterHome) {
    this.#lab = lab;
    this.#folder = lab.directory.path;
  }

  async submit(program: Program, replaces: boolean): Promise<void> {
    await this.#lab.run(this.#toSubmit(program, replaces));
  }

  async interruptReplace(program: Program, share: number): Promise<void> {
    await using command = this.#lab.start(this.#toSubmit(program, true));
    const lines = Math.ceil(share * replaceLines) || 1;
    const hasPrinted = () => `${command.stdout}${command.stderr}`.split("\n").length > lines || undefined;
    await eventually(hasPrinted, timeouts.command, "the command's progress");
    command.signal("SIGINT");
    await command.exit(timeouts.command);
  }

  async kill(): Promise<void> {
    await this.#lab.run(["kill", topologyName]);
  }

  async rebalance(workers: number): Promise<void> {
    await this.#lab.run(["rebalance", topologyName, "-n", String(workers)]);
    await this.#lab.runUntilMatch(["list"], /ACTIVE/);
  }

  async setActive(isActive: boolean): Promise<void> {
    await this.#lab.run([isActive ? "activate" : "deactivate", topologyName]);
  }

  async restart(command: "stop" | "restart" | "upgrade"): Promise<void> {
    await this.#lab.run(command === "upgrade" ? [command, "--yes"] : [command]);
    if (command === "stop") await this.#lab.run(["up"]);
  }

  async crashWorker(): Promise<void> {
    const worker = (await this.#lab.listProcesses()).findLast(({ role, pid }) => role === "worker" && pid !== null);
    process.kill(must(worker?.pid, "a worker"), "SIGKILL");
  }

  append(file: string, text: string): Promise<void> {
    return appendFile(`${this.#folder}/input/${file}`, text);
  }

  async fetchGeneration(): Promise<number> {
    const path = `/transactional/__topologies/${topologyName}`;
    await this.#lab.runUntilMatch(["list"], /ACTIVE/);
    return Number(/"generation":(\d+)/.exec(await this.#lab.run(["zk", "get", path]))?.[1]);
  }

  readOutput(): readonly Output[] {
    const lines = readFileSync(`${this.#folder}/output.ndjson`, "utf8").split("\n");
    return lines.slice(0, -1).map((line) => JSON.parse(line));
  }

  async until(isDone: () => boolean): Promise<void> {
    await eventually(() => isDone() || undefined, timeouts.cluster, "the output");
  }

  #toSubmit(program: Program, replaces: boolean): string[] {
    const file = `${repositoryRoot}/test/kit/progress/topology.ts`;
    return ["submit", ...(replaces ? ["--replace"] : []), file, this.#folder, JSON.stringify(program)];
  }
}

for (const seed of generateSeeds({ smoke: 3 }))
  it(`no planned operation loses progress or repeats a tuple, with seed ${seed}`, async () => {
    await using lab = await createClusterHome();
    await mkdir(lab.directory.join("input"));
    await appendFile(lab.directory.join("output.ndjson"), "");
    await lab.up();
    await runOperations(new RealCluster(lab), seed, 5);
  });
