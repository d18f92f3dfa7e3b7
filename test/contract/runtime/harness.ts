/** The two implementations of the Runtime, simulated and real. The contract suites run the same code on both. */

import { fileURLToPath } from "node:url";
import { join } from "../../../src/platform/base/paths.ts";
import { createFaultyLinks, createFaultyNet } from "../../../src/runtime/faults/faulty-network.ts";
import { Gates } from "../../../src/runtime/faults/gates.ts";
import { createRealRuntime, type Links, type Runtime } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { createTemporaryDirectory, timeouts, withDeadline } from "../../kit/index.ts";
import { runChildProgram } from "./child-program.ts";

export interface RuntimeContext {
  readonly runtime: Runtime;
  /** The runtime of another process, on another host if possible. */
  readonly peer: Runtime;
  /** The name by which `peer` reaches a listener of `runtime`. */
  readonly host: string;
  /** An empty folder of `runtime`. */
  readonly directory: string;
}

export interface RuntimeHarness {
  readonly name: string;
  /** Runs `body` to completion, and fails on a timeout. */
  run(body: (context: RuntimeContext) => Promise<void>): Promise<void>;
}

/** Creates a simulated harness. `seed` determines the random behaviour of its network and disk. */
export function createSimulatedHarness(seed: number): RuntimeHarness {
  return {
    name: `simulated, seed ${seed}`,
    run: async (body) => {
      const world = new SimulatedWorld({ seed });
      world.registerProgram("storm-lab", runChildProgram);
      const { runtime } = world.start({ host: "a" });
      const { runtime: peer } = world.start({ host: "b" });
      await world.finish(runtime.fs.makeDirectory("/place"), { what: "the folder of the test" });
      await world.finish(body({ runtime, peer, host: "a", directory: "/place" }), {
        what: "the end of the test's body",
      });
    },
  };
}

export function createRealHarness(options: { readonly name?: string; readonly links?: Links } = {}): RuntimeHarness {
  return {
    name: options.name ?? "real",
    run: async (body) => {
      await using directory = await createTemporaryDirectory();
      const self = { command: [process.execPath, ...process.execArgv.filter(isCondition), childFile] };
      const runtime = createRealRuntime({
        name: "test",
        self,
        sink: () => {},
        ...(options.links === undefined ? {} : { links: options.links }),
      });
      const context = { runtime, peer: runtime, host: "127.0.0.1", directory: directory.path };
      await withDeadline(body(context), timeouts.command, "the end of the test's body");
    },
  };
}

/** Wraps a harness's network in fault injection gates, all of them open. */
export function withFaultGates(side: RuntimeHarness): RuntimeHarness {
  return {
    name: `${side.name}, gated`,
    run: (body) =>
      side.run(async (context) => {
        const gates: Gates[] = [];
        const addGates = (runtime: Runtime): Runtime => {
          const { timers, clock, net, links, fs } = runtime;
          const own = new Gates("node1", `${context.directory}/faults.json`, fs, timers);
          gates.push(own);
          const nowMs = () => clock.monotonicMs();
          const overrides = {
            net: createFaultyNet(net, own, timers, nowMs),
            links: createFaultyLinks(links, own, timers, nowMs),
          };
          return { ...copyRuntime(runtime), ...overrides };
        };
        try {
          await body({ ...context, runtime: addGates(context.runtime), peer: addGates(context.peer) });
        } finally {
          for (const one of gates) one.close();
        }
      }),
  };
}

/** Copies a runtime field by field, because a simulated runtime uses getters. */
function copyRuntime({
  name,
  clock,
  timers,
  random,
  net,
  links,
  fs,
  databases,
  processes,
  threads,
  log,
}: Runtime): Runtime {
  return { name, clock, timers, random, net, links, fs, databases, processes, threads, log };
}

/**
 * The real and simulated harnesses. The simulated one has several seeds, because its network and disk behave
 * differently with each.
 */
export const bothSides: readonly RuntimeHarness[] = [
  createSimulatedHarness(1),
  createSimulatedHarness(2),
  createSimulatedHarness(3),
  createRealHarness(),
];

const childFile = join(fileURLToPath(new URL(".", import.meta.url)), "child.ts");

function isCondition(argument: string): boolean {
  return argument.startsWith("--conditions=");
}
