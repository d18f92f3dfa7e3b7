/**
 * Checks for leaks after the tests of a file. scripts/test.ts loads it before every test file. No timer, socket, child
 * process, file watch or worker thread may be left. A process with a leak is ended, so that the leak is a failure and
 * never a hang. Unhandled errors fail the file too, because Node merely logs those that it cannot attribute to a
 * running test.
 */

import { AsyncResource } from "node:async_hooks";
import { after } from "node:test";
import { findLeaks } from "./leaked-resources.ts";
import { timeouts } from "./timeouts.ts";

/** How many event loop iterations to wait for the last test's handles to close. */
const graceTurns = 20;
/** Time for the report to reach the runner. */
const reportMs = 500;

const file = new AsyncResource("leak check");
const unhandled: unknown[] = [];
for (const event of ["uncaughtException", "unhandledRejection"]) process.on(event, (error) => unhandled.push(error));

after(() => {
  endUnlessEnded(timeouts.command, "its own hooks did not end");
  // Hooks run in the order in which they were made.
  // This one is made after the file's own hooks, which may close things.
  file.runInAsyncScope(() => after(checkLeaks));
});

async function checkLeaks(): Promise<void> {
  for (let turn = 0; turn < graceTurns && findCurrentLeaks().length > 0; turn++) {
    await new Promise<void>((resolve) => setImmediate(resolve));
  }
  const leaks = findCurrentLeaks();
  if (leaks.length === 0) {
    endUnlessEnded(timeouts.reaction, "something that Node does not list is left alive after the last test");
    if (unhandled.length > 0) throw unhandled[0];
    return;
  }
  setTimeout(() => process.exit(1), reportMs).unref();
  throw new Error(`left alive after the last test: ${leaks.join(", ")}`);
}

/** Forces an exit after `afterMs`, if something else still keeps the process alive. */
function endUnlessEnded(afterMs: number, reason: string): void {
  const timer = setTimeout(() => {
    process.stderr.write(`${reason}\n`);
    process.exit(1);
  }, afterMs);
  timer.unref();
}

function findCurrentLeaks(): string[] {
  return findLeaks(process.getActiveResourcesInfo());
}
