/** Makes the command of Apache Storm's local mode, with all that lets it start sooner. */

import {
  findRewriter,
  localAddress,
  openLocalArchive,
  type Toolchain,
  writeRewrittenStorm,
  writeStandInJar,
} from "../../../java/toolchain.ts";
import { buildJarProcess, listStormJars } from "../../../tools/index.ts";
import type { Conf } from "../../topology/index.ts";
import { writeLauncher } from "../jar-launcher/shared-files.ts";
import { listListenOptions } from "../listening/listen-options.ts";
import { writeLoopbackJar } from "./loopback-jar.ts";

/** What Java runs in the local mode. */
export interface LocalProgram {
  /** The program's jar, and then further ones. */
  readonly jars: readonly string[];
  /** Jars that come before them on the class path. */
  readonly front: readonly string[];
  /** The class with `main`, followed by its arguments. */
  readonly argv: readonly string[];
}

export interface LocalCommand {
  /** True means that Storm's own LocalCluster runs, with nimbus and supervisors. */
  readonly hasDaemons: boolean;
  /** True: a LocalCluster of the program's own listens only on loopback. */
  readonly isLoopbackOnly: boolean;
  /** Returns the arguments of `java`. `flags`: further options for it. */
  buildArgs(program: LocalProgram, flags: readonly string[]): readonly string[];
  /** Call it when Java has ended. It may be called repeatedly. */
  finish(): Promise<void>;
}

/**
 * Storm counts only some of the tuples by default.
 * The end of a run is found from the counts, so nothing overrides this.
 */
const exactCounts = { "topology.stats.sample.rate": 1 };
/** A program that asks nimbus for its counts would get them once a minute. */
const promptCounts = "executor.metrics.frequency.secs=1";
/** Only daemons read these keys. */
const daemonKey = /^(nimbus|supervisor|storm\.(scheduler|local\.mode))\b/;
/** Only Storm's UI reads the stored metrics, and their store unpacks RocksDB at each start. */
const noMetricStore = "storm.metricstore.class=org.apache.storm.metricstore.NoOpMetricStore";
/** A nimbus and workers that listen on loopback must be called there. */
const ownName = `storm.local.hostname=${localAddress}`;
/** A LocalCluster refuses blobs. The workers find further jars on the class path. */
const noUploads = "-Dstorm.dependency.jars=";

/** `java`: the path of that program. `home`: the folder of Apache Storm. `conf`: the keys that the user has given. */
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
  // The stand-ins are for the same version of Storm as the rewritten classes.
  const hasDaemons = needsDaemons || isAsked || rewritten === null;
  const cluster = hasDaemons
    ? rewriter && (await writeLoopbackJar(runtime, labHome, home, rewriter))
    : await writeStandInJar(toolchain, "local-mode");
  const replacements = [rewritten, cluster].filter((jar) => jar !== null);
  const forced = { ...conf, ...exactCounts };
  const given = Object.entries(forced).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  const overrides = [
    ...(hasDaemons ? [promptCounts] : []),
    ownName,
    ...(rewritten === null ? [] : [noMetricStore]),
    ...given,
  ];
  const archive = await openLocalArchive(runtime, labHome, java, [...replacements, ...listStormJars(home, "lib")]);
  return {
    hasDaemons,
    isLoopbackOnly: cluster !== null,
    // An empty entry of a class path would mean the working directory.
    buildArgs: ({ jars: [jar = launcher, ...jars], front, argv }, flags) =>
      buildJarProcess({
        ...{ home, library: "lib", launcher, jar, jars, artifacts: {}, config: null, overrides, replacements },
        front,
        flags: [
          noUploads,
          `-Dstorm-lab.conf.keys=${Object.keys(forced).join(",")}`,
          ...listListenOptions(localAddress),
          ...archive.flags,
          ...flags,
        ],
        mainClass: hasDaemons ? "org.apache.storm.LocalCluster" : "stormlab.localcluster.LocalNimbus",
        args: hasDaemons ? ["stormlab.local.LocalLauncher", ...argv] : argv,
      }).args,
    finish: archive.finish,
  };
}
