/** Checks that docs/book agrees with the source, with the golden runs and with the labs. */
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { labReadings } from "../../labs/lab-table.ts";
import { fillPage, readDeclaration, renderBookPages } from "../../scripts/book-pages.ts";
import { renderBookFigures } from "../../scripts/figures/index.ts";
import { findEnglishWords } from "../kit/english-words.ts";
import { assertEvery, repositoryRoot } from "../kit/index.ts";
import { read } from "./repository.ts";

const pages = renderBookPages();
const chapters = [...pages.keys()].filter((path) => /\/\d\d-[a-z-]+\.md$/.test(path));
const getTwin = (path: string) => path.replace(/\.md$/, ".zh.md");

describe("the book", () => {
  it("has up-to-date programs, excerpts, runs and figures (npm run docs)", async () => {
    const figures = await renderBookFigures();
    for (const [path, text] of [...pages, ...figures]) assert.equal(read(path), text, path);
    const shown = [...pages.values()].flatMap((text) => text.match(/(?<=\]\()figures\/[^)]+/g) ?? []);
    const onDisk = readdirSync(join(repositoryRoot, "docs/book/figures")).map((name) => `figures/${name}`);
    assert.deepEqual(shown.sort(), onDisk.sort());
    assert.equal(onDisk.length, figures.size);
  });

  it("has a stale excerpt replaced, and a reference to a missing name or line rejected", () => {
    const fill = (words: string) =>
      fillPage(`<!-- excerpt: src/zookeeper/server/quorum/vote.ts ${words} -->\nstale\n<!-- end -->`, "en");
    assert.match(fill("isBetter"), /^export function isBetter\(/m);
    assert.doesNotMatch(fill("isBetter"), /stale/);
    assert.match(fill('isBetter "if (challenger" "return challenger.leader"'), /ts\nif .*\n\/\/ …\nreturn .*\n```/);
    assert.throws(() => fill("isWorse"), /does not declare/);
    assert.throws(() => fill('isBetter "if (challenger".."no such line"'), /does not have/);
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

  it("has the same parts and functions in Chinese", () => {
    const listParts = (path: string) =>
      read(path).match(/^#+(?= )|^<!-- (program|output|excerpt|run): .*$|(?<=\(figures\/)[\w-]+/gm);
    const listLinks = (path: string) => new Set(read(path).match(/\[`[\w.#]+`\]/g));
    for (const path of chapters) {
      assert.deepEqual(listParts(getTwin(path)), listParts(path), path);
      assert.deepEqual(listLinks(getTwin(path)), listLinks(path), path);
    }
  });

  it("opens each chapter on Storm with a program in both languages, and has excerpts and a run up to chapter 10", () => {
    assert.equal(chapters.length, 11);
    for (const path of chapters.slice(0, 7))
      assert.match(read(path).split("\n## ")[1] ?? "", /```java\n[\s\S]*```ts\n/, path);
    for (const path of chapters.slice(0, 10)) assert.match(read(path), /<!-- excerpt: [\s\S]*<!-- run: /, path);
  });

  it("numbers the figures of each chapter, and ends it with a summary and five exercises with answers", () => {
    for (const [index, chapter] of chapters.entries()) {
      for (const path of [chapter, getTwin(chapter)]) {
        const text = read(path);
        const count = (length: number) => Array.from({ length }, (_, each) => `${index + 1}.${each + 1}`);
        assert.deepEqual(
          text.match(/(?<=\.svg\)\\\n\*(Figure|图) )[\d.]+/g),
          count(text.split(".svg)").length - 1),
          path,
        );
        const [summary = "", exercises = ""] = text.split("\n## ").slice(-2);
        assert.match(summary, /^(Summary|小结)\n/, path);
        assert.deepEqual(exercises.match(/(?<=^\*\*)[\d.]+(?=\*\*[^<]+<details>)/gm), count(5), path);
      }
    }
  });

  it("uses textbook terms in Chinese, and no English in its runs and comments except names", () => {
    const names = [
      "trident acker epoch txid key map fail fields shuffle partial global all zk node word count kill stop submit create kept lost",
      "lines split words report distinct sum the cat dog end to be or not hello",
    ].flatMap((line) => line.split(" "));
    for (const path of chapters.map(getTwin)) {
      const text = read(path);
      assert.doesNotMatch(text, /死(?!锁)|临时 znode|[一两每某哪]份|(?<!（|\/)watermark/, path);
      const outputs = text.match(/(?<=```text\n)[^`]+|(?<=\/\/ ).*/g) ?? [];
      // Words in capitals are ZooKeeper's states and packets, and the others are hexadecimal numbers.
      const words = outputs.join("\n").replaceAll(/\b([A-Z]+|(0x)?[\da-f]{9,})\b/g, "");
      assert.deepEqual(findEnglishWords(words, names), [], path);
    }
  });

  it("has the chapter that each lab ends with, and the lab's source file exists", () => {
    const folders = readdirSync(join(repositoryRoot, "labs")).filter((name) => /^\d\d-/.test(name));
    assert.deepEqual(Object.keys(labReadings), folders.sort());
    assertEvery(Object.values(labReadings), ({ chapter }) => chapters.includes(`docs/book/${chapter}.md`));
    assertEvery(Object.values(labReadings), ({ source }) => existsSync(join(repositoryRoot, source)));
  });
});
