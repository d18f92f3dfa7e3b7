/**
 * Prepares a thread that tries a user's code once. The first thread sends one message, gets an answer,
 * and ends the thread.
 */
import { parentPort, workerData } from "node:worker_threads";
import { must } from "../platform/base/index.ts";
import { Channel, createRealRuntime, getSelfCommand, startLoopWatchdog } from "../runtime/index.ts";
import { listUserFrames, resolvePackageToThisProgram } from "../storm/user-code/index.ts";
import { captureOutput } from "./user-code-output.ts";

interface ThreadGuard {
  /** Only processor time counts, so a busy machine makes no hang. */
  readonly cpuSecsMax: number;
  onPrint(line: string): void;
  /** Nobody has caught this exception. */
  onUncaught(thrown: unknown): void;
  /** The code blocks the thread and has used up its time. `here` has its stack. */
  onHang(here: Error): void;
}

/**
 * The channel receives only one message. It then keeps the thread alive no longer, so code that waits for
 * nothing ends the thread.
 */
export function connectToFirstThread<Remote, Local extends object>(): Channel<Remote, Local> {
  const port = must(parentPort, "a channel to the first thread");
  return new Channel({
    send: (message) => port.postMessage(message),
    onMessage: (handler) => port.once("message", handler),
  });
}

/** Call it once, before the user's code is loaded. `renewTime` gives the code its whole time again. */
export function guardThread({ cpuSecsMax, onPrint, onUncaught, onHang }: ThreadGuard) {
  const runtime = createRealRuntime({ name: String(workerData.name), self: { command: getSelfCommand() } });
  let before = process.threadCpuUsage();
  Error.stackTraceLimit = 50;
  captureOutput(process, (_stream, line) => onPrint(line));
  process.on("uncaughtException", onUncaught);
  startLoopWatchdog(() => {
    const { user, system } = process.threadCpuUsage(before);
    if (user + system > cpuSecsMax * 1e6) onHang(new Error());
  });
  resolvePackageToThisProgram();
  const resetCpuBudget = (): void => {
    before = process.threadCpuUsage();
  };
  return { runtime, renewTime: resetCpuBudget };
}

/** Returns the user's places in a stack, the innermost first. With `url`, only those in that file. */
export function findErrorLocations(thrown: unknown, url = ""): { readonly file: string; readonly line: string }[] {
  return listUserFrames(thrown).flatMap((frame) => {
    const [, file, line] = (frame.includes(url) && /\/([^/?]+)(?:\?\w+)?:(\d+):\d+\)?$/.exec(frame)) || [];
    return file === undefined || line === undefined ? [] : [{ file, line }];
  });
}
