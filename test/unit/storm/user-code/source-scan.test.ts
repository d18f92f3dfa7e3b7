import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findReferences } from "../../../../src/storm/user-code/archive/source-scan.ts";

const listSpecifiers = (source: string) => findReferences(source).map(({ kind, specifier }) => `${kind} ${specifier}`);

describe("the scan of a source file for dependencies", () => {
  it("finds imports in any form", () => {
    const source = `
import a from "./a.ts"; import * as b from './b.ts';
import { c,
  type d } from "c";
import "./e.ts";
export { f } from "./f.ts"; export * from "@scope/g/h";
import{i}from"./i.js";export{j}from"./j.js";
const k = await import("./k.ts"), l = await import( 'l' );
const m = require("./m.cjs");
`;
    assert.deepEqual(listSpecifiers(source), [
      "import ./a.ts",
      "import ./b.ts",
      "import c",
      "import ./e.ts",
      "import ./f.ts",
      "import @scope/g/h",
      "import ./i.js",
      "import ./j.js",
      "import ./k.ts",
      "import l",
      "require ./m.cjs",
    ]);
  });

  it("finds data files named relative to import.meta.url", () => {
    const source = 'read(new URL("../text/words.txt", import.meta.url)); new URL("http://x"); new URL("./no", base);';
    assert.deepEqual(listSpecifiers(source), ["data ../text/words.txt"]);
  });

  it("finds files named relative to the module's folder, and those that are only resolved", () => {
    const source = `join(import.meta.dirname, "a.txt"); path.resolve(__dirname, 'b/c.txt'); join(base, "no");
require.resolve("d/e.wasm"); import.meta.resolve("f");`;
    assert.deepEqual(listSpecifiers(source), ["require d/e.wasm", "import f", "path a.txt", "path b/c.txt"]);
  });

  it("ignores type imports, comments, strings and computed paths", () => {
    const source = `
import type { A } from "./a.ts"; export type { B } from "./b.ts";
// import "./c.ts"
/* import("./d.ts") */
 * require("./e.ts")
const f = "import g"; export const h = "./i.ts";
await import(\`./\${j}.ts\`); require(k); important("l");
`;
    assert.deepEqual(listSpecifiers(source), []);
  });
});
