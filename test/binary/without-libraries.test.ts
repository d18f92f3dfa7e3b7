/** Builds the executable where its libraries cannot be downloaded. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { it } from "node:test";
import { createTemporaryDirectory, repositoryRoot, startProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { binarySkipped } from "./built.ts";

it("a build without the libraries makes an executable for newer systems, and reports that", {
  skip: binarySkipped,
}, async () => {
  await using folder = await createTemporaryDirectory();
  const file = folder.join("storm-lab");
  const env = { STORM_LAB_HOME: folder.join("home"), STORM_LAB_CONDA_MIRROR: `file://${folder.join("empty")}` };
  const argv = [join(repositoryRoot, "scripts", "binary.ts"), "--output", file];
  await using build = startProcess(process.execPath, argv, { env });
  await build.assertExit(0, timeouts.cluster);
  assert.match(build.stderr, /only on systems with glibc 2\.28 or newer.*STORM_LAB_CONDA_MIRROR/s);
  assert.match(await waitForOutput(startProcess(file, ["--version"]), timeouts.command), /^storm-lab \d/);
});
