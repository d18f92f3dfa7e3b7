/** Records one task's events, counts its steps, and triggers its faults. Shared by the spout and bolt wrappers. */

import type { Fault, TaskEvent } from "../runner.ts";
import { stepKinds } from "../runner.ts";
import { CallSites } from "./call-sites.ts";

/** A `TaskEvent` before it gets the task's id. */
export type OwnEvent = TaskEvent extends infer Each ? (Each extends unknown ? Omit<Each, "task"> : never) : never;

/**
 * `holding`: the spout has tuples that it will emit by itself. `paused`: it waits at a pause of the scenario.
 * `ended`: it is exhausted, or at its limit.
 */
export type SpoutState = "active" | "holding" | "paused" | "ended";

/** Notifications for the run's driver that are not recorded as events. */
export type Signal =
  | { readonly kind: "spout"; readonly task: number; readonly state: SpoutState }
  /** The spout has more tuples than the scenario allows. */
  | { readonly kind: "limit"; readonly component: string }
  /** A bolt is told to commit a checkpoint. */
  | { readonly kind: "commit"; readonly txid: number };

/** The worker of a probed task. */
export interface ProbeListener {
  /** True means that the worker is about to be killed. Nothing that its tasks do has an effect any more. */
  readonly isDying: boolean;
  /** True means that the run has ended, so no more faults are triggered. */
  readonly isFinishing: boolean;
  /** Records the source line of each emit, ack and file open. This is slow, so only the reference run enables it. */
  readonly recordsSites: boolean;
  onEvent(event: TaskEvent): void;
  /** After a `kill` or a `rebalance`, `isDying` is true. */
  onFault(fault: Fault): void;
  onSignal(signal: Signal): void;
}

const locatedKinds: ReadonlySet<TaskEvent["kind"]> = new Set(["emit", "ack", "open"]);

export class TaskProbe {
  readonly listener: ProbeListener;
  readonly faults: readonly Fault[];
  readonly #task: number;
  readonly #sites = new CallSites();
  #lastKind = "";
  #steps = 0;
  #tuples = 0;

  /** `faults` are this task's faults that are not yet triggered. */
  constructor(task: number, faults: readonly Fault[], listener: ProbeListener) {
    this.#task = task;
    this.faults = faults;
    this.listener = listener;
  }

  /**
   * Call before the event takes effect. Returns false if the worker is killed first; the caller must then skip the
   * effect.
   */
  record(event: OwnEvent): boolean {
    if (this.listener.isDying) return false;
    if (stepKinds.has(event.kind) && !this.listener.isFinishing) {
      const step = this.#steps++;
      const fault = this.faults.find((each) => "step" in each && each.step === step);
      if (fault !== undefined) {
        this.listener.onFault(fault);
        return false;
      }
    }
    if (this.listener.recordsSites && locatedKinds.has(event.kind))
      Object.assign(event, { site: event.site ?? this.#sites.find(`${this.#lastKind} ${describeCall(event)}`) });
    this.#lastKind = event.kind;
    (event as { task?: number }).task = this.#task;
    this.listener.onEvent(event as TaskEvent);
    return true;
  }

  /** Counts an incoming tuple, and returns the fault to apply to it, if any. */
  receive(): "loss" | "timeout" | null {
    const tuple = this.#tuples++;
    for (const fault of this.faults) {
      if (!("tuple" in fault) || fault.tuple !== tuple) continue;
      this.listener.onFault(fault);
      return fault.kind;
    }
    return null;
  }
}

/** Returns the cache key for a call's source line. It includes the details that can make a call faulty. */
function describeCall(event: OwnEvent): string {
  if (event.kind === "emit") return `${event.stream} ${event.anchors.length > 0} ${event.messageId === null}`;
  return event.kind === "open" ? `${event.mode} ${event.text}` : event.kind;
}
