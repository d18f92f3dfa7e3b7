/** Does all that comes before a program runs on this machine without a cluster. */
import { apacheStormVersion } from "../../tools/index.ts";
import { type LinkedJars, linkJars } from "../bridge/link-jars.ts";
import { findCompatibleJava } from "../bytecode.ts";
import type { JarOptions, JavaContext, LinkEvent } from "../context.ts";
import type { ProgramRun } from "../diagnose/program-failure.ts";
import { listJarClasses } from "../jar-classes.ts";
import { type JarCommand, requireClass } from "../jar-errors.ts";
import { installStorm, resolveStorm } from "../storm-home.ts";
import type { Toolchain } from "../support/support-classes.ts";

export interface PreparedProgram {
  /** The path of the program `java`. */
  readonly java: string;
  /** The folder of Apache Storm. */
  readonly home: string;
  readonly toolchain: Toolchain;
  /** The folder in which the program runs. */
  readonly workingFolder: string;
  /** The caller must dispose of them. */
  readonly linked: LinkedJars;
  /** What an error says about the program. */
  readonly run: ProgramRun;
}

/**
 * Checks the jar and this machine's Java, and installs Apache Storm if it is missing.
 * Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK, SL-JAR-JAVA, SL-APACHE-JAVA and SL-APACHE-HOME.
 */
export async function prepareProgram(
  context: JavaContext<LinkEvent>,
  command: JarCommand,
  { jar, argv, jars = [], stormHome, workingFolder }: JarOptions,
): Promise<PreparedProgram> {
  const { runtime, labHome } = context;
  const classes = await listJarClasses(runtime.fs, jar);
  const mainClass = requireClass(command, jar, argv, new Set(classes.keys()));
  const software = resolveStorm(labHome, stormHome || apacheStormVersion);
  const java = await findCompatibleJava(runtime, new Map([[jar, classes]]), mainClass, null, software);
  const { home, version } = await installStorm(context, software);
  const stormVersion = version ?? apacheStormVersion;
  const linked = await linkJars(context, { jars: [jar, ...jars], mainClass, java, stormHome: home, stormVersion });
  const run = { command, jar, mainClass, args: argv.slice(1), stormVersion };
  const toolchain = { ...context, java, stormHome: home };
  return { java, home, toolchain, workingFolder: workingFolder ?? ".", linked, run };
}
