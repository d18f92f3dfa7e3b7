/** Starts Apache Storm's local mode before its program is known: while javac works, or before the user saves. */

import type { JarOptions, JavaContext } from "../../../java/index.ts";
import { resolveStorm } from "../../../java/toolchain.ts";
import { must } from "../../../platform/base/index.ts";
import { apacheStormVersion, isSoftwareInstalled, javaMin, readLocalJavaFacts } from "../../../tools/index.ts";
import type { Conf } from "../../topology/index.ts";
import { type LocalProgram, prepareLocalCommand } from "./local-command.ts";
import { JavaProgram, type JavaRunOptions } from "./local-run.ts";

/** Disposing ends Java. */
export interface LocalStandby extends AsyncDisposable {
  /** Uses the wait to warm Java up. Call it at most once, and before `take`. */
  rehearse(): void;
  /**
   * Gives Java its program. Returns null if this Java has ended or does not fit, so the caller starts another.
   * Call it at most once.
   */
  take(program: LocalProgram, options: JavaRunOptions): Promise<JavaProgram | null>;
}

type StandbyOptions = Pick<JarOptions, "stormHome" | "jvmOptions" | "workingFolder"> & { readonly conf?: Conf };

/** The launcher adds the program's jars to the class path, which Java allows only with this option. */
const openClassLoader = "--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED";

/**
 * Returns null if Java or Storm is missing: it downloads nothing. `options` must be those of the program that follows.
 */
export async function startLocalStandby(
  context: Pick<JavaContext, "runtime" | "labHome">,
  { stormHome, jvmOptions = [], workingFolder = null, conf }: StandbyOptions,
): Promise<LocalStandby | null> {
  const { runtime, labHome } = context;
  const software = resolveStorm(labHome, stormHome || apacheStormVersion);
  if (!(await isSoftwareInstalled(runtime, software))) return null;
  const { java: found, javaNeeded = javaMin } = await readLocalJavaFacts(runtime, [software]);
  if (typeof found === "string" || found.version < javaNeeded) return null;
  const java = `${found.home}/bin/java`;
  const command = await prepareLocalCommand(context, java, software.home, { conf });
  const earlyOutput: Parameters<JavaRunOptions["onOutput"]>[] = [];
  let taker: JavaRunOptions | null = null;
  const waiting = new JavaProgram({
    runtime,
    java,
    workingFolder,
    hasDaemons: command.hasDaemons,
    describeProgram: () => must(taker, "the program of a standby").describeProgram(),
    onEnding: (ending) => taker?.onEnding(ending),
    argsWith: (flags) =>
      command.buildArgs({ jars: [], front: [], argv: [] }, [openClassLoader, ...jvmOptions, ...flags]),
    onOutput: (...output) => (taker === null ? void earlyOutput.push(output) : taker.onOutput(...output)),
    onWarning: (text) => taker?.onWarning(text),
    onOpenPort: (port) => taker?.onOpenPort(port),
    isOwnLogger: (name) => taker?.isOwnLogger(name) === true,
    onStopped: () => command.finish().then(() => taker?.onStopped()),
  });
  const stop = async () => void (await waiting.stop());
  await waiting.start();
  return {
    rehearse: () => {
      // The user's settings may name classes of the program, or log what the rehearsal does.
      if (Object.keys(conf ?? {}).length === 0 && jvmOptions.length === 0) waiting.rehearse();
    },
    take: async (program, options) => {
      const isSame =
        options.java === java && options.workingFolder === workingFolder && options.hasDaemons === command.hasDaemons;
      if (!isSame || waiting.hasEnded) return stop().then(() => null);
      taker = options;
      for (const output of earlyOutput) options.onOutput(...output);
      await waiting.startProgram(program);
      return waiting;
    },
    [Symbol.asyncDispose]: stop,
  };
}
