/** Grades with the executable, which must start inside its own sandbox. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { it } from "node:test";
import { createTemporaryDirectory, startProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { binarySkipped, executable } from "./built.ts";

/**
 * Code for a submission. It asserts that the running program is read-only, which a copy unpacked inside the sandbox
 * would not be.
 */
const requireReadOnly = `import { accessSync, constants } from "node:fs";
import { throws } from "node:assert";
throws(() => accessSync("/proc/self/exe", constants.W_OK), { code: "EROFS" });
`;

it("a submission runs on the teacher's unpacked program, and cannot change it", { skip: binarySkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  const options = { cwd: folder.path, env: { STORM_LAB_HOME: folder.join("home") } };
  const run = (...args: string[]) => waitForOutput(startProcess(executable, args, options), timeouts.job);
  await run("new", "lab", "orders");
  writeFileSync(folder.join("orders/lab.yaml"), "seeds: 1\n", { flag: "a" });
  mkdirSync(folder.join("submissions"));
  const solution = readFileSync(folder.join("orders/solution/topology.ts"), "utf8");
  writeFileSync(folder.join("submissions/ann.ts"), `${requireReadOnly}${solution}`);
  writeFileSync(folder.join("submissions/ben.ts"), "const a = 1;\nconst b = ;\n");
  await run("grade", "orders", "submissions");
  const table = readFileSync(folder.join("grades/grades.csv"), "utf8");
  assert.match(table, /^ann,passed,10/m);
  assert.match(table, /^ben,error,.*topology\.ts:2 /m, "the reason names the student's line");
});
