/** Tests the language of `lab report`, from a check to the printed report. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  buildLabReport,
  type FolderLab,
  LabSession,
  ProgressFile,
  reportHtml,
  reportMarkdown,
} from "../../../../src/teaching/lab-engine/index.ts";
import { parseLabText } from "../../../../src/teaching/lab-engine/lab-text.ts";
import { findEnglishWords } from "../../../kit/english-words.ts";

const seen = { en: "the lamp is lit", zh: "灯亮了" };
const check = async () => ({ met: true, expected: seen, seen, where: "" });
const lab: FolderLab = {
  id: "lamp",
  number: 1,
  minutes: 1,
  needs: null,
  mistakes: {},
  steps: [{ id: "light", kind: "do", check }],
};
const text = parseLabText("# 灯\n\n## light: 开灯\n\n请开灯。\n");

async function finishLab() {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "desk" });
  const runLab = async () => {
    const file = await ProgressFile.open(runtime, "/progress");
    const session = new LabSession(runtime, lab, file, () => Promise.reject(new Error("no cluster")));
    await session.start({ folder: "/student", cluster: null, content: "0", move: 0 });
    await pause(runtime.timers, 65_000);
    await session.check();
    await session.advance();
    return session.progress ?? assert.fail("the lab has begun");
  };
  return world.finish(runLab(), { what: "the lab", deadlineMs: 100_000 });
}

describe("lab report", () => {
  it("contains no English words when it is in Chinese", async () => {
    const report = buildLabReport(lab, text, await finishLab(), "0", "zh");
    assert.match(reportMarkdown(report, "zh"), /开灯 \| 1 分 5 秒 .* 灯亮了/);
    assert.deepEqual(findEnglishWords(reportMarkdown(report, "zh")), []);
    assert.match(reportHtml(report, "zh"), /<td>灯亮了<\/td>/);
  });

  it("shows the same progress in English", async () => {
    const report = buildLabReport(lab, text, await finishLab(), "0", "en");
    assert.match(reportMarkdown(report, "en"), /1 min 5 s .* the lamp is lit/);
  });
});
