/** The keys `storm.*`, which all daemons share. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */
import {
  atLeastOne,
  boolean,
  count,
  ignored,
  type Keys,
  nullable,
  oneOf,
  port,
  positive,
  secret,
  supported,
  text,
  texts,
  unsupported,
  userAndPassword,
} from "../key.ts";

const noJvm = "storm-lab loads no Java classes";
const openCluster = "storm-lab does not check users and permissions; Apache Storm can";

export const stormKeys: Keys = {
  "storm.zookeeper.servers": supported(
    ["localhost"],
    texts,
    "hosts of the ZooKeeper servers; write `host:port` if the ports differ",
  ),
  "storm.zookeeper.port": supported(2181, port, "client port of the ZooKeeper servers"),
  "storm.zookeeper.root": supported("/storm", text, "znode below which Storm keeps its data"),
  "storm.zookeeper.session.timeout": supported(
    20_000,
    positive,
    "ZooKeeper ends the session of a daemon that is silent for this many ms",
  ),
  "storm.zookeeper.connection.timeout": supported(
    15_000,
    positive,
    "how many ms a request waits for a connection to ZooKeeper",
  ),
  "storm.zookeeper.retry.times": ignored(
    5,
    count,
    "how often a request to ZooKeeper is repeated",
    "requests wait for a connection instead, up to storm.zookeeper.connection.timeout",
  ),
  "storm.zookeeper.retry.interval": ignored(
    1000,
    count,
    "ms until a request is repeated",
    "see storm.zookeeper.retry.times",
  ),
  "storm.zookeeper.retry.intervalceiling.millis": ignored(
    30_000,
    count,
    "longest time until a request is repeated, in ms",
    "see storm.zookeeper.retry.times",
  ),
  "storm.zookeeper.auth.scheme": supported(
    null,
    nullable(oneOf("digest")),
    "digest: daemons log in to ZooKeeper with a password, and only they can change Storm's data there",
  ),
  "storm.zookeeper.auth.payload": secret(
    supported(null, nullable(userAndPassword), "user:password with which daemons log in to ZooKeeper"),
  ),
  "storm.local.dir": supported(
    "storm-local",
    text,
    "folder for a daemon's state, code and blobs; relative to its working folder",
  ),
  "storm.log.dir": supported(
    "logs",
    text,
    "folder for the logs of daemons and workers; relative to the working folder",
  ),
  "storm.local.hostname": supported(
    null,
    nullable(text),
    "name by which other machines reach this one; null: its host name",
  ),
  "storm.cluster.mode": unsupported(
    "distributed",
    oneOf("distributed", "local"),
    "distributed: a cluster; local: one process",
    "use storm-lab local to run a topology in one process",
  ),
  "storm.thrift.transport": unsupported(
    "org.apache.storm.security.auth.SimpleTransportPlugin",
    text,
    "class that makes Thrift connections",
    openCluster,
  ),
  "storm.thrift.socket.timeout.ms": supported(
    600_000,
    positive,
    "how many ms a client waits for an answer from nimbus",
  ),
  "storm.principal.tolocal": ignored(
    "org.apache.storm.security.auth.DefaultPrincipalToLocal",
    text,
    "class that finds the user of a principal",
    openCluster,
  ),
  "storm.group.mapping.service": ignored(
    "org.apache.storm.security.auth.ShellBasedGroupsMapping",
    text,
    "class that finds the groups of a user",
    openCluster,
  ),
  "storm.nimbus.retry.times": supported(5, count, "how often a client tries again to reach nimbus"),
  "storm.nimbus.retry.interval.millis": supported(
    2000,
    count,
    "ms until the first new try; the time doubles with each try",
  ),
  "storm.nimbus.retry.intervalceiling.millis": supported(60_000, count, "longest time between two tries, in ms"),
  "storm.health.check.dir": supported(
    "healthchecks",
    text,
    "folder with scripts that check the health of the node; relative to the working folder",
  ),
  "storm.health.check.timeout.ms": supported(5000, positive, "how many ms a health check may take"),
  "storm.messaging.transport": ignored(
    "org.apache.storm.messaging.netty.Context",
    text,
    "class that sends tuples between workers",
    "storm-lab's workers use ZeroMQ",
  ),
  "storm.messaging.netty.buffer_size": ignored(
    5_242_880,
    count,
    "bytes of Netty's buffers",
    "storm-lab's workers use ZeroMQ",
  ),
  "storm.messaging.netty.transfer.batch.size": ignored(
    262_144,
    count,
    "bytes that Netty sends at once",
    "storm-lab's workers use ZeroMQ",
  ),
  "storm.messaging.netty.buffer.high.watermark": ignored(
    16_777_216,
    count,
    "a worker stops sending when this many bytes wait",
    "storm-lab's workers stop at 2 MiB",
  ),
  "storm.messaging.netty.buffer.low.watermark": ignored(
    8_388_608,
    count,
    "it sends again when only this many bytes wait",
    "storm-lab's workers send again at 1 MiB",
  ),
  "storm.exhibitor.port": ignored(8080, port, "port of Exhibitor", "storm-lab connects to ZooKeeper directly"),
  "transactional.zookeeper.root": supported(
    "/transactional",
    text,
    "znode below which Trident keeps the state of its batches",
  ),
  "transactional.zookeeper.servers": supported(
    null,
    nullable(texts),
    "ZooKeeper servers for Trident; null: storm.zookeeper.servers",
  ),
  "transactional.zookeeper.port": supported(
    null,
    nullable(port),
    "client port of these servers; null: storm.zookeeper.port",
  ),
  "dev.zookeeper.path": ignored(
    "/tmp/dev-storm-zookeeper",
    text,
    "data folder of storm dev-zookeeper",
    "name the folder with storm-lab zookeeper ensemble --dir",
  ),
  "num.stat.buckets": supported(20, atLeastOne, "parts into which each time window of the statistics is divided"),
  "java.library.path": ignored(
    "/usr/local/lib:/opt/local/lib:/usr/lib:/usr/lib64",
    text,
    "folders with native libraries",
    noJvm,
  ),
  "storm.codedistributor.class": ignored(
    "org.apache.storm.codedistributor.LocalFileSystemCodeDistributor",
    text,
    "class that copies code between nimbuses",
    noJvm,
  ),
  "storm.daemon.metrics.reporter.plugins": ignored(
    ["org.apache.storm.daemon.metrics.reporters.JmxPreparableReporter"],
    { wants: "a list", isValid: Array.isArray },
    "classes that report the metrics of daemons",
    noJvm,
  ),
  "storm.meta.serialization.delegate": unsupported(
    "org.apache.storm.serialization.GzipThriftSerializationDelegate",
    text,
    "class that serializes znodes and blobs",
    "storm-lab's daemons write only this format",
  ),
  "storm.disable.symlinks": ignored(
    false,
    boolean,
    "true: workers get no symbolic links to blobs",
    "workers of Java topologies always get links, and the others need none",
  ),
};
