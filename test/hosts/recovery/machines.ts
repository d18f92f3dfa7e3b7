/** What happens to three virtual machines in a term, and the edits with which their user repairs them. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { must } from "../../../src/platform/base/index.ts";
import { hostsHome, type NamedHosts } from "../control-machine.ts";
import type { SshHostMachine } from "../ssh-hosts.ts";

export class Machines {
  readonly lab: NamedHosts;

  constructor(lab: NamedHosts) {
    this.lab = lab;
  }

  get(name: string): SshHostMachine {
    return must(
      this.lab.hosts.find((host) => host.name === name),
      name,
    );
  }

  /** Powers the machines off, runs `meanwhile`, and boots them. */
  async reboot(names: readonly string[], meanwhile: () => unknown = () => {}): Promise<void> {
    await Promise.all(names.map((name) => this.get(name).powerOff()));
    await meanwhile();
    await Promise.all(names.map((name) => this.get(name).powerOn()));
  }

  /** Returns the folder of the cluster on a machine's disk. */
  getClusterFolder(name: string): string {
    return join(this.get(name).disk, hostsHome, "clusters", "three");
  }

  /** Copies the cluster's folder. The returned function restores the copy, while the machine is off. */
  takeSnapshot(name: string): () => Promise<void> {
    const folder = this.getClusterFolder(name);
    const copy = join(this.get(name).disk, "..", "snapshot");
    execFileSync("cp", ["-aT", folder, copy]);
    return () =>
      this.reboot([name], async () => {
        await rm(folder, { recursive: true });
        execFileSync("mv", [copy, folder]);
      });
  }

  /** Runs `change`, which assigns new addresses, and then restores the hosts files of `machines`. */
  async keepHostsFiles(machines: readonly string[], change: () => unknown): Promise<void> {
    const files = machines.map((machine) => this.#getHostsFile(machine));
    const texts = await Promise.all(files.map((file) => readFile(file, "utf8")));
    await change();
    for (const [index, file] of files.entries()) await writeFile(file, texts[index] ?? "");
  }

  /** Makes `lines`, such as `10.0.0.2 node2`, the only entries for their names. */
  async editHostsFile(machine: string, lines: readonly string[]): Promise<void> {
    const file = this.#getHostsFile(machine);
    const getName = (line: string) => line.split(" ")[1];
    const kept = (await readFile(file, "utf8"))
      .split("\n")
      .filter((line) => line !== "" && !lines.map(getName).includes(getName(line)));
    await writeFile(file, `${[...kept, ...lines].join("\n")}\n`);
  }

  /** Applies the edit that `advice` describes, if any. `typedOn` is the machine that it calls "this machine". */
  async applyHostsAdvice(advice: string, typedOn = "laptop"): Promise<void> {
    const machines = /On (.+?), edit \/etc\/hosts/.exec(advice)?.[1];
    if (machines === undefined) return;
    const lines = [...advice.matchAll(/"([\d.]+ node\d)"/g)].map(([, line = ""]) => line);
    assert.ok(lines.length > 0, advice);
    for (const [machine] of machines.replace("this machine", typedOn).matchAll(/laptop|node\d/g))
      await this.editHostsFile(machine, lines);
  }

  /** `machine` is a host's name, or `laptop` for the machine that manages the cluster. */
  #getHostsFile(machine: string): string {
    return machine === "laptop"
      ? join(this.lab.localHome, "hosts")
      : join(this.get(machine).disk, "..", "etc", "hosts");
  }
}
