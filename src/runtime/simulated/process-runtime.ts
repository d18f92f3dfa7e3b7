/** Starts a simulated process and builds its Runtime. */

import { createLog, formatPlainLine } from "../log.ts";
import { hashText } from "../random.ts";
import type { Clock, Log, ParentChannel, Random, Runtime, Timer, Timers } from "../runtime.ts";
import { createSimulatedDatabases } from "./databases.ts";
import type { SimulatedEvent } from "./event-heap.ts";
import { SimulatedFileSystem } from "./file-system.ts";
import type { Kernel } from "./kernel.ts";
import { SimulatedLinks } from "./links.ts";
import { SimulatedNet } from "./net.ts";
import { SimulatedProcess } from "./process.ts";
import type { ProcessPlan } from "./process-plan.ts";
import { SimulatedProcesses } from "./processes.ts";
import { createSimulatedThreads } from "./threads.ts";
import { traced } from "./trace.ts";

export function startProcess(kernel: Kernel, plan: ProcessPlan): SimulatedProcess {
  const process = new SimulatedProcess(kernel, plan);
  process.runtime = createRuntime(kernel, process, plan);
  kernel.record(
    process,
    traced.start,
    hashText(plan.name),
    () => `started on ${plan.host.name} ${plan.args.join(" ")}`,
  );
  const { program } = plan;
  if (program === null) return process;
  process.dispatch(() => {
    program(process.runtime, plan.args, plan.env).then(
      (code) => process.end("exit", { code, signal: null }),
      (error: unknown) => process.crash(error),
    );
  });
  return process;
}

function createRuntime(kernel: Kernel, process: SimulatedProcess, plan: ProcessPlan): Runtime {
  const channel: ParentChannel | null = plan.channel(process);
  const timers = createSimulatedTimers(kernel, process);
  const net = new SimulatedNet(kernel, process);
  const clock = createSimulatedClock(kernel, process);
  const links = new SimulatedLinks(kernel, process, net, timers);
  const fs = new SimulatedFileSystem(kernel, process);
  return {
    name: plan.name,
    clock,
    timers,
    random: createSimulatedRandom(process),
    net,
    links,
    fs,
    databases: createSimulatedDatabases(process, fs, links, clock),
    processes: new SimulatedProcesses(
      kernel,
      process,
      (child) => startProcess(kernel, child),
      channel,
      plan.pipe?.(process) ?? null,
    ),
    threads: createSimulatedThreads(kernel, process, (thread) => startProcess(kernel, thread)),
    log: createSimulatedLog(kernel, process, plan),
  };
}

function createSimulatedClock(kernel: Kernel, process: SimulatedProcess): Clock {
  return {
    nowMs: () => {
      process.beginCall();
      return Math.floor(kernel.startMs + process.nowUs / 1000 + process.host.skewMs);
    },
    monotonicMs: () => {
      process.beginCall();
      return (process.nowUs - process.host.bootUs) / 1000;
    },
  };
}

function createSimulatedRandom(process: SimulatedProcess): Random {
  const { random } = process;
  return {
    uint32: () => random.uint32(),
    float: () => random.float(),
    below: (bound) => random.below(bound),
    bytes: (count) => random.bytes(count),
  };
}

function createSimulatedLog(kernel: Kernel, process: SimulatedProcess, plan: ProcessPlan): Log {
  return createLog({
    name: plan.name,
    level: kernel.logLevel,
    nowMs: () => kernel.startMs + process.nowUs / 1000 + process.host.skewMs,
    sink: (line) => {
      if (!process.alive) return;
      kernel.record(process, traced.log, hashText(line.message), () => formatPlainLine(line).slice(24));
      kernel.log?.(line, process);
      plan.output?.(process, formatPlainLine(line));
    },
  });
}

function createSimulatedTimers(kernel: Kernel, process: SimulatedProcess): Timers {
  let lastSoonUs = 0;
  return {
    after: (delayMs, callback) => createSimulatedTimer(kernel, process, delayMs, callback, false),
    every: (periodMs, callback) => createSimulatedTimer(kernel, process, Math.max(1, periodMs), callback, true),
    soon: (callback) => {
      if (!process.beginCall()) return;
      const { min, max } = kernel.profile.cpu.soonUs;
      lastSoonUs = Math.max(lastSoonUs, process.nowUs + process.random.between(min, max));
      kernel.scheduler.at(lastSoonUs, () => process.dispatch(callback));
    },
  };
}

function createSimulatedTimer(
  { scheduler }: Kernel,
  process: SimulatedProcess,
  delayMs: number,
  callback: () => void,
  repeats: boolean,
): Timer {
  if (Number.isNaN(delayMs)) throw new RangeError("a timer's delay is a number of milliseconds");
  const periodUs = Math.max(0, delayMs * 1000);
  let dueUs = process.nowUs + periodUs;
  /** Null while the callback is queued in the process, and after the timer has finished. */
  let event: SimulatedEvent | null = null;
  let cancelled = !process.beginCall();
  const plan = (): void => {
    event = scheduler.at(dueUs, () => {
      event = null;
      process.dispatch(fire);
    });
  };
  const fire = (): void => {
    if (cancelled) return;
    if (repeats) {
      const { nowUs } = process;
      dueUs = dueUs + periodUs > nowUs ? dueUs + periodUs : nowUs + periodUs;
      plan();
    }
    callback();
  };
  if (!cancelled) plan();
  return {
    cancel: () => {
      cancelled = true;
      if (event !== null) scheduler.cancel(event);
      event = null;
    },
  };
}
