/**
 * Finds what a program needs besides Storm, from its calls and its constants. It may miss or add something.
 * This code is pure.
 */
import { type Service, servicePorts } from "../../../platform/base/index.ts";
import type { Constants } from "./constants.ts";

/** The service Kafka comes with a ZooKeeper. */
export type Server = Service | "zookeeper";

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface ServiceNeed {
  readonly service: Server;
  /** Empty means that the program uses a client, and computes its address. */
  readonly addresses: readonly Address[];
}

/** A file with an absolute path. */
export interface FileNeed {
  readonly path: string;
  /** `names` means that the code only passes the path on. */
  readonly use: "reads" | "writes" | "names";
  readonly site: string;
}

export interface Needs {
  readonly services: readonly ServiceNeed[];
  /** The names in the URLs for MySQL. */
  readonly databases: readonly string[];
  readonly files: readonly FileNeed[];
  /** The names of services that storm-lab does not provide. */
  readonly others: readonly string[];
}

export interface ProgramFacts {
  /** The calls of the program's own code, such as `java/net/Socket.<init>:()V`. */
  readonly calls: readonly string[];
  readonly constants: readonly Constants[];
  /** Is called only if the program uses a client. */
  readonly listSettings: () => readonly Constants[];
}

interface Signs {
  /** Besides the usual port, these are the ports of clusters on one machine, and of Ambari. */
  readonly ports: readonly number[];
  readonly client: RegExp;
  /** Matches a name beside an address. */
  readonly word: RegExp;
}

/** ZooKeeper comes first, since a key such as `kafka.zookeeper` has both words. */
export const serverSigns: Readonly<Record<Server, Signs>> = {
  zookeeper: {
    ports: [servicePorts.zookeeper, 2182, 2183],
    client: /^(org\/apache\/(zookeeper|curator)|org\/I0Itec|com\/netflix\/curator)\//,
    word: /zookeeper|zk|curator/i,
  },
  kafka: {
    ports: [servicePorts.kafka, 9093, 9094, 6667],
    client: /^(kafka|org\/apache\/kafka|(org\/apache\/)?storm\/kafka|com\/alibaba\/jstorm\/kafka)\//,
    word: /kafka|broker|bootstrap/i,
  },
  redis: {
    ports: [servicePorts.redis],
    client: /^(redis\/clients|io\/lettuce|org\/redisson|org\/apache\/storm\/redis|org\/springframework\/data\/redis)\//,
    word: /[rj]edis/i,
  },
  mysql: {
    ports: [servicePorts.mysql],
    client:
      /^(javax?\/sql\/(?!Date|Time)|(com|org)\/(\w+\/)*(mysql|mchange|zaxxer|druid|jdbc|ibatis|dbcp2?|dbutils)\/)/,
    word: /mysql/i,
  },
};

/** Each matches a call of the service's client, or a URL. */
const otherServices: Readonly<Record<string, RegExp>> = {
  HBase: /^org\/apache\/(hadoop|storm)\/hbase\/|^jdbc:phoenix:/,
  HDFS: /^org\/apache\/(hadoop\/fs\/FileSystem|storm\/hdfs\/)|^hdfs:\/\//,
  Hive: /^org\/apache\/storm\/hive\/|^jdbc:hive/,
  MongoDB: /^(com|org\/apache\/storm)\/mongodb\//,
  Elasticsearch: /^org\/(apache\/storm\/)?elasticsearch\//,
  Cassandra: /^(com\/datastax|org\/apache\/storm\/cassandra)\//,
  "Redis Cluster": /^redis\/clients\/jedis\/JedisCluster\.<init>|\/JedisClusterConfig\$Builder\./,
  PostgreSQL: /^jdbc:postgresql:/,
  Oracle: /^jdbc:oracle:/,
  "SQL Server": /^jdbc:sqlserver:/,
  Twitter: /^twitter4j\/Twitter(Stream)?Factory\./,
};

const services = Object.keys(serverSigns) as Server[];
const host = String.raw`(?:\d{1,3}(?:\.\d{1,3}){3}|[A-Za-z][\w.-]*)`;
const bareHost = new RegExp(`^${host}$`);
const hostAndPort = new RegExp(String.raw`^(?:(?:PLAINTEXT|redis)://(?:[^@]*@)?)?(${host}):(\d{4,5})(?:/[\w/.-]*)?$`);
/** A part that the program computes is missing, or is U+0001. */
const mysqlUrl = new RegExp(String.raw`^jdbc:(?:mysql|mariadb)://(?:(${host})(?::(\d+))?(?:/(\w+))?)?`);
/** These take a host, and then a port. */
const connectingCall = /\/(Socket|InetSocketAddress|Jedis(Pool|ShardInfo)?|HostAndPort|Broker|SimpleConsumer)\.<init>$/;
const hostKey = /(host(name)?|ip|addr(ess)?|servers?|^Jedis(Pool)?\.<init>)$/i;
/** A constant such as `REDIS_HOST` may also hold the name of a setting. */
const nameOfKey = /[._-](host(name)?|ip|addr(ess)?|servers?)$/i;
const absolutePath =
  /^(?:[A-Za-z]:[\\/]|\/(?:home|Users|root|opt|usr|var|tmp|mnt|data|export)\/)[^\p{Cc}*?]*\.\w{1,10}$/u;
const readingCall =
  /^java\/(io\/File(Reader|InputStream)\.|nio\/file\/Files\.(read|lines|newBufferedR|newIn))|FileUtils\.read/;
const writingCall =
  /^java\/(io\/(File(Writer|OutputStream)|Print(Writer|Stream))\.<init>|nio\/file\/Files\.(write|newBufferedW|newOut))/;

export function findNeeds({ calls, constants, listSettings }: ProgramFacts): Needs {
  const used = services.filter((service) => calls.some((call) => serverSigns[service].client.test(call)));
  const settings = used.length === 0 ? [] : listSettings();
  const all = [...constants, ...settings];
  // Kafka's older clients find their brokers in ZooKeeper.
  const isUsed = (service: Server) => used.includes(service) || (service === "zookeeper" && used.includes("kafka"));
  const found = all.flatMap((each) =>
    listAddresses(each).filter(({ service }) => isUsed(service) || connectingCall.test(each.target)),
  );
  const texts = all.flatMap(({ values }) => values.filter((value) => typeof value === "string"));
  const urls = texts.map((text) => mysqlUrl.exec(text)).filter((url) => url !== null);
  // The same calls serve every database.
  const hasMysql = urls.length > 0 || calls.some((call) => call.startsWith("com/mysql/"));
  const needs = services.flatMap((service): ServiceNeed[] => {
    const named = found.filter((each) => each.service === service);
    const isNeeded = named.length > 0 || (used.includes(service) && (service !== "mysql" || hasMysql));
    const addresses = named.length > 0 || !isNeeded ? named : guessAddresses(service, all);
    const unique = new Map(addresses.map(({ host, port }) => [formatAddress({ host, port }), { host, port }]));
    return isNeeded ? [{ service, addresses: [...unique.values()] }] : [];
  });
  const signs = [...calls, ...constants.flatMap(({ values }) => values.map(String))];
  return {
    services: needs,
    databases: used.includes("mysql") ? [...new Set(urls.flatMap((url) => url[3] ?? []))] : [],
    files: [...new Map(constants.flatMap(listFiles).map((file) => [file.path, file])).values()],
    others: Object.entries(otherServices).flatMap(([name, sign]) =>
      signs.some((each) => sign.test(each)) ? name : [],
    ),
  };
}

export function getProvider(service: Server): Service {
  return service === "zookeeper" ? "kafka" : service;
}

export function formatAddress({ host, port }: Address): string {
  return `${host}:${port}`;
}

/** True for a class of a service's client, or of what that needs. */
export function isClientClass(name: string): boolean {
  return name.startsWith("scala/") || services.some((service) => serverSigns[service].client.test(name));
}

/** A known port tells the service. Otherwise a name beside the address does. */
function listAddresses({ target, values }: Constants): (Address & { readonly service: Server })[] {
  return values.flatMap((value, index) => {
    if (typeof value === "number") return [];
    const [, server, serverPort = servicePorts.mysql] = mysqlUrl.exec(value) ?? [];
    if (server !== undefined) return [{ service: "mysql" as const, host: server, port: Number(serverPort) }];
    const next = values[index + 1];
    const isPair = typeof next === "number" && connectingCall.test(target);
    return (isPair ? [`${value}:${next}`] : value.split(/[,;\s]+/)).flatMap((part) => {
      const [, name, digits] = hostAndPort.exec(part) ?? [];
      const port = Number(digits);
      const service =
        services.find((each) => serverSigns[each].ports.includes(port)) ??
        [String(values[index - 1]), simplify(target)].flatMap(findByWord)[0];
      return name === undefined || service === undefined || port > 65_535 ? [] : [{ service, host: name, port }];
    });
  });
}

/** Many programs keep a host and a port apart, as in `RedisUtil.HOST` or `redis.port`. */
function guessAddresses(service: Server, all: readonly Constants[]): Address[] {
  const keyed = all.flatMap(({ target, values }) =>
    values.map((value, index) => {
      // In `put("redis.host", "node1")`, the first constant is the key.
      const isEntry = index === 1 && /\.(put|setProperty)$/.test(target);
      return { key: isEntry ? String(values[0]) : simplify(target), value };
    }),
  );
  const own = keyed.filter(({ key }) => findByWord(key)[0] === service);
  const isHost = ({ key, value }: (typeof keyed)[number]) =>
    hostKey.test(key) && bareHost.test(String(value)) && !nameOfKey.test(String(value));
  const [port = servicePorts[service]] = own.flatMap(({ key, value }) =>
    /port$/i.test(key) && /^\d{4,5}$/.test(String(value)) ? Number(value) : [],
  );
  const named = own.filter(isHost);
  // A database needs its host even if no name tells whose it is, since its driver looks that up without the port.
  const unnamed = service === "mysql" ? keyed.filter((each) => isHost(each) && findByWord(each.key).length === 0) : [];
  return (named.length > 0 ? named : unnamed).map(({ value }) => ({ host: String(value), port }));
}

function findByWord(name: string): Server[] {
  return services.filter((service) => serverSigns[service].word.test(name));
}

/** A program's package often has the word `kafka`, whatever its classes do. */
function simplify(target: string): string {
  return target.replace(/^[\w$/]*\//, "");
}

function listFiles({ target, values, site }: Constants): FileNeed[] {
  const [use = "names"] = [
    ...(readingCall.test(target) ? (["reads"] as const) : []),
    ...(writingCall.test(target) ? (["writes"] as const) : []),
  ];
  return values.flatMap((path) => (typeof path === "string" && absolutePath.test(path) ? { path, use, site } : []));
}
