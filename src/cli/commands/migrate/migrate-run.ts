/** Does the work of `storm-lab migrate`: it checks whether it can migrate, shows the plan, asks, and does it. */
import { writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import {
  clusterFileOf,
  copyOf,
  editClusterFile,
  engineThere,
  fileToChange,
  layoutOf,
  loadCluster,
  type Place,
  parseClusterFile,
  prepareChange,
  runningFile,
  siteOf,
  withClusterLock,
} from "../../../../provision/index.ts";
import { requireOwnKeys } from "../../../doctor/preflight.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { canAsk, confirm, needsYes, notAgreed } from "../cluster/confirm.ts";
import { meantCluster, openPlace } from "../cluster/place.ts";
import { createUpCallbacks } from "../cluster/up-output.ts";
import { badOption, wholeNumberOf } from "../option-values.ts";
import { answer, commandSay, warn } from "../texts.ts";
import { carryOut } from "./carry-out.ts";
import { Kept } from "./kept.ts";
import { type Engine, type Migration, openCluster, titles } from "./migration.ts";
import { type PersonsFile, requireRunnable, showMigration } from "./plan.ts";
import { type RunningTopology, runningTopologies } from "./running.ts";
import { migrateSay, migrateText } from "./texts.ts";

export async function runMigrate(context: CommandContext, input: CommandInput): Promise<void> {
  const to = engineNamed(String(input.args.engine));
  const place = openPlace(context, "migrate");
  const name = await meantCluster(place, input);
  return withClusterLock(place, name, async () => migrate(await planned(context, input, place, name, to), input));
}

async function migrate(migration: Migration, input: CommandInput): Promise<void> {
  const { context, place, name, from, to, layout, wanted, kept } = migration;
  const say = migrateSay(context.globals);
  const tell = (changed: boolean, text: string) =>
    answer(context, { v: 1, type: "migrate", name, engine: to, changed }, `${text}\n`);
  const isOpen = from !== to || (await kept.topologies()).length + (await kept.blobs()).length > 0;
  if (!isOpen && layout.spec.zookeeper.engine === wanted.spec.zookeeper.engine)
    return tell(false, say("nothing", { name, engine: titles[to] }));
  // Looks for problems on the new engine while the old one still runs.
  requireOwnKeys(wanted.spec, migration.clusterFile.source ?? "cluster.yaml");
  const prepared = await prepareChange(place, wanted.spec, copyOf(migration.clusterFile));
  await createUpCallbacks(context).preflight.check(place, prepared, migration.clusterFile.source ?? "cluster.yaml");
  await siteOf(place, layout).requireNewPorts(wanted);
  const running = from === to ? null : await runningNow(migration);
  await requireRunnable(migration, running ?? []);
  const copy = await personsFile(migration);
  if (input.options.dryRun === true || (canAsk(context) && input.options.yes !== true))
    await showMigration(migration, running ?? [], copy);
  if (input.options.dryRun === true) return;
  if (input.options.yes !== true) await agree(context, name, to);
  await carryOut(migration, running).catch((error: unknown) => {
    warn(context, say("broken", { to, from: to === "storm-lab" ? "apache-storm" : "storm-lab" }));
    throw error;
  });
  if (copy !== null) await writeFile(copy.path, copy.text);
  tell(true, `\n${say("done", { name, engine: titles[to] })}`);
}

async function planned(
  context: CommandContext,
  { options }: CommandInput,
  place: Place,
  name: string,
  to: Engine,
): Promise<Migration> {
  const waitSecs = wholeNumberOf("--wait-time-secs", options.waitTimeSecs, 0);
  const layout = await loadCluster(place, name);
  const zookeeper = String(options.zookeeper ?? (to === "storm-lab" ? to : "apache"));
  const formerFile = await runningFile(place, name);
  const clusterFile = { ...formerFile, text: withEngines(formerFile.text, to, zookeeper) };
  const wanted = await layoutOf(place, { ...(await parseClusterFile(clusterFile.text, "cluster.yaml")), name });
  const from = (await engineThere(place, name)) ?? layout.spec.engine;
  const kept = new Kept(place.runtime, dirname(clusterFileOf(place, name)));
  return { context, place, name, layout, from, to, wanted, formerFile, clusterFile, kept, waitSecs };
}

function withEngines(text: string, engine: Engine, zookeeper: string): string {
  return editClusterFile(editClusterFile(text, ["engine"], engine), ["zookeeper", "engine"], zookeeper);
}

/** Null: nimbus does not run. */
async function runningNow(migration: Migration): Promise<RunningTopology[] | null> {
  const rows = await siteOf(migration.place, migration.layout).list();
  if (!rows.some(({ role, state }) => role === "nimbus" && state === "running")) return null;
  await using cluster = await openCluster(migration);
  return await runningTopologies(cluster.state, cluster.client);
}

/** Returns the new text of the person's own file, from which the cluster was made. Null: there is none. */
async function personsFile({ place, name, to, wanted }: Migration): Promise<PersonsFile | null> {
  const { text, source } = await fileToChange(place, name);
  return source === null ? null : { path: source, text: withEngines(text, to, wanted.spec.zookeeper.engine) };
}

function engineNamed(word: string): Engine {
  if (Object.hasOwn(titles, word)) return word as Engine;
  throw badOption("<engine>", word, Object.keys(titles).join(" / "));
}

async function agree(context: CommandContext, name: string, to: Engine): Promise<void> {
  if (!canAsk(context)) throw needsYes([migrateText("summary", { name, engine: titles[to] })]);
  if (await confirm(context, commandSay(context)("goOn"))) return;
  throw notAgreed();
}
