/** Connects the typed functions that bring a cluster up to the terminal: it asks their questions, and prints their progress and results. */
import {
  type ClusterLayout,
  openPortLines,
  type Place,
  type UpCallbacks,
  type UpResult,
  uiUrls,
} from "../../../../provision/index.ts";
import { isStormLabError } from "../../../base/index.ts";
import { createPreflight } from "../../../doctor/preflight.ts";
import { leftTable, textIn } from "../../../language/index.ts";
import type { CommandContext } from "../../command.ts";
import { answer, commandSay, tellPerson, warn } from "../texts.ts";
import { canAsk, confirm, needsYes, notAgreed } from "./confirm.ts";
import { hintFor } from "./place.ts";
import { StepLines, showPlan } from "./steps.ts";

/** The callbacks can serve several runs, one after the other. */
export function createUpCallbacks(context: CommandContext): UpCallbacks {
  const { globals, stdout } = context;
  const lines = new StepLines(context);
  return {
    signal: context.interrupted,
    preflight: createPreflight((code, what) =>
      tellPerson(context, `${stdout.style("yellow", globals.ascii ? "!" : "⚠")} ${code} ${what[globals.language]}\n`),
    ),
    confirmStops: async (plan, critical) => {
      if (!canAsk(context)) {
        if (critical.length > 0) throw needsYes(critical);
        return;
      }
      showPlan(context, plan);
      if (!(await confirm(context, commandSay(context)("goOn")))) throw notAgreed();
    },
    onPlan: ({ summary }) => tellPerson(context, `${summary[globals.language]}\n`),
    onStep: (step) => lines.step(step),
    onStepsEnd: (error) => {
      lines.flush();
      tellInterrupted(context, error);
    },
    onWarning: (warning) => warn(context, textIn(globals.language, warning)),
  };
}

/** Prints the plan of a dry run, or the addresses of a cluster that is up. */
export function printUpResult(context: CommandContext, { outcome, layout, plan, elapsedMs }: UpResult): void {
  if (outcome === "skipped") return;
  if (outcome === "planned") showPlan(context, plan);
  else tellUp(context, layout, elapsedMs / 1000);
  tellOpenPorts(context, layout);
}

export async function nextCommands(context: CommandContext, place: Place, name: string): Promise<string> {
  const commands = ["storm-lab submit TOPOLOGY.ts", "storm-lab list", "storm-lab ps", "storm-lab down"];
  return `\n${commandSay(context)("next")}  ${await hintFor(context, place, name, commands.join("   "))}\n`;
}

/** Tells the person who pressed Ctrl-C what was done, and how to continue. */
function tellInterrupted({ interrupted, globals, stderr }: CommandContext, error: unknown): void {
  if (!interrupted.aborted || !stderr.interactive || !isStormLabError(error)) return;
  const { what, hint } = error.words;
  stderr.write(`${textIn(globals.language, what)}\n${textIn(globals.language, hint)}\n`);
}

function tellUp(context: CommandContext, layout: ClusterLayout, seconds: number): void {
  const { spec, folder, ensemble, nodes, ports } = layout;
  const nimbus = nodes.slice(0, spec.nimbus.count).map(({ address, nimbusPort }) => `${address}:${nimbusPort}`);
  const drpc = nodes.slice(0, spec.drpc.count).map(({ address }) => `${address}:${ports.drpc}`);
  const ui = uiUrls(layout);
  const prometheus = uiUrls(layout, "prometheus");
  const zookeeper = ensemble.seats.map(({ host, clientPort }) => `${host}:${clientPort}`);
  const slots = spec.supervisors.count * spec.supervisors.slots;
  const event = { v: 1, type: "up", name: spec.name, folder, seconds, nimbus, zookeeper, slots, drpc, ui };
  const say = commandSay(context);
  const rows: ReadonlyArray<readonly [string, readonly string[]]> = [
    ["ZooKeeper", zookeeper],
    ["nimbus", nimbus],
    ["supervisor", [say("supervisors", { count: spec.supervisors.count, slots })]],
    ["DRPC", drpc],
    ["UI", ui],
    ["Prometheus", spec.prometheus === undefined ? [] : [...prometheus, "conf/prometheus.yml"]],
    ["Grafana", spec.prometheus === undefined ? [] : ["conf/storm-cluster.json", "conf/storm-topology.json"]],
    [say("folder"), [folder]],
  ];
  const lines = leftTable(rows.filter(([, all]) => all.length > 0).map(([name, all]) => [`  ${name}`, all.join("  ")]));
  answer(context, event, `\n${say("isUp", { name: spec.name, seconds: seconds.toFixed(1) })}\n${lines.join("\n")}\n`);
}

/** Tells people which ports other machines can reach, and what that permits. */
function tellOpenPorts(context: CommandContext, layout: ClusterLayout): void {
  for (const line of openPortLines(layout)) tellPerson(context, `\n${line[context.globals.language]}\n`);
}
