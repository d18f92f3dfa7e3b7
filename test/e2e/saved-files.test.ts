/** Runs the built program, which loads jschardet from a file of its own, on files that Windows has saved. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { createTemporaryDirectory, repositoryRoot } from "../kit/index.ts";
import { encodeGbk, savedForms } from "../kit/saved-text.ts";
import { runLocalJson } from "./local-runs.ts";

it("the starter word count gives the same counts however its text was saved", async () => {
  await using directory = await createTemporaryDirectory();
  const path = directory.join("text.txt");
  for (const [form, bytes] of savedForms("red 北京\n北京 red\nred\n")) {
    await writeFile(path, bytes);
    const { result } = await runLocalJson([join(repositoryRoot, "src/templates/typescript/topology.ts"), path]);
    assert.deepEqual(result.counts, { red: 3, 北京: 2 }, form);
  }
});

it("a TypeScript source keeps its Chinese however it was saved", async () => {
  await using directory = await createTemporaryDirectory();
  const path = directory.join("topology.ts");
  const source = `import { BaseRichSpout, TopologyBuilder } from "storm-lab";
class City extends BaseRichSpout {
  open(_conf: object, context, collector) { context.publish("counts", new Map([["北京 上海", 1]])); this.out = collector; }
  nextTuple(): void { this.out.exhausted(); }
  declareOutputFields(declarer) { declarer.declare(["city"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("city", new City());
  return { name: "city", topology: builder.createTopology() };
};
`;
  for (const [form, bytes] of savedForms(source)) {
    await writeFile(path, bytes);
    assert.deepEqual((await runLocalJson([path])).result.counts, { "北京 上海": 1 }, form);
  }
});

it("a CommonJS source and what it requires keep their Chinese however they were saved", async () => {
  await using directory = await createTemporaryDirectory();
  const files = {
    "topology.cjs": `const { BaseRichSpout, TopologyBuilder } = require("storm-lab");
const names = ["北京 上海", require("./city.js"), require("./city.json")];
class City extends BaseRichSpout {
  open(_conf, context, collector) { context.publish("counts", new Map([[names.join(), 1]])); this.out = collector; }
  nextTuple() { this.out.exhausted(); }
  declareOutputFields(declarer) { declarer.declare(["city"]); }
}
module.exports = () => {
  const builder = new TopologyBuilder();
  builder.setSpout("city", new City());
  return { name: "city", topology: builder.createTopology() };
};
`,
    "city.js": 'module.exports = "广州";\n',
    "city.json": '"南京"\n',
  };
  for (const form of savedForms("").keys()) {
    for (const [name, text] of Object.entries(files))
      await writeFile(directory.join(name), savedForms(text).get(form)!);
    const { result } = await runLocalJson([directory.join("topology.cjs")]);
    assert.deepEqual(result.counts, { "北京 上海,广州,南京": 1 }, form);
  }
});

it("a Flux file, its include, its filter and its source keep their Chinese in GBK", async () => {
  await using directory = await createTemporaryDirectory();
  const files = {
    "topology.yaml": `name: cities
includes: [{ file: more.yaml }]
spouts: [{ id: cities, className: "./parts.ts#CitySpout", constructorArgs: [北京, "\${city}", { ref: more }] }]
`,
    "more.yaml": 'components: [{ id: more, className: "./parts.ts#Name", constructorArgs: [广州] }]\n',
    "filter.properties": "city=上海\n",
    "parts.ts": `import { BaseRichSpout } from "storm-lab";
export class Name { name: string; constructor(name: string) { this.name = name; } }
export class CitySpout extends BaseRichSpout {
  constructor(first, second, third) { super(); this.names = [first, second, third.name, "南京"]; }
  open(_conf, context, collector) {
    this.collector = collector;
    context.publish("counts", new Map(this.names.map((name) => [name, 1])));
  }
  nextTuple() { this.collector.exhausted(); }
  declareOutputFields(declarer) { declarer.declare(["city"]); }
}
`,
  };
  for (const [name, text] of Object.entries(files)) await writeFile(directory.join(name), encodeGbk(text));
  const { result } = await runLocalJson([
    directory.join("topology.yaml"),
    "--filter",
    directory.join("filter.properties"),
  ]);
  assert.deepEqual(result.counts, { 北京: 1, 上海: 1, 广州: 1, 南京: 1 });
});
