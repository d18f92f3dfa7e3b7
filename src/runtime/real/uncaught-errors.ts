/**
 * Shows an error of storm-lab that ends a user's own program.
 * Node would print the whole object, and a line of the bundle.
 */
import { writeSync } from "node:fs";
import { isStormLabError } from "../../platform/base/index.ts";

/** It does nothing in a program that handles uncaught errors itself, and nothing for other errors. */
export function showUncaughtErrors(): void {
  process.on("uncaughtExceptionMonitor", (error) => {
    const isHandled = process.listenerCount("uncaughtException") > 0 || process.hasUncaughtExceptionCaptureCallback();
    if (isHandled || !isStormLabError(error)) return;
    const frames = (error.stack ?? "")
      .split("\n")
      .filter((line) => /^ +at /.test(line) && !/\/dist\/|node:/.test(line));
    const lines = [`✗ ${error.code} ${error.message}`, `  why  ${error.why}`, `  try  ${error.hint}`, ...frames];
    writeSync(process.stderr.fd, `${lines.join("\n")}\n`);
    process.exit(1);
  });
}
