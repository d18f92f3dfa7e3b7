/** Builds the executable for another processor, and where its libraries cannot be downloaded. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { it } from "node:test";
import { checkExecutable } from "../../scripts/release/checks.ts";
import { sharedLabHome } from "../kit/conda.ts";
import { createTemporaryDirectory, repositoryRoot, startProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { binarySkipped } from "./built.ts";

const script = join(repositoryRoot, "scripts", "binary.ts");

it("the executable can be built for ARM64", { skip: binarySkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  const argv = [script, "--for", "linux-arm64", "--output", folder.join("other")];
  const build = startProcess(process.execPath, argv, { env: { STORM_LAB_HOME: sharedLabHome } });
  assert.match(await waitForOutput(build, timeouts.cluster), /it was not run/);
  checkExecutable(folder.join("other"), folder.path, "", "linux-arm64");
});

it("a build without the libraries makes an executable for newer systems, and reports that", {
  skip: binarySkipped,
}, async () => {
  await using folder = await createTemporaryDirectory();
  const file = folder.join("storm-lab");
  const env = { STORM_LAB_HOME: folder.join("home"), STORM_LAB_CONDA_MIRROR: `file://${folder.join("empty")}` };
  const argv = [script, "--output", file];
  await using build = startProcess(process.execPath, argv, { env });
  await build.assertExit(0, timeouts.cluster);
  assert.match(build.stderr, /glibc 2\.28 .*CentOS 7.*STORM_LAB_CONDA_MIRROR/s);
  assert.match(await waitForOutput(startProcess(file, ["--version"]), timeouts.command), /^storm-lab \d/);
});
