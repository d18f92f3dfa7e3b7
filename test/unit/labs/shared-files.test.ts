/** A lab reads no file of another lab, so some labs have copies. This test keeps the copies equal. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { it } from "node:test";
import { assertEvery, repositoryRoot } from "../../kit/index.ts";

const copies = [
  ["five-minutes/starter", "daemons/starter", "count-bolt.ts sentence-spout.ts split-bolt.ts topology.ts"],
  ["groupings/starter", "scheduler/starter", "basket-bolt.ts fruit-spout.ts topology.ts"],
  [
    "word-count/starter",
    "three-hosts/starter",
    "driver.ts read-file-spout.ts split-bolt.ts topology.ts word-count-bolt.ts",
  ],
  ["word-count/text", "three-hosts/starter", "sample.txt"],
  ["word-count/checks", "groupings/checks", "city-totals.ts"],
  ["pipeline/checks", "access-log/checks", "spout-commit.ts"],
] as const;

it("the files that a lab has copied from another lab are equal to their originals", () => {
  const read = (path: string) => readFileSync(`${repositoryRoot}/labs/${path}`, "utf8");
  for (const [original, copy, names] of copies)
    for (const name of names.split(" "))
      assert.equal(
        read(`${copy}/${name}`),
        read(`${original}/${name}`),
        `copy labs/${original}/${name} to labs/${copy}`,
      );
});

it("each Java lab that reads a text has the template's TextFile.java", () => {
  const read = (path: string) => readFileSync(`${repositoryRoot}/${path}`, "utf8");
  const paths = globSync("{labs,src/templates}/**/TextFile.java", { cwd: repositoryRoot });
  const original = read("src/templates/java/src/main/java/org/example/TextFile.java");
  assertEvery(paths, (path) => read(path) === original);
});
