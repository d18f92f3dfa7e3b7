import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { TestWordSpout } from "../../../../src/storm/flux/classes/test-components.ts";
import { buildTopology, formatResolvedYaml } from "../../../../src/storm/flux/index.ts";
import type { ModulesExports } from "../../../../src/storm/flux/object-factory.ts";
import { BaseWindowedBolt } from "../../../../src/storm/stateful/index.ts";
import {
  BaseBasicBolt,
  type OutputFieldsDeclarer,
  type StormTopology,
  TopologyBuilder,
  type TopologyDefinition,
} from "../../../../src/storm/topology/index.ts";
import { topologyFromThrift, topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import { catchErrorLines, readFiles } from "./flux-folder.ts";

const spout = "org.apache.storm.testing.TestWordSpout";
const counter = "org.apache.storm.testing.TestWordCounter";
const log = "org.apache.storm.flux.wrappers.bolts.LogInfoBolt";

class Bolt extends BaseBasicBolt {
  readonly args: readonly unknown[];
  readonly calls: unknown[] = [];
  field: unknown = undefined;
  static made(...args: readonly unknown[]): Bolt {
    return new Bolt("by the factory", ...args);
  }
  constructor(...args: readonly unknown[]) {
    super();
    this.args = args;
  }
  setSize(size: unknown): void {
    this.calls.push(["size", size]);
  }
  with(...args: readonly unknown[]): void {
    this.calls.push(args);
  }
  override execute(): void {}
  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(true, ["x"]);
  }
}

class Windowed extends BaseWindowedBolt {
  override execute(): void {}
}

class Source {
  readonly id: string;
  constructor(id: string) {
    this.id = id;
  }
  getTopology(config: object): StormTopology {
    const builder = new TopologyBuilder();
    builder.setSpout(`${this.id}${Object.keys(config).length}`, new TestWordSpout());
    return builder.createTopology();
  }
  getNothing(): void {}
}

const topologyModule = (args: readonly string[]): TopologyDefinition => ({
  name: "of the module",
  conf: { "topology.workers": 1, a: args[0] },
  topology: new Source("s").getTopology({}),
});

const modules: ModulesExports = new Map([["./b.ts", { Bolt, Source, Windowed, default: topologyModule, text: "" }]]);

async function build(text: string): Promise<TopologyDefinition> {
  return buildTopology(await readFiles({ "topology.yaml": text }), modules);
}

function buildBoltYaml(more: string, stream = "{ from: s, to: b, grouping: { type: SHUFFLE } }"): string {
  return `name: a
components:
  - { id: one, className: ./b.ts#Bolt, constructorArgs: [1] }
spouts:
  - { id: s, className: ${spout} }
bolts:
  - id: b
    ${more.replaceAll("\n", "\n    ")}
streams:
  - ${stream}
`;
}

async function buildBolt(more: string): Promise<Bolt> {
  return (await build(buildBoltYaml(`className: ./b.ts#Bolt\n${more}`))).topology.makeComponent("b") as Bolt;
}

describe("a topology in YAML", () => {
  it("makes a JoinBolt by its Java name, and checks the arguments of its methods", async () => {
    const createYaml = (window: string) => `name: a
components:
  - { id: ten, className: org.apache.storm.topology.base.BaseWindowedBolt$Count, constructorArgs: [10] }
spouts:
  - { id: s, className: ${spout} }
  - { id: t, className: ${spout} }
bolts:
  - id: b
    className: org.apache.storm.bolt.JoinBolt
    constructorArgs: [SOURCE, s, word]
    configMethods:
      - { name: leftJoin, args: [t, word, s] }
      - { name: select, args: ["s:word, t:word"] }
      - { name: withTumblingWindow, args: [${window}] }
  - { id: l, className: ${log} }
streams:
  - { from: s, to: b, grouping: { type: FIELDS, args: [word] } }
  - { from: t, to: b, grouping: { type: FIELDS, args: [word] } }
  - { from: b, to: l, grouping: { type: FIELDS, args: ["t:word"] } }
`;
    const { topology } = await build(createYaml("{ ref: ten }"));
    const conf = topology.makeComponent("b").getComponentConfiguration?.();
    assert.equal(conf?.["topology.bolts.window.length.count"], 10);
    await assert.rejects(build(createYaml("10")), /JoinBolt.withTumblingWindow cannot be called with \[10\]/);
  });

  it("supports Storm's groupings, resource loads and confs", async () => {
    const { name, conf, topology } = await build(`
name: all
config: { topology.workers: 3 }
spouts:
  - { id: s, className: ${spout}, parallelism: 2, numTasks: 4, onHeapMemoryLoad: 10, offHeapMemoryLoad: 5, cpuLoad: 50 }
bolts:
  - { id: c, className: ${counter}, config: { topology.debug: true } }
  - { id: l, className: ${log} }
  - { id: n, className: ${log} }
streams:
  - { from: s, to: c, grouping: { type: FIELDS, args: [word], streamId: default } }
  - { from: c, to: c, grouping: { type: ALL } }
  - { from: s, to: l, grouping: { type: GLOBAL } }
  - { from: c, to: l, grouping: { type: LOCAL_OR_SHUFFLE } }
  - { from: s, to: n, grouping: { type: NONE } }
  - { from: c, to: n, grouping: { type: CUSTOM, customClass: { className: org.apache.storm.testing.NGrouping, constructorArgs: [1] } } }
  - { from: __system, to: n, grouping: { type: SHUFFLE, streamId: __tick } }
`);
    assert.deepEqual([name, conf], ["all", { "topology.workers": 3 }]);
    const parts = topology.description.components.map(({ id, parallelismHint, conf: own, inputs }) => [
      id,
      parallelismHint,
      own,
      inputs.map(({ componentId, grouping }) => `${componentId} ${Object.values(grouping).join(" ")}`),
    ]);
    assert.deepEqual(parts, [
      ["c", 1, { "topology.debug": true }, ["s fields word", "c all"]],
      ["l", 1, {}, ["s global", "c local-or-shuffle"]],
      ["n", 1, {}, ["s none", "c custom NGrouping"]],
      [
        "s",
        2,
        {
          "topology.tasks": 4,
          "topology.component.resources.onheap.memory.mb": 10,
          "topology.component.resources.offheap.memory.mb": 5,
          "topology.component.cpu.pcore.percent": 50,
        },
        [],
      ],
    ]);
    const grouping = topology.makeGrouping("n", 1);
    grouping.prepare(undefined as never, undefined as never, [9, 8, 7]);
    assert.deepEqual(grouping.chooseTasks(1, []), [7]);
  });

  it("supports windowed bolts, as in Storm's sliding window example", async () => {
    const { topology } = await build(`
name: sliding-window-topology
components:
  - { id: windowLength, className: org.apache.storm.topology.base.BaseWindowedBolt$Count, constructorArgs: [5] }
  - { id: slidingInterval, className: org.apache.storm.topology.base.BaseWindowedBolt$Duration, constructorArgs: [3, SECONDS] }
spouts:
  - { id: s, className: ${spout} }
bolts:
  - id: w
    className: ./b.ts#Windowed
    configMethods: [{ name: withWindow, args: [ref: windowLength, ref: slidingInterval] }]
streams:
  - { from: s, to: w, grouping: { type: FIELDS, args: [word] } }
`);
    const [, windowed] = topology.description.components;
    assert.deepEqual(windowed?.conf, {
      "topology.bolts.window.length.count": 5,
      "topology.bolts.window.sliding.interval.duration.ms": 3000,
    });
  });

  it("may consist of shell components only, which become Storm's own ShellComponents", async () => {
    const { topology } = await build(`
name: shell
spouts:
  - id: lines
    className: org.apache.storm.flux.wrappers.spouts.FluxShellSpout
    constructorArgs: [[node, lines.js], [line]]
bolts:
  - id: split
    className: org.apache.storm.flux.wrappers.bolts.FluxShellBolt
    constructorArgs: [[python3, split.py]]
    configMethods:
      - { name: setDefaultStream, args: [[word]] }
      - { name: setNamedStream, args: [long, [word, length]] }
      - { name: addComponentConfig, args: [split.by, [" "]] }
streams:
  - { from: lines, to: split, grouping: { type: SHUFFLE } }
`);
    const { spouts, bolts } = topologyToThrift(topology.description, "topology.yaml");
    assert.deepEqual(spouts.get("lines")?.spout_object, { shell: { execution_command: "node", script: "lines.js" } });
    const { bolt_object, common } = bolts.get("split") ?? {};
    assert.deepEqual(bolt_object, { shell: { execution_command: "python3", script: "split.py" } });
    assert.deepEqual(
      [...(common?.streams ?? [])],
      [
        ["default", { output_fields: ["word"], direct: false }],
        ["long", { output_fields: ["word", "length"], direct: false }],
      ],
    );
    assert.equal(common?.json_conf, '{"split.by":[" "]}');
  });

  it("omits a bolt without an input stream, with a warning", async () => {
    const text = buildBoltYaml(`className: ${log}`).replace("bolts:", `bolts:\n  - { id: alone, className: ${log} }`);
    const { components, warnings } = (await build(text)).topology.description;
    assert.deepEqual(
      components.map(({ id }) => id),
      ["b", "s"],
    );
    assert.deepEqual(
      warnings.map(({ en }) => en),
      ['topology.yaml:7 "alone" has no input stream, so it is ignored, as in Flux'],
    );
  });
});

describe("an object defined in Flux", () => {
  it("gets long integers with every digit, also on a worker", async () => {
    const definition = buildBoltYaml(
      "className: ./b.ts#Bolt\nconstructorArgs: [123456789012345678]\nconfig: { id: 123456789012345678 }",
    );
    for (const text of [definition, formatResolvedYaml(await readFiles({ "topology.yaml": definition }))]) {
      const { topology } = await build(text);
      assert.deepEqual((topology.makeComponent("b") as Bolt).args, [123456789012345678n]);
      const { bolts } = topologyToThrift(topology.description, "topology.yaml");
      assert.equal(bolts.get("b")?.common.json_conf, '{"id":123456789012345678}');
      assert.deepEqual(topologyFromThrift({ bolts, spouts: new Map(), state_spouts: new Map() }).components[0]?.conf, {
        id: 123456789012345678n,
      });
    }
  });

  it("gets its constructor args, properties and config methods, with references resolved", async () => {
    const { args, calls, field } =
      await buildBolt(`constructorArgs: [a, { ref: one }, { reflist: [one, one] }, { ref: a, b: c }]
properties: [{ name: size, value: 3 }, { name: field, ref: one }]
configMethods: [{ name: with }, { name: with, args: [x, { ref: one }] }]`);
    const [first, one, both, map] = args as [string, Bolt, Bolt[], object];
    assert.deepEqual(
      [first, one.args, both.map((each) => each === one), map],
      ["a", [1], [true, true], { ref: "a", b: "c" }],
    );
    assert.deepEqual([calls[0], calls[1], field === one], [["size", 3], [], true]);
    assert.deepEqual(calls[2], ["x", one]);
  });

  it("is created by its factory method when there are no constructor args", async () => {
    assert.deepEqual((await buildBolt("factory: made\nfactoryArgs: [1]")).args, ["by the factory", 1]);
  });

  it("is created as an instance of its className", async () => {
    const { topology } = await build(buildBoltYaml("className: ./b.ts#Bolt"));
    assert.ok(topology.makeComponent("b") instanceof Bolt);
  });
});

describe("a topology source", () => {
  it("may be an object whose method builds the topology from the config", async () => {
    const source = "topologySource: { className: ./b.ts#Source, constructorArgs: [id] }";
    const { name, conf, topology } = await build(`name: a\nconfig: { b: 1 }\n${source}`);
    assert.deepEqual([name, conf, topology.description.components[0]?.id], ["a", { b: 1 }, "id1"]);
  });

  it("may be a topology module, whose conf the file's config overrides", async () => {
    const source = "topologySource: { className: ./b.ts, constructorArgs: [7] }";
    const { name, conf } = await build(`config: { topology.workers: 2 }\n${source}`);
    assert.deepEqual([name, conf], ["of the module", { "topology.workers": 2, a: "7" }]);
  });
});

describe("an invalid Flux definition", () => {
  const cases: readonly (readonly [name: string, text: string, told: RegExp])[] = [
    [
      "a Java class",
      buildBoltYaml("className: org.apache.storm.kafka.bolt.KafkaBolt"),
      /SL-FLUX-CLASS topology\.yaml:8 .*KafkaBolt not found,storm-lab does not run Java/,
    ],
    [
      "a misspelt class of Storm's",
      buildBoltYaml(`className: ${log}s`),
      /SL-FLUX-CLASS topology\.yaml:8 .*probably misspelt/,
    ],
    [
      "a class that its module lacks",
      buildBoltYaml("className: ./b.ts#text"),
      /SL-FLUX-CLASS topology\.yaml:8 .*exports Bolt, Source/,
    ],
    [
      "arguments that Storm's class does not take",
      buildBoltYaml(`className: ${log}\nconstructorArgs: [1]`),
      /topology\.yaml:9 new LogInfoBolt cannot be called with \[1\],.*arguments: \(\)/,
    ],
    [
      "too many arguments for a method of Storm's class",
      buildBoltYaml(
        `className: org.apache.storm.flux.wrappers.bolts.FluxShellBolt
constructorArgs: [[a, b]]
configMethods:
  - { name: addComponentConfig, args: [a, b, c] }`,
      ),
      /SL-FLUX-CLASS topology\.yaml:11 FluxShellBolt\.addComponentConfig cannot .*arguments: \(String, Object\)/,
    ],
    [
      "a method that is not there",
      buildBoltYaml("className: ./b.ts#Bolt\nconfigMethods:\n  - name: without"),
      /SL-FLUX-CLASS topology\.yaml:10 .*no method without/,
    ],
    [
      "a property that is not there",
      buildBoltYaml("className: ./b.ts#Bolt\nproperties:\n  - { name: none, value: 1 }"),
      /SL-FLUX-CLASS topology\.yaml:10 Bolt has no none/,
    ],
    [
      "a reference to nothing",
      buildBoltYaml("className: ./b.ts#Bolt\nconstructorArgs:\n  - ref: two"),
      /SL-FLUX-FILE topology\.yaml:10 component "two" is not defined .*: one/,
    ],
    [
      "a stream to a spout",
      buildBoltYaml(`className: ${log}`, "{ from: s, to: s, grouping: { type: ALL } }"),
      /SL-FLUX-FILE topology\.yaml:10 .*bolts: –/,
    ],
    [
      "a stream from nowhere",
      buildBoltYaml(`className: ${log}`, "{ from: x, to: b, grouping: { type: ALL } }"),
      /SL-FLUX-FILE topology\.yaml:10 stream source x /,
    ],
    [
      "fields without names",
      buildBoltYaml(`className: ${log}`, "{ from: s, to: b, grouping: { type: FIELDS } }"),
      /SL-FLUX-FILE topology\.yaml:10 a FIELDS grouping/,
    ],
    [
      "a field that is not there",
      buildBoltYaml(`className: ${log}`, "{ from: s, to: b, grouping: { type: FIELDS, args: [x] } }"),
      /SL-FIELD-UNKNOWN topology\.yaml:10 /,
    ],
    [
      "a stream that is not declared",
      buildBoltYaml(`className: ${log}`, "{ from: s, to: b, grouping: { type: ALL, streamId: x } }"),
      /SL-STREAM-UNKNOWN topology\.yaml:10 /,
    ],
    [
      "a bolt for a spout",
      `name: a\nspouts:\n  - { id: s, className: ${spout} }\n  - { id: b, className: ${log} }`,
      /SL-COMPONENT-KIND topology\.yaml:4 /,
    ],
    ["too many executors", buildBoltYaml(`className: ${log}\nparallelism: 0`), /SL-PARALLELISM topology\.yaml:7 /],
    ["a topology without spouts", "name: a", /SL-NO-SPOUT topology\.yaml:1 /],
    [
      "a topology without a name",
      `spouts: [{ id: s, className: ${spout} }]`,
      /SL-FLUX-FILE topology\.yaml:1 the topology has no name/,
    ],
    [
      "a name that Storm refuses",
      `spouts: [{ id: s, className: ${spout} }]\nname: a.b`,
      /SL-TOPOLOGY-NAME topology\.yaml:2 /,
    ],
    [
      "two ways to make a topology",
      `${buildBoltYaml(`className: ${log}`)}topologySource: { className: ./b.ts }`,
      /SL-FLUX-FILE topology\.yaml:11 /,
    ],
    [
      "a source without its method",
      "name: a\ntopologySource: { className: ./b.ts#Source, methodName: x }",
      /SL-FLUX-CLASS topology\.yaml:2 .*no method x/,
    ],
    [
      "a source that gives nothing",
      "name: a\ntopologySource: { className: ./b.ts#Source, methodName: getNothing }",
      /SL-FLUX-CLASS topology\.yaml:2 .*did not return a topology/,
    ],
    [
      "a worker hook",
      `${buildBoltYaml(`className: ${log}`)}workerHooks: [{ id: h, className: a.Hook }]`,
      /SL-FLUX-CLASS topology\.yaml:11 .*hook h/,
    ],
  ];
  for (const [name, text, expected] of cases)
    it(`is refused at its line: ${name}`, async () => {
      assert.match((await catchErrorLines(build(text))).join(), expected);
    });
});

describe("Flux's rules for included files", () => {
  const main = `${buildBoltYaml("className: ./b.ts#Bolt")}includes: [{ file: more.yaml }]`;
  const include = async (more: string, text = main) =>
    buildTopology(await readFiles({ "topology.yaml": text, "more.yaml": more }), modules);

  it("are named for a reference to a component that is created later", async () => {
    const built = include("components: [{ id: two, className: ./b.ts#Bolt }]", main.replace("[1]", "[{ ref: two }]"));
    assert.match((await catchErrorLines(built)).join("\n"), /"two" at more\.yaml:1 .*\n.*included files .*last/);
  });

  it("give one warning for an ignored hook, and one with both places of a replaced stream", async () => {
    const { topology } = await include(
      "workerHooks: [{ id: h, className: ./b.ts#Bolt }]\nstreams: [{ from: s, to: b, grouping: { type: ALL } }]",
    );
    assert.match(
      topology.description.warnings.map(({ en }) => en).join("\n"),
      /^more\.yaml:1 .*workerHooks.*\ntopology\.yaml:10 the SHUFFLE .* ALL grouping of more\.yaml:2; .*to streams$/,
    );
  });
});

it("Storm's PartialKeyGrouping uses the given fields, or else the first one", async () => {
  for (const [args, field] of [
    ["", "word"],
    ["{ ref: key }", "count"],
  ]) {
    const { topology } = await build(`name: a
components: [{ id: key, className: org.apache.storm.tuple.Fields, constructorArgs: [[count]] }]
spouts: [{ id: s, className: ${spout} }]
bolts: [{ id: c, className: ${counter} }, { id: l, className: ${log} }]
streams:
  - { from: s, to: c, grouping: { type: SHUFFLE } }
  - from: c
    to: l
    grouping: { type: CUSTOM, customClass: { className: org.apache.storm.grouping.PartialKeyGrouping, constructorArgs: [${args}] } }
`);
    const last = topology.description.components.find(({ id }) => id === "l");
    assert.deepEqual(last?.inputs[0]?.grouping, { type: "partial-key", fields: [field] });
  }
});
