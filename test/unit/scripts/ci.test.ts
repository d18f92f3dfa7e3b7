/** Tests how CI steps count failures. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { runStep } from "../../../scripts/ci/steps.ts";
import { soaks } from "../../../scripts/test/soak-table.ts";
import { join } from "../../../src/platform/base/paths.ts";
import { posixOnly, repositoryRoot } from "../../kit/index.ts";

describe("a CI step", { skip: posixOnly("sh") }, () => {
  const cases: [title: string, script: string, passed: number, failed: number][] = [
    ["reports the counts in the last line of its output", "echo 4 passed, 0 failed", 4, 0],
    ["reports the failures in the last line of its output", "echo 1 passed, 3 failed; exit 1", 1, 3],
    ["fails if its exit code is not 0", "echo 4 passed, 0 failed; exit 1", 4, 1],
    ["fails if it prints no counts", "echo fine", 0, 1],
    ["fails if nothing has passed", "echo 0 passed, 0 failed", 0, 1],
    ["fails if it is killed", "kill -9 $$", 0, 1],
  ];
  for (const [title, script, ...expected] of cases) {
    it(title, async () => {
      const { passed, failed } = await runStep(["sh", "-c", script], { cwd: repositoryRoot, write: () => {} });
      assert.deepEqual([passed, failed], expected);
    });
  }
});

it("docs/soak.md has a row for each soak", () => {
  const rows = readFileSync(join(repositoryRoot, "docs", "soak.md"), "utf8").matchAll(/^\| `([\w-]+)` /gm);
  assert.deepEqual([...rows].map(([, name]) => name).sort(), Object.keys(soaks).sort());
});
