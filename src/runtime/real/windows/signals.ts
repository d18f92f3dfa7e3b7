/**
 * Gives Windows the signals that storm-lab uses. There, Node's own `kill` ends a process at once,
 * whatever the signal is. So a process of storm-lab takes SIGTERM and SIGINT on a named pipe.
 * Java cannot serve such a pipe: a Java worker makes a file, and ends when that is removed.
 * Any other program is ended at once, as POSIX does with one that has no handler.
 */
import { closeSync, openSync, unlinkSync, writeSync } from "node:fs";
import net from "node:net";
import { constants, tmpdir } from "node:os";
import { join } from "../../../platform/base/paths.ts";
import type { ExitStatus, Signal } from "../../runtime.ts";
import { readProcess, resumeProcess, suspendProcess, terminateProcess } from "./kernel.ts";

/** Tells a Java worker the start of its file's path, to which it adds its process id. StopFile.java reads it. */
export const stopFileEnvironment = { STORM_LAB_STOP_FILE: join(tmpdir(), "storm-lab-java-") };

/**
 * A process that a signal ends gets this plus the signal's number as its exit code.
 * Programs that end by themselves stay below it.
 */
const signalExitBase = 256;
const catchable = ["SIGTERM", "SIGINT"] as const;

let handleSignal: (signal: Signal) => void = raiseOnWindows;

/** Call it once in a process. Only this user and administrators may write to the pipe, which ends with the process. */
export function listenForSignals(): void {
  const server = net.createServer((socket) => {
    socket.unref().on("error", () => socket.destroy());
    socket.once("data", (bytes) => {
      socket.destroy();
      const signal = catchable.find((name) => name === String(bytes));
      if (signal !== undefined) handleSignal(signal);
    });
  });
  // Without the pipe, this process is ended at once.
  server.on("error", () => {});
  server.listen(getPipePath(process.pid)).unref();
}

/**
 * Passes the pipe's signals on to a child. The console gives its Ctrl-C to both processes, so this one ignores that.
 */
export function forwardSignals(pid: number): void {
  handleSignal = (signal) => void signalOnWindows(pid, signal);
  process.removeAllListeners("SIGINT").on("SIGINT", () => {});
}

/** Runs this process's handlers. Without any, it ends the process. */
export function raiseOnWindows(signal: NodeJS.Signals): void {
  if (!process.emit(signal, signal)) terminateProcess(process.pid, toExitCode(signal));
}

/** See `Processes.signal`. */
export function signalOnWindows(pid: number, signal: Signal): boolean {
  if (readProcess(pid) === null) return false;
  if (signal === "SIGSTOP") suspendProcess(pid);
  else if (signal === "SIGCONT") resumeProcess(pid);
  else if (signal === "SIGKILL") {
    terminateProcess(pid, toExitCode(signal));
    removeStopFile(pid);
  } else if (!writeToPipe(pid, signal) && !removeStopFile(pid)) terminateProcess(pid, toExitCode(signal));
  return true;
}

/** Call it when a child has ended. Windows has only exit codes, so this finds the signal in the code. */
export function handleWindowsExit(pid: number, status: ExitStatus): ExitStatus {
  removeStopFile(pid);
  const signal = (["SIGKILL", ...catchable] as const).find((name) => toExitCode(name) === status.code);
  return signal === undefined ? status : { code: null, signal };
}

function toExitCode(signal: NodeJS.Signals): number {
  return signalExitBase + constants.signals[signal];
}

/**
 * The write is synchronous, because the sender may end right after it.
 * The pipe's buffer takes it even from a suspended process.
 */
function writeToPipe(pid: number, signal: Signal): boolean {
  let descriptor: number;
  try {
    descriptor = openSync(getPipePath(pid), "r+");
  } catch (error) {
    // A process that is suspended or blocked has not yet taken the signals before this one.
    return (error as NodeJS.ErrnoException).code === "EBUSY";
  }
  try {
    return writeSync(descriptor, signal) > 0;
  } catch {
    return false;
  } finally {
    closeSync(descriptor);
  }
}

function removeStopFile(pid: number): boolean {
  try {
    unlinkSync(`${stopFileEnvironment.STORM_LAB_STOP_FILE}${pid}`);
    return true;
  } catch {
    return false;
  }
}

function getPipePath(pid: number): string {
  return `\\\\.\\pipe\\storm-lab-${pid}`;
}
