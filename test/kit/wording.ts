/** Keeps the wording of messages that only a real run can print, in a golden file beside the test. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { testLanguage } from "./language.ts";

/**
 * Like `assert.match`, for a pattern that holds in both languages. An English run also compares the lines of the match
 * with `FILE.snapshot`, without folders and numbers. `npm test -- --rewrite FILE` updates that file.
 */
export function assertMessage(t: TestContext, output: string, pattern: RegExp): void {
  const match = pattern.exec(output) ?? assert.fail(`${pattern} does not match:\n${output}`);
  if (testLanguage !== "en") return;
  const start = output.slice(0, match.index).lastIndexOf("\n") + 1;
  const end = `${output}\n`.indexOf("\n", match.index + match[0].trimEnd().length);
  const lines = output.slice(start, end).replaceAll(/(?<![\w~.])(?:[A-Z]:)?[/\\][^\s"'`]*[/\\]/g, "");
  t.assert.snapshot(lines.replaceAll(/\d+/g, "N"), { serializers: [String] });
}
