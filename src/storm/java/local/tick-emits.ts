/**
 * Detects bolts that emit on every tick, which would otherwise keep a local Java run from ever looking idle. The
 * launcher drains their downstream queues when it sends the final ticks.
 */
import type { ComponentCounts } from "./activity.ts";

/** The properties of a bolt that the detection needs. */
export interface BoltOutline {
  readonly id: string;
  readonly hasTicks: boolean;
  /** The ids of the components that the bolt reads from. */
  readonly sources: readonly string[];
}

interface Observation {
  readonly emitted: number;
  /** The counts of executed, acked and failed inputs, excluding ticks. */
  readonly inputs: string;
  readonly inputsMovedMs: number;
}

export class TickEmits {
  readonly #idleMs: number;
  readonly #observations = new Map<string, Observation>();
  readonly #emitting = new Set<string>();

  /** If a bolt with ticks emits `idleMs` or more after its last input, the emit is attributed to a tick. */
  constructor(idleMs: number) {
    this.#idleMs = idleMs;
  }

  /**
   * Returns the counts without tick-driven activity: a bolt that emits on ticks gets an emit count of 0, and the bolts
   * downstream of it are removed. Call it with each successive set of counts.
   */
  omitFrom(counts: ComponentCounts, bolts: readonly BoltOutline[], nowMs: number): ComponentCounts {
    for (const { id, hasTicks } of bolts) if (hasTicks) this.#observe(id, counts, nowMs);
    const components = { ...counts };
    for (const id of this.#emitting) {
      const metrics = components[id];
      if (metrics !== undefined) components[id] = { ...metrics, emitted: 0 };
    }
    for (const id of findDownstream(this.#emitting, bolts)) delete components[id];
    return components;
  }

  #observe(id: string, components: ComponentCounts, nowMs: number): void {
    const metrics = components[id];
    if (metrics === undefined) return;
    const { emitted, executed, acked, failed } = metrics;
    const inputs = `${executed} ${acked} ${failed}`;
    const before = this.#observations.get(id);
    const inputsMovedMs = inputs === before?.inputs ? before.inputsMovedMs : nowMs;
    if (emitted !== before?.emitted && nowMs - inputsMovedMs > this.#idleMs) this.#emitting.add(id);
    this.#observations.set(id, { emitted, inputs, inputsMovedMs });
  }
}

function findDownstream(ids: ReadonlySet<string>, bolts: readonly BoltOutline[]): ReadonlySet<string> {
  const found = new Set<string>();
  const visit = (source: string): void => {
    for (const { id, sources } of bolts) {
      if (found.has(id) || !sources.includes(source)) continue;
      found.add(id);
      visit(id);
    }
  };
  for (const id of ids) visit(id);
  return found;
}
