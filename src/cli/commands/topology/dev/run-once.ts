/**
 * One run of `storm-lab dev`. The process preloads storm-lab's code, waits for a save, and then reads the user's files.
 */
import { type StormLabError, suggestCommand, wrongUsageError } from "../../../../platform/base/index.ts";
import { waitForAbort } from "../../../../runtime/index.ts";
import { connectToDev } from "../../../../storm/dev/index.ts";
import type { MainStandby } from "../../../../storm/java/index.ts";
import type { LocalStandby } from "../../../../storm/java/local/index.ts";
import { observeSources, preloadTools } from "../../../../storm/user-code/index.ts";
import type { CommandContext } from "../../../command.ts";
import { devRunCommand } from "../dev.ts";
import { isJavaProgram } from "../java-program.ts";
import type { LocalArgs } from "../local/run-local.ts";
import { readProgramSettings } from "../program-options.ts";
import { type DevInput, fileVariable, parseCluster, sessionVariable } from "./dev-input.ts";

/** The JVMs that were started for this run. */
interface Standbys {
  readonly local: LocalStandby | null;
  readonly main: MainStandby | null;
}

/** The delay before the warm-up. A run that is requested sooner skips the warm-up, which would only delay it. */
const rehearsalAfterMs = 500;

export async function runOnce(given: CommandContext, input: DevInput): Promise<void> {
  const runtime = given.openRuntime({ name: "dev-run", level: "error" });
  const parent = runtime.processes.parentChannel();
  const sessionId = process.env[sessionVariable];
  if (parent === null || sessionId === undefined) throw startedManuallyError();
  const control = connectToDev(parent);
  const context = {
    ...given,
    interrupted: AbortSignal.any([given.interrupted, control.stopped]),
    residentCompile: control.compile,
  };
  const file = process.env[fileVariable] ?? input.args.file;
  const isJava = await isJavaProgram(file);
  const run = await loadRun(input, file, isJava, sessionId);
  if (!isJava) await preloadTools();
  const isLocalJava = isJava && parseCluster(input) === null;
  const program = describeRun(input, file, isJava);
  await using standby = isLocalJava
    ? await (await import("../local/local-jar.ts")).startStandby(context, program)
    : null;
  await using main =
    isJava && !isLocalJava
      ? (await import("../submit/submit-standby.ts")).createMainStandby(runtime, file, input.rest)
      : null;
  // Without a timer, Node would end the process while it waits.
  const alive = runtime.timers.every(60_000, () => {});
  const rehearsal = runtime.timers.after(rehearsalAfterMs, () => {
    standby?.rehearse();
    main?.prepare();
  });
  await Promise.race([control.started, waitForAbort(context.interrupted)]);
  rehearsal.cancel();
  alive.cancel();
  if (context.interrupted.aborted) return;
  observeSources(control.reportSource);
  await run(context, { local: standby, main: (await main?.peek()) ?? null }).catch((error: unknown) => {
    // Ignore errors that result from stopping the run.
    if (!control.stopped.aborted) throw error;
  });
}

async function loadRun(input: DevInput, file: string, isJava: boolean, sessionId: string) {
  const { options, rest } = input;
  const source = parseCluster(input);
  if (source !== null) {
    const { runOnCluster } = await import("./run-on-cluster.ts");
    const run = {
      source,
      sessionId,
      isJava,
      file,
      args: rest,
      replacesAny: options.replace,
      settings: readProgramSettings(devRunCommand, input, file, isJava),
    };
    return (context: CommandContext, { main }: Standbys) => runOnCluster(context, { ...run, standby: main });
  }
  const localArgs = describeRun(input, file, isJava);
  if (isJava) {
    const { runLocalJar } = await import("../local/local-jar.ts");
    return (context: CommandContext, { local }: Standbys) => runLocalJar(context, localArgs, local);
  }
  const { runLocal } = await import("../local/run-local.ts");
  return (context: CommandContext) => runLocal(context, localArgs);
}

function describeRun(input: DevInput, file: string, isJava: boolean): LocalArgs {
  const { options, rest } = input;
  return {
    ...readProgramSettings(devRunCommand, input, file, isJava),
    file,
    args: rest,
    until: options.until,
    fresh: true,
    isDev: true,
  };
}

function startedManuallyError(): StormLabError {
  return wrongUsageError({
    what: { en: "`dev-run` cannot be started manually", zh: "`dev-run` 不能手动启动" },
    why: {
      en: "it can only be started and controlled by `storm-lab dev`",
      zh: "该命令只能由 `storm-lab dev` 启动和控制",
    },
    hint: suggestCommand("storm-lab dev TOPOLOGY.ts"),
  });
}
