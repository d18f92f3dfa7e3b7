/** Checks that an archive is unpacked completely and unchanged, or not at all. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { Readable } from "node:stream";
import { buffer, text } from "node:stream/consumers";
import { describe, it } from "node:test";
import { openBundle } from "../../../../provision/bundle/archive.ts";
import { encodeTarEntry, readTar, tarEnd, writeTar } from "../../../../src/platform/base/tar.ts";
import { encodeZip, packFile } from "../../../../src/platform/base/zip-archive.ts";
import { type Runtime, realFileSystem } from "../../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { createBundleContext } from "./bundle-context.ts";

const long = `maven/${"a".repeat(80)}/${"b".repeat(90)}`;
const contents: readonly (readonly [string, string])[] = [
  ["storm-lab", "#!/bin/sh\n"],
  [long, "x".repeat(1024)],
  ["empty", ""],
];

describe("a bundle", () => {
  it("unpacks to the files that were packed, including long names", async () => {
    assert.deepEqual(await readFiles(createTar(contents)), contents);
  });

  it("is refused when it is truncated at any point", async () => {
    const tar = createTar(contents);
    for (const length of [0, 10, 512, 1500, tar.length - 1536])
      await assertRejected(tar.subarray(0, length), /incomplete/);
  });

  it("is refused when a file in it was changed, added, omitted or duplicated", async () => {
    const other = contents.map(([path, text]) => [path, path === "empty" ? "!" : text] as const);
    await assertRejected(createTar(other, contents), /empty differs from the exported file/);
    await assertRejected(createTar([...contents, ["new", ""]], contents), /new differs from the exported file/);
    await assertRejected(createTar(contents.slice(1), contents), /storm-lab is missing/);
    await assertRejected(createTar([...contents, ["empty", ""]], contents), /duplicate/);
    await assertRejected(
      Buffer.concat([encodeTarEntry({ path: "a", isExecutable: false, bytes: Buffer.from("") }), tarEnd]),
      /SHA256SUMS is missing/,
    );
  });

  it("is refused when a path leaves the folder", async () => {
    for (const path of ["../evil", "/evil", "a/../../evil", "a//b", "./a", "a\\..\\b"])
      await assertRejected(createTar([[path, "x"]]), /outside the target folder/);
  });

  it("gets the same checks when it is a zip", async () => {
    const toZip = (tar: Buffer) => encodeZip(new Map(readTar(tar)?.map(({ path, bytes }) => [path, packFile(bytes)])));
    assert.deepEqual(await readFiles(toZip(createTar(contents))), contents);
    await assertRejected(toZip(createTar(contents)).subarray(0, -30), /incomplete/);
    await assertRejected(toZip(createTar([...contents, ["new", ""]], contents)), /new differs from the exported file/);
    await assertRejected(toZip(createTar(contents.slice(1), contents)), /storm-lab is missing/);
    await assertRejected(toZip(createTar([["../up", ""]], [["../up", ""]])), /outside the target folder/);
  });

  it("is refused when it holds a link", async () => {
    const tar = await buffer(writeTar([{ path: "link", mode: 0o644, content: { kind: "link", to: "empty" } }]));
    await assertRejected(tar, /not regular files/);
  });
});

function createTar(files: readonly (readonly [string, string])[], summed = files): Buffer {
  const sums = summed.map(([path, text]) => `${createHash("sha256").update(text).digest("hex")}  ${path}\n`).join("");
  const entries = [...files, ["SHA256SUMS", sums] as const].map(([path, text]) =>
    encodeTarEntry({ path, isExecutable: false, bytes: Buffer.from(text) }),
  );
  return Buffer.concat([...entries, tarEnd]);
}

async function readFiles(archive: Uint8Array) {
  await using folder = await createTemporaryDirectory();
  await writeFile(folder.join("bundle"), archive);
  const files = [];
  const context = createBundleContext({ fs: realFileSystem } as Runtime, folder.path);
  for (const { path, bytes } of await openBundle(context, folder.join("bundle")))
    files.push([path, await text(Readable.from(bytes()))]);
  return files;
}

function assertRejected(archive: Uint8Array, why: RegExp): Promise<void> {
  return assert.rejects(readFiles(archive), { code: "SL-BUNDLE-DAMAGED", message: why });
}
