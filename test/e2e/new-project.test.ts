/** Tests the project of `storm-lab new typescript` with the real compiler and the real npm. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { isWindows, must } from "../../src/platform/base/index.ts";
import { delimiter, dirname, join } from "../../src/platform/base/paths.ts";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { runLocalJson } from "./local-runs.ts";

/** An unused `@ts-expect-error` is an error, so this file fails if the types are missing or are `any`. */
const typedFile = `import { readFileSync } from "node:fs";
import { TopologyBuilder } from "storm-lab";
import { TridentTopology } from "storm-lab/trident";
// @ts-expect-error
new TopologyBuilder().setBolt(1);
// @ts-expect-error
new TridentTopology().newStream(1);
// @ts-expect-error
readFileSync();
// @ts-expect-error
(await fetch("/")).status.length;
`;

describe("a new TypeScript project", () => {
  let folder: TemporaryDirectory;
  let cwd: string;
  const npm = must(
    process.env.PATH?.split(delimiter)
      .map((each) => join(each, isWindows ? "node_modules/npm/bin/npm-cli.js" : "npm"))
      .find(existsSync),
    "npm",
  );
  // This user has no command storm-lab, and no registry.
  const env = {
    PATH: [dirname(process.execPath), "/usr/bin", "/bin"].join(delimiter),
    npm_config_registry: "http://127.0.0.1:1",
    npm_config_offline: "true",
    NODE_TEST_CONTEXT: undefined,
  };
  const run = (program: string, ...args: string[]) =>
    waitForOutput(startProcess(program, args, { cwd, env }), timeouts.command);
  const runNpm = (...args: string[]) => (isWindows ? run(process.execPath, npm, ...args) : run(npm, ...args));

  before(async () => {
    folder = await createTemporaryDirectory();
    cwd = folder.join("top.urls");
    const args = ["new", "typescript", "top.urls", "--lang", "zh"];
    await waitForOutput(startStormLab(args, { cwd: folder.path, env }), timeouts.process);
    await mkdir(folder.join("other"));
    await writeFile(folder.join("other/package.json"), '{ "name": "other", "version": "1.0.0" }');
    await runNpm("install", "--no-audit", "--install-links", "../other");
  });
  after(() => folder?.[Symbol.asyncDispose]());

  it("has no type errors, even after npm has installed a package", async () => {
    await writeFile(join(cwd, "typed.ts"), typedFile);
    assert.equal(await run(process.execPath, join(repositoryRoot, "node_modules/typescript-7/bin/tsc"), "-p", "."), "");
    assert.doesNotMatch(await readFile(join(cwd, "package-lock.json"), "utf8"), /storm-lab/);
  });

  it("passes npm test", async () => {
    assert.match(await runNpm("test"), /^. pass 1$/m);
  });

  it("names its topology after the project, and publishes the counts", async () => {
    const { result } = await runLocalJson([join(cwd, "topology.ts")]);
    assert.match(
      await waitForOutput(startStormLab(["local", "topology.ts"], { cwd }), timeouts.process),
      textPattern(commandTexts.runsHere, { name: "top-urls" }),
    );
    assert.equal(result.counts.the, 4);
  });

  it("has one README, in the user's language", async () => {
    assert.match(await readFile(join(cwd, "README.md"), "utf8"), /词频统计.*storm-lab results top-urls/s);
    await assert.rejects(readFile(join(cwd, "README.zh.md")), { code: "ENOENT" });
  });
});
