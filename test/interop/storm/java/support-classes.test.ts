/** Compiles storm-lab's own Java classes with the oldest JDK and the oldest Storm that it supports. */
import assert from "node:assert/strict";
import { readdir, symlink } from "node:fs/promises";
import { it } from "node:test";
import { fetchStormJars } from "../../../../scripts/interop/apache-storm-jars.ts";
import { installJdk8 } from "../../../../scripts/windows/install.ts";
import { loadSupportClasses } from "../../../../src/java/toolchain.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { interopSkipped } from "../../interop.ts";

it("JDK 8 compiles the classes of submit against Storm 2.3, without the default Storm", {
  skip: interopSkipped,
}, async () => {
  await using home = await createTemporaryDirectory();
  await symlink(await fetchStormJars("2.3.0"), home.join("lib"));
  const runtime = createRealRuntime({ name: "test", self: { command: [] } });
  const toolchain = { runtime, labHome: home.path, stormHome: home.path, java: `${installJdk8()}/bin/java` };
  assert.ok((await loadSupportClasses(toolchain, "launcher")).has("stormlab/launcher/Launcher.class"));
  assert.ok((await loadSupportClasses(toolchain, "bridge")).has("stormlab/bridge/RemovedMethods.class"));
  assert.deepEqual(await readdir(home.join("apache")), ["support"]);
});
