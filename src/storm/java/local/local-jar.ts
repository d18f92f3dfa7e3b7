/** Prepares the program in a jar to run on this machine, in Apache Storm's own local mode. */

import {
  type JarOptions,
  type JavaContext,
  type LinkEvent,
  listJarClasses,
  listMappingOptions,
  type Mapping,
  type Needs,
  type PreparedProgram,
  ProgramCode,
  prepareProgram,
  programFailedError,
  serverClients,
} from "../../../java/index.ts";
import { listAgentOptions } from "../../../java/toolchain.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Until } from "../../local/index.ts";
import type { Conf } from "../../topology/index.ts";
import { prepareLocalCommand } from "./local-command.ts";
import { isOwnLogger } from "./local-log.ts";
import { JavaProgram, type JavaRunOptions } from "./local-run.ts";
import { isSelfContained, needsDaemons, usesNetwork } from "./program-needs.ts";
import { unpackResources } from "./resource-folder.ts";
import type { LocalStandby } from "./standby.ts";
import { type StayEvent, Staying } from "./staying.ts";

export interface Provision {
  readonly mapping: Mapping;
  /** Those of `checkNeeds`. */
  readonly warnings: readonly Text[];
}

export interface LocalJarOptions
  extends JarOptions,
    Pick<JavaRunOptions, "onOutput" | "onOpenPort" | "onWarning" | "onEnding"> {
  /** Overrides keys of storm.yaml and of the topology's conf. Default: none. */
  readonly conf?: Conf;
  /** A Java that waits for its program. Default: none; a new one starts. */
  readonly standby?: LocalStandby | null;
  /** Default: a run stays if it reads Kafka. */
  readonly until?: Until | undefined;
  /** Called once for each address that the program uses, if it calls a client or has services. */
  readonly onConnection: (text: Text) => void;
  readonly onStaying: (event: StayEvent) => void;
  /** Is called before Java starts. It may start services. */
  readonly provide: (needs: Needs) => Promise<Provision>;
}

export interface LocalJar {
  readonly mainClass: string;
  /** `run` starts Java. The caller must call `stop`, also after a failure. */
  readonly program: JavaProgram;
}

/**
 * Checks the jar and this machine's Java, and installs Apache Storm if it is missing.
 * Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK, SL-JAR-JAVA, SL-APACHE-JAVA and SL-APACHE-HOME.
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
  const { flags, foreseen, staying } = await prepareServices(prepared, code, options).catch(async (error: unknown) => {
    await command.finish();
    await linked[Symbol.asyncDispose]();
    throw error;
  });
  const resources = await unpackResources(runtime, linked.paths[0] ?? options.jar, code);
  // `getResource("/")` returns the first place that Java searches, and a Java that has started
  // cannot get an earlier one.
  const resourceFlags = resources === null ? [] : [`-Xbootclasspath/a:${resources.path}`];
  const ownFlags = [...resourceFlags, ...flags];
  const standby = ownFlags.length === 0 ? options.standby : null;
  if (ownFlags.length > 0) await options.standby?.[Symbol.asyncDispose]();
  const program = { jars: linked.paths, front: linked.front, argv };
  const runOptions: JavaRunOptions = {
    runtime,
    java,
    workingFolder: options.workingFolder ?? null,
    argsWith: (ofRun) => command.buildArgs(program, [...ownFlags, ...jvmOptions, ...ofRun]),
    foreseen,
    onConnection: options.onConnection,
    staying,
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
    failed: (...failure) =>
      programFailedError(
        { ...run, foreseen, ownClasses: code.ownClasses, findLibrary: (name) => code.findLibrary(name) },
        ...failure,
      ),
  };
  return {
    mainClass: run.mainClass,
    program: (await standby?.take(program, runOptions)) ?? new JavaProgram(runOptions),
  };
}

async function prepareServices(
  { toolchain, run, workingFolder }: PreparedProgram,
  code: ProgramCode,
  options: LocalJarOptions,
) {
  const needs = await code.findNeeds(toolchain.runtime.fs, run.args, workingFolder);
  const { mapping, warnings } = await options.provide(needs);
  const calls = [...code.calls.own, ...code.calls.libraries];
  // Flux makes its spouts by reflection, so its calls do not show them.
  const usesKafka =
    mapping.services.includes("kafka") || calls.some((call) => serverClients.kafka.test(call.replaceAll("/", ".")));
  const until = options.until ?? (usesKafka ? "auto" : "idle");
  const hasAgent =
    usesKafka || usesNetwork(code) || [...mapping.services, ...needs.servers, ...needs.others].length > 0;
  const flags = [
    ...(hasAgent ? [...(await listAgentOptions(toolchain)), ...listMappingOptions(mapping)] : []),
    ...(until === "idle" ? [] : [`-Dstorm-lab.until=${until}`]),
  ];
  const foreseen =
    warnings.length === 0
      ? null
      : { en: warnings.map(({ en }) => en).join(" "), zh: warnings.map(({ zh }) => zh).join("") };
  return { flags, foreseen, staying: new Staying(until, options.onStaying) };
}
