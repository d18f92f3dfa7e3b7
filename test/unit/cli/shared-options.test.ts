/** Checks that an option which a command shares with its parent belongs to the command that was called. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { CommandSpec } from "../../../src/cli/index.ts";
import { parseCommandLine } from "../../../src/cli/program.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

const run = () => Promise.resolve(0);
const dir = { flags: "--dir <folder>", summary: { en: "where", zh: "哪里" }, default: "." };
const size = { flags: "--size <number>", summary: { en: "how large", zh: "多大" } };
const table: readonly CommandSpec[] = [
  {
    name: "ensemble",
    summary: { en: "several servers", zh: "多台服务器" },
    options: [dir, size],
    run,
    subcommands: [{ name: "stop", summary: { en: "stop them", zh: "停止" }, options: [dir, size], run }],
  },
];

async function parseOptions(...args: string[]): Promise<[string | undefined, object]> {
  const found = await parseCommandLine(args, table, "1.2.3", createRecordedTerminal(), {});
  return [found?.spec.name, { ...found?.input.options }];
}

describe("options that a subcommand shares with its parent", () => {
  it("reach the subcommand when they come after it", async () => {
    assert.deepEqual(await parseOptions("ensemble", "stop", "--dir", "/x"), ["stop", { dir: "/x" }]);
    assert.deepEqual(await parseOptions("ensemble", "stop", "--size", "3"), ["stop", { dir: ".", size: "3" }]);
  });

  it("reach the subcommand when they come before it", async () => {
    assert.deepEqual(await parseOptions("ensemble", "--dir", "/x", "stop"), ["stop", { dir: "/x" }]);
  });

  it("keep their default when they are not given", async () => {
    assert.deepEqual(await parseOptions("ensemble", "stop"), ["stop", { dir: "." }]);
    assert.deepEqual(await parseOptions("ensemble", "--dir", "/x"), ["ensemble", { dir: "/x" }]);
  });
});
