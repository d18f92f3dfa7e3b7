/** Signals the measured processes, and handles their exit. A supervisor kills a worker that is paused for too long. */
import { readFileSync } from "node:fs";
import type { ClusterProcess } from "./compared-cluster.ts";

const attemptsMax = 3;

export class WorkerEndedError extends Error {}

/** Sends a signal to the processes, skipping those that have exited. */
export function signalProcesses(processes: readonly ClusterProcess[], signal: NodeJS.Signals): void {
  for (const { pid } of processes) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
    }
  }
}

/** Throws a `WorkerEndedError` that names the first process that has ended. `owner` is the topology and its side. */
export function assertWorkersAlive(workers: readonly ClusterProcess[], owner: string): void {
  const ended = workers.find(({ pid }) => !isAlive(pid));
  if (ended !== undefined) throw new WorkerEndedError(`the ${ended.role} with pid ${ended.pid} of ${owner} has ended`);
}

/**
 * Measures the case `name` again when a worker ends, three times in all. Returns undefined if no attempt was complete.
 */
export async function repeatIfWorkerEnds<T>(
  name: string,
  measure: () => Promise<T>,
  print: (line: string) => void,
): Promise<T | undefined> {
  for (let attempt = 1; attempt <= attemptsMax; attempt++) {
    try {
      return await measure();
    } catch (error) {
      if (!(error instanceof WorkerEndedError)) throw error;
      print(`${name}, attempt ${attempt} of ${attemptsMax}: ${error.message}`);
    }
  }
  return undefined;
}

/** Reads the process state, because signalling a zombie succeeds. Source: proc_pid_stat(5), field 3. */
function isAlive(pid: number): boolean {
  try {
    return !/\) [ZX] [^)]*$/.test(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return false;
  }
}
