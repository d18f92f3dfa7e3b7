/** Starts or changes a cluster. Each operation takes the lock, builds the new cluster.yaml, and calls `converge`. */

import { dirname, resolve } from "../../src/platform/base/paths.ts";
import type { Service } from "../../src/services/index.ts";
import { hasService } from "../../src/services/index.ts";
import { findSchedulerFile } from "../../src/storm/conf/index.ts";
import { type ClusterSpec, defaultSpec } from "../cluster/cluster-spec.ts";
import { editClusterFile } from "../cluster/edit-cluster-file.ts";
import type { ClusterFile } from "../cluster/file-copy.ts";
import { parseClusterFile, readClusterFileText } from "../cluster/read-cluster-file.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { formatClusterFile } from "../cluster/template.ts";
import {
  getClusterFilePath,
  listClusterNames,
  listDeletedClusters,
  type ProvisionContext,
  requireCluster,
} from "../site/provision-context.ts";
import { findLocalClusterFile, readEditableFile, readRunningFile, resolveClusterFile } from "./cluster-file.ts";
import { converge, type UpCallbacks, type UpOptions, type UpResult } from "./converge.ts";
import { withClusterLock } from "./lock.ts";

const schedulerKey = ["storm", "storm.scheduler"];
const defaultScheduler = "org.apache.storm.scheduler.DefaultScheduler";

/** Selects a cluster. The optional values override the cluster file, and are validated and saved into it. */
export interface ClusterRequest {
  /** The cluster's name. Null selects the name in the file, or else the only existing cluster. */
  readonly name: string | null;
  /**
   * The cluster file. Null selects ./cluster.yaml if no name is given, else the existing cluster's file, else defaults.
   */
  readonly file: string | null;
  readonly pace?: string | undefined;
  /** The port setting. `free` moves the cluster to a new block, even if it already has one. */
  readonly ports?: number | string | undefined;
  readonly supervisors?: number | string | undefined;
  readonly zooKeeperServers?: number | string | undefined;
  /** The path of a scheduler's file, or `default` for Storm's. */
  readonly scheduler?: string | undefined;
  /** Adds the files for Prometheus. It is also started, if it is installed and the cluster can run it. */
  readonly prometheus?: { readonly isInstalled: boolean } | undefined;
  /** Services to add to those in the file. */
  readonly services?: readonly Service[];
}

/** Creates the cluster, or changes it to what the request describes. See `converge` for the errors. */
export async function up(
  context: ProvisionContext,
  request: ClusterRequest,
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  const { name, file } = await resolveRequest(context, request);
  const fileName = request.file ?? "cluster.yaml";
  const all = { fileName, isNewBlock: request.ports === "free", ...options };
  return withClusterLock(context, name, () => converge(context, name, file, all, callbacks));
}

/**
 * Starts a cluster's stopped daemons. If the cluster does not exist, creates it with the default size on free ports.
 */
export function ensureUp(context: ProvisionContext, name: string, callbacks: UpCallbacks): Promise<UpResult> {
  return withClusterLock(context, name, async () => {
    const exists = (await listClusterNames(context)).includes(name);
    const file = exists
      ? await readRunningFile(context, name)
      : { text: formatClusterFile({ ...defaultSpec, name, ports: "free" }), source: null };
    return converge(context, name, file, { yes: !exists, skipIfUnchanged: true }, callbacks);
  });
}

/**
 * Restarts the nodes one by one with this program. Edits in the user's file wait for the next `up`. Rejects with
 * SL-CLUSTER-NONE.
 */
export function upgrade(
  context: ProvisionContext,
  name: string,
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  return withExistingCluster(context, name, async () =>
    converge(context, name, await readRunningFile(context, name), { ...options, upgrade: true }, callbacks),
  );
}

const counts = {
  supervisors: { path: ["supervisors", "count"], read: (spec) => spec.supervisors.count },
  slots: { path: ["supervisors", "slots"], read: (spec) => spec.supervisors.slots },
  zookeeper: { path: ["zookeeper", "servers"], read: (spec) => spec.zookeeper.servers },
  nimbus: { path: ["nimbus", "count"], read: (spec) => spec.nimbus.count },
  drpc: { path: ["drpc", "count"], read: (spec) => spec.drpc.count },
  ui: { path: ["ui", "count"], read: (spec) => spec.ui.count },
} satisfies Record<string, { readonly path: readonly string[]; readonly read: (spec: ClusterSpec) => number }>;

export interface ScaleChange {
  readonly role: keyof typeof counts;
  readonly count: number;
  /**
   * True means that `count` is added to the number in the file, and may be negative.
   * False means that it replaces that number.
   */
  readonly isRelative: boolean;
}

/**
 * Writes new counts into an existing cluster's file, and applies it.
 * Rejects with SL-CLUSTER-NONE, and with the file's errors.
 */
export function scaleCluster(
  context: ProvisionContext,
  name: string,
  changes: readonly ScaleChange[],
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  return withExistingCluster(context, name, async () => {
    const file = await readEditableFile(context, name);
    const spec = await parseClusterFile(file.text, file.source ?? "cluster.yaml");
    let { text } = file;
    for (const { role, count, isRelative } of changes)
      text = editClusterFile(text, counts[role].path, isRelative ? counts[role].read(spec) + count : count);
    await parseClusterFile(text, null);
    return converge(context, name, { ...file, text, isEdited: true }, options, callbacks);
  });
}

/** Resets nimbus to Storm's default scheduler. Other edits in the user's file wait for the next `up`. */
export function useDefaultScheduler(
  context: ProvisionContext,
  name: string,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  const edit = ({ text }: ClusterFile) => editClusterFile(text, schedulerKey, defaultScheduler);
  return withClusterLock(context, name, async () => {
    const running = await readRunningFile(context, name);
    const own = await readEditableFile(context, name);
    const result = await converge(context, name, { ...running, text: edit(running) }, { mayRestart: true }, callbacks);
    if (own.source !== null) await context.runtime.fs.writeFile(own.source, Buffer.from(edit(own)));
    return result;
  });
}

async function withExistingCluster(
  context: ProvisionContext,
  name: string,
  work: () => Promise<UpResult>,
): Promise<UpResult> {
  await requireCluster(context, name);
  return withClusterLock(context, name, work);
}

async function resolveRequest(
  context: ProvisionContext,
  request: ClusterRequest,
): Promise<{ name: string; file: ClusterFile }> {
  const { pace, ports, supervisors, zooKeeperServers, scheduler, prometheus } = request;
  const base = await findClusterFile(context, request.name, request.file === null ? null : resolve(request.file));
  const spec = await parseClusterFile(base.text, base.source ?? request.file ?? "cluster.yaml");
  const name = request.name ?? spec.name;
  const edits: Array<[readonly string[], unknown]> = [];
  if (name !== spec.name) edits.push([["name"], name]);
  if (pace !== undefined) edits.push([["pace"], pace]);
  if (ports !== undefined) edits.push([["ports"], ports]);
  if (supervisors !== undefined) edits.push([counts.supervisors.path, supervisors]);
  if (zooKeeperServers !== undefined) edits.push([counts.zookeeper.path, zooKeeperServers]);
  if (scheduler !== undefined)
    edits.push([schedulerKey, scheduler === "default" ? defaultScheduler : resolve(scheduler)]);
  if (prometheus !== undefined)
    edits.push([["prometheus"], getTraits(spec).canRunPrometheus && prometheus.isInstalled ? "server" : "file"]);
  const added = (request.services ?? []).filter((service) => !hasService(spec.services, service));
  if (added.length > 0) edits.push([["services"], [...(spec.services ?? []), ...added]]);
  const text = edits.reduce((before, [path, value]) => editClusterFile(before, path, value), base.text);
  await parseClusterFile(text, null);
  if (edits.length > 0) return { name, file: { text, source: base.source, isEdited: true } };
  // The start scripts pass the copy as the file, and the copy must keep pointing to the user's original.
  const isCopy = request.file !== null && resolve(request.file) === getClusterFilePath(context, name);
  return { name, file: isCopy ? await readRunningFile(context, name) : base };
}

async function findClusterFile(
  context: ProvisionContext,
  named: string | null,
  path: string | null,
): Promise<ClusterFile> {
  const file = path ?? (named === null ? await findLocalClusterFile(context) : null);
  if (file !== null) {
    const text = await readClusterFileText(context.runtime, file);
    const { name, storm } = await parseClusterFile(text, String(path ?? "cluster.yaml"));
    const meant =
      named === null || named === name ? await resolveClusterFile(context, name, file, text) : { text, source: null };
    const scheduler = findSchedulerFile(storm);
    if (meant.source !== null || scheduler === null) return meant;
    // Make the scheduler's path absolute, because the copy does not record which folder the original file was in.
    return { text: editClusterFile(meant.text, schedulerKey, resolve(dirname(file), scheduler)), source: null };
  }
  const names = await listClusterNames(context);
  const existing = named ?? (names.length === 1 ? (names[0] ?? null) : null);
  if (existing !== null && names.includes(existing)) return readEditableFile(context, existing);
  const [deleted] = named === null && names.length === 0 ? await listDeletedClusters(context) : [];
  return { text: formatClusterFile({ ...defaultSpec, name: named ?? deleted ?? defaultSpec.name }), source: null };
}
