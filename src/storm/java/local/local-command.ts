/** Builds the command for Apache Storm's local mode, with options that speed up its startup. */

import {
  describeLocalArchive,
  findRewriter,
  findStormJars,
  localAddress,
  type Toolchain,
  writeRewrittenStorm,
} from "../../../java/toolchain.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import { buildJarProcess, listStormJars, openClassArchive } from "../../../software/index.ts";
import { readMemoryLimitMb } from "../../conf/index.ts";
import type { Conf } from "../../topology/index.ts";
import { prepareSharedArchive } from "../jar-launcher/shared-archive.ts";
import { writeLauncher } from "../jar-launcher/shared-files.ts";
import { listListenOptions } from "../listening/listen-options.ts";
import { writeLoopbackJar } from "./loopback-jar.ts";

/** The program that the JVM runs in local mode. */
export interface LocalProgram {
  /** The program's jar, followed by its dependencies. */
  readonly jars: readonly string[];
  /** Jars that precede `jars` on the class path. */
  readonly priorityJars: readonly string[];
  /** The class with `main`, followed by its arguments. */
  readonly argv: readonly string[];
}

export interface LocalCommand {
  /** True if Storm's own LocalCluster runs, with nimbus and supervisors. */
  readonly hasDaemons: boolean;
  /** True if a LocalCluster that the program creates listens only on loopback. */
  readonly isLoopbackOnly: boolean;
  /** Returns the arguments for `java`. `flags` are additional JVM options. */
  buildArgs(program: LocalProgram, flags: readonly string[]): readonly string[];
  /** Call it after the JVM has exited. Idempotent. */
  finish(): Promise<void>;
}

/** Storm samples its counts by default. Detecting the end of a run needs exact counts, so this cannot be overridden. */
const exactCounts = { "topology.stats.sample.rate": 1 };
/**
 * Updates the counts that a program can query from nimbus every second, instead of once a minute. Only the default
 * Storm gets it, because Storm 2.4 parses the value as a Long, and then casts it to Integer.
 */
const promptCounts = "executor.metrics.frequency.secs=1";
/** Only daemons read these keys. */
const daemonKey = /^(nimbus|supervisor|storm\.(scheduler|local\.mode))\b/;
/** Disables the metric store, which only Storm's UI reads and which unpacks RocksDB on every start. */
const noMetricStore = "storm.metricstore.class=org.apache.storm.metricstore.NoOpMetricStore";
/** Nimbus and the workers listen on loopback, so they must advertise that address. */
const ownName = `storm.local.hostname=${localAddress}`;
/** A LocalCluster rejects blob uploads. Workers find their dependencies on the class path instead. */
const noUploads = "-Dstorm.dependency.jars=";

/** `java` is the path of the executable, `home` is Apache Storm's folder, and `conf` contains the user's settings. */
export async function prepareLocalCommand(
  context: Pick<Toolchain, "runtime" | "labHome" | "onEvent">,
  java: string,
  home: string,
  { conf = {}, needsDaemons = false }: { readonly conf?: Conf | undefined; readonly needsDaemons?: boolean },
): Promise<LocalCommand> {
  const { runtime, labHome } = context;
  const toolchain = { ...context, java, stormHome: home };
  const launcher = await writeLauncher(toolchain);
  const rewriter = await findRewriter(toolchain);
  const rewritten = await writeRewrittenStorm(toolchain, "local");
  const isAsked =
    runtime.processes.environment.STORM_LAB_LOCAL_DAEMONS === "1" ||
    Object.keys(conf).some((key) => daemonKey.test(key));
  // Running without daemons requires rewritten Storm classes, which are not available for every Storm version.
  const hasDaemons = needsDaemons || isAsked || rewritten === null;
  const shared = hasDaemons ? null : await prepareSharedArchive(toolchain);
  const loopback = hasDaemons ? rewriter && (await writeLoopbackJar(runtime, labHome, home, rewriter)) : null;
  const replacements = shared?.replacements ?? [rewritten, loopback].filter((jar) => jar !== null);
  const forced = { ...conf, ...exactCounts };
  const given = Object.entries(forced).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  const overrides = [
    ...(hasDaemons && rewritten !== null ? [promptCounts] : []),
    ownName,
    ...(rewritten !== null || (await hasNoOpStore(runtime.fs, home)) ? [noMetricStore] : []),
    ...given,
  ];
  const heapMb = readMemoryLimitMb(conf);
  const classPath = [...replacements, ...listStormJars(home, "lib")];
  const archive = await openClassArchive(runtime, shared ?? describeLocalArchive(labHome, java, classPath));
  return {
    hasDaemons,
    isLoopbackOnly: !hasDaemons || loopback !== null,
    // An empty entry of a class path would mean the working directory.
    buildArgs: ({ jars: [jar = launcher, ...jars], priorityJars, argv }, flags) =>
      buildJarProcess({
        ...{ home, library: "lib", launcher, jar, jars, artifacts: {}, config: null, overrides, replacements },
        priorityJars,
        flags: [
          noUploads,
          `-Dstorm-lab.conf.keys=${Object.keys(forced).join(",")}`,
          ...listListenOptions(localAddress),
          ...archive.flags,
          ...flags,
          ...(heapMb === null ? [] : [`-Xmx${Math.ceil(heapMb)}m`]),
        ],
        mainClass: hasDaemons ? "org.apache.storm.LocalCluster" : "stormlab.localcluster.LocalNimbus",
        args: hasDaemons ? ["stormlab.local.LocalLauncher", ...argv] : argv,
      }).args,
    finish: archive.finish,
  };
}

/** Storm 2.4 and later have the class that `noMetricStore` names. Without it, a second LocalCluster logs an error. */
async function hasNoOpStore(fs: FileSystem, home: string): Promise<boolean> {
  return (await findStormJars(fs, home)).some((path) => /\/storm-server-(?!2\.[0-3]\.)[^/]*$/.test(path));
}
