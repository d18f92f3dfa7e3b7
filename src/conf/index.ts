/** Reads the configuration of daemons and clients: Storm's keys, and YAML. */

export { type MappedBlob, mappedBlobs } from "./blob-map.ts";
export { classroomTimeouts, shortBlacklist } from "./classroom-pace.ts";
export type { Honoured, KeySpec, Keys } from "./key.ts";
export { knownKeys } from "./known-keys.ts";
export {
  hostNames,
  type MemoryPlace,
  type MetricsPlace,
  memoryPlace,
  metricsPlace,
  transactionalPlace,
  zooKeeperAuth,
  zooKeeperServers,
} from "./places.ts";
export { type ConfSources, parseOverrides, parseStormYaml, type ReadConf, readStormConf } from "./read-conf.ts";
export { hasSchedulerIn, schedulerFailed, schedulerFaultIn, schedulerFileOf } from "./scheduler-file.ts";
export { confWithoutSecrets, isSecretKey, withoutSecretsInside } from "./secrets.ts";
export {
  type CheckedConf,
  checkConf,
  findIgnoredKeys,
  forOwnEngine,
  guessedKey,
  type PlaceOf,
  StormConf,
} from "./storm-conf.ts";
export { belongsToTopology } from "./topology-key.ts";
export {
  editYaml,
  parseYaml,
  repeatedKeyWarnings,
  type YamlFault,
  type YamlPath,
  type YamlPlace,
  type YamlText,
  yamlText,
} from "./yaml-text.ts";
