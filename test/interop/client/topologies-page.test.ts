/** Runs the Java examples of docs/topologies.md as they are printed. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { getExample } from "../../e2e/topologies-page.ts";
import { timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

describe("the guide's first topology in Java", { skip: interopSkipped }, () => {
  it("counts words", async () => {
    assert.match(await runUntil(getExample("The same in Java"), /^\w+ 2$/), /^(storm|spout|bolt) 1$/m);
  });

  it("prints a total at each tick and at the end, when combined with the later pages' snippets", async () => {
    const source = getExample("The same in Java")
      .replace(/StormSubmitter.*/, getExample("Groupings in Java") + getExample("A program in Java"))
      .replace("public static void main", `${getExample("Results in Java")}$&`);
    assert.match(await runUntil(source, /^so far: [1-9]/), /^in all: [1-9]/m);
  });
});

/** Runs the example until `line` appears, presses Ctrl-C, and returns the output. */
async function runUntil(source: string, line: RegExp): Promise<string> {
  await using lab = await createClusterHome();
  await warmHome(lab.home);
  await writeFile(lab.directory.join("First.java"), source);
  await using local = lab.start(["local", "First.java"]);
  await local.waitForLine(line, timeouts.cluster);
  local.signal("SIGINT");
  await local.exit(timeouts.command);
  return local.stdout;
}
