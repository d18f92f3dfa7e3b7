/** Runs real ZooKeeper servers in a simulated world, on the hosts zk1, zk2, … They can be killed and started again. */
import type { Runtime } from "../../runtime/index.ts";
import type { SimulatedProcess, SimulatedWorld } from "../../runtime/simulated/index.ts";
import { type ElectionStatus, loadZooKeeperServer, type RunningServer } from "../../zookeeper/index.ts";

export interface SimulatedZooKeeperOptions {
  /** The number of servers. Default: 1, a standalone server. */
  readonly size?: number;
  /** The servers' tickTime. Sessions last 2 to 20 ticks. Default 200. */
  readonly tickMs?: number;
  /** Replaces the runtime that a server gets from its host. */
  readonly wrapRuntime?: (runtime: Runtime, host: string) => Runtime;
}

interface Member {
  readonly host: string;
  process: SimulatedProcess | null;
  running: RunningServer | null;
}

const clientPort = 2181;
/** The number of ticks without a message after which a follower abandons its leader. */
const syncLimit = 10;

export class SimulatedZooKeeper {
  readonly world: SimulatedWorld;
  /** The connect string. */
  readonly servers: string;
  readonly hosts: readonly string[];
  readonly #members: readonly Member[];
  readonly #tickMs: number;
  readonly #wrapRuntime: (runtime: Runtime, host: string) => Runtime;

  constructor(world: SimulatedWorld, options: SimulatedZooKeeperOptions = {}) {
    this.world = world;
    this.#tickMs = options.tickMs ?? 200;
    this.#wrapRuntime = options.wrapRuntime ?? ((runtime) => runtime);
    this.hosts = Array.from({ length: options.size ?? 1 }, (_, index) => `zk${index + 1}`);
    this.#members = this.hosts.map((host) => ({ host, process: null, running: null }));
    this.servers = this.hosts.map((host) => `${host}:${clientPort}`).join(",");
    for (const host of this.hosts) this.start(host);
  }

  /** How long a partitioned follower keeps responding to client pings, even though the sessions may have expired. */
  get followerTimeoutMs(): number {
    return syncLimit * this.#tickMs;
  }

  /** True means that every server serves clients. */
  get isHealthy(): boolean {
    return this.#members.every(({ process, running }) => process?.alive === true && running?.server.role != null);
  }

  /** The servers that run and serve clients, by host. */
  get serving(): ReadonlyMap<string, RunningServer["server"]> {
    const serving = new Map<string, RunningServer["server"]>();
    for (const { host, process, running } of this.#members)
      if (process?.alive === true && running?.server.role != null) serving.set(host, running.server);
    return serving;
  }

  /** Returns the server's election status, or null while it is down or starting. */
  getElectionStatus(host: string): ElectionStatus | null {
    const { process, running } = this.#getMember(host);
    return process?.alive === true ? (running?.electionStatus() ?? null) : null;
  }

  process(host: string): SimulatedProcess | null {
    return this.#getMember(host).process;
  }

  waitUntilHealthy(): Promise<void> {
    return this.world.until(() => this.isHealthy, { what: "every ZooKeeper server is serving clients" });
  }

  start(host: string): void {
    const member = this.#getMember(host);
    if (member.process?.alive === true) return;
    member.process = this.world.start({
      host,
      name: host,
      program: (runtime) => this.#serve(this.#wrapRuntime(runtime, host), member),
    });
  }

  kill(host: string): void {
    const pid = this.#getMember(host).process?.pid;
    if (pid !== undefined) this.world.kill(pid);
  }

  #getMember(host: string): Member {
    const member = this.#members.find((each) => each.host === host);
    if (member === undefined) throw new Error(`no ZooKeeper server on ${host}`);
    return member;
  }

  async #serve(runtime: Runtime, member: Member): Promise<number> {
    member.running = null;
    const { readZooConfig, startServer } = await loadZooKeeperServer();
    const lines = [
      `tickTime=${this.#tickMs}`,
      "dataDir=/data",
      `clientPort=${clientPort}`,
      "maxClientCnxns=0",
      "admin.enableServer=false",
      // Keep a long commit log, so that the state tracker can catch up after an outage, even with a thousand nodes.
      "commitLogCount=100000",
    ];
    if (this.hosts.length > 1) {
      lines.push("initLimit=20", `syncLimit=${syncLimit}`);
      for (const [index, host] of this.hosts.entries()) lines.push(`server.${index + 1}=${host}:2888:3888`);
    }
    await runtime.fs.makeDirectory("/data");
    await runtime.fs.syncDirectory("/");
    await runtime.fs.writeFile("/data/myid", Buffer.from(`${this.hosts.indexOf(member.host) + 1}\n`));
    await runtime.fs.writeFile("/zoo.cfg", Buffer.from(lines.join("\n")));
    member.running = await startServer(runtime, await readZooConfig(runtime, "/zoo.cfg"));
    await member.running.failed;
    return 0;
  }
}
