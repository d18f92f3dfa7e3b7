/** Tests the class archive on Windows, using the JVM's class loading log. */
import assert from "node:assert/strict";
import { copyFileSync, cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { shareSupportJars } from "../interop/shared-storm.ts";
import { repositoryRoot } from "../kit/index.ts";
import { startWindows, stormLabCommand, windowsSkipped } from "./windows.ts";

it("a second local run on Windows loads Storm from its class archive", { skip: windowsSkipped }, async () => {
  await using windows = await startWindows({ hasJava: true });
  copyFileSync(join(repositoryRoot, "test/interop/storm/java/endings.java"), join(windows.home, "Endings.java"));
  await shareSupportJars(join(windows.home, ".storm-lab"));
  // Keep Storm outside the user's folder, whose name has a space and Chinese characters: Java 17 does not archive jars
  // with such paths (docs/design/java.md).
  cpSync(await fetchStormJars(), join(windows.drive, "storm", "lib"), { recursive: true });
  const readExecutorSource = async (log: string) => {
    const env = { STORM_HOME: "D:\\storm", STORM_JAR_JVM_OPTS: `-Xlog:class+load:file=${log}` };
    const output = await windows.run([...stormLabCommand, "local", "Endings.java", "Endings", "one"], { env });
    assert.match(output, /^slow +3 +0 +9 /m);
    return /storm\.executor\.Executor source: (.*)/.exec(readFileSync(join(windows.home, log), "utf8"))?.[1] ?? "";
  };
  assert.match(await readExecutorSource("first.log"), /storm-client.*\.jar/);
  await windows.waitForClassArchives();
  assert.equal(await readExecutorSource("second.log"), "shared objects file");
  assert.deepEqual(await windows.listLeftovers(), []);
});
