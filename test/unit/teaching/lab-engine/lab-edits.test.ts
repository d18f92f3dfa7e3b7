/** Checks, without a cluster, that the edits in each lab's solution and test still apply to its starter files. */
import { it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { applyEdit } from "../../../../src/teaching/lab-engine/apply-edit.ts";
import type { Action, Lab } from "../../../../src/teaching/lab-engine/lab.ts";
import { readInstalledFiles, readLabFiles } from "../../../../src/teaching/lab-engine/lab-files.ts";
import { builtInLabs } from "../../../kit/labs.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });

/** Applies the edits to `files`. It skips files that a command would create, because no commands run here. */
async function applyActions(lab: Lab, files: Map<string, string>, actions: readonly Action[] = []): Promise<void> {
  for (const action of actions) {
    if (typeof action === "string")
      for (const [name, bytes] of await readLabFiles(runtime, lab, action, 0))
        files.set(name, Buffer.from(bytes).toString());
    else if ("install" in action)
      for (const [name, bytes] of await readInstalledFiles(runtime, lab, action))
        files.set(name, Buffer.from(bytes).toString());
    else if ("write" in action) files.set(action.write, action.text);
    else if ("edit" in action && files.has(action.edit))
      files.set(action.edit, applyEdit(files.get(action.edit) ?? "", action));
  }
}

for (const lab of builtInLabs.flatMap((each) => (each.java === undefined ? [each] : [each, each.java])))
  it(`each edit of lab ${lab.number} in ${lab.in ?? "typescript"} finds its text`, async () => {
    const files = new Map<string, string>();
    await applyActions(lab, new Map(), ["solution"]);
    await applyActions(lab, files, ["starter"]);
    for (const { id, test } of lab.steps) {
      await applyActions(lab, files, test?.starter);
      const mistakes = lab.mistakes[id] ?? [];
      for (const { actions, undo } of "none" in mistakes ? [] : mistakes) {
        await applyActions(lab, new Map(files), actions);
        await applyActions(lab, files, undo);
      }
      await applyActions(lab, files, test?.solution);
    }
  });
