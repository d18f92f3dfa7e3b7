/** What happens to three virtual machines in a term, and the edits with which their user repairs them. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { chown, copyFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { must, quoteShellArg } from "../../../src/platform/base/index.ts";
import { addressPhrases } from "../../../src/storm/health/index.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { testLanguage } from "../../kit/index.ts";
import { hostsHome, type NamedHosts } from "../control-machine.ts";
import { startAtHome } from "../home-override.ts";
import { hostUser, type SshHostMachine } from "../ssh-hosts.ts";
import type { StartCommand } from "./follow-advice.ts";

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

  /** Suspends or resumes everything on a machine, while its network stays up. */
  signalAll(name: string, signal: "STOP" | "CONT"): void {
    const first = readFileSync(`/proc/${this.get(name).pid}/task/${this.get(name).pid}/children`, "utf8").trim();
    // In the machine's own pid namespace, -1 means its other processes.
    execFileSync("nsenter", ["--pid", "--target", first, "sh", "-c", `kill -${signal} -1`]);
    process.kill(Number(first), `SIG${signal}`);
  }

  /** Lets the student manage the cluster from inside node1 too. Returns the function that runs storm-lab there. */
  async installInsideNode1(): Promise<StartCommand> {
    const home = join(this.get("node1").disk, "home", hostUser.name);
    for (const file of [".ssh/id_ed25519", ".ssh/known_hosts", "cluster.yaml"]) {
      await copyFile(join(this.lab.localHome, file), join(home, file));
      await chown(join(home, file), hostUser.id, hostUser.id);
    }
    const login = ["ssh", "-F", "none", "-q", "-o", "HostKeyAlias=node1"];
    return (...args) =>
      startAtHome(this.lab.localHome, [
        ...login,
        `${hostUser.name}@${this.get("node1").address}`,
        ["env", `STORM_LAB_LANG=${testLanguage}`, `${hostsHome}/bin/storm-lab`, ...args].map(quoteShellArg).join(" "),
      ]);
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

  /** Applies the edit that `advice` describes, if any. */
  async applyHostsAdvice(advice: string): Promise<void> {
    const files = problemPattern("SL-DOCTOR-HOSTS-FILE", { files: /(.+?)/ }).exec(advice)?.[1];
    if (files === undefined) return;
    const nodes = files.match(/node\d/g) ?? [];
    const lines = [...advice.matchAll(/["“]([\d.]+ node\d)["”]/g)].map(([, line = ""]) => line);
    assert.ok(lines.length > 0, advice);
    const laptop = files.includes(addressPhrases.thisMachine[testLanguage]) ? ["laptop"] : [];
    for (const machine of [...laptop, ...nodes]) await this.editHostsFile(machine, lines);
  }

  /** `machine` is a host's name, or `laptop` for the machine that manages the cluster. */
  #getHostsFile(machine: string): string {
    return machine === "laptop"
      ? join(this.lab.localHome, "hosts")
      : join(this.get(machine).disk, "..", "etc", "hosts");
  }
}
