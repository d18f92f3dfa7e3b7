/** Checks the docstrings of the published packages: everything says what it is, and the examples compile. */
import assert from "node:assert/strict";
import { basename, join } from "node:path";
import { it } from "node:test";
import ts from "typescript";
import { repositoryRoot } from "../kit/index.ts";

interface Exported {
  readonly name: string;
  readonly entry: string;
  readonly isValue: boolean;
  readonly summary: string;
  readonly example: string;
}

/** Where both packages export a name, an example of Trident means Trident's. */
const entries = ["src/trident/index.ts", "src/index.ts"].map((path) => join(repositoryRoot, path));
const config = ts.readConfigFile(join(repositoryRoot, "tsconfig.json"), ts.sys.readFile).config;
const options: ts.CompilerOptions = {
  ...ts.parseJsonConfigFileContent(config, ts.sys, repositoryRoot).options,
  noEmit: true,
};

it("every export of the packages has a summary, and every exported value an example that compiles", () => {
  const program = ts.createProgram(entries, options);
  const all = entries.flatMap((entry) => exportsOf(program, entry));
  const values = all.filter(({ isValue }) => isValue);
  assert.ok(values.length > 40);
  const bare = all.filter(({ summary, example, isValue }) => summary === "" || (isValue && example === ""));
  assert.deepEqual(
    bare.map(({ name }) => name),
    [],
  );
  const files = values.map(({ name, entry, example }): [string, string] => [
    join(entry, "..", `example-${name}.ts`),
    `${importsFor(example, entry, all)}${example}\nexport {};\n`,
  ]);
  assert.deepEqual(mistakesIn(new Map(files), program), []);
});

function exportsOf(program: ts.Program, entry: string): Exported[] {
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(entry) as ts.SourceFile) as ts.Symbol;
  return checker.getExportsOfModule(module).map((alias) => {
    const symbol = alias.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias;
    const isTypeOnly = alias.declarations?.some((node) => ts.isTypeOnlyExportDeclaration(node)) ?? false;
    const example = symbol.getJsDocTags(checker).find(({ name }) => name === "example");
    return {
      ...{ name: alias.name, entry, isValue: !isTypeOnly && (symbol.flags & ts.SymbolFlags.Value) !== 0 },
      summary: ts.displayPartsToString(symbol.getDocumentationComment(checker)),
      example: ts.displayPartsToString(example?.text),
    };
  });
}

/** Imports each exported name that the example uses and does not declare. */
function importsFor(example: string, entry: string, all: readonly Exported[]): string {
  const own = new Set([...example.matchAll(/class (\w+)/g)].map(([, name]) => name));
  const used = new Set(example.match(/\b[A-Za-z]\w*/g));
  const inOrder = all.toSorted((one, other) => Number(other.entry === entry) - Number(one.entry === entry));
  const first = inOrder.filter(({ name }, index) => inOrder.findIndex((each) => each.name === name) === index);
  const wanted = first.filter(({ name }) => used.has(name) && !own.has(name));
  const words = ({ name, isValue }: Exported) => (isValue ? name : `type ${name}`);
  return wanted.map((each) => `import { ${words(each)} } from ${JSON.stringify(each.entry)};\n`).join("");
}

/** Compiles texts that are in no file. */
function mistakesIn(files: ReadonlyMap<string, string>, before: ts.Program): string[] {
  const host = ts.createCompilerHost(options);
  const { getSourceFile, fileExists, readFile } = host;
  host.fileExists = (path) => files.has(path) || fileExists(path);
  host.readFile = (path) => files.get(path) ?? readFile(path);
  host.getSourceFile = (path, ...rest) => {
    const text = files.get(path);
    return text === undefined ? getSourceFile(path, ...rest) : ts.createSourceFile(path, text, ts.ScriptTarget.ESNext);
  };
  const program = ts.createProgram([...files.keys()], options, host, before);
  return [...files.keys()].flatMap((path) =>
    ts
      .getPreEmitDiagnostics(program, program.getSourceFile(path))
      .map(({ messageText }) => `${basename(path)}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`),
  );
}
