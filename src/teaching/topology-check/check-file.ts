/**
 * Checks a topology file in a child process, because the simulator patches Node's globals and user code may hang or
 * exit. If the code accesses external systems, the check restarts on real workers.
 */
import { fromErrorData } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import {
  createTemporaryFolder,
  type Runtime,
  Scope,
  spawnChild,
  startWorkLimit,
  stretchTimeout,
  waitForAbort,
} from "../../runtime/index.ts";
import type { CheckContext, CheckOptions } from "./check-options.ts";
import { outsideRefusedError, overrunError, silentProcess, workerEndedError } from "./errors.ts";
import type { SimulationResult, Simulator, SimulatorListener } from "./node/messages.ts";
import type { TopologyFile } from "./node/user-code-host.ts";
import type { CheckReport } from "./report.ts";
import { checkWorkerCommand } from "./worker-command.ts";

export interface FileCheckContext extends CheckContext {
  /** Called before running code that accesses external systems. Returning false refuses the run. */
  confirmOutside(outside: readonly string[]): Promise<boolean>;
}
/** The timeout for one simulated run. */
const silenceMsMax = 120_000;

/**
 * Checks a topology file, and returns the report. Throws SL-CHECK-OUTSIDE, SL-CHECK-STOPPED, SL-CHECK-UNFINISHED, the
 * errors of the user's code, and the signal's reason.
 */
export async function checkFile(
  runtime: Runtime,
  given: Omit<TopologyFile, "calls" | "conf" | "folder">,
  options: CheckOptions,
  context: FileCheckContext,
): Promise<CheckReport> {
  await using folder = await createTemporaryFolder(runtime, "storm-lab-check-");
  const source = {
    file: resolve(given.file),
    args: given.args,
    conf: options.conf,
    calls: options.calls ?? [],
    folder: resolve(folder.path),
  };
  const last = await simulate(runtime, source, options, context);
  if ("report" in last) return last.report;
  if (!(await context.confirmOutside([last.outside]))) throw outsideRefusedError([last.outside]);
  const [{ ProcessRunner }, { runCheck }] = await Promise.all([
    import("./node/process-runner.ts"),
    import("./check.ts"),
  ]);
  await using runner = await ProcessRunner.open(runtime, source, [last.outside], options);
  return await runCheck(runner, options, context);
}

async function simulate(
  runtime: Runtime,
  source: TopologyFile,
  options: CheckOptions,
  { signal, onProgress }: FileCheckContext,
): Promise<SimulationResult> {
  await using scope = new Scope(runtime);
  let errorLine = "";
  const handlers: SimulatorListener = {
    onProgress: (progress) => {
      if (scope.signal.aborted) return;
      silence.cancel();
      silence = watchSilence();
      onProgress(progress);
    },
    onFailure: (error) => channel.close(fromErrorData(error)),
  };
  const { child, channel } = await spawnChild<Simulator, SimulatorListener>(runtime, scope, {
    args: [checkWorkerCommand],
    heap: "large",
    output: "pipe",
    handlers,
    toExitError: (status) => workerEndedError(status, errorLine),
  });
  const watchSilence = () =>
    startWorkLimit(
      runtime,
      stretchTimeout(runtime.timers, silenceMsMax),
      () => [child.pid],
      (overrun) => channel.close(overrunError(silentProcess, overrun)),
    );
  let silence = watchSilence();
  scope.defer(() => silence.cancel());
  child.onOutput((stream, line) => {
    if (stream === "stderr" && errorLine === "" && /error/i.test(line)) errorLine = line.trim();
  });
  void waitForAbort(signal).then(() => channel.close(signal.reason));
  return await channel.call.simulate(source, options);
}
