/** Tests the board of a class with golden screens, and its keys. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { widthOf } from "../../../src/language/index.ts";
import { plainText } from "../../../src/tui/cells.ts";
import { boardFrame } from "../../../src/tui/class/frame.ts";
import { boardSay } from "../../../src/tui/class/index.ts";
import { type BoardPressed, pressBoard } from "../../../src/tui/class/press.ts";
import { type BoardState, firstBoardState } from "../../../src/tui/class/state.ts";
import { goldenText } from "./golden-screens.ts";
import { classOf } from "./recorded-board.ts";

const room = classOf(60);
const start = firstBoardState({ lab: null, order: "stuck", isAnonymous: false });
const say = boardSay("en");

function pressed(...keys: string[]): BoardPressed {
  return keys.reduce<BoardPressed>(
    ({ state, effects }, key) => {
      const next = pressBoard(state, key, room, say);
      return { state: next.state, effects: [...effects, ...next.effects] };
    },
    { state: start, effects: [] },
  );
}

function screen(state: BoardState, columns: number, rows: number, language: "en" | "zh" = "en"): string[] {
  const { lines } = boardFrame(room, state, { columns, rows }, boardSay(language));
  return lines.map(plainText);
}

describe("the class board", () => {
  it("fills a terminal of each size in each language", () => {
    const sizes = [
      [80, 24],
      [160, 50],
    ] as const;
    const states = [start, pressed("enter").state, pressed("b").state, pressed("a", "s", "f").state];
    const all = (["en", "zh"] as const).flatMap((language) =>
      sizes.flatMap(([columns, rows]) =>
        states.flatMap((state) => {
          const lines = screen(state, columns, rows, language);
          assert.equal(lines.length, rows);
          for (const line of lines) assert.equal(widthOf(line), columns, line);
          return [`=== ${columns}×${rows} ${language}`, ...lines.map((line) => line.trimEnd())];
        }),
      ),
    );
    goldenText("class-screens.txt", `${all.join("\n")}\n`);
  });

  it("keeps the same student selected when the rows are sorted", () => {
    const { state } = pressed("down", "down", "s");
    const chosen = (shown: BoardState) =>
      screen(shown, 120, 70)
        .find((line) => line.startsWith("▸"))
        ?.slice(0, 20);
    assert.equal(chosen(state), chosen(pressed("down", "down").state));
  });

  it("sends the typed message, the step to unlock, or the chosen fault, and nothing on escape", () => {
    assert.deepEqual(pressed("b", "enter", "h", "i", "é", "backspace", "!", "enter").effects, [
      { kind: "say", note: { kind: "text", text: "hi!" } },
    ]);
    assert.deepEqual(pressed("b", "down", "down", "enter").effects, [
      { kind: "say", note: { kind: "unlock", lab: "word-count", step: "submit" } },
    ]);
    assert.deepEqual(pressed("f", "enter").effects, [{ kind: "say", note: { kind: "fault", fault: "kill-worker" } }]);
    assert.deepEqual(pressed("b", "enter", "q", "escape", "f", "escape").effects, []);
  });

  it("removes a row only after confirmation, and hides names on request", () => {
    assert.deepEqual(pressed("d", "n").effects, []);
    const [effect] = pressed("d", "y").effects;
    assert.equal(effect?.kind === "say" && effect.note.kind, "remove");
    const all = pressed("D", "y").effects;
    assert.equal(all.length, room.students.length, "they joined from one address");
    const text = screen(pressed("a").state, 160, 70).join("\n");
    for (const { name } of room.students) assert.ok(!text.includes(name), name);
  });
});
