/** Tests the runner's summary with real runs of small test files, some of which fail. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it, run } from "node:test";
import type { TestEvent } from "node:test/reporters";
import { testExecArgv as execArgv, runGroup } from "../../../scripts/test/run-group.ts";
import { Tally } from "../../../scripts/test/tally.ts";
import { join } from "../../../src/platform/base/paths.ts";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  timeouts,
} from "../../kit/index.ts";

const head = 'import assert from "node:assert"; import { after, describe, it, test } from "node:test";\n';

describe("the summary of a run", () => {
  it("counts each test once and is a success when all passed", async () => {
    const { text, ok } = await runTally({
      "a.test.mjs": 'test("one", () => {}); describe("s", () => { it("two", () => {}); it("three", () => {}); });',
      "b.test.mjs": 'test("four", () => {});',
    });
    assert.match(text, /✓ 1\/2 a\.test\.mjs {2}3 passed/);
    assert.equal(getLastLine(text), "4 passed, 0 failed");
    assert.equal(ok, true);
  });

  it("shows what failed, with the error and what the file printed", async () => {
    const { text, ok } = await runTally({
      "a.test.mjs":
        'test("good", () => {}); describe("s", () => { it("bad", () => { console.log("said"); assert.equal(1, 2); }); });',
    });
    assert.match(text, /FAILED +a\.test\.mjs › bad\n +AssertionError/);
    assert.match(text, /it printed:\nsaid/);
    assert.equal(getLastLine(text), "1 passed, 1 failed");
    assert.equal(ok, false);
  });

  it("shows the tests' diagnostics only on request", async () => {
    const files = { "a.test.mjs": 'test("fast", (context) => context.diagnostic("7 ms"));' };
    assert.doesNotMatch((await runTally(files)).text, /7 ms/);
    const { text } = await runTally(files, { notes: true });
    assert.match(text, /^ {2}7 ms\n✓ 1\/1 a\.test\.mjs/);
  });

  it("counts skips with their reason, and as failures where nothing may be skipped", async () => {
    const files = { "a.test.mjs": 'test("good", () => {}); test("far", { skip: "no Java here" }, () => {});' };
    const lenient = await runTally(files);
    assert.match(lenient.text, /skipped +a\.test\.mjs › far: no Java here\n/);
    assert.equal(getLastLine(lenient.text), "1 passed, 0 failed, 1 skipped");
    assert.equal(lenient.ok, true);
    const strict = await runTally(files, { forbidSkips: true });
    assert.equal(getLastLine(strict.text), "1 passed, 1 failed");
    assert.equal(strict.ok, false);
  });

  it("counts a skipped suite as one skip", async () => {
    const suite = 'describe("far", { skip: "no Java here" }, () => { it("x", () => {}); });';
    const { text } = await runTally({ "a.test.mjs": `test("good", () => {}); ${suite}` });
    assert.match(text, /skipped +a\.test\.mjs › far: no Java here\n/);
    assert.equal(getLastLine(text), "1 passed, 0 failed, 1 skipped");
  });

  const faults: [what: string, body: string, shown: RegExp][] = [
    ["a skip without a reason", 'test("x", { skip: true }, () => {});', /skipped without a reason/],
    [
      "an error that another one hides",
      'test("x", async () => { await using end = { [Symbol.asyncDispose]() { throw Error("late"); } }; throw Error("first"); });',
      /Error: first[\s\S]*and then: Error: late/,
    ],
    [
      "the errors in an AggregateError",
      'test("x", () => Promise.any([Promise.reject(Error("inner"))]));',
      /caused by: Error: inner/,
    ],
    ["an unfinished test", 'test("x", { todo: true }, () => {});', /unfinished tests are not accepted/],
    ["a file that throws", 'throw new Error("at load");', /did not run to its end[\s\S]*at load/],
    [
      "a rejection that nobody handles",
      'test("x", () => void Promise.reject(new Error("dropped"))); test("y", () => new Promise(setImmediate));',
      /Error: dropped/,
    ],
    ["a file without a test", "", /the file holds no test/],
    [
      "a failing hook of a suite",
      'describe("s", () => { after(() => { throw new Error("hook"); }); it("x", () => {}); });',
      /hook/,
    ],
    [
      "a timer left alive",
      'test("x", () => { setInterval(() => {}, 1000); });',
      /left alive after the last test: Timeout/,
    ],
    [
      "a server left alive",
      'import net from "node:net"; test("x", () => { net.createServer().listen(0); });',
      /left alive.*TCPServerWrap/,
    ],
    [
      "a child left alive",
      `import { spawn } from "node:child_process";
       test("x", () => { spawn(process.execPath, ["--eval", "setTimeout(() => {}, 5000)"], { stdio: "ignore" }); });`,
      /left alive.*ProcessWrap/,
    ],
    ["a file that ends its process", 'test("x", () => {}); test("y", () => process.exit(0));', /FAILED/],
  ];
  for (const [what, body, shown] of faults) {
    it(`is a failure for ${what}`, async () => {
      const { text, ok } = await runTally({ "a.test.mjs": body });
      assert.match(text, shown);
      assert.match(getLastLine(text), /^\d+ passed, [1-9]\d* failed$/);
      assert.equal(ok, false);
    });
  }

  it("reports no leak for handles that the file's own after hook closes", async () => {
    const body =
      'import net from "node:net"; const server = net.createServer().listen(0); const timer = setInterval(() => {}, 1000); ' +
      'after(async () => { clearInterval(timer); await new Promise((closed) => server.close(closed)); }); test("x", () => {});';
    const { text, ok } = await runTally({ "a.test.mjs": body });
    assert.equal(getLastLine(text), "1 passed, 0 failed");
    assert.equal(ok, true);
  });

  it("is a failure when nothing ran", async () => {
    const { text, ok } = await runTally({});
    assert.equal(getLastLine(text), "0 passed, 0 failed");
    assert.equal(ok, false);
  });
});

describe("npm test", () => {
  it("ends with the counts and a failing exit code when no file matches", async () => {
    const args = [join(repositoryRoot, "scripts", "test.ts"), "no-file-has-this-name"];
    await using child = startProcess(process.execPath, args, { cwd: repositoryRoot });
    await child.assertExit(1, timeouts.command);
    assert.equal(getLastLine(child.stdout), "0 passed, 0 failed");
  });
});

/**
 * Runs the files each in a process of its own, then all in one. Both runs must give the same output, apart from
 * timings.
 */
async function runTally(
  files: Readonly<Record<string, string>>,
  options: { readonly forbidSkips?: boolean; readonly notes?: boolean } = {},
): Promise<{ text: string; ok: boolean }> {
  await using dir = await createTemporaryDirectory();
  const paths = writeAll(dir, files);
  const tallyEvents = async (play: (add: (event: TestEvent) => void) => Promise<void>) => {
    let text = "";
    const write = (more: string) => (text += more);
    const tally = new Tally({
      forbidSkips: false,
      notes: false,
      ...options,
      root: dir.path,
      files: paths.length,
      write,
    });
    await play((event) => tally.add(event));
    return { ok: tally.finish(), text };
  };
  if (paths.length === 0) return tallyEvents(async () => {});
  // A test file cannot start a nested test run while this variable is set.
  const context = process.env.NODE_TEST_CONTEXT;
  delete process.env.NODE_TEST_CONTEXT;
  const events = run({ files: paths, cwd: dir.path, concurrency: 1, execArgv });
  const alone = tallyEvents(async (add) => {
    for await (const event of events) add(event);
  });
  const together = tallyEvents((add) =>
    runGroup({ files: paths, cwd: dir.path, timeoutMs: timeouts.command, execArgv }, add),
  );
  if (context !== undefined) process.env.NODE_TEST_CONTEXT = context;
  const { text, ok } = await alone;
  const other = await together;
  assert.deepEqual([other.ok, getLastLine(other.text)], [ok, getLastLine(text)], other.text);
  return { text, ok };
}

function writeAll(dir: TemporaryDirectory, files: Readonly<Record<string, string>>): string[] {
  return Object.entries(files).map(([name, body]) => {
    writeFileSync(dir.join(name), head + body);
    return dir.join(name);
  });
}

function getLastLine(text: string): string {
  return text.trimEnd().split("\n").at(-1) ?? "";
}
