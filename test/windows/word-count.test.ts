/** Checks that Windows loses no tracked tuple in TypeScript or Java, and that workers stop cleanly without signals. */
import assert from "node:assert/strict";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { backPressureSource, checkBackPressure } from "../interop/engines/back-pressure-case.ts";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { startWindows, type Windows, windowsSkipped } from "./windows.ts";

/** A sentence has 5.5 words on average. */
const sentences = 185_000;
/** The timeout restarts after this many acked sentences, because Java is slow under Wine. */
const step = 5000;

const programs = [
  {
    language: "TypeScript",
    wordCount: "D:\\storm-lab\\test\\kit\\recorded-word-count\\topology.ts",
    orderlyEnd: "D:\\storm-lab\\test\\windows\\orderly-end\\topology.ts",
    events: ["cleanup", "close"],
  },
  {
    language: "Java",
    wordCount: "RecordedWordCount.java",
    orderlyEnd: "OrderlyEnd.java",
    events: ["cleanup", "close", "hook"],
  },
];

describe("a cluster on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasJava: true });
    await windows.stormLab("up", "--yes", "--ports", "free");
    copyFileSync(
      join(repositoryRoot, "test/kit/recorded-word-count/topology.java"),
      join(windows.home, "RecordedWordCount.java"),
    );
    copyFileSync(join(import.meta.dirname, "orderly-end/topology.java"), join(windows.home, "OrderlyEnd.java"));
  });
  after(() => windows?.[Symbol.asyncDispose]());

  const listWorkers = async () => (await windows.stormLab("ps")).match(/^worker \S+/gm) ?? [];
  const kill = async (name: string) => {
    await windows.stormLab("kill", name, "-w", "0");
    await eventually(
      async () => (await listWorkers()).length === 0 || undefined,
      timeouts.cluster,
      "the end of the workers",
    );
  };

  for (const { language, wordCount, orderlyEnd, events } of programs) {
    it(`counts a million words in ${language}, with a worker killed on the way`, async () => {
      const args = ["--folder", `D:/${language}`, "--sentences", `${sentences}`, "--rate", `${sentences}`];
      await windows.stormLab("submit", wordCount, "--", ...args);
      const acked = new Acked(join(windows.drive, language));
      await acked.reach(1, "the first sentence");
      const [worker = ""] = await listWorkers();
      await windows.stormLab("fault", "kill", worker);
      for (let count = step; count <= sentences; count += step) await acked.reach(count, `${count} sentences`);
      await kill("recorded-word-count");
      const { words, replays } = await readAccount(join(windows.drive, language), sentences);
      assert.ok(words >= 1_000_000, `the text has ${words} words`);
      assert.ok(replays > 0, "the kill has cost tuples");
    });

    it(`runs the user's code on worker shutdown in ${language}: ${events.join(", ")}`, async () => {
      const file = join(windows.drive, `${language}.events`);
      const readEvents = () => [...new Set(existsSync(file) ? readFileSync(file, "utf8").match(/.+/g) : [])].sort();
      await windows.stormLab("submit", orderlyEnd, "--", `D:/${language}.events`);
      await eventually(() => readEvents().includes("ack") || undefined, timeouts.largeCluster, "the first ack");
      await kill("orderly-end");
      assert.deepEqual(readEvents(), ["ack", ...events]);
    });
  }

  it("counts exactly in Java under back pressure, before and after a kill", async () => {
    copyFileSync(backPressureSource, join(windows.home, "BackPressure.java"));
    await checkBackPressure((...args) => windows.stormLab(...args), "BackPressure.java");
  });

  it("leaves no process and no file after down", async () => {
    await windows.stormLab("down", "--yes");
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});
