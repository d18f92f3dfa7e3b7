/** Checks that the parser gives `run` values of the types that the compiler infers. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { commaList, integer, positiveNumber } from "../../../src/cli/commands/shared/option-values.ts";
import { type CommandInput, defineCommand } from "../../../src/cli/define-command.ts";
import { parseCommandLine } from "../../../src/cli/program.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

const summary = { en: "a value", zh: "一个值" };
const command = defineCommand({
  name: "demo",
  summary,
  args: [
    { name: "<port>", type: integer(1, 99), summary },
    { name: "[ids...]", type: integer(0), summary },
  ],
  options: [
    { flags: "-w, --worker-count <count>", type: integer(1, 8), default: 1, summary },
    { flags: "--rate <rate>", type: positiveNumber, repeatable: true, summary },
    { flags: "--jars <files>", type: commaList, default: "a", summary },
    { flags: "--theme <theme>", choices: ["dark", "light"], default: "dark", summary },
    { flags: "--dry-run", summary },
    { flags: "--no-wait", summary },
    { flags: "--faults <kinds>", default: "all", summary },
    { flags: "--no-faults", summary },
  ],
  run: () => Promise.resolve(0),
});
type DemoInput = CommandInput<typeof command>;

async function parse(line: string) {
  return (await parseCommandLine(["demo", ...line.split(" ")], [command], "0", createRecordedTerminal(), {}))?.input;
}

describe("typed options and arguments", () => {
  it("have defaults, false switches and empty lists when they are omitted", async () => {
    assert.deepEqual(await parse("7"), {
      args: { port: 7, ids: [] },
      options: { workerCount: 1, rate: [], jars: ["a"], theme: "dark", dryRun: false, wait: true, faults: "all" },
      rest: [],
    } satisfies DemoInput);
  });

  it("are converted to their declared types", async () => {
    assert.deepEqual(
      await parse("7 0 2 -w 8 --rate 0.5 --rate 2 --jars b,,c --theme light --dry-run --no-wait --no-faults"),
      {
        args: { port: 7, ids: [0, 2] },
        options: {
          workerCount: 8,
          rate: [0.5, 2],
          jars: ["b", "c"],
          theme: "light",
          dryRun: true,
          wait: false,
          faults: false,
        },
        rest: [],
      } satisfies DemoInput,
    );
  });

  for (const [line, message] of [
    ["100", /"100" for port$/],
    ["7 1 x", /"x" for ids$/],
    ["7 -w 1.5", /"1.5" for --worker-count$/],
    ["7 --rate 0", /"0" for --rate$/],
    ["7 --theme red", /Allowed choices are dark, light/],
  ] as const) {
    it(`give SL-COMMAND-VALUE for "demo ${line}"`, async () => {
      await assert.rejects(parse(line), { code: "SL-COMMAND-VALUE", exitCode: 2, message });
    });
  }
});
