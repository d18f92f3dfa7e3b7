import assert from "node:assert/strict";
import { readdir, readlink } from "node:fs/promises";
import os from "node:os";
import { after, afterEach, before, describe, it } from "node:test";
import { createRealRuntime, type Pipe } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory, linuxOnly, posixOnly } from "../../kit/index.ts";

const { processes } = createRealRuntime({ name: "talker", self: { command: [] } });
const repeat = {
  program: process.execPath,
  args: ["-e", "process.stdin.pipe(process.stdout)"],
  output: "talk",
} as const;

function receive(pipe: Pipe): Promise<string> {
  return new Promise((resolve) => pipe.handle({ data: (bytes) => resolve(Buffer.from(bytes).toString()), close() {} }));
}

describe("pipes to a child process", () => {
  const { PATH, TMPDIR } = process.env;
  let directory: Awaited<ReturnType<typeof createTemporaryDirectory>>;

  before(async () => {
    directory = await createTemporaryDirectory();
    process.env.TMPDIR = directory.path;
  });

  afterEach(() => {
    process.env.PATH = PATH;
  });

  after(async () => {
    process.env.TMPDIR = TMPDIR ?? "/tmp";
    await directory[Symbol.asyncDispose]();
  });

  for (const [name, path] of [
    ["named pipes", PATH],
    ["the pipes of Node if mkfifo is missing", "/no/such/folder"],
  ] as const)
    it(`carry data both ways through ${name}`, async () => {
      process.env.PATH = path;
      const child = await processes.spawn(repeat);
      const pipe = child.pipe ?? assert.fail("it has a pipe");
      const answer = receive(pipe);
      pipe.write(Buffer.from("hello"));
      assert.equal(await answer, "hello");
      pipe.end();
      assert.deepEqual(await child.exited, { code: 0, signal: null });
    });

  it("connect to a child that runs at a lower priority than this process", {
    skip: posixOnly("small steps of priority"),
  }, async () => {
    const child = await processes.spawn(repeat);
    assert.equal(os.getPriority(child.pid), os.getPriority() + 2);
    child.signal("SIGKILL");
    assert.deepEqual(await child.exited, { code: null, signal: "SIGKILL" });
  });

  it("are closed and leave no file when the program does not exist", { skip: linuxOnly("/proc") }, async () => {
    await assert.rejects(processes.spawn({ ...repeat, program: "/no/such/program" }), { code: "SL-PROCESS-SPAWN" });
    const open = await readdir("/proc/self/fd");
    const files = await Promise.all(open.map((name) => readlink(`/proc/self/fd/${name}`).catch(() => "closed since")));
    assert.deepEqual(
      files.filter((file) => file.startsWith(directory.path)),
      [],
    );
    assert.deepEqual(await readdir(directory.path), []);
  });
});
