/** Checks that one Ctrl-C stops gracefully, a second exits immediately, and duplicate signals count once. */
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { describe, it } from "node:test";
import { watchForInterruption } from "../../../src/cli/interruption.ts";

class FakeProcess extends EventEmitter {
  readonly stdout: EventEmitter & { isTTY?: boolean } = new EventEmitter();
  readonly stderr: EventEmitter & { isTTY?: boolean } = new EventEmitter();
}

describe("a command's signal handling", () => {
  it("aborts at the first Ctrl-C and exits at the second", () => {
    const { emit, later, interruption, ends } = createFixture();
    assert.equal(interruption.exitCode, undefined);
    emit("SIGINT");
    assert.equal(interruption.signal.aborted, true);
    assert.equal(interruption.exitCode, 130);
    assert.deepEqual(ends, []);
    later(1000);
    emit("SIGINT");
    assert.deepEqual(ends, [130]);
  });

  it("treats SIGINTs in quick succession as one Ctrl-C", () => {
    const { emit, later, ends } = createFixture();
    emit("SIGINT");
    later(5);
    emit("SIGINT");
    later(200);
    emit("SIGINT");
    assert.deepEqual(ends, []);
  });

  it("handles SIGTERM in the same way, with exit code 143", () => {
    const { emit, later, interruption, ends } = createFixture();
    emit("SIGTERM");
    assert.equal(interruption.signal.aborted, true);
    assert.equal(interruption.exitCode, 143);
    later(1000);
    emit("SIGTERM");
    assert.deepEqual(ends, [143]);
  });

  it("aborts with exit code 0 on EPIPE, and throws other errors of stdout", () => {
    const { process, interruption } = createFixture();
    process.stdout.emit("error", Object.assign(new Error("broken pipe"), { code: "EPIPE" }));
    assert.equal(interruption.signal.aborted, true);
    assert.equal(interruption.exitCode, 0);
    assert.throws(
      () => process.stdout.emit("error", Object.assign(new Error("disk full"), { code: "ENOSPC" })),
      /disk full/,
    );
  });

  it("ignores SIGHUP when stdout is not a terminal, as under nohup", () => {
    const { emit, interruption } = createFixture();
    assert.deepEqual([emit("SIGHUP"), interruption.signal.aborted], [true, false]);
  });

  it("aborts with exit code 129 when the terminal closes, and does not treat a repeated hangup as a second Ctrl-C", () => {
    const eio = Object.assign(new Error("write EIO"), { code: "EIO" });
    for (const first of ["signal", "write"]) {
      const { process, emit, later, interruption, ends } = createFixture({ tty: true });
      if (first === "signal") emit("SIGHUP");
      else process.stdout.emit("error", eio);
      assert.deepEqual([interruption.signal.aborted, interruption.exitCode], [true, 129]);
      later(1000);
      emit("SIGHUP");
      for (const stream of [process.stdout, process.stderr]) stream.emit("error", eio);
      assert.deepEqual(ends, []);
    }
    for (const stream of ["stdout", "stderr"] as const)
      assert.throws(() => createFixture().process[stream].emit("error", eio), /EIO/);
  });
});

function createFixture(options: { readonly tty?: boolean } = {}) {
  const process = new FakeProcess();
  process.stdout.isTTY = options.tty ?? false;
  process.stderr.isTTY = options.tty ?? false;
  const ends: number[] = [];
  let nowMs = 1;
  const watch = (p: unknown) =>
    watchForInterruption(
      p as NodeJS.Process,
      () => nowMs,
      (code) => ends.push(code),
    );
  return {
    process,
    ends,
    interruption: watch(process),
    emit: (signal: string) => process.emit(signal),
    later: (ms: number) => {
      nowMs += ms;
    },
  };
}
