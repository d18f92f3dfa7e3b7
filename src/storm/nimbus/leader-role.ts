/**
 * Decides whether this nimbus is the leader. The winner of the leader latch becomes the leader only if it has the code
 * of every topology. Otherwise it withdraws so that another nimbus can try. Source: LeaderListenerCallback and
 * LeaderElectorImp of Storm 2.8.
 */
import { getErrorMessage, SerialQueue } from "../../platform/base/index.ts";
import { applicationError } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import {
  type ClusterState,
  formatNimbusInfo,
  type LeaderLatch,
  type Leadership,
  type LeaderWrites,
  type NimbusInfo,
  parseNimbusInfo,
} from "../cluster-state/index.ts";

/** One continuous period in which this nimbus is the leader. */
export interface Term {
  readonly writes: LeaderWrites;
  /** Aborted when the term ends. */
  readonly over: AbortSignal;
}

export interface LeaderRoleOptions {
  readonly info: NimbusInfo;
  /** Aborted when nimbus stops. */
  readonly signal: AbortSignal;
  /** Called before this nimbus becomes the leader. Returns the reason why it cannot, or null. */
  readonly prepare: () => Promise<string | null>;
  readonly begun: (term: Term) => void;
  /** Called when this nimbus loses leadership or fails to assume it. */
  readonly ended: () => void;
  /** How long this nimbus withdraws from the election when it lacks code, so that another one can try. */
  readonly stepBackMs: number;
}

/** The retry delay after any error other than missing code. */
const errorRetryMs = 1000;

export class LeaderRole {
  readonly #runtime: Runtime;
  readonly #state: ClusterState;
  readonly #options: LeaderRoleOptions;
  readonly #queue = new SerialQueue();
  #latch: LeaderLatch | null = null;
  #current: { readonly term: Term; readonly leadership: Leadership } | null = null;
  #hasWithdrawn = false;

  constructor(runtime: Runtime, state: ClusterState, options: LeaderRoleOptions) {
    this.#runtime = runtime;
    this.#state = state;
    this.#options = options;
  }

  /** Joins the election. This nimbus must already be listening on its port. */
  start(): void {
    this.#latch = this.#state.joinLeaderLatch({
      id: formatNimbusInfo(this.#options.info),
      // Serialize the calls, because the latch can be lost and regained before `#onLeadershipGained` finishes.
      onGained: (leadership) => void this.#queue.run(() => this.#onLeadershipGained(leadership)),
    });
    this.#runtime.log.info("Queued up for leader lock.");
  }

  /** Null unless this nimbus is the leader. */
  get term(): Term | null {
    return this.#current?.leadership.held === true ? this.#current.term : null;
  }

  /** Returns the current term, or throws Storm's error if this nimbus is not the leader. */
  async require(): Promise<Term> {
    const { term } = this;
    if (term !== null) return term;
    const leader = await this.findLeader();
    const name =
      leader === null
        ? "none"
        : `NimbusInfo{host='${leader.host}', port=${leader.port}, tlsPort=${leader.tlsPort}, isLeader=true}`;
    throw applicationError("INTERNAL_ERROR", `not a leader, current leader is ${name}`);
  }

  /** Returns the nimbus that holds the leader latch, or null if none does. */
  async findLeader(): Promise<NimbusInfo | null> {
    const [first] = await this.#state.listLeaderQueue();
    return first === undefined ? null : parseNimbusInfo(first);
  }

  /** True while this nimbus has withdrawn from the election because it lacks code. */
  get hasWithdrawn(): boolean {
    return this.#hasWithdrawn;
  }

  /** Call once this nimbus has the code of all topologies. */
  rejoinElection(): void {
    if (!this.#hasWithdrawn) return;
    this.#hasWithdrawn = false;
    this.#runtime.log.info("All active topologies found locally now, queueing up for leader lock again.");
    this.#latch?.requeue();
  }

  /** Leaves the election. */
  async stop(): Promise<void> {
    await this.#latch?.close();
  }

  async #onLeadershipGained(leadership: Leadership): Promise<void> {
    this.#hasWithdrawn = false;
    const { host, port } = this.#options.info;
    this.#runtime.log.info(`${host}:${port} gained leadership, checking whether it has all topologies' code`);
    const objection = await this.#findObjection();
    if (leadership.lost.aborted || this.#options.signal.aborted) {
      this.#options.ended();
      return;
    }
    if (objection !== null) {
      this.#runtime.log.warn(`Giving up leadership: ${objection.why}`);
      this.#latch?.quitFor(objection.stepBackMs);
      this.#hasWithdrawn = true;
      this.#options.ended();
      return;
    }
    this.#runtime.log.info("Accepting leadership, all active topologies found locally.");
    const term = { writes: this.#state.createLeaderWrites(leadership), over: leadership.lost };
    this.#current = { term, leadership };
    leadership.lost.addEventListener("abort", () => this.#onLeadershipLost(term), { once: true });
    this.#options.begun(term);
  }

  async #findObjection(): Promise<{ readonly why: string; readonly stepBackMs: number } | null> {
    try {
      const why = await this.#options.prepare();
      return why === null ? null : { why, stepBackMs: this.#options.stepBackMs };
    } catch (error) {
      return { why: getErrorMessage(error), stepBackMs: errorRetryMs };
    }
  }

  #onLeadershipLost(term: Term): void {
    if (this.#current?.term !== term) return;
    this.#current = null;
    if (!this.#options.signal.aborted)
      this.#runtime.log.info(`${this.#options.info.host}:${this.#options.info.port} lost leadership.`);
    this.#options.ended();
  }
}
