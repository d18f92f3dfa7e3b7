/** Reads the last output of a daemon that has exited. */

import { verbatim } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";

/** Matches a Java stack frame, which is less informative than the exception line above it. */
export const javaFrame = /^\s+(?:at |\.\.\. \d+ )/;

/** The three lines of a storm-lab error. */
const ownError = /^\S+ (SL-.+)\n +\S+ +(.+)\n +\S+ +(.+)$/m;

/**
 * Reads why a daemon exited. A storm-lab error is parsed; for other output, the last three lines are returned. `offset`
 * is where the output of the process begins, if that is known; a restarted daemon may have added to it.
 */
export async function readExitReason(
  { fs }: Runtime,
  outputFile: string,
  offset?: number,
): Promise<{ what: string; why: Text; hint: string | null }> {
  // Best effort: an error here would hide that the daemon has exited.
  const bytes = await fs.readFile(outputFile).catch(() => new Uint8Array());
  const output = Buffer.from(bytes.subarray(offset)).toString();
  const lines = output
    .trim()
    .split("\n")
    .filter((line) => !javaFrame.test(line))
    .slice(-3);
  const [, what, why, hint] = ownError.exec(offset === undefined ? lines.join("\n") : output) ?? [];
  if (what !== undefined && why !== undefined && hint !== undefined) return { what, why: verbatim(why), hint };
  const unknown = {
    en: `the cause is unknown; the lines above are the end of ${outputFile}`,
    zh: `原因未知；以上是 ${outputFile} 的末尾内容`,
  };
  return { what: lines.map((line) => line.slice(0, lineLengthMax)).join(" · "), why: unknown, hint: null };
}

/** With three lines of this length, the error still fits a screen of 80 by 24. */
const lineLengthMax = 320;
