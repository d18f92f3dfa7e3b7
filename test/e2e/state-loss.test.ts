/** Checks on a real cluster that plans list the states they would lose, and ask if they can't save one. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { Engine } from "../interop/engines/engine.ts";
import { assertFails, eventually, inOrder, repositoryRoot, textPattern, timeouts } from "../kit/index.ts";
import { readLosses } from "./cluster-reports.ts";

const topology = join(repositoryRoot, "test/kit/saved-counts/topology.ts");
const small = "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";

it("commands report each state loss, and lose a state that they can't save only with --accept-state-loss", {
  timeout: timeouts.job,
}, async () => {
  const engine = await Engine.start(small);
  await using lab = engine.lab;
  const text = engine.getPath("text.txt");
  await writeFile(text, "a b\n");
  const submit = (name: string, ...args: string[]) =>
    lab.run(["submit", "-c", "topology.workers=1", "--name", name, topology, text, ...args, "1"]);
  await submit("stored", "bolt", `sqlite:${engine.getPath("state.db")}`);
  await submit("volatile", "memory", "-");

  const findPlan = async () => {
    const listed = await readLosses(lab.command, "down");
    return listed.some(({ kind }) => kind === "file") ? listed : undefined;
  };
  const plan = await eventually(findPlan, timeouts.cluster, "the state's file");
  for (const loss of [
    { kind: "file", outcome: "kept", topology: "stored", path: engine.getPath("state.db"), needsConsent: false },
    { kind: "topology", topology: "stored", needsConsent: false },
    { kind: "position", topology: "stored", components: ["lines"], needsConsent: false },
    { kind: "memory", topology: "volatile", needsConsent: false },
  ])
    assert.partialDeepStrictEqual(plan, [loss]);
  assert.match(await lab.run(["down", "--dry-run"]), /^(?=[\s\S]*- {2}.*\Wstored\W)[\s\S]*- {2}.*\Wvolatile\W/);
  const assertRefused = async (...args: string[]) =>
    assert.match((await assertFails(lab, args, "SL-STATE-LOSS", { losses: "memory" })).message, /\Wvolatile\W/);
  const { losses } = JSON.parse(await lab.run(["upgrade", "--dry-run", "-o", "json"]));
  assert.deepEqual(losses, []);

  // Without nimbus, the state in memory can't be saved.
  for (const role of ["nimbus", "zookeeper"]) {
    await lab.run(["stop", role]);
    for (const command of [["stop"], ["restart", "workers"]]) await assertRefused(...command);
    for (const command of [["upgrade"], ["scale", "supervisor=0"]]) await assertRefused(...command, "--yes");
  }
  await lab.run(["start"]);
  // This loses no state, because workers keep running while their supervisor restarts.
  await lab.run(["stop", "supervisor"]);
  const restart = await lab.run(["restart", "workers"], 11);
  assert.match(restart, /SL-WORKER-RESTART [\s\S]*storm-lab start supervisor\d/);
  await lab.run(["restart", "supervisor"]);
  await lab.run(["stop", "nimbus"]);
  assert.match(
    await lab.run(["stop", "workers", "--accept-state-loss"]),
    textPattern(commandTexts.stopped, { ids: /worker node\d:\d+\W+worker / }),
  );

  const removed = await lab.run(["down", "--yes"]);
  const kept = textPattern(commandTexts.stateFilesStay, { files: /\S+state\.db \(\S+\)/ });
  assert.match(removed, inOrder(textPattern(commandTexts.isGone), kept, textPattern(commandTexts.stateNeedsPosition)));
});
