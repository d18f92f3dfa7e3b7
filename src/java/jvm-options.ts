/**
 * Defines the options of all JVMs that run a user's program. The user's own options are appended, and take precedence.
 */
import { dirname } from "../platform/base/paths.ts";
import { type FileSystem, readTextIfExists } from "../runtime/index.ts";
import {
  type Environment,
  hasCollectorOption,
  listAccessOptions,
  listGivenOptions,
  listUtf8Options,
  readHeapMb,
  serialCollector,
  smallFirstHeap,
} from "../software/index.ts";
import { quickCompiler, shortLivedOptions } from "../software/javac/index.ts";

/**
 * The purpose of a JVM. `local` runs `storm-lab local` or `dev`, `client` runs `main` for `submit` or `run`, `check`
 * runs `storm-lab check`, and `worker` is a cluster's worker.
 */
export type JvmRole = "local" | "client" | "check" | "worker";

/** Raises the JIT thresholds, so that code that runs only during startup is not compiled. */
const laterQuickCompiler = [
  "-XX:Tier3InvocationThreshold=1000",
  "-XX:Tier3MinInvocationThreshold=500",
  "-XX:Tier3CompileThreshold=10000",
];
export const noLogJmx = "-Dlog4j2.disableJmx=true";
/** Stops Netty from initializing Java Flight Recorder at its first connection. */
const noNettyEvents = "-Dorg.apache.storm.shade.io.netty.jfr.enabled=false";

/** The options for each role. They may affect only speed and memory, not behaviour. */
const tuning: Readonly<Record<JvmRole, readonly string[]>> = {
  local: [quickCompiler, smallFirstHeap, noLogJmx],
  client: [quickCompiler, serialCollector, smallFirstHeap, ...laterQuickCompiler, noLogJmx],
  check: [...shortLivedOptions, ...laterQuickCompiler, noLogJmx],
  // `listWorkerTuning` adds the options that depend on the conf.
  worker: [noLogJmx, noNettyEvents],
};

/** Makes connection exceptions include the address. */
const addressesInExceptions = "-Djdk.includeInExceptions=hostInfo";

/**
 * Silences Log4j's messages about itself, where storm-lab writes its configuration. Log4j prints a stack trace if the
 * machine's name does not resolve, although no layout uses that name.
 */
const noLogStatus = "-Dlog4j2.StatusLogger.level=OFF";

/** Stops Spring Boot from reconfiguring Storm's Log4j, or from failing because Logback is not the active logger. */
const noSpringLogging = "-Dorg.springframework.boot.logging.LoggingSystem=none";

/**
 * The JDK packages to open for reflection, which Java 8 allowed by default and Java 17 does not. Old Spring versions
 * need them, as does Kryo for persistent windows.
 */
const openPackages = [
  ...["java.lang", "java.lang.invoke", "java.lang.reflect", "java.io", "java.math", "java.net", "java.nio"],
  ...["java.text", "java.time", "java.util", "java.util.concurrent", "java.util.concurrent.atomic", "sun.nio.ch"],
];

/**
 * Returns the JVM options for `role`. `java` is the executable's path, and `isTerminal` is true if the JVM writes to
 * the user's terminal.
 */
export async function listJvmOptions(
  fs: FileSystem,
  java: string,
  role: JvmRole,
  isTerminal = false,
): Promise<string[]> {
  const home = dirname(dirname(java));
  // Java 8 has no modules, and would refuse --add-opens.
  const hasModules = (await fs.stat(`${home}/lib/modules`)) !== null;
  const [, version = 0] = /^JAVA_VERSION="(\d+)/m.exec((await readTextIfExists(fs, `${home}/release`)) ?? "") ?? [];
  return [
    ...tuning[role],
    ...(role === "worker" ? [] : [noLogStatus]),
    ...(hasModules ? openPackages.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`) : []),
    ...listAccessOptions(Number(version)),
    ...listUtf8Options(isTerminal),
    addressesInExceptions,
    noSpringLogging,
  ];
}

/**
 * Returns the option for huge pages if Linux gives them only to programs that ask. They save a worker about a tenth of
 * its processor time, for 15 MB. Elsewhere Java has them already, or would warn about the option or refuse it.
 */
export async function listHugePageOptions(fs: FileSystem): Promise<string[]> {
  // Best effort: a sandbox may hide this file, and the worker then runs with small pages.
  const mode = await readTextIfExists(fs, "/sys/kernel/mm/transparent_hugepage/enabled").catch(() => null);
  return mode?.includes("[madvise]") ? ["-XX:+UseTransparentHugePages"] : [];
}

/** Raises the JIT thresholds so that only hot code is compiled, because compiling takes half of a worker's startup. */
const laterCompilers = [
  ...laterQuickCompiler,
  ...["-XX:Tier4InvocationThreshold=100000", "-XX:Tier4MinInvocationThreshold=12000"],
  ...["-XX:Tier4CompileThreshold=300000", "-XX:Tier4BackEdgeThreshold=800000"],
];
/**
 * Keeps the endless loop of Storm's executors interpreted. A thread never leaves its compiled code, even once that is
 * obsolete, and HotSpot does not link obsolete code to recompiled methods. They would run in the interpreter for good.
 */
const interpretedLoop = ["-XX:CompileCommand=quiet", "-XX:CompileCommand=exclude,org.apache.storm.utils.Utils$1::run"];
/**
 * A smaller young generation costs throughput, because each collection copies the tuples in flight
 * (docs/design/java.md). But a large array cannot use it, so it gets only a small share of the heap.
 */
const youngMax = { mb: 64, share: 1 / 8 };
/** The heap sizes for the serial collector. In a larger heap, a GC pause could reach the classroom timeout of 5 s. */
const smallHeapRangeMb = { min: 256, max: 1024 };

/**
 * Returns a worker's tuning options, except any that conflict with the user's options in `childOptions` (from the conf)
 * or `env`.
 */
export function listWorkerTuning(childOptions: readonly string[], env: Environment): string[] {
  const given = listGivenOptions(env, childOptions);
  const heapMb = readHeapMb(given);
  const isSmall = heapMb >= smallHeapRangeMb.min && heapMb <= smallHeapRangeMb.max;
  const youngMb = Math.min(youngMax.mb, Math.floor(heapMb * youngMax.share));
  const smallHeap = [serialCollector, "-Xms96m", `-XX:NewSize=${youngMb}m`, `-XX:MaxNewSize=${youngMb}m`];
  return [
    ...(isSmall && !hasCollectorOption(env, childOptions) ? smallHeap : []),
    ...(given.some((option) => /^-XX:(Tier\d|CompileThreshold)/.test(option)) ? [] : laterCompilers),
    ...interpretedLoop,
  ];
}
