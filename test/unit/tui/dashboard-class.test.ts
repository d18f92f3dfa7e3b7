/** Tests a class in the dashboard: the teacher's board, or the student's own row. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createEmptyStudent } from "../../../src/teaching/classroom/index.ts";
import { buildClassViews } from "../../../src/tui/class/class-views.ts";
import { getBoardTranslator } from "../../../src/tui/class/index.ts";
import { pressKeys, renderScreen } from "./dashboard-driver.ts";
import { createClass } from "./recorded-board.ts";
import { recordedModel } from "./recorded-model.ts";

const t = getBoardTranslator("en");

describe("the class view", () => {
  it("opens a student's lab progress from the board, and returns on escape", () => {
    const board = pressKeys(["8"]).state;
    assert.match(renderScreen(recordedModel, board), /students here/);
    const student = pressKeys(["enter"], board).state;
    assert.match(renderScreen(recordedModel, student), /class › 2 The word count and its traps › /);
    assert.match(renderScreen(recordedModel, student), /1 Step up/);
    assert.match(renderScreen(recordedModel, pressKeys(["escape"], student).state), /students here/);
  });

  it("shows a student only their own row, and a hint if there is no class", () => {
    const classroom = createClass(9);
    const [someone] = classroom.students;
    assert.ok(someone !== undefined);
    const alone = { ...createEmptyStudent(someone.id, someone), progress: someone.progress };
    const own = {
      ...recordedModel,
      classViews: buildClassViews({ ...classroom, students: [alone], isOwnRow: true }, t),
    };
    const text = renderScreen(own, pressKeys(["8"]).state);
    assert.match(text, new RegExp(`▸ ${someone.name}`));
    assert.doesNotMatch(text, /Ben|never joined/);
    const none = { ...recordedModel, classViews: buildClassViews(null, t) };
    assert.match(renderScreen(none, pressKeys(["8"]).state), /storm-lab class serve/);
  });
});
