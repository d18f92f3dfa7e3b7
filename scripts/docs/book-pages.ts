/**
 * Fills the generated parts of docs/book. A part begins with one of these comments, and ends with `<!-- end -->`:
 *
 *     <!-- program: WordCount -->                                    a program of docs/book/programs,
 *                                                                    in Java and in TypeScript
 *     <!-- output: word-count -->                                    what a program prints
 *     <!-- excerpt: src/storm/executor/acker.ts Acker.ack -->        a declaration or a member
 *     <!-- run: zab -->                                              a golden text, in the page's language
 *
 * An excerpt or a run may be followed by a line selection: `"one line" "first line".."last line"`. Each is named by a
 * piece of its text.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import type { Language, Text } from "../../src/platform/i18n/index.ts";
import { type GoldenBlock, parseParts } from "../../test/kit/golden-text.ts";

const root = join(import.meta.dirname, "..", "..");
const bookFolder = "docs/book";
const runsFolder = "test/scenarios/teaching/scenarios";
const generatedPart = /^(<!-- (program|output|excerpt|run): (\S+) ?(.*) -->)\n[\s\S]*?^<!-- end -->$/gm;
const renderers = { program: renderProgram, output: renderOutput, excerpt: renderExcerpt, run: renderRun };

/** Returns the generated content of each page, keyed by repository path. */
export function renderBookPages(): Map<string, string> {
  const pages = new Map<string, string>();
  for (const name of readdirSync(join(root, bookFolder)).filter((each) => each.endsWith(".md"))) {
    const path = `${bookFolder}/${name}`;
    pages.set(path, fillPage(read(path), name.endsWith(".zh.md") ? "zh" : "en"));
  }
  return pages;
}

export function fillPage(page: string, language: Language): string {
  return page.replaceAll(
    generatedPart,
    (_part, comment: string, kind: keyof typeof renderers, target: string, rest: string) => {
      return `${comment}\n\n${renderers[kind](target, language, rest)}\n\n<!-- end -->`;
    },
  );
}

/**
 * `name` is a declaration of the file, or `Class.member`.
 * Returns its lines without its doc comment, or throws if there is none.
 */
export function readDeclaration(path: string, name: string): string[] {
  const file = ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest, true);
  const [outerName, memberName] = name.split(".");
  const outer = file.statements.find((statement) => getName(statement) === outerName);
  const members = outer !== undefined && ts.isClassDeclaration(outer) ? outer.members : [];
  const node = memberName === undefined ? outer : members.findLast((member) => getName(member) === memberName);
  if (node === undefined) throw new Error(`${bookFolder} names ${name}, which ${path} does not declare`);
  return file.text.slice(file.text.lastIndexOf("\n", node.getStart(file)) + 1, node.end).split("\n");
}

/**
 * Returns selected lines of a golden run in both languages. `selection` quotes the English text. Omitted lines are
 * replaced with `…`.
 */
export function readRun(name: string, selection = ""): Text[] {
  // Omit the timeline's closing list of verified properties, which is the same in every chapter.
  const [en = [], zh = []] = readBlocks(name).map(({ output }) =>
    output.split("\n").filter((line) => !line.startsWith("✓")),
  );
  if (en.length !== zh.length) throw new Error(`the run ${name} has different lines in Chinese and English`);
  return selectLines(en, selection, name).map((index) => ({ en: en[index] ?? "…", zh: zh[index] ?? "…" }));
}

function getName(node: ts.Statement | ts.ClassElement): string | undefined {
  const declaration = ts.isVariableStatement(node) ? node.declarationList.declarations[0] : node;
  return ts.getNameOfDeclaration(declaration as ts.Declaration)?.getText();
}

/** Returns the indexes of the selected lines, with -1 for each gap between them. An empty selection means all lines. */
function selectLines(lines: readonly string[], selection: string, source: string): number[] {
  const indexes: number[] = [];
  const find = (piece: string, from: number) => {
    const found = lines.findIndex((line, index) => index >= from && line.includes(piece));
    if (found < 0) throw new Error(`${bookFolder} names the line "${piece}", which ${source} does not have`);
    return found;
  };
  for (const [, first = "", last = first] of selection.matchAll(/"([^"]+)"(?:\.\."([^"]+)")?/g)) {
    const next = (indexes.at(-1) ?? -1) + 1;
    const start = find(first, next);
    if (next > 0 && start > next) indexes.push(-1);
    for (let index = start; index <= find(last, start); index++) indexes.push(index);
  }
  return indexes.length > 0 ? indexes : [...lines.keys()];
}

/** Java is shown first, and TypeScript is folded. The imports and the comment above them are left out. */
function renderProgram(name: string, language: Language): string {
  const renderFile = (title: string, file: string, syntax: string, open: string) => {
    const path = `${bookFolder}/programs/${file}`;
    if (!existsSync(join(root, path)) && open === "") return [];
    const text = read(path);
    const code = renderCode(text.slice(text.indexOf("\n\n")).trim().split("\n"), syntax, language);
    return `<details${open}><summary>${title}</summary>\n\n[${file}](programs/${file})\n\n${code}\n\n</details>`;
  };
  const inKebabCase = name.replaceAll(/(?<=.)[A-Z]/g, "-$&").toLowerCase();
  return [renderFile("Java", `${name}.java`, "java", " open"), renderFile("TypeScript", `${inKebabCase}.ts`, "ts", "")]
    .flat()
    .join("\n");
}

function renderOutput(name: string): string {
  const block = ["chapters", "exercises"]
    .flatMap((file) => readBlocks(`programs/${file}`))
    .find(({ verb }) => verb === name);
  if (block === undefined) throw new Error(`${runsFolder}/programs has no output named ${name}`);
  return renderFence("text", [block.output]);
}

function renderExcerpt(path: string, language: Language, rest: string): string {
  const [name = ""] = rest.split(" ");
  const all = readDeclaration(path, name);
  const indexes = selectLines(all, rest, name);
  // A gap is indented like the deeper one of its neighbours.
  const getGap = (at: number) =>
    " ".repeat(Math.max(...[at - 1, at + 1].map((near) => getIndent(all[indexes[near] ?? 0] ?? ""))));
  const lines = indexes.map((index, at) => all[index] ?? `${getGap(at)}// …`);
  return `[\`${name}\`](../../${path}) · \`${path}\`\n\n${renderCode(lines, "ts", language)}`;
}

function renderRun(name: string, language: Language, selection: string): string {
  const block = readBlocks(name).find(({ args }) => args.includes("--lang") === (language !== "en"));
  if (block === undefined) throw new Error(`${runsFolder}/${name}.txt has no run in the language ${language}`);
  const lines = readRun(name, selection).map((line) => line[language]);
  return `${renderFence("sh", [[block.verb, ...block.args].join(" ")])}\n\n${renderFence("text", lines)}`;
}

/** Renders a code block, dropping comment lines that are not in the page's language. */
function renderCode(lines: readonly string[], syntax: string, language: Language): string {
  const isForeign = (line: string) => /^\s*\/\/ [^…]/.test(line) && /\p{sc=Han}/u.test(line) !== (language === "zh");
  const kept = lines.filter((line) => !isForeign(line));
  const indent = Math.min(...kept.filter((line) => line !== "").map(getIndent));
  return renderFence(
    syntax,
    kept.map((line) => line.slice(indent)),
  );
}

function getIndent(line: string): number {
  return line.length - line.trimStart().length;
}

function renderFence(syntax: string, lines: readonly string[]): string {
  return [`\`\`\`${syntax}`, ...lines, "```"].join("\n");
}

function readBlocks(name: string): GoldenBlock[] {
  return parseParts(read(`${runsFolder}/${name}.txt`)).filter((part) => typeof part !== "string");
}

function read(path: string): string {
  return readFileSync(join(root, path), "utf8");
}
