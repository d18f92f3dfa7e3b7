import assert from "node:assert/strict";
import { it } from "node:test";
import { ClassFile } from "../../../src/java/index.ts";
import { planRewrite, rewrittenStormVersion, stormRewrites } from "../../../src/java/rewriter/storm-rewrites.ts";
import { apacheStormVersion } from "../../../src/software/index.ts";

/** A class `A` without members. */
const emptyClass = new ClassFile(Buffer.from(`cafebabe0000003400030100014107000104210002${"00".repeat(10)}`, "hex"));

it("the table of rewrites describes the default Storm", () => {
  assert.equal(rewrittenStormVersion, apacheStormVersion);
});

it("rewriting a Storm class fails if the expected class, name or call is missing", () => {
  for (const row of Object.values(stormRewrites).flat())
    for (const original of [null, emptyClass])
      assert.throws(() => planRewrite(row, "storm.jar", original), { code: "SL-JAVA-REWRITE" }, row.path);
});

it("renaming a class changes field types only on request, and never method signatures or longer names", () => {
  const listChanged = (changesFields: boolean) => {
    const { replacements } = planRewrite({ jar: "", path: "A", names: { A: "B" }, changesFields }, "", emptyClass);
    return ["A", "LA;", "LA<TE;>;", "(LA;)V", "AA", "a/A"].filter((text) => replacements?.[0]?.pattern.test(text));
  };
  assert.deepEqual(listChanged(false), ["A"]);
  assert.deepEqual(listChanged(true), ["A", "LA;", "LA<TE;>;"]);
});
