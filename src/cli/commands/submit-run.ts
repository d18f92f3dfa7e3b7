/** Runs `storm-lab submit`: it reads the options, and prints what `submitFile` reports. */

import { exitCodes } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import { NimbusClient } from "../../storm/client/index.ts";
import { allowSubmitKeys, parseOverrides } from "../../storm/conf/index.ts";
import { submitFile } from "../../storm/submit/index.ts";
import type { CommandContext } from "../command.ts";
import type { CommandInput } from "../define-command.ts";
import { exitAtHangup } from "../interruption.ts";
import { findOwnExecutable } from "./cluster/provision-context.ts";
import { refuseJarsOptions } from "./jar-options.ts";
import { isJavaProgram } from "./java-program.ts";
import { checkConfForEngine, createRetryReporter } from "./nimbus-call.ts";
import { resolveProgramPath } from "./program-path.ts";
import { openClient } from "./storm-conf.ts";
import type { submitCommand } from "./submit.ts";
import { printNextCommands, printSubmitEvent } from "./submit-output.ts";

export async function runSubmit(context: CommandContext, input: CommandInput<typeof submitCommand>): Promise<number> {
  const { options } = input;
  const file = await resolveProgramPath(input.args.file);
  const path = resolve(file);
  if (await isJavaProgram(path)) return (await import("./submit-jar.ts")).runSubmitJar(context, input, file);
  refuseJarsOptions(options, path);
  exitAtHangup(process);
  const { runtime, conf, cluster, ifOwn } = await openClient(context, input, "submit");
  const signal = context.interrupted;
  await using client = new NimbusClient({ runtime, conf, signal, onRetry: createRetryReporter(context) });
  const dryRun = options.dryRun;
  // A dry run needs no cluster.
  if (!dryRun) await checkConfForEngine(context, allowSubmitKeys(ifOwn, options.conf), client.calls);
  const [submitted] = await submitFile(
    { runtime, client, signal, onEvent: (event) => printSubmitEvent(context, cluster, event) },
    {
      path,
      args: input.rest,
      workingDirectory: resolve(),
      name: options.name,
      conf: parseOverrides(options.conf),
      replace: options.replace ? () => true : undefined,
      inactive: options.inactive,
      fresh: options.fresh,
      wait: options.wait,
      dryRun,
      executable: findOwnExecutable(),
    },
  );
  if (submitted !== undefined && !dryRun) printNextCommands(context, submitted.name, options);
  return exitCodes.done;
}
