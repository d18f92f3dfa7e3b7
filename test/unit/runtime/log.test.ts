import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { LogLevel, LogLine } from "../../../src/runtime/index.ts";
import { createLog, formatJsonLine, formatPlainLine } from "../../../src/runtime/log.ts";

function captureLog(level: LogLevel | undefined, write: (log: ReturnType<typeof createLog>) => void): LogLine[] {
  const lines: LogLine[] = [];
  const nowMs = () => Date.UTC(2026, 0, 31, 12, 0, 0, 5);
  write(
    createLog({ name: "nimbus", nowMs, sink: (line) => lines.push(line), ...(level === undefined ? {} : { level }) }),
  );
  return lines;
}

describe("log", () => {
  it("drops messages below its level", () => {
    const writeAllLevels = (log: ReturnType<typeof createLog>) => {
      log.write("trace", "a");
      log.debug("b");
      log.info("c");
      log.warn("d");
      log.error("e");
    };
    assert.equal(
      captureLog(undefined, writeAllLevels)
        .map((line) => line.message)
        .join(""),
      "cde",
    );
    assert.equal(
      captureLog("trace", writeAllLevels)
        .map((line) => line.message)
        .join(""),
      "abcde",
    );
    assert.equal(
      captureLog("error", writeAllLevels)
        .map((line) => line.level)
        .join(""),
      "error",
    );
  });

  it("formats a plain-text entry as one line, whatever its values", () => {
    const [line] = captureLog("info", (log) =>
      log.warn("Two\nlines", {
        topology: "wc",
        path: "a b",
        slots: 2,
        error: new Error("x y"),
        list: [1, 7n],
        none: undefined,
      }),
    );
    assert.equal(
      formatPlainLine(line!),
      String.raw`2026-01-31 12:00:00.005 WARN  nimbus Two\nlines topology=wc path="a b" slots=2 error="x y" list=[1,"7"] none=undefined`,
    );
  });

  it("formats a JSON entry as one object, and renames fields that collide with its own keys", () => {
    const [line] = captureLog("info", (log) =>
      log.info("started", { port: 6627, level: "field", error: new Error("why"), big: 1n }),
    );
    const parsed = JSON.parse(formatJsonLine(line!)) as Record<string, unknown>;
    assert.deepEqual(Object.keys(parsed), ["time", "level", "name", "message", "port", "level_", "error", "big"]);
    assert.equal(parsed.time, "2026-01-31T12:00:00.005Z");
    assert.equal(parsed.level, "info");
    assert.equal(parsed.level_, "field");
    assert.equal(parsed.big, "1");
    assert.equal((parsed.error as { message: string }).message, "why");
    assert.ok(!formatJsonLine(line!).includes("\n"));
  });
});
