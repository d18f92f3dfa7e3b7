/** Compares screens with a golden text beside the tests. `npm test -- unit/tui --rewrite` writes it again. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "../../../src/platform/base/paths.ts";

export function assertGolden(name: string, text: string): void {
  const path = join(import.meta.dirname, name);
  if (process.env.STORM_LAB_REWRITE === "1") writeFileSync(path, text);
  assert.equal(text, readFileSync(path, "utf8"));
}
