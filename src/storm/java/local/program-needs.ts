/** Infers the requirements of a local run from the methods that the Java program calls. This code is pure. */
import type { ProgramCode } from "../../../java/index.ts";

type Code = Pick<ProgramCode, "calls" | "ownClassNames">;

const clusterCall = /^org\/apache\/storm\/I?LocalCluster[.$]/;
/** The calls that storm-lab's LocalCluster.java supports. */
const standInCalls = [
  /Cluster\.(<init>:\(\)|killTopology|shutdown:|close:)/,
  /Cluster\.submitTopology\w*:\(Ljava\/lang\/String;Ljava\/util\/Map;Lorg\/apache\/storm\/generated\//,
  /LocalTopology\.close:/,
];
const daemonCalls = [
  /^org\/apache\/storm\/(Testing\.|generated\/Nimbus\$|utils\/(NimbusClient|Time\$Simulated)|(blobstore|cluster|nimbus)\/)/,
  /^org\/apache\/storm\/(StormSubmitter\.pushCredentials|utils\/Utils\.get(ClientBlobStore|Topology))/,
  // These frameworks run code dynamically, so scanning for calls cannot find it.
  /^(clojure|groovy|org\/springframework\/(boot|context))\//,
];
const reflectiveCall = /^java\/lang\/reflect\/Method\.invoke/;

/** The library calls that are considered self-contained. Any other might use a clock, a thread or an endless source. */
const plainCalls = [
  /^(\[|stormlab\/|org\/slf4j\/|org\/apache\/(log4j|logging)\/|org\/apache\/commons\/lang3?\/StringUtils\.)/,
  /^java\/(lang|lang\/invoke|io|math|text|nio\/(file|charset)|util|util\/(function|regex|stream|logging|concurrent\/atomic))\/[\w$]+\./,
  /^java\/util\/concurrent\/(Concurrent\w+|\w+Queue|TimeUnit|ThreadLocalRandom)\./,
  /^org\/apache\/storm\/(Config\.|StormSubmitter\.|I?LocalCluster|(tuple|generated|grouping)\/|utils\/(Utils\.sleep|TupleUtils\.))/,
  /^org\/apache\/storm\/(task|spout|topology)\/(\w*(Collector|Context|Declarer|Exception)|TopologyBuilder)\./,
  /^org\/apache\/storm\/topology\/base\/Base(Rich|Basic|Component)/,
];
const exceptions = [
  /^stormlab\/bridge\/OldShellSpout\./,
  /^java\/lang\/(System\.(currentTimeMillis|nanoTime)|Thread\.(<init>|start|of)|Process|Runtime\.|Class\w*\.(forName|newInst|loadClass))/,
  /^java\/util\/(Date|\w*Calendar|Timer\w*|ServiceLoader|concurrent\/DelayQueue)\./,
  /^java\/io\/(RandomAccessFile\.|File\.(list|length|lastModified|exists|isFile)|\w+\.(available|ready):)/,
  /^java\/nio\/file\/(Watch|Files\.(list|walk|find|newDirectoryStream|size|getLastModified|exists|notExists))/,
  /^org\/apache\/storm\/.*\.(register\w*Metric|getSharedExecutor)/,
];

/** True if the program may use cluster operations other than submit and kill. */
export function needsDaemons({ calls: { own, libraries } }: Code): boolean {
  const isForDaemons = (call: string) =>
    clusterCall.test(call) ? !matches(standInCalls, call) : matches(daemonCalls, call);
  return [...own, ...libraries].some(isForDaemons) || [...own].some((call) => reflectiveCall.test(call));
}

/** True if the program's components act only when Storm calls them, and do not depend on the time. */
export function isSelfContained({ calls: { own }, ownClassNames }: Code): boolean {
  const ownClasses = new Set(ownClassNames.map((name) => name.replaceAll(".", "/")));
  const isPlain = (call: string) =>
    ownClasses.has(call.slice(0, call.indexOf("."))) || (matches(plainCalls, call) && !matches(exceptions, call));
  return own.size > 0 && [...own].every(isPlain);
}

function matches(patterns: readonly RegExp[], call: string): boolean {
  return patterns.some((pattern) => pattern.test(call));
}
