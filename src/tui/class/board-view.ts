/**
 * Shows a class's board, with a row for each student and a column for each step, and one student's way through the lab. This code is pure.
 */
import type { Board, BoardRow, StepState } from "../../../labs/class/index.ts";
import { type Line, type Span, type Style, span } from "../cells.ts";
import { cell, type Row, type View } from "../dashboard/view.ts";
import type { BoardSay } from "./words.ts";

const minuteMs = 60_000;

const marks: Readonly<Record<StepState, readonly [mark: string, style: Style]>> = {
  new: ["·", "dim"],
  working: ["◐", "accent"],
  hint: ["h", "warn"],
  stuck: ["!", "bad"],
  done: ["✓", "good"],
  left: ["-", "dim"],
};

export interface BoardNames {
  readonly say: BoardSay;
  /** Returns the name of a student on the board. */
  readonly nameOf: (row: BoardRow) => string;
  /** The word by which students join the class. */
  readonly word: string;
}

export function boardView({ lab, rows, histogram, medianMs }: Board, { say, nameOf, word }: BoardNames): View {
  return {
    crumbs: [say("class"), `${lab.number} ${lab.title}`],
    columns: [
      { title: say("name") },
      ...lab.steps.map((_, index) => ({ title: String(index + 1), align: "right" as const })),
      { title: say("atIt"), align: "right" },
      { title: say("seen"), isWide: true },
    ],
    pinned: [
      pinned(
        say("students"),
        histogram.map((count) => (count === 0 ? "" : String(count))),
      ),
      pinned(
        say("median"),
        medianMs.map((ms) => (ms === null ? "" : ms < minuteMs ? "<1" : String(Math.round(ms / minuteMs)))),
      ),
    ],
    rows: rows.map((row) => studentRow(row, { say, nameOf, word })),
    empty: say("nobody", { word }),
  };
}

/** Shows a student's work step by step, with the evidence of the last check. */
export function studentView({ lab }: Board, row: BoardRow, { say, nameOf }: BoardNames): View {
  const progress = row.student.progress.labs.get(lab.id);
  const rows = lab.steps.map(({ id, title }, index): Row => {
    const step = progress?.steps.get(id);
    const [mark, style] = marks[row.cells[index] ?? "new"];
    const { begunMs = 0, doneMs = null, hints = 0, prediction = null, reality = null } = step ?? {};
    const seen = say.language === "zh" ? step?.seenZh : step?.seen;
    const tookMs = doneMs === null ? (index === row.step ? row.atStepMs : null) : doneMs - begunMs;
    return {
      cells: [
        cell(`${mark} ${index + 1} ${title}`, style),
        cell(tookMs === null ? "" : minutes(tookMs, say)),
        cell(hints === 0 ? "" : hints),
        cell(prediction ?? ""),
        cell(reality ?? ""),
        cell(seen ?? ""),
      ],
    };
  });
  return {
    crumbs: [say("class"), `${lab.number} ${lab.title}`, nameOf(row)],
    top: progress === undefined ? [[span(` ${say("notBegun")}`, "dim")], []] : [],
    columns: [
      { title: say("step") },
      { title: say("took"), align: "right" },
      { title: say("hints"), align: "right" },
      { title: say("predicted") },
      { title: say("came") },
      { title: say("seen"), isWide: true },
    ],
    rows,
  };
}

/** Counts what matters most. The page for teachers explains each mark. */
export function countsLine({ rows, stuck, finished }: Board, say: BoardSay): Line {
  const counts: Span[] = [span(say("here", { count: rows.length }))];
  if (stuck > 0) counts.push(span(say("stuck", { count: stuck })));
  if (finished > 0) counts.push(span(say("finished", { count: finished })));
  return counts;
}

function studentRow(row: BoardRow, { say, nameOf }: BoardNames): Row {
  const { student, cells, atStepMs, isFinished, isStuck, broken, concern } = row;
  const checked = say.language === "zh" ? row.seenZh : row.seen;
  const seen = broken === null ? checked : `${say("breaks", { promise: broken })} ${checked}`;
  const told =
    concern === null ? seen : `${say(concern.kind, { time: minutes(concern.forMs, say) })} ${seen}`.trimEnd();
  const state = student.hasLeft ? say("hasLeft") : isFinished ? say("isFinished") : told;
  return {
    target: { to: "student", id: student.id },
    cells: [
      cell(nameOf(row), isStuck ? "bold" : student.hasLeft ? "dim" : "plain"),
      ...cells.map((each) => cell(...marks[each])),
      cell(atStepMs === null ? "" : minutes(atStepMs, say), isStuck ? "bad" : "plain"),
      cell(state, student.hasLeft || isFinished ? "dim" : concern === null ? "plain" : "warn"),
    ],
  };
}

function pinned(title: string, numbers: readonly string[]): Row {
  return { cells: [title, ...numbers, "", ""].map((text) => cell(text, "dim")) };
}

function minutes(ms: number, say: BoardSay): string {
  return say("minutes", { minutes: ms < minuteMs ? "<1" : Math.round(ms / minuteMs) });
}
