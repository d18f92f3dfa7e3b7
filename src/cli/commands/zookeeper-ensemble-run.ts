/** Runs `storm-lab zookeeper ensemble` and its subcommands, and prints the roles of the servers. */
import { resolve as absolute } from "node:path";
import {
  connectString,
  type EnsembleLayout,
  ensembleStatus,
  launchEnsemble,
  layoutEnsemble,
  type ServerSelection,
  type ServerStatus,
  selectServers,
  serversMax,
  startServers,
  stopServers,
} from "../../../provision/index.ts";
import { getSelfCommand, type Runtime } from "../../runtime/index.ts";
import type { CommandContext, CommandInput } from "../command.ts";
import { parseInteger } from "./option-values.ts";
import { type CommandTranslator, getCommandTranslator, printResult, printText } from "./texts.ts";

export async function runEnsemble(context: CommandContext, { options }: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const dir = absolute(String(options.dir ?? "."));
  const count = parseInteger("--servers", options.servers, 1, serversMax);
  const portBase = options.portBase === undefined ? null : parseInteger("--port-base", options.portBase, 1023, 65_500);
  const tickTimeMs = parseInteger("--tick-time", options.tickTime, 10, 60_000);
  const background = options.background === true;
  await launchEnsemble(runtime, layoutEnsemble(dir, count, { portBase, tickTimeMs }), {
    program: getSelfCommand(),
    background,
    signal: context.interrupted,
    onFiles: (created) =>
      printMessage(context, created ? "wroteServers" : "foundServers", { count, folder: `${dir}/zk-cluster` }),
    onReady: (layout, servers) => {
      report(context, layout, servers);
      if (!background) printMessage(context, "ctrlCStops");
    },
    onRoleChange: (server) => printResult(context, server, formatServerStatus(context, server)),
  });
}

export async function runEnsembleStart(context: CommandContext, input: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const selection = await parseSelection(runtime, input);
  await startServers(runtime, selection, context.interrupted);
  report(context, selection.layout, await ensembleStatus(runtime, selection.layout));
}

export async function runEnsembleStop(context: CommandContext, input: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const selection = await parseSelection(runtime, input);
  await stopServers(runtime, selection, (id, ran) =>
    printMessage(context, ran ? "serverStopped" : "serverDidNotRun", { id }),
  );
  if (context.globals.output !== "text")
    report(context, selection.layout, await ensembleStatus(runtime, selection.layout));
}

export async function runEnsembleStatus(context: CommandContext, input: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const { layout } = await parseSelection(runtime, input);
  report(context, layout, await ensembleStatus(runtime, layout));
}

function openRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "zookeeper-ensemble", level: "error", keepsFilesPrivate: true });
}

function parseSelection(runtime: Runtime, { args, options }: CommandInput): Promise<ServerSelection> {
  const id = args.server === undefined ? undefined : parseInteger("server", args.server, 1, serversMax);
  return selectServers(runtime, absolute(String(options.dir ?? ".")), id);
}

function report(context: CommandContext, layout: EnsembleLayout, states: readonly ServerStatus[]): void {
  const lines = states.map((server) => formatServerStatus(context, server));
  const connect = getCommandTranslator(context)("connectTo", { servers: connectString(layout.seats) });
  printResult(context, states, `${lines.join("")}${connect}\n`);
}

function formatServerStatus(context: CommandContext, { id, role, pid, client }: ServerStatus): string {
  const t = getCommandTranslator(context);
  const address = pid === null ? t("clientPort", { port: client }) : t("clientPortOf", { port: client, pid });
  return `${t(role === "stopped" ? "serverIsStopped" : role, { id, place: address })}\n`;
}

function printMessage(context: CommandContext, ...args: Parameters<CommandTranslator>): void {
  printText(context, `${getCommandTranslator(context)(...args)}\n`);
}
