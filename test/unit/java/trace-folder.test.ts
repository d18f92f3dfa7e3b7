import assert from "node:assert/strict";
import { it } from "node:test";
import { TraceFolder } from "../../../src/java/diagnose/trace-folder.ts";

const head = "java.io.IOException: closed";
const read = "\tat a.Bolt.read(Bolt.java:3)";
const execute = "\tat a.Bolt.execute(Bolt.java:9)";
const prepare = "\tat a.Bolt.prepare(Bolt.java:5)";
const cause = "Caused by: java.io.EOFException";

function fold(...lines: string[]): string[] {
  const folder = new TraceFolder();
  return [...lines.flatMap((line) => folder.add(line)), ...folder.end()];
}

it("a stack trace is shown once, and all other lines each time", () => {
  const trace = [head, read, execute, cause, "\t... 2 more"];
  assert.deepEqual(fold(...trace, "tea", ...trace, ...trace, "tea"), [...trace, "tea", "tea"]);
});

it("a trace that differs only in a later line is shown whole", () => {
  const lines = [head, read, execute, head, read, prepare, head, read, execute, cause];
  assert.deepEqual(fold(...lines), lines);
});

it("a repeated stack trace with a new message is reduced to that message", () => {
  const other = "java.io.IOException: full";
  assert.deepEqual(fold(head, read, other, read), [head, read, other]);
});

it("the stack below a message of several lines is shown once", () => {
  assert.deepEqual(fold(head, "more", read, head, "more", read), [head, "more", read, head, "more"]);
});

it("an exception without a stack is shown at once, each time", () => {
  const folder = new TraceFolder();
  assert.deepEqual([folder.add(head), folder.add(head), folder.hasFolded], [[head], [head], false]);
});
