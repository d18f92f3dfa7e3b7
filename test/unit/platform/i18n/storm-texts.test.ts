/** Tests the Chinese forms of the English texts in Storm's answers. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { translateDuration, translateScheduling } from "../../../../src/platform/i18n/index.ts";
import { schedulerFailed } from "../../../../src/storm/conf/index.ts";
import { findEnglishWords } from "../../../kit/english-words.ts";

const strategy = "DefaultResourceAwareStrategy";
const statuses = [
  "Fully Scheduled",
  "Fully Scheduled on node2 (storm-lab.topology.host)",
  "Not enough slots for 4 of 4 executors: storm-lab.topology.host is node2, and no supervisor runs there",
  `Running - Fully Scheduled by ${strategy} (7 states traversed, backtracked 0 times)`,
  "Not enough slots for 5 of 5 executors: no supervisor offers a slot",
  "Not enough slots for 11 workers, so all executors run in 8: 8 in all, 0 free," +
    " 1 of dead workers, free in the next round, 2 on hosts closed to it",
  "The scheduler gave it 1 of 2 slots",
  "Waits until isolated topologies have their machines: wc",
  "Not enough machines: 1 of 2 for this isolated topology; the next must have 3 slots",
  "Not enough resources to schedule after evicting lower priority topologies. Additional Memory Required: 128 MB (Available: 64 MB)." +
    ` Cannot schedule by ${strategy} (9 states traversed, backtracked 2 times, 1 of 4 executors scheduled)`,
  "Failed to make enough resources for wc by evicting lower priority topologies within 5 attempts." +
    " Additional CPU Required: 10% CPU (Available: 0 % CPU). Additional gpu Required: 1 (Available: 0).",
  "No available nodes to schedule tasks on!",
  "Cannot find a Spout!",
  "Unassigned executor count (9) is greater than searchable state count 5",
];

describe("the Chinese translation of Storm's texts", () => {
  it("leaves no English in a scheduling status, keeps its numbers, and changes nothing in English", () => {
    const listNumbers = (text: string) => (text.match(/\d+/g) ?? []).sort();
    for (const status of statuses) {
      const chinese = translateScheduling(status, "zh");
      assert.deepEqual(findEnglishWords(chinese, [strategy, "wc", "gpu", "node", "host"]), [], chinese);
      assert.deepEqual(listNumbers(chinese), listNumbers(status));
      assert.equal(translateScheduling(status, "en"), status);
    }
  });

  it("keeps the error of a user's own scheduler", () => {
    assert.equal(
      translateScheduling(`Fully Scheduled. ${schedulerFailed}Error: oops`, "zh"),
      "已全部调度。调度器出错，改由 DefaultScheduler 决定：Error: oops",
    );
  });

  it("translates the uptimes and windows of the REST API", () => {
    const texts = ["1d 2h 3m 4s", "10m 0s", "1d 0h 0m 0s", "All time"];
    assert.deepEqual(
      texts.map((text) => translateDuration(text, "zh")),
      ["1 天 2 小时 3 分钟 4 秒", "10 分钟", "1 天", "全部时间"],
    );
    assert.equal(translateDuration("10m 0s", "en"), "10m 0s");
  });
});
