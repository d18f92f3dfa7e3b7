/** Locates the executable under test. scripts/test.ts builds it before any test in this folder runs. */
import { join } from "node:path";
import { it } from "node:test";
import { repositoryRoot } from "../kit/index.ts";

export const executable = join(repositoryRoot, "dist", "storm-lab");

/** The reason for skipping these tests, or false to run them. */
export const binarySkipped: string | false =
  process.env.STORM_LAB_BINARY === "1" ? false : "needs the executable: npm test -- --kinds binary";

if (binarySkipped === false) process.env.STORM_LAB_PROGRAM = executable;

/** Runs tests of test/e2e once more, with the executable as the command. */
export async function rerunWithBinary(names: readonly string[]): Promise<void> {
  if (binarySkipped !== false) it(names.join(", "), { skip: binarySkipped });
  else for (const name of names) await import(`../e2e/${name}.test.ts`);
}
