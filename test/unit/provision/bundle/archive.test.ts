/** Checks that an archive is unpacked completely and unchanged, or not at all. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { readVerifiedFiles } from "../../../../provision/bundle/import.ts";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import { encodeTarEntry, readTar, tarEnd } from "../../../../src/platform/base/tar.ts";
import { zip } from "../../../../src/platform/base/zip.ts";

const long = `node_modules/${"a".repeat(80)}/${"b".repeat(90)}`;
const contents: readonly (readonly [string, string])[] = [
  ["bin/storm-lab.mjs", "#!/usr/bin/env node\n"],
  [long, "x".repeat(1024)],
  ["empty", ""],
];

describe("a bundle", () => {
  it("unpacks to the files that were packed, including long names and executables", () => {
    const files = readVerifiedFiles("b.tar.gz", createBundle(contents));
    assert.deepEqual(
      files.slice(0, -1).map(({ path, bytes }) => [path, Buffer.from(bytes).toString()]),
      contents,
    );
    assert.deepEqual(
      files.map(({ isExecutable }) => isExecutable),
      [true, false, false, false],
    );
  });

  it("is refused when it is truncated at any point", () => {
    const intact = createBundle(contents);
    for (const length of [0, 10, intact.length >> 1, intact.length - 1])
      assertRejected(intact.subarray(0, length), /not a complete gzip file/);
    const tar = createTar(contents, contents);
    for (const length of [512, 1500, tar.length - 1024]) assert.equal(readTar(tar.subarray(0, length)), null);
  });

  it("is refused when a file in it was changed, added, left out or doubled", () => {
    const other = contents.map(([path, text]) => [path, path === "empty" ? "!" : text] as const);
    assertRejected(gzipSync(createTar(other, contents)), /empty is not what was exported/);
    assertRejected(gzipSync(createTar([...contents, ["new", ""]], contents)), /new is not what was exported/);
    assertRejected(gzipSync(createTar(contents.slice(1), contents)), /bin\/storm-lab\.mjs is missing/);
    assertRejected(gzipSync(createTar([...contents, ["empty", ""]], contents)), /twice/);
    assertRejected(
      gzipSync(Buffer.concat([encodeTarEntry({ path: "a", isExecutable: false, bytes: Buffer.from("") }), tarEnd])),
      /no SHA256SUMS/,
    );
  });

  it("is refused when a path leaves the folder", () => {
    for (const path of ["../evil", "/evil", "a/../../evil", "a//b", "./a", "a\\..\\b"])
      assertRejected(createBundle([[path, "x"]]), /outside the folder/);
  });

  it("gets the same checks when it is a zip", () => {
    const toZip = (tar: Buffer) => zip(new Map(readTar(tar)?.map(({ path, bytes }) => [path, bytes])));
    assert.equal(readVerifiedFiles("b.zip", toZip(createTar(contents, contents))).length, contents.length + 1);
    assertRejected(toZip(createTar([...contents, ["new", ""]], contents)), /new is not what was exported/);
    assertRejected(toZip(createTar(contents.slice(1), contents)), /bin\/storm-lab\.mjs is missing/);
    assertRejected(toZip(createTar([["../up", ""]], [["../up", ""]])), /outside the folder/);
  });

  it("is refused when it holds a link", () => {
    const entry = Buffer.from(encodeTarEntry({ path: "link", isExecutable: false, bytes: Buffer.from("") }));
    entry.write("2", 156);
    assert.equal(readTar(Buffer.concat([entry, tarEnd])), null);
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

function assertRejected(archive: Uint8Array, why: RegExp): void {
  assert.throws(
    () => readVerifiedFiles("b.tar.gz", archive),
    (error) => isStormLabError(error, "SL-BUNDLE-DAMAGED") && why.test(error.message),
  );
}
