/**
 * Lists every key of zoo.cfg that ZooKeeper 3.8 documents, and what this server does with it: it honours the key,
 * accepts it without effect, or refuses it; the last two with a reason. Any other key is refused as a mistake,
 * with the nearest known key. Source: QuorumPeerConfig.parseProperties and the administrator's guide of ZooKeeper 3.8.
 */

import { findNearest } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";

/** The supported keys, without the optional prefix `zookeeper.`. */
export const honouredKeys: readonly string[] = [
  "4lw.commands.whitelist",
  "DigestAuthenticationProvider.digestAlg",
  "DigestAuthenticationProvider.superDigest",
  "admin.commandURL",
  "admin.enableServer",
  "admin.serverAddress",
  "admin.serverPort",
  "autopurge.purgeInterval",
  "autopurge.snapRetainCount",
  "clientPort",
  "clientPortAddress",
  "cnxTimeout",
  "commitLogCount",
  "connectToLearnerMasterLimit",
  "dataDir",
  "dataLogDir",
  "electionAlg",
  "enforceQuota",
  "extendedTypesEnabled",
  "fastleader.maxNotificationInterval",
  "fastleader.minNotificationInterval",
  "forceSnapshotSync",
  "forceSync",
  "fsync.warningthresholdms",
  "globalOutstandingLimit",
  "initLimit",
  "jute.maxbuffer",
  "maxClientCnxns",
  "maxCnxns",
  "maxSessionTimeout",
  "metricsProvider.className",
  "metricsProvider.httpHost",
  "metricsProvider.httpPort",
  "minSessionTimeout",
  "multiRead.maxOps",
  "multiRead.maxResponseBytes",
  "nio.sessionlessCnxnTimeout",
  "peerType",
  "quorumListenOnAllIPs",
  "skipACL",
  "snapCount",
  "snapSizeLimitInKb",
  "snapshot.trust.empty",
  "snapshotSizeFactor",
  "standaloneEnabled",
  "syncLimit",
  "tickTime",
  "znode.container.checkIntervalMs",
  "znode.container.maxPerMinute",
];

/** These keys are accepted, but their values change nothing. */
export const keysWithoutEffect: Readonly<Record<string, string>> = {
  "admin.httpVersion": "the admin server always uses HTTP/1.1",
  "admin.rateLimiterIntervalInMS": "the admin server has no snapshot or restore command",
  "admin.idleTimeout": "the admin server has a fixed limit for idle connections",
  advancedFlowControlEnabled: "the server always stops reading from a client that does not read its responses",
  bitHashCacheSize: "the server has only one watch manager",
  clientPortListenBacklog: "the server uses the operating system's default backlog",
  clientTcpKeepAlive: "the server detects dead connections by their session timeout",
  "closeSessionTxn.enabled": "closing a session always lists its ephemeral nodes",
  "datadir.autocreate": "the server always creates missing folders, which is the default",
  "digest.enabled": "the server does not write digests to its log; other servers can still read the log",
  electionPortBindRetry: "the server always tries the election port three times, which is the default",
  enableEagerACLCheck: "the server checks the ACL when it creates the transaction, which is the default",
  "fastleader.maxTimeout": "ZooKeeper 3.8 does not document this key",
  "fips-mode": "this server does not encrypt connections",
  flushDelay: "the server writes pending requests to disk immediately",
  "follower.skipLearnerRequestToNextProcessor": "this server has no such queue",
  forward_learner_requests_to_commit_processor_disabled: "this server has no such queue",
  intBufferStartingSizeBytes: "buffers grow as needed",
  "jute.maxbuffer.extrasize": "a field can always be up to twice jute.maxbuffer bytes",
  largeRequestMaxBytes: "the server limits the pending bytes per connection instead",
  largeRequestThreshold: "the server limits the pending bytes per connection instead",
  "leader.ackLoggingFrequency": "the server does not log individual acknowledgements",
  "leader.closeSocketAsync": "the server always closes connections without waiting",
  "leader.maxConcurrentDiffSyncs": "the server does not limit how many learners it synchronizes concurrently",
  "leader.maxConcurrentSnapSyncs": "the server does not limit how many learners it synchronizes concurrently",
  "leader.maxTimeToWaitForEpoch": "initLimit limits the wait, which is the default",
  leaderConnectDelayDuringRetryMs: "a learner always retries after 100 ms, which is the default",
  leaderServes: "the leader always serves clients, which is the default",
  "learner.asyncSending": "the server always sends without waiting",
  "learner.closeSocketAsync": "the server always closes connections without waiting",
  maxBatchSize: "the server writes all pending requests together",
  maxConcurrentDiffSyncs: "the server does not limit how many learners it synchronizes concurrently",
  maxConcurrentSnapSyncs: "the server does not limit how many learners it synchronizes concurrently",
  maxGetChildrenResponseCacheSize: "the server does not cache responses",
  maxInProcessingDeadWatchers: "the server has only one watch manager",
  maxResponseCacheSize: "the server does not cache responses",
  maxTimeToWaitForEpoch: "initLimit limits the wait, which is the default",
  maxWriteQueuePollTime: "the server writes pending requests to disk immediately",
  "metricsProvider.exportJvmInfo": "the server has no JVM; it always reports the memory and CPU of its process",
  "metricsProvider.maxQueueSize": "the server has no queue for metrics",
  "metricsProvider.numWorkerThreads": "the server has no queue for metrics",
  "metricsProvider.workerShutdownTimeoutMs": "the server has no queue for metrics",
  "multiAddress.reachabilityCheckEnabled": "a server can have only one address",
  "multiAddress.reachabilityCheckTimeoutMs": "a server can have only one address",
  "outstandingHandshake.limit": "this server does not encrypt connections",
  "observer.election.DelayMs": "an observer looks for the leader immediately, without an election",
  "observer.reconnectDelayMs": "an observer always looks for the leader again immediately, which is the default",
  "observer.syncEnabled": "observers always write a log",
  "observerMaster.sizeLimit": "observers can follow only the leader",
  preAllocSize: "log files grow as they are written",
  "quorum.cnxn.threads.size": "one thread serves all connections",
  quorumCnxnTimeoutMs: "election connections have no timeout",
  "readonlymode.enabled": "a server without a quorum never serves clients",
  serverCnxnFactory: "the server has only one kind of client connection",
  "serializeLastProcessedZxid.enabled": "the name of a snapshot always contains its last zxid",
  "snapshot.compression.method": "the server writes uncompressed snapshots but can read compressed ones",
  syncEnabled: "observers always write a log",
  tcpKeepAlive: "the server detects dead connections by their session timeout",
  throttledOpWaitTime: "the server does not throttle requests by their age",
  throttled_op_wait_time: "the server does not throttle requests by their age",
  txnLogSizeLimitInKb: "a new log file is started only at a snapshot",
  version: "the ensemble cannot be reconfigured at run time",
  watchManagerName: "the server has only one watch manager",
  "znode.container.maxNeverUsedIntervalMs":
    "the server keeps containers that have never had a child, which is the default",
};

/** Keys with these prefixes are accepted without effect. */
export const prefixesWithoutEffect: readonly (readonly [prefix: string, why: string])[] = [
  ["commitProcessor.", "one thread serves all requests"],
  ["connection_throttle_", "only maxCnxns and maxClientCnxns limit connections"],
  ["connectionDecreaseRatio", "only maxCnxns and maxClientCnxns limit connections"],
  ["connectionDrop", "only maxCnxns and maxClientCnxns limit connections"],
  ["connectionFreezeTime", "only maxCnxns and maxClientCnxns limit connections"],
  ["connectionMaxTokens", "only maxCnxns and maxClientCnxns limit connections"],
  ["connectionToken", "only maxCnxns and maxClientCnxns limit connections"],
  ["jmx.", "the server has no JVM"],
  ["messageTracker.", "the server does not keep the last packets of a learner"],
  ["netty.", "the server has only one kind of client connection"],
  ["nio.", "one thread serves all connections"],
  ["pathStats.", "the server does not count requests by path"],
  ["requestStale", "only globalOutstandingLimit limits requests"],
  ["requestThrottle", "only globalOutstandingLimit limits requests"],
  ["request_", "only globalOutstandingLimit limits requests"],
  ["watcherClean", "the server removes the watches of a closed connection immediately"],
];

const fewSchemes = {
  en: "this server supports only the world, auth, digest and ip schemes",
  zh: "该服务器只支持 world、auth、digest 和 ip 这几种 scheme",
};
const noEncryption = { en: "this server does not encrypt connections", zh: "该服务器不支持加密连接" };
const noSasl = { en: "this server does not support SASL", zh: "该服务器不支持 SASL" };
const noAuditLog = { en: "this server does not write an audit log", zh: "该服务器不记录审计日志" };
const noReconfig = {
  en: "the servers are listed in zoo.cfg, and the ensemble cannot be reconfigured at run time",
  zh: "服务器都列在 zoo.cfg 里；ensemble 不能在运行时重新配置",
};
const globalSessions = { en: "this server supports only global sessions", zh: "该服务器只支持全局会话" };
const noQuorumAuth = { en: "servers cannot authenticate each other", zh: "服务器之间不能互相认证" };
const noRequiredAuth = { en: "this server cannot require authentication", zh: "该服务器不支持强制认证" };
const majorityOnly = { en: "this server supports only majority quorums", zh: "该服务器只支持过半的 quorum" };

/** These keys are refused unless they have the given value. */
export const refusedKeys: Readonly<Record<string, { readonly unless: string | null; readonly reason: Text }>> = {
  "DigestAuthenticationProvider.enabled": {
    unless: "true",
    reason: fewSchemes,
  },
  "admin.forceHttps": { unless: "false", reason: noEncryption },
  "admin.needClientAuth": { unless: "false", reason: noEncryption },
  "admin.restore.enabled": {
    unless: "false",
    reason: { en: "the admin server has no restore command", zh: "管理服务器没有 restore 命令" },
  },
  "admin.snapshot.enabled": {
    unless: "false",
    reason: { en: "the admin server has no snapshot command", zh: "管理服务器没有 snapshot 命令" },
  },
  "admin.portUnification": { unless: "false", reason: noEncryption },
  allowSaslFailedClients: { unless: "false", reason: noSasl },
  "audit.enable": { unless: "false", reason: noAuditLog },
  "audit.impl.class": { unless: null, reason: noAuditLog },
  authProvider: { unless: null, reason: fewSchemes },
  "db.autocreate": {
    unless: "true",
    reason: { en: "a server without data can always join", zh: "没有数据的服务器总是可以加入" },
  },
  "IPAuthenticationProvider.usexforwardedfor": {
    unless: "false",
    reason: { en: "the ip scheme always uses the address of the connection", zh: "ip scheme 始终使用连接的来源地址" },
  },
  dynamicConfigFile: {
    unless: null,
    reason: noReconfig,
  },
  emulate353TTLNodes: {
    unless: "false",
    reason: {
      en: "this server supports only the TTL nodes of ZooKeeper 3.5.4 and later",
      zh: "该服务器只支持 ZooKeeper 3.5.4 及更高版本的 TTL 节点",
    },
  },
  ensembleAuthName: { unless: null, reason: fewSchemes },
  localSessionsEnabled: { unless: "false", reason: globalSessions },
  localSessionsUpgradingEnabled: { unless: "false", reason: globalSessions },
  "multiAddress.enabled": {
    unless: "false",
    reason: { en: "a server can have only one address", zh: "一个服务器只能有一个地址" },
  },
  observerMasterPort: {
    unless: "0",
    reason: { en: "observers can follow only the leader", zh: "observer 只能跟随 leader" },
  },
  portUnification: { unless: "false", reason: noEncryption },
  "quorum.auth.enableSasl": { unless: "false", reason: noQuorumAuth },
  "client.certReload": { unless: "false", reason: noEncryption },
  "client.portUnification": { unless: "false", reason: noEncryption },
  reconfigEnabled: {
    unless: "false",
    reason: noReconfig,
  },
  secureClientPort: { unless: null, reason: noEncryption },
  secureClientPortAddress: { unless: null, reason: noEncryption },
  sslQuorum: { unless: "false", reason: noEncryption },
  sslQuorumReloadCertFiles: { unless: "false", reason: noEncryption },
  enforceAuthEnabled: { unless: "false", reason: noRequiredAuth },
  "enforce.auth.enabled": { unless: "false", reason: noRequiredAuth },
  "enforce.auth.schemes": { unless: null, reason: noRequiredAuth },
  sessionRequireClientSASLAuth: { unless: "false", reason: noSasl },
  superUser: { unless: null, reason: noEncryption },
  letAnySaslUserDoX: { unless: null, reason: noSasl },
  oraclePath: { unless: null, reason: majorityOnly },
};

/** Keys with these prefixes are refused. */
export const refusedPrefixes: readonly (readonly [prefix: string, reason: Text])[] = [
  ["ssl.", noEncryption],
  ["quorum.auth.", noQuorumAuth],
  ["authProvider.", fewSchemes],
  ["X509AuthenticationProvider.", noEncryption],
  ["SASLAuthenticationProvider.", noSasl],
  ["sasl.", noSasl],
  ["kerberos.", noSasl],
  ["security.", noSasl],
  ["group.", majorityOnly],
  ["weight.", majorityOnly],
];

/** The keys that list the ensemble's servers. */
export const serverKey = /^server\.(\d+)$/;

export function stripPrefix(key: string): string {
  return key.startsWith("zookeeper.") ? key.slice("zookeeper.".length) : key;
}

/** Returns the known key that was probably meant. */
export function findNearestKey(key: string): string | null {
  const known = [...honouredKeys, ...Object.keys(keysWithoutEffect), ...Object.keys(refusedKeys)];
  return findNearest(key, known, Math.max(2, Math.floor(key.length / 3)));
}
