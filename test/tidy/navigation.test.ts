/** Checks that the web site of the documents reaches every page, and that links lead to headings that exist. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import ts from "typescript";
import { course } from "../../labs/course.ts";
import { dirname, join } from "../../src/platform/base/paths.ts";
import type { Language } from "../../src/platform/i18n/index.ts";
import { realFileSystem } from "../../src/runtime/index.ts";
import { collectDocumentFiles, Documents, findPageUrl, listNavigationPaths } from "../../src/web/docs/index.ts";
import { repositoryRoot } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { codeFiles, read, textFiles } from "./repository.ts";
import { walk } from "./rule.ts";

const documents = new Documents(await collectDocumentFiles(realFileSystem, repositoryRoot));
const listPaths = (language: Language) => listNavigationPaths(documents, language);

describe("the navigation of storm-lab docs", () => {
  it("has every page of docs/ once; add a new one to docs/README.md", () => {
    const pages = textFiles.map(({ path }) => path).filter((path) => /^docs\/.*(?<!\.zh)\.md$/.test(path));
    // The results of long runs are for maintainers, who reach them from docs/hacking.md.
    const listed = ["docs/README.md", "docs/soak.md", ...listPaths("en").filter((path) => path.startsWith("docs/"))];
    assert.deepEqual(listed.sort(), pages.sort());
  });

  it("is the same in Chinese; add a new page to docs/README.zh.md, too", () => {
    assert.deepEqual(listPaths("zh"), listPaths("en"));
  });
});

describe("links between pages", () => {
  const hasAnchor = (path: string, anchor: string) =>
    documents.getPage(path).sections.some((section) => section.anchor === anchor) ||
    documents.getText(path).includes(`<a id="${anchor}">`);

  it("name only anchors that exist", () => {
    const links = [...documents.files.keys()]
      .filter((path) => path.endsWith(".md"))
      .flatMap((from) =>
        documents.getPage(from).sections.flatMap(({ links }) => links.map(({ href }) => ({ from, href }))),
      )
      .filter(({ href }) => /^([\w./-]+\.md)?#/.test(href));
    const broken = links.filter(({ from, href }) => {
      const [file = "", anchor = ""] = href.split("#");
      return !hasAnchor(file === "" ? from : join(dirname(from), file), decodeURIComponent(anchor));
    });
    assert.deepEqual(broken, []);
    assert.ok(links.length > 100);
  });
});

describe("hints, help and labs", () => {
  const isForUsers = ({ path }: { readonly path: string }) => /^(src|provision|labs)\/(?!web\/docs\/)/.test(path);
  const texts = [
    ...textFiles.filter(({ path }) => /^labs\/.*[./](en|zh)\.md$/.test(path)),
    ...codeFiles
      .filter(isForUsers)
      .filter(({ text }) => text.includes("docs"))
      .map(({ path, tree }) => ({ path, text: listStrings(tree).join("\n") })),
  ];

  it("name a page as storm-lab docs PAGE, which also works outside the clone", () => {
    assert.deepEqual(
      texts.filter(({ text }) => /\bdocs\/[\w/.-]+\.md/.test(text)).map(({ path }) => path),
      [],
    );
  });

  it("name only pages, anchors and source files that the site has", () => {
    const named = texts.flatMap(({ text }) =>
      [...text.matchAll(/storm-lab docs "?([a-z][\w/#-]*)/g)].map(([, name = ""]) => name),
    );
    const readings = builtInLabs.flatMap(({ reading }) => (reading ? [`book/${reading.chapter}`, reading.source] : []));
    const missing = [...named, ...readings].filter((name) => {
      const [path = "", anchor] = findPageUrl(documents, name, "en").replace("/en/", "").split("#");
      if (!documents.files.has(path)) return true;
      return name.includes("#") && !documents.getPage(path).sections.some((section) => section.anchor === anchor);
    });
    assert.deepEqual(missing, []);
    assert.ok(named.length > 40);
  });
});

function listStrings(tree: ts.Node): string[] {
  const strings: string[] = [];
  walk(tree, (node) => {
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) strings.push(node.text);
  });
  return strings;
}

describe("the README", () => {
  for (const path of ["README.md", "README.zh.md"])
    it(`has the two commands on the first screen, and then the main path: ${path}`, () => {
      const lines = read(path).split("\n");
      assert.ok(lines.length < 100, `${lines.length} lines`);
      assert.match(lines.slice(0, 20).join("\n"), /^npm start .*\nnpm test /m);
      assert.match(
        read(path),
        /screenshots\/dashboard.*^npm start .*^storm-lab init .*^storm-lab dashboard .*tour.*start-all\.sh.*stop-all\.sh.*DRPC/ms,
      );
    });

  it("quotes only the ratios of bench/RESULTS.md", () => {
    const rows = read("bench/RESULTS.md").split("\n");
    const ratios = ["word count, 1 worker, acked, 1000/s", "the same jar, 2 workers, acked, 1000/s"].map(
      (name) => rows.find((row) => row.startsWith(`| ${name} |`))?.match(/([\d.]+) \|$/)?.[1],
    );
    assert.deepEqual(read("README.md").match(/[\d.]+(?= times)/g), ratios);
    assert.deepEqual(read("README.zh.md").match(/[\d.]+(?= 倍)/g), ratios);
  });

  it("states the number of labs", () => {
    const count = course.length;
    assert.deepEqual(read("README.md").match(/\d+ labs/g), [`${count} labs`]);
    assert.deepEqual(read("README.zh.md").match(/\d+ 个实验/g), [`${count} 个实验`]);
  });
});

it("the course plan and the page on labs follow the table of labs", () => {
  const names = course.map(({ lab }, index) => `${index + 1} \`${typeof lab === "string" ? lab : lab.id}\``);
  for (const ending of ["md", "zh.md"]) {
    const listNames = (page: string) => read(`docs/${page}.${ending}`).match(/\d+ `[a-z-]+`/g);
    assert.deepEqual(listNames("labs"), names);
    assert.deepEqual(listNames("course-plan"), names, "npm run docs fills in the weeks");
  }
});
