/** Lets a component sleep on its worker's clock, which is virtual on storm-lab and real on Apache Storm. */
import type { SystemContext, TopologyContext } from "../../src/storm/topology/index.ts";

export function wait(context: TopologyContext, ms = 0): Promise<void> {
  return new Promise((resolve) => (context as SystemContext).runtime.timers.after(ms, resolve));
}
