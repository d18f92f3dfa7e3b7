/** Generates the configuration files of Kafka and its ZooKeeper. This code is pure. */
import { serverMark, serviceHost } from "../endpoint.ts";

export const kafkaConfigName = "server.properties";

/** Returns the broker's configuration. `zooKeeper` has the form `host:port,host:port`. */
export function formatKafkaConfig(port: number, zooKeeper: string): string {
  return `# storm-lab wrote this file.
broker.id=0
# storm-lab recognizes its own broker by the rack.
broker.rack=${serverMark}
listeners=PLAINTEXT://${serviceHost}:${port}
advertised.listeners=PLAINTEXT://${serviceHost}:${port}
# There is no chroot, because ZkHosts of storm-kafka looks at /brokers.
zookeeper.connect=${zooKeeper}
zookeeper.connection.timeout.ms=120000
log.dirs=data
# There is only one broker.
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
group.initial.rebalance.delay.ms=0
controlled.shutdown.enable=false
# On Windows, the broker stops when it renames an open file (KAFKA-1194). So it deletes and compacts nothing.
delete.topic.enable=false
log.retention.ms=-1
log.cleaner.enable=false
# By default, a group's offsets expire after a week, and its consumers then read everything again or skip records.
offsets.retention.minutes=${2 ** 31 - 1}
# A classroom needs little disk and few threads.
log.index.size.max.bytes=65536
num.network.threads=1
num.io.threads=2
background.threads=2
`;
}

/** Returns the zoo.cfg of a server that only Kafka and its clients use. */
export function formatZooKeeperConfig(port: number): string {
  return `tickTime=2000
dataDir=data
clientPortAddress=${serviceHost}
clientPort=${port}
maxClientCnxns=0
admin.enableServer=false
4lw.commands.whitelist=*
`;
}
