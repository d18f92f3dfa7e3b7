import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type BoardOrder,
  buildBoard,
  findBusiestLab,
  formatResultsCsv,
  formatStepsCsv,
} from "../../../../src/teaching/classroom/index.ts";
import { hideHome, sharedEvent } from "../../../../src/teaching/classroom/shared-event.ts";
import { type NewLabEvent, noProgress } from "../../../../src/teaching/lab-engine/index.ts";
import {
  createBegunEvent,
  createCheckedEvent,
  createStudent,
  minuteMs,
  startMs,
  threeSteps,
} from "./recorded-class.ts";

const anna = createStudent("Anna", [
  [0, createBegunEvent("up")],
  [2, createCheckedEvent("up", true)],
  [2, createBegunEvent("submit")],
  [3, createCheckedEvent("submit", false, "nothing runs")],
]);
const bob = createStudent("Bob", [
  [0, createBegunEvent("up")],
  [4, createCheckedEvent("up", true)],
  [4, createBegunEvent("submit")],
  [5, { event: "hinted", step: "submit", hint: 1 } as never],
]);
const cleo = createStudent("Cleo", [
  [0, createBegunEvent("up")],
  [1, createBegunEvent("submit")],
  [2, createCheckedEvent("submit", true)],
  [2, createBegunEvent("kill")],
  [3, createCheckedEvent("kill", true)],
  [3, { event: "finished" } as never],
]);
const dan = createStudent("Dan", [], "word-count");
const students = [dan, cleo, bob, anna];

function buildBoardAt(minute: number, order: BoardOrder = "stuck") {
  return buildBoard(students, threeSteps, { nowMs: startMs + minute * minuteMs, stuckMs: 5 * minuteMs, order });
}

function getCells(minute: number): Record<string, string> {
  return Object.fromEntries(buildBoardAt(minute).rows.map(({ student, cells }) => [student.name, cells.join(" ")]));
}

describe("the class board", () => {
  it("has a cell for each step of each student", () => {
    assert.deepEqual(getCells(6), {
      Anna: "done working new",
      Bob: "done hint new",
      Cleo: "left done done",
      Dan: "new new new",
    });
  });

  it("marks a student as stuck after the time limit at one step", () => {
    assert.equal(getCells(7).Anna, "done working new");
    assert.equal(getCells(8).Anna, "done stuck new");
    assert.equal(buildBoardAt(8).stuck, 1);
    assert.equal(buildBoardAt(20).stuck, 2);
  });

  it("sorts stuck students first and finished ones last, or by name or by steps", () => {
    const listNames = (order: BoardOrder) => buildBoardAt(8, order).rows.map(({ student }) => student.name);
    assert.deepEqual(listNames("stuck"), ["Anna", "Bob", "Dan", "Cleo"]);
    assert.deepEqual(listNames("name"), ["Anna", "Bob", "Cleo", "Dan"]);
    assert.deepEqual(listNames("steps"), ["Dan", "Anna", "Bob", "Cleo"]);
  });

  it("flags students who have not begun, who are idle, or whose machine is silent", () => {
    const all = [
      ...students,
      { ...dan, name: "Eve", progress: noProgress },
      { ...bob, name: "Fay", silentSinceMs: startMs + 5 * minuteMs },
    ];
    const { rows } = buildBoard(all, threeSteps, {
      nowMs: startMs + 6 * minuteMs,
      stuckMs: 5 * minuteMs,
      order: "stuck",
    });
    const concerns = rows.flatMap(({ student, concern }) =>
      concern === null ? [] : `${student.name} ${concern.kind} ${concern.forMs / minuteMs}`,
    );
    assert.deepEqual(concerns, ["Eve not-begun 6", "Anna idle 3", "Fay silent 1"]);
  });

  it("has results with one line for each student, also for a lab that is no longer installed", () => {
    assert.deepEqual(
      formatResultsCsv({ students: [bob, cleo, dan], labs: [threeSteps], isAnonymous: false }, new Map()).split("\r\n"),
      [
        "number,name,five-minutes_steps_done_of_3,five-minutes_minutes,five-minutes_hints," +
          "five-minutes_solutions_shown,five-minutes_handed_in," +
          "word-count_steps_done,word-count_minutes,word-count_hints,word-count_solutions_shown,word-count_handed_in",
        `${bob.number},Bob,1,4,1,0,,,,,,`,
        `${cleo.number},Cleo,2,2,0,0,,,,,,`,
        `${dan.number},Dan,,,,,,0,0,0,0,`,
        "",
      ],
    );
  });

  it("counts an exercise separately, unless it was skipped, or its solution was shown first", () => {
    const lab = { ...threeSteps, steps: threeSteps.steps.map((step) => ({ ...step, isExercise: step.id === "kill" })) };
    const count = (...events: Omit<NewLabEvent, "lab">[]) => {
      const all = [createBegunEvent("up"), createCheckedEvent("up", true), createBegunEvent("kill"), ...events];
      const student = createStudent(
        "Gus",
        all.map((event) => [1, event]),
      );
      const [head = "", row = ""] = formatResultsCsv(
        { students: [student], labs: [lab], isAnonymous: true },
        new Map(),
      ).split("\r\n");
      assert.match(head, /_steps_done_of_2,five-minutes_exercises_solved_of_1,/);
      return row.split(",").slice(2, 4).join();
    };
    const passed = createCheckedEvent("kill", true);
    const shown = { event: "solution-shown", step: "kill" } as const;
    assert.equal(count(passed, shown, { event: "lab-reset" }), "1,1");
    assert.equal(count({ event: "finished" }), "1,0");
    assert.equal(count(shown, { event: "lab-reset" }, createBegunEvent("kill"), passed), "1,0");
  });

  it("counts the students at each step, and gives each step's median duration", () => {
    const { histogram, medianMs, finished } = buildBoardAt(8);
    assert.deepEqual(histogram, [0, 2, 0]);
    assert.deepEqual(medianMs, [2 * minuteMs, minuteMs, minuteMs]);
    assert.equal(finished, 1);
  });

  it("names the invariant that a student's code violates, until a check finds no violation", () => {
    const invariants = new Map([["single", "one leader in an epoch"]]);
    const lab = { ...threeSteps, steps: threeSteps.steps.map((step) => ({ ...step, invariants })) };
    const breaks = { v: 2, atMs: 0, lab: lab.id, ...createCheckedEvent("up", false), broken: "single" };
    const events = [createBegunEvent("up"), sharedEvent.parse(breaks), createCheckedEvent("up", false)];
    const findBrokenAfter = (count: number) => {
      const student = createStudent(
        "Eva",
        events.slice(0, count).map((event) => [0, event]),
      );
      return buildBoard([student], lab, { nowMs: 0, stuckMs: 1, order: "name" }).rows[0]?.broken;
    };
    assert.deepEqual([1, 2, 3].map(findBrokenAfter), [null, "one leader in an epoch", null]);
  });

  it("shows a check's result in both languages, without the student's home folder", () => {
    const texts = { seen: "no /students/eva/zoo.cfg", seenZh: "没有 /students/eva/zoo.cfg" };
    const event = sharedEvent.parse(
      JSON.parse(
        hideHome(
          JSON.stringify({ v: 2, atMs: 0, lab: threeSteps.id, ...createCheckedEvent("up", false), ...texts }),
          "/students/eva",
        ),
      ),
    );
    const student = createStudent("Eva", [
      [0, createBegunEvent("up")],
      [0, event ?? assert.fail()],
    ]);
    const [row] = buildBoard([student], threeSteps, { nowMs: 0, stuckMs: 1, order: "name" }).rows;
    assert.deepEqual([row?.seen, row?.seenZh], ["no ~/zoo.cfg", "没有 ~/zoo.cfg"]);
  });

  it("shows the lab that most students are working on", () => {
    const other = { ...threeSteps, id: "word-count", number: 2 };
    assert.equal(findBusiestLab(students, [other, threeSteps]).id, threeSteps.id);
    assert.equal(findBusiestLab([dan], [threeSteps, other]).id, other.id);
  });
});

describe("the CSV export of a class", () => {
  it("has a line for each step that was begun, safe for spreadsheets", () => {
    const rude = createStudent("=1+1", [
      [0, createBegunEvent("up")],
      [1, createCheckedEvent("up", true, 'a "b", c')],
    ]);
    const lines = formatStepsCsv({ students: [anna, rude], labs: [threeSteps], isAnonymous: false }).split("\r\n");
    assert.equal(lines.length, 1 + 2 + 1 + 1);
    assert.equal(
      lines[1],
      `${anna.number},Anna,five-minutes,up,The step up,2026-01-12T09:00:00.000Z,2026-01-12T09:02:00.000Z,120,1,0,no,,,2 workers`,
    );
    assert.match(lines[3] ?? "", /^\d+,'=1\+1,.*,"a ""b"", c"$/);
  });
});
