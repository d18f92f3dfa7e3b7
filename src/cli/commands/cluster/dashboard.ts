/** `storm-lab dashboard` shows the cluster in this terminal. Without a terminal it prints the status line by line. */
import type { ClusterLayout, Place } from "../../../../provision/index.ts";
import { exitCodes, pause, StormLabError } from "../../../base/index.ts";
import type { CommandContext, CommandInput, CommandSpec } from "../../command.ts";
import { fillsTerminal, restoresAtEnd, themeOr } from "../../full-screen.ts";
import { aliasFor, ownFile } from "../../shell.ts";
import { uiOf } from "./open.ts";
import { clusterOption, meantLayout, openPlace } from "./place.ts";

export const dashboardCommand: CommandSpec = {
  name: "dashboard",
  summary: { en: "follow a cluster in this terminal, and act on it", zh: "在这个终端里观察集群，并可以操作它" },
  description: {
    en: "Press ? to see the keys. Without a terminal, or with TERM=dumb, it prints the cluster's status after each change.",
    zh: "按 ? 显示按键。输出不是终端，或 TERM 为 dumb 时，集群状态每次变化都会打印出来。",
  },
  examples: [
    [
      "dashboard",
      { en: "fill this terminal; q leaves it, the cluster stays up", zh: "占满这个终端；按 q 退出，集群继续运行" },
    ],
    ["dashboard --read-only", { en: "only look", zh: "只查看，不操作" }],
  ],
  options: [
    clusterOption,
    { flags: "--read-only", summary: { en: "refuse whatever changes the cluster", zh: "拒绝任何会改变集群的操作" } },
    {
      flags: "--theme <theme>",
      summary: { en: "colours (env: NO_COLOR for plain)", zh: "颜色（环境变量 NO_COLOR：不用颜色）" },
      choices: ["dark", "light", "plain"],
      default: "dark",
    },
  ],
  run,
};

const lookEveryMs = 2000;

async function run(context: CommandContext, input: CommandInput): Promise<void> {
  if (context.globals.output !== "text") throw notAsData(context.globals.output);
  const { clusterNames, layoutWithin } = await import("../../../../provision/index.ts");
  const place = openPlace(context, "dashboard", { onlyLooks: true });
  const layout = await meantLayout(place, input);
  if (!fillsTerminal(context)) return plain(context, place, layout);
  const url = await uiOf(layout);
  // Questions of a login must come first, since the dashboard would overwrite them.
  await place.hosts.enter(layout.spec);
  const [{ runDashboard }, { commandTable }, { classReader }] = await Promise.all([
    import("../../../tui/dashboard/index.ts"),
    import("../../command-table.ts"),
    import("../class/reader.ts"),
  ]);
  const said = await runDashboard({
    runtime: place.runtime,
    cluster: layout.spec.name,
    url,
    isOnlyCluster: (await clusterNames(place)).length === 1,
    // The node names that the daemons themselves use.
    nodes: layoutWithin(layout).nodes.map(({ name, address }) => ({
      name,
      host: address,
      zooKeeperPorts: portsOn(layout, name),
    })),
    language: context.globals.language,
    theme: themeOr(input.options.theme as "dark" | "light" | "plain"),
    isReadOnly: input.options.readOnly === true,
    onlyAscii: context.globals.ascii,
    folder: process.cwd(),
    shell: process.env.SHELL ?? "/bin/sh",
    alias: aliasFor(ownFile()),
    openLabs: async () => (await import("../lab/labs-elsewhere.ts")).openLabDesk(context, input),
    readClass: await classReader(place.runtime, context.globals.language),
    commands: commandTable.filter(({ hidden }) => hidden !== true).map(({ name }) => name),
    environment: sshPassword(),
    signal: context.interrupted,
    onOpen: restoresAtEnd(context),
  });
  context.stdout.write(`${said}\n`);
}

/** Commands that the dashboard starts use the same password for hosts. */
function sshPassword(): Readonly<Record<string, string>> {
  const { STORM_LAB_SSH_PASSWORD: password } = process.env;
  return password === undefined ? {} : { STORM_LAB_SSH_PASSWORD: password };
}

/** Returns the ports of the ZooKeeper servers on a node. */
function portsOn({ daemons }: ClusterLayout, name: string): number[] {
  const servers = daemons.filter(({ role, node }) => role === "zookeeper" && node === name);
  return servers.flatMap(({ ports }) => ports.map(({ port }) => port));
}

/** Prints the parts of the cluster whenever one of them has changed, until the command is interrupted. */
async function plain(context: CommandContext, place: Place, layout: ClusterLayout): Promise<void> {
  const { clusterStatus } = await import("../../../../provision/index.ts");
  const { stdout, interrupted, globals } = context;
  let told = "";
  while (!interrupted.aborted) {
    const { parts, topologies } = await clusterStatus(place, layout);
    const mark = (well: boolean): string => (globals.ascii ? (well ? "ok" : "!!") : well ? "✓" : "✗");
    const lines = [
      ...parts.map(({ well, text }) => `${mark(well)} ${text[globals.language]}`),
      ...topologies.map(
        ({ name, status, workers, executors }) => `  ${name} ${status} workers ${workers} executors ${executors}`,
      ),
    ];
    const text = `${lines.join("\n")}\n`;
    if (text !== told)
      stdout.write(`${new Date(place.runtime.clock.nowMs()).toISOString()} ${layout.spec.name}\n${text}`);
    told = text;
    await pause(place.runtime.timers, lookEveryMs, interrupted);
  }
}

function notAsData(format: string): StormLabError {
  return new StormLabError({
    code: "SL-USAGE",
    what: `the dashboard has no ${format} form`,
    why: "it is a picture for a person at a terminal",
    hint: "storm-lab status -o json   or   the event stream at /api/v1/events (docs/ui.md)",
    exitCode: exitCodes.usage,
  });
}
