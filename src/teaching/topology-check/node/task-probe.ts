/**
 * Records the events of one task, counts its steps, and lets its faults strike.
 * The wrappers of spouts and bolts share it.
 */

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

/** What the driver of a run must know, although it is no event. */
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
  /** True means that the run has ended, so no fault strikes any more. */
  readonly isFinishing: boolean;
  /** True means that each emit, ack and opened file gets its line. That takes time, so only the reference does it. */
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

  /** `faults`: those of this task that have not struck yet. */
  constructor(task: number, faults: readonly Fault[], listener: ProbeListener) {
    this.#task = task;
    this.faults = faults;
    this.listener = listener;
  }

  /**
   * Call it before the event has its effect.
   * Returns false if the worker dies first, so the caller must leave the effect out.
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

  /** Counts a tuple that reaches the task, and returns the fault that strikes it. */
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

/** Calls that differ in this may be a mistake, so each needs its own line. */
function describeCall(event: OwnEvent): string {
  if (event.kind === "emit") return `${event.stream} ${event.anchors.length > 0} ${event.messageId === null}`;
  return event.kind === "open" ? `${event.mode} ${event.text}` : event.kind;
}
