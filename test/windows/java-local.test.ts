/** Tests `storm-lab local` with Java on Windows. */
import assert from "node:assert/strict";
import { copyFileSync, cpSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { isSoak, timeouts } from "../kit/index.ts";
import { ipv4Only, startWindows, stormLabCommand, type Windows, windowsSkipped } from "./windows.ts";

describe("Java without a cluster on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasJava: true });
  });
  after(() => windows?.[Symbol.asyncDispose]());

  it("local names the user's file and line of a compiler's error", async () => {
    const source = "public class Broken {\r\n  public static void main(String[] args) { missing(); }\r\n}\r\n";
    await writeFile(join(windows.home, "Broken.java"), source);
    await using run = windows.start([...stormLabCommand, "local", "Broken.java"]);
    await run.exit(timeouts.test);
    assert.match(run.stdout, /^Broken\.java:2: /m);
    assert.doesNotMatch(run.stdout, /storm-lab-javac/);
  });

  it("local closes the components", async () => {
    copyFileSync(join(import.meta.dirname, "orderly-end/topology.java"), join(windows.home, "OrderlyEnd.java"));
    await windows.stormLab("local", "OrderlyEnd.java", "--", "D:/local.events");
    const events = readFileSync(join(windows.drive, "local.events"), "utf8");
    for (const event of ["ack", "close", "cleanup"]) assert.match(events, new RegExp(`^${event}$`, "m"));
    assert.deepEqual(await windows.listLeftovers(), []);
  });

  // test/interop uses the class archives on Linux. Under Wine, one takes minutes to write.
  if (isSoak)
    it("local closes the components, and a second run loads Storm from its class archive", async () => {
      copyFileSync(join(import.meta.dirname, "orderly-end/topology.java"), join(windows.home, "OrderlyEnd.java"));
      // Keep Storm outside the user's folder, whose name has a space and Chinese characters: Java 17 does not archive
      // jars with such paths (docs/design/java.md).
      cpSync(await fetchStormJars(), join(windows.drive, "storm", "lib"), { recursive: true });
      const readExecutorSource = async (log: string) => {
        const env = {
          JAVA_TOOL_OPTIONS: ipv4Only,
          STORM_HOME: "D:\\storm",
          STORM_JAR_JVM_OPTS: `-Xlog:class+load:file=${log}`,
        };
        await windows.run([...stormLabCommand, "local", "OrderlyEnd.java", "--", `D:/${log}.events`], { env });
        const events = readFileSync(join(windows.drive, `${log}.events`), "utf8");
        for (const event of ["ack", "close", "cleanup"]) assert.match(events, new RegExp(`^${event}$`, "m"));
        return /storm\.executor\.Executor source: (.*)/.exec(readFileSync(join(windows.home, log), "utf8"))?.[1] ?? "";
      };
      assert.match(await readExecutorSource("first.log"), /storm-client.*\.jar/);
      await windows.waitForClassArchives();
      assert.equal(await readExecutorSource("second.log"), "shared objects file (top)");
      assert.deepEqual(await windows.listLeftovers(), []);
    });
});
