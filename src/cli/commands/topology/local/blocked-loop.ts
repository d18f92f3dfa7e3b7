/** Reports user code that blocks the event loop, and lets Ctrl-C stop the run anyway. */
import { isatty } from "node:tty";
import { startLoopWatchdog, type Timers } from "../../../../runtime/index.ts";
import { hangSecs } from "../../../../storm/local/index.ts";
import type { Conf } from "../../../../storm/topology/index.ts";
import { createHangDetector, type Hang, hangError } from "../../../../storm/worker/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { Screen } from "./screen.ts";

/** Ctrl-C exits immediately once a call has blocked for this long. With shorter calls, the shutdown is graceful. */
const interruptibleSecs = 0.25;

/** Watches the main thread of a run in this process. `conf` returns the topology's conf, once it is known. */
export function watchLocalRun(
  context: CommandContext,
  screen: Screen,
  timers: Timers,
  conf: () => Conf | undefined,
): void {
  const reportHang = (hang: Hang): void => {
    if (!hang.isFatal) {
      showHang(context, screen, hang);
      return;
    }
    const error = hangError(hang);
    screen.restore();
    screen.printError(error);
    context.claimExit(null);
    process.exit(error.exitCode);
  };
  const allowInterrupt = (): void => {
    suspendSignalListeners(timers);
    screen.live?.restore();
    // If the terminal is closed, raise SIGHUP again, because the first one went to a listener that could not run.
    if (process.stdout.isTTY && !isatty(process.stdout.fd)) process.kill(process.pid, "SIGHUP");
  };
  const find = createHangDetector(hangSecs, reportHang, () => conf()?.["storm-lab.executor.hang.secs"]);
  const findLong = createHangDetector(interruptibleSecs, allowInterrupt);
  startLoopWatchdog((blockedSecs) => {
    find(blockedSecs);
    if (blockedSecs >= hangSecs) allowInterrupt();
    // After Ctrl-C, skip the short limit, so that the components have time to close.
    else if (!context.interrupted.aborted) findLong(blockedSecs);
  }, allowInterrupt);
}

export function showHang({ globals }: CommandContext, screen: Screen, { text }: Hang): void {
  for (const line of `! ${text[globals.language]}`.split("\n")) screen.printed("stderr", line);
}

/** Removes the signal listeners until the event loop runs again, so that a signal can terminate the blocked process. */
export function suspendSignalListeners(timers: Timers): void {
  for (const signal of ["SIGINT", "SIGTERM", ...(process.stdout.isTTY ? (["SIGHUP"] as const) : [])] as const) {
    for (const listener of process.listeners(signal)) {
      process.off(signal, listener);
      timers.soon(() => void process.on(signal, listener));
    }
  }
}
