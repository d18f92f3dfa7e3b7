import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { StormConf } from "../../../src/conf/index.ts";
import {
  validateBlobs,
  validateConfText,
  validateName,
  validateStormVersion,
  validateTopology,
} from "../../../src/nimbus/validate-topology.ts";
import {
  type Bolt,
  type ComponentCommon,
  InvalidTopologyException,
  type SpoutSpec,
  type StormTopology,
} from "../../../src/wire/thrift/index.ts";

const cluster = new StormConf({});
const shell = (id: string) => ({ shell: { execution_command: "storm-lab", script: `component topology.ts#${id}` } });
const common = (parts: Partial<ComponentCommon> = {}): ComponentCommon => ({
  inputs: [],
  streams: new Map(),
  parallelism_hint: 1,
  ...parts,
});

function spout(id: string, parts: Partial<ComponentCommon> = {}): SpoutSpec {
  const streams = new Map([["default", { output_fields: ["word"], direct: false }]]);
  return { spout_object: shell(id), common: common({ streams, ...parts }) };
}

function bolt(id: string, parts: Partial<ComponentCommon> = {}): Bolt {
  const inputs = [[{ componentId: "s", streamId: "default" }, { shuffle: {} }] as const];
  return { bolt_object: shell(id), common: common({ inputs, ...parts }) };
}

function topology(parts: Partial<StormTopology> = {}): StormTopology {
  return {
    spouts: new Map([["s", spout("s")]]),
    bolts: new Map([["b", bolt("b")]]),
    state_spouts: new Map(),
    ...parts,
  };
}

function refused(check: () => unknown, message: RegExp): void {
  assert.throws(check, (error) => {
    assert.ok(InvalidTopologyException.is(error), String(error));
    assert.match(error.value.msg, message);
    return true;
  });
}

const check = (parts: Partial<StormTopology>, conf = {}) => validateTopology(topology(parts), conf, cluster);
const from = (componentId: string, streamId = "default", grouping: object = { shuffle: {} }) =>
  [[{ componentId, streamId }, grouping]] as never;

describe("a topology's name", () => {
  it("may be plain text in any language, with spaces and hyphens", () => {
    for (const name of ["word-count", "wc 2", "词频统计", "a".repeat(150)]) validateName(name);
  });

  it("is rejected if it is blank, too long, or has characters that Storm or a file name forbids", () => {
    for (const name of ["", "a/b", "a.b", "a:b", "a\\b", " ", "a\nb", "a\0b", "x".repeat(300), "<b>"]) {
      refused(() => validateName(name), /Topology name/);
    }
  });
});

describe("a topology's conf", () => {
  it("must be a JSON object whose values are valid for their keys", () => {
    assert.deepEqual(validateConfText('{"topology.workers": 3, "my.key": [1]}'), {
      "topology.workers": 3,
      "my.key": [1],
    });
    assert.deepEqual(validateConfText(""), {});
    refused(() => validateConfText("{"), /no JSON object/);
    refused(() => validateConfText("[]"), /no JSON object/);
    refused(() => validateConfText("null"), /no JSON object/);
    refused(() => validateConfText('{"topology.workers": "three"}'), /topology\.workers.*whole number/);
    refused(() => validateConfText('{"topology.blobstore.map": {}}'), /topology\.blobstore\.map/);
  });

  it("may name only existing blobs, each with an unused local name inside the worker's folder", () => {
    const blobs = (map: object) => () =>
      validateBlobs(validateConfText(JSON.stringify({ "topology.blobstore.map": map }), true), new Set(["a", "b"]));
    blobs({ a: {}, b: { localname: "./words.txt", uncompress: true } })();
    refused(blobs({ c: {} }), /"c" .* does not exist/);
    for (const a of [null, { localname: 1 }, { uncompress: "yes" }]) refused(blobs({ a }), /must be a mapping such as/);
    for (const localname of ["", "..", "../x", "/x"]) refused(blobs({ a: { localname } }), /cannot be named/);
    for (const localname of ["a", "storm.yaml"]) refused(blobs({ a: {}, b: { localname } }), /is taken/);
  });

  it("has metrics consumers only in Java, each with a class and a bounded number of tasks", () => {
    const conf = (consumer: unknown) => ({ "topology.metrics.consumer.register": [consumer] });
    validateConfText(JSON.stringify(conf({ class: "A" })), true);
    refused(() => validateConfText(JSON.stringify(conf({ class: "A" }))), /only a Java topology/);
    for (const wrong of [null, "A", { class: "A", "parallelism.hint": 0 }])
      refused(() => validateConfText(JSON.stringify(conf(wrong)), true), /must be a list such as/);
    refused(() => check({}, conf({ class: "A", "parallelism.hint": 200_000 })), /\[__metrics_A\] has 200000/);
    refused(() => validateConfText('{"topology.groups": ["a"]}', true), /does not check users/);
  });
});

describe("a topology's structure", () => {
  it("is accepted when it is valid, also without bolts", () => {
    check({});
    check({ bolts: new Map() });
  });

  it("needs a spout without inputs, and valid, unique ids", () => {
    refused(() => check({ spouts: new Map() }), /no spout.*add one with setSpout/);
    refused(() => check({ bolts: new Map([["__b", bolt("__b")]]) }), /"__b" is not a valid component id/);
    refused(() => check({ bolts: new Map([["s", bolt("s")]]) }), /Duplicate component ids: \[s\]/);
    const streams = new Map([["__x", { output_fields: [], direct: false }]]);
    refused(() => check({ bolts: new Map([["b", bolt("b", { streams })]]) }), /"__x" of "b" is not a valid stream id/);
    refused(
      () => check({ spouts: new Map([["s", spout("s", { inputs: from("b") })]]) }),
      /May not declare inputs for a spout/,
    );
  });

  it("may subscribe only to existing components, streams and fields", () => {
    const with_ = (inputs: ComponentCommon["inputs"]) => () =>
      check({ bolts: new Map([["b", bolt("b", { inputs })]]) });
    refused(with_(from("nobody")), /non-existent component \[nobody\]; the topology has: b, s/);
    refused(with_(from("s", "other")), /non-existent stream: \[other\] of component \[s\]; it declares: default/);
    refused(with_(from("s", "default", { fields: ["line"] })), /non-existent fields: \[line\]; its fields are: word/);
    refused(with_(from("s", "default", { direct: {} })), /a direct stream and a direct grouping need each other/);
    with_(from("s", "default", { fields: ["word"] }))();
    with_(from("s", "default", { fields: [] }))();
    with_(from("__system", "__tick"))();
    // Such a bolt may get ticks.
    with_([])();
  });

  it("may have shell and Java components, but no Java grouping on a non-Java bolt", () => {
    const foreign = (object: object) => () =>
      check({ bolts: new Map([["b", { ...bolt("b"), bolt_object: object as never }]]) });
    foreign({ shell: { execution_command: "python3", script: "bolt.py" } })();
    foreign({ serialized_java: Buffer.from("x") })();
    foreign({ java_object: { full_class_name: "org.example.B", args_list: [] } })();
    const inJava = from("s", "default", { custom_object: { full_class_name: "org.example.G", args_list: [] } });
    const grouped = () => check({ bolts: new Map([["b", bolt("b", { inputs: inJava })]]) });
    refused(grouped, /a grouping of component "b" is .*org\.example\.G/);
  });

  it("is rejected if its numbers of executors, tasks or workers are out of range", () => {
    const hinted =
      (parallelism_hint: number, json_conf = "{}") =>
      () =>
        check({ bolts: new Map([["b", bolt("b", { parallelism_hint, json_conf })]]) });
    for (const hint of [0, -1, 2_000_000_000]) refused(hinted(hint), /has .* executors/);
    refused(hinted(1, '{"topology.tasks": 0}'), /0 tasks/);
    refused(hinted(1, '{"topology.tasks": 1e9}'), /tasks/);
    refused(hinted(1, "not json"), /JSON/);
    refused(() => check({}, { "topology.workers": 0 }), /topology\.workers is 0/);
    const small = new StormConf({ "nimbus.slots.perTopology": 2, "nimbus.executors.perTopology": 3 });
    refused(() => validateTopology(topology(), { "topology.workers": 3 }, small), /more than 2 workers/);
    refused(
      () => validateTopology(topology({ bolts: new Map([["b", bolt("b", { parallelism_hint: 3 })]]) }), {}, small),
      /more than 3 executors/,
    );
  });
});

it("a Java topology is refused if its client has another major version than the workers, as by Apache Storm 2.8.3", () => {
  const validate = (version: object) => () => validateStormVersion(version as never, "2.8.8+storm-lab");
  for (const storm_version of ["1.2.3", "3.0.0"])
    assert.throws(validate({ storm_version }), /submitted with storm version/);
  for (const version of [{}, { storm_version: "2.4.0" }, { storm_version: "Unknown" }])
    assert.doesNotThrow(validate(version));
});
