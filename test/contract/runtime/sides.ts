/** The two implementations of the Runtime, simulated and real. The contract suites run the same code on both. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  faultyLinks,
  faultyNet,
  Gates,
  type Links,
  type Runtime,
  realRuntime,
  SimulatedWorld,
} from "../../../src/base/index.ts";
import { deadline, temporaryDirectory, timeouts } from "../../kit/index.ts";
import { childProgram } from "./child-program.ts";

export interface Place {
  readonly runtime: Runtime;
  /** The runtime of another process, on another host if possible. */
  readonly peer: Runtime;
  /** The name by which `peer` reaches a listener of `runtime`. */
  readonly host: string;
  /** An empty folder of `runtime`. */
  readonly directory: string;
}

export interface Side {
  readonly name: string;
  /** Runs the body to its end. It fails if that takes too long. */
  run(body: (place: Place) => Promise<void>): Promise<void>;
}

/** `seed` decides what the network and the disk do within their rules. */
export function simulatedSide(seed: number): Side {
  return {
    name: `simulated, seed ${seed}`,
    run: async (body) => {
      const world = new SimulatedWorld({ seed });
      world.registerProgram("storm-lab", childProgram);
      const { runtime } = world.start({ host: "a" });
      const { runtime: peer } = world.start({ host: "b" });
      await world.finish(runtime.fs.makeDirectory("/place"), { what: "the folder of the test" });
      await world.finish(body({ runtime, peer, host: "a", directory: "/place" }), {
        what: "the end of the test's body",
      });
    },
  };
}

export function realSide(options: { readonly name?: string; readonly links?: Links } = {}): Side {
  return {
    name: options.name ?? "real",
    run: async (body) => {
      await using directory = await temporaryDirectory();
      const self = { command: [process.execPath, ...process.execArgv.filter(isCondition), childFile] };
      const runtime = realRuntime({
        name: "test",
        self,
        sink: () => {},
        ...(options.links === undefined ? {} : { links: options.links }),
      });
      const place = { runtime, peer: runtime, host: "127.0.0.1", directory: directory.path };
      await deadline(body(place), timeouts.command, "the end of the test's body");
    },
  };
}

/** Makes the same side with gates in its network, through which a cluster on one machine gets its faults. None of them is closed. */
export function gatedSide(side: Side): Side {
  return {
    name: `${side.name}, gated`,
    run: (body) =>
      side.run(async (place) => {
        const gates: Gates[] = [];
        const gated = (runtime: Runtime): Runtime => {
          const { timers, clock, net, links, fs } = runtime;
          const own = new Gates("node1", `${place.directory}/faults.json`, fs, timers);
          gates.push(own);
          const nowMs = () => clock.monotonicMs();
          const doors = { net: faultyNet(net, own, timers, nowMs), links: faultyLinks(links, own, timers, nowMs) };
          return { ...everythingOf(runtime), ...doors };
        };
        try {
          await body({ ...place, runtime: gated(place.runtime), peer: gated(place.peer) });
        } finally {
          for (const one of gates) one.close();
        }
      }),
  };
}

/** A simulated runtime has getters for its parts. */
function everythingOf({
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

/** Both sides. The simulated one has several seeds, because its network and disk behave differently with each. */
export const bothSides: readonly Side[] = [simulatedSide(1), simulatedSide(2), simulatedSide(3), realSide()];

const childFile = join(fileURLToPath(new URL(".", import.meta.url)), "child.ts");

function isCondition(argument: string): boolean {
  return argument.startsWith("--conditions=");
}
