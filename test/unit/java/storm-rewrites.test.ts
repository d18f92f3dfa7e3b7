import assert from "node:assert/strict";
import { it } from "node:test";
import { ClassFile } from "../../../src/java/index.ts";
import { planRewrite, rewrittenStormVersion, stormRewrites } from "../../../src/java/rewriter/storm-rewrites.ts";
import { apacheStormVersion } from "../../../src/tools/index.ts";

/** A class `A` without members. */
const emptyClass = new ClassFile(Buffer.from(`cafebabe0000003400030100014107000104210002${"00".repeat(10)}`, "hex"));

it("the table of rewrites describes the default Storm", () => {
  assert.equal(rewrittenStormVersion, apacheStormVersion);
});

it("a missing class, name or call of a rewrite is an error", () => {
  for (const row of Object.values(stormRewrites).flat())
    for (const original of [null, emptyClass])
      assert.throws(() => planRewrite(row, "storm.jar", original), { code: "SL-JAVA-REWRITE" }, row.path);
});

it("a new name applies to a class and to its fields, but not to methods or longer names", () => {
  const { replacements: [rule] = [] } = planRewrite({ jar: "", path: "A", names: { A: "B" } }, "", emptyClass);
  const texts = ["A", "LA;", "LA<TE;>;", "(LA;)V", "AA", "a/A"];
  assert.deepEqual(
    texts.filter((text) => rule?.pattern.test(text)),
    ["A", "LA;", "LA<TE;>;"],
  );
});
