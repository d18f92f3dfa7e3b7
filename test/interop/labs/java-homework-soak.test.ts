/**
 * Grades variants of the solution to `new lab --in java`, in the sandbox. `test:all` has test/e2e/homework.test.ts
 * instead.
 */

import assert from "node:assert/strict";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { gradeMessages } from "../../../src/cli/index.ts";
import { identicalHeading } from "../../../src/teaching/homework/grading/index.ts";
import {
  createTemporaryDirectory,
  inOrder,
  startStormLab,
  textPattern,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { linkStorm } from "../shared-storm.ts";

const toPath = (name: string) => `src/main/java/org/example/${name}.java`;

const sendOnTicks = `public Map<String, Object> getComponentConfiguration() {
    return java.util.Collections.singletonMap("topology.tick.tuple.freq.secs", 1);
  }
  public void execute(Tuple tuple, BasicOutputCollector collector) {
    if (tuple.size() == 1) totals.forEach((key, total) -> collector.emit(new Values(key, (float) total)));
    else totals.merge(tuple.getString(1), tuple.getInteger(2), Integer::sum);
  }`;
const library =
  "<dependency><groupId>cn.hutool</groupId><artifactId>hutool-core</artifactId><version>5.8.25</version></dependency>";
const useLibrary = [
  [toPath("SumBolt"), "Values(customer,", "Values(cn.hutool.core.util.StrUtil.trim(customer),"],
  ["pom.xml", "</dependencies>", `${library}</dependencies>`],
] as const;

/** Each edit is a file of the solution, a pattern and its replacement. `row` matches the line in grades.csv. */
const submissions = {
  "every-second": { edits: [[toPath("SumBolt"), /public void execute[^}]*}/, sendOnTicks]], row: /,passed,10,/ },
  library: { edits: useLibrary, row: /,unreadable,,.*\bcn\.hutool\.core\.util\b.* lib .*,library-copy$/ },
  "library-copy": { edits: useLibrary, row: /,unreadable,.*,library$/ },
  "no-replay": { edits: [[toPath("OrderSpout"), "waiting.add((Integer) index);", ""]], row: /,partial,6,/ },
  shuffle: { edits: [[toPath("OrderTopology"), /fieldsGrouping.*/, 'shuffleGrouping("parse");']], row: /,failed,0,/ },
} as const;

it("homework in Java is marked by its final totals", { skip: interopSkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  await linkStorm(folder.join("linked"));
  // The sandbox cannot follow symbolic links that point outside it.
  await cp(folder.join("linked"), folder.join("home"), { recursive: true, dereference: true });
  const options = { cwd: folder.path, env: { STORM_LAB_HOME: folder.join("home") } };
  const run = (...args: string[]) => waitForOutput(startStormLab(args, options), timeouts.job);
  await run("new", "lab", "orders", "--in", "java");
  for (const [name, { edits }] of Object.entries(submissions)) {
    const own = folder.join("submissions", name);
    for (const part of ["starter", "solution"]) await cp(folder.join("orders", part), own, { recursive: true });
    for (const [path, from, to] of edits) {
      const text = await readFile(`${own}/${path}`, "utf8");
      assert.notEqual(text.replace(from, to), text);
      await writeFile(`${own}/${path}`, text.replace(from, to));
    }
  }
  const output = await run("grade", "orders", "submissions", "--jobs", "2");
  assert.match(
    output,
    inOrder(textPattern(gradeMessages.remaining), textPattern(identicalHeading), "library, library-copy"),
  );
  const rows = (await readFile(folder.join("grades/grades.csv"), "utf8")).split("\r\n");
  for (const [name, { row }] of Object.entries(submissions))
    assert.match(rows.find((each) => each.startsWith(`${name},`)) ?? "", row);
  const archives = (await readdir(folder.join("home/java/sandbox"))).filter((name) => name.endsWith(".jsa"));
  assert.equal(archives.length, 3, "one class archive each for the compiler, main and the workers");
  for (const name of archives)
    assert.ok(
      !(await readFile(folder.join("home/java/sandbox", name))).includes("SumBolt"),
      `${name} has the solution`,
    );
});
