/** Downloads and unpacks small archives that have the layouts of Temurin's. */
import assert from "node:assert/strict";
import { appendFile, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { exportBundle, importBundle } from "../../provision/bundle/index.ts";
import { encodeTarEntry, tarEnd } from "../../src/platform/base/tar.ts";
import { zip } from "../../src/platform/base/zip.ts";
import type { Runtime, SpawnOptions } from "../../src/runtime/index.ts";
import { buildJavaProbeScript, downloadJdk, installJdk } from "../../src/software/index.ts";
import { serveAdoptium } from "../kit/adoptium.ts";
import { createTemporaryDirectory, onlyWithProgram, posixOnly } from "../kit/index.ts";
import { createBundleContext } from "../unit/provision/bundle/bundle-context.ts";
import { runtime as realRuntime } from "./zookeeper-process.ts";

const forLinux = "OpenJDK17U-jdk_x64_linux_hotspot_17.0.6_10.tar.gz";
const java = Buffer.from("#!/bin/sh\n");
const pack = (path: string, bytes = java) =>
  gzipSync(Buffer.concat([encodeTarEntry({ path: `jdk-17.0.6+10/${path}`, isExecutable: true, bytes }), tarEnd]));
const archives = {
  [forLinux]: pack("bin/java"),
  "OpenJDK17U-jdk_aarch64_linux_hotspot_17.0.6_10.tar.gz": pack("bin/java", Buffer.from("#!/bin/sh\nexit 1\n")),
  "OpenJDK17U-jdk_aarch64_mac_hotspot_17.0.6_10.tar.gz": pack("Contents/Home/bin/java"),
  "OpenJDK17U-jdk_x64_windows_hotspot_17.0.6_10.zip": zip(
    new Map([
      ["jdk-17.0.6+10/", Buffer.alloc(0)],
      ["jdk-17.0.6+10/bin/java.exe", java],
    ]),
  ),
};

/** Creates a test machine. `mirror` is a path on the test server. */
async function createMachine(mirror?: string) {
  const stack = new AsyncDisposableStack();
  const home = stack.use(await createTemporaryDirectory());
  for (const name of ["served", "got"]) await mkdir(home.join(name));
  for (const [name, bytes] of Object.entries(archives)) await writeFile(home.join("served", name), bytes);
  const { url, paths } = stack.use(await serveAdoptium(home.join("served")));
  const mirrorUrl = mirror === undefined ? "" : `${url.replace("//", "//user:secret@")}${mirror}`;
  const environment = { HOME: home.path, STORM_LAB_JDK_API: url, STORM_LAB_JDK_MIRROR: mirrorUrl };
  const runtime: Runtime = { ...realRuntime, processes: { ...realRuntime.processes, environment } };
  const download = (system: string, signal = new AbortController().signal, onProgress = () => {}) =>
    downloadJdk(runtime, { version: 17, system, folder: home.join("got"), signal, onProgress });
  const install = async (system: string) => installJdk(runtime, await download(system));
  return { runtime, home, paths, download, install, [Symbol.asyncDispose]: () => stack.disposeAsync() };
}

describe("the download of a JDK", { skip: posixOnly("sh and tar") || onlyWithProgram("curl") }, () => {
  for (const [system, folder, program] of [
    ["linux-x64", "x64/linux", "bin/java"],
    ["darwin-arm64", "aarch64/mac", "Contents/Home/bin/java"],
    ["win32-x64", "x64/windows", "bin/java.exe"],
  ] as const)
    it(`installs the JDK for ${system} from a mirror, and never overwrites it`, async () => {
      await using machine = await createMachine("/Adoptium/");
      assert.deepEqual(await readFile(`${await machine.install(system)}/${program}`), java);
      assert.match(machine.paths[1] ?? "", new RegExp(`^/Adoptium/17/jdk/${folder}/OpenJDK17U`));
      await assert.rejects(machine.install(system), { code: "SL-PACKAGE-INSTALL" });
      assert.deepEqual(await readdir(machine.home.join(".jdks")), ["temurin-17.0.6"]);
    });

  it("uses the vendor's URL if there is no mirror, and downloads only once", async () => {
    await using machine = await createMachine();
    await machine.download("linux-x64");
    await machine.download("linux-x64");
    assert.deepEqual(
      machine.paths.filter((path) => !path.startsWith("/v3/")),
      [`/releases/${forLinux}`],
    );
  });

  it("goes into a bundle for a system without a pinned JDK, whose import installs it offline", async () => {
    await using teacher = await createMachine("/Adoptium");
    await using student = await createMachine();
    const { processes } = student.runtime;
    const singleFile = teacher.home.join("storm-lab");
    await writeFile(singleFile, "program");
    const mac = { system: "darwin-arm64" };
    const file = teacher.home.join("lab.tar");
    const exporter = createBundleContext(teacher.runtime, teacher.home.path, mac);
    await exportBundle(exporter, { file, jdk: true, getExecutable: async () => singleFile });
    // Hide this machine's own Java.
    const spawn = (options: SpawnOptions) =>
      options.args.some((arg) => arg.endsWith(buildJavaProbeScript([])))
        ? Promise.reject(new Error("no Java"))
        : processes.spawn(options);
    const runtime: Runtime = { ...student.runtime, processes: { ...processes, spawn } };
    const importer = createBundleContext(runtime, student.home.path, mac);
    const { packages, jdk } = await importBundle(importer, file);
    assert.equal(packages, 2, "one archive for macOS, and one for its Linux nodes");
    assert.equal(jdk, student.home.join(".jdks/temurin-17.0.6"));
    assert.deepEqual(await readFile(`${jdk}/Contents/Home/bin/java`), java);
    assert.deepEqual(student.paths, []);
  });

  it("discards a file with the wrong checksum", async () => {
    await using machine = await createMachine("/Adoptium");
    await appendFile(machine.home.join("served", forLinux), "\0");
    await assert.rejects(machine.download("linux-x64"), { code: "SL-DOWNLOAD", why: /checksum/ });
    assert.deepEqual(await readdir(machine.home.join("got")), []);
  });

  it("reports a mirror that lacks the file (hiding its password), and a system that has no JDK", async () => {
    await using machine = await createMachine("/other");
    await assert.rejects(machine.download("linux-x64"), { message: /^http:\/\/127\S+\/other\/17/, why: /404/ });
    await assert.rejects(machine.download("sunos-x64"), { why: /JDK 17 .*sunos-x64/ });
  });

  it("leaves nothing after an interruption, or if the Java does not run", async () => {
    await using machine = await createMachine();
    const stop = new AbortController();
    await assert.rejects(
      machine.download("linux-x64", stop.signal, () => stop.abort()),
      { name: "AbortError" },
    );
    assert.deepEqual(await readdir(machine.home.join("got")), []);
    await assert.rejects(machine.install("linux-arm64"), { code: "SL-PACKAGE-INSTALL" });
    assert.deepEqual(await readdir(machine.home.join(".jdks")), []);
  });
});
