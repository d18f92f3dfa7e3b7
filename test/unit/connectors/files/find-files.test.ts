import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findFiles, matchesPattern } from "../../../../src/connectors/files/find-files.ts";
import { bothSides } from "../../../contract/runtime/harness.ts";

for (const side of bothSides.slice(-2)) {
  describe(`files matching a pattern, ${side.name}`, () => {
    it("are found by folder, path or glob, the oldest first", () =>
      side.run(async ({ runtime, directory }) => {
        const { fs, timers } = runtime;
        const names = ["b.log", "a.log", "c.log.1", "c.log.2.gz", ".hidden", "in/x.log", "in/deeper/x.log", "(a+).log"];
        for (const path of names) {
          await fs.makeDirectory(`${directory}/${path}`.replace(/\/[^/]*$/, ""));
          await fs.writeFile(`${directory}/${path}`, new Uint8Array(1));
          await new Promise<void>((resolve) => timers.after(15, resolve));
        }
        const find = async (pattern: string): Promise<string[]> =>
          (await findFiles(fs, `${directory}${pattern}`)).map(({ path }) => path.slice(directory.length + 1));
        assert.deepEqual(await find(""), ["b.log", "a.log", "c.log.1", "(a+).log"]);
        assert.deepEqual(await find("/"), ["b.log", "a.log", "c.log.1", "(a+).log"]);
        assert.deepEqual(await find("/*.log*"), ["b.log", "a.log", "c.log.1", "(a+).log"]);
        assert.deepEqual(await find("/?.log"), ["b.log", "a.log"]);
        assert.deepEqual(await find("/*/x.log"), ["in/x.log"]);
        assert.deepEqual(await find("/i*/*/x*"), ["in/deeper/x.log"]);
        assert.deepEqual(await find("/.h*"), [".hidden"]);
        assert.deepEqual(await find("/c.log.2.gz"), ["c.log.2.gz"]);
        assert.deepEqual(await find("/(a+).log"), ["(a+).log"]);
        assert.deepEqual(await find("/none/*"), []);
        assert.deepEqual(await find("/a.log/*"), []);
        for (const pattern of [
          "",
          "/*",
          "/**",
          "/**/x.log",
          "/in",
          "/*/x.log",
          "/.h*",
          "/c.log.2.gz",
          "/in/**/deeper/*",
        ]) {
          const matching = names.filter((name) => matchesPattern(directory + pattern, `${directory}/${name}`));
          assert.deepEqual(matching, await find(pattern), pattern);
        }
      }));
  });
}

it("a wildcard skips temporary files and backups unless it has their form", () => {
  const editors = ["#a.txt#", ".#a.txt", ".a.txt.swp", "a.txt~", "a.txt___jb_tmp___", "sedXk3p9Q", "~$a.xlsx", "a.bak"];
  const downloads = ["a.txt.tmp", "A1.TMP", "a.txt.part", "Unconfirmed 1.crdownload", "a.txt.filepart"];
  const data = ["a - Copy.txt", "#1.txt", "~a.txt", "sediments", "part-00000", "a.part1.csv", "_a.txt", "【a】.txt"];
  const select = (pattern: string) =>
    [...editors, ...downloads, ...data].filter((name) => matchesPattern(pattern, `/in/${name}`));
  assert.deepEqual(select("/in"), data);
  assert.deepEqual(select("/in/*.tmp"), ["a.txt.tmp"]);
  assert.deepEqual(select("/in/#*#"), ["#a.txt#"]);
});
