import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { findReleaseProblems, findSystem, formatChecksums } from "../../../scripts/release/manifest.ts";

describe("a release", () => {
  const sources = {
    version: "0.2.0",
    commit: "0123abcd",
    changelog: "# Log\n\n## 0.2.0 - 2027-03-01\n\n## 0.1.0 - 2027-02-01\n",
    isBuilt: false,
  };

  it("is allowed from a commit whose changelog begins with its version", () => {
    assert.deepEqual(findReleaseProblems(sources), []);
  });

  it("is refused with uncommitted changes, with a newer section in the changelog, and when it is built already", () => {
    assert.match(findReleaseProblems({ ...sources, commit: "0123abcd+changes" }).join(), /Commit your changes/);
    assert.match(findReleaseProblems({ ...sources, version: "0.1.0" }).join(), /not "## 0\.1\.0 - /);
    assert.match(
      findReleaseProblems({ ...sources, changelog: "## Next version\n## 0.2.0 - 2027-03-01\n" }).join(),
      /CHANGELOG/,
    );
    assert.match(findReleaseProblems({ ...sources, isBuilt: true }).join(), /already exists/);
  });

  it("can be tried while it is unreleased, but a tag needs its own version and a date", () => {
    const tagged = { ...sources, tag: "v0.2.0" };
    assert.deepEqual(findReleaseProblems({ ...sources, changelog: "## Unreleased\n" }), []);
    assert.deepEqual(findReleaseProblems(tagged), []);
    assert.match(findReleaseProblems({ ...tagged, tag: "v0.3.0" }).join(), /is not v0\.2\.0/);
    for (const changelog of ["## Unreleased\n", "## 0.2.0\n"])
      assert.match(findReleaseProblems({ ...tagged, changelog }).join(), /YYYY-MM-DD/);
  });

  it("lists checksums as sha256sum prints them", () => {
    const line = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a.txt\n";
    assert.equal(formatChecksums([["a.txt", Buffer.from("abc")]]), line);
  });

  it("reads a program's target platform from its header", () => {
    assert.equal(findSystem(readFileSync(process.execPath)), `${process.platform}-${process.arch}`);
    assert.equal(findSystem(Buffer.from("#!/bin/sh\nexec node program.js\n")), undefined);
  });
});
