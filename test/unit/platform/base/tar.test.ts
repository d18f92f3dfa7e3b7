/** Compares our archives with those of real programs. Verified with GNU tar 1.34. */
import assert from "node:assert/strict";
import { chmod, mkdir, readFile, readlink, stat, symlink, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { gunzipSync } from "node:zlib";
import { dirname } from "../../../../src/platform/base/paths.ts";
import {
  encodeTarEntry,
  readTar,
  type TarEntry,
  tarEnd,
  toTarContent,
  writeTar,
} from "../../../../src/platform/base/tar.ts";
import { createTemporaryDirectory, posixOnly, startProcess, timeouts, waitForOutput } from "../../../kit/index.ts";

const paths = ["bin/run", `a/${"文".repeat(40)}/c`, `${"a".repeat(150)}/${"b".repeat(100)}`, `c/${"d".repeat(98)}`];
const files = paths.map((path, index) => ({ path, isExecutable: index === 0, bytes: Buffer.alloc(256 * index, "x") }));

describe("a tar archive", () => {
  it("is unpacked by tar with its long names, modes, folders and links", {
    skip: posixOnly("links and modes"),
  }, async () => {
    await using folder = await createTemporaryDirectory();
    const entries: TarEntry[] = [
      { path: "tmp", mode: 0o700, content: { kind: "folder" } },
      { path: "link", mode: 0o777, content: { kind: "link", to: "bin/run" } },
      ...paths.map((path) => ({ path, mode: 0o755, content: toTarContent(path) })),
    ];
    await writeFile(folder.join("a.tar"), writeTar(entries));
    await run(folder.path, "tar", "-xpf", "a.tar");
    for (const path of paths) assert.equal(await readFile(folder.join(path), "utf8"), path);
    assert.equal(await readlink(folder.join("link")), "bin/run");
    assert.equal((await stat(folder.join("tmp"))).mode, 0o40700);
    assert.equal((await stat(folder.join("bin/run"))).mode, 0o100755);
  });

  it("is read when tar has written it, unless it holds a link", { skip: posixOnly("links and modes") }, async () => {
    await using folder = await createTemporaryDirectory();
    await writeFiles(folder.path, files);
    await symlink("bin/run", folder.join("link"));
    await run(folder.path, "tar", "--format=ustar", "-cf", "a.tar", ...paths);
    await run(folder.path, "tar", "--format=ustar", "-cf", "b.tar", ...paths, "link");
    assert.deepEqual(readTar(await readFile(folder.join("a.tar"))), files);
    assert.equal(readTar(await readFile(folder.join("b.tar"))), null);
  });

  it("is read when npm has written it", { skip: posixOnly("modes") }, async () => {
    await using folder = await createTemporaryDirectory();
    const manifest = {
      path: "package.json",
      isExecutable: false,
      bytes: Buffer.from('{"name":"a","version":"1.0.0"}'),
    };
    const packed = [...files.slice(0, 1), manifest];
    await writeFiles(folder.path, packed);
    await run(folder.path, "npm", "pack", "--offline", "--no-update-notifier", "--cache", "node_modules/.cache");
    const read = readTar(gunzipSync(await readFile(folder.join("a-1.0.0.tgz"))));
    assert.deepEqual(
      read?.toSorted((a, b) => a.path.localeCompare(b.path)),
      packed.map((file) => ({ ...file, path: `package/${file.path}` })),
    );
  });

  it("is not written with a name that would be truncated", () => {
    for (const path of [`a/${"b".repeat(101)}`, `${"a".repeat(156)}/b`, `a/${"文".repeat(34)}`])
      assert.throws(() => encodeTarEntry({ path, isExecutable: false, bytes: Buffer.alloc(0) }), RangeError, path);
  });

  it("is refused when a byte of a header has changed", () => {
    // Offsets within the name, mode, size, checksum and prefix fields.
    for (const at of [0, 100, 124, 150, 400]) {
      const archive = Buffer.concat([...files.map(encodeTarEntry), tarEnd]);
      archive[at] = 0x81;
      assert.equal(readTar(archive), null, `byte ${at}`);
    }
  });
});

async function writeFiles(folder: string, written: typeof files): Promise<void> {
  for (const { path, isExecutable, bytes } of written) {
    await mkdir(dirname(`${folder}/${path}`), { recursive: true });
    await writeFile(`${folder}/${path}`, bytes);
    await chmod(`${folder}/${path}`, isExecutable ? 0o755 : 0o644);
  }
}

function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  return waitForOutput(startProcess(program, args, { cwd }), timeouts.command);
}
