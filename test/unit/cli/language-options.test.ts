/** Checks that declaring an option `javaOnly` or `notForJava` is enough to reject it for the other language. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { CommandSpec } from "../../../src/cli/command.ts";
import { rejectUnsupportedOptions } from "../../../src/cli/commands/topology/language-options.ts";
import { submitCommand } from "../../../src/cli/commands/topology/submit.ts";
import { findLongFlag } from "../../../src/cli/parse-input.ts";

const summary = { en: "", zh: "" };
const command: CommandSpec = {
  name: "run",
  summary,
  options: [
    { flags: "-j, --jar <file>", summary, repeatable: true, javaOnly: true },
    { flags: "--no-cache", summary, notForJava: summary },
  ],
};
const omitted = { jar: [], cache: true };

it("accepts omitted options in both languages, and given ones in their own", () => {
  for (const isJava of [true, false]) rejectUnsupportedOptions(command, omitted, "a", isJava);
  rejectUnsupportedOptions(command, { ...omitted, jar: ["b.jar"] }, "a.jar", true);
  rejectUnsupportedOptions(command, { ...omitted, cache: false }, "a.ts", false);
});

it("rejects an option in the other language, and names it", () => {
  assert.throws(() => rejectUnsupportedOptions(command, { ...omitted, jar: ["b.jar"] }, "a.ts", false), {
    code: "SL-COMMAND-VALUE",
    message: /--jar/,
  });
  assert.throws(() => rejectUnsupportedOptions(command, { ...omitted, cache: false }, "a.jar", true), {
    code: "SL-COMMAND-VALUE",
    message: /--no-cache/,
  });
});

it("submit has no option that was added without a decision about Java", () => {
  const unmarked = submitCommand.options?.filter(({ javaOnly, notForJava }) => !javaOnly && !notForJava);
  assert.equal(
    unmarked?.map(({ flags }) => findLongFlag(flags)).join(" "),
    "--config --cluster --replace --accept-state-loss --debugger --no-wait --sql --workers --conf --fetch-jdk --filter --env-filter",
    "declare a new option notForJava, or implement it in submit-jar.ts and list it here",
  );
});
