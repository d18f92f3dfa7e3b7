/** Validates one topology whose code is packed, submits it, and waits until it runs. */
import { detectEngine, fetchNodeSystems, uploadFile } from "../client/index.ts";
import { isTopologyKey } from "../conf/index.ts";
import type { SavepointFile } from "../savepoint/index.ts";
import {
  type Conf,
  type ConfLike,
  type Consent,
  type KafkaSource,
  listKafkaSources,
  nameComponentSpecs,
  requireValidPattern,
  type StormTopology,
  stateKeys,
  toConf,
  validateConf,
  validateTopologyName,
} from "../topology/index.ts";
import {
  checkForApacheStorm,
  confFromJson,
  confToJson,
  findForeignAddons,
  type PackedCode,
  type SubmissionArguments,
  topologyToThrift,
  validateJsonConf,
} from "../user-code/index.ts";
import { waitForAssignment } from "./assignment.ts";
import type { SubmitContext, SubmittedTopology } from "./context.ts";
import { hasBatchesAndCalls, waitForFirstBatch } from "./first-batch.ts";
import { requireFreeName } from "./free-name.ts";
import { type Provision, prepareCluster, shieldFromInterruption } from "./provision.ts";
import { canReplace, type ReplaceFilter } from "./replace.ts";
import { listUnsavedComponents, type RestoredTopology } from "./savepoint/fit.ts";
import { fitSavepoint } from "./savepoint/fit-savepoint.ts";
import { requireOwnGroups } from "./shared-group.ts";
import { type Send, submitWithStates } from "./states/submit-states.ts";
import { waitForTuples } from "./tuple-flow.ts";
import { validateReplacement } from "./validate-replacement.ts";

export interface SubmitFileOptions extends SubmissionArguments {
  /** Overrides the topology name that the file specifies. */
  readonly name?: string | undefined;
  /** Overrides the topology's own conf. Keys that do not belong to a topology are omitted. Default: none. */
  readonly conf?: Conf;
  /** True if the spouts wait until the topology is activated. Default: false. */
  readonly inactive?: boolean;
  /** Decides whether a running topology of the same name is killed. By default the submission fails. */
  readonly replace?: ReplaceFilter | undefined;
  /** If true, spouts and stateful bolts start from scratch, and their stored data is deleted. Default: false. */
  readonly fresh?: boolean;
  /** The savepoint to restore states and positions from. Requires `states` in the context. */
  readonly from?: SavepointFile | undefined;
  /** Default: a submit that needs it is refused. */
  readonly consent?: Consent;
  /**
   * Whether to wait until the topology has slots. On Apache Storm this also waits for tuples to flow, and for Trident
   * with DRPC for the first batch. Default: true.
   */
  readonly wait?: boolean;
  /** True if each topology is checked and reported, without a call to nimbus. Default: false. */
  readonly dryRun?: boolean;
  /** Throws if the cluster cannot run the topology. It is called once the user's file has proved valid. */
  readonly checkCluster?: () => Promise<void>;
  /** Prepares the changes to the cluster's services, such as the topics that the spouts read. Null means none. */
  readonly provide?: (sources: readonly KafkaSource[]) => Promise<Provision | null>;
  /** The path of the storm-lab single executable to upload to Apache Storm, or null if there is none. */
  readonly executable: string | null;
}

export interface SubmittedFromFile extends SubmittedTopology {
  readonly topology: StormTopology;
}

export interface Submission {
  readonly name: string;
  readonly conf: ConfLike | null;
  readonly topology: StormTopology;
}

const confTitle = { en: "the topology configuration", zh: "topology 的配置" };

/** Throws SL-TOPOLOGY-NAME-TAKEN, and the errors of `submitWithStates` and of nimbus. */
export async function submitTopology(
  context: SubmitContext,
  options: SubmitFileOptions,
  submission: Submission,
  packed: PackedCode,
): Promise<SubmittedFromFile> {
  const { client, onEvent } = context;
  const { archive, entry, incomplete = [] } = packed;
  const { topology } = submission;
  const { description } = topology;
  const name = options.name ?? submission.name;
  const codeBytes = archive.length;
  // The caller overrides the user's conf, as Storm's command line does.
  const conf = { ...toConf(submission.conf), ...pickTopologyKeys(options.conf ?? {}) };
  validateTopologyName(name);
  validateConf(conf, confTitle);
  const thrift = topologyToThrift(description, entry);
  validateJsonConf(conf, confTitle);
  for (const each of description.components)
    ((each.conf[stateKeys.files] ?? []) as string[]).forEach(requireValidPattern);
  for (const text of description.warnings) onEvent({ type: "warning", text });
  for (const packageName of incomplete) onEvent({ type: "packageIncomplete", packageName });
  if (options.dryRun === true) {
    if (options.from !== undefined) await checkSavepoint(context, options.from, { name, description, conf });
    onEvent({ type: "dryRun", topology: { name, conf, description, codeBytes } });
    return { name, codeBytes, info: null, topology };
  }
  await options.checkCluster?.();
  const isApache = (await detectEngine(client.calls)) === "apache-storm";
  if (isApache) checkForApacheStorm(description);
  await reportForeignAddons(context, packed);
  const replaces = await canReplace(client, name, options.replace);
  if (!replaces) await requireFreeName(context, name);
  await requireOwnGroups(client.calls, name, thrift);
  await using provision = (await options.provide?.(listKafkaSources(description.components))) ?? null;
  if (replaces || provision !== null)
    await validateReplacement(client, { name, topology: thrift, jsonConf: confToJson(conf, confTitle) });
  const isFresh = options.fresh === true;
  const isInactive = options.inactive === true;
  const upload = async (ownConf: Conf): Promise<Send> => {
    const parts = { description, packed, conf: ownConf, executable: options.executable };
    const sent = isApache
      ? await (await import("./apache.ts")).prepareForApacheStorm(context, parts)
      : { topology: thrift, jsonConf: confToJson(ownConf, confTitle) };
    const uploadedJarLocation = await uploadFile(client, archive, (sentBytes, totalBytes) =>
      onEvent({ type: "uploadProgress", sentBytes, totalBytes }),
    );
    return async (added, isPaused, handover) => {
      const shielded = shieldFromInterruption(context, context.states?.savepoints);
      await prepareCluster(shielded, { name, replaces, ...handover }, provision);
      const jsonConf = confToJson({ ...confFromJson(sent.jsonConf, confTitle), ...added }, confTitle);
      const initial_status = isPaused ? "INACTIVE" : "ACTIVE";
      await shielded.client.calls.submitTopologyWithOpts({
        name,
        uploadedJarLocation,
        ...sent,
        jsonConf,
        options: { initial_status },
      });
    };
  };
  const { from, consent = { isGiven: false } } = options;
  const notice = await submitWithStates(context, {
    topology: { name, description, conf },
    sources: packed.sources,
    overwritten: provision?.overwritten ?? null,
    ...{ isApache, replaces, isFresh, isInactive, consent, from, upload },
  });
  const info = options.wait === false ? null : await waitForAssignment(context, name);
  const names = nameComponentSpecs(description.components);
  onEvent({ type: "submitted", topology: { name, codeBytes, info }, names });
  if (notice !== null) onEvent({ type: "state", name, notice });
  const hasSlots = info !== null && info.executors.length > 0;
  if (hasSlots && !isInactive) await reportFirstWork(context, name, topology, isApache);
  return { name, codeBytes, info, topology };
}

async function reportFirstWork(
  context: SubmitContext,
  name: string,
  { description }: StormTopology,
  isApache: boolean,
): Promise<void> {
  const { onEvent } = context;
  if (isApache) {
    onEvent({ type: "waitingForTuples", name });
    onEvent({ type: "tupleFlow", name, flow: await waitForTuples(context, name) });
  } else if (hasBatchesAndCalls(description)) {
    onEvent({ type: "firstBatch", name, state: "awaited" });
    onEvent({ type: "firstBatch", name, state: (await waitForFirstBatch(context, name)) ? "committed" : "missing" });
  }
}

async function reportForeignAddons({ client, onEvent }: SubmitContext, { addons = [] }: PackedCode): Promise<void> {
  const foreign = addons.length === 0 ? [] : findForeignAddons(addons, await fetchNodeSystems(client.calls));
  if (foreign.length > 0) onEvent({ type: "foreignAddons", addons: foreign });
}

/** Checks the savepoint without a cluster, for a dry run. Throws SL-SAVEPOINT-RESTORE if it does not match. */
async function checkSavepoint(
  { onEvent }: SubmitContext,
  file: SavepointFile,
  topology: RestoredTopology,
): Promise<void> {
  const components = listUnsavedComponents(await fitSavepoint(file, topology), topology);
  if (components.length > 0) onEvent({ type: "notInSavepoint", components });
}

/** Omits Storm's keys that do not belong to a topology, because they only say where the cluster is. */
function pickTopologyKeys(conf: Conf): Conf {
  return Object.fromEntries(Object.entries(conf).filter(([key]) => isTopologyKey(key)));
}
