/** Imports a small bundle for a whole class, and links it into a student's home. */

import assert from "node:assert/strict";
import { chmod, chown, lstat, mkdir, readdir, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { exportBundle, importSharedBundle } from "../../../../provision/bundle/index.ts";
import { createRealRuntime, systemFeatures } from "../../../../src/runtime/index.ts";
import { packSoftware, runTool } from "../../../../src/software/index.ts";
import { linkSharedInstall } from "../../../../src/software/shared-install/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { createBundleContext } from "./bundle-context.ts";

const real = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
const ownId = process.geteuid?.() ?? 0;
/** The import prepares Java only for the default version, which would need real jars. */
const storm = "apache/apache-storm-2.7.0";
const pom = "org/example/a/1/a-1.pom";

async function setUp() {
  const directory = await createTemporaryDirectory();
  await chmod(directory.path, 0o755);
  const root = await realpath(directory.path);
  const shared = `${root}/shared`;
  const labHome = `${root}/student/.storm-lab`;
  const environment = { ...real.processes.environment, HOME: `${root}/student` };
  const runtime = { ...real, processes: Object.create(real.processes, { environment: { value: environment } }) };
  await mkdir(`${root}/teacher/${storm}/lib`, { recursive: true });
  await writeFile(`${root}/teacher/${storm}/lib/storm-client.jar`, "jar");
  await writeFile(`${root}/teacher/cluster.yaml`, 'engine: apache-storm\napache: {storm: "2.7.0"}\n');
  const file = `${root}/bundle`;
  const clusterFile = `${root}/teacher/cluster.yaml`;
  const context = createBundleContext(real, `${root}/teacher`, { system: "darwin-x64" });
  await exportBundle(context, { file, clusterFile, getExecutable: async () => clusterFile });
  return {
    ...{ root, shared, labHome, repository: `${root}/student/.m2/repository` },
    install: (folder = shared) => importSharedBundle(context, file, folder, ownId),
    link: (candidates = [shared]) => linkSharedInstall(runtime, { labHome, candidates, owners: [ownId] }),
    [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose](),
  };
}

/** Installs the bundle with one file for Maven, and links it. */
async function setUpLinked() {
  const test = await setUp();
  await test.install();
  await mkdir(`${test.shared}/maven/org/example/a/1`, { recursive: true });
  await writeFile(`${test.shared}/maven/${pom}`, "pom");
  await test.install();
  assert.equal(await test.link(), null);
  return test;
}

describe("a shared installation", { skip: !systemFeatures.hasPosixTools && "it needs POSIX file modes" }, () => {
  it("is linked, not copied, into folders that the student can still write to", async () => {
    await using test = await setUpLinked();
    assert.equal(await realpath(`${test.labHome}/${storm}/lib`), `${test.shared}/${storm}/lib`);
    assert.equal(await realpath(`${test.repository}/${pom}`), `${test.shared}/maven/${pom}`);
    assert.ok((await lstat(`${test.labHome}/${storm}`)).isDirectory());
    await rm(`${test.labHome}/apache`, { recursive: true });
    await test.link([]);
    assert.equal(await readFile(`${test.labHome}/${storm}/lib-worker/storm-client.jar`, "utf8"), "jar");
  });

  it("is packed for hosts with its jars, not with the links", async () => {
    await using test = await setUpLinked();
    await packSoftware(real, `${test.labHome}/${storm}`, `${test.root}/storm.tar`);
    assert.match((await runTool(real, "tar", ["-tf", `${test.root}/storm.tar`]))?.output ?? "", /^lib\/storm-client/m);
  });

  it("never replaces or removes the student's own files", async () => {
    await using test = await setUp();
    await test.install();
    await mkdir(`${test.labHome}/${storm}/lib`, { recursive: true });
    await writeFile(`${test.labHome}/${storm}/lib/own.jar`, "own");
    await test.link();
    await rm(test.shared, { recursive: true });
    await test.link();
    assert.deepEqual(await readdir(`${test.labHome}/${storm}`), ["lib"]);
    assert.deepEqual(await readdir(`${test.labHome}/${storm}/lib`), ["own.jar"]);
  });

  const changes = {
    "its parent is writable by everyone": (path: string) => chmod(path, 0o777),
    "its jars are writable by a group": (path: string) => chmod(path, 0o775),
    "its jars belong to another account": (path: string) => chown(path, 4711, 4711),
  };
  for (const [cause, change] of Object.entries(changes))
    it(`is unlinked when ${cause}`, {
      skip: cause.endsWith("account") && ownId !== 0 && "changing a file's owner needs root",
    }, async () => {
      await using test = await setUpLinked();
      const path = cause.includes("parent") ? test.root : `${test.shared}/${storm}/lib`;
      await change(path);
      assert.deepEqual(await test.link(), { folder: test.shared, path });
      assert.deepEqual([await readdir(test.labHome), await readdir(`${test.labHome}/apache`)], [["apache"], []]);
      await assert.rejects(lstat(`${test.repository}/${pom}`), { code: "ENOENT" });
    });

  it("is not created in a folder that has other files, that others can write to, or that they cannot reach", async () => {
    await using test = await setUp();
    await assert.rejects(test.install(`${test.root}/teacher`), { code: "SL-BUNDLE-SHARED", why: /other files/ });
    await chmod(test.root, 0o777);
    await assert.rejects(test.install(), { code: "SL-BUNDLE-SHARED", why: /can modify/ });
    await chmod(test.root, 0o700);
    await assert.rejects(test.install(), { code: "SL-BUNDLE-SHARED", why: /cannot access/ });
    assert.deepEqual(await readdir(test.root), ["bundle", "teacher"]);
  });
});
