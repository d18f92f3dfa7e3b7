/** Checks the help of every command: its summary, its arguments and options, and that its examples parse. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import ts from "typescript";
import { readExplanations } from "../../scripts/docs/error-definitions.ts";
import { type CommandSpec, commandTable, parseCommandLine, type Terminal } from "../../src/cli/index.ts";
import { languages } from "../../src/platform/i18n/index.ts";
import { repositoryRoot } from "../kit/index.ts";
import { codeFiles } from "./repository.ts";
import { walk } from "./rule.ts";

interface CommandEntry {
  readonly path: string;
  readonly spec: CommandSpec;
}

const silent: Terminal = {
  write: () => {},
  style: (_colour, text) => text,
  interactive: false,
  hideCursor: () => {},
  showCursor: () => {},
  resetCursor: () => {},
  columns: 100,
  rows: 40,
};
const commands = commandTable.flatMap((spec) => flattenCommands(spec, ""));
// The hints of the doctor's findings are general sentences, and have a test of their own.
const hintFiles = codeFiles.filter(
  ({ path, text }) =>
    /^(src|provision|labs)\/(?!doctor\/texts|storm\/health\/texts)/.test(path) && /hint|suggest/.test(text),
);

describe("the command table", () => {
  it("has a one-line summary of each command, argument and option, in each language", () => {
    const nameless = commands.flatMap(({ path, spec }) =>
      [spec, ...(spec.args ?? []), ...(spec.options ?? [])]
        .filter(({ summary }) => !languages.every((language) => isOneLine(summary[language])))
        .map(() => path),
    );
    assert.deepEqual(nameless, []);
    assert.ok(commands.length > 50);
  });

  it("names no command and no option of a command twice", () => {
    const twice = [commandTable, ...commands.map(({ spec }) => spec.subcommands ?? [])].flatMap((siblings) =>
      siblings.map(({ name }) => name).filter((name, index, names) => names.indexOf(name) !== index),
    );
    const flags = commands.flatMap(({ path, spec }) => {
      const names = (spec.options ?? []).flatMap((option) => option.flags.match(/(?<![\w-])--?[a-z][\w-]*/gi) ?? []);
      return names.filter((name, index) => names.indexOf(name) !== index).map((name) => `${path} ${name}`);
    });
    assert.deepEqual([...twice, ...flags], []);
  });

  it("has an example for each command that help lists", () => {
    const without = commands
      .filter(({ spec }) => spec.run !== undefined && spec.hidden !== true && (spec.examples ?? []).length === 0)
      .map(({ path }) => path);
    assert.deepEqual(without, []);
  });

  it("accepts each command in an error's hint, exactly as printed", async () => {
    const lines = hintFiles.flatMap(({ path, tree }) =>
      findSuggested(tree).flatMap((line) => findCommands(line, /^storm-lab (.*)/g, path)),
    );
    assert.deepEqual(await findRejected(lines), []);
    assert.ok(lines.length > 100);
  });

  it("is referenced in hints only through `suggest`, never by a command in the hint's text", () => {
    const inSentences = hintFiles.flatMap(({ path, tree }) =>
      findHints(tree).flatMap((hint) => findCommands(hint, inSentence, path)),
    );
    assert.deepEqual(inSentences, []);
  });

  it("accepts each command in the hint of an error code or of a doctor's finding, in each language", async () => {
    const lines = readExplanations(repositoryRoot).flatMap(({ code, hint }) =>
      languages.flatMap((language) => findCommands(hint[language], inSentence, code)),
    );
    assert.deepEqual(await findRejected(lines), []);
    // A variadic command would parse the rest of the sentence as arguments.
    assert.deepEqual(
      lines.filter(({ args }) => args.some((word) => /^(a|and|it|of|on|or|the|to|with)$/.test(word))),
      [],
    );
    assert.ok(lines.length > 100);
  });

  for (const { path, spec } of commands) {
    for (const [commandLine, meaning] of spec.examples ?? []) {
      it(`accepts the example storm-lab ${commandLine}`, async () => {
        assert.ok(commandLine === path || commandLine.startsWith(`${path} `), `an example of ${path} begins with it`);
        for (const language of languages) assert.ok(isOneLine(meaning[language]), `${language}: ${commandLine}`);
        const found = await parseCommandLine(commandLine.match(/"[^"]*"|\S+/g) ?? [], commandTable, "0", silent, {});
        assert.equal(found?.spec, spec);
        if (spec.takesLine === true) return;
        const passedOn = (spec.options ?? []).filter((option) => option.passedOn === true).map(({ flags }) => flags);
        const unknown = found.input.rest.filter(
          (word) =>
            word.startsWith("-") && !/^--(input|tasks)$/.test(word) && !passedOn.some((flags) => flags.includes(word)),
        );
        assert.deepEqual(unknown, [], "only options of topologies are left to the command");
      });
    }
  }
});

/** In running text a command ends at three spaces, a comma, a backtick, a colon, a full stop or a Chinese word. */
const inSentence = /storm-lab ((?:(?! {3}|[;,)`，；：、。（）\p{Script=Han}]|[.:]( |$)).)*)/gu;

interface Hinted {
  /** The file or the error code. */
  readonly where: string;
  readonly args: readonly string[];
}

function findCommands(hint: string, pattern: RegExp, where: string): Hinted[] {
  return [...hint.matchAll(pattern)]
    .map(([, line = ""]) => ({ where, args: line.trim().split(" ") }))
    .filter(({ args }) => commandTable.some(({ name }) => name === args[0]));
}

async function findRejected(lines: readonly Hinted[]): Promise<string[]> {
  const refused: string[] = [];
  for (const { where, args } of lines) {
    await parseCommandLine(args, commandTable, "0", silent, {}).catch((error: Error) =>
      refused.push(`${where}: storm-lab ${args.join(" ")}: ${error.message}`),
    );
  }
  return refused;
}

/** Returns the sentences of each `hint`. */
function findHints(tree: ts.Node): string[] {
  const texts: string[] = [];
  walk(tree, (node) => {
    if (!ts.isPropertyAssignment(node) || node.name.getText() !== "hint" || isGeneralHint(node)) return;
    const suggested = findSuggested(node);
    texts.push(...listTexts(node.initializer).filter((text) => !suggested.includes(text)));
  });
  return texts;
}

/** Detects the generic hint of an error whose occurrences have their own hints. Such hints are tested separately. */
function isGeneralHint({ parent: definition }: ts.PropertyAssignment): boolean {
  const find = (name: string) => definition.properties.find((property) => property.name?.getText() === name);
  const described = find("describe");
  return find("meaning") !== undefined && (described === undefined || /\bhint\b/.test(described.getText()));
}

/** Returns the command lines that `suggest` and `suggestCommand` get. */
function findSuggested(tree: ts.Node): string[] {
  const lines: string[] = [];
  walk(tree, (node) => {
    if (!ts.isCallExpression(node)) return;
    const name = node.expression.getText();
    if (name === "suggestCommand") lines.push(...node.arguments.flatMap(listTexts));
    if (name === "suggest") lines.push(...node.arguments.slice(1).flatMap(listTexts));
  });
  return lines;
}

/** Lists a node's strings, replacing each placeholder with `1`, which is valid as both a name and a number. */
function listTexts(node: ts.Node): string[] {
  if (ts.isStringLiteralLike(node)) return [node.text];
  if (ts.isTemplateExpression(node))
    return [node.head.text + node.templateSpans.map(({ literal }) => `1${literal.text}`).join("")];
  const texts: string[] = [];
  ts.forEachChild(node, (child) => void texts.push(...listTexts(child)));
  return texts;
}

function isOneLine(text: string): boolean {
  return text.trim() !== "" && !text.includes("\n");
}

function flattenCommands(spec: CommandSpec, above: string): CommandEntry[] {
  const path = `${above}${spec.name}`;
  return [{ path, spec }, ...(spec.subcommands ?? []).flatMap((sub) => flattenCommands(sub, `${path} `))];
}
