/** Reads conda's settings, and installs small made-up packages. test/interop has the real ones. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { describe, it } from "node:test";
import { zstdCompressSync } from "node:zlib";
import { type TarEntry, toTarContent, writeTar } from "../../../src/platform/base/tar.ts";
import { encodeZip, packFile } from "../../../src/platform/base/zip-archive.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { readChannelSettings } from "../../../src/software/conda/channel-settings.ts";
import { findJdkSet, installPackageSet, type PackageSet, packPackageSet } from "../../../src/software/conda/index.ts";
import { createTemporaryDirectory, posixOnly } from "../../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] } });

describe("the address of conda-forge", () => {
  async function read(condarc: string, variables = {}) {
    await using home = await createTemporaryDirectory();
    await writeFile(home.join(".condarc"), condarc);
    const environment = { HOME: home.path, ...variables };
    return await readChannelSettings({ ...runtime, processes: { ...runtime.processes, environment } });
  }

  for (const condarc of [
    "channels: [defaults]\ncustom_channels:\n  conda-forge: http://m.invalid/cloud",
    "channels:\n  - http://m.invalid/pkgs/main/\n  - http://m.invalid/cloud/conda-forge/",
    "channel_alias: http://m.invalid/cloud/",
  ])
    it(`comes from ${JSON.stringify(condarc)}`, async () => {
      assert.deepEqual(await read(condarc), { url: "http://m.invalid/cloud/conda-forge", proxy: null });
    });

  it("comes first from the environment variable, with the proxy for its protocol", async () => {
    const condarc = "channel_alias: http://a.invalid\nproxy_servers: { http: one, https: two }";
    const { url, proxy } = await read(condarc, { STORM_LAB_CONDA_MIRROR: "https://b.invalid/c/" });
    assert.deepEqual([url, proxy?.address], ["https://b.invalid/c", "two"]);
  });

  it("is the library's default if no mirror is configured", async () => {
    assert.match((await read("channels: [conda-forge]")).url, /^https:\/\/[\w./]+\/conda-forge$/);
  });

  it("is not guessed from a broken file, whose lines the error does not quote", async () => {
    await assert.rejects(read("a: b: secret"), { code: "SL-CONDARC", why: /^[^\n]*line 1, column \d+$/ });
  });
});

describe("a set of packages", { skip: posixOnly("sh and links") }, () => {
  const file = (path: string, text = ""): TarEntry => ({
    path: `lib/jvm/${path}`,
    mode: 0o755,
    content: toTarContent(text),
  });
  const working = "#!/bin/sh\necho 17";
  const link = (path: string, to: string): TarEntry => ({ ...file(path), content: { kind: "link", to } });

  async function writeSet(home: string, entries: readonly TarEntry[]): Promise<PackageSet> {
    const bytes = encodeZip(new Map([["pkg-a.tar.zst", packFile(zstdCompressSync(await buffer(writeTar(entries))))]]));
    await mkdir(`${home}/downloads`, { recursive: true });
    await writeFile(`${home}/downloads/a.conda`, bytes);
    const packages = [{ file: "a.conda", bytes: bytes.length, sha256: hash("sha256", bytes) }];
    return { ...findJdkSet(17, "linux-x64"), packages } as PackageSet;
  }

  const install = async (home: string, entries: readonly TarEntry[]) =>
    installPackageSet(runtime, home, await writeSet(home, entries), `${home}/to/jdk`);

  it("is installed from its packed form alone, with a file of several chunks", async () => {
    await using home = await createTemporaryDirectory();
    const large = "0123456".repeat(400_000);
    const set = await writeSet(home.path, [file("large", large), file("real", working), link("bin/java", "../real")]);
    await packPackageSet(runtime, home.path, set);
    await rm(home.join("downloads/a.conda"));
    await installPackageSet(runtime, home.path, set, home.join("jdk"));
    assert.ok((await readFile(home.join("jdk/large"), "utf8")) === large);
  });

  it("is installed with its links and modes, and without unneeded files", async () => {
    await using home = await createTemporaryDirectory();
    await mkdir(home.join("to/.jdk.part-99999999"), { recursive: true });
    await install(home.path, [link("bin/java", "../real"), file("real", working), file("jmods/a")]);
    assert.deepEqual((await readdir(home.join("to"), { recursive: true })).sort(), [
      "jdk",
      "jdk/.installed-by-storm-lab",
      "jdk/bin",
      "jdk/bin/java",
      "jdk/real",
    ]);
    assert.equal(await readFile(home.join("to/jdk/bin/java"), "utf8"), working);
  });

  it("replaces a broken installation of its own, but no folder of the user's", async () => {
    await using home = await createTemporaryDirectory();
    const java = home.join("to/jdk/bin/java");
    const reinstall = () => install(home.path, [file("bin/java", working)]);
    await reinstall();
    await writeFile(java, "");
    await reinstall();
    assert.equal(await readFile(java, "utf8"), working);
    await writeFile(java, "mine");
    await rm(home.join("to/jdk/.installed-by-storm-lab"));
    await assert.rejects(reinstall(), { code: "SL-PACKAGE-INSTALL" });
    assert.equal(await readFile(java, "utf8"), "mine");
  });

  for (const [title, entries, why] of [
    ["its program does not run", [file("bin/java", "#!/bin/sh\necho too old; exit 1")], /^too old$/],
    ["a path leaves the folder", [file("../note")], /outside/],
    ["a link points out of the folder", [link("up", "../note")], /outside/],
    ["a file is below a link", [file("a/one"), link("b", "a"), file("b/two")], /outside/],
  ] as const)
    it(`leaves nothing if ${title}`, async () => {
      await using home = await createTemporaryDirectory();
      await assert.rejects(install(home.path, entries), { code: "SL-PACKAGE-INSTALL", why });
      assert.deepEqual(await readdir(home.join("to")), []);
    });
});
