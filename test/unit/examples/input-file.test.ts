import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { StormLabError } from "storm-lab";
import { inputFile } from "../../../src/examples/word-count/input-file.ts";
import wordCount from "../../../src/examples/word-count/topology.ts";
import { posixOnly } from "../../kit/index.ts";
import { bundledTextUrl } from "../../kit/word-count.ts";

let folder = "";
before(() => {
  folder = mkdtempSync(join(tmpdir(), "storm-lab-input-"));
});
after(() => rmSync(folder, { recursive: true, force: true }));

function catchError(...args: string[]): StormLabError {
  try {
    wordCount(args);
  } catch (error) {
    assert.ok(error instanceof StormLabError, String(error));
    for (const part of [error.message, error.why, error.hint]) assert.match(part, /^[^\n]+$/);
    return error;
  }
  assert.fail(`accepted ${args.join(" ")}`);
}

test("the input file is the bundled text when there are no args", () => {
  assert.equal(inputFile([]), fileURLToPath(bundledTextUrl));
});

test("a relative --input path is resolved against the working folder", () => {
  const path = join(folder, "a.txt");
  writeFileSync(path, "a");
  assert.equal(inputFile(["--input", relative(process.cwd(), path)]), path);
  assert.equal(inputFile([`--input=${path}`]), path);
});

test("a missing input file is refused with SL-FILE-MISSING", () => {
  const path = join(folder, "none.txt");
  const error = catchError("--input", path);
  assert.equal(error.code, "SL-FILE-MISSING");
  assert.equal(error.exitCode, 2);
  assert.equal(error.message, `${path} does not exist`);
  writeFileSync(join(folder, "plain"), "");
  assert.equal(catchError("--input", join(folder, "plain", "below")).code, "SL-FILE-MISSING");
});

test("a directory as input is refused with SL-FILE-DIRECTORY", () => {
  const error = catchError("--input", folder);
  assert.equal(error.code, "SL-FILE-DIRECTORY");
  assert.equal(error.message, `${folder} is a directory`);
});

test("a pipe as input is refused with SL-FILE-PIPE, since several tasks cannot share it", {
  skip: posixOnly("mkfifo"),
}, () => {
  const path = join(folder, "pipe");
  execFileSync("mkfifo", [path]);
  assert.equal(catchError("--input", path).code, "SL-FILE-PIPE");
});

test("an input file without read permission is refused with SL-FILE-UNREADABLE", { skip: posixOnly("modes") }, () => {
  if (process.getuid?.() === 0) return checkAsNobody();
  const path = join(folder, "secret.txt");
  writeFileSync(path, "a");
  chmodSync(path, 0);
  const error = catchError("--input", path);
  assert.equal(error.code, "SL-FILE-UNREADABLE");
  assert.match(error.why, /EACCES/);
});

/** Repeats the check in an unprivileged child process, because root can read every file. */
function checkAsNobody(): void {
  const path = join(folder, "secret-of-root.txt");
  writeFileSync(path, "a");
  chmodSync(path, 0o600);
  chmodSync(folder, 0o755);
  const module = new URL("../../../src/examples/word-count/input-file.ts", import.meta.url).href;
  const script = `
    const { inputFile } = await import(${JSON.stringify(module)});
    process.setgid(65534);
    process.setuid(65534);
    try { inputFile(["--input", ${JSON.stringify(path)}]); } catch (error) {
      process.stdout.write(JSON.stringify([error.code, error.exitCode, error.why]));
    }`;
  const output = execFileSync(process.execPath, ["--input-type=module", "-e", script], { encoding: "utf8" });
  const [code, exitCode, why] = JSON.parse(output) as [string, number, string];
  assert.equal(code, "SL-FILE-UNREADABLE");
  assert.equal(exitCode, 2);
  assert.match(why, /EACCES/);
}

test("unknown or malformed args are refused with SL-TOPOLOGY-ARGUMENT", () => {
  for (const args of [["--inptu", "x"], ["x"], ["--input"], ["--input", ""], ["--input", "a", "b"]]) {
    const error = catchError(...args);
    assert.equal(error.code, "SL-TOPOLOGY-ARGUMENT");
    assert.equal(error.exitCode, 2);
    assert.equal(error.message, `unknown argument: ${args.join(" ")}`);
    assert.equal(error.hint, "the word count only accepts --input FILE");
  }
  assert.equal(catchError("--input", "").why, "the file name is empty");
  assert.equal(catchError("--inptu", "x").why, "Unknown option '--inptu'");
});
