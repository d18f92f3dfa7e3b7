/**
 * Gives user code the arguments and the working folder of the submission while it builds a topology, so that relative
 * paths in the arguments resolve the same way on a worker.
 */
import { isPromise } from "../../../platform/base/index.ts";

export interface SubmissionArguments {
  /** The module's path, which `process.argv` shows as the running program. */
  readonly path: string;
  readonly args: readonly string[];
  /** The absolute working directory that user code sees. It is only simulated, so it need not exist. */
  readonly workingDirectory: string;
  /** True means a YAML topology whose arguments were applied at the submission. Default false. */
  readonly isResolved?: boolean;
}

/** The number of active calls. They all have the same arguments, because a process loads only one topology. */
let taken = 0;
let leaveLast: (() => void) | null = null;

/** Gives the process these arguments until the returned function is called, which is idempotent. */
export function useArguments({ path, args, workingDirectory }: SubmissionArguments): () => void {
  if (taken++ === 0) {
    const { argv, cwd } = process;
    process.argv = [process.execPath, path, ...args];
    process.cwd = () => workingDirectory;
    leaveLast = () => {
      process.argv = argv;
      process.cwd = cwd;
    };
  }
  let left = false;
  return () => {
    if (left) return;
    left = true;
    if (--taken === 0) leaveLast?.();
  };
}

/** Gives the process these arguments while `work` runs, and until its promise settles. */
export function withArguments<T>(given: SubmissionArguments, work: () => T | Promise<T>): T | Promise<T> {
  const leave = useArguments(given);
  let result: T | Promise<T>;
  try {
    result = work();
  } catch (thrown) {
    leave();
    throw thrown;
  }
  if (isPromise(result)) return Promise.resolve(result).finally(leave);
  leave();
  return result;
}
