/**
 * Turns a client's submission into a running topology. The submission is validated and normalized, and its blobs are
 * stored and replicated. Only then is the topology registered. After a failure, the periodic cleanup removes the
 * orphaned blobs.
 */
import { getErrorMessage, isStormLabError, settleAll, writeJson } from "../../platform/base/index.ts";
import {
  AlreadyAliveException,
  applicationError,
  isJavaTopology,
  type StormBase,
  type StormTopology,
  type SubmitOptions,
} from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { waitFor } from "../../runtime/index.ts";
import type { ClusterState } from "../cluster-state/index.ts";
import { defaultBlobMeta, explainNoJava, getTopologyBlobKeys } from "../cluster-state/index.ts";
import type { StormConf } from "../conf/index.ts";
import { redactConf } from "../conf/index.ts";
import type { BlobStore } from "./blobs/blob-store.ts";
import { type ConfObject, getConfNumber } from "./conf-values.ts";
import type { Inbox } from "./inbox.ts";
import type { LeaderRole, Term } from "./leader-role.ts";
import { normalizeConf, normalizeTopology } from "./normalize.ts";
import { assignStateGeneration } from "./state-generations.ts";
import { startExecutors } from "./system-topology.ts";
import type { TopologyActions } from "./topology-actions.ts";
import { findTopology } from "./topology-names.ts";
import type { TopologyStore } from "./topology-store.ts";
import { validateName, validateSubmission } from "./validate-topology.ts";

interface SharedContext {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly state: ClusterState;
  readonly blobs: BlobStore;
  readonly store: TopologyStore;
  readonly inbox: Inbox;
  readonly leader: LeaderRole;
  readonly actions: TopologyActions;
}

export interface SubmissionContext extends SharedContext {
  /** The Storm version for topologies that do not specify one. */
  readonly stormVersion: string;
  /** The owner of all topologies. Security is off, so it is the user that nimbus runs as. */
  readonly user: string;
  readonly submitted: () => void;
}

export interface SubmitRequest {
  readonly name: string;
  readonly uploadedJarLocation: string;
  readonly jsonConf: string;
  readonly topology: StormTopology;
  readonly options: SubmitOptions;
}

/** The poll interval while waiting for the code to be replicated. */
const replicationPollMs = 250;
/** How long a submission waits for this nimbus to regain leadership after its ZooKeeper session has expired. */
const newTermTimeoutMs = 10_000;
const newTermPollMs = 250;

/** Leadership was lost before the topology was created, so the submission can be retried. */
class LeadLostError extends Error {}

export class Submissions {
  readonly #context: SubmissionContext;
  /** The names of the topologies that are being submitted. */
  readonly #names = new Set<string>();
  readonly #ids = new Set<string>();
  #count = 0;

  constructor(context: SubmissionContext) {
    this.#context = context;
  }

  /** The ids of topologies that are being submitted. */
  get inFlight(): Iterable<string> {
    return this.#ids;
  }

  /**
   * Throws AlreadyAliveException and InvalidTopologyException. As in Storm 2.8.3, the upload is kept until it expires,
   * so another submission can reuse it.
   *
   * If this nimbus loses leadership before the topology exists, it retries once after regaining it, and otherwise
   * throws Storm's "not a leader".
   */
  async submit(request: SubmitRequest): Promise<void> {
    const { runtime, leader } = this.#context;
    const term = await leader.require();
    try {
      await this.#submitInTerm(request, term);
    } catch (error) {
      if (!(error instanceof LeadLostError)) throw error;
      runtime.log.warn(`Lost leadership during the submission of ${request.name}: ${error.message}`);
      const wait = { what: "a new term", intervalMs: newTermPollMs, timeoutMs: newTermTimeoutMs };
      await waitFor(runtime, wait, () => (leader.term ?? term) !== term);
      await this.#submitInTerm(request, await leader.require());
    }
  }

  async #submitInTerm(request: SubmitRequest, term: Term): Promise<void> {
    const { conf, state, blobs, stormVersion } = this.#context;
    const { name } = request;
    validateName(name);
    await this.assertFree(name);
    const whyNoJava = isJavaTopology(request.topology) ? explainNoJava(await state.getSupervisorInfos()) : null;
    const cluster = { isApache: false, conf, blobs, stormVersion, whyNoJava };
    const submittedConf = validateSubmission(request.topology, request.jsonConf, cluster);
    if (this.#names.has(name)) throw alreadyAliveError(name, "it is currently being submitted");
    this.#names.add(name);
    try {
      await this.#start(request, submittedConf, term);
    } finally {
      this.#names.delete(name);
    }
    this.#context.submitted();
  }

  /** Throws AlreadyAliveException. */
  async assertFree(name: string): Promise<void> {
    const id = await findTopology(this.#context.state, name);
    if (id === null) return;
    const base = await this.#context.state.getStormBase(id);
    const waitSecs = base?.topology_action_options?.kill_options?.wait_secs ?? 0;
    const killed = `it is being killed and will be removed within ${waitSecs} s; submit it again after that`;
    throw alreadyAliveError(
      name,
      base?.status === "KILLED" ? killed : "kill it first, or submit under a different name",
    );
  }

  async #start(request: SubmitRequest, submittedConf: ConfObject, term: Term): Promise<void> {
    const { runtime, conf, actions, store } = this.#context;
    const { name } = request;
    const second = Math.floor(runtime.clock.nowMs() / 1000);
    const id = await this.#findFreeId(name, second);
    const submission = { id, name, owner: this.#context.user, conf: submittedConf, topology: request.topology };
    const topologyConf = normalizeConf(conf, submission);
    const merged: ConfObject = { ...conf.values, ...topologyConf };
    const topology = normalizeTopology(merged, request.topology, this.#context.stormVersion);
    runtime.log.info(`Received topology submission for ${name} with conf ${writeJson(redactConf(submittedConf))}`);
    let known = false;
    this.#ids.add(id);
    try {
      await settleAll([
        this.#storeArchive(id, request.uploadedJarLocation, term),
        assignStateGeneration(this.#context, name, topologyConf, topology).then((storedConf) =>
          store.write(id, { conf: storedConf, topology }, [request.jsonConf], term.writes),
        ),
      ]);
      await this.#awaitReplication(id, merged, term);
      await term.writes.setupTopology(id);
      // Java topologies always get a credentials znode, because the supervisor grants their workers access to it.
      const { creds = isJavaTopology(topology) ? { creds: new Map() } : undefined } = request.options;
      if (creds !== undefined) await term.writes.setCredentials(id, creds);
      const base = this.#buildStormBase(request, merged, topology, second);
      known = true;
      const created = await actions.runSerially(() => term.writes.createStorm(id, base));
      if (!created) throw applicationError("INTERNAL_ERROR", `${id} already exists; submit again`);
    } catch (error) {
      // Do not delete the code if the topology may have been created.
      if (known) throw error;
      await this.#discard(id, term);
      const isLeadLost =
        isStormLabError(error, "SL-STATE-NOT-LEADER") || isStormLabError(error, "SL-ZK-SESSION-EXPIRED");
      throw isLeadLost ? new LeadLostError(getErrorMessage(error)) : error;
    } finally {
      this.#ids.delete(id);
    }
    runtime.log.info(`Activating ${name}: ${id}`);
  }

  /** Best effort: the periodic cleanup removes any leftovers. */
  async #discard(id: string, term: Term): Promise<void> {
    for (const key of Object.values(getTopologyBlobKeys(id))) {
      await this.#context.blobs.delete(key, term.writes).catch(() => undefined);
    }
  }

  /** Returns an unused topology id. The counter in the ids restarts with each leader, so the next id may be taken. */
  async #findFreeId(name: string, second: number): Promise<string> {
    const { blobs, state } = this.#context;
    const known = new Set([...blobs.topologyIds, ...(await state.listIdsWithData())]);
    for (;;) {
      const id = `${name}-${++this.#count}-${second}`;
      if (!known.has(id)) return id;
    }
  }

  async #storeArchive(id: string, location: string, term: Term): Promise<void> {
    const { blobs, inbox, runtime } = this.#context;
    runtime.log.info(`uploadedJar ${location} for ${id}`);
    const { jar } = getTopologyBlobKeys(id);
    const draft = await blobs.create(jar, defaultBlobMeta);
    try {
      await blobs.fill(draft, inbox.read(location));
    } catch (error) {
      throw applicationError(
        "INTERNAL_ERROR",
        `the archive ${location} cannot be read (${getErrorMessage(error)}); upload it again`,
      );
    }
    await blobs.publish(jar, draft, term.writes);
  }

  /** Waits until enough nimbuses have the code, or for as long as the topology allows. */
  async #awaitReplication(id: string, conf: ConfObject, term: Term): Promise<void> {
    const { runtime, blobs } = this.#context;
    const required = getConfNumber(conf, "topology.min.replication.count", 1);
    const waitSecs = getConfNumber(conf, "topology.max.replication.wait.time.sec", 60);
    const keys = Object.values(getTopologyBlobKeys(id));
    const timeoutMs = waitSecs < 0 ? Infinity : waitSecs * 1000;
    const wait = { what: `copies of ${id}`, intervalMs: replicationPollMs, timeoutMs, isExact: true };
    let reached = 0;
    await waitFor(runtime, wait, async () => {
      const counts = await Promise.all(keys.map((key) => blobs.countReplicas(key)));
      reached = Math.min(...counts);
      if (reached < required && term.over.aborted) await this.#context.leader.require();
      return reached >= required;
    });
    if (reached < required)
      runtime.log.info(
        `desired replication count of ${required} not achieved for ${id} but we have hit the max wait time ${waitSecs} ` +
          `so moving on with ${reached}`,
      );
  }

  #buildStormBase(
    { name, options }: SubmitRequest,
    conf: ConfObject,
    topology: StormTopology,
    second: number,
  ): StormBase {
    const version = conf["topology.version"];
    return {
      name,
      status: options.initial_status,
      num_workers: getConfNumber(conf, "topology.workers", 1),
      component_executors: startExecutors(conf, topology),
      launch_time_secs: second,
      owner: this.#context.user,
      principal: "",
      component_debug: new Map(),
      ...(typeof version === "string" ? { topology_version: version } : {}),
    };
  }
}

function alreadyAliveError(name: string, hint: string): Error {
  return AlreadyAliveException.error({ msg: `${name} is already alive: ${hint}` });
}
