/** The one list of options for the JVMs that run a user's program. The user's own options come later, and win. */
import { dirname } from "../platform/base/paths.ts";
import type { FileSystem } from "../runtime/index.ts";
import {
  type Environment,
  hasCollectorOption,
  listGivenOptions,
  listUtf8Options,
  preferGivenCollector,
  serialCollector,
} from "../tools/index.ts";

/** `local` also serves `dev`. A `client` runs the `main` of `submit` or `run`. A `worker` belongs to a cluster. */
export type JvmRole = "local" | "client" | "check" | "worker";

/** A short run ends before Java's optimizing compiler pays off. */
const quickCompiler = "-XX:TieredStopAtLevel=1";
/** With these thresholds, code that only runs during the start is not compiled. */
const laterQuickCompiler = [
  "-XX:Tier3InvocationThreshold=1000",
  "-XX:Tier3MinInvocationThreshold=500",
  "-XX:Tier3CompileThreshold=10000",
];
const noLogJmx = "-Dlog4j2.disableJmx=true";
/** Netty would initialize Java Flight Recorder at its first connection, even if nothing is recorded. */
const noNettyEvents = "-Dorg.apache.storm.shade.io.netty.jfr.enabled=false";
/** For a JVM that lives for seconds, such as javac. A killed JVM would leave its file of counters behind. */
const shortLivedOptions = [quickCompiler, serialCollector, "-XX:-UsePerfData"];

/** Only speed and memory may differ between the roles. */
const tuning: Readonly<Record<JvmRole, readonly string[]>> = {
  local: [quickCompiler, noLogJmx],
  client: [quickCompiler, noLogJmx],
  check: [...shortLivedOptions, ...laterQuickCompiler, noLogJmx],
  // `listWorkerTuning` has those that depend on the conf.
  worker: [noLogJmx, noNettyEvents],
};

/** With this option, the exception of a connection names the address. */
const addressesInExceptions = "-Djdk.includeInExceptions=hostInfo";

/** Spring Boot would configure Storm's Log4j anew, or fail since Logback is not the logger that runs. */
const noSpringLogging = "-Dorg.springframework.boot.logging.LoggingSystem=none";

/**
 * Java 8 let libraries look into its own classes. Old versions of Spring need that, and so does Kryo for a persistent
 * window. Java 17 allows it only for packages that are opened at its start.
 */
const openPackages = [
  ...["java.lang", "java.lang.invoke", "java.lang.reflect", "java.io", "java.math", "java.net", "java.nio"],
  ...["java.text", "java.time", "java.util", "java.util.concurrent", "java.util.concurrent.atomic", "sun.nio.ch"],
];

/** `java`: the path of that program. `isTerminal`: the JVM's standard output is the user's terminal. */
export async function listJvmOptions(
  fs: FileSystem,
  java: string,
  role: JvmRole,
  isTerminal = false,
): Promise<string[]> {
  // Java 8 has no modules, and would refuse --add-opens.
  const hasModules = (await fs.stat(`${dirname(dirname(java))}/lib/modules`)) !== null;
  return [
    ...tuning[role],
    ...(hasModules ? openPackages.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`) : []),
    ...listUtf8Options(isTerminal),
    addressesInExceptions,
    noSpringLogging,
  ];
}

/** These calls take the format of a date from the locale, as Gson does. */
const localDateCall = /^java\/(text\/DateFormat\.get\w*Instance|util\/Date\.toLocaleString)/;

/**
 * Returns the options for a program that was written for Java 8. `calls`: those of the program and its libraries.
 * Java 9 has changed the locales' formats of dates (JEP 252). The old ones are available up to Java 22.
 */
export function listJava8Options(calls: readonly string[]): string[] {
  return calls.some((call) => localDateCall.test(call)) ? ["-Djava.locale.providers=COMPAT,CLDR"] : [];
}

/** Java's compilers take half of a worker's start. With these thresholds, they only get code that stays hot. */
const laterCompilers = [
  ...laterQuickCompiler,
  ...["-XX:Tier4InvocationThreshold=100000", "-XX:Tier4MinInvocationThreshold=12000"],
  ...["-XX:Tier4CompileThreshold=300000", "-XX:Tier4BackEdgeThreshold=800000"],
];
/**
 * Each collection copies the tuples in flight, so a smaller young generation costs throughput (docs/design/java.md).
 */
const smallHeap = [serialCollector, "-Xms96m", "-XX:NewSize=64m"];
/** In a larger heap, a pause of the serial collector could reach a classroom's timeout of 5 s. */
const smallHeapRangeMb = { min: 256, max: 1024 };

/**
 * Returns the further options of a tuned worker. It leaves out those that would override or contradict the user's.
 * `childOptions`: those from the conf. `env`: the worker's variables.
 */
export function listWorkerTuning(childOptions: readonly string[], env: Environment): string[] {
  const given = listGivenOptions(env, childOptions);
  const heapMb = parseHeapMb(given.findLast((option) => option.startsWith("-Xmx")) ?? "");
  const isSmall = heapMb >= smallHeapRangeMb.min && heapMb <= smallHeapRangeMb.max;
  return [
    ...(isSmall && !hasCollectorOption(env, childOptions) ? smallHeap : []),
    ...(given.some((option) => /^-XX:(Tier\d|CompileThreshold)/.test(option)) ? [] : laterCompilers),
  ];
}

/** The options of javac and the rewriter. */
export function listShortLivedOptions(env: Environment): string[] {
  return preferGivenCollector(shortLivedOptions, env);
}

/** Returns NaN for anything but an option such as `-Xmx1g`. */
function parseHeapMb(option: string): number {
  const [, size, unit = ""] = /^-xmx(\d+)([kmgt]?)$/.exec(option.toLowerCase()) ?? [];
  return Number(size) * 1024 ** (["", "k", "m", "g", "t"].indexOf(unit) - 2);
}
