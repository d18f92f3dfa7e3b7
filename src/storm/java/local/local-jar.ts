/** Prepares the program in a jar to run on this machine, in Apache Storm's own local mode. */
import type { Conf } from "../../topology/index.ts";
import type { JarOptions, JavaContext, LinkEvent } from "../context.ts";
import { listJarClasses } from "../jar-classes.ts";
import { prepareProgram } from "../program/prepare-program.ts";
import { ProgramCode } from "../program/program-code.ts";
import { programFailedError } from "../program-failure.ts";
import { prepareLocalCommand } from "./local-command.ts";
import { isOwnLogger } from "./local-log.ts";
import { JavaProgram, type JavaRunOptions } from "./local-run.ts";
import { isSelfContained, needsDaemons } from "./program-needs.ts";
import { unpackResources } from "./resource-folder.ts";
import type { LocalStandby } from "./standby.ts";

export interface LocalJarOptions
  extends JarOptions,
    Pick<JavaRunOptions, "onOutput" | "onOpenPort" | "onWarning" | "onEnding"> {
  /** Overrides keys of storm.yaml and of the topology's conf. Default: none. */
  readonly conf?: Conf;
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
export async function prepareLocalJar(context: JavaContext<LinkEvent>, options: LocalJarOptions): Promise<LocalJar> {
  const { runtime } = context;
  const { argv, jvmOptions = [], onOutput, onOpenPort } = options;
  const prepared = await prepareProgram(context, "local", options);
  const { java, home, linked, run } = prepared;
  const code = await ProgramCode.read(runtime.fs, prepared);
  const command = await prepareLocalCommand(context, java, home, {
    conf: options.conf,
    needsDaemons: needsDaemons(code),
  });
  const description = { mainClass: run.mainClass, isSelfContained: !command.hasDaemons && isSelfContained(code) };
  const classes = new Set((await listJarClasses(runtime.fs, linked.paths[0] ?? options.jar)).keys());
  const resources = await unpackResources(runtime, linked.paths[0] ?? options.jar, code);
  // `getResource("/")` returns the first place that Java searches, and a Java that has started cannot get an earlier one.
  const resourceFlags = resources === null ? [] : [`-Xbootclasspath/a:${resources.path}`];
  const standby = resources === null ? options.standby : null;
  if (resources !== null) await options.standby?.[Symbol.asyncDispose]();
  const program = {
    jars: linked.paths,
    front: linked.front,
    argv,
  };
  const runOptions: JavaRunOptions = {
    runtime,
    java,
    workingFolder: options.workingFolder ?? null,
    argsWith: (flags) => command.buildArgs(program, [...resourceFlags, ...jvmOptions, ...flags]),
    hasDaemons: command.hasDaemons,
    describeProgram: () => description,
    onEnding: options.onEnding,
    onOutput,
    onWarning: options.onWarning,
    onOpenPort: command.isLoopbackOnly ? () => {} : onOpenPort,
    isOwnLogger: (name) => isOwnLogger(name, run.mainClass, classes),
    onStopped: async () => {
      await command.finish();
      await resources?.[Symbol.asyncDispose]();
      await linked[Symbol.asyncDispose]();
    },
    failed: (...failure) => programFailedError(run, ...failure),
  };
  return {
    mainClass: run.mainClass,
    program: (await standby?.take(program, runOptions)) ?? new JavaProgram(runOptions),
  };
}
