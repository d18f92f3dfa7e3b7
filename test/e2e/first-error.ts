/** Runs a topology in which the user's code throws, and checks that `storm-lab local` reports that error. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { createTemporaryDirectory, startStormLab, timeouts } from "../kit/index.ts";

const refused = 11;

/** `body` is code that defines `topology`. It can use the classes of the file below, and access.log. */
export async function assertFirstError(body: string): Promise<void> {
  await using directory = await createTemporaryDirectory();
  await writeFile(directory.join("access.log"), "a\n");
  await writeFile(
    directory.join("topology.mjs"),
    `import * as lab from "storm-lab";
import * as trident from "storm-lab/trident";
class Broken extends lab.BaseBasicBolt { execute() { throw new Error("my mistake"); } }
const brokenFunction = { execute() { throw new Error("my mistake"); } };
class Stateful extends lab.BaseStatefulBolt { initState() {} execute() {} }
class Windowed extends lab.BaseWindowedBolt { execute() {} }
export default () => {
  ${body}
  return { name: "broken", topology };
};`,
  );
  await using run = startStormLab(["local", "topology.mjs"], { cwd: directory.path, env: { NO_COLOR: "1" } });
  await run.assertExit(refused, timeouts.command);
  assert.match(run.stderr, /^✗ SL-COMPONENT-FAILED .*\Wmy mistake(\W+batch .*)?\n.*topology\.mjs:[34]:/m);
  assert.doesNotMatch(run.stderr, /SL-BUG|EBADF|SL-DATABASE|SL-KAFKA/);
}
