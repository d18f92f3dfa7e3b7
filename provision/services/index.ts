/** Runs Kafka, Redis and MySQL on this machine's loopback: for one run of a topology, or as daemons of a cluster. */
export { isDaemonServing, prepareServiceDaemon, requireStartable } from "./cluster-services.ts";
export { readRecords, sendLines, summarizeTopics, type TopicRecord } from "./kafka-records.ts";
export { createTopics, isTopicName, listTopics, requireTopic } from "./kafka-topics.ts";
export { createDatabases, hasDatabase, loadSql, readSqlFiles } from "./mysql-client.ts";
export { startPrivateRedis } from "./private-redis.ts";
export { isServing } from "./probe.ts";
export { type ServiceEvent, startServices } from "./run-services.ts";
export { chooseDatabase, type SqlFile } from "./sql-text.ts";
