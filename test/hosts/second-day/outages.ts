/** Typical outages of three virtual machines, each followed by the user's recovery steps. */

import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { ProcessRow } from "../../../provision/index.ts";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime, pause } from "../../../src/runtime/index.ts";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { eventually, timeouts, waitForOutput } from "../../kit/index.ts";
import { hostsHome, type NamedHosts, startStormLab } from "../control-machine.ts";
import { startAtHome } from "../home-override.ts";
import type { SshHostMachine } from "../ssh-hosts.ts";

export const { clock, timers } = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });

/** Gives each host a small disk for storm-lab's folder, which keeps its files when the host is switched off. */
export const smallDisks = {
  setUp: `[ -e /opt/disk ] || { truncate -s 700M /opt/disk && mkfs.ext4 -q -m 0 -E root_owner=4711:4711 /opt/disk; }
mkdir -p ${hostsHome} && flock /opt/disk true && mount -o loop /opt/disk ${hostsHome}`,
};

export const outageNames = [
  "stop-all and start-all",
  "a reboot",
  "a new address",
  "a full disk",
  "a pause",
  "an empty node1",
] as const;
type OutageName = (typeof outageNames)[number];

/** Repairs a wiped node1 as a user would. `run` runs a command of storm-lab, which must succeed. */
export async function repairEmptyNode1(run: (...args: string[]) => Promise<string>): Promise<void> {
  // `up` installs the node, but nimbus cannot lead without the code of the topologies.
  await run("up", "--yes").catch((error: Error) => assert.match(error.message, /doctor --fix/));
  await run("doctor", "--fix", "--yes");
  await run("up", "--yes");
}

export class Outages implements AsyncDisposable {
  /** A folder shared with all hosts, at the same path. */
  readonly shared: string;
  readonly #lab: NamedHosts;
  readonly #pauseMs: number;

  constructor(lab: NamedHosts, pauseMs: number) {
    this.shared = lab.shared;
    this.#lab = lab;
    this.#pauseMs = pauseMs;
  }

  run(...args: string[]): Promise<string> {
    return waitForOutput(startStormLab(this.#lab, ...args), timeouts.largeCluster);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#lab[Symbol.asyncDispose]();
  }

  /** Causes an outage, on host `index` (from 0) if applicable. Returns a check to run once tuples flow again. */
  async cause(name: OutageName, index: number): Promise<() => Promise<void>> {
    const host = must(this.#lab.hosts[name === "an empty node1" ? 0 : index], "a host");
    const before = await this.#listWorkers();
    const assertSame = (read: (row: ProcessRow) => string) => async () =>
      assert.deepEqual((await this.#listWorkers()).map(read).sort(), before.map(read).sort(), `workers after ${name}`);
    switch (name) {
      case "stop-all and start-all":
        for (const script of ["stop-all.sh", "start-all.sh"]) await this.#runScript(script);
        return assertSame(({ id, topology }) => `${id} ${topology}`);
      case "a pause":
        await this.#pauseAll();
        return assertSame(({ id, pid }) => `${id} ${pid}`);
      case "a reboot":
        await host.powerOff();
        await host.powerOn();
        await this.run("up", "--yes");
        break;
      case "an empty node1":
        await host.powerOff();
        await rm(join(host.disk, "opt", "disk"));
        await host.powerOn();
        await repairEmptyNode1((...args) => this.run(...args));
        assert.equal((await this.run("list")).match(/^(stateful|recorded-word-count) +ACTIVE/gm)?.length, 2);
        break;
      case "a new address":
        host.changeAddress();
        break;
      case "a full disk":
        await this.#fillDisk(host);
        break;
    }
    return async () => {};
  }

  async #listProcesses(): Promise<ProcessRow[]> {
    return JSON.parse(await this.run("ps", "-o", "json"));
  }

  async #listWorkers(): Promise<ProcessRow[]> {
    return (await this.#listProcesses()).filter(({ role }) => role === "worker");
  }

  #runScript(name: string): Promise<string> {
    const { localHome } = this.#lab;
    const path = join(localHome, ".storm-lab", "clusters", "three", name);
    return waitForOutput(startAtHome(localHome, [path]), timeouts.largeCluster);
  }

  #runSsh(node: string, command: string): Promise<string> {
    return waitForOutput(startAtHome(this.#lab.localHome, ["ssh", `student@${node}`, command]), timeouts.command);
  }

  /** Suspends and resumes all processes together, as when a laptop sleeps. */
  async #pauseAll(): Promise<void> {
    const byNode = Map.groupBy(await this.#listProcesses(), ({ node }) => node);
    const signal = (name: string) =>
      Promise.all(
        [...byNode].map(([node, rows]) => this.#runSsh(node, `kill -${name} ${rows.map(({ pid }) => pid).join(" ")}`)),
      );
    await signal("STOP");
    await pause(timers, this.#pauseMs);
    await signal("CONT");
  }

  async #fillDisk({ name }: SshHostMachine): Promise<void> {
    const hasSupervisor = (await this.#listProcesses()).some(
      ({ node, role }) => node === name && role === "supervisor",
    );
    const filler = `${hostsHome}/filler`;
    // Measure the free space on each attempt, because the daemons keep freeing blocks by removing files.
    const freeBytes = `$(df -B1 --output=avail ${hostsHome} | tail -1)`;
    const fill = `fallocate -l $((${freeBytes} * 9 / 10)) $(mktemp ${filler}.XXXX); cat /dev/zero >>${filler}`;
    const expected = hasSupervisor ? problemPattern("SL-DOCTOR-NO-SLOTS", { host: name }) : /✗/;
    const isReported = async () => {
      await this.#runSsh(name, `{ ${fill}; } 2>/dev/null; :`);
      return expected.test(await this.run("status")) || undefined;
    };
    await eventually(isReported, timeouts.cluster, `status to report the full disk of ${name}`);
    await this.#runSsh(name, `rm ${filler}*`);
    await this.run("up", "--yes");
  }
}
