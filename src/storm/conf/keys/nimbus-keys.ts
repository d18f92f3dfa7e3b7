/** The keys `nimbus.*` and related ones. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */
import {
  atLeastOne,
  count,
  fixedPortOrOff,
  ignored,
  type Keys,
  mapping,
  nullable,
  port,
  positive,
  supported,
  text,
  texts,
  unsupported,
} from "../key.ts";

const noJvm = "storm-lab's daemons are not Java processes";
const openCluster = "storm-lab does not check users and permissions; Apache Storm can";

export const nimbusKeys: Keys = {
  "nimbus.seeds": supported(["localhost"], texts, "hosts where nimbus runs; clients ask any of them for the leader"),
  "storm-lab.cluster.id": supported(
    null,
    nullable(text),
    "storm-lab only: the id that up gives a cluster; a client with an id refuses a nimbus with another one",
  ),
  "storm-lab.client.hosts": supported(
    {},
    mapping,
    "storm-lab only: name of a nimbus → its address, for clients that cannot resolve the name",
  ),
  "nimbus.thrift.port": supported(6627, port, "port of nimbus"),
  "storm-lab.nimbus.metrics.port": supported(
    -1,
    fixedPortOrOff,
    "storm-lab only: port where nimbus serves `/metrics` to Prometheus; -1: none",
  ),
  "nimbus.thrift.tls.port": unsupported(0, port, "port of nimbus for TLS", openCluster),
  "nimbus.thrift.threads": ignored(
    64,
    atLeastOne,
    "threads that answer calls",
    "storm-lab answers calls without threads, and limits connections instead",
  ),
  "nimbus.thrift.max_buffer_size": supported(1_048_576, atLeastOne, "largest message, in bytes"),
  "nimbus.queue.size": ignored(
    100_000,
    atLeastOne,
    "calls that may wait for a thread",
    "storm-lab answers calls without threads, and limits connections instead",
  ),
  "nimbus.task.timeout.secs": supported(
    30,
    positive,
    "after this time without a heartbeat, nimbus takes an executor for dead",
  ),
  "nimbus.supervisor.timeout.secs": ignored(
    60,
    positive,
    "after this time without a heartbeat, nimbus takes a supervisor for dead",
    "as in Storm 2.8, the supervisor's ZooKeeper session decides",
  ),
  "nimbus.task.launch.secs": supported(120, positive, "a new executor may take this long until its first heartbeat"),
  "nimbus.monitor.freq.secs": supported(10, positive, "how often nimbus checks heartbeats and assigns executors again"),
  "nimbus.cleanup.inbox.freq.secs": supported(600, positive, "how often nimbus deletes old uploads"),
  "nimbus.inbox.jar.expiration.secs": supported(3600, positive, "nimbus deletes an upload after this time"),
  "nimbus.file.copy.expiration.secs": supported(
    600,
    positive,
    "nimbus gives up an upload or download after this time without data",
  ),
  "nimbus.code.sync.freq.secs": supported(120, positive, "how often nimbus copies missing code from other nimbuses"),
  "nimbus.topology.blobstore.deletion.delay.ms": supported(
    300_000,
    count,
    "ms until nimbus deletes the blobs of a killed topology",
  ),
  "nimbus.host": unsupported(null, nullable(text), "host of nimbus, before Storm 1.0", "use nimbus.seeds instead"),
  "nimbus.childopts": ignored("-Xmx1024m", text, "options of the Java process", noJvm),
  "nimbus.impersonation.authorizer": ignored(
    "org.apache.storm.security.auth.authorizer.ImpersonationAuthorizer",
    text,
    "which users may act for others",
    openCluster,
  ),
  "nimbus.authorizer": unsupported(null, nullable(text), "what each user may do", openCluster),
  "nimbus.admins": ignored([], { wants: "a list", isValid: Array.isArray }, "users who may do everything", openCluster),
  "nimbus.topology.validator": ignored(
    "org.apache.storm.nimbus.DefaultTopologyValidator",
    text,
    "class that checks a topology when it is submitted",
    noJvm,
  ),
  "nimbus.assignments.service.threads": ignored(
    10,
    atLeastOne,
    "threads that send assignments to supervisors",
    "storm-lab sends assignments without threads",
  ),
  "nimbus.slots.perTopology": supported(null, nullable(atLeastOne), "how many workers a topology may have"),
  "nimbus.executors.perTopology": supported(null, nullable(atLeastOne), "how many executors a topology may have"),
  "topology.min.replication.count": supported(
    1,
    atLeastOne,
    "how many nimbuses must have a topology's code before it starts",
  ),
  "topology.max.replication.wait.time.sec": supported(
    60,
    { wants: "a number, or -1 for no limit", isValid: (value) => typeof value === "number" && value >= -1 },
    "how long a submit waits for topology.min.replication.count; -1: forever",
  ),
};
