/**
 * Tests Apache's archives in all their forms: with and without checksum files, complete or damaged,
 * from a folder or a server.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFile, cp, mkdir, readdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { getSoftware, resolveSoftware } from "../../../src/software/index.ts";
import { createTemporaryDirectory, type TemporaryDirectory } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const archive = "apache-storm-2.8.3.tar.gz";
const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });

describe("an Apache release archive", { skip: interopSkipped }, () => {
  let directory: TemporaryDirectory;
  /**
   * The folder has the structure of Apache's own server: the project's keys are in the parent folder of its releases.
   */
  let release: string;
  before(async () => {
    directory = await createTemporaryDirectory();
    release = await publish(directory);
  });
  after(() => directory?.[Symbol.asyncDispose]());

  /** Fetches the archive into a new home folder, and lists the resulting files. */
  const get = async (source: string): Promise<string[]> => {
    await using home = await createTemporaryDirectory();
    const software = resolveSoftware(home.path, "apache-storm", source);
    try {
      await getSoftware(runtime, software);
    } catch (error) {
      assert.deepEqual(await readdir(home.join("apache")), [], "nothing is left of it");
      throw error;
    }
    assert.equal(software.home, home.join("apache", "apache-storm-2.8.3"));
    return (await readdir(software.home)).sort();
  };
  /** Returns the same release with one change. */
  const modifyRelease = async (change: (folder: string) => Promise<unknown>): Promise<string> => {
    const folder = join(release, "..", "changed");
    await rm(folder, { recursive: true, force: true });
    await cp(release, folder, { recursive: true });
    await change(folder);
    return join(folder, archive);
  };
  const assertRejected = (source: string, why: RegExp, code = "SL-APACHE-ARCHIVE") =>
    assert.rejects(get(source), (error: Error & { code?: string; why?: string }) => {
      assert.equal(error.code, code);
      assert.match(error.why ?? "", why);
      return true;
    });
  const all = ["bin", "lib", "lib-worker"];

  it("is checked by its checksum and its signature, and unpacked", async () => {
    assert.deepEqual(await get(join(release, archive)), all);
  });

  it("is accepted with a checksum in gpg's format, or without a checksum file", async () => {
    const source = await modifyRelease(async (folder) => {
      const text = execFileSync("gpg", ["--homedir", directory.path, "--print-md", "SHA512", archive], { cwd: folder });
      assert.match(text.toString(), /^apache-storm.*: [0-9A-F]{4,8} /);
      await writeFile(join(folder, `${archive}.sha512`), text);
    });
    assert.deepEqual(await get(source), all);
    assert.deepEqual(await get(await modifyRelease((folder) => rm(join(folder, `${archive}.sha512`)))), all);
  });

  it("is refused when its checksum or its signature does not match", async () => {
    await assertRejected(
      await modifyRelease((folder) => appendFile(join(folder, archive), "x")),
      /checksum does not match/,
    );
    const removeChecksum = async (folder: string) => {
      await rm(join(folder, `${archive}.sha512`));
      await appendFile(join(folder, archive), "x");
    };
    await assertRejected(await modifyRelease(removeChecksum), /no key in KEYS/);
    await assertRejected(await modifyRelease((folder) => writeFile(join(folder, "KEYS"), "")), /no key in KEYS/);
  });

  it("is refused when it is truncated, missing, or not a Storm release", async () => {
    const removeSignatures = async (folder: string) => {
      for (const end of ["sha512", "asc"]) await rm(join(folder, `${archive}.${end}`));
    };
    const truncateArchive = async (folder: string) => {
      await removeSignatures(folder);
      await truncate(join(folder, archive), (await readFile(join(folder, archive))).length - 100);
    };
    await assertRejected(await modifyRelease(truncateArchive), /^tar failed: /);
    const replaceArchive = async (folder: string) => {
      await removeSignatures(folder);
      execFileSync("tar", ["-czf", archive, "-C", join(release, ".."), "KEYS"], { cwd: folder });
    };
    await assertRejected(await modifyRelease(replaceArchive), /does not contain a lib folder/);
    await assertRejected(join(release, "none.tar.gz"), /does not exist/);
  });

  it("is downloaded from a server, which must have its checksum file too", async () => {
    const server = createServer((request, answer) => {
      readFile(join(release, "..", request.url ?? "")).then(
        (bytes) => answer.end(bytes),
        () => answer.writeHead(404).end(),
      );
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    try {
      assert.deepEqual(await get(`${baseUrl}/apache-storm-2.8.3/${archive}`), all);
      await assertRejected(`${baseUrl}/apache-storm-2.8.4/${archive}`, /does not exist/);
      await modifyRelease((folder) => rm(join(folder, `${archive}.sha512`)));
      await assertRejected(`${baseUrl}/changed/${archive}`, /\.sha512 checksum file is missing/);
    } finally {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    }
    await assertRejected(`${baseUrl}/apache-storm-2.8.3/${archive}`, /^curl: /, "SL-DOWNLOAD");
  });
});

/** Publishes a release like Apache, signed by a new key. Returns its folder. */
async function publish({ join: at }: TemporaryDirectory): Promise<string> {
  const release = at("dist", "apache-storm-2.8.3");
  const keys = at("keys");
  const content = at("content", "apache-storm-2.8.3");
  for (const folder of ["bin", "lib", "lib-worker"]) await mkdir(join(content, folder), { recursive: true });
  await writeFile(join(content, "lib", "storm-server.jar"), "a jar");
  await mkdir(release, { recursive: true });
  await mkdir(keys, { mode: 0o700 });
  const file = join(release, archive);
  execFileSync("tar", ["-czf", file, "-C", at("content"), "apache-storm-2.8.3"]);
  const sum = execFileSync("sha512sum", [archive], { cwd: release });
  await writeFile(`${file}.sha512`, sum);
  const runGpg = (...args: string[]) =>
    execFileSync("gpg", ["--batch", "--homedir", keys, "--passphrase", "", ...args], {
      stdio: ["ignore", "pipe", "pipe"],
    });
  runGpg("--quick-generate-key", "Release Manager <release@example.org>", "ed25519", "sign");
  runGpg("--armor", "--output", `${file}.asc`, "--detach-sign", file);
  await writeFile(at("dist", "KEYS"), runGpg("--armor", "--export"));
  execFileSync("gpgconf", ["--homedir", keys, "--kill", "all"]);
  return release;
}
