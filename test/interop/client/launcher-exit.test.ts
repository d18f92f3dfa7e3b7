/** Runs the Java launcher as on Windows, where it is stopped by deleting a file instead of by SIGTERM. */
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { createTemporaryDirectory, repositoryRoot, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

/**
 * A program that exits long after the launcher's stop file is deleted. Java 17 deletes `deleteOnExit` files in reverse
 * order, so the stop file goes first, followed by 200,000 others.
 */
const program = `public class SlowExit {
    public static void main(String[] args) throws Exception {
        if (args.length > 0) return;
        for (int i = 0; i < 200000; i++) new java.io.File("none" + i).deleteOnExit();
        stormlab.launcher.Launcher.main(new String[] {"SlowExit", "return"});
    }
}`;

describe("the launcher with a stop file", { skip: interopSkipped }, () => {
  it("exits with 0 when main returns, although Java then removes that file", async () => {
    await using folder = await createTemporaryDirectory();
    await writeFile(folder.join("SlowExit.java"), program);
    const options = { cwd: folder.path, env: { STORM_LAB_STOP_FILE: folder.join("stop-") } };
    const run = (tool: string, ...args: string[]) => waitForOutput(startProcess(tool, args, options), timeouts.command);
    const sources = `${repositoryRoot}/src/java/agent/src/main/java`;
    const storm = `${await fetchStormJars()}/*`;
    await run("javac", "-proc:none", "-cp", storm, "-sourcepath", sources, "-d", ".", "SlowExit.java");
    // Repeat, because the failure depends on a race that occurred in three of four runs.
    for (let round = 0; round < 4; round++) await run("java", "-cp", `${storm}:.`, "SlowExit");
  });
});
