import assert from "node:assert/strict";
import { it } from "node:test";
import { findMistakeHint } from "../../../../src/storm/user-code/errors/mistake-hints.ts";

it("a call of one of Storm's Java methods gets a hint with the form that works here", () => {
  const getHint = (call: string) => findMistakeHint(new TypeError(`${call} is not a function`))?.en;
  assert.equal(
    getHint("context.getThisComponentId"),
    "use context.thisComponentId instead of Storm's getThisComponentId()",
  );
  assert.equal(getHint("context.getThisTaskIndex"), "use context.thisTaskIndex instead of Storm's getThisTaskIndex()");
  assert.equal(getHint("this.words.inc"), "use counter.increment() instead of Storm's inc()");
  assert.equal(
    getHint("input.getLongByField"),
    "use tuple.getNumberByField(field) instead of Storm's getLongByField()",
  );
  assert.equal(getHint("this.ownMethod"), undefined);
});

it("an addon that was built for another Node gets a hint with storm-lab's Node", () => {
  // Node 24.21 says this about better-sqlite3 12.11.1, when the npm of Node 20 has installed it.
  const error = new Error("The module 'better_sqlite3.node'\nwas compiled against a different Node.js version using");
  assert.match(findMistakeHint(error)?.en ?? "", /Install Node \d+.*`npm rebuild`/);
});

it("an import that is not found gets a hint to install the package or to write the extension", () => {
  // The messages are Node 24's.
  const getHint = (what: string) => findMistakeHint(new Error(`Cannot find ${what} imported from /p/topology.ts`))?.en;
  assert.match(getHint("package 'ms'") ?? "", /`npm install ms`/);
  assert.match(getHint("package '@scope/name'") ?? "", /`npm install @scope\/name`/);
  assert.equal(getHint("package 'storm-lab'"), undefined);
  assert.match(getHint("module '/p/parse'") ?? "", /such as parse\.ts/);
  assert.equal(getHint("module '/p/prase.ts'"), undefined);
});
