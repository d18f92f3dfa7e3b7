/** Prepares the program in a jar to run on this machine, in Apache Storm's own local mode. */
import { apacheStormVersion } from "../../../../provision/index.ts";
import { findCompatibleJava } from "../bytecode.ts";
import type { JarOptions, JarWarningEvent, JavaContext, StormInstallEvent } from "../context.ts";
import { listJarClasses } from "../jar-classes.ts";
import { requireClass } from "../jar-errors.ts";
import { linkJars } from "../link/link-jars.ts";
import { programFailedError } from "../program-failure.ts";
import { installStorm, resolveStorm } from "../storm-home.ts";
import { prepareLocalCommand } from "./local-command.ts";
import { JavaProgram, type JavaRunOptions } from "./local-run.ts";
import type { LocalStandby } from "./standby.ts";

export interface LocalJarOptions extends JarOptions, Pick<JavaRunOptions, "onOutput" | "onOpenPort"> {
  /** A Java that waits for its program. Default: none; a new one starts. */
  readonly standby?: LocalStandby | null;
}

export interface LocalJar {
  readonly mainClass: string;
  /** `run` starts Java. The caller must call `stop`, also after a failure. */
  readonly program: JavaProgram;
}

/**
 * Checks the jar and this machine's Java, and installs Apache Storm if it is missing. Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK,
 * SL-JAR-JAVA, SL-APACHE-JAVA and SL-APACHE-HOME.
 */
export async function prepareLocalJar(
  context: JavaContext<StormInstallEvent | JarWarningEvent>,
  options: LocalJarOptions,
): Promise<LocalJar> {
  const { runtime, labHome } = context;
  const { jar, argv, jars = [], jvmOptions = [], onOutput, onOpenPort } = options;
  const classes = await listJarClasses(runtime.fs, jar);
  const [mainClass, args] = [requireClass("local", jar, argv, new Set(classes.keys())), argv.slice(1)];
  const software = resolveStorm(labHome, options.stormHome || apacheStormVersion);
  const java = await findCompatibleJava(runtime, new Map([[jar, classes]]), mainClass, null, software);
  const { home, version } = await installStorm(context, software);
  const stormVersion = version ?? apacheStormVersion;
  const linked = await linkJars(context, { jars: [jar, ...jars], mainClass, stormHome: home, stormVersion });
  const command = await prepareLocalCommand(context, java, home);
  const program = { jars: linked.paths, argv };
  const runOptions: JavaRunOptions = {
    runtime,
    java,
    argsWith: (flags) => command.buildArgs(program, [...jvmOptions, ...flags]),
    onOutput,
    onOpenPort,
    onStopped: () => command.finish().then(() => linked[Symbol.asyncDispose]()),
    failed: (code, errors) =>
      programFailedError({ command: "local", jar, mainClass, args, stormVersion }, code, errors),
  };
  return { mainClass, program: (await options.standby?.take(program, runOptions)) ?? new JavaProgram(runOptions) };
}
