/**
 * Simulated threads. Each runs the world's program `thread`, and takes its own turns of the scheduler,
 * like a child process.
 */
import { must } from "../../platform/base/index.ts";
import type { Threads } from "../threads.ts";
import type { Kernel } from "./kernel.ts";
import type { SimulatedProcess } from "./process.ts";
import type { StartProcess } from "./process-plan.ts";
import { SimulatedChild } from "./processes.ts";

/** How long a sleeping thread takes to wake, µs. */
const wakeUs = { min: 5, max: 100 };

export function createSimulatedThreads(kernel: Kernel, process: SimulatedProcess, start: StartProcess): Threads {
  return {
    tuneCompiler: () => {},
    readMemory: () => null,
    collectGarbage: () => {},
    watchMainThreadCalls: () => () => {},
    get cores() {
      return process.host.cores;
    },
    start: ({ name }) => {
      const program = must(kernel.programs.get("thread"), 'the program "thread" of this world');
      const child = new SimulatedChild(kernel, process, start, program, { program: name, args: [], channel: true });
      process.threads.push(must(kernel.processes.get(child.pid), "the new thread"));
      return {
        exited: child.exited.then(({ code, signal }) => ({
          isOutOfMemory: false,
          reason: signal ?? `exit code ${code}`,
        })),
        send: (message) => child.send(message),
        onMessage: (handler) => child.onMessage(handler),
        kill: () => child.signal("SIGKILL"),
      };
    },
    wait: (cells, index, seen, woken) => {
      if (!process.beginCall()) return;
      // Match a notification by index and changed value, because clones of a SharedArrayBuffer cannot be compared.
      const onNotify = (notified: number): void => {
        if (process.alive && (notified !== index || cells[index] === seen)) return;
        kernel.sleepers.delete(onNotify);
        const atUs = process.nowUs + process.random.between(wakeUs.min, wakeUs.max);
        kernel.scheduler.at(atUs, () => process.dispatch(woken));
      };
      kernel.sleepers.add(onNotify);
      onNotify(index);
    },
    print: () => {},
    notify: (_cells, index) => {
      if (process.beginCall()) for (const sleeper of [...kernel.sleepers]) sleeper(index);
    },
  };
}
