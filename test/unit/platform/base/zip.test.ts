/** Compares our zip archives with those of fflate, which is an independent implementation of the format. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { unzipSync, Zip, ZipDeflate, zipSync } from "fflate";
import { zip } from "../../../../src/platform/base/zip.ts";
import { encodeZip, listZipEntries, packFile, readZipEntry } from "../../../../src/platform/base/zip-archive.ts";

const text = Buffer.from("the cow jumped over the moon\n".repeat(50));

function readAll(archive: Uint8Array): [string, string | undefined][] | undefined {
  return listZipEntries(archive)?.map((entry) => [entry.name, readZipEntry(archive, entry, 1 << 20)?.toString()]);
}

describe("a zip archive", () => {
  it("has the bytes that fflate writes for the same files", () => {
    const empty = new Uint8Array();
    const ours = zip(
      new Map([
        ["a/词.txt", text],
        ["b.png", text],
        ["empty", empty],
      ]),
    );
    const options = { mtime: new Date(1980, 0, 1), os: 3, attrs: 0o100644 << 16 };
    const theirs = zipSync({ "a/词.txt": text, "b.png": [text, { level: 0 }], empty }, options);
    assert.deepEqual(Buffer.from(ours), Buffer.from(theirs));
  });

  it("is read when its sizes follow the data, as Java writes them, even when appended to a program", () => {
    const pieces: Uint8Array[] = [];
    const stream = new Zip((_error, piece) => pieces.push(piece));
    const file = new ZipDeflate("a");
    stream.add(file);
    file.push(text, true);
    stream.end();
    for (const before of ["", "#!/bin/sh\n"])
      assert.deepEqual(readAll(Buffer.concat([Buffer.from(before), ...pieces])), [["a", text.toString()]]);
  });

  it("is read when its sizes are in Zip64 records", () => {
    // Info-ZIP has written this: echo hello > a && zip -X -fz a.zip a
    const archive = Buffer.from(
      [
        "UEsDBC0AAAAAALWTnV0gMDo2//////////8BABQAYQEAEAAGAAAAAAAAAAYAAAAAAAAAaGVsbG8KUEsBAh4DLQAAAAAAtZOdXSAw",
        "OjYGAAAA/////wEADAAAAAAAAQAAAKSBAAAAAGEBAAgABgAAAAAAAABQSwYGLAAAAAAAAAAeAy0AAAAAAAAAAAABAAAAAAAAAAEA",
        "AAAAAAAAOwAAAAAAAAA5AAAAAAAAAFBLBgcAAAAAdAAAAAAAAAABAAAAUEsFBgAAAAABAAEAOwAAAP////8AAA==",
      ].join(""),
      "base64",
    );
    assert.deepEqual(readAll(archive), [["a", "hello\n"]]);
  });

  it("holds more than 65,535 files", () => {
    const file = packFile(Buffer.from("x"));
    const archive = encodeZip(new Map(Array.from({ length: 66_000 }, (_, index) => [`f${index}`, file])));
    assert.equal(Object.keys(unzipSync(archive)).length, 66_000);
    assert.equal(listZipEntries(archive)?.length, 66_000);
  });

  it("extracts a file of exactly the size limit, but not a larger file", () => {
    for (const name of ["deflated", "stored.png"]) {
      const archive = zip(new Map([[name, text]]));
      const read = (bytesMax: number) =>
        listZipEntries(archive)?.map((entry) => readZipEntry(archive, entry, bytesMax));
      assert.deepEqual([read(text.length), read(text.length - 1), read(0)], [[text], [null], [null]]);
    }
  });
});
