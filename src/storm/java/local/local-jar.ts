/** Prepares the program in a jar to run on this machine, in Apache Storm's own local mode. */
import { apacheStormVersion, buildJarProcess, listStormJars } from "../../../../provision/index.ts";
import { findCompatibleJava } from "../bytecode.ts";
import type { JarOptions, JavaContext, StormInstallEvent } from "../context.ts";
import { listJarClasses } from "../jar-classes.ts";
import { requireClass } from "../jar-errors.ts";
import { launcherClass, writeLauncher } from "../jar-launcher/shared-files.ts";
import { programFailedError } from "../program-failure.ts";
import { installStorm, resolveStorm } from "../storm-home.ts";
import { openLocalArchive } from "./local-archive.ts";
import { JavaProgram, type JavaRunOptions } from "./local-run.ts";
import { writeShortSleeps } from "./short-sleeps.ts";

export type LocalJarOptions = JarOptions & Pick<JavaRunOptions, "onOutput" | "onOpenPort">;

export interface LocalJar {
  readonly mainClass: string;
  /** `run` starts Java. The caller must call `stop`, also after a failure. */
  readonly program: JavaProgram;
}

/** Storm counts only some of the tuples by default, and tells the counts once a minute. */
const exactNumbers = ["topology.stats.sample.rate=1.0", "executor.metrics.frequency.secs=1"];
/** Only Storm's UI reads the stored metrics, and their store unpacks RocksDB at each start. */
const noMetricStore = "storm.metricstore.class=org.apache.storm.metricstore.NoOpMetricStore";
/** A trial ends before Java's better compiler pays. The user's own options come later, and win. */
const quickStart = ["-XX:TieredStopAtLevel=1", "-Dlog4j2.disableJmx=true"];

/**
 * Checks the jar and this machine's Java, and installs Apache Storm if it is missing. Throws SL-JAR, SL-JAR-CLASS, SL-JAR-STORM,
 * SL-JAR-JAVA, SL-APACHE-JAVA and SL-APACHE-HOME.
 */
export async function prepareLocalJar(
  context: JavaContext<StormInstallEvent>,
  options: LocalJarOptions,
): Promise<LocalJar> {
  const { runtime, labHome } = context;
  const { jar, argv, jars = [], jvmOptions = [], onOutput, onOpenPort } = options;
  const classes = await listJarClasses(runtime.fs, jar);
  const [mainClass, args] = [requireClass("local", jar, argv, new Set(classes.keys())), argv.slice(1)];
  const software = resolveStorm(labHome, options.stormHome || apacheStormVersion);
  const java = await findCompatibleJava(runtime, new Map([[jar, classes]]), mainClass, null, software);
  const { home, version } = await installStorm(context, software);
  const launcher = await writeLauncher(runtime, labHome);
  const stormVersion = version ?? apacheStormVersion;
  const shortSleeps = await writeShortSleeps(runtime, labHome, home);
  const replacements = shortSleeps === null ? [] : [shortSleeps];
  const overrides = shortSleeps === null ? exactNumbers : [...exactNumbers, noMetricStore];
  const archive = await openLocalArchive(runtime, labHome, java, [...replacements, ...listStormJars(home, "lib")]);
  const program = new JavaProgram({
    runtime,
    java,
    argsWith: (flags) =>
      buildJarProcess({
        ...{ home, library: "lib", launcher, jar, jars, artifacts: {}, config: null, overrides, replacements },
        flags: [...quickStart, ...archive.flags, ...jvmOptions, ...flags],
        mainClass: "org.apache.storm.LocalCluster",
        args: [launcherClass, ...argv],
      }).args,
    onOutput,
    onOpenPort,
    onStopped: archive.finish,
    failed: (code, errors) =>
      programFailedError({ command: "local", jar, mainClass, args, stormVersion }, code, errors),
  });
  return { mainClass, program };
}
