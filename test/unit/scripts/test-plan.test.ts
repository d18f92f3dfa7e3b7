/** Tests which of the repository's test files each command runs. */

import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { describe, it } from "node:test";
import { chooseLanguage } from "../../../scripts/test/languages.ts";
import { getJobName, planTests, type Selection } from "../../../scripts/test/plan.ts";
import { getTier } from "../../../scripts/test/tiers.ts";
import { toSlashes } from "../../../src/platform/base/paths.ts";
import { assertEvery, repositoryRoot } from "../../kit/index.ts";

const allFiles = globSync("test/**/*.test.ts", { cwd: repositoryRoot }).map(toSlashes).sort();
const regularFiles = allFiles.filter((file) => !file.endsWith("-soak.test.ts"));
const plan = (selection: Partial<Selection>) => planTests(allFiles, { set: "quick", filters: [], ...selection });
const listKinds = (files: readonly string[]) => [...new Set(files.map((file) => file.split("/")[1]))].sort();

describe("the plan of a test run", () => {
  it("has every test file but those of the soak in test:all, with every kind enabled", () => {
    const { files, enabledKinds } = plan({ set: "all" });
    assert.deepEqual(files, regularFiles);
    assert.deepEqual(enabledKinds, ["binary", "interop", "hosts", "windows", "web", "tui"]);
  });

  it("assigns a new file to a tier by its path, and keeps kinds that start processes out of `npm test`", () => {
    const expected = {
      "unit/access/new": "quick",
      "sim/new": "quick",
      "contract/runtime/new": "gate",
      "hosts/new": "long",
      "e2e/new": "long",
      "hosts/new-soak": "soak",
    };
    for (const [name, tier] of Object.entries(expected)) assert.equal(getTier(`test/${name}.test.ts`), tier, name);
  });

  it("runs the quick unit tests and simulations in five processes, and each long file alone", () => {
    const quick = plan({}).files.filter((file) => /^test\/(unit|sim)\//.test(file));
    assert.equal(new Set(quick.map(getJobName)).size, 5);
    const long = allFiles.filter((file) => getTier(file) === "long");
    assertEvery(long, (file) => getJobName(file) === file);
  });

  it("runs every kind of test in `npm test` or in the CI gate", () => {
    assert.deepEqual(listKinds([...plan({}).files, ...plan({ set: "gate" }).files]), listKinds(allFiles));
  });

  it("enables no kind that needs more than Node in `npm test`, and counts the files left out", () => {
    const { files, enabledKinds, leftOut } = plan({});
    assert.deepEqual([enabledKinds, files.length + leftOut], [[], regularFiles.length]);
  });

  it("selects a long file by its name, and another kind by its path or by --kinds", () => {
    assert.deepEqual(plan({ filters: ["e2e/labs/commands"] }).files, ["test/e2e/labs/commands.test.ts"]);
    assert.deepEqual(plan({ filters: ["web/crowd"] }).files, []);
    const web = { files: ["test/web/crowd.test.ts"], leftOut: 0 };
    assert.deepEqual(plan({ filters: ["test/web/crowd"] }), { ...web, enabledKinds: [] });
    assert.deepEqual(plan({ kinds: "web", filters: ["crowd"] }), { ...web, enabledKinds: ["web"] });
  });

  it("gives a slow file both languages with two consecutive seeds, and a quick file only English", () => {
    const list = (file: string) => ["7", "8"].map((seed) => chooseLanguage(file, seed)).sort();
    assert.deepEqual(list("test/hosts/new.test.ts"), ["en", "zh"]);
    assert.deepEqual(list("test/e2e/cli.test.ts"), ["en", "en"]);
  });

  it("refuses an unknown kind, and a table that names a missing file", () => {
    assert.throws(() => plan({ kinds: "unit,speed" }), /no such kind: speed/);
    const fewer = allFiles.filter((file) => file !== "test/web/live-page.test.ts");
    assert.throws(() => planTests(fewer, { set: "quick", filters: [] }), /missing: test\/web\/live-page\.test\.ts$/);
  });
});
