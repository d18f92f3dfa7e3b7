/**
 * Restores a savepoint into a topology that is being submitted, on either engine. The topology is submitted inactive,
 * with a new generation of its state. The components open only when it is activated, so the sources' positions can be
 * written first.
 */
import { getErrorMessage, isStormLabError } from "../../../platform/base/index.ts";
import { AuthorizationException, NotAliveException } from "../../../platform/wire/thrift/index.ts";
import { pause } from "../../../runtime/index.ts";
import { discardBlobs, openBlobMeta, writeBlob } from "../../client/index.ts";
import { canSave, discardLeftoverBlobs, type SavepointContext } from "../../drain/index.ts";
import {
  getPendingPath,
  getRestorePath,
  getUnfinishedPath,
  parseEntries,
  parsePosition,
  type RestorePlan,
  type SavepointFile,
  type Section,
  type StoredSection,
  toBlobKey,
  toBlobPrefix,
} from "../../savepoint/index.ts";
import { type Conf, countTasks, resolveStatePath, savepointKeys } from "../../topology/index.ts";
import { topologyFromThrift } from "../../user-code/index.ts";
import { waitForAssignment } from "../assignment.ts";
import { killWithoutWait } from "../replace.ts";
import { notRestoredError } from "./errors.ts";
import { listUnsavedComponents, type RestoredTopology, requireOwnStreams } from "./fit.ts";
import { fitSavepoint } from "./fit-savepoint.ts";
import { waitUntilLoaded } from "./wait-until-loaded.ts";

/** How long the restored positions must stay unchanged, because old workers may still be overwriting them. */
const settleMs = 1000;
const settleAttemptsMax = 30;

/**
 * Cleans up after a command that died during a restore, and kills its topology. The tasks of an active topology first
 * get time to finish the restore. Returns false if they do, or if there is no unfinished restore.
 */
export async function abandonRestore(context: SavepointContext, name: string): Promise<boolean> {
  const { client, transactional } = context;
  const { id, status } = await client.calls.getTopologyInfoByName({ name });
  const restoreId = (JSON.parse(await client.calls.getTopologyConf({ id })) as Conf)[savepointKeys.restoreId];
  const text = typeof restoreId === "string" ? await transactional.get(getRestorePath(restoreId)) : null;
  if (!text) return false;
  const plan = JSON.parse(text) as RestorePlan;
  const isActive = status === "ACTIVE" || status === "REBALANCING";
  const isRestored = isActive && plan.isReady && (await hasLoaded(context, name, String(restoreId)));
  if (!isRestored && status !== "KILLED") await killWithoutWait(client, name);
  await removePlan(context, String(restoreId), plan.sections);
  return !isRestored;
}

async function hasLoaded(context: SavepointContext, name: string, id: string): Promise<boolean> {
  try {
    await waitUntilLoaded(context, name, id);
    return true;
  } catch (error) {
    if (isStormLabError(error, "SL-SAVEPOINT-RESTORE") && !context.signal.aborted) return false;
    throw error;
  }
}

async function removePlan(
  { client, transactional }: SavepointContext,
  id: string,
  sections: readonly StoredSection[],
): Promise<void> {
  await discardBlobs(
    client,
    sections.map(({ blobKey }) => blobKey),
  );
  await transactional.remove(getRestorePath(id));
}

/** Removes what a failed restore has left. Call it once the topology has left that generation. */
export async function forgetUnfinishedRestore(
  { client, transactional }: SavepointContext,
  name: string,
): Promise<void> {
  const id = await transactional.get(getUnfinishedPath(name));
  if (id) await transactional.remove(getRestorePath(id));
  await transactional.remove(getUnfinishedPath(name));
  await discardLeftoverBlobs(client, toBlobPrefix(name, "restore"));
}

/** Throws SL-STATE-MISMATCH if another topology runs with one of the Trident streams that write to a database. */
export async function requireUnsharedStreams(context: SavepointContext, topology: RestoredTopology): Promise<void> {
  requireOwnStreams(topology, await fetchOthers(context, topology.name));
}

/** Returns the other running topologies that have state. */
async function fetchOthers({ client: { calls } }: SavepointContext, ownName: string): Promise<RestoredTopology[]> {
  const others: RestoredTopology[] = [];
  for (const { id, name, status } of (await calls.getClusterInfo()).topologies) {
    if (name === ownName || status === "KILLED") continue;
    try {
      const topology = await calls.getUserTopology({ id });
      if (!canSave(topology)) continue;
      const conf = JSON.parse(await calls.getTopologyConf({ id })) as Conf;
      others.push({ name, description: topologyFromThrift(topology), conf });
    } catch (error) {
      // Skip a topology that has ended in the meantime or belongs to another user.
      if (!NotAliveException.is(error) && !AuthorizationException.is(error)) throw error;
    }
  }
  return others;
}

export class Restore {
  /** The settings to add to the topology's conf. The topology must be submitted inactive and fresh. */
  readonly conf: Conf;
  readonly #context: SavepointContext;
  readonly #file: SavepointFile;
  readonly #topology: RestoredTopology;
  readonly #id: string;
  /** The sections of the file, with the ids that their components have now. */
  readonly #fitted: readonly Section[];
  readonly #sections: StoredSection[] = [];

  /**
   * Validates the restore without changing anything. Throws SL-SAVEPOINT-RESTORE if the file does not match the
   * topology, and the errors of `requireUnsharedStreams`.
   */
  static async prepare(context: SavepointContext, file: SavepointFile, topology: RestoredTopology): Promise<Restore> {
    const fitted = await fitSavepoint(file, topology);
    await requireUnsharedStreams(context, topology);
    return new Restore(context, file, topology, fitted);
  }

  private constructor(
    context: SavepointContext,
    file: SavepointFile,
    topology: RestoredTopology,
    fitted: readonly Section[],
  ) {
    this.#fitted = fitted;
    this.#context = context;
    this.#file = file;
    this.#topology = topology;
    this.#id = Buffer.from(context.runtime.random.bytes(8)).toString("hex");
    this.conf = { [savepointKeys.restoreId]: this.#id };
  }

  /** The ids of the stateful components for which the savepoint has no data. */
  get unsavedComponents(): string[] {
    return listUnsavedComponents(this.#fitted, this.#topology);
  }

  /** The ids of the bolts that grew from one task to several. Their keys could not be checked against the grouping. */
  get dividedComponents(): string[] {
    return this.#fitted
      .filter((each) => each.groupingFields !== undefined && each.tasks === 1 && each.entries > 0)
      .map(({ component }) => component);
  }

  /**
   * Uploads the states, calls `submit`, writes the positions, activates the topology, and waits until each task has
   * loaded its state. After an error, the new topology is killed, and nothing of the savepoint stays on the cluster.
   * Throws SL-SAVEPOINT-RESTORE, and the errors of `submit`, nimbus and ZooKeeper.
   */
  async run(submit: () => Promise<void>): Promise<void> {
    const { client, transactional } = this.#context;
    const { name } = this.#topology;
    const unfinished = getUnfinishedPath(name);
    const earlierId = await transactional.get(unfinished);
    // Once the submission is sent, keep the unfinished-restore marker even on failure: nimbus may have accepted it.
    let isSent = false;
    let isSubmitted = false;
    try {
      await this.#upload();
      await this.#writePlan(false);
      await transactional.set(unfinished, this.#id);
      isSent = true;
      await submit();
      isSubmitted = true;
      const { id } = await waitForAssignment(this.#context, name);
      await this.#writePositions(JSON.parse(await client.calls.getTopologyConf({ id })) as Conf);
      await this.#markTasksPending();
      await this.#writePlan(true);
      await client.calls.activate({ name });
      await waitUntilLoaded(this.#context, name, this.#id);
    } catch (error) {
      // Kill the topology before deleting the plan, because without the plan its tasks would start with empty states.
      if (isSubmitted) await killWithoutWait(client, name);
      await removePlan(this.#context, this.#id, this.#sections).catch(() => undefined);
      if (!isSent && earlierId === null) await transactional.remove(unfinished).catch(() => undefined);
      if (!isSubmitted || isStormLabError(error, "SL-SAVEPOINT-RESTORE")) throw error;
      const reason = getErrorMessage(error);
      throw notRestoredError(name, { en: reason, zh: reason });
    }
    await transactional.remove(unfinished);
    await transactional.remove(getRestorePath(this.#id));
    if (earlierId) await transactional.remove(getRestorePath(earlierId));
    await discardLeftoverBlobs(client, toBlobPrefix(name));
  }

  async #upload(): Promise<void> {
    const { client, onProgress } = this.#context;
    const file = this.#file;
    const totalBytes = file.sections.reduce(
      (sum, section) => sum + (section.kind === "positions" ? 0 : section.bytes),
      0,
    );
    let bytes = 0;
    async function* read(index: number): AsyncGenerator<Uint8Array> {
      for await (const chunk of file.readSection(index)) {
        yield chunk;
        bytes += chunk.length;
        onProgress({ step: "uploading", bytes, totalBytes });
      }
    }
    for (const [index, section] of this.#fitted.entries()) {
      if (section.kind === "positions") continue;
      const blobKey = toBlobKey(this.#topology.name, "restore", this.#id, index);
      this.#sections.push({ ...section, blobKey });
      await writeBlob(client, blobKey, read(index), openBlobMeta);
    }
  }

  /** Creates a pending znode for each task, which the task deletes once it has loaded its state. */
  async #markTasksPending(): Promise<void> {
    const { transactional } = this.#context;
    const { description, conf } = this.#topology;
    const loading = description.components.filter(({ id }) => this.#sections.some(({ component }) => component === id));
    for (const { id, parallelismHint, conf: own } of loading) {
      const tasks = countTasks(parallelismHint, { ...conf, ...own });
      for (let index = 0; index < tasks; index++) await transactional.set(getPendingPath(this.#id, id, index), "0");
    }
  }

  async #writePlan(isReady: boolean): Promise<void> {
    const plan: RestorePlan = { isReady, sections: this.#sections };
    await this.#context.transactional.set(getRestorePath(this.#id), JSON.stringify(plan));
  }

  /** `submittedConf` has the generation that nimbus has chosen. */
  async #writePositions(submittedConf: Conf): Promise<void> {
    const { transactional, runtime } = this.#context;
    const nodes = await this.#readPositions(submittedConf);
    let changed: string | undefined;
    for (let attempt = 0; attempt < settleAttemptsMax; attempt++) {
      for (const path of nodes.keys()) await transactional.remove(path);
      for (const [path, text] of nodes) if (text !== "") await transactional.set(path, text);
      await pause(runtime.timers, settleMs);
      const found = await Promise.all([...nodes.keys()].map(async (path) => (await transactional.get(path)) ?? ""));
      changed = [...nodes].find(([, text], index) => text !== found[index])?.[0];
      if (changed === undefined) return;
    }
    throw notRestoredError(this.#topology.name, {
      en: `the position at ${changed} in ZooKeeper differed from the savepoint's after ${settleAttemptsMax} attempts to write it`,
      zh: `尝试写入 ${settleAttemptsMax} 次之后，ZooKeeper 中 ${changed} 处的位置仍与 savepoint 中的不一致`,
    });
  }

  /** Returns the content of each position znode by its path in the new topology. An empty string means no data. */
  async #readPositions(submittedConf: Conf): Promise<ReadonlyMap<string, string>> {
    const { name, description } = this.#topology;
    const nodes = new Map<string, string>();
    for (const [index, { kind, component }] of this.#fitted.entries()) {
      if (kind !== "positions") continue;
      const conf = { ...submittedConf, ...description.components.find(({ id }) => id === component)?.conf };
      for await (const entries of parseEntries(this.#file.readSection(index))) {
        for (const { path, text } of entries.map(parsePosition))
          nodes.set(resolveStatePath({ conf, topologyName: name }, path), text);
      }
    }
    return nodes;
  }
}
