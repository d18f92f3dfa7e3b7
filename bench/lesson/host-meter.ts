/** Measures all processes of the test hosts, and none of this machine's. */
import { readdir } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { SshHostMachine } from "../../test/hosts/ssh-hosts.ts";
import type { Figures } from "../comparison.ts";
import { sum } from "../kit.ts";
import { readChildrenCpuSeconds, readCpuSeconds, readMemoryMb } from "../processes.ts";

const sampleIntervalMs = 500;

export class HostMeter {
  /** The processor seconds of each phase, on all hosts together. */
  readonly cpuSeconds: Figures = {};
  /** The highest sum of each host's proportional set sizes. */
  readonly peaksMb: Figures = {};
  readonly #hosts: readonly SshHostMachine[];

  constructor(hosts: readonly SshHostMachine[]) {
    this.#hosts = hosts;
  }

  async measure(phase: string, work: () => Promise<unknown>): Promise<void> {
    const before = await this.#readCpuSeconds();
    const done = work().then(() => true);
    while (!(await Promise.race([done, sleep(sampleIntervalMs, false)]))) await this.#sampleMemory();
    this.cpuSeconds[`${phase}, processor s`] = (await this.#readCpuSeconds()) - before;
  }

  async #readCpuSeconds(): Promise<number> {
    const read = async (path: string) => (await readCpuSeconds(path)) + (await readChildrenCpuSeconds(path));
    return sum(await Promise.all(this.#hosts.map((host) => sumProcesses(host, read))));
  }

  async #sampleMemory(): Promise<void> {
    for (const host of this.#hosts) {
      const title = `peak memory of ${host.name}, MB`;
      const megabytes = await sumProcesses(host, async (path) => (await readMemoryMb(path)).pss || 0);
      this.peaksMb[title] = Math.max(this.peaksMb[title] ?? 0, megabytes);
    }
  }
}

/** `read` gets a path below /proc. A process that has just ended counts as 0. */
async function sumProcesses({ pid }: SshHostMachine, read: (path: string) => Promise<number>): Promise<number> {
  const folder = `${pid}/root/proc`;
  const pids = (await readdir(`/proc/${folder}`)).filter((name) => /^\d+$/.test(name));
  return sum(await Promise.all(pids.map((each) => read(`${folder}/${each}`).catch(() => 0))));
}
