/** Nimbus reads these settings from storm.yaml once, when it starts. Timer durations are converted to ms. */
import { stretchTimeout, type Timers } from "../../runtime/index.ts";
import { getMetricsAddress, type StormConf } from "../conf/index.ts";

export type NimbusSettings = Readonly<ReturnType<typeof readSettings>>;

export function readSettings(conf: StormConf, timers: Timers) {
  const readMs = (key: string) => conf.getNumber(key) * 1000;
  return {
    port: conf.getNumber("nimbus.thrift.port"),
    /** Null if metrics are not served. */
    metrics: getMetricsAddress(conf, "storm-lab.nimbus.metrics.port"),
    maxFrameBytes: conf.getNumber("nimbus.thrift.max_buffer_size"),
    localDirectory: conf.getString("storm.local.dir").replace(/\/+$/, ""),
    /** How long a request waits for ZooKeeper. */
    connectionTimeoutMs: conf.getNumber("storm.zookeeper.connection.timeout"),
    monitorMs: readMs("nimbus.monitor.freq.secs"),
    taskTimeoutSecs: stretchTimeout(timers, readMs("nimbus.task.timeout.secs")) / 1000,
    taskLaunchSecs: stretchTimeout(timers, readMs("nimbus.task.launch.secs")) / 1000,
    codeSyncMs: readMs("nimbus.code.sync.freq.secs"),
    fileExpiryMs: readMs("nimbus.file.copy.expiration.secs"),
    inboxCleanMs: readMs("nimbus.cleanup.inbox.freq.secs"),
    inboxExpirationMs: readMs("nimbus.inbox.jar.expiration.secs"),
    blobDeletionDelayMs: conf.getNumber("nimbus.topology.blobstore.deletion.delay.ms"),
    messageTimeoutSecs: conf.getNumber("topology.message.timeout.secs"),
    /** How long topologies stay in the history. */
    historyMs: conf.getNumber("logviewer.cleanup.age.mins") * 60_000,
  };
}
