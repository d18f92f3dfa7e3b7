/** Writes the storm.yaml of each node in a simulated cluster. */
import { classroomTimeouts, StormConf, shortBlacklist } from "../../storm/conf/index.ts";

export interface Timing {
  readonly conf: Readonly<Record<string, unknown>>;
  /** The tick of the ZooKeeper servers; a session lasts 2 to 20 ticks. */
  readonly tickMs: number;
  /** The maximum time after the last fault for the cluster to converge and to clean up killed topologies. */
  readonly convergeMsMax: number;
  /** How long the cluster must stay converged. Longer than nimbus's timeout for a worker's first heartbeat. */
  readonly stayMs: number;
  /** The maximum time for a worker to exit after its topology is killed, unless its node has a fault. */
  readonly goneMsMax: number;
}

/** The daemon counts in `storm-lab simulate`. */
export const nimbuses = 2;
export const zooKeepers = 3;
/** The slots of each node. */
export const slotPorts = [6700, 6701, 6702, 6703] as const;
/** Above this many nodes, daemons send heartbeats and poll only every ten seconds, to keep the simulation fast. */
const classroomNodesMax = 100;

/** The settings are like those of `pace: classroom` in cluster.yaml. Some limits are shorter. */
const classroom: Timing = {
  conf: {
    ...classroomTimeouts,
    "storm.zookeeper.session.timeout": 4000,
    // Storm's default timeout of ten minutes is too long when a partition silently drops the connection.
    "storm.thrift.socket.timeout.ms": 20_000,
    "nimbus.supervisor.timeout.secs": 5,
    "nimbus.task.launch.secs": 15,
    "nimbus.code.sync.freq.secs": 5,
    "nimbus.topology.blobstore.deletion.delay.ms": 10_000,
    "supervisor.heartbeat.frequency.secs": 1,
    // This is Storm's default.
    "supervisor.localizer.update.blob.interval.secs": 30,
    "supervisor.worker.start.timeout.secs": 15,
    "supervisor.worker.shutdown.sleep.secs": 1,
  },
  tickMs: 500,
  convergeMsMax: 120_000,
  stayMs: 20_000,
  goneMsMax: 30_000,
};

/** The timing for large clusters. Watches and pushes are still immediate; only timeout-based detection is slower. */
const large: Timing = {
  conf: {
    ...classroom.conf,
    "storm.zookeeper.session.timeout": 10_000,
    "nimbus.monitor.freq.secs": 5,
    "nimbus.task.timeout.secs": 15,
    "nimbus.supervisor.timeout.secs": 15,
    "supervisor.heartbeat.frequency.secs": 10,
    "supervisor.monitor.frequency.secs": 10,
    "supervisor.worker.timeout.secs": 15,
    "worker.heartbeat.frequency.secs": 5,
    "executor.metrics.frequency.secs": 10,
    "task.refresh.poll.secs": 10,
  },
  tickMs: 1000,
  convergeMsMax: 180_000,
  stayMs: 20_000,
  goneMsMax: 60_000,
};

export function getTiming(nodes: number): Timing {
  return nodes <= classroomNodesMax ? { ...classroom, conf: { ...classroom.conf, ...shortBlacklist } } : large;
}

export interface NodeConfOptions {
  readonly timing: Timing;
  readonly zooKeepers: readonly string[];
  readonly nimbuses: readonly string[];
  /** The machine's own name. */
  readonly host: string;
}

export function createNodeConf({ timing, zooKeepers, nimbuses, host }: NodeConfOptions): StormConf {
  return new StormConf({
    ...timing.conf,
    "storm.zookeeper.servers": zooKeepers,
    "nimbus.seeds": nimbuses,
    "storm.local.hostname": host,
    "storm.local.dir": "/storm-local",
    "storm.log.dir": "/logs",
    "supervisor.slots.ports": [...slotPorts],
  });
}
