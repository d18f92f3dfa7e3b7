import assert from "node:assert/strict";
import { it } from "node:test";
import type { CommandContext } from "../../../src/cli/command.ts";
import { formatComponentErrors } from "../../../src/cli/commands/daemons/component-errors.ts";
import type { ErrorInfo } from "../../../src/platform/wire/thrift/index.ts";

function format(errors: Record<string, ErrorInfo[]>, language = "en", verbose = true): string {
  const context = { globals: { language, verbose }, stdout: { style: (_colour: string, text: string) => text } };
  return formatComponentErrors(context as unknown as CommandContext, new Map(Object.entries(errors)), 1_000_000, []);
}

it("each component's newest error is shown in full with --verbose, and the components are sorted by error time", () => {
  const count = [
    {
      error: "java.lang.NullPointerException\r\n\tat Count.execute(Count.java:7)\n",
      error_time_secs: 997,
      host: "node1",
      port: 6700,
    },
    { error: "an older one", error_time_secs: 1 },
  ];
  const lines = [{ error: "Error: ENOENT", error_time_secs: 700 }];
  assert.deepEqual(format({ count, split: [], lines }).split("\n"), [
    "lines  5 min ago",
    "  Error: ENOENT",
    "",
    "count  3 s ago, in worker node1:6700",
    "  java.lang.NullPointerException",
    "      at Count.execute(Count.java:7)",
    "",
  ]);
  assert.equal(format({ lines }, "zh"), "lines  5 分钟前\n  Error: ENOENT\n");
  assert.equal(format({ split: [] }), "");
});

it("escapes terminal control sequences in errors", () => {
  const text = format({
    "a\u001b[2J": [{ error: "b\u001b[2J\nc\u001b[2J", error_time_secs: 0, host: "d\u001b[2J", port: 1 }],
  });
  assert.equal(text.split("\\x1b[2J").length, 5, text);
});

it("shows the root cause with the user's file and line, without the stack", () => {
  const cause = "java.nio.file.NoSuchFileException: /words.txt";
  const error = [
    `java.lang.RuntimeException: java.io.UncheckedIOException: ${cause}`,
    "\tat org.apache.storm.utils.Utils$1.run(Utils.java:413)",
    `Caused by: java.io.UncheckedIOException: ${cause}`,
    "\tat org.example.Lines.open(Lines.java:40)",
    "\t... 1 more",
    `Caused by: ${cause}`,
    "\tat java.base/java.nio.file.Files.newInputStream(Files.java:160)",
    "\tat org.example.Lines.open(Lines.java:37)",
  ].join("\r\n");
  assert.deepEqual(
    format({ lines: [{ error, error_time_secs: 999 }] }, "en", false)
      .split("\n")
      .slice(1, -1),
    [`  ${cause} (Lines.java:37)`],
  );
});
