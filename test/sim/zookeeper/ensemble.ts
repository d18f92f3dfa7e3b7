/**
 * An ensemble in the simulated world. The servers are on the hosts zk1, zk2, …, and can be killed,
 * lose power and come back.
 */
import type { LogLine, Runtime } from "../../../src/runtime/index.ts";
import type { SimulatedProcess, SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import type { Host } from "../../../src/zookeeper/client/connect-string.ts";
import { parseZooConfig } from "../../../src/zookeeper/server/config/config.ts";
import type { Database } from "../../../src/zookeeper/server/disk/database.ts";
import { FileDatabase } from "../../../src/zookeeper/server/disk/file-database.ts";
import { QuorumPeer } from "../../../src/zookeeper/server/quorum/index.ts";
import type { RoleHost } from "../../../src/zookeeper/server/role.ts";
import { ZooKeeperServer } from "../../../src/zookeeper/server/server.ts";

export interface EnsembleOptions {
  readonly world: SimulatedWorld;
  readonly size: number;
  readonly tickMs: number;
  /** The number of observers, which are the last servers. Default: 0. */
  readonly observers?: number;
  /** Further lines of zoo.cfg. */
  readonly settings?: readonly string[];
  /** Wraps the database that the quorum uses, to observe the run or to plant a bug. */
  readonly wrapDatabase?: (server: string, database: Database) => Database;
  readonly wrapHost?: (server: string, database: Database, host: RoleHost) => RoleHost;
}

export interface Member {
  readonly sid: number;
  readonly host: string;
  process: SimulatedProcess | null;
  server: ZooKeeperServer | null;
  peer: QuorumPeer | null;
}

const clientPort = 2181;

export class SimulatedEnsemble {
  readonly world: SimulatedWorld;
  readonly members: readonly Member[];
  readonly addresses: readonly Host[];
  readonly #options: EnsembleOptions;
  readonly #config: string;
  #lives = 0;

  constructor(options: EnsembleOptions) {
    this.world = options.world;
    this.#options = options;
    const sids = Array.from({ length: options.size }, (_, index) => index + 1);
    this.members = sids.map((sid) => ({ sid, host: `zk${sid}`, process: null, server: null, peer: null }));
    this.addresses = this.members.map(({ host }) => ({ host, port: clientPort }));
    this.#config = [
      `tickTime=${options.tickMs}`,
      "initLimit=10",
      "syncLimit=5",
      "dataDir=/data",
      "dataLogDir=/log",
      `clientPort=${clientPort}`,
      "maxClientCnxns=0",
      ...sids.map((sid) => `server.${sid}=zk${sid}:2888:3888:${this.#getType(sid)}`),
      ...(options.settings ?? []),
    ].join("\n");
  }

  startAll(): void {
    for (const member of this.members) this.start(member);
  }

  start(member: Member): void {
    if (member.process?.alive === true) return;
    this.#lives++;
    const life = `${member.host}#${this.#lives}`;
    member.process = this.world.start({
      host: member.host,
      name: member.host,
      program: (runtime) => this.#serve(runtime, member, life),
    });
  }

  kill(member: Member): void {
    if (member.process !== null) this.world.kill(member.process.pid);
    this.#onExit(member);
  }

  /** Kills the server at its `count`-th call to its Runtime from now, in the middle of its work. */
  killWithin(member: Member, count: number): void {
    if (member.process?.alive === true) this.world.killAtOperation(member.process.pid, count);
  }

  /** Cuts the host's power, which loses all unsynced data. The host comes back at once, without its server. */
  powerOff(member: Member): void {
    this.world.crashHost(member.host);
    this.#onExit(member);
  }

  /** The server that serves as leader, if there is exactly one. */
  get leader(): Member | null {
    const leaders = this.serving.filter((member) => member.server?.role?.mode === "leader");
    return leaders.length === 1 ? (leaders[0] ?? null) : null;
  }

  get serving(): readonly Member[] {
    return this.members.filter((member) => member.process?.alive === true && member.server?.role != null);
  }

  /** Whether every server serves, with one leader. */
  get isHealthy(): boolean {
    const { leader } = this;
    if (leader === null || this.serving.length < this.members.length) return false;
    return this.members.every(({ peer }) => peer?.leaderSid === leader.sid);
  }

  #getType(sid: number): "participant" | "observer" {
    return sid > this.#options.size - (this.#options.observers ?? 0) ? "observer" : "participant";
  }

  #onExit(member: Member): void {
    member.process = null;
    member.server = null;
    member.peer = null;
  }

  async #serve(runtime: Runtime, member: Member, life: string): Promise<number> {
    const config = parseZooConfig(`${this.#config}\npeerType=${this.#getType(member.sid)}`, "zoo.cfg");
    // The folders belong to the installation, so a power failure does not remove them.
    for (const folder of [config.dataDir, config.dataLogDir]) await runtime.fs.makeDirectory(folder);
    await runtime.fs.syncDirectory("/");
    const files = new FileDatabase(runtime, config);
    await files.load();
    const database = this.#options.wrapDatabase?.(life, files) ?? files;
    const server = new ZooKeeperServer(runtime, config, database);
    const host = this.#options.wrapHost?.(life, database, server) ?? server;
    const peer = new QuorumPeer({ runtime, config, myId: member.sid, database, host });
    await server.listen(clientPort, null);
    member.server = server;
    member.peer = peer;
    await Promise.race([peer.run(), server.failed]);
    return 0;
  }
}

/** Formats a log line for the output of a single seed's run. */
export function formatLine(nowMs: number, line: LogLine, process: SimulatedProcess): string {
  const fields = line.fields === undefined ? "" : ` ${JSON.stringify(line.fields)}`;
  return `${nowMs.toFixed(1).padStart(9)} ${process.name.padEnd(8)} ${line.level.padEnd(5)} ${line.message}${fields}`;
}
