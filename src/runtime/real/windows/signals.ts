/**
 * Emulates signals on Windows, where Node's `kill` always terminates a process immediately. storm-lab processes receive
 * SIGTERM and SIGINT on a named pipe. Java cannot serve such a pipe, so a Java worker creates a stop file and exits
 * when it is deleted. Other programs are terminated, as on POSIX without a handler.
 */
import { closeSync, openSync, unlinkSync, writeSync } from "node:fs";
import net from "node:net";
import { constants, tmpdir } from "node:os";
import { join } from "../../../platform/base/paths.ts";
import type { ExitStatus, Signal } from "../../runtime.ts";
import { readProcess, resumeProcess, suspendProcess, terminateProcess } from "./kernel.ts";

/** The path prefix of a Java worker's stop file, to which StopFile.java appends the pid. */
export const stopFileEnvironment = { STORM_LAB_STOP_FILE: join(tmpdir(), "storm-lab-java-") };

/** A process killed by a signal exits with this value plus the signal number. Normal exit codes are lower. */
const signalExitBase = 256;
const catchable = ["SIGTERM", "SIGINT"] as const;

let handleSignal: (signal: Signal) => void = raiseOnWindows;

/** Opens this process's signal pipe, to which only this user and administrators can write. Call it once. */
export function listenForSignals(): void {
  const server = net.createServer((socket) => {
    socket.unref().on("error", () => socket.destroy());
    socket.once("data", (bytes) => {
      socket.destroy();
      const signal = catchable.find((name) => name === String(bytes));
      if (signal !== undefined) handleSignal(signal);
    });
  });
  // If the pipe cannot be opened, signals simply terminate this process.
  server.on("error", () => {});
  server.listen(getPipePath(process.pid)).unref();
}

/** Forwards signals from the pipe to a child. Ctrl-C is ignored, because the console already sends it to the child. */
export function forwardSignals(pid: number): void {
  handleSignal = (signal) => void signalOnWindows(pid, signal);
  process.removeAllListeners("SIGINT").on("SIGINT", () => {});
}

/** Runs this process's handlers for a signal, or terminates the process if there are none. */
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

/** Decodes the emulated signal from a child's exit code. Call it when the child has exited. */
export function handleWindowsExit(pid: number, status: ExitStatus): ExitStatus {
  removeStopFile(pid);
  const signal = (["SIGKILL", ...catchable] as const).find((name) => toExitCode(name) === status.code);
  return signal === undefined ? status : { code: null, signal };
}

function toExitCode(signal: NodeJS.Signals): number {
  return signalExitBase + constants.signals[signal];
}

/** Writes synchronously, because the sender may exit right afterwards. The pipe buffers it for a suspended process. */
function writeToPipe(pid: number, signal: Signal): boolean {
  let descriptor: number;
  try {
    descriptor = openSync(getPipePath(pid), "r+");
  } catch (error) {
    // EBUSY means that a suspended or blocked process has not yet read earlier signals.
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
