/** The Java topology with which each recovery ends. It needs a library jar, DRPC, and workers on two nodes. */
import assert from "node:assert/strict";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { buildJar, compileJava } from "../../interop/word-count-jar.ts";
import { createTemporaryDirectory, eventually, timeouts } from "../../kit/index.ts";
import { runCommand, type StartCommand } from "./follow-advice.ts";

const sources = join(import.meta.dirname, "totals");

/** Writes the project into `parent`, and returns the arguments of `storm-lab submit` for it. */
export async function writeTotalsProject(parent: string): Promise<string[]> {
  const project = join(parent, "totals");
  await mkdir(join(project, "lib"), { recursive: true });
  await copyFile(join(sources, "Totals.java"), join(project, "Totals.java"));
  await using folder = await createTemporaryDirectory();
  const classes = await compileJava(folder.join("classes"), [join(sources, "Tally.java")]);
  await buildJar(join(project, "lib", "tally.jar"), classes, ["."]);
  return [project, "Totals"];
}

/** Waits until the topology answers a call, and checks the totals. */
export async function assertTotals(start: StartCommand): Promise<void> {
  const call = ["drpc", "call", "totals", "the cow and the moon and the end", "--timeout", "5"];
  const getAnswer = async () => {
    const { isOk, stdout, output } = await runCommand(start, call);
    assert.doesNotMatch(output, /SL-COMMAND/);
    // A slow call also prints a warning, on stderr.
    return isOk ? stdout.trim() : undefined;
  };
  const answer = await eventually(getAnswer, timeouts.cluster, "an answer from the topology");
  assert.equal(answer, "{and=2, cow=1, end=1, moon=1, the=3}");
}
