/** Watchdogs still work while user code never returns, and so blocks an event loop. */
import { closeSync } from "node:fs";
import { createRequire } from "node:module";
import { isMainThread, Worker, workerData } from "node:worker_threads";

/** A thread needs little memory; Node's default limits are those of a whole program. */
const limits = { maxYoungGenerationSizeMb: 1, maxOldGenerationSizeMb: 8, stackSizeMb: 1 };
const checkMs = 250;
/** An event loop that runs ends the count before it reaches this number. */
const blockedChecksMin = 3;
const blockedKey = "storm-lab.blocked";
const callBlocked = { expression: `globalThis[Symbol.for("${blockedKey}")]?.()` };

/**
 * Ends this process when its parent has died. POSIX gives such a process another parent.
 * Call it once in a process, before user code runs.
 */
export function startParentWatchdog(): void {
  startThread(`if (process.ppid !== data) process.kill(process.pid, "SIGKILL");`, process.ppid);
}

/**
 * Calls `blocked` four times a second while this thread's event loop is blocked, with the seconds so far.
 * V8's inspector calls it in the middle of the code that blocks, so `blocked` sees that code's stack and must not wait
 * for anything. No port is opened. Time in which the process is stopped does not count. Call it once in a thread.
 * A small thread watches the first one, and the first one watches the others.
 * While a debugger's port is open, the code may stand at a breakpoint, and `paused` is called in place of `blocked`.
 */
export function startLoopWatchdog(blocked: (secs: number) => void, paused?: () => void): void {
  const pulse = isMainThread ? createPulse() : (workerData as { pulse: Int32Array }).pulse;
  setInterval(() => Atomics.store(pulse, 0, 0), checkMs).unref();
  let calledMs = Number.NEGATIVE_INFINITY;
  Reflect.set(globalThis, Symbol.for(blockedKey), () => {
    calledMs = performance.now();
    Atomics.store(pulse, 1, 0);
    if (loadInspector().url() === undefined) blocked((Atomics.load(pulse, 0) * checkMs) / 1000);
    else paused?.();
  });
  Atomics.store(pulse, 1, 0);
  if (!isMainThread) return;
  // A process that ends during such a call would print that it waits for a debugger.
  process.on("exit", () => {
    if (Atomics.load(pulse, 1) === 1 || performance.now() - calledMs < checkMs) closeSync(process.stderr.fd);
  });
  const checkScript = `
    if (Atomics.add(data, 0, 1) + 1 < ${blockedChecksMin} || Atomics.exchange(data, 1, 1) === 1) return;
    const session = new (require("node:inspector").Session)();
    session.connectToMainThread();
    session.post("Runtime.evaluate", ${JSON.stringify(callBlocked)});
    session.disconnect();`;
  startThread(checkScript, pulse);
}

/** Like `startLoopWatchdog`, but counts this thread's processor time, so a busy machine does not lengthen a call. */
export function startCpuWatchdog(blocked: (cpuSecs: number) => void): void {
  let last = { secs: Infinity, cpuSecs: 0 };
  let startSecs = 0;
  startLoopWatchdog((secs) => {
    const { user, system } = process.threadCpuUsage();
    const cpuSecs = (user + system) / 1e6;
    const isNew = secs <= last.secs;
    if (isNew) startSecs = cpuSecs;
    // A time that has not grown would look like the beginning of another call.
    if (isNew || cpuSecs > last.cpuSecs) blocked(cpuSecs - startSecs);
    last = { secs, cpuSecs };
  });
}

/**
 * The first number counts the looks since the event loop has run.
 * The second one is 1 while a call is on its way, or nobody takes it.
 */
export function createPulse(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT)).fill(1, 1);
}

/** Watches another thread of this process until the returned function is called. */
export function watchThread(threadId: number, pulse: Int32Array): () => void {
  const timer = setInterval(() => {
    if (Atomics.add(pulse, 0, 1) + 1 < blockedChecksMin || Atomics.exchange(pulse, 1, 1) === 1) return;
    const { Session } = loadInspector();
    const session = new Session();
    const message = JSON.stringify({ id: 1, method: "Runtime.evaluate", params: callBlocked });
    session.connect();
    session.on("NodeWorker.attachedToWorker", ({ params: { sessionId, workerInfo } }) => {
      if (workerInfo.title.startsWith(`[worker ${threadId}]`))
        session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
    });
    session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
    session.disconnect();
  }, checkMs).unref();
  return () => clearInterval(timer);
}

/**
 * Lets a debugger attach at this port of loopback. It blocks this thread until one has.
 * Returns false at once if the port is taken: Node then prints a line, but throws nothing.
 */
export function waitForInspector(port: number): boolean {
  const inspector = loadInspector();
  inspector.open(port, "127.0.0.1", true);
  return inspector.url() !== undefined;
}

function loadInspector(): typeof import("node:inspector") {
  return createRequire(import.meta.url)("node:inspector");
}

/** `look` is code as a text, so it starts wherever the program lies, and loads nothing else. It can read `data`. */
function startThread(script: string, data: unknown): void {
  const code = `const data = require("node:worker_threads").workerData; setInterval(() => { ${script} }, ${checkMs});`;
  const thread = new Worker(code, { eval: true, workerData: data, execArgv: [], env: {}, resourceLimits: limits });
  // The process can do its work without a watchdog.
  thread.on("error", () => {}).unref();
}
