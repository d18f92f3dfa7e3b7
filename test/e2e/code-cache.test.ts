/**
 * Checks that the code cache of dist/ is used, and a command works without it. Each test has its own copy of the
 * program.
 */
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { basename, join } from "../../src/platform/base/paths.ts";
import { createTemporaryDirectory, repositoryRoot, startProcess, timeouts, waitForOutput } from "../kit/index.ts";

async function copyProgram() {
  const directory = await createTemporaryDirectory();
  const chunks = readFileSync(join(repositoryRoot, "dist", ".chunks"), "utf8").split("\n");
  for (const name of ["cli.js", "loader.js", ...chunks.filter((chunk) => !chunk.endsWith(".map"))])
    cpSync(join(repositoryRoot, "dist", name), directory.join("dist", name));
  for (const name of ["bin", "package.json"])
    cpSync(join(repositoryRoot, name), directory.join(name), { recursive: true });
  const folder = directory.join("dist", "code-cache");
  return {
    folder,
    file: join(folder, `clusters-${process.version}-${process.arch}`),
    /** Runs `storm-lab clusters` with these Node flags. Like most commands, it opens a Runtime. */
    run: (...flags: string[]) => {
      const args = [...flags, directory.join("bin", "storm-lab.mjs"), "clusters", "-o", "json"];
      const env = { STORM_LAB_HOME: directory.join("home") };
      return waitForOutput(startProcess(process.execPath, args, { env }), timeouts.process);
    },
    [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose](),
  };
}

/** Returns the inode number, which changes on each write because the file is replaced by a rename. */
const readFileId = (file: string) => statSync(file, { bigint: true }).ino;

describe("the code cache", () => {
  it("is written by the first run, and V8 accepts all of it in the second", async () => {
    await using program = await copyProgram();
    const first = await program.run();
    assert.deepEqual(readdirSync(program.folder), [basename(program.file)]);
    const id = readFileId(program.file);
    assert.equal(await program.run(), first);
    assert.equal(await program.run("--max-semi-space-size=1", "--v8-pool-size=1"), first, "with a daemon's flags");
    assert.equal(readFileId(program.file), id);
  });

  it("is rewritten if V8 rejects it, or if it is truncated", async () => {
    await using program = await copyProgram();
    const first = await program.run();
    const id = readFileId(program.file);
    assert.equal(await program.run("--expose-gc"), first);
    assert.notEqual(readFileId(program.file), id);
    truncateSync(program.file, 1000);
    assert.equal(await program.run(), first);
    assert.ok(statSync(program.file).size > 1000);
  });

  it("is skipped if it cannot be written", async () => {
    await using program = await copyProgram();
    writeFileSync(program.folder, "no folder");
    assert.deepEqual(JSON.parse(await program.run()), []);
  });
});
