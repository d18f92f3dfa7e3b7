/** Checks that a chunk converted to a script behaves like the original ES module. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { runInThisContext } from "node:vm";
import { toChunkScript } from "../../../scripts/program/chunk-script.ts";

const loader = {
  loadChunk: (name: string) => ({ one: 1, two: 2, name }),
  loadBuiltin: (name: string) => ({ default: `default of ${name}`, named: `named of ${name}` }),
  importChunk: async (name: string) => ({ name }),
  import: async (name: string, options: unknown) => ({ name, options }),
  meta: { url: "file:///dist/loader.js" },
};

function run(source: string): unknown {
  const module = { exports: (_loader: unknown): unknown => null };
  runInThisContext(`(function (module) {${toChunkScript(source).text}\n})`, "chunk.cjs")(module);
  return module.exports(loader);
}

describe("toChunkScript", () => {
  it("binds each form of import, and returns the exports", () => {
    const source = `import {\n  one,\n  two as second\n} from "./chunk-A.cjs";
import whole, { named } from "a";
import * as all from "b";
var list = [one, second, whole, named, all.named, import.meta.url];
export {\n  list as values,\n  second\n};\n`;
    const values = [1, 2, "default of a", "named of a", "named of b", loader.meta.url];
    assert.deepEqual(run(source), { values, second: 2 });
    assert.deepEqual(toChunkScript(source).importedChunks, ["chunk-A.cjs"]);
  });

  it("supports `export default`, but not `export * from`", () => {
    assert.deepEqual(run("export default 1 + 1;\n"), { default: 2 });
    assert.throws(() => run('export * from "a";\n'), /not supported/);
  });

  it("returns a promise only if it awaits at its top level", async () => {
    const source = `var a = await import("./chunk-A.cjs"), b = await import("b" + 1, { with: {} });\nexport {\n  a,\n  b\n};\n`;
    assert.deepEqual(await run(source), { a: { name: "chunk-A.cjs" }, b: { name: "b1", options: { with: {} } } });
    assert.equal(toChunkScript("async function f() {\n  await f();\n}\n").isAsync, false);
  });

  it("does not change a string that looks like an import", () => {
    const text = 'a\nimport { b } from "./chunk-B.cjs";\nimport("c")';
    assert.deepEqual(run(`var text = \`${text}\`;\nexport {\n  text\n};\n`), { text });
  });

  it("is ASCII, and its regular expressions match as before", () => {
    const source = 'var found = /[，；]/.test("\\uFF1B");\nexport {\n  found\n};\n';
    assert.match(toChunkScript(source).text, /^[\n -~]*$/);
    assert.deepEqual(run(source), { found: true });
  });

  it("preserves line numbers", () => {
    const source = 'import {\n  one,\n  two\n} from "./chunk-A.cjs";\nthrow new Error("in line 5");\n';
    assert.throws(() => run(source), { stack: /chunk\.cjs:5:/ });
  });
});
