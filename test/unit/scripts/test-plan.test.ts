/** Tests which of the repository's test files each command runs. */

import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { describe, it } from "node:test";
import { getJobName, planTests, type Selection } from "../../../scripts/test/plan.ts";
import { getTier } from "../../../scripts/test/tiers.ts";
import { toSlashes } from "../../../src/platform/base/paths.ts";
import { assertEvery, repositoryRoot } from "../../kit/index.ts";

const allFiles = globSync("test/**/*.test.ts", { cwd: repositoryRoot }).map(toSlashes).sort();
const plan = (selection: Partial<Selection>) => planTests(allFiles, { set: "quick", filters: [], ...selection });
const listKinds = (files: readonly string[]) => [...new Set(files.map((file) => file.split("/")[1]))].sort();

describe("the plan of a test run", () => {
  it("has every test file in ci:release, with every kind enabled", () => {
    const { files, enabledKinds } = plan({ set: "all" });
    assert.deepEqual(files, allFiles);
    assert.deepEqual(enabledKinds, ["binary", "interop", "hosts", "windows", "web", "tui"]);
  });

  it("assigns a new file to a tier by its path, and keeps kinds that start processes out of `npm test`", () => {
    const expected = {
      "unit/access/new": "quick",
      "sim/new": "quick",
      "contract/runtime/new": "gate",
      "hosts/wizard-to-labs": "gate",
      "hosts/wizard-to-labs-java": "full",
      "interop/access/new": "full",
      "hosts/new-state-loss": "full",
      "hosts/wizard-to-labs-new": "rotation",
      "e2e/new": "rotation",
      "windows/new": "release",
    };
    for (const [name, tier] of Object.entries(expected)) assert.equal(getTier(`test/${name}.test.ts`), tier, name);
  });

  it("runs the quick unit tests and simulations in five processes, and each file of the rotation alone", () => {
    const quick = plan({}).files.filter((file) => /^test\/(unit|sim)\//.test(file));
    assert.equal(new Set(quick.map(getJobName)).size, 5);
    const rotation = allFiles.filter((file) => getTier(file) === "rotation");
    assertEvery(rotation, (file) => getJobName(file) === file);
  });

  it("runs every kind of test in `npm test` or in the CI gate", () => {
    assert.deepEqual(listKinds([...plan({}).files, ...plan({ set: "gate" }).files]), listKinds(allFiles));
  });

  it("splits the files that need only Node between `npm test` and `npm test -- --long`", () => {
    const quick = plan({});
    const long = plan({ set: "long" });
    const needOnlyNode = allFiles.filter((file) =>
      /^test\/(tidy|unit|scenarios|differential|e2e|contract|sim)\//.test(file),
    );
    assert.deepEqual([...quick.files, ...long.files].sort(), needOnlyNode);
    assert.deepEqual([quick.enabledKinds, quick.leftOut], [[], long.files.length]);
  });

  it("selects a long file by its name, and another kind by its path or by --kinds", () => {
    assert.deepEqual(plan({ filters: ["e2e/labs"] }).files, ["test/e2e/labs.test.ts"]);
    assert.deepEqual(plan({ filters: ["web/crowd"] }).files, []);
    const web = { files: ["test/web/crowd.test.ts"], leftOut: 0 };
    assert.deepEqual(plan({ filters: ["test/web/crowd"] }), { ...web, enabledKinds: [] });
    assert.deepEqual(plan({ kinds: "web", filters: ["crowd"] }), { ...web, enabledKinds: ["web"] });
  });

  it("refuses an unknown kind, and a table that names a missing file", () => {
    assert.throws(() => plan({ kinds: "unit,speed" }), /no such kind: speed/);
    const fewer = allFiles.filter((file) => file !== "test/web/page.test.ts");
    assert.throws(() => planTests(fewer, { set: "quick", filters: [] }), /missing: test\/web\/page\.test\.ts$/);
  });
});
