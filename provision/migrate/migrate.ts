/**
 * Migrates a cluster to the other engine: checks compatibility, plans, asks for confirmation, and executes the plan.
 */
import { dirname } from "../../src/platform/base/paths.ts";
import { requireOwnKeys } from "../doctor/preflight.ts";
import {
  confirmLosses,
  createSite,
  describeUnagreedExposure,
  editClusterFile,
  formatClusterFileCopy,
  getClusterFilePath,
  loadCluster,
  type ProvisionContext,
  parseClusterFile,
  prepareChange,
  readDeployedEngine,
  readEditableFile,
  readRunningFile,
  resolveClusterLayout,
  withClusterLock,
  withExposureAgreed,
} from "../index.ts";
import { executeMigration } from "./execute-migration.ts";
import { createOperations, type Engine, type Migration, type MigrationProgress } from "./migration.ts";
import { MigrationStore } from "./migration-store.ts";
import { describeMigration, type MigrationPlan, requireRunnable, type UserClusterFile } from "./plan.ts";
import { requireReachableData } from "./reachable-data.ts";
import { fetchRunningTopologies, requireBlobs } from "./running.ts";
import type { RunningTopology } from "./running-topology.ts";
import { findMigrationLosses, requireMovableStates } from "./states.ts";
import { getMigrateText } from "./texts.ts";

export interface MigrateOptions {
  readonly engine: Engine;
  /** The ZooKeeper implementation to run afterwards. Default: the one that matches the engine. */
  readonly zookeeper?: "storm-lab" | "apache" | undefined;
  /** How long pending tuples may take to finish, in seconds. Default: each topology's message timeout. */
  readonly waitSecs?: number | undefined;
  /** False means that no savepoints are taken, so states and positions stay where they are. Default: true. */
  readonly savepoints?: boolean | undefined;
  /** The address of a Redis to move SQLite states into. Default: states stay in SQLite. */
  readonly state?: string | undefined;
  /** True means that the checks run and the plan is returned, but nothing is changed. Default: false. */
  readonly dryRun?: boolean;
  /** True means that `confirm` is not called. Default: false. */
  readonly yes?: boolean;
  /** Whether a topology without a savepoint is allowed to lose its in-memory state. Default: false. */
  readonly acceptStateLoss?: boolean;
  /** True means that the user has agreed to start Apache's daemons, although they admit others. Default: false. */
  readonly exposeApache?: boolean;
}

export interface MigrateCallbacks extends MigrationProgress {
  /** Asks for confirmation after all checks. Rejecting cancels the migration before anything changes. */
  confirm(plan: MigrationPlan): Promise<void>;
}

/** `unchanged`: the cluster already runs as wanted. `planned`: it was a dry run. */
export type MigrateResult =
  { readonly outcome: "unchanged" | "migrated" } | { readonly outcome: "planned"; readonly plan: MigrationPlan };

/**
 * Migrates a cluster under its lock. After a failure, call it again to resume, or with the old engine to roll back.
 * Rejects with the errors of `up`, and with SL-MIGRATE-… and SL-SAVEPOINT-… errors.
 */
export function migrateCluster(
  context: ProvisionContext,
  name: string,
  options: MigrateOptions,
  callbacks: MigrateCallbacks,
): Promise<MigrateResult> {
  return withClusterLock(context, name, async () =>
    migrate(await loadMigration(context, name, options, callbacks), options, callbacks),
  );
}

async function migrate(
  migration: Migration,
  options: MigrateOptions,
  callbacks: MigrateCallbacks,
): Promise<MigrateResult> {
  const { context, from, to, layout, desiredLayout, kept, clusterFile } = migration;
  const isOpen = from !== to || (await kept.isOpen());
  if (!isOpen && layout.spec.zookeeper.engine === desiredLayout.spec.zookeeper.engine) return { outcome: "unchanged" };
  // Looks for problems on the new engine while the old one still runs.
  const fileName = clusterFile.source ?? "cluster.yaml";
  requireOwnKeys(desiredLayout.spec, fileName);
  await callbacks.up.preflight.check(
    context,
    await prepareChange(context, desiredLayout.spec, formatClusterFileCopy(clusterFile)),
    fileName,
  );
  await createSite(context, layout).requireNewPorts(desiredLayout);
  const running = from === to ? null : await runningNow(migration);
  await requireRunnable(migration, running ?? []);
  requireMovableStates(migration, running ?? []);
  await requireReachableData(migration, running ?? []);
  const copy = await updateUserFile(migration);
  if (options.dryRun === true)
    return { outcome: "planned", plan: await describeMigration(migration, running ?? [], copy) };
  const consent = { isGiven: migration.acceptsStateLoss, ask: callbacks.up.askAboutLoss };
  await confirmLosses(migration.name, findMigrationLosses(migration, running ?? []), consent);
  const exposure = describeUnagreedExposure({
    ...desiredLayout.spec,
    exposeApache: await hasAgreed(migration, options),
  });
  if (exposure !== null) await callbacks.up.confirmExposure(exposure);
  if (options.yes !== true) await callbacks.confirm(await describeMigration(migration, running ?? [], copy));
  await executeMigration(migration, running, copy).catch((error: unknown) => {
    callbacks.up.onWarning(getMigrateText("broken", { to, from: to === "storm-lab" ? "apache-storm" : "storm-lab" }));
    throw error;
  });
  return { outcome: "migrated" };
}

async function loadMigration(
  context: ProvisionContext,
  name: string,
  options: MigrateOptions,
  progress: MigrationProgress,
): Promise<Migration> {
  const { engine: to, zookeeper = to === "storm-lab" ? to : "apache", waitSecs } = options;
  const layout = await loadCluster(context, name);
  const formerFile = await readRunningFile(context, name);
  const clusterFile = { ...formerFile, text: withEngines(formerFile.text, to, zookeeper) };
  const desiredLayout = await resolveClusterLayout(context, {
    ...(await parseClusterFile(clusterFile.text, "cluster.yaml")),
    name,
  });
  const from = (await readDeployedEngine(context, name)) ?? layout.spec.engine;
  const kept = new MigrationStore(context.runtime, dirname(getClusterFilePath(context, name)));
  const operations = createOperations(context, layout, progress);
  return {
    progress,
    operations,
    context,
    name,
    layout,
    from,
    to,
    desiredLayout,
    formerFile,
    clusterFile,
    kept,
    waitSecs,
    takesSavepoints: options.savepoints !== false,
    acceptsStateLoss: options.acceptStateLoss === true,
    stateDatabase: options.state,
  };
}

function withEngines(text: string, engine: Engine, zookeeper: string): string {
  const edited = editClusterFile(editClusterFile(text, ["engine"], engine), ["zookeeper", "engine"], zookeeper);
  // The file is applied only after the user has agreed.
  return engine === "apache-storm" || zookeeper === "apache" ? withExposureAgreed(edited) : edited;
}

/** The user's file counts, even if its setting has not been applied yet. */
async function hasAgreed({ context, name }: Migration, { exposeApache = false }: MigrateOptions): Promise<boolean> {
  const { text, source } = await readEditableFile(context, name);
  return exposeApache || (await parseClusterFile(text, source)).exposeApache === true;
}

/** Returns the running topologies, or null if nimbus is not running. Throws SL-MIGRATE-BLOB. */
async function runningNow(migration: Migration): Promise<RunningTopology[] | null> {
  const { operations } = migration;
  const rows = await operations.site.list();
  if (!rows.some(({ role, state }) => role === "nimbus" && state === "running")) return null;
  await using cluster = await operations.connect();
  const running = await fetchRunningTopologies(cluster);
  await requireBlobs(migration, cluster.client, running);
  return running;
}

/** Returns the updated text of the user's cluster file, or null if there is no such file. */
async function updateUserFile({ context, name, to, desiredLayout }: Migration): Promise<UserClusterFile | null> {
  const { text, source } = await readEditableFile(context, name);
  return source === null ? null : { path: source, text: withEngines(text, to, desiredLayout.spec.zookeeper.engine) };
}
