/**
 * Fills the generated parts of docs/book. A part begins with one of these comments, and ends with `<!-- end -->`:
 *
 *     <!-- excerpt: src/storm/executor/acker.ts Acker.finishIfDone -->     a declaration or a member, with its doc comment
 *     <!-- run: zab -->                                                    a golden text of `runsFolder`, in the page's language
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import type { Language } from "../src/platform/i18n/index.ts";
import { type GoldenBlock, parseParts } from "../test/kit/golden-text.ts";

const root = join(import.meta.dirname, "..");
const bookFolder = "docs/book";
const runsFolder = "test/scenarios/teaching/scenarios";
const generatedPart = /^(<!-- (excerpt|run): (\S+)(?: (\S+))? -->)\n[\s\S]*?^<!-- end -->$/gm;

/** Returns each page as it should be, by its path in the repository. */
export function renderBookPages(): Map<string, string> {
  const pages = new Map<string, string>();
  for (const name of readdirSync(join(root, bookFolder)).filter((each) => each.endsWith(".md"))) {
    const path = `${bookFolder}/${name}`;
    pages.set(path, fillPage(read(path), name.endsWith(".zh.md") ? "zh" : "en"));
  }
  return pages;
}

export function fillPage(page: string, language: Language): string {
  return page.replaceAll(generatedPart, (_part, comment: string, kind: string, target: string, name = "") => {
    const body = kind === "run" ? renderRun(target, language) : renderExcerpt(target, name);
    return `${comment}\n\n${body}\n\n<!-- end -->`;
  });
}

/** `name` is a declaration of the file, or `Class.member`. Returns its lines with its doc comment, or throws if there is none. */
export function readDeclaration(path: string, name: string): string {
  const file = ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest, true);
  const [outerName, memberName] = name.split(".");
  const outer = file.statements.find((statement) => getName(statement) === outerName);
  const members = outer !== undefined && ts.isClassDeclaration(outer) ? outer.members : [];
  const node = memberName === undefined ? outer : members.findLast((member) => getName(member) === memberName);
  if (node === undefined) throw new Error(`${bookFolder} names ${name}, which ${path} does not declare`);
  const start = node.getStart(file, true);
  const indent = file.getLineAndCharacterOfPosition(start).character;
  return file.text.slice(start, node.end).replaceAll(new RegExp(`\\n {${indent}}`, "g"), "\n");
}

function getName(node: ts.Statement | ts.ClassElement): string | undefined {
  const declaration = ts.isVariableStatement(node) ? node.declarationList.declarations[0] : node;
  return ts.getNameOfDeclaration(declaration as ts.Declaration)?.getText();
}

function renderExcerpt(path: string, name: string): string {
  return `[\`${name}\`](../../${path}) · \`${path}\`\n\n\`\`\`ts\n${readDeclaration(path, name)}\n\`\`\``;
}

function renderRun(name: string, language: Language): string {
  const blocks = parseParts(read(`${runsFolder}/${name}.txt`)).filter(
    (part): part is GoldenBlock => typeof part !== "string",
  );
  const block = blocks.find(({ args }) => args.includes("--lang") === (language !== "en"));
  if (block === undefined) throw new Error(`${runsFolder}/${name}.txt has no run in the language ${language}`);
  // A timeline ends with the same list of kept promises in every chapter. The verdict above it is enough.
  const lines = block.output.split("\n").filter((line) => !line.startsWith("✓"));
  return `\`\`\`sh\n${[block.verb, ...block.args].join(" ")}\n\`\`\`\n\n\`\`\`text\n${lines.join("\n")}\n\`\`\``;
}

function read(path: string): string {
  return readFileSync(join(root, path), "utf8");
}
