/** Checks on a real cluster that plans list the states they would lose, and that --yes alone does not permit that. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { Engine } from "../interop/engines/engine.ts";
import { repositoryRoot, timeouts } from "../kit/index.ts";

const topology = join(repositoryRoot, "test/kit/saved-counts/topology.ts");
const small = "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";

it("commands report each state loss, and lose a state only with --accept-state-loss", {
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

  const plan = await lab.runUntilMatch(
    ["down", "--dry-run"],
    /- {2}the state of stored in \S+state\.db will be kept on/,
  );
  assert.match(
    plan,
    /- {2}topology "stored" will be killed\n {3}- {2}topology "stored" will lose its source position \(lines\)/,
  );
  assert.match(plan, /! {2}topology "volatile" will lose its in-memory state/);
  const { losses } = JSON.parse(await lab.run(["upgrade", "--dry-run", "-o", "json"]));
  assert.deepEqual(
    (losses as Record<string, unknown>[]).map(({ kind, topology: name, needsConsent }) => [kind, name, needsConsent]),
    [["memory", "volatile", true]],
  );

  assert.match(
    await lab.run(["upgrade", "--yes"], 2),
    /SL-STATE-LOSS .*topology "volatile" will lose its in-memory state/,
  );
  const refusal = await lab.run(["down", "--yes"], 2);
  assert.match(refusal, /run the command again with --accept-state-loss/);
  const [, offered = ""] = /storm-lab (savepoint .*?)`/.exec(refusal) ?? [];
  await lab.run([...offered.split(" "), "--to", engine.getPath("volatile.savepoint")]);

  for (const role of ["nimbus", "zookeeper"]) {
    await lab.run(["stop", role]);
    for (const command of [["stop"], ["restart", "workers"]])
      assert.match(
        await lab.run(command, 2),
        /would be lost: topology "volatile" will lose its in-memory state \(\S+\)\n/,
      );
    for (const command of [["upgrade"], ["down"], ["scale", "supervisor=0"]])
      assert.match(
        await lab.run([...command, "--yes"], 2),
        /would be lost: topology "volatile" will lose its in-memory state \(\S+\)\n/,
      );
  }
  await lab.run(["start"]);
  // This loses no state, because workers keep running while their supervisor restarts.
  await lab.run(["stop", "supervisor"]);
  const restart = await lab.run(["restart", "workers", "--accept-state-loss"], 11);
  assert.match(restart, /SL-WORKER-RESTART .*nothing was stopped[\s\S]*storm-lab start supervisor\d/);
  await lab.run(["restart", "supervisor"]);
  assert.match(await lab.run(["stop", "workers", "--accept-state-loss"]), /^stopped worker \S+, worker /);

  const removed = await lab.run(["down", "--yes", "--accept-state-loss"]);
  assert.match(
    removed,
    /was removed\.\nThese state files were kept: \S+state\.db \(\S+\)\nSubmitting fails .*--fresh.*--from/,
  );
});
