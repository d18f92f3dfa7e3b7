/** Reads Maven's lists of a project's artifacts, in the forms of its different versions. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { toSlashes } from "../../../src/platform/base/paths.ts";
import { parseArtifactList } from "../../../src/software/apache/get-artifacts.ts";

const jedis = "/m2/repository/redis/clients/jedis/2.9.0/jedis-2.9.0.jar";
const test = "/my folder/repository/a/b/1/b-1-tests.jar";

for (const [version, ending] of [
  ["2", ""],
  ["3", " -- module jedis (auto)"],
])
  it(`maps coordinates to files in the output of version ${version} of Maven's plugin`, () => {
    const lines = [
      "",
      "The following files have been resolved:",
      `   redis.clients:jedis:jar:2.9.0:compile:${jedis}${ending}`,
    ];
    const list = [...lines, `   a:b:jar:tests:1:runtime:${test}${ending}`, ""].join("\n");
    assert.deepEqual(parseArtifactList(list), { "redis.clients:jedis:jar:2.9.0": jedis, "a:b:jar:tests:1": test });
  });

it("parses Windows paths and line endings", () => {
  const file = "C:\\Users\\李 雷\\.m2\\repository\\a\\b\\1\\b-1.jar";
  const list = `\r\nThe following files have been resolved:\r\n   a:b:jar:1:compile:${file}\r\n\r\n`;
  assert.deepEqual(parseArtifactList(list), { "a:b:jar:1": toSlashes(file) });
});
