/** Exports a small executable with a small Apache Storm, and imports it again. */

import assert from "node:assert/strict";
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { type BundleContext, exportBundle, importBundle } from "../../../../provision/bundle/index.ts";
import { createRealRuntime, listFiles } from "../../../../src/runtime/index.ts";
import { workerLibrary } from "../../../../src/software/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { createBundleContext } from "./bundle-context.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
const storm = "apache/apache-storm-2.8.3";
const megabyte = 1 << 20;
const jar = Buffer.alloc(2 * megabyte, "jar");
const withFreeBytes = (freeBytes: number) => ({ readDisk: async () => ({ device: 1, freeBytes }) });

async function setUp() {
  const directory = await createTemporaryDirectory();
  const teacher = directory.join("teacher");
  const student = directory.join("student");
  await mkdir(`${teacher}/${storm}/lib`, { recursive: true });
  await writeFile(`${teacher}/${storm}/lib/storm-client.jar`, jar);
  if (workerLibrary !== "lib") await runtime.fs.link("lib", `${teacher}/${storm}/${workerLibrary}`);
  await writeFile(`${teacher}/program`, Buffer.alloc(megabyte));
  await writeFile(`${teacher}/cluster.yaml`, "engine: apache-storm\n");
  const file = directory.join("bundle");
  const options = { file, clusterFile: `${teacher}/cluster.yaml`, getExecutable: async () => `${teacher}/program` };
  return {
    ...{ directory, student, file },
    export: (context?: Partial<BundleContext>, more = {}) =>
      exportBundle(createBundleContext(runtime, teacher, context), { ...options, ...more }),
    import: (context?: Partial<BundleContext>) => importBundle(createBundleContext(runtime, student, context), file),
    [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose](),
  };
}

describe("bundle export and import", () => {
  const executables = { "linux-arm64": "storm-lab", "win32-x64": "storm-lab.exe", "darwin-x64": "storm-lab.tar.gz" };
  for (const [system, executable] of Object.entries(executables))
    it(`carry the executable and each jar once, with progress: ${system}`, async () => {
      await using test = await setUp();
      const progress: string[] = [];
      const onProgress = (done: number, total: number) => progress.push(`${done / megabyte}/${total / megabyte}`);
      const exported = await test.export({ system, onProgress });
      assert.deepEqual(exported, { executable, files: 2, bytes: (await stat(test.file)).size });
      const software = [`${test.student}/${storm}`];
      assert.deepEqual(await test.import({ system, onProgress }), { software, packages: 0, maven: null, jdk: null });
      assert.ok(jar.equals(await readFile(`${software[0]}/${workerLibrary}/storm-client.jar`)));
      assert.deepEqual(await readdir(test.student), ["apache"]);
      const ofExport = Array.from({ length: 12 }, (_, index) => `${(index + 1) / 4}/3`).join(" ");
      assert.equal(progress.join(" "), `${ofExport} 1/3 2/3 3/3`);
    });

  it("install nothing from a changed archive, or on a disk that is too small", async () => {
    await using test = await setUp();
    await test.export();
    await assert.rejects(test.import(withFreeBytes(2e6)), { code: "SL-BUNDLE-SPACE", message: /2 MB/, why: /4 MB/ });
    await writeFile(test.file, (await readFile(test.file)).fill(0, 3 * megabyte, 3 * megabyte + 1));
    await assert.rejects(test.import(), { code: "SL-BUNDLE-DAMAGED" });
    assert.deepEqual(await listFiles(runtime.fs, test.student), []);
  });

  it("do not overwrite an archive", async () => {
    await using test = await setUp();
    await test.export();
    await assert.rejects(test.export(), { code: "SL-BUNDLE-EXISTS" });
  });
});

describe("a failed bundle export", () => {
  const noSpace = { code: "SL-BUNDLE-SPACE" };
  const failures = [
    [
      "the archive fits, but not beside its downloads",
      withFreeBytes(700e6),
      { java: true, getExecutable: assert.fail },
      noSpace,
    ],
    ["the executable does not fit", withFreeBytes(1000), { clusterFile: undefined }, noSpace],
    ["it is interrupted", { signal: AbortSignal.abort() }, {}, { name: "AbortError" }],
  ] as const;
  for (const [cause, context, options, error] of failures)
    it(`leaves no file when ${cause}`, async () => {
      await using test = await setUp();
      await assert.rejects(test.export(context, options), error);
      assert.deepEqual(await readdir(test.directory.path), ["teacher"]);
    });
});
