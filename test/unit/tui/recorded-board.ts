/** Makes a class with many students. Each student's number determines that student's progress. */
import type { BoardLab, Student } from "../../../src/teaching/classroom/index.ts";
import type { ClassSnapshot } from "../../../src/tui/class/state.ts";
import {
  createBegunEvent,
  createCheckedEvent,
  createStudent,
  minuteMs,
  startMs,
  type TimedEvent,
} from "../teaching/classroom/recorded-class.ts";

const nowMinute = 25;
const names = ["Anna", "Ben", "小明", "otter-17", "Maximiliane", "王小红", "Cleo", "Dan", "Eva", "gecko-42"];
const ids = ["up", "submit", "wrong", "guess", "file", "twice", "split", "acked", "kill", "look", "tidy", "end"];

const twelveSteps: BoardLab = {
  id: "word-count",
  number: 2,
  title: "The word count and its traps",
  steps: ids.map((id) => ({ id, title: `Step ${id}` })),
};

function createEvents(number: number): TimedEvent[] {
  const last = (number * 7) % ids.length;
  const events = ids.slice(0, last).flatMap((id, at): TimedEvent[] => [
    [at * 2, createBegunEvent(id)],
    [at * 2 + 1 + (number % 2), createCheckedEvent(id, true)],
  ]);
  if (number % 11 === 3) return [...events, [24, { event: "finished" } as never]];
  const minute = nowMinute - (number % 9);
  const now: TimedEvent[] = [[minute, createBegunEvent(ids[last] ?? "")]];
  if (number % 4 === 1) now.push([minute, { event: "hinted", step: ids[last], hint: 1 } as never]);
  if (number % 3 === 0) now.push([minute, createCheckedEvent(ids[last] ?? "", false, "node1 has no words.txt")]);
  return [...events, ...now];
}

export function createClass(count: number): ClassSnapshot {
  const students = Array.from({ length: count }, (_, number): Student => {
    const name = `${names[number % names.length]}${number < names.length ? "" : ` ${Math.floor(number / names.length)}`}`;
    return createStudent(name, number % 13 === 12 ? [] : createEvents(number), twelveSteps.id);
  });
  const nowMs = startMs + nowMinute * minuteMs;
  return {
    name: "class",
    students,
    labs: [twelveSteps],
    joinCode: "00H-8YY",
    isServed: true,
    nowMs,
    stuckMs: 5 * minuteMs,
  };
}
