/** Lets a component wait by the clock of its worker, which is virtual on storm-lab's side and real in the bridge. */
import type { SystemContext, TopologyContext } from "../../src/storm/topology/index.ts";

export function wait(context: TopologyContext, ms = 0): Promise<void> {
  return new Promise((resolve) => (context as SystemContext).runtime.timers.after(ms, resolve));
}
