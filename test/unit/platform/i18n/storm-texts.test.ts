import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { fillText } from "../../../../src/platform/i18n/index.ts";
import {
  describeScheduling,
  describeUptime,
  describeWindow,
  schedulerFailureText,
} from "../../../../src/platform/i18n/storm-texts.ts";

describe("the texts for Storm's responses", () => {
  const detail = { en: "Placed", zh: "已放好", lacksSlots: false, isWithheld: false };

  it("derive a scheduling status from its structured detail, regardless of its English wording", () => {
    assert.deepEqual(describeScheduling("Placed", detail), { en: "Placed", zh: "已放好" });
  });

  it("add the error of a user's own scheduler", () => {
    assert.deepEqual(describeScheduling(null, { ...detail, failure: "oops" }), {
      en: `Placed. ${fillText(schedulerFailureText, { reason: "oops" }).en}`,
      zh: `已放好。${fillText(schedulerFailureText, { reason: "oops" }).zh}`,
    });
  });

  it("translate Apache nimbus's 'Fully Scheduled', and leave its other statuses unchanged", () => {
    assert.deepEqual(
      ["Fully Scheduled", "No room", null].map((status) => describeScheduling(status, undefined).zh),
      ["已全部调度", "No room", ""],
    );
  });

  it("show uptimes and windows", () => {
    assert.deepEqual(describeUptime(93_784), { en: "1d 2h 3m 4s", zh: "1 天 2 小时 3 分钟 4 秒" });
    assert.deepEqual(describeUptime(0), { en: "", zh: "" });
    assert.deepEqual(describeWindow("86400"), { en: "1d 0h 0m 0s", zh: "1 天" });
    assert.deepEqual(describeWindow(":all-time"), { en: "Since the workers started", zh: "worker 启动以来" });
  });
});
