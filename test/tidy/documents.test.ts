/** Checks that the documents agree with the code. */
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { describe, it } from "node:test";
import ts from "typescript";
import { findAbsent, type Lockfile } from "../../scripts/dependencies/lockfile-gaps.ts";
import { renderCommandsPage } from "../../scripts/docs/commands-page.ts";
import { renderDashboardKeys, renderDashboardPage } from "../../scripts/docs/dashboard-page.ts";
import { renderDifferencesPage } from "../../scripts/docs/differences-page.ts";
import { renderFeatureTable } from "../../scripts/docs/engines-page.ts";
import { readExplanations } from "../../scripts/docs/error-definitions.ts";
import { renderErrorCodeType, renderErrorsPage, renderExplanationsJson } from "../../scripts/docs/errors-page.ts";
import { renderModulesTable } from "../../scripts/docs/modules-table.ts";
import { renderKeyTables, renderStormYamlPage } from "../../scripts/docs/storm-yaml-page.ts";
import { soaks } from "../../scripts/test/soak-table.ts";
import { commandTable, globalOptionSpecs } from "../../src/cli/index.ts";
import { dirname, join } from "../../src/platform/base/paths.ts";
import { knownKeys } from "../../src/storm/conf/index.ts";
import { features } from "../../src/storm/user-code/index.ts";
import { differenceGroups } from "../differential/differences/index.ts";
import { readExamples, testedExamples, topologyPages } from "../e2e/topologies-page.ts";
import { assertEvery, repositoryRoot } from "../kit/index.ts";
import { modules } from "./modules.ts";
import { codeFiles, read, textFiles } from "./repository.ts";
import { walk } from "./rule.ts";

describe("the module table", () => {
  it("matches docs/design/modules.md (npm run docs)", () => {
    assert.ok(read("docs/design/modules.md").includes(renderModulesTable(modules)));
  });

  it("lists exactly the folders of src", () => {
    const list = (folder: string) => readdirSync(join(repositoryRoot, folder)).map((name) => `${folder}/${name}`);
    const folders = list("src").flatMap((path) => (modules.some((module) => module.path === path) ? path : list(path)));
    assert.deepEqual(
      folders.sort(),
      modules
        .map(({ path }) => path)
        .filter((path) => path.startsWith("src/"))
        .sort(),
    );
  });

  it("names only entry points that exist", () => {
    const missing = modules
      .flatMap(({ path, entryPoints }) =>
        path.endsWith(".ts") ? [path] : entryPoints.map((entryPoint) => `${path}/${entryPoint}`),
      )
      .filter((path) => !existsSync(join(repositoryRoot, path)));
    assert.deepEqual(missing, []);
  });
});

describe("error codes and generated documents", () => {
  const explanations = readExplanations(repositoryRoot);
  const codes = explanations.map(({ code }) => code);

  it("define each code once", () => {
    assert.deepEqual(
      codes.filter((code, index) => codes.indexOf(code) !== index),
      [],
    );
  });

  it("explain the codes of the launcher, whose JavaScript has no types", () => {
    const launcher = codeFiles.filter(({ path }) => /^(bin|scripts)\/.*\.mjs$/.test(path));
    assertEvery(
      launcher.flatMap(({ tree }) => findErrorCodes(tree)),
      (code) => codes.includes(code),
    );
  });

  it("match the known keys in docs/storm-yaml.md (npm run docs)", () => {
    assert.equal(read("docs/storm-yaml.md"), renderStormYamlPage(knownKeys));
    assert.ok(read("docs/storm-yaml.zh.md").includes(renderKeyTables(knownKeys, "zh")));
  });

  it("match the command table in docs/commands.md and commands.zh.md (npm run docs)", () => {
    assert.equal(read("docs/commands.md"), renderCommandsPage(commandTable, globalOptionSpecs, "en"));
    assert.equal(read("docs/commands.zh.md"), renderCommandsPage(commandTable, globalOptionSpecs, "zh"));
  });

  it("match the dashboard in docs/dashboard.md (npm run docs)", () => {
    assert.equal(read("docs/dashboard.md"), renderDashboardPage());
    assert.ok(read("docs/dashboard.zh.md").includes(renderDashboardKeys("zh")));
  });

  it("match the feature table in docs/engines.md (npm run docs)", () => {
    assert.ok(read("docs/engines.md").includes(renderFeatureTable(features, "en")));
    assert.ok(read("docs/engines.zh.md").includes(renderFeatureTable(features, "zh")));
  });

  it("match the allowed differences in docs/differences.md and differences.zh.md (npm run docs)", () => {
    assert.equal(read("docs/differences.md"), renderDifferencesPage(differenceGroups, "en"));
    assert.equal(read("docs/differences.zh.md"), renderDifferencesPage(differenceGroups, "zh"));
  });

  it("match the sources in docs/errors.md and errors.zh.md (npm run docs)", () => {
    assert.equal(read("docs/errors.md"), renderErrorsPage(explanations, "en"));
    assert.equal(read("docs/errors.zh.md"), renderErrorsPage(explanations, "zh"));
  });

  it("agree with the ErrorCode type and with the table that `explain` uses (npm run docs)", () => {
    assert.equal(read("src/platform/base/error-code.ts"), renderErrorCodeType(explanations));
    assert.equal(read("src/cli/error-explanations.json"), renderExplanationsJson(explanations));
  });
});

describe("docs/storm-yaml.md", () => {
  it("marks a key as honoured only if some source file reads it", () => {
    const readers = codeFiles.filter(({ path }) => path.startsWith("src/") && !path.startsWith("src/storm/conf/keys/"));
    const unread = Object.entries(knownKeys)
      .filter(([, { honoured }]) => honoured === "yes")
      .map(([key]) => key)
      .filter((key) => !readers.some(({ text }) => text.includes(`"${key}"`)));
    assert.deepEqual(unread, []);
  });
});

describe("documents", () => {
  it("link only to files that exist", () => {
    const broken = textFiles
      .filter(({ path }) => path.endsWith(".md"))
      .flatMap(({ path, text }) =>
        [...text.matchAll(/\]\((?!https?:|#)([^)#\s]+)[^)]*\)/g)]
          .map(([, target = ""]) => join(dirname(path), target))
          .filter((target) => !existsSync(join(repositoryRoot, target)))
          .map((target) => `${path}: ${target}`),
      );
    assert.deepEqual(broken, []);
  });

  it("name only source files that exist", () => {
    const named = textFiles
      .filter(({ path }) => path.endsWith(".md") && path !== "CHANGELOG.md")
      .flatMap(({ path, text }) =>
        [...text.matchAll(/`((?:src|provision|labs|test|scripts|bench)\/(?!\S*NAME)[\w./-]+\.ts)`/g)].map(
          ([, file = ""]) => ({
            path,
            file,
          }),
        ),
      );
    assert.ok(named.length > 40);
    assert.deepEqual(
      named.filter(({ file }) => !existsSync(join(repositoryRoot, file))),
      [],
    );
  });

  it("mention only npm scripts that exist", () => {
    const { scripts } = JSON.parse(read("package.json")) as { scripts: Record<string, string> };
    const unknown = textFiles
      .filter(({ path }) => path.endsWith(".md") || path.startsWith("src/") || path.startsWith("bin/"))
      .flatMap(({ path, text }) =>
        [...text.matchAll(/npm run (?:-s )?([a-z][a-z0-9]*(?::[a-z]+)?)/g)].flatMap(([, name = ""]) =>
          name in scripts ? [] : [`${path}: ${name}`],
        ),
      );
    assert.deepEqual(unknown, []);
  });

  it("never suggest running the package from npm (nor do hints), because we do not own its name there", () => {
    const pattern = /\b(npx|npm (i|install|exec)) (-\S+ )*storm-lab\b/;
    const files = [...textFiles, ...codeFiles].filter(({ text }) => pattern.test(text));
    assert.deepEqual(
      files.map(({ path }) => path),
      [],
    );
  });

  it("mention only commands that exist", () => {
    const known = new Set([...commandTable.map(({ name }) => name), "help"]);
    const unknown = ["README.md", "README.zh.md", "docs/hacking.md"].flatMap((path) =>
      [...read(path).matchAll(/(?:`|^\$? ?)storm-lab ([a-z][a-z-]*)/gm)].flatMap(([, name = ""]) =>
        known.has(name) ? [] : [`${path}: ${name}`],
      ),
    );
    assert.deepEqual(unknown, []);
  });
});

describe("docs/design", () => {
  it("lists each page in its README", () => {
    const pages = readdirSync(join(repositoryRoot, "docs", "design")).filter((name) => name !== "README.md");
    assertEvery(pages, (name) => read("docs/design/README.md").includes(`](${name})`));
  });

  it("gives a reason for exactly the packages of package.json", () => {
    const manifest = JSON.parse(read("package.json")) as Record<string, object>;
    const declared = { ...manifest.dependencies, ...manifest.optionalDependencies, ...manifest.devDependencies };
    const rows = read("docs/design/dependencies.md").matchAll(/^\| `([^|]+)` \| [^|\s]/gm);
    assert.deepEqual([...rows].flatMap(([, names = ""]) => names.split("`, `")).sort(), Object.keys(declared).sort());
  });
});

describe("docs/topologies.md", () => {
  it("has only examples that a test runs; add a new one to test/e2e/topologies-page.test.ts", () => {
    assert.deepEqual([...readExamples().keys()], testedExamples);
    const tests = ["e2e", "interop/databases", "interop/client"]
      .map((folder) => read(`test/${folder}/topologies-page.test.ts`))
      .concat(read("test/interop/storm/results/true-charts.test.ts"))
      .join();
    assertEvery(testedExamples, (name) => tests.includes(`getExample("${name}"`));
  });
});

describe("docs/topologies.zh.md", () => {
  /** Returns the level of each heading, and each code block without its comments, which are translated. */
  const readOutline = (path: string) =>
    [...read(path).matchAll(/^```[\s\S]*?^```|^#+(?= )/gm)].map(([part]) => part.replace(/(^| )\/\/ .*$/gm, "$1//"));

  it("has the headings and code blocks of docs/topologies.md, in the same order", () => {
    assert.ok(topologyPages.flatMap(readOutline).length > 40);
    for (const path of topologyPages)
      assert.deepEqual(readOutline(path.replace(/md$/, "zh.md")), readOutline(path), path);
  });
});

describe("the soaks", () => {
  it("select tests that exist", () => {
    const testFiles = codeFiles.filter(({ path }) => path.endsWith(".test.ts"));
    assertEvery(Object.values(soaks), ({ tests }) => testFiles.some(({ path }) => path.includes(tests)));
  });
});

describe("bench/RESULTS.md", () => {
  it("is short, and each comparison names the commit that it comes from", () => {
    const page = read("bench/RESULTS.md");
    assert.ok(page.trimEnd().split("\n").length <= 150);
    const measured = page.split(/^## /m).filter((section) => section.includes("| storm-lab |"));
    assertEvery(measured, (section) => /commit [0-9a-f]{8},/.test(section));
  });
});

describe("package.json and its lockfile", () => {
  it("name only script files that exist", () => {
    const { scripts } = JSON.parse(read("package.json")) as { scripts: Record<string, string> };
    const files = Object.values(scripts).flatMap((script) => script.match(/[\w@/.-]+\.(ts|mjs)\b/g) ?? []);
    assert.ok(files.length > 10);
    assert.deepEqual(
      files.filter((file) => !existsSync(join(repositoryRoot, file))),
      [],
    );
  });

  it("list the packages of every platform (npm run lockfile)", () => {
    const lockfile = JSON.parse(read("package-lock.json")) as Lockfile;
    assert.deepEqual(findAbsent(lockfile), []);
    const { "": own, ...others } = lockfile.packages;
    const one = Object.keys(others).find((key) => key.includes("darwin"));
    const { [one ?? ""]: removed, ...fewer } = lockfile.packages;
    assert.ok(own !== undefined && removed !== undefined);
    assert.equal(findAbsent({ packages: fewer }).length, 1, "an absent package would be seen");
  });
});

function findErrorCodes(tree: ts.SourceFile): string[] {
  const found: string[] = [];
  walk(tree, (node) => {
    if (ts.isStringLiteralLike(node) && /^SL(-[A-Z0-9]+)+$/.test(node.text)) found.push(node.text);
  });
  return found;
}
