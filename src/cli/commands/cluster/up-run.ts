/** Does the work of `storm-lab up`. */
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import {
  type ClusterFile,
  type ClusterLayout,
  clusterFileContent,
  clusterFileText,
  clusterNames,
  copyOf,
  defaultSpec,
  editClusterFile,
  endingsOf,
  freePortBlock,
  openPortLines,
  type Place,
  type Plan,
  parseClusterFile,
  prepareUp,
  siteOf,
  stepsOf,
  uiUrls,
  withClusterLock,
} from "../../../../provision/index.ts";
import { isStormLabError } from "../../../base/index.ts";
import { schedulerFileOf } from "../../../conf/index.ts";
import { leftTable, textIn } from "../../../language/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { isOnPath } from "../../shell.ts";
import { badOption } from "../option-values.ts";
import { answer, commandSay, tellPerson } from "../texts.ts";
import { adoptBeforeUp } from "./adopt.ts";
import { fileAt, fileToChange, runningFile, withSource } from "./cluster-file.ts";
import { canAsk, confirm, needsYes, notAgreed } from "./confirm.ts";
import { hintFor, namedCluster, openPlace } from "./place.ts";
import { requireFitHosts, throwWithCause } from "./preflight.ts";
import { StepLines, showPlan } from "./steps.ts";

const schedulerKey = ["storm", "storm.scheduler"];
const defaultScheduler = "org.apache.storm.scheduler.DefaultScheduler";

export async function runUp(context: CommandContext, input: CommandInput): Promise<void> {
  const place = openPlace(context, "up");
  const { name, file } = await wantedCluster(place, input);
  await withClusterLock(place, name, () => converge(context, place, name, file, input));
  const shown = context.globals.output === "text" && input.options.dryRun !== true;
  if (shown) context.stdout.write(await nextCommands(context, place, name));
}

/** Gives nimbus Storm's scheduler, and changes nothing else. Other edits in the person's file wait for the next `up`. */
export function useDefaultScheduler(context: CommandContext, place: Place, name: string): Promise<void> {
  const edited = ({ text }: ClusterFile) => editClusterFile(text, schedulerKey, defaultScheduler);
  return withClusterLock(place, name, async () => {
    const [running, own] = [await runningFile(place, name), await fileToChange(place, name)];
    await converge(
      context,
      place,
      name,
      { ...running, text: edited(running) },
      { args: {}, options: { mayRestart: true }, rest: [] },
    );
    if (own.source !== null) await writeFile(own.source, edited(own));
  });
}

export async function nextCommands(context: CommandContext, place: Place, name: string): Promise<string> {
  const commands = ["storm-lab submit TOPOLOGY.ts", "storm-lab list", "storm-lab ps", "storm-lab down"];
  return `\n${commandSay(context)("next")}  ${await hintFor(context, place, name, commands.join("   "))}\n`;
}

/**
 * Changes the cluster to what this cluster.yaml describes. The caller holds the lock. With `onlyNews` it prints nothing if there is nothing
 * to do.
 */
export async function converge(
  context: CommandContext,
  place: Place,
  name: string,
  wanted: ClusterFile,
  { options }: CommandInput,
): Promise<void> {
  const startedMs = place.runtime.clock.monotonicMs();
  const file = await adoptBeforeUp(context, place, name, wanted);
  const spec = await parseClusterFile(file.text, file.source ?? "cluster.yaml");
  const planned = await prepareUp(place, { ...spec, name }, copyOf(file), options.upgrade === true);
  const prepared = { ...planned, plan: await withSource(planned.plan, file) };
  const fileName = String(options.file ?? "cluster.yaml");
  await requireFitHosts(context, place, prepared, fileName);
  if (options.dryRun === true) {
    showPlan(context, prepared.plan);
    tellOpenPorts(context, prepared.layout);
    return;
  }
  if (options.onlyNews === true && stepsOf(prepared.plan).length === 0) return;
  // Daemons that run need not work, and "is up" must be true.
  if (stepsOf(prepared.plan).every(({ action }) => action.kind === "left"))
    await siteOf(place, prepared.layout)
      .verify(context.interrupted)
      .catch((error: unknown) => throwWithCause(place, prepared.layout, fileName, error));
  if (options.yes !== true)
    await askBeforeStops(context, prepared.plan, spec.target === "ssh" && options.mayRestart !== true);
  const lines = new StepLines(context);
  tellPerson(context, `${prepared.plan.summary[context.globals.language]}\n`);
  await siteOf(place, prepared.layout)
    .applyUp(prepared, {
      onStep: (step) => lines.step(step),
      interrupted: context.interrupted,
      // The other nodes keep running.
      retain: options.retain === true || options.upgrade === true,
    })
    .finally(() => lines.flush())
    .catch((error: unknown) => {
      tellInterrupted(context, error);
      return throwWithCause(place, prepared.layout, fileName, error);
    });
  if (prepared.layout.spec.engine === "apache-storm")
    await (await import("./old-beats.ts")).forgetOldBeats(context, place, prepared.layout);
  tellUp(context, prepared.layout, (place.runtime.clock.monotonicMs() - startedMs) / 1000);
}

/** Tells the person who pressed Ctrl-C what was done, and how to continue. */
function tellInterrupted({ interrupted, globals, stderr }: CommandContext, error: unknown): void {
  if (!interrupted.aborted || !stderr.interactive || !isStormLabError(error)) return;
  const { what, hint } = error.words;
  stderr.write(`${textIn(globals.language, what)}\n${textIn(globals.language, hint)}\n`);
}

/** Without a terminal, nobody can be asked. Deleting something then needs `--yes`. So does a restart, if others may use the cluster. */
async function askBeforeStops(context: CommandContext, plan: Plan, isShared: boolean): Promise<void> {
  const { all, forGood } = endingsOf(plan);
  if (!canAsk(context)) {
    const refused = isShared ? all : forGood;
    if (refused.length > 0) throw needsYes(refused.map(({ text }) => text));
    return;
  }
  if (all.length === 0) return;
  showPlan(context, plan);
  if (await confirm(context, commandSay(context)("goOn"))) return;
  throw notAgreed();
}

/**
 * Takes the description from `--file`, ./cluster.yaml, the existing cluster or the default. Options override it, and are written into the
 * file.
 */
async function wantedCluster(place: Place, input: CommandInput): Promise<{ name: string; file: ClusterFile }> {
  const { options } = input;
  const named = namedCluster(input);
  const base = await fileMeant(place, named, options.file === undefined ? null : resolve(String(options.file)));
  const spec = await parseClusterFile(base.text, base.source ?? String(options.file ?? "cluster.yaml"));
  const name = named ?? spec.name;
  const edits: Array<[readonly string[], unknown]> = [];
  if (name !== spec.name) edits.push([["name"], name]);
  if (options.pace !== undefined) edits.push([["pace"], options.pace]);
  if (options.ports === "free") edits.push([["ports"], await freePortBlock(place.runtime)]);
  else if (options.ports !== undefined) edits.push([["ports"], numberOr(String(options.ports))]);
  if (options.supervisors !== undefined) edits.push([["supervisors", "count"], numberOr(String(options.supervisors))]);
  if (options.zookeeper !== undefined) edits.push([["zookeeper", "servers"], numberOr(String(options.zookeeper))]);
  if (options.scheduler !== undefined) edits.push([schedulerKey, schedulerMeant(String(options.scheduler))]);
  if (options.with === "prometheus") {
    const canRun = spec.target === "processes" && isOnPath("prometheus");
    edits.push([["prometheus"], canRun ? "server" : "file"]);
  }
  const text = edits.reduce((before, [path, value]) => editClusterFile(before, path, value), base.text);
  await parseClusterFile(text, null);
  return { name, file: edits.length === 0 ? base : { text, source: base.source, isEdited: true } };
}

async function fileMeant(place: Place, named: string | null, path: string | null): Promise<ClusterFile> {
  const file = path ?? (named === null && existsSync("cluster.yaml") ? resolve("cluster.yaml") : null);
  if (file !== null) {
    const text = await clusterFileContent(place.runtime, file);
    const { name, storm } = await parseClusterFile(text, String(path ?? "cluster.yaml"));
    const meant = named === null || named === name ? await fileAt(place, name, file, text) : { text, source: null };
    const scheduler = schedulerFileOf(storm);
    if (meant.source !== null || scheduler === null) return meant;
    // The cluster will not remember where a template was.
    return { text: editClusterFile(meant.text, schedulerKey, resolve(dirname(file), scheduler)), source: null };
  }
  const names = await clusterNames(place);
  const existing = named ?? (names.length === 1 ? (names[0] ?? null) : null);
  if (existing !== null && names.includes(existing)) return fileToChange(place, existing);
  return { text: clusterFileText(named === null ? defaultSpec : { ...defaultSpec, name: named }), source: null };
}

/** Throws SL-USAGE. */
function schedulerMeant(word: string): string {
  if (word === "default") return defaultScheduler;
  if (schedulerFileOf({ "storm.scheduler": word }) !== null) return resolve(word);
  throw badOption("--scheduler", word, { en: "a .ts or .js file, or default", zh: " .ts 或 .js 文件，或 default" });
}

function numberOr(text: string): number | string {
  return /^\d+$/.test(text) ? Number(text) : text;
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
  tellOpenPorts(context, layout);
}

/** Tells people which ports other machines can reach, and what that permits. */
function tellOpenPorts(context: CommandContext, layout: ClusterLayout): void {
  for (const line of openPortLines(layout)) tellPerson(context, `\n${line[context.globals.language]}\n`);
}
