/** Infers from a Java program's method calls which external systems it uses. Reading files does not count. */
import type { ProgramCode } from "../../../java/index.ts";
import type { CapturedComponent } from "./messages.ts";

export const childProcesses = "child processes";
export const fileWrites = "file writes";
export const jdbc = "java.sql";
export const kafka = "Kafka";
export const redis = "Redis";

const kafkaSpouts = /^(org\/apache\/)?storm\/kafka\/(spout\/)?(KafkaSpout|trident\/\w*Spout(Opaque|Transactional)?)$/;

/**
 * The classes that are not scanned: spouts that the agent replaces, and Jedis, JDBC drivers and pools, which are
 * detected by the calls to them.
 */
export const skippedClasses = new RegExp(
  `${kafkaSpouts.source}|^(redis/clients|com/(mysql|zaxxer|mchange|alibaba/druid)|org/mariadb)/`,
);

const otherRedisClients = /^(io\/lettuce|org\/redisson)\//;
const redisClusterClients = /^(redis\/clients|io\/lettuce|org\/(redisson|apache\/storm\/redis))\/.*(Cluster|Sentinel)/;

/** Returns true if the program needs another kind of Redis than a plain single server. */
export function usesRedisCluster(calls: ProgramCode["calls"]): boolean {
  return listOwners(calls).some((owner) => redisClusterClients.test(owner));
}

/** Returns true if the program uses Redis, and a check can observe all its writes. */
export function usesOnlyJedis(calls: ProgramCode["calls"]): boolean {
  return (
    listOutside(calls, {}).includes(redis) &&
    !usesRedisCluster(calls) &&
    !listOwners(calls).some((owner) => otherRedisClients.test(owner))
  );
}

/** Returns true if a Kafka spout would run without being replaced, including one wrapped in a user's spout. */
export function reachesKafka(
  calls: ProgramCode["calls"],
  components: readonly Pick<CapturedComponent, "kafka">[],
): boolean {
  const hasSpout = listOwners(calls).some((owner) => kafkaSpouts.test(owner));
  return (
    components.some(({ kafka }) => kafka === "unknown") || (hasSpout && components.every(({ kafka }) => kafka === null))
  );
}

/** Returns true if one of these systems from `listOutside` can store results. */
export function hasDatabase(outside: readonly string[]): boolean {
  return outside.some((each) => [jdbc, redis, "Hadoop", "MongoDB"].includes(each));
}

/** Returns true if the program batches JDBC statements, which a short input may never flush. */
export function usesJdbcBatches({ own }: ProgramCode["calls"]): boolean {
  return [...own].some((call) => /^java\/sql\/\w*Statement\.addBatch/.test(call));
}

function listOwners({ own }: ProgramCode["calls"]): string[] {
  return [...own].map((call) => call.slice(0, call.indexOf(".")));
}

/** The calls that clearly indicate external access. Only these count in libraries, which contain much unused code. */
const strongSigns: Readonly<Record<string, RegExp>> = {
  "java.net":
    /^javax?\/(net\/\w*Socket\.<init>|net\/.*\.createSocket|nio\/channels\/\w*(Socket|Datagram)Channel\.open)/,
  [jdbc]: /^(java\/sql\/DriverManager|javax\/sql\/DataSource)\.getConnection/,
  [redis]: /^redis\/clients\//,
};

const ownSigns: Readonly<Record<string, RegExp>> = {
  "java.net": /^(java\/net\/(URL\.open|http\/)|org\/apache\/(http|hc)\/|okhttp3\/)/,
  [jdbc]: /^(java\/sql\/(Connection|\w*Statement)\.|org\/apache\/storm\/jdbc\/|org\/springframework\/jdbc\/)/,
  [redis]: /^(redis\/clients|io\/lettuce|org\/redisson|org\/apache\/storm\/redis)\//,
  // Storm's own Kafka spouts are handled by `reachesKafka`.
  [kafka]:
    /^((org\/apache\/)?(storm\/)?kafka)\/.*(Producer|Consumer|Connector|Admin(Client|Utils)?|KafkaBolt|KafkaState\w*)\./,
  Hadoop: /^org\/apache\/(hadoop|storm\/(hdfs|hbase|hive))\//,
  MongoDB: /^(com\/mongodb|org\/apache\/storm\/mongodb)\//,
  ZooKeeper: /^org\/apache\/(storm\/shade\/org\/apache\/)?(zookeeper|curator)\//,
  [childProcesses]:
    /^(java\/lang\/(ProcessBuilder\.start|Runtime\.exec)|(org\/apache\/storm|stormlab)\/\w+\/\w*Shell(Bolt|Spout)\.<init>)/,
  [fileWrites]: new RegExp(
    [
      "^java/io/File(Writer|OutputStream)\\.<init>",
      "^java/io/Print(Writer|Stream)\\.<init>:\\(Ljava/(lang/String|io/File);",
      "^java/io/RandomAccessFile\\.(write|setLength)",
      "^java/io/File\\.(delete|renameTo|createNewFile)",
      "^java/nio/file/Files\\.(write|newBufferedWriter|newOutputStream|createFile|copy|move|delete)",
      "^java/nio/channels/FileChannel\\.(write|truncate)",
      "^org/apache/(storm/shade/org/apache/)?commons/io/FileUtils\\.(write|copy|move|delete|touch|forceDelete)",
    ].join("|"),
  ),
};

/** Calls that might modify a file, including any library call with a file as its argument. */
const weakFileSigns = [
  /^java\/io\/(RandomAccessFile\.<init>|File\.(mkdir|set|createTemp))/,
  /^java\/nio\/(file\/(Files\.(create|set|newByteChannel)|FileSystems\.new)|channels\/\w*FileChannel\.open)/,
  /^java\/util\/(Formatter|logging\/FileHandler)\.<init>/,
  /^(?!java\/).*((FileAppender|FileWriter\w*|StreamResult)\.|\(.*Ljava\/(io\/File|nio\/file\/Path);.*\))/,
];

/** Returns true if the program or one of its libraries may change a file. */
export function mayChangeFiles({ own, libraries }: ProgramCode["calls"]): boolean {
  return [...own, ...libraries].some((call) =>
    [ownSigns[fileWrites], ...weakFileSigns].some((sign) => sign?.test(call)),
  );
}

/** Returns a short name for each external system. The topology's `conf` may configure an external state store. */
export function listOutside(
  { own, libraries }: ProgramCode["calls"],
  conf: Readonly<Record<string, unknown>>,
): string[] {
  const find = (signs: typeof ownSigns, calls: readonly string[]) =>
    Object.entries(signs).flatMap(([name, sign]) => (calls.some((call) => sign.test(call)) ? [name] : []));
  const provider = String(conf["topology.state.provider"] ?? "").replaceAll(".", "/");
  return [...new Set([...find(strongSigns, [...own, ...libraries]), ...find(ownSigns, [...own, provider])])];
}
