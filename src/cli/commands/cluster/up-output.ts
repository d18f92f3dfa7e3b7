/** The terminal interface of `up`: prompts, progress and results. */

import { createPreflight } from "../../../../provision/doctor/preflight.ts";
import {
  apacheExposedError,
  type ClusterLayout,
  checkFirewall,
  describeIdleLimit,
  describeServiceAddress,
  describeUncheckedPorts,
  formatClusterFolder,
  getClusterServices,
  getFirewallScriptPath,
  getFolderOnNode,
  getTraits,
  listEndpoints,
  listKnownServers,
  listSteps,
  listUiUrls,
  openPortLines,
  opensPorts,
  type Plan,
  type ProvisionContext,
  type UpCallbacks,
  type UpResult,
} from "../../../../provision/index.ts";
import { isStormLabError } from "../../../platform/base/index.ts";
import { formatLeftTable, localize, type Text } from "../../../platform/i18n/index.ts";
import { allServices, formatEndpoint, getService, serviceTitles } from "../../../services/index.ts";
import { adaptAdvice } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";
import { getCommandTranslator, printResult, printText, warn } from "../shared/texts.ts";
import { formatLoginHint, getAccessTranslator } from "./access-texts.ts";
import { canPrompt, canPromptAtKeyboard, confirm, createConsent, needsYesError, notConfirmedError } from "./confirm.ts";
import { formatForwarded, listForwardedAddresses } from "./forwarder-output.ts";
import { formatLosses } from "./loss-output.ts";
import { formatClusterCommand } from "./provision-context.ts";
import { StepPrinter, showPlan, toStepsJson } from "./steps.ts";

/** Creates the prompt and progress callbacks. They can be reused for consecutive runs. */
export function createUpCallbacks(context: CommandContext): UpCallbacks {
  const { globals, stdout } = context;
  const lines = new StepPrinter(context);
  let shownPlan: Plan | null = null;
  return {
    signal: context.interrupted,
    preflight: createPreflight((code, what) =>
      printText(context, `${stdout.style("yellow", globals.ascii ? "!" : "⚠")} ${code} ${what[globals.language]}\n`),
    ),
    confirmStops: async (plan, critical) => {
      if (!canPrompt(context)) {
        if (critical.length > 0) throw needsYesError(critical);
        return;
      }
      showPlan(context, plan);
      shownPlan = plan;
      if (!(await confirm(context, getCommandTranslator(context)("confirmContinue")))) throw notConfirmedError();
    },
    confirmOpening: (action, isAgreed) => confirmOpening(context, action, isAgreed),
    confirmExposure: async (exposure) => {
      if (!canPromptAtKeyboard(context)) throw apacheExposedError(exposure);
      warn(context, exposure);
      if (!(await confirm(context, getAccessTranslator(context)("exposeApache")))) throw notConfirmedError();
    },
    askAboutLoss: createConsent(context, false).ask,
    withDrained: async (stopped, apply) => {
      if (stopped.topologyIds.length === 0) return apply();
      const { waitForReassignment, withDrainedWorkers } = await import("./drain-workers.ts");
      await withDrainedWorkers(context, stopped, async (isDrained) => {
        await apply();
        if (isDrained) await waitForReassignment(context, stopped);
      });
    },
    onOtherPorts: (note) => printText(context, `${note[globals.language]}\n`),
    onPlan: (plan) => {
      const { summary, losses = [] } = plan;
      printText(context, `${summary[globals.language]}\n`);
      if (plan === shownPlan) return;
      for (const { action, text } of listSteps(plan))
        if (action.kind === "download" || action.kind === "software")
          printText(context, `  ${text[globals.language]}\n`);
      printText(context, formatLosses(globals.language, losses, false));
    },
    onStep: (step) => lines.step(step),
    onWait: (what, seconds) => lines.printWait(what, seconds),
    onStepsEnd: (error) => {
      lines.flush();
      printInterrupted(context, error);
    },
    onWarning: (warning) => warn(context, localize(globals.language, warning)),
  };
}

async function confirmOpening(context: CommandContext, action: Text, isAgreed: boolean): Promise<void> {
  if (!isAgreed && !canPrompt(context)) throw needsYesError([action]);
  warn(context, getAccessTranslator(context)("opening", { action: action[context.globals.language] }));
  if (!isAgreed && !(await confirm(context, getCommandTranslator(context)("confirmContinue"))))
    throw notConfirmedError();
}

/** Prints the plan of a dry run, or the addresses of a cluster that is up. */
export function printUpResult(context: CommandContext, result: UpResult): void {
  const { outcome, layout, plan } = result;
  if (outcome === "skipped") return;
  if (outcome === "planned") showPlan(context, plan, true);
  else printClusterUp(context, result);
  printOpenPorts(context, layout, plan);
}

/** Offers a firewall for Apache's daemons if storm-lab has root access, or reports that it is already enabled. */
export async function offerFirewall(
  context: CommandContext,
  provisionContext: ProvisionContext,
  layout: ClusterLayout,
): Promise<void> {
  const state = await checkFirewall(provisionContext, layout);
  if (state === "none") return;
  const values = { name: layout.spec.name, path: getFirewallScriptPath(getFolderOnNode(layout, 1)) };
  printText(
    context,
    `${getAccessTranslator(context)(state === "applied" ? "firewallApplied" : "firewallOffer", values)}\n`,
  );
}

export async function nextCommands(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
  commands = ["storm-lab submit FILE", "storm-lab list", "storm-lab ps", "storm-lab down"],
): Promise<string> {
  const lines = await Promise.all(commands.map((each) => formatClusterCommand(context, provisionContext, name, each)));
  return `\n${getCommandTranslator(context)("next")}  ${lines.join("   ")}\n`;
}

/** Tells the user who pressed Ctrl-C what was done, and how to continue. */
function printInterrupted({ interrupted, globals, stderr }: CommandContext, error: unknown): void {
  if (!interrupted.aborted || !stderr.interactive || !isStormLabError(error)) return;
  const { what, hint } = error.messages;
  stderr.write(`${localize(globals.language, what)}\n${adaptAdvice(localize(globals.language, hint))}\n`);
}

function printClusterUp(context: CommandContext, { layout, plan, forwarded, elapsedMs }: UpResult): void {
  const seconds = elapsedMs / 1000;
  const { spec, ensemble, nodes } = layout;
  const folder = formatClusterFolder(layout);
  const nimbus = nodes.slice(0, spec.nimbus.count).map(({ address, nimbusPort }) => `${address}:${nimbusPort}`);
  const drpc = listEndpoints(layout, "drpc").map(({ host, port }) => `${host}:${port}`);
  const ui = listUiUrls(layout);
  const prometheus = listUiUrls(layout, "prometheus");
  const zookeeper = ensemble.servers.map(({ host, clientPort }) => `${host}:${clientPort}`);
  const slots = spec.supervisors.count * spec.supervisors.slots;
  const known = listKnownServers(layout);
  const servers = allServices.flatMap((name) => (known[name] ? { name, address: formatEndpoint(known[name]) } : []));
  const addresses = Object.fromEntries(servers.map(({ name, address }) => [name, [address]]));
  const event = {
    v: 1,
    type: "up",
    name: spec.name,
    folder,
    seconds,
    nimbus,
    zookeeper,
    slots,
    drpc,
    ui,
    ...addresses,
    forwarded: listForwardedAddresses(forwarded),

    steps: toStepsJson(plan),
  };
  const t = getCommandTranslator(context);
  const rows: ReadonlyArray<readonly [string, readonly string[]]> = [
    ["ZooKeeper", zookeeper],
    ["nimbus", nimbus],
    ["supervisor", [t("supervisors", { count: spec.supervisors.count, slots })]],
    ["DRPC", drpc],
    ["UI", ui],
    ...servers.map(
      ({ name: service }) =>
        [serviceTitles[service], [describeServiceAddress(layout, service)[context.globals.language]]] as const,
    ),
    ["Prometheus", spec.prometheus === undefined ? [] : [...prometheus, "conf/prometheus.yml"]],
    ["Grafana", spec.prometheus === undefined ? [] : ["conf/storm-cluster.json", "conf/storm-topology.json"]],
    [t("folder"), [folder]],
  ];
  const lines = formatLeftTable(
    rows.filter(([, all]) => all.length > 0).map(([name, all]) => [`  ${name}`, all.join("  ")]),
  );
  printResult(
    context,
    event,
    `\n${t("isUp", { name: spec.name, seconds: seconds.toFixed(1) })}\n${lines.join("\n")}\n`,
  );
  printText(context, `${formatForwarded(context, forwarded)}${formatLoginHint(context, layout)}`);
  const idleLimit = describeIdleLimit(spec, process.env);
  if (idleLimit !== null) printText(context, `${idleLimit[context.globals.language]}\n`);
  for (const service of getClusterServices(layout).services) {
    const notice = getService(service).accessNotice?.[getTraits(spec).sharesMachine ? "local" : "hosts"];
    if (notice !== undefined) printText(context, `${notice[context.globals.language]}\n`);
  }
}

/**
 * Prints the ports that other machines can reach, if they changed. Ports that are open to everyone are always printed.
 */
function printOpenPorts(context: CommandContext, layout: ClusterLayout, plan: Plan): void {
  const lines = opensPorts(plan, layout) ? openPortLines(layout) : [describeUncheckedPorts(layout)];
  for (const line of lines) if (line !== null) printText(context, `\n${line[context.globals.language]}\n`);
}
