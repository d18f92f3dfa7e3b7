/** Checks that docs/book agrees with the source, with the golden runs and with the labs. */
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { labReadings } from "../../labs/lab-table.ts";
import { fillPage, readDeclaration, renderBookPages } from "../../scripts/book-pages.ts";
import { assertEvery, repositoryRoot } from "../kit/index.ts";
import { read } from "./repository.ts";

const pages = renderBookPages();
const chapters = [...pages.keys()].filter((path) => /\/\d\d-[a-z-]+\.md$/.test(path));

describe("the book", () => {
  it("has the present excerpts and runs (npm run docs)", () => {
    for (const [path, text] of pages) assert.equal(read(path), text, path);
  });

  it("gets a stale excerpt replaced, and refuses a name that is gone", () => {
    const createPage = (name: string) =>
      `<!-- excerpt: src/zookeeper/server/quorum/vote.ts ${name} -->\nstale\n<!-- end -->`;
    const filled = fillPage(createPage("isBetter"), "en");
    assert.match(filled, /^\/\*\* The higher epoch wins.*\nexport function isBetter\(/m);
    assert.doesNotMatch(filled, /stale/);
    assert.throws(() => fillPage(createPage("isWorse"), "en"), /does not declare/);
  });

  it("links each function to the file that declares it", () => {
    const text = [...pages.values()].join("\n");
    const links = new Set(text.match(/\[`[\w.#]+`\]\(\.\.\/\.\.\/[\w/-]+\.ts\)/g));
    assert.ok(links.size > 50);
    for (const link of links) {
      const [, name = "", path = ""] = /`(.+)`.*\.\.\/(.+)\)/.exec(link) ?? [];
      readDeclaration(path, name);
    }
  });

  it("has excerpts and a run in each chapter, and the same parts and functions in Chinese", () => {
    const listParts = (path: string) => read(path).match(/^#+(?= )|^<!-- (excerpt|run): .*$/gm) ?? [];
    const listLinks = (path: string) => new Set(read(path).match(/\[`[\w.#]+`\]/g));
    assert.equal(chapters.length, 10);
    for (const path of chapters) {
      const twin = path.replace(/\.md$/, ".zh.md");
      assert.match(listParts(path).join("\n"), /excerpt: [\s\S]*run: /, path);
      assert.deepEqual(listParts(twin), listParts(path), twin);
      assert.deepEqual(listLinks(twin), listLinks(path), twin);
    }
  });

  it("has the chapter that each lab ends with, and the lab's source file exists", () => {
    const folders = readdirSync(join(repositoryRoot, "labs")).filter((name) => /^\d\d-/.test(name));
    assert.deepEqual(Object.keys(labReadings), folders.sort());
    assertEvery(Object.values(labReadings), ({ chapter }) => chapters.includes(`docs/book/${chapter}.md`));
    assertEvery(Object.values(labReadings), ({ source }) => existsSync(join(repositoryRoot, source)));
  });
});
