/** Makes a class from the lines that students' machines would have sent. */
import { createHash } from "node:crypto";
import type { BoardLab, Student } from "../../../../src/teaching/classroom/index.ts";
import { applyStudentLine } from "../../../../src/teaching/classroom/student.ts";
import type { LabEvent, NewLabEvent } from "../../../../src/teaching/lab-engine/index.ts";

export const startMs = Date.UTC(2026, 0, 12, 9);
export const minuteMs = 60_000;

export const threeSteps: BoardLab = {
  id: "five-minutes",
  number: 1,
  title: "Five minutes",
  steps: ["up", "submit", "kill"].map((id) => ({ id, title: `The step ${id}` })),
};

/** An event in the lab, and its minute. */
export type TimedEvent = readonly [minute: number, event: Omit<NewLabEvent, "lab">];

export function createBegunEvent(step: string): Omit<NewLabEvent, "lab"> {
  return { event: "step-started", step } as Omit<NewLabEvent, "lab">;
}

export function createCheckedEvent(step: string, met: boolean, seen = "2 workers"): Omit<NewLabEvent, "lab"> {
  return { event: "checked", step, met, seen, seenZh: seen } as Omit<NewLabEvent, "lab">;
}

export function createStudent(name: string, studentEvents: readonly TimedEvent[], lab = threeSteps.id): Student {
  const id = createHash("sha256").update(name).digest("hex").slice(0, 16);
  const joined = {
    line: "joined",
    atMs: startMs,
    name,
    number: String(1000 + (Number.parseInt(id.slice(0, 4), 16) % 9000)),
    pinHash: "",
    isShared: false,
    note: 0,
    keyHash: "",
    allowsFaults: true,
    from: "10.0.0.2",
  } as const;
  const started: TimedEvent = [
    0,
    { event: "started", folder: "", cluster: null, contentHash: "", portOffset: 0 } as Omit<NewLabEvent, "lab">,
  ];
  const events = [started, ...studentEvents].map(
    ([minute, event]) => ({ v: 2, atMs: startMs + minute * minuteMs, lab, ...event }) as LabEvent,
  );
  const student = events.reduce<Student | null>(
    (before, event) => applyStudentLine(id, before, { line: "event", id: "", event }),
    applyStudentLine(id, null, joined),
  );
  return student as Student;
}
