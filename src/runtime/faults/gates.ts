/**
 * A gate holds the current network fault (partition or delay) towards one node. This file updates a process's gates
 * from the fault plan's file.
 */

import { readTextIfExists } from "../optional-files.ts";
import type { FileSystem, Timer, Timers } from "../runtime.ts";
import { computeGateState, type FaultPlan, findNode, type GateState, openGate, parseFaultPlan } from "./fault-plan.ts";

/**
 * How often the file is checked. A fault begins and ends within this time, or at once where the system reports changes.
 */
const pollMs = 200;
const watchedPollMs = 2000;

/** Calls back when the file has changed. Returns null where the system does not report changes. */
export type WatchFile = (file: string, changed: () => void) => { close(): void } | null;

/** The current fault state of the path to one node. */
export class Gate {
  state: GateState = openGate;
  readonly #passing = new Set<() => void>();

  /** Calls `listener` at every change until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#passing.add(listener);
    return () => {
      this.#passing.delete(listener);
    };
  }

  set(state: GateState): void {
    if (state.cut === this.state.cut && state.delayMs === this.state.delayMs) return;
    this.state = state;
    for (const listener of [...this.#passing]) listener();
  }
}

export class Gates {
  readonly #node: string;
  readonly #fs: FileSystem;
  readonly #file: string;
  readonly #gates = new Map<string, { readonly gate: Gate; readonly host: string; readonly port: number }>();
  #plan: FaultPlan = { v: 1, nodes: [], faults: [] };
  #text = "";
  #isPolling = false;
  #shouldPollAgain = false;
  readonly #timer: Timer;
  readonly #watcher: { close(): void } | null;

  /** `node` is the node that this process belongs to. */
  constructor(node: string, file: string, fs: FileSystem, timers: Timers, watch: WatchFile = () => null) {
    this.#node = node;
    this.#file = file;
    this.#fs = fs;
    this.#watcher = watch(file, () => this.#poll());
    this.#timer = timers.every(this.#watcher === null ? pollMs : watchedPollMs, () => this.#poll());
    this.#poll();
  }

  /** Stops checking the file; the gates stay as they are. */
  close(): void {
    this.#timer.cancel();
    this.#watcher?.close();
  }

  to(host: string, port: number): Gate {
    const endpoint = `${host}:${port}`;
    const known = this.#gates.get(endpoint);
    if (known !== undefined) return known.gate;
    const gate = new Gate();
    this.#gates.set(endpoint, { gate, host, port });
    gate.set(this.#getState(host, port));
    return gate;
  }

  #poll(): void {
    this.#shouldPollAgain = this.#isPolling;
    if (this.#isPolling) return;
    this.#isPolling = true;
    // Best effort: after an error the gates stay as they are, until the next poll. Without a file there are no faults.
    readTextIfExists(this.#fs, this.#file)
      .then((text) => this.#take(text ?? ""))
      .finally(() => {
        this.#isPolling = false;
        if (this.#shouldPollAgain) this.#poll();
      })
      .catch(() => {});
  }

  #take(text: string): void {
    if (text === this.#text) return;
    this.#text = text;
    this.#plan = text === "" ? { v: 1, nodes: [], faults: [] } : parseFaultPlan(text);
    for (const { gate, host, port } of this.#gates.values()) gate.set(this.#getState(host, port));
  }

  #getState(host: string, port: number): GateState {
    const other = findNode(this.#plan, host, port);
    return other === null ? openGate : computeGateState(this.#plan, this.#node, other);
  }
}
