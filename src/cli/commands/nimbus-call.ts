/** Holds what all commands that ask nimbus share: the configuration, the leader, and messages while they wait. */
import { isStormLabError, type Runtime } from "../../base/index.ts";
import type { NimbusCalls } from "../../client/index.ts";
import { textIn } from "../../language/index.ts";
import type { CommandContext, CommandInput } from "../command.ts";
import { type OwnConf, openClient, tellOwnEngine } from "./storm-conf.ts";
import { commandSay } from "./texts.ts";

/** `command` is the process's name in logs. */
export async function withNimbus<T>(
  context: CommandContext,
  input: CommandInput,
  command: string,
  work: (calls: NimbusCalls, runtime: Runtime) => Promise<T>,
): Promise<T> {
  const { NimbusClient } = await import("../../client/index.ts");
  const { runtime, conf, ifOwn } = await openClient(context, input, command);
  await using client = new NimbusClient({ runtime, conf, signal: context.interrupted, onRetry: tellsRetry(context) });
  await tellEngine(context, ifOwn, client.calls);
  return await work(client.calls, runtime);
}

/**
 * Warns about keys that storm-lab's own engine does not honour. Apache Storm does, so the cluster is asked first which engine it has.
 * Throws SL-CONF-REFUSED.
 */
export async function tellEngine(context: CommandContext, ifOwn: OwnConf, calls: NimbusCalls): Promise<void> {
  if (Object.keys({ ...ifOwn.unheeded, ...ifOwn.refusals }).length === 0) return;
  const { engineOf } = await import("../../client/index.ts");
  if ((await engineOf(calls)) === "storm-lab") tellOwnEngine(context, ifOwn);
}

/** Says only once that it looks for nimbus again. */
export function tellsRetry(context: CommandContext): (error: Error, delayMs: number) => void {
  let told = false;
  return (error, delayMs) => {
    const seconds = (delayMs / 1000).toFixed(1);
    const what = isStormLabError(error) ? textIn(context.globals.language, error.words.what) : error.message;
    if (!told) context.stderr.write(`${commandSay(context)("askingAgain", { what, seconds })}\n`);
    told = true;
  };
}

/** Throws SL-TOPOLOGY-NAME. */
export async function checkNames(names: readonly string[]): Promise<void> {
  const { validateTopologyName } = await import("../../topology/index.ts");
  names.forEach(validateTopologyName);
}
