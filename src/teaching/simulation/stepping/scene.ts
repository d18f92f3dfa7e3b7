/** A scene is a part of a cluster in a simulated world. Time stands still in it between two choices. */
import { isStormLabError } from "../../../platform/base/index.ts";
import type { SimulatedWorld } from "../../../runtime/simulated/index.ts";
import type { Choice } from "./choice.ts";

export interface Scene<View, Event> {
  readonly name: string;
  readonly world: SimulatedWorld;
  /** The present state, as plain data. */
  readonly view: View;
  /** The changes that the last choice made. */
  readonly news: readonly Event[];
  /** The possible choices. The first is what would happen by itself. */
  readonly possible: readonly Choice[];
  /** `choice` is one of `possible`. */
  take(choice: Choice): Promise<void>;
}

/** Time that passes after a message has arrived: the receiver can answer, but no timeout ends. */
const responseTimeMs = 2;

export function runUntilAnswered(world: SimulatedWorld): Promise<void> {
  return world.run({ forMs: responseTimeMs });
}

/** Lets time pass until `inspect` returns something else, or for `longestMs`. */
export async function runUntilChange(world: SimulatedWorld, inspect: () => unknown, longestMs: number): Promise<void> {
  const takeSnapshot = () => JSON.stringify(inspect());
  const before = takeSnapshot();
  try {
    await world.until(() => takeSnapshot() !== before, { what: "something happens", deadlineMs: longestMs });
    await runUntilAnswered(world);
  } catch (error) {
    if (!isStormLabError(error, "SL-SIM-DEADLINE")) throw error;
  }
}
