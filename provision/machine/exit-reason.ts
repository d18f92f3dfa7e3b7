/** Reads the last output of a daemon that has exited. */

import { verbatim } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, readTextIfExists } from "../../src/runtime/index.ts";

/** Matches a Java stack frame, which is less informative than the exception line above it. */
export const javaFrame = /^\s+(?:at |\.\.\. \d+ )/;

/** Reads why a daemon exited. A storm-lab error is parsed; for other output, the last three lines are returned. */
export async function readExitReason(
  { fs }: Runtime,
  outputFile: string,
): Promise<{ what: string; why: Text; hint: string | null }> {
  // Best effort: an error here would hide that the daemon has exited.
  const output = (await readTextIfExists(fs, outputFile).catch(() => null)) ?? "";
  const lines = output
    .trim()
    .split("\n")
    .filter((line) => !javaFrame.test(line))
    .slice(-3);
  const [, what, why, hint] = /^\S+ (SL-.+)\n +\S+ +(.+)\n +\S+ +(.+)$/.exec(lines.join("\n")) ?? [];
  if (what !== undefined && why !== undefined && hint !== undefined) return { what, why: verbatim(why), hint };
  const guess = { en: "its configuration, its ports or its data are wrong", zh: "它的配置、端口或数据有问题" };
  return { what: lines.join(" · "), why: guess, hint: null };
}
