/** Windows loses no tracked tuple, in TypeScript and in Java, and Java's components are closed although it has no signals. */
import assert from "node:assert/strict";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { startWindows, type Windows, windowsSkipped } from "./windows.ts";

/** The topology opens a file for each word, which is slow under Wine. So the text is short, and has a pace. */
const sentences = 4000;
const perSecond = 100;

describe("a cluster on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasJava: true });
    await windows.stormLab("up", "--yes", "--ports", "free");
    copyFileSync(
      join(repositoryRoot, "test/kit/recorded-word-count/topology.java"),
      join(windows.home, "RecordedWordCount.java"),
    );
  });
  after(() => windows?.[Symbol.asyncDispose]());

  const programs = {
    TypeScript: "D:\\storm-lab\\test\\kit\\recorded-word-count\\topology.ts",
    Java: "RecordedWordCount.java",
  };
  for (const [language, program] of Object.entries(programs))
    it(`counts every word in ${language}, with a worker killed on the way`, async () => {
      const args = ["--folder", `D:/${language}`, "--sentences", `${sentences}`, "--rate", `${perSecond}`];
      await windows.stormLab("submit", program, "--", ...args);
      const acked = new Acked(join(windows.drive, language));
      await acked.reach(1, "the first sentence");
      await windows.stormLab("fault", "kill", "worker");
      await acked.reach(sentences, "the whole text");
      await windows.stormLab("kill", "recorded-word-count", "-w", "0");
      const hasEnded = async () => !(await windows.stormLab("ps")).includes("worker") || undefined;
      await eventually(hasEnded, timeouts.cluster, "the end of the workers");
      const { replays } = await readAccount(join(windows.drive, language), sentences);
      assert.ok(replays > 0, "the kill has cost tuples");
    });

  it("has closed the executors of its Java workers", async () => {
    assert.match(await windows.stormLab("logs", "recorded-word-count", "--grep", "Shut down executors"), /\(Java\)/);
  });

  it("leaves no process and no file after down", async () => {
    await windows.stormLab("down", "--yes");
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});
