/** Runs Kafka, Redis and MySQL on this machine's loopback: for one run of a topology, or as daemons of a cluster. */
export { readRecords, sendLines, summarizeTopics, type TopicRecord } from "./kafka-records.ts";
export { createTopics, isTopicName, listTopics, requireTopic } from "./kafka-topics.ts";
export { createDatabases, loadSql, readSqlFiles, type SqlFile } from "./mysql-client.ts";
export { allServices, getServiceAddress, type Service, serviceHost, servicePorts, serviceTitles } from "./names.ts";
export { isServing } from "./probe.ts";
export { type ServiceEvent, type ServicesContext, startServices } from "./run-services.ts";
