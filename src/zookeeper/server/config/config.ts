/**
 * Reads zoo.cfg into a frozen object with types. Mistakes are reported at the start, with their line and a hint. Source: QuorumPeerConfig
 * of ZooKeeper 3.8, which also gives the defaults.
 */
import { type Property, parseProperties } from "../../../platform/base/index.ts";
import { defaultMaxBufferBytes } from "../../../platform/wire/zookeeper/index.ts";
import { databaseDefaults } from "../disk/file-database.ts";
import { configError } from "../errors.ts";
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
import { parseServer, requireDistinctServers, type ServerSpec } from "./server-spec.ts";

export interface ZooConfig {
  /** The file's name for messages. */
  readonly source: string;
  readonly tickTimeMs: number;
  /** Null: there is no client port, as for a voter without clients. */
  readonly clientPort: number | null;
  readonly clientAddress: string | null;
  readonly dataDir: string;
  readonly dataLogDir: string;
  /** In ticks. 0: not set, which an ensemble refuses. */
  readonly initLimit: number;
  readonly syncLimit: number;
  /** In ticks. */
  readonly connectToLearnerMasterLimit: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** The limit for each client address; 0: none. */
  readonly maxClientCnxns: number;
  /** The limit for all clients together; 0: none. */
  readonly maxCnxns: number;
  /** Voters and observers by id. A standalone server has none, or a single one without `standaloneEnabled=false`. */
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
  /** The address for Prometheus. Null: metrics are not served. */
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
   * The most operations of one multiRead, and the most bytes of its answer, which may be much longer than the request. The defaults are
   * those of 3.9.7.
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
  /** Texts to log when the log is open. */
  readonly warnings: readonly string[];
}

/** Reads values by their keys without the prefix, and throws for wrong ones. */
class ConfigReader {
  readonly source: string;
  readonly #byKey = new Map<string, Property>();
  /** Start scripts append lines, so a key may be set twice. The last line counts, as in ZooKeeper. */
  readonly repeated: string[] = [];

  constructor(source: string, properties: readonly Property[]) {
    this.source = source;
    for (const property of properties) {
      const key = stripPrefix(property.key);
      const before = this.#byKey.get(key);
      if (before !== undefined && before.value !== property.value) {
        this.repeated.push(
          `${source}: ${key} is set to "${before.value}" in line ${before.line} and to "${property.value}" in line ` +
            `${property.line}; the last one counts`,
        );
      }
      this.#byKey.set(key, property);
    }
  }

  keys(): Iterable<readonly [string, Property]> {
    return this.#byKey;
  }

  string(key: string): string | null {
    const value = this.#byKey.get(key)?.value.trim();
    return value === undefined || value === "" ? null : value;
  }

  badValueError(key: string, expected: string): Error {
    const property = this.#byKey.get(key);
    return configError(
      "SL-ZK-CONFIG-VALUE",
      `${this.source}, line ${property?.line ?? 0}: ${key}=${property?.value ?? ""} is not ${expected}`,
      "this key needs another kind of value",
      `write ${key}= followed by ${expected}`,
    );
  }

  integer(key: string, fallback: number, min: number, max = 2 ** 31 - 1): number {
    const text = this.string(key);
    if (text === null) return fallback;
    const value = Number(text);
    if (!/^-?\d+$/.test(text) || value < min || value > max)
      throw this.badValueError(key, `a whole number from ${min} to ${max}`);
    return value;
  }

  decimal(key: string, fallback: number): number {
    const text = this.string(key);
    if (text === null) return fallback;
    if (!/^-?\d+(\.\d+)?$/.test(text)) throw this.badValueError(key, "a number");
    return Number(text);
  }

  boolean(key: string, fallback: boolean): boolean {
    const text = this.string(key)?.toLowerCase();
    if (text === undefined) return fallback;
    if (text === "true" || text === "yes") return true;
    if (text === "false" || text === "no") return false;
    throw this.badValueError(key, "true or false");
  }
}

/** `source`: the file's name for messages. `windows`: true when this machine has drive letters. */
export function parseZooConfig(text: string, source: string, windows = false): ZooConfig {
  const values = new ConfigReader(source, parseProperties(text));
  const warnings = [...values.repeated, ...checkKeys(values)];
  const tickTimeMs = values.integer("tickTime", 3000, 1);
  const minSessionTimeoutMs = resolveSessionTimeout(values.integer("minSessionTimeout", -1, -1), 2 * tickTimeMs);
  const maxSessionTimeoutMs = resolveSessionTimeout(values.integer("maxSessionTimeout", -1, -1), 20 * tickTimeMs);
  if (minSessionTimeoutMs > maxSessionTimeoutMs) {
    throw configError(
      "SL-ZK-CONFIG-VALUE",
      `${source}: minSessionTimeout ${minSessionTimeoutMs} is above maxSessionTimeout ${maxSessionTimeoutMs}`,
      "no session timeout fits between them (defaults: 2 and 20 times tickTime)",
      "raise maxSessionTimeout or lower minSessionTimeout",
    );
  }
  const dataDir = readFolder(values, "dataDir", windows);
  if (dataDir === null)
    throw missingKeyError(values, "dataDir", "the folder of snapshots and myid", "dataDir=./zk-data");
  const electionAlg = values.integer("electionAlg", 3, 0);
  if (electionAlg !== 3) throw values.badValueError("electionAlg", "3, the only algorithm since ZooKeeper 3.6");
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
    throw values.badValueError("peerType", "participant or observer");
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
      // Fewer than three snapshots would leave no reserve. ZooKeeper raises the number, too.
      snapRetainCount: Math.max(3, values.integer("autopurge.snapRetainCount", 3, 0)),
      intervalHours: values.integer("autopurge.purgeInterval", 0, 0),
    },
    snapCount: Math.max(2, values.integer("snapCount", databaseDefaults.snapCount, 1)),
    snapBytes: snapSizeLimitKb * 1024,
    // ZooKeeper also raises a smaller number.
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
    throw values.badValueError("metricsProvider.className", `${prometheusProvider} or ${defaultProvider}`);
  const port = values.integer("metricsProvider.httpPort", 7000, 0, 65_535);
  const host = values.string("metricsProvider.httpHost") ?? "0.0.0.0";
  return provider === defaultProvider ? null : { host: host === "0.0.0.0" ? null : host, port };
}

/** Throws for refused and unknown keys. Returns texts for the log. */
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
    throw configError(
      "SL-ZK-CONFIG-REFUSED",
      `${values.source}, line ${property.line}: ${key}=${property.value} is not supported`,
      `${refusal.reason}`,
      refusal.unless === null
        ? `remove the line, or use Apache ZooKeeper for it`
        : `set ${key}=${refusal.unless} or remove the line`,
    );
  }
  return warnings;
}

function findReasonByPrefix(
  reasons: readonly (readonly [prefix: string, reason: string])[],
  key: string,
): string | null {
  return reasons.find(([prefix]) => key.startsWith(prefix))?.[1] ?? null;
}

function unknownKeyError(source: string, property: Property): Error {
  const near = findNearestKey(stripPrefix(property.key));
  return configError(
    "SL-ZK-CONFIG-UNKNOWN",
    `${source}, line ${property.line}: "${property.key}" is not a key of ZooKeeper`,
    "ZooKeeper would ignore it without a warning",
    near === null ? "remove the line" : `did you mean ${near}? correct or remove the line`,
  );
}

function missingKeyError(values: ConfigReader, key: string, what: string, example: string): Error {
  return configError(
    "SL-ZK-CONFIG-MISSING",
    `${values.source}: ${key} is not set`,
    `it names ${what}`,
    `add a line such as ${example}`,
  );
}

/**
 * Returns a folder. Windows paths on other systems are refused elsewhere, with a text; the tutorial's spellings with single and doubled
 * backslashes are both known.
 */
function readFolder(values: ConfigReader, key: string, windows: boolean): string | null {
  const path = values.string(key);
  if (path === null) return null;
  if (!windows && (/^[A-Za-z]:/.test(path) || path.includes("\\"))) {
    throw configError(
      "SL-ZK-CONFIG-WINDOWS-PATH",
      `${values.source}: ${key}=${path} is a Windows path, and this machine is not Windows`,
      "the file was written for Windows, as in many tutorials; on this machine it would become a strange folder name",
      `write a path for this machine, such as ${key}=./zk-data`,
    );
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

/** Returns whether this configuration makes an ensemble. A single server does only with standaloneEnabled=false. */
export function isEnsemble(config: ZooConfig): boolean {
  return config.servers.size > 1 || (config.servers.size === 1 && !config.standaloneEnabled);
}

function checkEnsemble(values: ConfigReader, config: ZooConfig): void {
  if (!isEnsemble(config)) {
    const own = [...config.servers.values()][0]?.client ?? null;
    if (config.clientPort === null && own === null) {
      throw missingKeyError(values, "clientPort", "the port that clients connect to", "clientPort=2181");
    }
    return;
  }
  if (config.initLimit === 0)
    throw missingKeyError(values, "initLimit", "the ticks a follower has to connect and synchronise", "initLimit=10");
  if (config.syncLimit === 0)
    throw missingKeyError(values, "syncLimit", "the ticks a follower may lag behind", "syncLimit=5");
  const voters = [...config.servers.values()].filter((server) => server.type === "participant");
  if (voters.length === 0) {
    throw configError(
      "SL-ZK-CONFIG-VALUE",
      `${values.source}: every server line ends in :observer`,
      "observers do not vote, so no leader could ever be elected",
      "remove :observer from at least one of them",
    );
  }
}
