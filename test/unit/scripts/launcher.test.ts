/** Tests the script at the start of the single executable. Small scripts stand in for Node and the loader. */
import assert from "node:assert/strict";
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { machine } from "node:os";
import { describe, it } from "node:test";
import { wrapExecutable } from "../../../scripts/binary/wrap.ts";
import { must } from "../../../src/platform/base/index.ts";
import { executableFormat, parseExecutableHeader } from "../../../src/software/index.ts";
import {
  createTemporaryDirectory,
  linuxOnly,
  startProcess,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";

const echo = { "storm-lab": 'shift; echo "$@"' };
const unfit = { "storm-lab": "echo GLIBC_2.28 not found >&2; exit 1" };

describe("the launcher of the single executable", { skip: linuxOnly("/proc") }, () => {
  it("unpacks once beside the file, without the libraries that the system has, even if many start at once", async () => {
    await using folder = await createTemporaryDirectory();
    const digest = await write(folder, { ...echo, "lib/storm-lab": "exit 1" });
    const outputs = await Promise.all(["a  b", "c", "d"].map((word) => run(folder, word)));
    assert.deepEqual(outputs, ["a  b\n", "c\n", "d\n"]);
    assert.deepEqual(readdirSync(folder.join("my file.d")), [digest]);
    assert.deepEqual(readdirSync(folder.join("my file.d", digest)), ["start.cjs", "storm-lab", "system-libraries"]);
  });

  it("starts no other process once it is unpacked, and changes none of the user's variables", async () => {
    await using folder = await createTemporaryDirectory();
    // The 11th field counts the page faults of the children that have ended. Source: proc_pid_stat(5).
    const program = 'read -r _ _ _ _ _ _ _ _ _ _ faults _ </proc/$$/stat; echo "$faults $self $PATH"';
    await write(folder, { "storm-lab": program });
    const look = () => waitForOutput(start(folder, [], { self: "mine" }), timeouts.command);
    assert.match(await look(), /^[1-9]\d* mine \/nonexistent\n$/);
    assert.equal(await look(), "0 mine /nonexistent\n");
  });

  it("gives Node a larger young generation only for a brief command", async () => {
    await using folder = await createTemporaryDirectory();
    await write(folder, { "storm-lab": 'echo "$1"' });
    assert.equal(await run(folder, "status"), `${executableFormat.briefCommandFlag}\n`);
    assert.match(await run(folder, "local"), /start\.cjs\n$/);
  });

  it("follows a symbolic link", async () => {
    await using folder = await createTemporaryDirectory();
    await write(folder, echo);
    symlinkSync("my file", folder.join("link"));
    await waitForOutput(startProcess("./link", [], { cwd: folder.path }), timeouts.command);
    assert.deepEqual(readdirSync(folder.path), ["link", "my file", "my file.d"]);
  });

  it("falls back to the bundled loader if the program cannot start directly", async () => {
    await using folder = await createTemporaryDirectory();
    const digest = await write(folder, { ...unfit, "lib/storm-lab": 'echo "$4 $6"' });
    assert.equal(await run(folder, "up"), `${folder.join("my file.d", digest, "storm-lab")} up\n`);
  });

  it("restores whatever a cleaner has removed", async () => {
    await using folder = await createTemporaryDirectory();
    const digest = await write(folder, { ...unfit, "lib/storm-lab": 'echo "$6"', "lib/libc.so.6": "" });
    await run(folder);
    for (const path of ["storm-lab", "start.cjs", "lib/libc.so.6", "lib"]) {
      rmSync(folder.join("my file.d", digest, path), { recursive: true });
      assert.equal(await run(folder, "up"), "up\n");
      assert.ok(existsSync(folder.join("my file.d", digest, path)), path);
    }
  });

  it("ignores the files beside it in a folder that all users share, and keeps each version in the cache", async () => {
    await using folder = await createTemporaryDirectory();
    const first = await write(folder, { "storm-lab": 'echo "$0"' });
    await run(folder);
    chmodSync(folder.path, 0o1777);
    const cache = folder.join("cache", "storm-lab", "program");
    assert.equal(await run(folder), `${cache}/${first}/storm-lab\n`);
    const second = await write(folder, echo);
    await run(folder);
    assert.deepEqual(readdirSync(cache), [first, second].sort());
  });

  it("refuses a cache that belongs to another user", async () => {
    await using folder = await createTemporaryDirectory();
    await write(folder, echo);
    chmodSync(folder.path, 0o1777);
    const cache = folder.join("cache", "storm-lab", "program");
    if (process.getuid?.() === 0) {
      await run(folder);
      chownSync(cache, 65_534, 65_534);
    } else {
      mkdirSync(folder.join("cache", "storm-lab"), { recursive: true });
      symlinkSync("/usr", cache);
    }
    await using child = start(folder, []);
    await child.assertExit(3, timeouts.command);
    assert.match(child.stderr, /belongs to another user/);
  });

  it("removes abandoned folders and older versions, but not one that still runs", async () => {
    await using folder = await createTemporaryDirectory();
    const waits = '[ "$1" = -e ] || { echo ready; kill -STOP $$; }';
    const running = await write(folder, { "storm-lab": waits });
    await using daemon = start(folder, []);
    await daemon.waitForLine(/ready/, timeouts.command);
    await write(folder, { "storm-lab": "echo unused" });
    await run(folder);
    mkdirSync(folder.join("my file.d", "unfinished.abcdef"));
    const newest = await write(folder, echo);
    await run(folder);
    assert.deepEqual(readdirSync(folder.join("my file.d")), [running, newest].sort());
  });

  it("says that a truncated file is damaged, in the user's language", async () => {
    await using folder = await createTemporaryDirectory();
    await write(folder, echo);
    const whole = readFileSync(folder.join("my file"));
    writeFileSync(folder.join("my file"), whole.subarray(0, -10));
    await assertFails(folder, 3, /DAMAGED .*my file is incomplete or damaged\n {2}why {2}gzip/);
    await assertFails(folder, 3, /DAMAGED .*不完整或已损坏/, { STORM_LAB_LANG: "zh" });
  });

  it("says why it cannot run on a system", async () => {
    await using folder = await createTemporaryDirectory();
    await write(folder, unfit);
    await assertFails(folder, 10, /SYSTEM .*\n.*GLIBC_2.28 not found\n.*glibc 2.28.*libatomic/);
    await write(folder, { ...unfit, "lib/storm-lab": "echo kernel too old >&2; exit 1" });
    await assertFails(folder, 10, /SYSTEM .*\n.*kernel too old\n.*Linux 3.2 or newer/);
    await write(folder, echo, "other");
    await assertFails(folder, 10, /SYSTEM .*\n.*\n.* on other /);
  });
});

/** Writes an executable made of these scripts, and returns its digest. */
async function write(folder: TemporaryDirectory, scripts: Record<string, string>, processor = machine()) {
  const files = Object.entries({ "start.cjs": "", ...scripts }).map(
    ([path, text]) => [path, Buffer.from(`#!/bin/sh\n${text}\n`)] as const,
  );
  const bytes = await wrapExecutable(processor, new Map(files));
  writeFileSync(folder.join("my file"), bytes, { mode: 0o755 });
  return must(parseExecutableHeader(bytes), "a header").digest;
}

function start(folder: TemporaryDirectory, args: readonly string[], more: Record<string, string> = {}) {
  const env = { PATH: "/nonexistent", XDG_CACHE_HOME: folder.join("cache"), ...more };
  return startProcess(folder.join("my file"), args, { env });
}

function run(folder: TemporaryDirectory, ...args: string[]): Promise<string> {
  return waitForOutput(start(folder, args), timeouts.command);
}

async function assertFails(folder: TemporaryDirectory, code: number, pattern: RegExp, env = {}): Promise<void> {
  await using child = start(folder, [], env);
  await child.assertExit(code, timeouts.command);
  assert.match(child.stderr, /^✗ SL-EXECUTABLE-(.+\n){3}$/);
  assert.match(child.stderr, pattern);
  for (const path of ["my file.d", "cache/storm-lab/program"]) assert.equal(existsSync(folder.join(path)), false, path);
}
