/** Describes what a migration will do, and checks whether the other engine can run the topologies. */

import type { StormLabError } from "../../src/platform/base/index.ts";
import { type Language, localize, type Text } from "../../src/platform/i18n/index.ts";
import { isJavaTopology } from "../../src/platform/wire/thrift/index.ts";
import { parseDatabaseAddress } from "../../src/runtime/index.ts";
import {
  type ApacheSoftware,
  describeSoftwareStep,
  isSoftwareInstalled,
  resolveSoftware,
} from "../../src/software/index.ts";
import { canSave } from "../../src/storm/drain/index.ts";
import { topologyFromThrift } from "../../src/storm/user-code/index.ts";
import {
  createSite,
  getClusterFilePath,
  getTraits,
  getWorkerStormVersion,
  type Loss,
  listEndpoints,
  listSteps,
  planJavaOnNodes,
} from "../index.ts";
import { fetchAllLosses } from "./host-upgrade.ts";
import { findIncompatibility } from "./incompatibility.ts";
import { cannotRunError } from "./migrate-errors.ts";
import { type Migration, titles } from "./migration.ts";
import type { RunningTopology } from "./running-topology.ts";
import { usesSavepoint } from "./states.ts";
import { getMigrateText } from "./texts.ts";

/** Returns Apache's programs that this machine needs after the migration. */
export function listRequiredSoftware(
  { context, desiredLayout, to }: Migration,
  running: readonly RunningTopology[],
): ApacheSoftware[] {
  const hasWorkers = to === "storm-lab" && running.some(({ topology }) => isJavaTopology(topology));
  const ofWorkers = hasWorkers
    ? [resolveSoftware(context.home, "apache-storm", getWorkerStormVersion(desiredLayout.spec))]
    : [];
  return [...createSite(context, desiredLayout).software, ...ofWorkers];
}

/** Throws SL-MIGRATE-LACKS, which names all topologies that cannot run. */
export async function requireRunnable(migration: Migration, running: readonly RunningTopology[]): Promise<void> {
  const { to } = migration;
  const lacks: { readonly name: string; readonly lack: StormLabError }[] = [];
  for (const one of running) {
    const lack = await findIncompatibility(migration, one);
    if (lack !== null) lacks.push({ name: one.base.name, lack });
  }
  if (lacks.length === 0) return;
  const formatReasons = (language: Language) =>
    lacks
      .map(
        ({ name, lack: { messages } }) =>
          `${name}: ${localize(language, messages.what)}: ${localize(language, messages.why)}`,
      )
      .join("; ");
  throw cannotRunError(
    titles[to],
    lacks.map(({ name }) => name),
    { en: formatReasons("en"), zh: formatReasons("zh") },
  );
}

/** The updated version of the user's cluster file. */
export interface UserClusterFile {
  readonly path: string;
  readonly text: string;
}

export interface MigrationPlan {
  /** The action that the user is asked to confirm. */
  readonly action: Text;
  /** The heading above the steps, which says whether an earlier attempt is being resumed. */
  readonly summary: Text;
  readonly steps: readonly Text[];
  readonly losses: readonly Loss[];
  /** The `host:port` of each DRPC server. The migration does not change them. */
  readonly drpcAddresses: readonly string[];
  /** True if topologies will need the storm-lab executable on Apache Storm's nodes, but none is available to upload. */
  readonly lacksExecutable: boolean;
}

/** Builds the plan. `own` is the user's cluster file, if it changes too. */
export async function describeMigration(
  migration: Migration,
  running: readonly RunningTopology[],
  own: UserClusterFile | null,
): Promise<MigrationPlan> {
  const { context, name, layout, desiredLayout, from, to, kept } = migration;
  const engine = titles[to];
  const software = await Promise.all(
    listRequiredSoftware(migration, running).map(async (one) =>
      (await isSoftwareInstalled(context.runtime, one)) ? [] : [one],
    ),
  );
  const names = running.map(({ base }) => base.name);
  const all = [...new Set([...(await kept.listTopologies()), ...names])].join(", ");
  const zookeeper = desiredLayout.spec.zookeeper.engine;
  const file = `${getClusterFilePath(context, name)}${own === null ? "" : `, ${own.path}`}`;
  const jdk = await planRequiredJdk(migration);
  const lines: Text[] = [
    ...(jdk === null ? [] : listSteps(jdk).map(({ text }) => text)),
    ...software.flat().map((each) => describeSoftwareStep(each)),
    ...(names.length === 0 ? [] : [getMigrateText("keep", { names: names.join(", ") })]),
    ...running.flatMap((one) => describeState(migration, one)),
    ...(names.length === 0 ? [] : [getMigrateText("stop", { names: names.join(", ") })]),
    ...(from === to ? [] : [getMigrateText("daemons")]),
    getMigrateText("file", { file, engine: to, zookeeper }),
    getMigrateText("start", { engine }),
    ...(all === "" ? [] : [getMigrateText("submit", { names: all })]),
  ];
  const isHalfDone = from === to && (await kept.isOpen());
  const needsExecutable = ({ topology }: RunningTopology) =>
    !isJavaTopology(topology) && topologyFromThrift(topology).components.some(({ shell }) => shell === undefined);
  return {
    action: getMigrateText("summary", { name, engine }),
    summary: getMigrateText(isHalfDone ? "goOnSummary" : "summary", { name, engine }),
    steps: lines,
    losses: await fetchAllLosses(migration, running),
    drpcAddresses: listEndpoints(layout, "drpc").map(({ host, port }) => `${host}:${port}`),
    lacksExecutable: to === "apache-storm" && context.executable === null && running.some(needsExecutable),
  };
}

/** Describes what happens to the topology's states and positions. */
function describeState(migration: Migration, one: RunningTopology): Text[] {
  const names = one.base.name;
  if (!canSave(one.topology)) return [];
  if (!usesSavepoint(migration, one)) return [getMigrateText("noSavepoint", { names })];
  const { stateDatabase } = migration;
  const moved = stateDatabase === undefined ? [] : one.sqliteFiles;
  const database = stateDatabase === undefined ? "" : parseDatabaseAddress(stateDatabase).shown;
  return [
    getMigrateText("savepoint", { names }),
    ...moved.map(({ key: file, host }) => getMigrateText("moveState", { names, file, host, database })),
  ];
}

/** Plans a JDK for the nodes that will run Apache's daemons. Returns null if there are none, or if they are local. */
export async function planRequiredJdk({ context, desiredLayout }: Migration) {
  const isNeeded = desiredLayout.software.some(({ program }) => program !== "apache-kafka");
  return isNeeded && !getTraits(desiredLayout.spec).sharesMachine ? planJavaOnNodes(context, desiredLayout) : null;
}
