import assert from "node:assert/strict";
import { it } from "node:test";
import type { Plan } from "../../../provision/index.ts";
import type { CommandContext } from "../../../src/cli/command.ts";
import { showPlan } from "../../../src/cli/commands/cluster/steps.ts";
import { verbatim } from "../../../src/platform/base/index.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

it("a plan shows each host's real name, not a name derived from its position", () => {
  const hosts = ["node1", "node3", "node4"].map((host) => ({ host }));
  const actions = [{ kind: "folder", path: "/lab" }];
  const parts = [1, 2, 3].map((number) => ({ name: `node${number}`, number, spec: { hosts }, actions }));
  const plan = { summary: verbatim("plan"), actions: [{ kind: "hosts", operation: "up", parts }] };
  const stdout = createRecordedTerminal();
  const context = { globals: { language: "en", output: "text" }, stdout };
  showPlan(context as unknown as CommandContext, plan as unknown as Plan);
  assert.deepEqual(stdout.text.match(/node\d/g), ["node1", "node3", "node4"]);
});

it("a plan counts one folder in the singular, and two in the plural", () => {
  const lines = [["/a"], ["/a", "/b"]].map((paths) => {
    const stdout = createRecordedTerminal();
    const context = { globals: { language: "en", output: "text" }, stdout };
    const actions = paths.map((path) => ({ kind: "folder", path }) as const);
    showPlan(context as unknown as CommandContext, { summary: verbatim("new"), actions });
    return /create .*/.exec(stdout.text)?.[0];
  });
  assert.deepEqual(lines, ["create 1 folder", "create 2 folders"]);
});
