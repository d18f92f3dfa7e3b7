/**
 * Reads the location of a topology's states from its conf. Source of the keys: StateFactory and
 * RedisKeyValueStateProvider of Storm 2.8.
 */
import { defineError, exitCodes, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { parseDatabaseAddress, type Runtime } from "../../../runtime/index.ts";
import { type Conf, hidePassword, stateKeys } from "../../topology/index.ts";

/** A placeholder in an address for storm-lab's folder on the host that opens the database. */
export const homeVariable = "$STORM_LAB_HOME";

export const providerKey = "topology.state.provider";
export const configKey = "topology.state.provider.config";

type Provider = "default" | "memory" | "sqlite" | "redis";

/** Storm's class names and their short aliases. Storm's default class selects our default store. */
const providers: Readonly<Record<string, Provider>> = {
  memory: "memory",
  sqlite: "sqlite",
  redis: "redis",
  "org.apache.storm.state.InMemoryKeyValueStateProvider": "default",
  "org.apache.storm.redis.state.RedisKeyValueStateProvider": "redis",
};

/** Returns null if the states are in the default store or in memory. `home`: storm-lab's folder. */
export function getStateAddress(conf: Conf, home: string, topologyName: string): string | null {
  const named = String(conf[providerKey] ?? "memory");
  const provider = Object.hasOwn(providers, named) ? providers[named] : undefined;
  const config = String(conf[configKey] ?? "");
  switch (provider) {
    case "default":
    case "memory":
      return null;
    case "sqlite":
      return config === "" ? `sqlite:${home}/state/${topologyName}.db` : config;
    case "redis":
      return config.trimStart().startsWith("{") ? parseJedisAddress(config) : config || "redis://127.0.0.1:6379/0";
    default:
      throw unknownProviderError(named);
  }
}

/** Returns `storm-lab.state.database` if it is set and `address` is a SQLite file, and otherwise `address`. */
export function replaceSqliteAddress(address: string, conf: Conf): string {
  const replacement = address.startsWith("sqlite:") ? conf[stateKeys.database] : null;
  return typeof replacement === "string" ? replacement : address;
}

/** Replaces `homeVariable` by storm-lab's folder on this host. */
export function resolveHome({ processes, fs }: Runtime, address: string): string {
  if (!address.includes(homeVariable)) return address;
  const {
    STORM_LAB_HOME: labHome,
    USERPROFILE: windowsHome,
    HOME: home = fs.temporaryDirectory,
  } = processes.environment;
  return address.replace(homeVariable, () => labHome || `${windowsHome ?? home}/.storm-lab`);
}

/**
 * Returns a SQLite file's key in ZooKeeper, which is independent of the host's home folder. Null for other addresses.
 */
export function toSqliteFileKey(address: string, topologyName: string): string | null {
  if (address.includes(homeVariable)) return `~/${topologyName}`;
  const parsed = parseDatabaseAddress(address);
  return parsed.kind === "sqlite" ? parsed.path : null;
}

/** Formats a state's location for display, without a password. A null `address` means no database. */
export function formatDatabase(address: string | null): Text {
  const shown = hidePassword(address);
  return { en: shown ?? "the cluster", zh: shown ?? "集群" };
}

/** Reads the address from the JSON text that Storm's own provider uses. */
function parseJedisAddress(config: string): string {
  const keys = parseConfig(config) as Readonly<Record<string, Readonly<Record<string, unknown>> | null | undefined>>;
  const other = ["jedisClusterConfig", "jedisSentinelConfig"].find((key) => keys[key] != null);
  if (other !== undefined) throw oneServerOnlyError(other);
  const jedisPoolConfig = keys.jedisPoolConfig ?? {};
  const { host = "127.0.0.1", port = 6379, database = 0, password } = jedisPoolConfig;
  const secret = typeof password === "string" ? `:${encodeURIComponent(password)}@` : "";
  return `redis://${secret}${String(host)}:${String(port)}/${String(database)}`;
}

function parseConfig(config: string): unknown {
  try {
    // Nimbus redacts a password together with its quotes, so restore the quotes to get valid JSON.
    return JSON.parse(config.replace(/(?<="\s*:\s*)\*+/g, '"$&"'));
  } catch {
    // Do not pass on the parser's error, because it quotes the text, which may contain a password.
    throw statefulProviderError({
      what: { en: `${configKey} is not valid JSON`, zh: `${configKey} 不是合法的 JSON` },
      why: {
        en: "the value starts with {, so it is parsed as the JSON configuration of Storm's Redis provider",
        zh: "该值以 { 开头，因此按 Storm Redis provider 的 JSON 配置解析",
      },
      hint: {
        en: "correct the JSON, or use an address such as redis://localhost:6379/0",
        zh: "请更正 JSON，或改用地址，例如 redis://localhost:6379/0",
      },
    });
  }
}

function oneServerOnlyError(key: string): StormLabError {
  return statefulProviderError({
    what: {
      en: `${configKey} contains ${key}, which storm-lab does not support`,
      zh: `storm-lab 不支持 ${configKey} 中的 ${key}`,
    },
    why: {
      en: "storm-lab stores state on a single Redis server, so that one transaction can update all of a task's keys",
      zh: "storm-lab 把状态保存在一台 Redis 服务器上，这样一个事务就能修改一个 task 的所有 key",
    },
    hint: {
      en: "specify a single server with jedisPoolConfig, or use an address such as redis://localhost:6379/0",
      zh: "请用 jedisPoolConfig 指定单台服务器，或改用地址，例如 redis://localhost:6379/0",
    },
  });
}

function unknownProviderError(named: string): StormLabError {
  return statefulProviderError({
    what: {
      en: `${providerKey} is set to ${named}, which storm-lab does not support`,
      zh: `storm-lab 不支持 ${providerKey} 指定的 provider ${named}`,
    },
    why: {
      en: "storm-lab stores state with the cluster, or else in memory, SQLite or Redis",
      zh: "storm-lab 默认把状态保存在集群中，也可以保存在内存、SQLite 或 Redis 里",
    },
    hint: {
      en: `remove ${providerKey}, or set it to memory, sqlite or redis`,
      zh: `删除 ${providerKey}，或把它设为 memory、sqlite 或 redis`,
    },
  });
}

const statefulProviderError = defineError({
  code: "SL-STATEFUL-PROVIDER",
  meaning: {
    en: "`topology.state.provider` or its configuration does not specify a valid state store.",
    zh: "`topology.state.provider` 或它的配置没有指定有效的状态存储。",
  },
  hint: { en: "Set the provider to memory, sqlite or redis.", zh: "请将其设为 memory、sqlite 或 redis。" },
  exitCode: exitCodes.usage,
});
