/** Makes the command of Apache Storm's local mode, with all that lets it start sooner. */
import { buildJarProcess, listStormJars } from "../../../tools/index.ts";
import type { Conf } from "../../topology/index.ts";
import { launcherClass, writeLauncher } from "../jar-launcher/shared-files.ts";
import { listListenOptions } from "../listening/listen-options.ts";
import { findRewriter } from "../rewriter/rewrite-classes.ts";
import type { Toolchain } from "../support/support-classes.ts";
import { openLocalArchive } from "./local-archive.ts";
import { localAddress, writeLoopbackJar } from "./loopback-jar.ts";
import { writeShortSleeps } from "./short-sleeps.ts";

/** What Java runs in the local mode. */
export interface LocalProgram {
  /** The program's jar, and then further ones. */
  readonly jars: readonly string[];
  /** The class with `main`, followed by its arguments. */
  readonly argv: readonly string[];
}

export interface LocalCommand {
  /** True: a LocalCluster of the program's own listens only on loopback. */
  readonly isLoopbackOnly: boolean;
  /** Returns the arguments of `java`. `flags`: further options for it. */
  buildArgs(program: LocalProgram, flags: readonly string[]): readonly string[];
  /** Call it when Java has ended. It may be called repeatedly. */
  finish(): Promise<void>;
}

/** Storm counts only some of the tuples by default, and tells the counts once a minute. */
const exactNumbers = ["topology.stats.sample.rate=1.0", "executor.metrics.frequency.secs=1"];
/** Only Storm's UI reads the stored metrics, and their store unpacks RocksDB at each start. */
const noMetricStore = "storm.metricstore.class=org.apache.storm.metricstore.NoOpMetricStore";
/** A nimbus and workers that listen on loopback must be called there. */
const ownName = `storm.local.hostname=${localAddress}`;
/** A LocalCluster refuses blobs. The workers find further jars on the class path. */
const noUploads = "-Dstorm.dependency.jars=";
/** A trial ends before Java's better compiler pays. The user's own options come later, and win. */
const quickStart = ["-XX:TieredStopAtLevel=1", "-Dlog4j2.disableJmx=true"];

/** `java`: the path of that program. `home`: the folder of Apache Storm. `conf`: the keys that the user has given. */
export async function prepareLocalCommand(
  context: Pick<Toolchain, "runtime" | "labHome" | "onEvent">,
  java: string,
  home: string,
  conf: Conf = {},
): Promise<LocalCommand> {
  const { runtime, labHome } = context;
  const toolchain = { ...context, java, stormHome: home };
  const launcher = await writeLauncher(toolchain);
  const rewriter = await findRewriter(toolchain);
  const shortSleeps = rewriter && (await writeShortSleeps(runtime, labHome, home, rewriter));
  const loopback = rewriter && (await writeLoopbackJar(runtime, labHome, home, rewriter));
  const replacements = [shortSleeps, loopback].filter((jar) => jar !== null);
  const given = Object.entries(conf).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  const givenKeys = `-Dstorm-lab.conf.keys=${Object.keys(conf).join(",")}`;
  const overrides = [...exactNumbers, ownName, ...(shortSleeps === null ? [] : [noMetricStore]), ...given];
  const archive = await openLocalArchive(runtime, labHome, java, [...replacements, ...listStormJars(home, "lib")]);
  return {
    isLoopbackOnly: loopback !== null,
    // An empty entry of a class path would mean the working directory.
    buildArgs: ({ jars: [jar = launcher, ...jars], argv }, flags) =>
      buildJarProcess({
        ...{ home, library: "lib", launcher, jar, jars, artifacts: {}, config: null, overrides, replacements },
        flags: [noUploads, givenKeys, ...quickStart, ...listListenOptions(localAddress), ...archive.flags, ...flags],
        mainClass: "org.apache.storm.LocalCluster",
        args: [launcherClass, ...argv],
      }).args,
    finish: archive.finish,
  };
}
