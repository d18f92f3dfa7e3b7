/**
 * Prints an uncaught storm-lab error in a user's program readably. Node would dump the object and a line of bundled
 * code.
 */
import { writeSync } from "node:fs";
import { isStormLabError } from "../../platform/base/index.ts";

/** Installs the handler. It ignores other errors, and programs that handle uncaught errors themselves. */
export function showUncaughtErrors(): void {
  process.on("uncaughtExceptionMonitor", (error) => {
    const isHandled = process.listenerCount("uncaughtException") > 0 || process.hasUncaughtExceptionCaptureCallback();
    if (isHandled || !isStormLabError(error)) return;
    const frames = (error.stack ?? "")
      .split("\n")
      .filter((line) => /^ +at /.test(line) && !/\/dist\/|node:/.test(line));
    const lines = [`✗ ${error.code} ${error.message}`, `  why  ${error.why}`, `  fix  ${error.hint}`, ...frames];
    writeSync(process.stderr.fd, `${lines.join("\n")}\n`);
    process.exit(1);
  });
}
