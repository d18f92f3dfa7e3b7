/** Runs Kafka, Redis and MySQL on this machine's loopback: for one run of a topology, or as daemons of a cluster. */
export { isDaemonServing, prepareServiceDaemon, requireStartable } from "./cluster-services.ts";
export { serviceRunsError } from "./errors.ts";
export type { Lines, TopicRecord } from "./kafka-records.ts";
export { createTopics, isTopicName } from "./kafka-topics.ts";
export { installMissingServers, listMissingServers } from "./missing-servers.ts";
export { createMysqlQuery, isOwnMysql, loadSql, readSqlFiles } from "./mysql-client.ts";
export { startPrivateServer } from "./private-servers.ts";
export { isListening } from "./probe.ts";
export { type ServiceEvent, startServices } from "./run-services.ts";
export { createServiceClient, type ServiceCalls, type ServiceClient } from "./service-client.ts";
export type { ServiceContents } from "./service-contents.ts";
export { chooseDatabase, formatCreateDatabase, type SqlFile } from "./sql-text.ts";
export { listUserProgramFolders } from "./user-packages.ts";
