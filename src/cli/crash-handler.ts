/** Handles errors that no command has caught. They too end in three lines and one of storm-lab's exit codes. */

/** Returns true if it has handled the error. */
export type ErrorClaim = (thrown: unknown) => boolean;

/** Called when other people's code ends the process. It returns the exit code to use instead. */
export type ExitClaim = (exitCode: number) => number;

export interface CrashHandler {
  /** `claim` is asked before an uncaught error ends the process. */
  claimErrors(claim: ErrorClaim): void;
  /** Null takes the claim back. */
  claimExit(claim: ExitClaim | null): void;
  /** Ends the process when storm-lab itself wants it. */
  end(exitCode: number): never;
}

/** Node's exit code for an awaited promise that can never settle. */
const unsettledExitCode = 13;

/** `render` writes the error and returns the exit code. */
export function installCrashHandler(process: NodeJS.Process, render: (error: unknown) => number): CrashHandler {
  let ending = false;
  let errorClaim: ErrorClaim = () => false;
  let exitClaim: ExitClaim | null = null;
  const end = (exitCode: number): never => {
    ending = true;
    return process.exit(exitCode);
  };
  const onUncaught = (error: unknown): void => {
    // Writing the error may fail too, if nobody reads standard error.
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
