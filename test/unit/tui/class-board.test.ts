/** Tests the board of a class with golden screens, and its keys. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { displayWidth } from "../../../src/platform/i18n/index.ts";
import { toPlainText } from "../../../src/tui/cells.ts";
import { renderBoardFrame } from "../../../src/tui/class/frame.ts";
import { type BoardKeyResult, handleBoardKey } from "../../../src/tui/class/handle-key.ts";
import { getBoardTranslator } from "../../../src/tui/class/index.ts";
import { type BoardState, createBoardState } from "../../../src/tui/class/state.ts";
import { assertGolden } from "./golden-screens.ts";
import { createClass } from "./recorded-board.ts";

const classroom = createClass(60);
const start = createBoardState({ lab: null, order: "stuck", isAnonymous: false });
const t = getBoardTranslator("en");

function pressKeys(...keys: string[]): BoardKeyResult {
  return keys.reduce<BoardKeyResult>(
    ({ state, effects }, key) => {
      const next = handleBoardKey(state, key, classroom, t);
      return { state: next.state, effects: [...effects, ...next.effects] };
    },
    { state: start, effects: [] },
  );
}

function renderScreen(state: BoardState, columns: number, rows: number, language: "en" | "zh" = "en"): string[] {
  const { lines } = renderBoardFrame(classroom, state, { columns, rows }, getBoardTranslator(language));
  return lines.map(toPlainText);
}

describe("the class board", () => {
  it("fills a terminal of each size in each language", () => {
    const sizes = [
      [80, 24],
      [160, 50],
    ] as const;
    const states = [start, pressKeys("enter").state, pressKeys("b").state, pressKeys("a", "s", "f").state];
    const all = (["en", "zh"] as const).flatMap((language) =>
      sizes.flatMap(([columns, rows]) =>
        states.flatMap((state) => {
          const lines = renderScreen(state, columns, rows, language);
          assert.equal(lines.length, rows);
          for (const line of lines) assert.equal(displayWidth(line), columns, line);
          return [`=== ${columns}×${rows} ${language}`, ...lines.map((line) => line.trimEnd())];
        }),
      ),
    );
    assertGolden("class-screens.txt", `${all.join("\n")}\n`);
  });

  it("keeps the same student selected when the rows are sorted", () => {
    const { state } = pressKeys("down", "down", "s", "s");
    const findSelected = (shown: BoardState) =>
      renderScreen(shown, 120, 70)
        .find((line) => line.startsWith("▸"))
        ?.slice(0, 20);
    assert.equal(findSelected(state), findSelected(pressKeys("down", "down").state));
  });

  it("sends the typed message, the step to unlock, or the chosen fault, and nothing on escape", () => {
    assert.deepEqual(pressKeys("b", "enter", "h", "i", "é", "backspace", "!", "enter").effects, [
      { kind: "say", note: { kind: "text", text: "hi!" } },
    ]);
    assert.deepEqual(pressKeys("b", "down", "down", "enter").effects, [
      { kind: "say", note: { kind: "unlock", lab: "word-count", step: "submit" } },
    ]);
    assert.deepEqual(pressKeys("f", "enter").effects, [{ kind: "say", note: { kind: "fault", fault: "kill-worker" } }]);
    assert.deepEqual(pressKeys("b", "enter", "q", "escape", "f", "escape").effects, []);
  });

  it("resets a PIN only after confirmation", () => {
    assert.deepEqual(pressKeys("p", "n").effects, []);
    assert.partialDeepStrictEqual(pressKeys("p", "y").effects, [{ kind: "reset-pin" }]);
  });

  it("removes a row only after confirmation, and hides names on request", () => {
    assert.deepEqual(pressKeys("d", "n").effects, []);
    const [effect] = pressKeys("d", "y").effects;
    assert.equal(effect?.kind === "say" && effect.note.kind, "remove");
    const all = pressKeys("D", "y").effects;
    assert.equal(all.length, classroom.students.length, "they joined from one address");
    const text = renderScreen(pressKeys("a").state, 160, 70).join("\n");
    for (const { name } of classroom.students) assert.ok(!text.includes(name), name);
  });
});

describe("the class board, when something goes wrong", () => {
  const [first = assert.fail(), ...others] = classroom.students;
  const show = (snapshot: typeof classroom, state: BoardState) =>
    renderBoardFrame(snapshot, state, { columns: 120, rows: 24 }, t).lines.map(toPlainText).join("\n");

  it("names everybody whom a removal affects", () => {
    const text = renderScreen(pressKeys("D").state, 80, 24).join("").replaceAll(" ", "");
    for (const { number, name } of classroom.students)
      assert.ok(text.includes(number + name.replaceAll(" ", "")), name);
  });

  it("undoes a removal, unless the number has joined again", () => {
    const removed = { ...classroom, students: others, removals: [{ student: first, atMs: 0, from: "10.0.0.9" }] };
    const { state } = handleBoardKey(start, "u", removed, t);
    assert.match(show(removed, state), new RegExp(`1 removed.*${first.number} ${first.name}.*from 10.0.0.9`, "s"));
    assert.deepEqual(handleBoardKey(state, "enter", removed, t).effects, [
      { kind: "say", note: { kind: "reinstate", student: first.id } },
    ]);
    assert.deepEqual(
      handleBoardKey(state, "enter", { ...removed, students: [{ ...first, id: "new" }] }, t).effects,
      [],
    );
  });

  it("names an address with many students, and spares those with files when empty rows are removed", () => {
    assert.match(show(classroom, start), /60 students joined from 10.0.0.2/);
    assert.doesNotMatch(show(createClass(9), start), /joined from/);
    const versions = [{ lab: "word-count", digest: "", atMs: 0, files: 1, bytes: 1, program: "", code: "" }];
    const room = { ...classroom, students: [{ ...first, versions }, ...others] };
    const remove = (student = "") => handleBoardKey({ ...start, student }, "D", room, t).state;
    assert.deepEqual(
      remove(others[0]?.id).pending?.ids,
      others.map(({ id }) => id),
    );
    assert.match(show(room, remove(first.id)), /until you restart class serve.*Remove 60 students/s);
  });

  it("shows where a lock came from", () => {
    const wrongPins = Array.from({ length: 5 }, () => ({ atMs: classroom.nowMs, from: "10.0.0.9" }));
    assert.match(show({ ...classroom, students: [{ ...first, wrongPins }] }, start), /PIN locked by 10.0.0.9/);
  });
});
