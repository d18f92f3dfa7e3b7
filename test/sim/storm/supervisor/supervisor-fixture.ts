/**
 * Supervisors in the simulated world, with a real ensemble, a nimbus that only sends blobs, and workers that
 * only send heartbeats.
 */
import { gzipSync } from "node:zlib";
import { connectThrift, serveThrift } from "../../../../src/network/rpc/index.ts";
import {
  type Assignment,
  gzipThrift,
  LSWorkerHeartbeat,
  Nimbus,
  StormTopology,
  Supervisor,
  type SupervisorWorkerHeartbeats,
} from "../../../../src/platform/wire/thrift/index.ts";
import { NetError, type Runtime } from "../../../../src/runtime/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  BlobChecksum,
  type ClusterState,
  LocalState,
  openClusterState,
} from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { type SupervisorOptions, startSupervisor } from "../../../../src/storm/supervisor/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";

const nimbusHost = "nimbus";
export const ports = [6700, 6701, 6702] as const;

/** The worker that a slot must run. */
export interface DesiredWorker {
  readonly host: string;
  readonly port: number;
  readonly executors: readonly (readonly [number, number])[];
}

export class SupervisorFixture {
  readonly world: SimulatedWorld;
  readonly zk: SimulatedZooKeeper;
  readonly state: ClusterState;
  readonly heartbeats: SupervisorWorkerHeartbeats[] = [];
  readonly logs: string[] = [];
  /** Invariant violations, such as two workers listening on the same slot's port. */
  readonly violations: string[] = [];
  /** The conf of every topology. */
  topologyConf: Readonly<Record<string, unknown>> = {};
  topology = buildWordCountThrift();
  /** The contents of blobs by key. A blob that is not listed contains its own key. */
  readonly blobs = new Map<string, string>();
  /** Whether downloads do not match their checksums. */
  damagesDownloads = false;
  /** Additional settings for the supervisors' next start. */
  conf: Readonly<Record<string, unknown>> = {};
  options: Partial<SupervisorOptions> = {};
  readonly #supervisors = new Map<string, SimulatedProcess>();
  readonly #client: Runtime;
  /** Supervisor ids by host. */
  readonly #ids = new Map<string, string>();

  constructor(seed: number, zooKeepers = 1) {
    this.world = new SimulatedWorld({
      seed,
      logLevel: "info",
      log: ({ level, message }, { name, host }) =>
        this.logs.push(`${this.world.nowMs.toFixed(0)} ${host.name} ${name} ${level} ${message}`),
    });
    this.zk = new SimulatedZooKeeper(this.world, { size: zooKeepers });
    this.world.registerProgram("storm-lab", (runtime, args) => runFakeWorker(runtime, args, this.violations));
    this.world.registerProgram("java", (runtime, args) =>
      runFakeWorker(runtime, ["worker", ...args.slice(-5).toSpliced(2, 1)], this.violations),
    );
    this.world.start({ host: nimbusHost, name: "nimbus", program: (runtime) => this.#serveBlobs(runtime) });
    this.#client = this.world.start({ host: "client", name: "client" }).runtime;
    const options = { servers: this.zk.servers, root: "/storm", sessionTimeoutMs: 4000, connectionTimeoutMs: 60_000 };
    this.state = openClusterState(this.#client, options);
  }

  finish<T>(promise: Promise<T>, what: string, deadlineMs = 120_000): Promise<T> {
    return this.world.finish(promise, { what, deadlineMs });
  }

  startSupervisor(host: string): void {
    if (this.#supervisors.get(host)?.alive === true) return;
    const program = (runtime: Runtime) => runSupervisor(runtime, host, this);
    this.#supervisors.set(host, this.world.start({ host, name: "supervisor", program }));
  }

  getSupervisor(host: string): SimulatedProcess {
    const found = this.#supervisors.get(host);
    if (found === undefined) throw new Error(`no supervisor on ${host}`);
    return found;
  }

  /** Returns the running workers of a node, as `topology@port`. */
  listWorkers(
    host?: string,
  ): { readonly process: SimulatedProcess; readonly port: number; readonly topologyId: string }[] {
    return this.world.processes
      .filter(
        (process) => ["worker", "-server"].includes(process.name) && (host === undefined || process.host.name === host),
      )
      .map((process) => ({ process, ...slotByRuntime.get(process.runtime) }))
      .filter((worker): worker is ReturnType<SupervisorFixture["listWorkers"]>[number] => worker.port !== undefined);
  }

  /** Records the ids of the running supervisors, so that `assign` can use them later while they are down. */
  async rememberSupervisors(): Promise<void> {
    for (const [id, { hostname }] of await this.state.getSupervisorInfos()) this.#ids.set(hostname, id);
  }

  /** Writes an assignment like nimbus. */
  async assign(topologyId: string, desired: readonly DesiredWorker[]): Promise<void> {
    const ids = this.#ids;
    const assignment: Assignment = {
      master_code_dir: "",
      node_host: new Map([...ids].map(([host, id]) => [id, host])),
      executor_node_port: desired.flatMap(({ host, port, executors }) =>
        executors.map(
          (executor) =>
            [[...executor] as readonly number[], { node: ids.get(host) ?? "", port: new Set([port]) }] as const,
        ),
      ),
      executor_start_time_secs: [],
      worker_resources: [],
      total_shared_off_heap: new Map(),
    };
    await this.leads.createStorm(topologyId, { name: topologyId, status: "ACTIVE", num_workers: 1 });
    await this.leads.setAssignment(topologyId, assignment);
  }

  unassign(topologyId: string): Promise<void> {
    return this.leads.removeAssignment(topologyId);
  }

  /** Acts like a nimbus that leads and is never replaced. */
  get leads() {
    return this.state.createLeaderWrites({ barrier: undefined } as never);
  }

  #getBlob(key: string): Uint8Array {
    if (key.endsWith("stormconf.ser")) return gzipSync(JSON.stringify(this.topologyConf));
    if (key.endsWith("stormcode.ser")) return gzipThrift(StormTopology).encode(this.topology);
    return new TextEncoder().encode(this.blobs.get(key) ?? key);
  }

  async #serveBlobs(runtime: Runtime): Promise<number> {
    let downloads = 0;
    const sessions = new Map<string, Uint8Array[]>();
    await serveThrift({
      runtime,
      port: 6627,
      service: Nimbus,
      handlers: {
        getLeader: () => ({ host: nimbusHost, port: 6627, uptime_secs: 1, isLeader: true, version: "2.8" }),
        beginBlobDownload: ({ key }) => {
          const bytes = this.#getBlob(key);
          const session = String(++downloads);
          sessions.set(session, [this.damagesDownloads ? bytes.toReversed() : bytes, new Uint8Array()]);
          return { session, version: new BlobChecksum().update(bytes).value, data_size: bytes.length };
        },
        getBlobMeta: ({ key }) => {
          const bytes = this.#getBlob(key);
          return { settable: { acl: [] }, version: new BlobChecksum().update(bytes).value };
        },
        downloadBlobChunk: ({ session }) => sessions.get(session)?.shift() ?? new Uint8Array(),
        sendSupervisorWorkerHeartbeats: ({ heartbeats }) => {
          this.heartbeats.push(heartbeats);
          return null;
        },
      },
    });
    return new Promise(() => {});
  }
}

async function runSupervisor(runtime: Runtime, host: string, fixture: SupervisorFixture): Promise<number> {
  const conf = new StormConf({
    "storm.zookeeper.servers": fixture.zk.servers.split(","),
    "storm.zookeeper.session.timeout": 4000,
    "storm.zookeeper.connection.timeout": 3000,
    "storm.local.hostname": host,
    "storm.local.dir": "/storm-local",
    "storm.log.dir": "/logs",
    "nimbus.seeds": [nimbusHost],
    "supervisor.slots.ports": [...ports],
    "supervisor.monitor.frequency.secs": 1,
    "supervisor.heartbeat.frequency.secs": 1,
    "supervisor.worker.timeout.secs": 5,
    "supervisor.worker.start.timeout.secs": 10,
    "supervisor.worker.shutdown.sleep.secs": 1,
    "storm-lab.supervisor.metrics.port": 7020,
    ...fixture.conf,
  });
  const running = await startSupervisor({
    runtime,
    conf,
    hostName: host,
    workerArgs: [],
    ...fixture.options,
    unpack: async ({ fs }, archive, directory) => {
      await fs.makeDirectory(`${directory}/resources`);
      await fs.writeFile(`${directory}/resources/archive`, archive);
    },
  });
  await running.ended;
  return 0;
}

/** Each worker's port and topology, keyed by Runtime because pids are not unique across worlds. */
const slotByRuntime = new WeakMap<Runtime, { readonly port: number; readonly topologyId: string }>();

async function runFakeWorker(runtime: Runtime, args: readonly string[], violations: string[]): Promise<number> {
  const [role, topologyId = "", , portText, workerId = ""] = args;
  const { pid } = runtime.processes;
  if (role !== "worker") throw new Error(`unknown role ${role}`);
  const home = `/storm-local/workers/${workerId}`;
  if ((await runtime.fs.stat(home)) === null) return 0;
  const port = Number(portText);
  slotByRuntime.set(runtime, { port, topologyId });
  await runtime.fs.writeFile(`${home}/pids/${pid}`, new TextEncoder().encode(runtime.processes.getIdentity(pid) ?? ""));
  try {
    await runtime.net.listen({ port }, (socket) => socket.destroy());
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    violations.push(`${runtime.clock.nowMs()}: a second worker on port ${port}`);
    return 1;
  }
  const executors = await readOwnExecutors(runtime, topologyId, port);
  const heartbeats = new LocalState(runtime, `${home}/heartbeats`);
  runtime.processes.onSignal("SIGTERM", () => stop());
  let stop = (): void => {};
  const stopped = new Promise<number>((resolve) => {
    stop = () => resolve(0);
  });
  const sendHeartbeat = () =>
    heartbeats.put("worker-heartbeat", LSWorkerHeartbeat, {
      time_secs: Math.floor(runtime.clock.nowMs() / 1000),
      topology_id: topologyId,
      executors,
      port,
    });
  await sendHeartbeat();
  runtime.timers.every(1000, () => void sendHeartbeat());
  return stopped;
}

/** Asks for its executors like a worker that asks its supervisor. */
async function readOwnExecutors(runtime: Runtime, id: string, port: number) {
  for (;;) {
    try {
      await using supervisor = await connectThrift({ runtime, host: "127.0.0.1", port: 6628, service: Supervisor });
      const assignment = await supervisor.calls.getLocalAssignmentForStorm({ id });
      return assignment.executor_node_port
        .filter(([, slot]) => slot.port.has(port))
        .map(([[first = 0, last = 0]]) => ({ task_start: first, task_end: last }));
    } catch {
      await new Promise<void>((resolve) => runtime.timers.after(200, resolve));
    }
  }
}
