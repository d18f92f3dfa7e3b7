/** Stands between a Java program's submissions and nimbus, because only the program knows its topologies. */
import type { Connection } from "../../../java/index.ts";
import { getErrorMessage, isStormLabError } from "../../../platform/base/index.ts";
import { applicationError } from "../../../platform/wire/thrift/index.ts";
import { serviceTitles } from "../../../services/index.ts";
import { fetchClusterConf } from "../../client/index.ts";
import { drainTopology, type SavepointContext } from "../../drain/index.ts";
import {
  canReplace,
  overwrittenRowsError,
  prepareCluster,
  type ReplaceFilter,
  type Replacement,
  requireOwnGroups,
  type SubmitContext,
  validateReplacement,
} from "../../submit/index.ts";
import { type Conf, topologyDefaults } from "../../topology/index.ts";
import type { JavaEvent } from "./events.ts";
import type { JavaProvision } from "./map-services.ts";
import { mayStoreState, planStates, type StateOptions, type StatePlan } from "./states/plan-states.ts";
import { checkWindowLimits } from "./window-limits.ts";

export interface GateContext extends SubmitContext<JavaEvent> {
  /** Access to the cluster's ZooKeeper. Without it, a topology is not compared with the stored states. */
  readonly savepoints?: SavepointContext | undefined;
}

export interface GateOptions extends StateOptions {
  /** Decides whether a running topology of the same name is killed. By default the submission fails. */
  readonly replace?: ReplaceFilter | undefined;
}

export class SubmissionGate {
  readonly #context: GateContext;
  readonly #options: GateOptions;
  readonly #usesKafka: boolean;
  /** Null once it is committed. */
  #provision: JavaProvision | null;
  #hasUsedMysql = false;
  #wasDropped = false;
  #failure: { readonly error: unknown } | null = null;

  constructor(context: GateContext, options: GateOptions, provision: JavaProvision | null, usesKafka = false) {
    this.#usesKafka = usesKafka;
    this.#context = context;
    this.#options = options;
    this.#provision = provision;
  }

  /** False if the program may talk to nimbus directly. */
  get isNeeded(): boolean {
    const hasChecks = this.#usesKafka || this.#context.savepoints !== undefined;
    return this.#options.replace !== undefined || this.#provision !== null || hasChecks;
  }

  /** True if nimbus closed the connection during a submission. The program has only seen an exception of the proxy. */
  get wasDropped(): boolean {
    return this.#wasDropped;
  }

  /** True once `throwFailure` has an error to throw. */
  get hasRefused(): boolean {
    return this.#failure !== null;
  }

  noteConnection({ server, failure }: Connection): void {
    this.#hasUsedMysql ||= server === serviceTitles.mysql && failure === null;
  }

  async isNameAllowed(name: string): Promise<boolean> {
    const { client } = this.#context;
    return (await canReplace(client, name, this.#options.replace)) || client.calls.isTopologyNameAllowed({ name });
  }

  /** Validates the topology, and only then kills the old one, changes the services, and calls `send`. */
  async submit<Args extends Replacement>(submitted: Args, send: (args: Args) => Promise<void>): Promise<void> {
    const { client, savepoints } = this.#context;
    const { name, topology } = submitted;
    const provision = this.#provision;
    const replaces = await canReplace(client, name, this.#options.replace);
    const checked = mayStoreState(topology) ? savepoints : undefined;
    // If the name is taken, nimbus rejects the topology itself.
    if (!replaces && !(await client.calls.isTopologyNameAllowed({ name }))) return send(submitted);
    if (replaces || provision !== null || checked !== undefined) await validateReplacement(client, submitted);
    let plan: StatePlan = { jsonConf: submitted.jsonConf, removals: [], records: new Map() };
    try {
      const defaults = await fetchClusterConf(client.calls);
      checkWindowLimits(topology, { ...topologyDefaults, ...defaults, ...(JSON.parse(submitted.jsonConf) as Conf) });
      await requireOwnGroups(client.calls, name, submitted.topology);
      if (provision?.changesTables === true && this.#hasUsedMysql) throw provision.usedByMainError();
      if (provision?.overwritten && this.#mayResume(submitted))
        throw overwrittenRowsError(provision.overwritten, "java");
      // The drain comes first, because it adds to the saved windows.
      using lease = replaces ? await drainTopology(this.#context, name) : null;
      try {
        if (checked !== undefined) plan = await planStates(checked, submitted, this.#options);
        this.#provision = null;
        const handover = { skipsDrain: true, waitsForExit: lease !== null || plan.removals.length > 0 };
        await prepareCluster(this.#context, { name, replaces, ...handover }, provision);
      } catch (error) {
        // Best effort: the old topology may be gone, and the lease lapses anyway.
        await lease?.release().catch(() => {});
        throw error;
      }
      for (const path of plan.removals) await checked?.transactional.remove(path);
    } catch (error) {
      this.#failure = { error };
      throw applicationError("INTERNAL_ERROR", getErrorMessage(error));
    }
    await send({ ...submitted, jsonConf: plan.jsonConf }).catch((error: unknown) => {
      this.#wasDropped = isStormLabError(error, "SL-RPC-LOST");
      throw error;
    });
    for (const [path, text] of plan.records) await checked?.transactional.set(path, text);
  }

  /** Throws the error that kept a valid topology from being submitted. The program has seen it as an exception. */
  throwFailure(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }

  /** Keeps the new tables of a program that has not failed and has submitted nothing, such as a data generator. */
  async keepNewTables(): Promise<void> {
    if (this.#provision?.changesTables === false) await this.#provision.commit(async () => {});
  }

  /** Kafka's consumers and Trident store their positions. Other spouts usually start again when they open. */
  #mayResume({ topology }: Replacement): boolean {
    return this.#usesKafka || [...topology.spouts.keys()].some((id) => id.startsWith("$mastercoord"));
  }
}
