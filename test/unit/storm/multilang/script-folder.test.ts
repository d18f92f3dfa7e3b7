import assert from "node:assert/strict";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { findScriptFolder, openScriptFolder } from "../../../../src/storm/multilang/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const runtime = createRealRuntime({ name: "scripts", self: { command: [] } });

it("a Maven project's scripts run in a copy of their folder with storm.py added, if they lack it", async () => {
  await using directory = await createTemporaryDirectory();
  const scripts = directory.join("multilang/resources");
  await mkdir(scripts, { recursive: true });
  await writeFile(`${scripts}/shout.py`, "import storm\n");
  const open = () => openScriptFolder(runtime, directory.join("src/main/resources/resources"), ["python3", "shout.py"]);
  await using copy = await open();
  assert.deepEqual(
    [(await readdir(copy.path)).sort(), await readdir(scripts)],
    [["shout.py", "storm.py"], ["shout.py"]],
  );
  assert.match(await readFile(`${copy.path}/storm.py`, "utf8"), /^class BasicBolt/m);
  await writeFile(`${scripts}/storm.py`, "");
  assert.equal((await open()).path, scripts);
  const ofOther = directory.join("other/resources");
  assert.equal(await findScriptFolder(runtime.fs, ofOther), ofOther);
});
