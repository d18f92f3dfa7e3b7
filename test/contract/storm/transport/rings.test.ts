import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { eventually, timeouts, withDeadline } from "../../../kit/index.ts";
import { createRingHarness, createVirtualTimeControls } from "./harness.ts";
import { defineTransportContract } from "./transport-suite.ts";

const runtime = createRealRuntime({ name: "transport-contract", self: { command: [] } });

defineTransportContract("rings in shared memory", () => ({
  ...createRingHarness(() => runtime),
  finish: (promise, what) => withDeadline(promise, timeouts.response, what),
  until: async (condition, what) => void (await eventually(() => condition() || undefined, timeouts.response, what)),
  close: () => Promise.resolve(),
}));

defineTransportContract("small rings between simulated threads", () => {
  const world = new SimulatedWorld({ seed: 1 });
  return {
    ...createRingHarness(() => world.start({ host: "node1" }).runtime, 1024),
    ...createVirtualTimeControls(world),
  };
});
