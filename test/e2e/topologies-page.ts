/**
 * Reads the examples of docs/topologies.md and of its subpages, and provides the surrounding code that their fragments
 * assume.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as stormLab from "../../src/index.ts";
import * as trident from "../../src/trident/index.ts";
import { repositoryRoot } from "../kit/index.ts";

/** The code blocks that tests run, named by section heading, with a number for all but a section's first block. */
export const testedExamples = [
  "Writing a topology",
  "The same in Java",
  "The module",
  "A program that submits",
  "A program in Java",
  "Groupings in Java",
  "Results",
  "Results 2",
  "Results in a database",
  "Results in Java",
  "Windows",
  "Joins",
  "Joins 2",
  "State",
  "Each tuple once: Trident",
  "Each tuple once: Trident 2",
  "Windows in event time",
  "Windows in event time 2",
  "Joins across batches",
  "Files and databases",
  "Blobs",
  "Write it in YAML",
] as const;

export type ExampleName = (typeof testedExamples)[number];

/** The English pages, in the order of reading. */
export const topologyPages = [
  "docs/topologies.md",
  ...readdirSync(join(repositoryRoot, "docs", "topologies"))
    .filter((name) => !name.endsWith(".zh.md"))
    .sort()
    .map((name) => `docs/topologies/${name}`),
];

/** Returns the pages' code blocks by name. A tidy test checks that the Chinese pages have the same ones. */
export function readExamples(): Map<string, string> {
  const page = topologyPages.map((path) => readFileSync(join(repositoryRoot, path), "utf8")).join("\n");
  const examples = new Map<string, string>();
  let heading = "";
  let count = 0;
  for (const [, code, title] of page.matchAll(/^ *```\w*\n([\s\S]*?)^ *```|^#+ (.+)/gm)) {
    if (title !== undefined) {
      heading = title;
      count = 0;
    } else examples.set(++count === 1 ? heading : `${heading} ${count}`, code ?? "");
  }
  return examples;
}

/**
 * Returns an example's code. `replacements` substitutes the paths and addresses that do not exist on the test machine.
 */
export function getExample(name: ExampleName, replacements: Readonly<Record<string, string>> = {}): string {
  let code = readExamples().get(name) ?? assert.fail(`docs/topologies.md has no example "${name}"`);
  for (const [printed, actual] of Object.entries(replacements)) {
    assert.ok(code.includes(printed), `the example "${name}" has no ${printed}`);
    code = code.replaceAll(printed, () => actual);
  }
  return code;
}

/** Imports everything, for fragments without imports. Where both packages have a name, `storm-lab` wins. */
export const imports = `
import { ${Object.keys(stormLab)} } from "storm-lab";
import { ${Object.keys(trident).filter((name) => !(name in stormLab))} } from "storm-lab/trident";
`;

/** The module `components.ts`. */
export const components = `
import { readFileSync } from "node:fs";
import { BaseBasicBolt, BaseRichSpout } from "storm-lab";

/** A spout whose first task emits each row once. */
export class Rows extends BaseRichSpout {
  constructor(fields, rows) { super(); this.fields = fields; this.rows = rows; }
  open(conf, context, collector) { this.collector = collector; this.left = context.thisTaskIndex === 0 ? [...this.rows] : []; }
  nextTuple() {
    if (this.left.length === 0) this.collector.exhausted();
    else this.collector.emit(this.left.shift(), this.left.length);
  }
  declareOutputFields(declarer) { declarer.declare(this.fields); }
}
export class LineSpout extends Rows {
  constructor(file) { super(["line"], readFileSync(file, "utf8").trim().split("\\n").map((line) => [line])); }
}
export class CountBolt extends BaseBasicBolt {
  counts = {};
  prepare(conf, context) { context.publish("counts", this.counts); }
  execute(tuple, collector) {
    const word = tuple.getString(0);
    this.counts[word] = (this.counts[word] ?? 0) + 1;
    collector.emit([word, this.counts[word]]);
  }
  declareOutputFields(declarer) { declarer.declare(["word", "count"]); }
}
export class Print extends BaseBasicBolt {
  execute(tuple) { console.log("got", ...tuple.getValues()); }
}
`;

/** Makes a module whose function runs `body` with a `builder`. The body may declare a `conf`. */
export function wrapInModule(body: string): string {
  return `${imports}
import { readFileSync } from "node:fs";
import { CountBolt, Print, Rows } from "./components.ts";
const conf = {};
export default () => {
  const builder = new TopologyBuilder();
  ${body}
  return { name: "example", conf, topology: builder.createTopology() };
};`;
}
