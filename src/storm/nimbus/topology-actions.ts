/**
 * Applies the transitions in `topology-states.ts` one at a time. Each reads the topology and writes it back,
 * conditional on its version and on leadership. A delayed event is retried until it succeeds or leadership is lost.
 */
import { getErrorMessage, SerialQueue } from "../../platform/base/index.ts";
import {
  type Assignment,
  applicationError,
  type KillOptions,
  type RebalanceOptions,
  type StormBase,
} from "../../platform/wire/thrift/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import type { ClusterState, Versioned } from "../cluster-state/index.ts";
import { oldWorkersExitMs } from "../drain/index.ts";
import { createEventDelay, type Delay } from "./delayed-events.ts";
import type { Term } from "./leader-role.ts";
import { type TopologyEvent, type Transition, transitions } from "./topology-states.ts";

export interface TopologyActionsOptions {
  /** Returns `topology.message.timeout.secs`, the default delay of a kill or rebalance. */
  readonly messageTimeoutSecs: (id: string) => Promise<number>;
  /** Returns true if the topology keeps progress, so that it is drained before a kill or a rebalance. */
  readonly needsDrain: (id: string) => Promise<boolean>;
  /** Never rejects. Resolves with a function that waits until the workers that have moved since are running. */
  readonly drain: (id: string, signal: AbortSignal) => Promise<() => Promise<void>>;
  /** Writes the new conf and resources of a rebalance into the blobs. */
  readonly updateBlobs: (id: string, options: RebalanceOptions, term: Term) => Promise<void>;
  /** Reschedules the topology, and resolves once the assignment is written. */
  readonly rescheduleFromScratch: (id: string) => Promise<void>;
  /** Called after a topology is removed. `before` is its last assignment. */
  readonly removed: (id: string, before: Assignment | null) => void;
}

/** The options that a user gives with KILL and REBALANCE. */
export type EventOptions = { readonly kill: KillOptions } | { readonly rebalance: RebalanceOptions } | null;

type DelayedEvent = "REMOVE" | "DO_REBALANCE" | "GAIN_LEADERSHIP";

/** The retry delay for a delayed event that failed, for example because ZooKeeper was briefly unavailable. */
const retryMs = 1000;

export class TopologyActions {
  readonly #runtime: Runtime;
  readonly #state: ClusterState;
  readonly #options: TopologyActionsOptions;
  readonly #queue = new SerialQueue();
  /** The monotonic time of the last rebalance, by topology id. */
  readonly #rebalancedMs = new Map<string, number>();
  /** The drain of each topology that is being killed or rebalanced. */
  readonly #drains = new Map<string, Promise<() => Promise<void>>>();
  #delayed: { readonly term: Term; readonly delay: Delay } | null = null;

  constructor(runtime: Runtime, state: ClusterState, options: TopologyActionsOptions) {
    this.#runtime = runtime;
    this.#state = state;
    this.#options = options;
  }

  /** Restarts the previous leader's pending delays from the beginning. */
  async begin(term: Term): Promise<void> {
    this.#drains.clear();
    this.#delayed = { term, delay: createEventDelay(this.#runtime, term.over) };
    for (const id of await this.#state.listTopologyIds()) await this.#apply(term, id, "GAIN_LEADERSHIP", null, false);
  }

  /** Handles a user's event. Rejects an invalid transition with Storm's message and the reason. */
  async request(term: Term, id: string, event: TopologyEvent, options: EventOptions = null): Promise<void> {
    await this.#apply(term, id, event, options, true);
  }

  /** Updates the StormBase outside Storm's transitions, as for debug options. Returns false if there is none. */
  async change(term: Term, id: string, changed: (base: StormBase) => StormBase): Promise<boolean> {
    return this.#queue.run(async () => {
      const read = await this.#state.getVersionedStormBase(id);
      if (read === null) return false;
      const base = changed(read.value);
      if (base !== read.value) await replaceStormBase(term, id, base, read.version);
      return true;
    });
  }

  /**
   * Runs `work` in the queue of all changes, so that nothing can intervene between checking and starting a topology.
   */
  runSerially<T>(work: () => Promise<T>): Promise<T> {
    return this.#queue.run(work);
  }

  /** Returns undefined if this nimbus has not rebalanced the topology. */
  getRebalanceAgeSecs(id: string): number | undefined {
    const atMs = this.#rebalancedMs.get(id);
    return atMs === undefined ? undefined : Math.floor((this.#runtime.clock.monotonicMs() - atMs) / 1000);
  }

  #apply(term: Term, id: string, event: TopologyEvent, options: EventOptions, byUser: boolean): Promise<void> {
    return this.#queue.run(async () => {
      const read = await this.#state.getVersionedStormBase(id);
      if (read === null) {
        this.#runtime.log.info(`Cannot apply event ${event} to ${id} because topology no longer exists`);
        return;
      }
      const { status } = read.value;
      const transition = transitions[status][event];
      if (transition === undefined) {
        if (byUser) throw applicationError("INTERNAL_ERROR", describeNoTransition(event, status, id));
        if (event !== "GAIN_LEADERSHIP") this.#runtime.log.info(describeNoTransition(event, status, id));
        return;
      }
      if (transition === "nothing") return;
      try {
        await this.#execute(term, id, transition, read, options);
      } catch (error) {
        // The write may have succeeded despite the error, so reread the status soon and start any pending delay.
        if (byUser) this.#arm(term, id, "GAIN_LEADERSHIP", retryMs / 1000);
        throw error;
      }
    });
  }

  async #execute(term: Term, id: string, transition: Transition, read: Versioned<StormBase>, options: EventOptions) {
    const { value: base, version } = read;
    switch (transition) {
      case "nothing":
        return;
      case "activate":
      case "inactivate": {
        const status = transition === "activate" ? "ACTIVE" : "INACTIVE";
        await replaceStormBase(term, id, { ...base, status }, version);
        break;
      }
      case "kill": {
        const kill_options = await this.#addWait(id, options !== null && "kill" in options ? options.kill : {});
        const topology_action_options = { kill_options };
        await replaceStormBase(term, id, { ...base, status: "KILLED", topology_action_options }, version);
        await this.#armDrained(term, id, "REMOVE", kill_options);
        break;
      }
      case "rebalance": {
        const requested = options !== null && "rebalance" in options ? options.rebalance : {};
        const rebalance_options = await this.#addWait(id, requested);
        const topology_action_options = { rebalance_options };
        const prev_status = base.status;
        await replaceStormBase(
          term,
          id,
          { ...base, status: "REBALANCING", prev_status, topology_action_options },
          version,
        );
        await this.#armDrained(term, id, "DO_REBALANCE", rebalance_options);
        break;
      }
      case "delay-remove":
        return this.#armDrained(term, id, "REMOVE", base.topology_action_options?.kill_options ?? {});
      case "delay-do-rebalance":
        return this.#armDrained(term, id, "DO_REBALANCE", base.topology_action_options?.rebalance_options ?? {});
      case "do-rebalance":
        await this.#rebalance(term, id, read);
        break;
      case "remove":
        this.#runtime.log.info(`Killing topology: ${id}`);
        await this.#remove(term, id);
        return;
    }
    this.#runtime.log.info(`TRANSITION: ${id} ${base.status} ${transition}`);
  }

  /** Storm's default wait only gives the pending tuples time to finish, so a drain takes its place. */
  async #addWait<T extends KillOptions>(id: string, options: T): Promise<T> {
    if (options.wait_secs !== undefined) return options;
    return {
      ...options,
      wait_secs: (await this.#options.needsDrain(id)) ? 0 : await this.#options.messageTimeoutSecs(id),
    };
  }

  /** Sends the event once the wait has passed and the topology is drained. */
  async #armDrained(term: Term, id: string, event: "REMOVE" | "DO_REBALANCE", options: KillOptions): Promise<void> {
    const skips = options.skips_drain === true;
    if (!skips && !this.#drains.has(id) && (await this.#options.needsDrain(id)))
      this.#drains.set(id, this.#options.drain(id, term.over));
    this.#arm(term, id, event, options.wait_secs ?? 0, skips ? undefined : this.#drains.get(id));
  }

  async #remove(term: Term, id: string): Promise<void> {
    const before = await this.#state.getAssignment(id);
    await term.writes.removeStorm(id);
    this.#rebalancedMs.delete(id);
    this.#drains.delete(id);
    this.#options.removed(id, before);
  }

  /** If the leader dies midway, the topology stays REBALANCING, and the next leader repeats all of it. */
  async #rebalance(term: Term, id: string, { value: base, version }: Versioned<StormBase>): Promise<void> {
    const options = base.topology_action_options?.rebalance_options ?? {};
    await this.#options.updateBlobs(id, options, term);
    const renewed: StormBase = {
      ...base,
      num_workers: options.num_workers ?? base.num_workers,
      component_executors: new Map([...(base.component_executors ?? []), ...(options.num_executors ?? [])]),
    };
    await replaceStormBase(term, id, renewed, version);
    await this.#options.rescheduleFromScratch(id);
    this.#rebalancedMs.set(id, this.#runtime.clock.monotonicMs());
    const drain = this.#drains.get(id);
    if (drain === undefined && (base.prev_status === "INACTIVE" || (options.wait_secs ?? 0) === 0))
      return replaceStormBase(term, id, endRebalance(renewed), version + 1);
    // Other topologies must not wait for these workers, so this runs outside the queue.
    void (drain?.then((waitForMoves) => waitForMoves()) ?? pause(this.#runtime.timers, oldWorkersExitMs, term.over))
      .then(async () => {
        if (term.over.aborted) return;
        await this.change(term, id, (now) => {
          if (now.status !== "REBALANCING") return now;
          this.#drains.delete(id);
          return endRebalance(now);
        });
      })
      .catch((error: unknown) => this.#retry(term, id, "DO_REBALANCE", error));
  }

  #arm(term: Term, id: string, event: DelayedEvent, delaySecs: number, drain?: Promise<unknown>): void {
    if (this.#delayed?.term !== term || term.over.aborted) return;
    const send = () => {
      if (!term.over.aborted)
        this.#apply(term, id, event, null, false).catch((error: unknown) => this.#retry(term, id, event, error));
    };
    this.#delayed.delay(id, event, delaySecs, () => (drain === undefined ? send() : void drain.then(send)));
  }

  #retry(term: Term, id: string, event: DelayedEvent, error: unknown): void {
    if (term.over.aborted) return;
    this.#runtime.log.warn(`Could not ${event} ${id}, trying again: ${getErrorMessage(error)}`);
    this.#arm(term, id, event, retryMs / 1000);
  }
}

function endRebalance({ topology_action_options: _, prev_status: status = "ACTIVE", ...base }: StormBase): StormBase {
  return { ...base, status };
}

async function replaceStormBase(term: Term, id: string, base: StormBase, version: number): Promise<void> {
  if (await term.writes.replaceStorm(id, base, version)) return;
  throw applicationError("INTERNAL_ERROR", `${id} was modified concurrently; try again`);
}

function describeNoTransition(event: TopologyEvent, status: StormBase["status"], id: string): string {
  return `No transition for event: ${event}, status: ${status} storm-id: ${id}`;
}
