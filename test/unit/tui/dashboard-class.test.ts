/** Tests a class in the dashboard: the teacher's board, or the student's own row. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { studentAlone } from "../../../labs/class/index.ts";
import { boardSay } from "../../../src/tui/class/index.ts";
import { classPicture } from "../../../src/tui/class/picture.ts";
import { pressed, screen } from "./dashboard-driver.ts";
import { classOf } from "./recorded-board.ts";
import { recordedModel } from "./recorded-model.ts";

const say = boardSay("en");

describe("the class view", () => {
  it("opens a student's lab progress from the board, and returns on escape", () => {
    const board = pressed(["8"]).state;
    assert.match(screen(recordedModel, board), /students at it/);
    const student = pressed(["enter"], board).state;
    assert.match(screen(recordedModel, student), /class › 2 The word count and its traps › /);
    assert.match(screen(recordedModel, student), /1 Step up/);
    assert.match(screen(recordedModel, pressed(["escape"], student).state), /students at it/);
  });

  it("shows a student only their own row, and a hint if there is no class", () => {
    const room = classOf(9);
    const [someone] = room.students;
    assert.ok(someone !== undefined);
    const alone = studentAlone(someone, someone.progress);
    const own = { ...recordedModel, classRoom: classPicture({ ...room, students: [alone] }, say) };
    const text = screen(own, pressed(["8"]).state);
    assert.match(text, new RegExp(`▸ ${someone.name}`));
    assert.doesNotMatch(text, /Ben/);
    const none = { ...recordedModel, classRoom: classPicture(null, say) };
    assert.match(screen(none, pressed(["8"]).state), /storm-lab class serve/);
  });
});
