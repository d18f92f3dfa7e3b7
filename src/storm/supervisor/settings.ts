/** Reads the supervisor's settings from its configuration at startup. */
import { getMetricsAddress, type MetricsAddress, type StormConf } from "../conf/index.ts";

export interface SupervisorSettings {
  /** The name by which others reach this machine. */
  readonly host: string;
  readonly thriftPort: number;
  readonly thriftFrameBytesMax: number;
  /** Null if metrics are not served. */
  readonly metrics: MetricsAddress | null;
  readonly slotPorts: readonly number[];
  readonly localDir: string;
  readonly logDir: string;
  readonly heartbeatMs: number;
  /** The timeout of its ZooKeeper session. */
  readonly sessionTimeoutMs: number;
  readonly workerHeartbeatMs: number;
  readonly monitorMs: number;
  readonly workerTimeoutMs: number;
  readonly updateBlobMs: number;
  readonly workerTimeoutMsMax: number;
  readonly startTimeoutMs: number;
  readonly shutdownMs: number;
  /** False if the supervisor starts no workers. */
  readonly enabled: boolean;
  readonly resources: ReadonlyMap<string, number>;
  readonly schedulerMeta: ReadonlyMap<string, string>;
  readonly healthCheckDir: string;
  readonly healthCheckTimeoutMs: number;
}

const secondMs = 1000;

/**
 * `hostName` is the machine's name, used when storm.local.hostname is not set. Relative paths are resolved against the
 * working folder.
 */
export function readSupervisorSettings(conf: StormConf, hostName: string): SupervisorSettings {
  const readMs = (key: string) => conf.getNumber(key) * secondMs;
  const further = conf.get("supervisor.resources.map") as Readonly<Record<string, number>>;
  const meta = conf.get("supervisor.scheduler.meta") as Readonly<Record<string, unknown>>;
  return {
    host: conf.getOptional((c) => c.getString("storm.local.hostname"), "storm.local.hostname") ?? hostName,
    thriftPort: conf.getNumber("supervisor.thrift.port"),
    thriftFrameBytesMax: conf.getNumber("supervisor.thrift.max_buffer_size"),
    metrics: getMetricsAddress(conf, "storm-lab.supervisor.metrics.port"),
    slotPorts: conf.getNumbers("supervisor.slots.ports"),
    localDir: conf.getString("storm.local.dir"),
    logDir: conf.getString("storm.log.dir"),
    sessionTimeoutMs: conf.getNumber("storm.zookeeper.session.timeout"),
    heartbeatMs: readMs("supervisor.heartbeat.frequency.secs"),
    workerHeartbeatMs: readMs("worker.heartbeat.frequency.secs"),
    monitorMs: readMs("supervisor.monitor.frequency.secs"),
    workerTimeoutMs: readMs("supervisor.worker.timeout.secs"),
    workerTimeoutMsMax: readMs("worker.max.timeout.secs"),
    updateBlobMs: readMs("supervisor.localizer.update.blob.interval.secs"),
    startTimeoutMs: readMs("supervisor.worker.start.timeout.secs"),
    shutdownMs: readMs("supervisor.worker.shutdown.sleep.secs"),
    enabled: conf.getBoolean("supervisor.enable"),
    resources: new Map([
      ["supervisor.memory.capacity.mb", conf.getNumber("supervisor.memory.capacity.mb")],
      ["supervisor.cpu.capacity", conf.getNumber("supervisor.cpu.capacity")],
      ...Object.entries(further).map(([name, amount]): [string, number] => [name, Number(amount)]),
    ]),
    schedulerMeta: new Map(Object.entries(meta).map(([key, value]) => [key, String(value)])),
    healthCheckDir: conf.getString("storm.health.check.dir"),
    healthCheckTimeoutMs: conf.getNumber("storm.health.check.timeout.ms"),
  };
}
