/**
 * Checks that Kafka runs on Windows, for a local run and in a cluster. It must restart after a kill, which requires
 * that it never renames or deletes an open file.
 */

import assert from "node:assert/strict";
import { cp, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { stripVTControlCharacters } from "node:util";
import { fetchKafka } from "../../scripts/interop/apache-kafka-jars.ts";
import { runServiceTexts, waitingTexts } from "../../src/cli/index.ts";
import { buildJavaSources } from "../../src/java/build/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { resolveKafka } from "../../src/software/index.ts";
import { linkStorm } from "../interop/shared-storm.ts";
import { eventually, isSoak, repositoryRoot, textPattern, timeouts } from "../kit/index.ts";
import { interrupt, startWindows, type Windows, windowsSkipped } from "./windows.ts";

const project = join(repositoryRoot, "test/interop/services/projects/storm-1");

/**
 * The laptop has no network. So this builds the project on Linux first, which downloads the jars into the Maven folder
 * that the laptop shares.
 */
async function downloadLibraries({ drive }: Windows, labHome: string): Promise<void> {
  // Use the laptop's Maven, because each Maven version needs different plugin versions.
  process.env.PATH = `${join(drive, "maven/bin")}:${process.env.PATH}`;
  const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
  await buildJavaSources({ runtime, labHome, onEvent: () => {} }, { command: "local", path: project, argv: [] });
}

describe("Kafka on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasJava: true, hasOwnNetwork: true });
    const labHome = join(windows.drive, "downloads");
    await linkStorm(labHome);
    await symlink(await fetchKafka(), resolveKafka(labHome).home);
    if (isSoak) await downloadLibraries(windows, labHome);
    const filter = (path: string) => basename(path) !== "support";
    await cp(join(labHome, "apache"), join(windows.home, ".storm-lab/apache"), { recursive: true, filter });
    await cp(project, join(windows.home, "课程设计"), { recursive: true });
    await writeFile(join(windows.home, "lines.txt"), "one\r\ntwo\r\n");
  });
  after(() => windows?.[Symbol.asyncDispose]());

  // test/interop/services/course-projects.test.ts runs this project on Linux.
  if (isSoak)
    it("passes a record through a project with its author's host names hard-coded, and exits on Ctrl-C", async () => {
      await using run = windows.openTerminal("local", "课程设计", "--with", "kafka");
      // Wine's console scrolls at each new table, so a line stays on the screen only for a moment.
      const waitFor = (line: RegExp) =>
        eventually(() => line.test(run.raw) || undefined, timeouts.cluster, `${line}`).catch((error: Error) =>
          assert.fail(`${error.message} in\n${[...new Set(stripVTControlCharacters(run.raw).split("\n"))].join("\n")}`),
        );
      for (const step of [
        textPattern(runServiceTexts.starting, { title: "Kafka" }),
        /\.invalid.* 127\.0\.0\.1/,
        textPattern(waitingTexts.waits),
      ])
        await waitFor(step);
      await windows.stormLab("kafka", "send", "opaque", "lines.txt");
      await waitFor(/got two/);
      await interrupt(run);
      assert.deepEqual(await windows.listLeftovers(), []);
    });

  it("is a daemon of a cluster, and has its records after a kill", async () => {
    await windows.stormLab("up", "--yes", "--zookeeper", "1", "--supervisors", "0", "--with", "kafka");
    await windows.stormLab("kafka", "send", "lines", "lines.txt");
    await windows.stormLab("fault", "kill", "kafka");
    await windows.stormLab("start", "kafka");
    assert.match(await windows.stormLab("kafka", "read", "lines"), /^one\r?\ntwo\r?$/m);
    await windows.stormLab("down", "--yes");
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});
