/** Runs `storm-lab zookeeper ensemble` and its subcommands, and prints the roles of the servers. */

import {
  chooseEnsemblePorts,
  connectString,
  type EnsembleLayout,
  fetchEnsembleStatus,
  launchEnsemble,
  layoutEnsemble,
  readEnsemble,
  type ServerSelection,
  type ServerStatus,
  selectServers,
  startServers,
  stopServers,
} from "../../../../provision/index.ts";
import { resolve as absolute } from "../../../platform/base/paths.ts";
import { getLabHome, getSelfCommand, type Runtime } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput, SubcommandInput } from "../../define-command.ts";
import { getCommandTranslator, printResult, printText } from "../shared/texts.ts";
import type { ensembleCommand } from "./zookeeper-ensemble.ts";

export async function runEnsemble(
  context: CommandContext,
  { options }: CommandInput<typeof ensembleCommand>,
): Promise<void> {
  const runtime = openRuntime(context);
  const dir = absolute(options.dir);
  const count = options.servers;
  const tickTimeMs = options.tickTime;
  const background = options.background;
  const layOut = (portBase: number | null) => layoutEnsemble(dir, count, { portBase, tickTimeMs });
  const found = options.portBase === undefined ? await readEnsemble(runtime, dir) : null;
  const isChosenHere = options.portBase === undefined && found === null;
  await using choice = isChosenHere ? await chooseEnsemblePorts({ runtime, home: getLabHome() }, layOut(null)) : null;
  if (choice?.note !== undefined) printLine(context, choice.note[context.globals.language]);
  const portBase = options.portBase ?? (typeof choice?.ports === "number" ? choice.ports : null);
  // Without --port-base, an existing ensemble keeps the ports that it has.
  await launchEnsemble(runtime, found?.servers.length === count ? found : layOut(portBase), {
    program: getSelfCommand(),
    background,
    signal: context.interrupted,
    onFiles: (created) =>
      printLine(
        context,
        getCommandTranslator(context)(created ? "wroteServers" : "foundServers", {
          count,
          folder: `${dir}/zk-cluster`,
        }),
      ),
    onReady: (layout, servers) => {
      report(context, layout, servers);
      if (!background) printLine(context, getCommandTranslator(context)("ctrlCStops"));
    },
    onRoleChange: (server) => printResult(context, server, formatServerStatus(context, server)),
  });
}

export async function runEnsembleStart(
  context: CommandContext,
  input: SubcommandInput<typeof ensembleCommand, "start">,
): Promise<void> {
  const runtime = openRuntime(context);
  const selection = await parseSelection(runtime, input.options.dir, input.args.server);
  await startServers(runtime, selection, context.interrupted);
  report(context, selection.layout, await fetchEnsembleStatus(runtime, selection.layout));
}

export async function runEnsembleStop(
  context: CommandContext,
  input: SubcommandInput<typeof ensembleCommand, "stop">,
): Promise<void> {
  const runtime = openRuntime(context);
  const selection = await parseSelection(runtime, input.options.dir, input.args.server);
  await stopServers(runtime, selection, (id, ran) =>
    printLine(context, getCommandTranslator(context)(ran ? "serverStopped" : "serverDidNotRun", { id })),
  );
  if (context.globals.output !== "text")
    report(context, selection.layout, await fetchEnsembleStatus(runtime, selection.layout));
}

export async function runEnsembleStatus(
  context: CommandContext,
  input: SubcommandInput<typeof ensembleCommand, "status">,
): Promise<void> {
  const runtime = openRuntime(context);
  const { layout } = await parseSelection(runtime, input.options.dir);
  report(context, layout, await fetchEnsembleStatus(runtime, layout));
}

function openRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "zookeeper-ensemble", level: "error", keepsFilesPrivate: true });
}

function parseSelection(runtime: Runtime, dir: string, id?: number): Promise<ServerSelection> {
  return selectServers(runtime, absolute(dir), id);
}

function report(context: CommandContext, layout: EnsembleLayout, states: readonly ServerStatus[]): void {
  const lines = states.map((server) => formatServerStatus(context, server));
  const connect = getCommandTranslator(context)("connectTo", { servers: connectString(layout.servers) });
  printResult(context, states, `${lines.join("")}${connect}\n`);
}

function formatServerStatus(context: CommandContext, { id, role, pid, client }: ServerStatus): string {
  const t = getCommandTranslator(context);
  const address = pid === null ? t("clientPort", { port: client }) : t("clientPortOf", { port: client, pid });
  return `${t(role === "stopped" ? "serverIsStopped" : role, { id, place: address })}\n`;
}

function printLine(context: CommandContext, line: string): void {
  printText(context, `${line}\n`);
}
