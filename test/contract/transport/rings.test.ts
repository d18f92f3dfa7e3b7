import { realRuntime, SimulatedWorld } from "../../../src/base/index.ts";
import { deadline, eventually, timeouts } from "../../kit/index.ts";
import { inVirtualTime, ringStage } from "./stage.ts";
import { transportContract } from "./transport-suite.ts";

const runtime = realRuntime({ name: "transport-contract", self: { command: [] } });

transportContract("rings in shared memory", () => ({
  ...ringStage(() => runtime),
  finish: (promise, what) => deadline(promise, timeouts.response, what),
  until: async (condition, what) => void (await eventually(() => condition() || undefined, timeouts.response, what)),
  close: () => Promise.resolve(),
}));

transportContract("small rings between simulated threads", () => {
  const world = new SimulatedWorld({ seed: 1 });
  return { ...ringStage(() => world.start({ host: "node1" }).runtime, 1024), ...inVirtualTime(world) };
});
