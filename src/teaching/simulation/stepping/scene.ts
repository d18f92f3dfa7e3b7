/** A scene is a part of a cluster in a simulated world. Virtual time is paused between the user's choices. */
import { isStormLabError } from "../../../platform/base/index.ts";
import type { SimulatedWorld } from "../../../runtime/simulated/index.ts";
import type { Choice } from "./choice.ts";

export interface Scene<View, Event> {
  readonly name: string;
  readonly world: SimulatedWorld;
  /** The present state, as plain data. */
  readonly view: View;
  /** The changes that the last choice made. */
  readonly events: readonly Event[];
  /** The available choices. The first is the default, which involves no fault. */
  readonly availableChoices: readonly Choice[];
  /** `choice` is one of `availableChoices`. */
  take(choice: Choice): Promise<void>;
}

/** The time that passes after a delivery: enough for the receiver to respond, but not for any timeout. */
const responseTimeMs = 2;

export function runUntilAnswered(world: SimulatedWorld): Promise<void> {
  return world.run({ forMs: responseTimeMs });
}

/** Advances time until the result of `inspect` changes, for at most `longestMs`. */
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
