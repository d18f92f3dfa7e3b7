/** Runs `storm-lab results`: it prints the results once, or again at each change. */

import {
  commandValueError,
  escapeControls,
  quoteTypedArg,
  type StormLabError,
  suggestCommand,
} from "../../../platform/base/index.ts";
import { displayWidth, truncateLine, wrapText } from "../../../platform/i18n/index.ts";
import { pause } from "../../../runtime/index.ts";
import { findNodeName, type NamedNode, NimbusClient, requireOnlyTopology } from "../../../storm/client/index.ts";
import {
  formatResults,
  ResultsClient,
  type ResultsClientOptions,
  type TopologyResults,
} from "../../../storm/results/index.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { createProvisionContext } from "../cluster/provision-context.ts";
import { openServices } from "../shared/cluster-services.ts";
import { checkNames, createRetryReporter } from "../shared/nimbus-call.ts";
import { loadNamedNodes } from "../shared/node-names.ts";
import { type ClientContext, openClient } from "../shared/storm-conf.ts";
import { getCommandTranslator } from "../shared/texts.ts";
import type { resultsCommand } from "./results.ts";

/** The update interval without a terminal, where each update is appended instead of redrawn. */
const appendMs = 1000;
const linesPerTaskMax = 10;
/** The maximum entries of each task's value in JSON output, unless the user requests all. */
const jsonEntriesMax = 10_000;

const readWorkerLog = {
  en: "task output is on each task's node, in logs/workers-artifacts/TOPOLOGY-ID/PORT/worker.log under the Storm folder",
  zh: "task 的输出位于其所在节点的 Storm 文件夹下：logs/workers-artifacts/TOPOLOGY-ID/端口/worker.log",
};

export async function runResults(context: CommandContext, input: CommandInput<typeof resultsCommand>): Promise<void> {
  const { args, options } = input;
  const names = args.name === undefined ? [] : [args.name];
  await checkNames(names);
  if (options.all && options.watch) throw watchAllError(names);
  const opened = await openClient(context, input, "results");
  const { runtime, conf } = opened;
  const signal = context.interrupted;
  await using nimbus = new NimbusClient({ runtime, conf, signal, onRetry: createRetryReporter(context) });
  await nimbus.require({ feature: "typescript", purpose: { en: "show results", zh: "显示结果" }, hint: readWorkerLog });
  const name = args.name ?? (await requireOnlyTopology(nimbus.calls));
  const isText = context.globals.output === "text";
  const entriesMax = isText ? options.rows : jsonEntriesMax;
  const client = createResultsClient(context, opened, nimbus, options.all ? "all" : entriesMax);
  if (options.watch) return await watchResults(context, opened, client, name, options.rows);
  const results = await client.fetch(name);
  const rowsMax = options.all ? Number.POSITIVE_INFINITY : options.rows;
  const nodes = await loadNamedNodes(opened);
  printLines(context, isText ? renderResults(context, nodes, results, rowsMax) : [toJson(name, results)]);
}

function watchAllError(names: readonly string[]): StormLabError {
  return commandValueError({
    what: { en: "--all and --watch cannot be used together", zh: "--all 和 --watch 不能同时使用" },
    why: {
      en: "the workers would have to copy all their entries on every update",
      zh: "同时使用会导致 worker 反复复制所有条目",
    },
    hint: suggestCommand(["storm-lab results", ...names.map(quoteTypedArg), "--all"].join(" ")),
  });
}

/**
 * Creates a client that reads results. For an Apache Storm cluster on this machine, it also reads the workers' files.
 */
export function createResultsClient(
  context: CommandContext,
  { runtime, cluster }: Pick<ClientContext, "runtime" | "cluster">,
  { calls }: Pick<NimbusClient, "calls">,
  entriesMax?: ResultsClientOptions["entriesMax"],
): ResultsClient {
  const loadLocalLayout = async () => {
    const { createSite, listClusterNames, loadCluster } = await import("../../../../provision/index.ts");
    const provisionContext = createProvisionContext(context, runtime, { isReadOnly: true });
    if (!(await listClusterNames(provisionContext)).includes(cluster)) return null;
    return createSite(provisionContext, await loadCluster(provisionContext, cluster)).localLayout;
  };
  let layout: ReturnType<typeof loadLocalLayout> | null = null;
  const getLayout = () => {
    layout ??= loadLocalLayout();
    return layout;
  };
  const services = openServices(runtime);
  const findLogDir = async (host: string) => {
    const node = (await getLayout())?.nodes.find(({ address }) => address === host);
    return node === undefined ? null : `${node.folder}/logs`;
  };
  return new ResultsClient({
    runtime,
    calls,
    findLogDir,
    services,
    ...(entriesMax === undefined ? {} : { entriesMax }),
  });
}

/** Prints the results again at each change, until the command is interrupted. */
export async function watchResults(
  context: CommandContext,
  opened: ClientContext,
  client: ResultsClient,
  name: string,
  rowsMax?: number,
): Promise<void> {
  context.status.end();
  const { timers } = opened.runtime;
  const nodes = await loadNamedNodes(opened);
  const { globals, stdout, interrupted } = context;
  const t = getCommandTranslator(context);
  const render = (results: TopologyResults | null, linesMax?: number) =>
    results === null
      ? [t("resultsAwaited", { name: escapeControls(name) })]
      : [
          t("resultsWatched", { id: escapeControls(results.id) }),
          "",
          ...renderResults(context, nodes, results, rowsMax, linesMax),
        ];
  let drawnRows = 0;
  for await (const results of client.watch(name, interrupted)) {
    if (globals.output !== "text") printLines(context, [toJson(name, results)]);
    else if (!stdout.interactive) {
      printLines(context, [...render(results), ""]);
      await pause(timers, appendMs, interrupted);
    } else {
      const lines = fitScreen(context, (linesMax) => render(results, linesMax));
      stdout.hideCursor();
      stdout.write(`${drawnRows === 0 ? "" : `\u001b[${drawnRows}A\r\u001b[J`}${lines.join("\n")}\n`);
      drawnRows = lines.length;
    }
  }
}

/** Reduces the lines per task until the results fit the screen, because lines that scroll off cannot be redrawn. */
function fitScreen({ stdout }: CommandContext, render: (linesMax: number) => string[]): string[] {
  const rows = Math.max(2, stdout.rows - 1);
  const columns = Math.max(1, stdout.columns - 1);
  // Truncate result lines, which are indented. Wrap notes and titles, which are not.
  const fit = (line: string) =>
    line.startsWith(" ") || displayWidth(line) <= columns ? [truncateLine(line, columns)] : wrapText(line, columns);
  let lines: string[] = [];
  for (let linesMax = linesPerTaskMax; linesMax > 0; linesMax--) {
    lines = render(linesMax).flatMap(fit);
    if (lines.length <= rows) return lines;
  }
  return [...lines.slice(0, rows - 1), "…"];
}

function renderResults(
  context: CommandContext,
  nodes: readonly NamedNode[],
  results: TopologyResults,
  rowsMax?: number,
  linesMax = linesPerTaskMax,
) {
  const { globals, stdout } = context;
  const workers = results.workers.map((worker) => ({ ...worker, host: findNodeName(nodes, worker) }));
  return formatResults(
    { ...results, workers },
    {
      language: globals.language,
      ascii: globals.ascii,
      ...(stdout.interactive ? { columns: stdout.columns } : {}),
      rowsMax,
      linesMax,
      formatCommand: (command) => context.formatCommand(command),
    },
  );
}

/** Formats the results as JSON. `results` is null if there is no topology with this name. */
function toJson(name: string, results: TopologyResults | null): string {
  return JSON.stringify({ v: 1, type: "results", ...(results ?? { id: null, name }) });
}

function printLines({ stdout }: CommandContext, lines: readonly string[]): void {
  stdout.write(`${lines.join("\n")}\n`);
}
