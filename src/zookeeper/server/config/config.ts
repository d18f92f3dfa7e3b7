/**
 * Reads zoo.cfg into a frozen object with types. Mistakes are reported at the start, with their line and a hint.
 * Source: QuorumPeerConfig of ZooKeeper 3.8, which also gives the defaults.
 */

import { defineError, exitCodes, type Property, parseProperties } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { defaultMaxBufferBytes } from "../../../platform/wire/zookeeper/index.ts";
import { databaseDefaults } from "../disk/file-database.ts";
import { defaultDigestAlgorithm } from "../requests/auth.ts";
import {
  findNearestKey,
  honouredKeys,
  keysWithoutEffect,
  prefixesWithoutEffect,
  refusedKeys,
  refusedPrefixes,
  serverKey,
  stripPrefix,
} from "./config-keys.ts";
import { ConfigReader } from "./config-reader.ts";
import { zkConfigValueError } from "./errors.ts";
import { parseServer, requireDistinctServers, type ServerSpec } from "./server-spec.ts";

export interface ZooConfig {
  /** The file's name for messages. */
  readonly source: string;
  readonly tickTimeMs: number;
  /** Null means that there is no client port, as for a voter without clients. */
  readonly clientPort: number | null;
  readonly clientAddress: string | null;
  readonly dataDir: string;
  readonly dataLogDir: string;
  /** The time in ticks for a follower to connect and sync. 0 means not set, which is invalid in an ensemble. */
  readonly initLimit: number;
  readonly syncLimit: number;
  /** The time in ticks for connecting to the leader. */
  readonly connectToLearnerMasterLimit: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** The connection limit per client address, or 0 for no limit. */
  readonly maxClientCnxns: number;
  /** The total connection limit, or 0 for no limit. */
  readonly maxCnxns: number;
  /** The voters and observers, by id. A standalone server's configuration lists at most one. */
  readonly servers: ReadonlyMap<number, ServerSpec>;
  readonly standaloneEnabled: boolean;
  readonly peerType: "participant" | "observer";
  readonly quorumListenOnAllIps: boolean;
  readonly cnxTimeoutMs: number;
  readonly minNotificationMs: number;
  readonly maxNotificationMs: number;
  readonly snapshotSizeFactor: number;
  readonly forceSnapshotSync: boolean;
  /** The allowed four-letter words, or "*". */
  readonly fourLetterWords: ReadonlySet<string>;
  readonly admin: {
    readonly enabled: boolean;
    readonly port: number;
    readonly address: string | null;
    readonly path: string;
  };
  /** The address for Prometheus. Null means that metrics are not served. */
  readonly metrics: { readonly host: string | null; readonly port: number } | null;
  readonly purge: { readonly snapRetainCount: number; readonly intervalHours: number };
  readonly snapCount: number;
  readonly snapBytes: number;
  readonly commitLogCount: number;
  readonly forceSync: boolean;
  readonly fsyncWarningMs: number;
  readonly trustEmptySnapshot: boolean;
  readonly globalOutstandingLimit: number;
  readonly maxBufferBytes: number;
  /**
   * The limits of one multiRead: its number of operations, and the size of its response, which may be much larger than
   * the request. The defaults are those of 3.9.7.
   */
  readonly multiReadOpsMax: number;
  readonly multiReadBytesMax: number;
  readonly sessionlessTimeoutMs: number;
  readonly extendedTypesEnabled: boolean;
  readonly enforceQuota: boolean;
  readonly skipAcl: boolean;
  readonly superDigest: string | null;
  readonly digestAlgorithm: string;
  readonly containerCheckMs: number;
  readonly containersPerMinute: number;
  /** Warnings to log once logging has started. */
  readonly warnings: readonly string[];
}

/** Parses zoo.cfg. `source` names the file in messages, and `windows` allows paths with drive letters. */
export function parseZooConfig(text: string, source: string, windows = false): ZooConfig {
  const values = new ConfigReader(source, parseProperties(text));
  const warnings = [...values.repeated, ...checkKeys(values)];
  const tickTimeMs = values.integer("tickTime", 3000, 1);
  const minSessionTimeoutMs = resolveSessionTimeout(values.integer("minSessionTimeout", -1, -1), 2 * tickTimeMs);
  const maxSessionTimeoutMs = resolveSessionTimeout(values.integer("maxSessionTimeout", -1, -1), 20 * tickTimeMs);
  if (minSessionTimeoutMs > maxSessionTimeoutMs) {
    throw zkConfigValueError({
      what: {
        en: `${source}: minSessionTimeout ${minSessionTimeoutMs} is greater than maxSessionTimeout ${maxSessionTimeoutMs}`,
        zh: `${source}：minSessionTimeout ${minSessionTimeoutMs} 大于 maxSessionTimeout ${maxSessionTimeoutMs}`,
      },
      why: {
        en: "no session timeout can satisfy both limits (defaults: 2 and 20 times tickTime)",
        zh: "不存在同时满足两个限制的会话超时（默认值分别是 tickTime 的 2 倍和 20 倍）",
      },
      hint: {
        en: "raise maxSessionTimeout or lower minSessionTimeout",
        zh: "调大 maxSessionTimeout，或调小 minSessionTimeout",
      },
    });
  }
  const dataDir = readFolder(values, "dataDir", windows);
  if (dataDir === null)
    throw missingKeyError(
      values,
      "dataDir",
      { en: "the folder for snapshots and myid", zh: "存放快照和 myid 的文件夹" },
      "dataDir=./zk-data",
    );
  const electionAlg = values.integer("electionAlg", 3, 0);
  if (electionAlg !== 3)
    throw values.badValueError("electionAlg", {
      en: "3, the only algorithm since ZooKeeper 3.6",
      zh: "数字 3（ZooKeeper 3.6 起唯一的算法）",
    });
  const servers = parseServers(values);
  const initLimit = values.integer("initLimit", 0, 1);
  const config: ZooConfig = {
    source,
    tickTimeMs,
    clientPort: values.string("clientPort") === null ? null : values.integer("clientPort", 0, 0, 65_535),
    clientAddress: values.string("clientPortAddress"),
    dataDir,
    dataLogDir: readFolder(values, "dataLogDir", windows) ?? dataDir,
    initLimit,
    syncLimit: values.integer("syncLimit", 0, 1),
    connectToLearnerMasterLimit: values.integer("connectToLearnerMasterLimit", 0, 0) || initLimit,
    minSessionTimeoutMs,
    maxSessionTimeoutMs,
    servers,
    standaloneEnabled: values.boolean("standaloneEnabled", true),
    ...readEnsembleConfig(values),
    ...readLimitConfig(values),
    ...readDiskConfig(values),
    ...readAccessConfig(values),
    warnings,
  };
  checkEnsemble(values, config);
  return Object.freeze(config);
}

function resolveSessionTimeout(givenMs: number, fallbackMs: number): number {
  return givenMs === -1 ? fallbackMs : givenMs;
}

function readEnsembleConfig(values: ConfigReader) {
  const peerType = values.string("peerType") ?? "participant";
  if (peerType !== "participant" && peerType !== "observer")
    throw values.badValueError("peerType", { en: "participant or observer", zh: "以下之一：participant、observer" });
  return {
    peerType,
    quorumListenOnAllIps: values.boolean("quorumListenOnAllIPs", false),
    cnxTimeoutMs: values.integer("cnxTimeout", 5000, 1),
    minNotificationMs: values.integer("fastleader.minNotificationInterval", 200, 1),
    maxNotificationMs: values.integer("fastleader.maxNotificationInterval", 60_000, 1),
    snapshotSizeFactor: values.decimal("snapshotSizeFactor", 0.33),
    forceSnapshotSync: values.boolean("forceSnapshotSync", false),
  } as const;
}

function readLimitConfig(values: ConfigReader) {
  return {
    maxClientCnxns: values.integer("maxClientCnxns", 60, 0),
    maxCnxns: values.integer("maxCnxns", 0, 0),
    globalOutstandingLimit: values.integer("globalOutstandingLimit", 1000, 1),
    maxBufferBytes: values.integer("jute.maxbuffer", defaultMaxBufferBytes, 1024, 64 * 1024 * 1024),
    multiReadOpsMax: values.integer("multiRead.maxOps", 1000, 1),
    multiReadBytesMax: values.integer("multiRead.maxResponseBytes", 64 * 1024 * 1024, 1),
    sessionlessTimeoutMs: values.integer("nio.sessionlessCnxnTimeout", 10_000, 1),
    containerCheckMs: values.integer("znode.container.checkIntervalMs", 60_000, 1),
    containersPerMinute: values.integer("znode.container.maxPerMinute", 10_000, 1),
    enforceQuota: values.boolean("enforceQuota", false),
  } as const;
}

function readDiskConfig(values: ConfigReader) {
  const snapSizeLimitKb = values.integer("snapSizeLimitInKb", databaseDefaults.snapBytes / 1024, -1);
  return {
    purge: {
      // Keep at least three snapshots, as ZooKeeper does.
      snapRetainCount: Math.max(3, values.integer("autopurge.snapRetainCount", 3, 0)),
      intervalHours: values.integer("autopurge.purgeInterval", 0, 0),
    },
    snapCount: Math.max(2, values.integer("snapCount", databaseDefaults.snapCount, 1)),
    snapBytes: snapSizeLimitKb * 1024,
    // ZooKeeper enforces the same minimum.
    commitLogCount: Math.max(500, values.integer("commitLogCount", databaseDefaults.commitLogCount, 0, 1_000_000)),
    forceSync: values.boolean("forceSync", true),
    fsyncWarningMs: values.integer("fsync.warningthresholdms", databaseDefaults.fsyncWarningMs, 0),
    trustEmptySnapshot: values.boolean("snapshot.trust.empty", false),
    extendedTypesEnabled: values.boolean("extendedTypesEnabled", false),
  } as const;
}

function readAccessConfig(values: ConfigReader) {
  const words = (values.string("4lw.commands.whitelist") ?? "srvr").split(",").map((word) => word.trim());
  return {
    fourLetterWords: new Set(words.filter((word) => word !== "")),
    admin: {
      // ZooKeeper opens port 8080 by default, where Storm's UI listens. Here the port is opened only on request.
      enabled: values.boolean("admin.enableServer", false),
      port: values.integer("admin.serverPort", 8080, 0, 65_535),
      address: values.string("admin.serverAddress"),
      path: values.string("admin.commandURL") ?? "/commands",
    },
    metrics: readMetricsConfig(values),
    skipAcl: values.boolean("skipACL", false),
    superDigest: values.string("DigestAuthenticationProvider.superDigest"),
    digestAlgorithm: values.string("DigestAuthenticationProvider.digestAlg") ?? defaultDigestAlgorithm,
  } as const;
}

const metricsPackage = "org.apache.zookeeper.metrics";
/** This provider has the same metrics as mntr and the admin server. */
const defaultProvider = `${metricsPackage}.impl.DefaultMetricsProvider`;
const prometheusProvider = `${metricsPackage}.prometheus.PrometheusMetricsProvider`;

function readMetricsConfig(values: ConfigReader): ZooConfig["metrics"] {
  const provider = values.string("metricsProvider.className") ?? defaultProvider;
  if (provider !== defaultProvider && provider !== prometheusProvider)
    throw values.badValueError("metricsProvider.className", {
      en: `${prometheusProvider} or ${defaultProvider}`,
      zh: `以下之一：${prometheusProvider}、${defaultProvider}`,
    });
  const port = values.integer("metricsProvider.httpPort", 7000, 0, 65_535);
  const host = values.string("metricsProvider.httpHost") ?? "0.0.0.0";
  return provider === defaultProvider ? null : { host: host === "0.0.0.0" ? null : host, port };
}

/** Throws for refused and unknown keys. Returns warnings to log. */
function checkKeys(values: ConfigReader): string[] {
  const warnings: string[] = [];
  for (const [key, property] of values.keys()) {
    if (honouredKeys.includes(key) || serverKey.test(key)) continue;
    const idle = keysWithoutEffect[key] ?? findReasonByPrefix(prefixesWithoutEffect, key);
    if (idle !== null) {
      warnings.push(`${key}=${property.value} has no effect: ${idle}`);
      continue;
    }
    const reason = findReasonByPrefix(refusedPrefixes, key);
    const refusal = refusedKeys[key] ?? (reason === null ? null : { unless: null, reason });
    if (refusal === null) throw unknownKeyError(values.source, property);
    if (property.value.trim().toLowerCase() === refusal.unless) continue;
    throw zkConfigRefusedError({
      source: values.source,
      line: property.line,
      key,
      value: property.value,
      reason: refusal.reason,
      unless: refusal.unless,
    });
  }
  return warnings;
}

function findReasonByPrefix<Reason>(
  reasons: readonly (readonly [prefix: string, reason: Reason])[],
  key: string,
): Reason | null {
  return reasons.find(([prefix]) => key.startsWith(prefix))?.[1] ?? null;
}

const unknownKeyError = defineError({
  code: "SL-ZK-CONFIG-UNKNOWN",
  meaning: {
    en: "zoo.cfg has an unknown key, which ZooKeeper would silently ignore.",
    zh: "zoo.cfg 里有未知的配置项；ZooKeeper 会直接忽略它，不给任何提示。",
  },
  hint: { en: "Correct the spelling or remove the line.", zh: "请更正拼写，或删除该行。" },
  exitCode: exitCodes.preflight,
  describe: (source: string, property: Property) => {
    const near = findNearestKey(stripPrefix(property.key));
    return {
      what: {
        en: `${source}, line ${property.line}: "${property.key}" is not a ZooKeeper configuration key`,
        zh: `${source} 第 ${property.line} 行：“${property.key}”不是 ZooKeeper 的配置项`,
      },
      why: { en: "ZooKeeper would silently ignore it", zh: "ZooKeeper 会直接忽略该配置项，不给出任何警告" },
      hint:
        near === null
          ? { en: "remove the line", zh: "请删除该行" }
          : { en: `did you mean ${near}? Correct or remove the line`, zh: `是否应为 ${near}？请更正或删除该行` },
    };
  },
});

const missingKeyError = defineError({
  code: "SL-ZK-CONFIG-MISSING",
  meaning: {
    en: "A required key is missing from zoo.cfg.",
    zh: "zoo.cfg 里缺少服务器必需的配置项。",
  },
  hint: { en: "Add the line shown in the error message.", zh: "加上错误信息里显示的那一行。" },
  exitCode: exitCodes.preflight,
  describe: (values: ConfigReader, key: string, what: Text, example: string) => ({
    what: { en: `${values.source}: ${key} is not set`, zh: `${values.source}：未设置 ${key}` },
    why: { en: `this key specifies ${what.en}`, zh: `该配置项用于指定${what.zh}` },
    hint: { en: `add a line such as ${example}`, zh: `请添加一行配置，例如 ${example}` },
  }),
});

/**
 * Reads a folder's path. On other systems than Windows, it rejects a Windows path with single or doubled backslashes.
 */
function readFolder(values: ConfigReader, key: string, windows: boolean): string | null {
  const path = values.string(key);
  if (path === null) return null;
  if (!windows && (/^[A-Za-z]:/.test(path) || path.includes("\\"))) {
    throw zkConfigWindowsPathError(values.source, key, path);
  }
  return path.length > 1 ? path.replace(/\/+$/, "") : path;
}

function parseServers(values: ConfigReader): ReadonlyMap<number, ServerSpec> {
  const servers = new Map<number, ServerSpec>();
  for (const [key, property] of values.keys()) {
    const match = serverKey.exec(key);
    if (match === null) continue;
    const spec = parseServer(values.source, property, Number(match[1]));
    servers.set(spec.id, spec);
  }
  requireDistinctServers(values.source, [...servers.values()]);
  return new Map([...servers].sort(([a], [b]) => a - b));
}

/** Returns whether this configuration is an ensemble. A single server counts only with standaloneEnabled=false. */
export function isEnsemble(config: ZooConfig): boolean {
  return config.servers.size > 1 || (config.servers.size === 1 && !config.standaloneEnabled);
}

function checkEnsemble(values: ConfigReader, config: ZooConfig): void {
  if (!isEnsemble(config)) {
    const own = [...config.servers.values()][0]?.client ?? null;
    if (config.clientPort === null && own === null) {
      throw missingKeyError(
        values,
        "clientPort",
        { en: "the port that clients connect to", zh: "客户端连接的端口" },
        "clientPort=2181",
      );
    }
    return;
  }
  if (config.initLimit === 0)
    throw missingKeyError(
      values,
      "initLimit",
      {
        en: "the number of ticks allowed for a follower to connect and synchronize",
        zh: "允许 follower 用多少个 tick 来连接和同步",
      },
      "initLimit=10",
    );
  if (config.syncLimit === 0)
    throw missingKeyError(
      values,
      "syncLimit",
      { en: "the number of ticks that a follower may lag behind", zh: "允许 follower 落后多少个 tick" },
      "syncLimit=5",
    );
  const voters = [...config.servers.values()].filter((server) => server.type === "participant");
  if (voters.length === 0) {
    throw zkConfigValueError({
      what: {
        en: `${values.source}: every server line ends in :observer`,
        zh: `${values.source}：每个 server 行都以 :observer 结尾`,
      },
      why: {
        en: "observers do not vote, so no leader could ever be elected",
        zh: "observer 不投票，所以永远选不出 leader",
      },
      hint: { en: "remove :observer from at least one of them", zh: "至少从其中一行去掉 :observer" },
    });
  }
}

const zkConfigRefusedError = defineError({
  code: "SL-ZK-CONFIG-REFUSED",
  meaning: {
    en: "A key in zoo.cfg enables a feature that this server does not support, such as encryption.",
    zh: "zoo.cfg 的某个配置项启用了这个服务器不支持的功能，例如加密。",
  },
  hint: {
    en: "Remove the line, or use Apache ZooKeeper if you need the feature.",
    zh: "请删除该行；如果确实需要该功能，请改用 Apache ZooKeeper。",
  },
  exitCode: exitCodes.preflight,
  describe: ({
    source,
    line,
    key,
    value,
    reason,
    unless,
  }: {
    source: string;
    line: number;
    key: string;
    value: string;
    reason: Text;
    unless: string | null;
  }) => ({
    what: {
      en: `${source}, line ${line}: ${key}=${value} is not supported`,
      zh: `${source} 第 ${line} 行：不支持 ${key}=${value}`,
    },
    why: reason,
    hint:
      unless === null
        ? {
            en: "remove the line, or use Apache ZooKeeper if you need this feature",
            zh: "请删除该行，或改用 Apache ZooKeeper",
          }
        : { en: `set ${key}=${unless} or remove the line`, zh: `请设置 ${key}=${unless}，或删除该行` },
  }),
});

const zkConfigWindowsPathError = defineError({
  code: "SL-ZK-CONFIG-WINDOWS-PATH",
  meaning: {
    en: "A folder in zoo.cfg is a Windows path, but the server is not running on Windows.",
    zh: "zoo.cfg 里的文件夹是 Windows 路径，而服务器不在 Windows 上运行。",
  },
  hint: { en: "Use a path that is valid on this machine.", zh: "请改用本机上有效的路径。" },
  exitCode: exitCodes.preflight,
  describe: (source: string, key: string, path: string) => ({
    what: {
      en: `${source}: ${key}=${path} is a Windows path, but this machine is not running Windows`,
      zh: `${source}：${key}=${path} 是 Windows 路径，而本机不是 Windows`,
    },
    why: {
      en: "the file was written for Windows, as in many tutorials; on this machine the path would be treated as an ordinary folder name",
      zh: "该文件是为 Windows 编写的（很多教程如此）；在本机上，该路径会被当作普通的文件夹名",
    },
    hint: {
      en: `use a path that is valid on this machine, such as ${key}=./zk-data`,
      zh: `请改用本机上有效的路径，例如 ${key}=./zk-data`,
    },
  }),
});
