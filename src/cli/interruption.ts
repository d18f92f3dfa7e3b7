/**
 * Turns Ctrl-C, SIGTERM, a closed terminal and a reader that has gone away into one AbortSignal for
 * the running command.
 */
export interface Interruption {
  readonly signal: AbortSignal;
  /** The exit code for the interruption, by the shell's convention. Undefined means that there was none. */
  readonly exitCode: number | undefined;
}

/**
 * A shell, npm and the launcher may each pass on the same Ctrl-C. Signals within this time count as one press.
 * A person's second press comes later.
 */
const samePressMs = 300;

export const interruptedExitCode = 130;
const terminatedExitCode = 143;
const hangupExitCode = 129;
/** Nobody can press Ctrl-C again in a closed terminal. So a command has this long for its clean-up. */
const afterHangupMs = 60_000;

/** Listens until the process ends. A second Ctrl-C or SIGTERM calls `endNow`. */
export function watchForInterruption(
  process: NodeJS.Process,
  monotonicMs: () => number,
  endNow: (exitCode: number) => void,
): Interruption {
  const controller = new AbortController();
  let exitCode: number | undefined;
  let firstMs = 0;
  const interrupt = (code: number): void => {
    if (exitCode !== undefined) {
      if (monotonicMs() - firstMs > samePressMs) endNow(code);
      return;
    }
    exitCode = code;
    firstMs = monotonicMs();
    controller.abort();
  };
  process.on("SIGINT", () => interrupt(interruptedExitCode));
  process.on("SIGTERM", () => interrupt(terminatedExitCode));
  // The shell, the kernel and each failed write all tell of the same closed terminal, so none of them
  // counts as a second press.
  let timeout: AbortSignal | null = null;
  const hangUp = (): void => {
    if (timeout !== null) return;
    timeout = AbortSignal.timeout(afterHangupMs);
    timeout.addEventListener("abort", () => endNow(hangupExitCode));
    if (exitCode === undefined) interrupt(hangupExitCode);
  };
  // Node removes the effect of nohup.
  // A program that does not write to a terminal can ignore that the terminal is closed.
  process.on("SIGHUP", process.stdout.isTTY === true ? hangUp : () => {});
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (isHangup(process.stdout, error)) return hangUp();
    if (error.code !== "EPIPE") throw error;
    // With `storm-lab … | head`, the reader has read enough, and that is a success.
    interrupt(0);
  });
  if (process.stderr.isTTY === true)
    process.stderr.on("error", (error: NodeJS.ErrnoException) => {
      if (!isHangup(process.stderr, error)) throw error;
    });
  return {
    signal: controller.signal,
    get exitCode() {
      return exitCode;
    },
  };
}

/**
 * Lets a closed terminal end the process at once, from now on. It is for a command that has nothing to clean up,
 * and that runs user code: a listener is never called while that code does not return.
 */
export function exitAtHangup(process: NodeJS.Process): void {
  if (process.stdout.isTTY === true) process.removeAllListeners("SIGHUP");
}

/** A write to a closed terminal fails with EIO. Source: POSIX, General Terminal Interface, "Modem Disconnect". */
function isHangup(stream: NodeJS.WriteStream, error: NodeJS.ErrnoException): boolean {
  return stream.isTTY === true && error.code === "EIO";
}
