import assert from "node:assert/strict";
import { it } from "node:test";
import { StormLabError } from "../../../../src/platform/base/index.ts";
import { componentError } from "../../../../src/storm/worker/index.ts";

it("keeps both languages of an error that a component has caused, and names the component in each", () => {
  const why = { en: "b", zh: "乙" };
  const hint = { en: "c", zh: "丙" };
  const thrown = new StormLabError({ code: "SL-EMIT-VALUES", what: { en: "a", zh: "甲" }, why, hint });
  assert.deepEqual(componentError({ componentId: "split", taskId: 3, thrown }).messages, {
    what: { en: 'component "split" (task 3): a', zh: "组件“split”（task 3）：甲" },
    why,
    hint,
  });
});
