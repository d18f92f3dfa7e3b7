import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { explainTrace } from "../../../../src/java/diagnose/mistakes.ts";
import {
  type Bolt,
  type ComponentCommon,
  InvalidTopologyException,
  type SpoutSpec,
  type StormTopology,
} from "../../../../src/platform/wire/thrift/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { validateName, validateSubmission, validateTopology } from "../../../../src/storm/nimbus/validate-topology.ts";

const cluster = new StormConf({});
const shell = (id: string) => ({ shell: { execution_command: "storm-lab", script: `component topology.ts#${id}` } });
const common = (overrides: Partial<ComponentCommon> = {}): ComponentCommon => ({
  inputs: [],
  streams: new Map(),
  parallelism_hint: 1,
  ...overrides,
});

function spout(id: string, overrides: Partial<ComponentCommon> = {}): SpoutSpec {
  const streams = new Map([["default", { output_fields: ["word"], direct: false }]]);
  return { spout_object: shell(id), common: common({ streams, ...overrides }) };
}

function bolt(id: string, overrides: Partial<ComponentCommon> = {}): Bolt {
  const inputs = [[{ componentId: "s", streamId: "default" }, { shuffle: {} }] as const];
  return { bolt_object: shell(id), common: common({ inputs, ...overrides }) };
}

function topology(overrides: Partial<StormTopology> = {}): StormTopology {
  return {
    spouts: new Map([["s", spout("s")]]),
    bolts: new Map([["b", bolt("b")]]),
    state_spouts: new Map(),
    ...overrides,
  };
}

function assertRejected(check: () => unknown, message: RegExp): void {
  assert.throws(check, (error) => {
    assert.ok(InvalidTopologyException.is(error), String(error));
    assert.match(error.value.msg, message);
    return true;
  });
}

const check = (overrides: Partial<StormTopology>, conf = {}) => validateTopology(topology(overrides), conf, cluster);
const createInputs = (componentId: string, streamId = "default", grouping: object = { shuffle: {} }) =>
  [[{ componentId, streamId }, grouping]] as never;

const target = {
  isApache: false,
  conf: cluster,
  blobs: new Set(["a", "b"]),
  stormVersion: "2.8.8+storm-lab",
  whyNoJava: null,
};
const inJava = { spouts: new Map([["s", { ...spout("s"), spout_object: { serialized_java: new Uint8Array(1) } }]]) };
const checkConf = (json: string, isJava = false) => validateSubmission(topology(isJava ? inJava : {}), json, target);

describe("a submission to Apache Storm", () => {
  const validate = (inputs: never, isApache: boolean) =>
    validateSubmission(topology({ bolts: new Map([["b", bolt("b", { inputs })]]) }), "{}", { ...target, isApache });

  it("is rejected for a field that the stream does not declare", () => {
    assertRejected(() => validate(createInputs("s", "default", { fields: ["words"] }), true), /non-existent fields/);
  });

  it("with a direct grouping on a plain stream gets a rejection that the Java diagnosis recognizes", () => {
    const explain = (message: string) =>
      explainTrace(`org.apache.storm.generated.InvalidTopologyException: ${message}`);
    assert.throws(
      () => validate(createInputs("s", "default", { direct: {} }), false),
      (error) => InvalidTopologyException.is(error) && /"b".*"s"/.test(explain(error.value.msg)?.what.en ?? ""),
    );
  });

  it("may use subscriptions that only storm-lab's nimbus rejects", () => {
    for (const inputs of [createInputs("s", "default", { direct: {} }), createInputs("s", "__metrics")]) {
      validate(inputs, true);
      assertRejected(() => validate(inputs, false), /Component: \[b\]/);
    }
  });
});

describe("a topology's name", () => {
  it("may be plain text in any language, with spaces and hyphens", () => {
    for (const name of ["word-count", "wc 2", "词频统计", "a".repeat(150)]) validateName(name);
  });

  it("is rejected if it is blank, too long, or has characters that Storm or a file name forbids", () => {
    for (const name of ["", "a/b", "a.b", "a:b", "a\\b", " ", "a\nb", "a\0b", "x".repeat(300), "<b>"]) {
      assertRejected(() => validateName(name), /Topology name/);
    }
  });
});

describe("a topology's conf", () => {
  it("must be a JSON object whose values are valid for their keys", () => {
    assert.deepEqual(checkConf('{"topology.workers": 3, "my.key": [1]}'), {
      "topology.workers": 3,
      "my.key": [1],
    });
    assert.deepEqual(checkConf(""), {});
    assertRejected(() => checkConf("{"), /not a JSON object/);
    assertRejected(() => checkConf("[]"), /not a JSON object/);
    assertRejected(() => checkConf("null"), /not a JSON object/);
    assertRejected(() => checkConf('{"topology.workers": "three"}'), /topology\.workers.*positive integer/);
    assertRejected(() => checkConf('{"topology.blobstore.map": []}'), /topology\.blobstore\.map/);
    assert.deepEqual(checkConf('{"topology.blobstore.map": {}}'), { "topology.blobstore.map": {} });
  });

  it("may name only existing blobs, each with an unused local name inside the worker's folder", () => {
    const checkBlobs = (map: object) => () => checkConf(JSON.stringify({ "topology.blobstore.map": map }), true);
    checkBlobs({ a: {}, b: { localname: "./words.txt", uncompress: true } })();
    assertRejected(checkBlobs({ c: {} }), /"c" .* does not exist/);
    for (const a of [null, { localname: 1 }, { uncompress: "yes" }])
      assertRejected(checkBlobs({ a }), /must be a mapping such as/);
    for (const localname of ["", "..", "../x", "/x"])
      assertRejected(checkBlobs({ a: { localname } }), /cannot be named/);
    for (const localname of ["a", "storm.yaml"])
      assertRejected(checkBlobs({ a: {}, b: { localname } }), /localname: .* is already in use/);
  });

  it("has metrics consumers only in Java, each with a class and a bounded number of tasks", () => {
    const conf = (consumer: unknown) => ({ "topology.metrics.consumer.register": [consumer] });
    checkConf(JSON.stringify(conf({ class: "A" })), true);
    assertRejected(() => checkConf(JSON.stringify(conf({ class: "A" }))), /only a Java topology/);
    for (const wrong of [null, "A", { class: "A", "parallelism.hint": 0 }])
      assertRejected(() => checkConf(JSON.stringify(conf(wrong)), true), /must be a list such as/);
    assertRejected(() => check({}, conf({ class: "A", "parallelism.hint": 200_000 })), /\[__metrics_A\] has 200000/);
    assertRejected(() => checkConf('{"topology.groups": ["a"]}', true), /does not check users/);
  });
});

describe("a topology's structure", () => {
  it("is accepted when it is valid, even without bolts", () => {
    check({});
    check({ bolts: new Map() });
  });

  it("needs a spout without inputs, and valid, unique ids", () => {
    assertRejected(() => check({ spouts: new Map() }), /no spout.*add one with setSpout/);
    assertRejected(() => check({ bolts: new Map([["__b", bolt("__b")]]) }), /"__b" is not a valid component id/);
    assertRejected(() => check({ bolts: new Map([["s", bolt("s")]]) }), /Duplicate component ids: \[s\]/);
    const streams = new Map([["__x", { output_fields: [], direct: false }]]);
    assertRejected(
      () => check({ bolts: new Map([["b", bolt("b", { streams })]]) }),
      /"__x" of "b" is not a valid stream id/,
    );
    assertRejected(
      () => check({ spouts: new Map([["s", spout("s", { inputs: createInputs("b") })]]) }),
      /May not declare inputs for a spout/,
    );
  });

  it("may subscribe only to existing components, streams and fields", () => {
    const with_ = (inputs: ComponentCommon["inputs"]) => () =>
      check({ bolts: new Map([["b", bolt("b", { inputs })]]) });
    assertRejected(with_(createInputs("nobody")), /non-existent component \[nobody\]; the topology has: b, s/);
    assertRejected(
      with_(createInputs("s", "other")),
      /non-existent stream: \[other\] of component \[s\]; it declares: default/,
    );
    assertRejected(
      with_(createInputs("s", "default", { fields: ["line"] })),
      /non-existent fields: \[line\]; its fields are: word/,
    );
    assertRejected(with_(createInputs("s", "default", { direct: {} })), /a direct stream requires a direct grouping/);
    with_(createInputs("s", "default", { fields: ["word"] }))();
    with_(createInputs("s", "default", { fields: [] }))();
    with_(createInputs("__system", "__tick"))();
    // A bolt without inputs is valid, because it may receive ticks.
    with_([])();
  });

  it("may have shell and Java components, but no Java grouping on a non-Java bolt", () => {
    const checkForeign = (object: object) => () =>
      check({ bolts: new Map([["b", { ...bolt("b"), bolt_object: object as never }]]) });
    checkForeign({ shell: { execution_command: "python3", script: "bolt.py" } })();
    checkForeign({ serialized_java: Buffer.from("x") })();
    checkForeign({ java_object: { full_class_name: "org.example.B", args_list: [] } })();
    const inJava = createInputs("s", "default", { custom_object: { full_class_name: "org.example.G", args_list: [] } });
    const checkGrouping = () => check({ bolts: new Map([["b", bolt("b", { inputs: inJava })]]) });
    assertRejected(checkGrouping, /a grouping of component "b" is .*org\.example\.G/);
  });

  it("is rejected if its numbers of executors, tasks or workers are out of range", () => {
    const checkHint =
      (parallelism_hint: number, json_conf = "{}") =>
      () =>
        check({ bolts: new Map([["b", bolt("b", { parallelism_hint, json_conf })]]) });
    for (const hint of [0, -1, 2_000_000_000]) assertRejected(checkHint(hint), /has .* executors/);
    assertRejected(checkHint(1, '{"topology.tasks": 0}'), /0 tasks/);
    assertRejected(checkHint(1, '{"topology.tasks": 1e9}'), /tasks/);
    assertRejected(checkHint(1, "not json"), /JSON/);
    assertRejected(() => check({}, { "topology.workers": 0 }), /topology\.workers is 0/);
    const small = new StormConf({ "nimbus.slots.perTopology": 2, "nimbus.executors.perTopology": 3 });
    assertRejected(() => validateTopology(topology(), { "topology.workers": 3 }, small), /more than 2 workers/);
    assertRejected(
      () => validateTopology(topology({ bolts: new Map([["b", bolt("b", { parallelism_hint: 3 })]]) }), {}, small),
      /more than 3 executors/,
    );
  });
});

it("a Java topology is refused if its client has another major version than the workers, as by Apache Storm 2.8.3", () => {
  const validate = (version: object) => () => validateSubmission(topology({ ...inJava, ...version }), "{}", target);
  for (const storm_version of ["1.2.3", "3.0.0"])
    assert.throws(validate({ storm_version }), /submitted with storm version/);
  for (const version of [{}, { storm_version: "2.4.0" }, { storm_version: "Unknown" }])
    assert.doesNotThrow(validate(version));
});
