/** Prepares the program in a jar to run on this machine, in Apache Storm's own local mode. */
import { apacheStormVersion, buildJarProcess } from "../../../../provision/index.ts";
import { findCompatibleJava } from "../bytecode.ts";
import type { JarOptions, JarWarningEvent, JavaContext, StormInstallEvent } from "../context.ts";
import { listJarClasses } from "../jar-classes.ts";
import { requireClass } from "../jar-errors.ts";
import { launcherClass, writeLauncher } from "../jar-launcher/shared-files.ts";
import { linkJars } from "../link/link-jars.ts";
import { programFailedError } from "../program-failure.ts";
import { installStorm, resolveStorm } from "../storm-home.ts";
import { JavaProgram, type JavaRunOptions } from "./local-run.ts";

export type LocalJarOptions = JarOptions & Pick<JavaRunOptions, "onOutput" | "onOpenPort">;

export interface LocalJar {
  readonly mainClass: string;
  /** `run` starts Java. The caller must call `stop`, also after a failure. */
  readonly program: JavaProgram;
}

/** Storm counts only some of the tuples by default, and tells the counts once a minute. */
const exactNumbers = ["topology.stats.sample.rate=1.0", "executor.metrics.frequency.secs=1"];

/**
 * Checks the jar and this machine's Java, and installs Apache Storm if it is missing. Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK,
 * SL-JAR-JAVA, SL-APACHE-JAVA and SL-APACHE-HOME.
 */
export async function prepareLocalJar(
  context: JavaContext<StormInstallEvent | JarWarningEvent>,
  options: LocalJarOptions,
): Promise<LocalJar> {
  const { runtime, labHome } = context;
  const { jar, argv, jvmOptions = [], onOutput, onOpenPort } = options;
  const classes = await listJarClasses(runtime.fs, jar);
  const [mainClass, args] = [requireClass("local", jar, argv, new Set(classes.keys())), argv.slice(1)];
  const software = resolveStorm(labHome, options.stormHome || apacheStormVersion);
  const java = await findCompatibleJava(runtime, new Map([[jar, classes]]), mainClass, null, software);
  const { home, version } = await installStorm(context, software);
  const launcher = await writeLauncher(runtime, labHome);
  const stormVersion = version ?? apacheStormVersion;
  const linked = await linkJars(context, { jars: [jar], mainClass, stormHome: home, stormVersion });
  const program = new JavaProgram({
    runtime,
    java,
    argsWith: (flags) =>
      buildJarProcess({
        ...{ home, library: "lib", launcher, jars: [], artifacts: {}, config: null, overrides: exactNumbers },
        jar: linked.paths[0] ?? jar,
        flags: [...jvmOptions, ...flags],
        mainClass: "org.apache.storm.LocalCluster",
        args: [launcherClass, ...argv],
      }).args,
    onOutput,
    onOpenPort,
    onStopped: () => linked[Symbol.asyncDispose](),
    failed: (code, errors) =>
      programFailedError({ command: "local", jar, mainClass, args, stormVersion }, code, errors),
  });
  return { mainClass, program };
}
