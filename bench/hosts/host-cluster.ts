/** A cluster on three SSH hosts of its own, controlled by one build of the executable. */
import { join } from "node:path";
import { hostsHome, startKnownHosts } from "../../test/hosts/control-machine.ts";
import type { SshHostMachine, SshHosts } from "../../test/hosts/ssh-hosts.ts";
import { startProcess, timeouts, waitForOutput } from "../../test/kit/index.ts";
import { readSnapshot, type Snapshot } from "../cluster/lab.ts";

export class HostCluster implements AsyncDisposable {
  readonly #executable: string;
  readonly #lab: SshHosts;

  private constructor(executable: string, lab: SshHosts) {
    this.#executable = executable;
    this.#lab = lab;
  }

  /** Boots the hosts, without starting the cluster. */
  static async make(executable: string): Promise<HostCluster> {
    return new HostCluster(executable, await startKnownHosts());
  }

  get hosts(): readonly SshHostMachine[] {
    return this.#lab.hosts;
  }

  run(...args: string[]): Promise<string> {
    const { localHome } = this.#lab;
    const env = { HOME: localHome, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
    return waitForOutput(startProcess(this.#executable, args, { cwd: localHome, env }), timeouts.largeCluster);
  }

  /** Runs `up`, and returns its seconds. */
  async timeUp(): Promise<number> {
    const startMs = performance.now();
    await this.run("up", "--yes");
    return (performance.now() - startMs) / 1000;
  }

  async down(): Promise<void> {
    await this.run("down", "--yes", "--accept-state-loss");
  }

  readSnapshot(topologyId: string, workers: number): Promise<Snapshot | null> {
    const folders = this.hosts.map(({ disk }) => join(disk, hostsHome, "clusters", "three"));
    return readSnapshot(folders, topologyId, workers);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await using _lab = this.#lab;
    await this.run("down", "--all", "--yes", "--accept-state-loss");
  }
}
