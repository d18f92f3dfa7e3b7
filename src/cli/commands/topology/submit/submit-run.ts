/** Runs `storm-lab submit`: it reads the options, and prints what `submitFile` reports. */

import { commandValueError, exitCodes, type StormLabError } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import { getLabHome } from "../../../../runtime/index.ts";
import { listLabOverrides } from "../../../../software/lab-folders.ts";
import { NimbusClient } from "../../../../storm/client/index.ts";
import { allowSubmitKeys, parseOverrides } from "../../../../storm/conf/index.ts";
import { openSavepointContext, type SavepointProgress } from "../../../../storm/drain/index.ts";
import { listBoardOverrides } from "../../../../storm/results/board/find-board-file.ts";
import { openSavepointFile } from "../../../../storm/savepoint/index.ts";
import { type SubmitEvent, submitFile } from "../../../../storm/submit/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { CommandInput } from "../../../define-command.ts";
import { exitAtHangup } from "../../../interruption.ts";
import { phases } from "../../../phases.ts";
import { createConsent } from "../../cluster/confirm.ts";
import { findOwnExecutable } from "../../cluster/own-executable.ts";
import { checkConfForEngine, createRetryReporter } from "../../shared/nimbus-call.ts";
import { loadNamedNodes } from "../../shared/node-names.ts";
import { openClient } from "../../shared/storm-conf.ts";
import { createDataProbe } from "../data-probe.ts";
import { isJavaProgram } from "../java-program.ts";
import { createProvider } from "../kafka-sources.ts";
import { readProgramSettings } from "../program-options.ts";
import { resolveProgramPath } from "../program-path.ts";
import { SavepointProgressLine } from "../savepoint-output.ts";
import { submitCommand } from "../submit.ts";
import { warnOfIdleSpoutTasks } from "./idle-spout-tasks.ts";
import { printNextCommands, printSubmitEvent } from "./submit-output.ts";

export async function runSubmit(context: CommandContext, input: CommandInput<typeof submitCommand>): Promise<number> {
  const { options } = input;
  const file = await resolveProgramPath(input.args.file);
  const path = resolve(file);
  if (await isJavaProgram(path)) return (await import("./submit-jar.ts")).runSubmitJar(context, input, file);
  const { overrides } = readProgramSettings(submitCommand, input, file, false);
  if (options.from !== undefined && options.inactive) throw inactiveRestoreError();
  exitAtHangup(process);
  const opened = await openClient(context, input, "submit");
  const { runtime, conf, cluster, ownEngineProblems } = opened;
  const board = await listBoardOverrides(runtime.fs, path);
  const signal = context.interrupted;
  await using client = new NimbusClient({ runtime, conf, signal, onRetry: createRetryReporter(context) });
  const dryRun = options.dryRun;
  const checkCluster = async () => {
    await client.require({ feature: "typescript", purpose: { en: `run ${file}`, zh: `运行 ${file}` } });
    await checkConfForEngine(context, allowSubmitKeys(ownEngineProblems, options.conf), client.calls);
  };
  const debugging =
    options.debugger && !dryRun
      ? await (await import("./submit-debugger.ts")).prepareDebugger(context, opened, client)
      : null;
  await using savepoint =
    options.from === undefined ? null : await openSavepointFile(runtime.fs, resolve(options.from));
  await using savepointClient = new NimbusClient({ runtime, conf });
  using line = new SavepointProgressLine(context);
  const onProgress = (progress: SavepointProgress) => line.show(progress);
  await using savepoints = openSavepointContext({ runtime, client: savepointClient, signal, onProgress }, conf);
  const nodes = dryRun ? [] : await loadNamedNodes(opened);
  const onEvent = (event: SubmitEvent) => {
    line.clear();
    if (event.type === "uploadProgress") context.status.setPhase(phases.nimbus);
    printSubmitEvent(context, cluster, event, nodes);
  };
  const states = { savepoints, probe: createDataProbe(context, opened) };
  const labOverrides = await listLabOverrides(runtime.fs, getLabHome(), path);
  const topologies = await submitFile(
    { runtime, client, signal, onEvent, states },
    {
      path,
      args: input.rest,
      workingDirectory: resolve(),
      name: options.name,
      conf: parseOverrides([...board, ...overrides, ...labOverrides, ...(debugging?.overrides ?? [])]),
      replace: options.replace ? () => true : undefined,
      inactive: options.inactive,
      fresh: options.fresh,
      from: savepoint ?? undefined,
      consent: createConsent(context, options.acceptStateLoss),
      wait: options.wait,
      dryRun,
      checkCluster,
      provide: createProvider(context, opened, options.sql),
      executable: findOwnExecutable(),
    },
  );
  debugging?.printPorts(topologies, false);
  if (!dryRun) await warnOfIdleSpoutTasks(context, opened, client.calls, topologies);
  const [submitted] = topologies;
  if (submitted !== undefined && !dryRun) printNextCommands(context, submitted.name);
  return exitCodes.done;
}

function inactiveRestoreError(): StormLabError {
  return commandValueError({
    what: { en: "--inactive cannot be used with --from", zh: "--inactive 不能和 --from 一起使用" },
    why: {
      en: "tasks only load a savepoint while their topology is active",
      zh: "只有 topology 处于活动状态时，task 才会加载 savepoint",
    },
    hint: {
      en: "omit --inactive and deactivate the topology afterwards",
      zh: "去掉 --inactive，之后再停用 topology",
    },
  });
}
