/** Reports uncaught errors in the usual three-line format, and exits with one of storm-lab's exit codes. */

/** Returns true if it has handled the error. */
export type ErrorClaim = (thrown: unknown) => boolean;

/** Called when user code exits the process. Returns the exit code to use instead. */
export type ExitClaim = (exitCode: number) => number;

export interface CrashHandler {
  /** Lets `claim` handle an uncaught error before the error terminates the process. */
  claimErrors(claim: ErrorClaim): void;
  /** Sets the exit callback. Null removes it. */
  claimExit(claim: ExitClaim | null): void;
  /** Exits the process without calling the exit callback. */
  end(exitCode: number): never;
}

/** Node's exit code for an awaited promise that can never settle. */
const unsettledExitCode = 13;

/** Installs the handlers for uncaught errors and exits. `render` prints an error and returns its exit code. */
export function installCrashHandler(process: NodeJS.Process, render: (error: unknown) => number): CrashHandler {
  let ending = false;
  let errorClaim: ErrorClaim = () => false;
  let exitClaim: ExitClaim | null = null;
  const end = (exitCode: number): never => {
    ending = true;
    return process.exit(exitCode);
  };
  const onUncaught = (error: unknown): void => {
    // Report only the first error, because printing it causes another one if standard error is closed.
    if (ending || errorClaim(error)) return;
    ending = true;
    process.exit(render(error));
  };
  process.on("uncaughtException", onUncaught);
  process.on("unhandledRejection", onUncaught);
  process.on("exit", (code) => {
    if (code === unsettledExitCode && !ending)
      process.exitCode = render(new Error("the command waits for an event that can never happen"));
    else if (!ending && exitClaim !== null) process.exitCode = exitClaim(code);
  });
  return {
    claimErrors: (claim) => {
      errorClaim = claim;
    },
    claimExit: (claim) => {
      exitClaim = claim;
    },
    end,
  };
}
