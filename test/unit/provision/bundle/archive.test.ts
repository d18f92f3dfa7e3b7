/** Checks that an archive is unpacked completely and unchanged, or not at all. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { readBundle } from "../../../../provision/bundle/read-bundle.ts";
import { encodeTarEntry, readTar, tarEnd, writeTar } from "../../../../src/platform/base/tar.ts";
import { zip } from "../../../../src/platform/base/zip.ts";
import { type Runtime, realFileSystem } from "../../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const long = `node_modules/${"a".repeat(80)}/${"b".repeat(90)}`;
const contents: readonly (readonly [string, string])[] = [
  ["bin/storm-lab.mjs", "#!/usr/bin/env node\n"],
  [long, "x".repeat(1024)],
  ["empty", ""],
];

describe("a bundle", () => {
  it("unpacks to the files that were packed, including long names and executables", async () => {
    const files = await readFiles(createBundle(contents));
    assert.deepEqual(
      files.slice(0, -1).map(({ path, chunks }) => [path, Buffer.concat(chunks).toString()]),
      contents,
    );
    assert.deepEqual(
      files.map(({ mode }) => mode === 0o755),
      [true, false, false, false],
    );
  });

  it("is refused when it is truncated at any point", async () => {
    const intact = createBundle(contents);
    for (const length of [0, 10, intact.length >> 1, intact.length - 1])
      await assertRejected(intact.subarray(0, length), /not a complete gzip file/);
    const tar = createTar(contents, contents);
    for (const length of [512, 1500, tar.length - 1536])
      await assertRejected(gzipSync(tar.subarray(0, length)), /not a complete|no SHA256SUMS/);
  });

  it("is refused when a file in it was changed, added, omitted or duplicated", async () => {
    const other = contents.map(([path, text]) => [path, path === "empty" ? "!" : text] as const);
    await assertRejected(gzipSync(createTar(other, contents)), /empty is not what was exported/);
    await assertRejected(gzipSync(createTar([...contents, ["new", ""]], contents)), /new is not what was exported/);
    await assertRejected(gzipSync(createTar(contents.slice(1), contents)), /bin\/storm-lab\.mjs is missing/);
    await assertRejected(gzipSync(createTar([...contents, ["empty", ""]], contents)), /twice/);
    await assertRejected(
      gzipSync(Buffer.concat([encodeTarEntry({ path: "a", isExecutable: false, bytes: Buffer.from("") }), tarEnd])),
      /no SHA256SUMS/,
    );
  });

  it("is refused when a path leaves the folder", async () => {
    for (const path of ["../evil", "/evil", "a/../../evil", "a//b", "./a", "a\\..\\b"])
      await assertRejected(createBundle([[path, "x"]]), /outside the folder/);
  });

  it("gets the same checks when it is a zip", async () => {
    const toZip = (tar: Buffer) => zip(new Map(readTar(tar)?.map(({ path, bytes }) => [path, bytes])));
    assert.equal((await readFiles(toZip(createTar(contents, contents)))).length, contents.length + 1);
    await assertRejected(toZip(createTar([...contents, ["new", ""]], contents)), /new is not what was exported/);
    await assertRejected(toZip(createTar(contents.slice(1), contents)), /bin\/storm-lab\.mjs is missing/);
    await assertRejected(toZip(createTar([["../up", ""]], [["../up", ""]])), /outside the folder/);
  });

  it("is refused when it holds a link", async () => {
    const tar = await buffer(writeTar([{ path: "link", mode: 0o644, content: { kind: "link", to: "empty" } }]));
    await assertRejected(gzipSync(tar), /not a plain file/);
  });
});

function createBundle(files: readonly (readonly [string, string])[]): Uint8Array {
  return gzipSync(createTar(files, files));
}

function createTar(
  files: readonly (readonly [string, string])[],
  summed: readonly (readonly [string, string])[],
): Buffer {
  const sums = summed.map(([path, text]) => `${createHash("sha256").update(text).digest("hex")}  ${path}\n`).join("");
  const entries = [...files, ["SHA256SUMS", sums] as const].map(([path, text]) =>
    encodeTarEntry({ path, isExecutable: path.startsWith("bin/"), bytes: Buffer.from(text) }),
  );
  return Buffer.concat([...entries, tarEnd]);
}

async function readFiles(archive: Uint8Array) {
  await using folder = await createTemporaryDirectory();
  await writeFile(folder.join("bundle"), archive);
  const files = [];
  for await (const file of readBundle({ fs: realFileSystem } as Runtime, folder.join("bundle"))) files.push(file);
  return files;
}

function assertRejected(archive: Uint8Array, why: RegExp): Promise<void> {
  return assert.rejects(readFiles(archive), { code: "SL-BUNDLE-DAMAGED", message: why });
}
