/**
 * Exports a small installation and imports it again. No process is started: Maven and the other tools count as missing.
 */

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { exportBundle, type Installation, importBundle } from "../../../../provision/bundle/index.ts";
import type { ProvisionContext } from "../../../../provision/index.ts";
import { isWindows } from "../../../../src/platform/base/index.ts";
import { dirname } from "../../../../src/platform/base/paths.ts";
import { createRealRuntime, listFiles, realFileSystem, SeededRandom } from "../../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const installed: Readonly<Record<string, string>> = {
  "package.json": JSON.stringify({ dependencies: { a: "1" }, optionalDependencies: { absent: "1" } }),
  "bin/storm-lab.mjs": "launcher",
  "dist/cli.js": "program",
  "dist/chunk-NEW.js": "a chunk of the last build",
  "dist/.chunks": "chunk-NEW.js",
  "labs/projects/java/pom.xml": "<project/>",
  "labs/02-guided/solution/topology.ts": "shown by lab solution",
  "labs/projects/lab/lab.yaml": "a template",
  "labs/projects/lab/solution/topology.ts": "part of the template",
  "labs/graded/lab.yaml": "a graded lab",
  "labs/graded/inputs/day.txt": "a visible input",
  "labs/graded/expected/day.txt.json": "its result",
  "labs/graded/java/starter/Main.java": "a starter",
  "node_modules/a/package.json": JSON.stringify({ dependencies: { b: "1" } }),
  "node_modules/a/node_modules/b/package.json": "{}",
};
const notBundled = [
  "test/a.test.ts",
  "labs/graded/solution/topology.ts",
  "labs/graded/solution-old/topology.ts",
  "labs/graded/java/solution/Main.java",
  "labs/graded/java/mistakes.yaml",
  "labs/graded/hidden/night.txt",
  "labs/graded/expected/night.txt.json",
  "dist/chunk-OLD.js",
  "dist/code-cache/status-v24.21.0-x64",
  "node_modules/unused/package.json",
  "node_modules/a/node_modules/c/package.json",
];

async function setUp(missing: string | null = null) {
  const directory = await createTemporaryDirectory();
  const files = [...Object.entries(installed), ...notBundled.map((path) => [path, "{}"] as const)];
  for (const [path, text] of files.filter(([path]) => path !== missing)) {
    await mkdir(dirname(directory.join("package", path)), { recursive: true });
    await writeFile(directory.join("package", path), text, { mode: path.startsWith("bin/") ? 0o755 : 0o644 });
  }
  const processes = { pid: 1, spawn: () => Promise.reject(new Error("no such program")) };
  const fs = { ...realFileSystem, temporaryDirectory: directory.path };
  const context = {
    runtime: { fs, processes, random: new SeededRandom(1) },
    home: directory.join("home"),
  } as unknown as ProvisionContext;
  const installation: Installation = {
    packageFolder: directory.join("package"),
    system: "linux-x64",
    singleFile: null,
    fs,
  };
  const options = { file: directory.join("lab.tar.gz"), signal: new AbortController().signal };
  return { directory, context, installation, options, [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose]() };
}

describe("bundle export and import", () => {
  it("carry the program and the packages that it needs, and keep executables executable", async () => {
    await using test = await setUp();
    const { directory, context, installation, options } = test;
    const exported = await exportBundle(context, installation, options);
    assert.equal(exported.files, Object.keys(installed).length);
    assert.equal(exported.bytes, (await stat(options.file)).size);
    const folder = directory.join("unpacked");
    await mkdir(folder);
    const imported = await importBundle(context, installation, { file: options.file, folder });
    assert.deepEqual(imported, {
      folder,
      files: exported.files + 2,
      software: [],
      packages: 0,
      maven: null,
      jdk: null,
    });
    const expected = [...Object.keys(installed), "SHA256SUMS", "storm-lab"];
    assert.deepEqual((await listFiles(realFileSystem, folder)).sort(), expected.sort());
    for (const [path, text] of Object.entries(installed)) {
      assert.equal(await readFile(`${folder}/${path}`, "utf8"), text);
      assert.equal(((await stat(`${folder}/${path}`)).mode & 0o100) !== 0, !isWindows && path.startsWith("bin/"), path);
    }
  });

  it("omit Node if npm has no build for the system, so that the start script uses the machine's own Node", async () => {
    await using test = await setUp();
    const exported = await exportBundle(test.context, { ...test.installation, system: "linux-riscv64" }, test.options);
    assert.equal(exported.files, Object.keys(installed).length);
  });

  it("carry the same files in a zip for Windows, with a start script for cmd, and refuse a truncated zip", async () => {
    await using test = await setUp();
    const { directory, context } = test;
    const installation = { ...test.installation, system: "win32-x64" };
    const file = directory.join("lab.zip");
    const folder = directory.join("unpacked");
    await exportBundle(context, installation, { ...test.options, file });
    await importBundle(context, installation, { file, folder });
    const expected = [...Object.keys(installed), "SHA256SUMS", "storm-lab.cmd"];
    assert.deepEqual((await listFiles(realFileSystem, folder)).sort(), expected.sort());
    for (const [path, text] of Object.entries(installed))
      assert.equal(await readFile(`${folder}/${path}`, "utf8"), text);
    await writeFile(file, (await readFile(file)).subarray(0, -30));
    const again = importBundle(context, installation, { file, folder: directory.join("again") });
    await assert.rejects(again, { code: "SL-BUNDLE-DAMAGED" });
  });

  it("carry the single executable under the name storm-lab, and can import without a target folder", async () => {
    await using test = await setUp();
    const { directory, context, options } = test;
    const installation = { ...test.installation, singleFile: directory.join("package/bin/storm-lab.mjs") };
    const clusterFile = directory.join("cluster.yaml");
    await writeFile(clusterFile, "name: small\n");
    const forWindows = { ...options, java: true, system: "win32-x64" };
    await assert.rejects(exportBundle(context, installation, forWindows), { code: "SL-BUNDLE-INCOMPLETE" });
    const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
    await exportBundle({ ...context, runtime }, installation, { ...options, clusterFile });
    assert.equal((await importBundle(context, installation, { ...options, folder: null })).files, 0);
    await importBundle(context, installation, { ...options, folder: directory.join("new") });
    assert.equal(await readFile(directory.join("new/storm-lab"), "utf8"), "launcher");
  });

  it("leave no file when the end of the archive is missing", async () => {
    await using test = await setUp();
    const { directory, context, installation, options } = test;
    await writeFile(directory.join("package/README.md"), randomBytes(3 << 20));
    await exportBundle(context, installation, options);
    await writeFile(options.file, (await readFile(options.file)).subarray(0, -30));
    const importing = importBundle(context, installation, { ...options, folder: directory.join("new") });
    await assert.rejects(importing, { code: "SL-BUNDLE-DAMAGED" });
    assert.deepEqual((await readdir(directory.path)).sort(), ["lab.tar.gz", "package"]);
  });

  it("overwrite neither an archive nor a folder with files", async () => {
    await using test = await setUp();
    const { context, installation, options } = test;
    await exportBundle(context, installation, options);
    await assert.rejects(exportBundle(context, installation, options), { code: "SL-BUNDLE-EXISTS" });
    const occupied = { file: options.file, folder: installation.packageFolder };
    await assert.rejects(importBundle(context, installation, occupied), { code: "SL-BUNDLE-EXISTS" });
  });
});

describe("a failed bundle export", () => {
  const failures = [
    ["the program is not built", "dist/cli.js", {}, "SL-BUNDLE-INCOMPLETE"],
    ["a package is missing", "node_modules/a/node_modules/b/package.json", {}, "SL-BUNDLE-INCOMPLETE"],
    ["npm is missing for another system's Node", null, { system: "darwin-arm64" }, "SL-BUNDLE-INCOMPLETE"],
    ["it is interrupted", null, { signal: AbortSignal.abort() }, "ABORT_ERR"],
  ] as const;
  for (const [cause, missing, more, code] of failures)
    it(`throws ${code} and leaves no file when ${cause}`, async () => {
      await using test = await setUp(missing);
      await assert.rejects(exportBundle(test.context, test.installation, { ...test.options, ...more }), { code });
      assert.deepEqual(await readdir(test.directory.path), ["package"]);
    });
});
