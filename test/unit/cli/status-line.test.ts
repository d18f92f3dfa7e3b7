import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { commandTable } from "../../../src/cli/index.ts";
import { findFirstPhase, phases } from "../../../src/cli/phases.ts";
import { StatusLine, type StatusLineOptions } from "../../../src/cli/status-line.ts";
import { must, parsePhaseLine } from "../../../src/platform/base/index.ts";

function open(target: StatusLineOptions["target"]) {
  let text = "";
  let nowMs = 0;
  const ticks = new Set<() => void>();
  const write = (chunk: unknown) => {
    text += chunk;
    return true;
  };
  const stdout = { write, writable: true, isTTY: true, columns: 30 };
  const repeat = (_ms: number, tick: () => void) => {
    ticks.add(tick);
    return { cancel: () => void ticks.delete(tick) };
  };
  const status = new StatusLine({ target, language: "en", stdout, stderr: { ...stdout }, nowMs: () => nowMs, repeat });
  /** Returns the visible lines after this time. */
  const wait = (seconds: number) => {
    nowMs += seconds * 1000;
    for (const tick of ticks) tick();
    return text.split("\n").map((line) => line.split("\r\u001b[K").at(-1) ?? "");
  };
  status.begin(phases.compiling);
  return { status, stdout, wait };
}

describe("the status line", () => {
  it("appears after two seconds, stays below the output, and leaves nothing behind", () => {
    const { status, stdout, wait } = open("terminal");
    assert.deepEqual(wait(1), [""]);
    assert.deepEqual(wait(1), ["compiling 0:02"]);
    stdout.write("a warning\n");
    status.setPhase(phases.java);
    assert.deepEqual(wait(63), ["a warning", "starting Java 1:05"]);
    status.setDetail("#".repeat(50));
    assert.match(wait(1)[1] ?? "", /^#.{1,23} 1:06$/);
    status.end();
    status.setPhase(phases.nimbus);
    assert.deepEqual(wait(5), ["a warning", ""]);
  });

  it("does not overwrite a prompt, or count the time at it", () => {
    const { stdout, wait } = open("terminal");
    stdout.write("Continue? ");
    assert.deepEqual(wait(60), ["Continue? "]);
    stdout.write("y\n");
    assert.deepEqual(wait(3), ["Continue? y", "compiling 0:03"]);
  });

  it("leaves the terminal to a child process", () => {
    const { status, wait } = open("terminal");
    status.setChildPhase(phases.main);
    assert.deepEqual(wait(9), [phases.main.en, ""]);
  });

  it("reports each change to a parent, and nothing to another pipe", () => {
    const [parent, pipe] = (["parent", "none"] as const).map(open).map(({ status, wait }) => {
      status.setChildPhase(phases.main);
      status.setDetail("1 of 2");
      wait(3);
      status.end();
      return wait(3);
    });
    assert.deepEqual(parent?.map(parsePhaseLine), ["compiling", phases.main.en, "1 of 2", "", null]);
    assert.deepEqual(pipe, [""]);
  });

  it("runs for the commands that students wait for, but not for daemons and shells", () => {
    const hasLine = (command: string) => {
      const [first, second] = command.split(" ");
      const parent = commandTable.find(({ name }) => name === first);
      const spec = second === undefined ? parent : parent?.subcommands?.find(({ name }) => name === second);
      return findFirstPhase(must(spec, command), commandTable) !== null;
    };
    const waited = ["up", "ps", "logs", "local", "submit", "kill", "fault kill", "drpc call", "lab start", "lab check"];
    assert.deepEqual([...waited, "drpc", "nimbus", "ssh", "kafka read"].filter(hasLine), waited);
  });
});
