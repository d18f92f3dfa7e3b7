/** The hand-written descriptions of windows and joins. */
import { awkwardValues } from "../arbitrary-values.ts";
import type { EncodedValue } from "../values.ts";
import type { InputName, Join, JoinClause, Row, WindowsDescription } from "./description.ts";

const tumbling = { length: { ms: 10 }, slide: { ms: 10 } };
const withLag = (lagMs: number) => ({ eventTime: { lagMs, hasLateStream: false } });
const withLateStream = (lagMs: number) => ({ eventTime: { lagMs, hasLateStream: true } });
const joinB: JoinClause = { type: "join", input: "b", field: "key", prior: "a" };
const leftJoinB: JoinClause = { ...joinB, type: "leftJoin" };
const leftJoinC: JoinClause = { ...leftJoinB, input: "c" };

export const windowsExamples: Readonly<Record<string, WindowsDescription>> = {
  "a tumbling window by count": describeCounts(3, 3, 8),
  "a sliding window by count": describeCounts(4, 2, 9),
  "a hopping window by count": describeCounts(2, 3, 8),
  "a window by count with the default slide": { ...describeCounts(3, 1, 5), slide: null },
  "a failed result fails all tuples of its window": { ...describeCounts(2, 2, 7), failedRow: 2 },
  "a tumbling window by event time includes its end": describeTimes("a1 a10 a11 a20 | a21 a35 |"),
  "a result of a window by event time fails": describeTimes("a1 a5 a12 a25 |", { failedRow: 1 }),
  "a sliding window by event time": describeTimes("a1 a6 | a12 a17 a23 |", { slide: { ms: 5 } }),
  "a window whose length is no multiple of its slide": describeTimes("a1 a6 a9 a13 a22 |", { slide: { ms: 7 } }),
  "a hopping window by event time": describeTimes("a2 a8 a12 a19 a28 a31 |", { length: { ms: 3 } }),
  "a length in time with a slide by count": describeTimes("a1 a4 a12 a13 | a30 a31 a32 |", { slide: { count: 2 } }),
  "a length by count with a slide in time": describeTimes("a1 a2 a3 a12 a45 |", { length: { count: 2 } }),
  "an idle input holds back all windows": { ...describeTimes("a1 a15 a25 |"), inputs: ["a", "b"] },
  "a tuple within the lag is in its window, in the order of time": describeTimes("a9 a12 | a8 a19 |", withLag(5)),
  "a tuple behind the watermark goes to the late stream": describeTimes("a1 a25 | a5 a36 |", withLateStream(2)),
  "the same tuple is not late before the watermark has moved": describeTimes("a1 a25 a5 a36 |", withLateStream(2)),
  "a tuple at the watermark": describeTimes("a1 a10 | a10 a25 |"),
  "one input is ahead of another": describeTimes("a1 a11 a21 a51 b2 b12 b22 b52 |"),
  "tuples expire in a pause": describeTimes("a1 a45 a75 |"),
  "two tuples of the same time, with a slide of one tuple": describeTimes("a1 a2 a2 a3 a4 |", { slide: null }),
  "a tumbling window by count ends between equal times": describeTimes("a1 a2 a2 | a3 a4 a5 a6 a7 |", {
    length: { count: 2 },
    slide: { count: 2 },
  }),
  "a time before 1970": describeTimes("a-5 a5 a25 |"),
  "a slide by count does not count the time 0": describeTimes("a0 a1 a2 a3 |", { slide: { count: 2 } }),
  "the bolt sets its watermark interval": describeTimes("a1 a15 |", {
    eventTime: { lagMs: 0, hasLateStream: false, intervals: 4 },
  }),
  "an inner join with repeated and null keys": describeJoin({ a: [1, 2, 1, null], b: [1, 3, 1, null] }),
  "a join of awkward keys": describeJoin({ a: awkwardValues, b: awkwardValues }),
  "a join of components, on an output stream": {
    ...describeJoin({ a: [1, 2], b: [2, 1] }, { outputStream: "joined" }),
    selector: "SOURCE",
  },
  "a join of nested keys selects nested values, and those of one input": describeJoin(
    { a: [1, 2], b: [1] },
    { field: "nested.id", clauses: [leftJoinB], select: "name, b:name, b:nested.id, nested, nested.none" },
  ),
  "a failed result of a join fails only its own tuples": { ...describeJoin({ a: [1, 2, 3], b: [2, 1] }), failedRow: 1 },
  "two left joins on the first input": describeJoin(
    { a: [1, 2, 3], b: [1], c: [2] },
    { clauses: [leftJoinB, leftJoinC] },
  ),
  "a second left join on the second input": describeJoin(
    { a: [1, 2], b: [1], c: [1] },
    { clauses: [leftJoinB, { ...leftJoinC, prior: "b" }] },
  ),
  "a left join of a null key": describeJoin({ a: [null, 1], b: [null] }, { clauses: [leftJoinB] }),
  "a join in sliding windows by event time": {
    ...describeTimes("a1 b2 a7 b12 a26 b26 |", { slide: { ms: 5 } }),
    join: { field: "key", clauses: [joinB], select: "a, b", outputStream: null },
  },
  "a blank after the field of one input": describeJoin({ a: [1], b: [1] }, { select: "a:name , b:name" }),
  "a nested key in a null": {
    ...describeJoin({ a: [1], b: [1] }, { field: "nested.id", clauses: [leftJoinB] }),
    rows: [
      { input: "a", time: 0, key: 1, pause: false, isFlat: true },
      { input: "b", time: 0, key: 1, pause: false },
    ],
  },
  "a join selects a field that no input has": describeJoin({ a: [1], b: [1] }, { select: "a, nmae" }),
  "a join on a key that its input does not have": describeJoin({ a: [1], b: [1] }, { field: "kye" }),
  "a join names an input that the bolt does not get": describeJoin({ a: [1], b: [1] }, { clauses: [joinB, leftJoinC] }),
  "a bolt gets an input that its join does not name": describeJoin({ a: [1], b: [1] }, { clauses: [] }),
  "an input is joined twice": describeJoin({ a: [1], b: [1] }, { clauses: [joinB, joinB] }),
  "a prior input is not part of the join": describeJoin({ a: [1], b: [1] }, { clauses: [{ ...joinB, prior: "c" }] }),
};

function describeRows(rows: readonly Row[], changes: Partial<WindowsDescription>): WindowsDescription {
  const inputs = [...new Set(rows.map(({ input }) => input))];
  return { inputs, selector: "STREAM", ...tumbling, eventTime: null, join: null, rows, failedRow: null, ...changes };
}

function describeCounts(length: number, slide: number, size: number): WindowsDescription {
  const rows = Array.from({ length: size }, (): Row => ({ input: "a", time: 0, key: 0, pause: false }));
  return describeRows(rows, { length: { count: length }, slide: { count: slide } });
}

/** Builds a description from a short notation: `b12` is a row of input `b` with time 12, and `|` is a pause. */
function describeTimes(text: string, changes: Partial<WindowsDescription> = {}): WindowsDescription {
  const rows = [...text.matchAll(/([abc])(-?\d+)( \|)?/g)].map(([, input, time, pause]) => ({
    input: input as InputName,
    time: Number(time),
    key: 0,
    pause: pause !== undefined,
  }));
  return describeRows(rows, { ...withLag(0), ...changes });
}

/** Joins the keys of each input in one window. */
function describeJoin(
  keys: Partial<Record<InputName, readonly EncodedValue[]>>,
  changes: Partial<Join> = {},
): WindowsDescription {
  const rows = Object.entries(keys).flatMap(([input, list]) =>
    list.map((key) => ({ input: input as InputName, time: 0, key, pause: false })),
  );
  const join = { field: "key", clauses: [joinB], select: Object.keys(keys).join(), outputStream: null, ...changes };
  return describeRows(rows, { length: { count: rows.length }, slide: { count: rows.length }, join });
}
