import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isSecretName, isStormLabError, type StormLabError } from "../../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  checkForOwnEngine,
  isSecretKey,
  knownKeys,
  parseOverrides,
  parseStormYaml,
  readStormConf,
  redactConf,
  StormConf,
} from "../../../../src/storm/conf/index.ts";

function catchError(text: string): StormLabError {
  try {
    checkForOwnEngine(parseStormYaml(text, "storm.yaml"));
  } catch (error) {
    if (isStormLabError(error)) return error;
    throw error;
  }
  throw new Error(`${JSON.stringify(text)} was taken`);
}

describe("the known keys", () => {
  it("have defaults that pass their own validation", () => {
    for (const [key, spec] of Object.entries(knownKeys))
      assert.ok((spec.default ?? null) === null || spec.rule.isValid(spec.default), key);
  });

  it("have a reason exactly when they are not fully honoured", () => {
    for (const [key, spec] of Object.entries(knownKeys)) assert.equal(spec.why.en === "", spec.honoured === "yes", key);
  });

  it("list topology.debug as ignored, because storm-lab's workers do not read it", () => {
    assert.equal(knownKeys["topology.debug"]?.honoured, "no");
  });

  it("have Storm's default values", () => {
    const conf = new StormConf({});
    assert.equal(conf.getNumber("nimbus.thrift.port"), 6627);
    assert.equal(conf.getString("storm.zookeeper.root"), "/storm");
    assert.deepEqual(conf.getNumbers("supervisor.slots.ports"), [6700, 6701, 6702, 6703]);
    assert.deepEqual(conf.getStrings("nimbus.seeds"), ["localhost"]);
    assert.equal(conf.getBoolean("supervisor.enable"), true);
    assert.equal(conf.getNumber("topology.message.timeout.secs"), 30);
    assert.equal(
      conf.getOptional((c) => c.getString("storm.local.hostname"), "storm.local.hostname"),
      null,
    );
  });
});

describe("a configuration shown to users", () => {
  it("masks keys that are declared secret, and unknown keys whose names suggest a secret", () => {
    const redacted = redactConf({
      "storm-lab.ui.token": "a",
      "storm.zookeeper.auth.payload": "user:a",
      "storm.zookeeper.topology.auth.payload": "user:a",
      "storm.zookeeper.auth.scheme": "digest",
      "storm.zookeeper.auth.password": null,
      "task.credentials.poll.secs": 30,
      "my.database": { password: 123_456, "user.name": "anna", servers: ["redis://anna:a@127.0.0.1/0"] },
      "my.tokenizer": "words",
    });
    assert.deepEqual(redacted, {
      "storm-lab.ui.token": "*****",
      "storm.zookeeper.auth.payload": "*****",
      "storm.zookeeper.topology.auth.payload": "*****",
      "storm.zookeeper.auth.scheme": "digest",
      "storm.zookeeper.auth.password": null,
      "task.credentials.poll.secs": 30,
      "my.database": { password: "*****", "user.name": "anna", servers: ["redis://anna:*****@127.0.0.1/0"] },
      "my.tokenizer": "words",
    });
  });

  it("declares as secret only keys whose names are also masked in free text", () => {
    const keys = Object.keys(knownKeys);
    assert.deepEqual(
      keys.filter((key) => isSecretKey(key) && !isSecretName(key)),
      [],
    );
    // The values of these keys are names of classes, times and users.
    const others = keys.filter((key) => isSecretName(key) && !isSecretKey(key));
    assert.deepEqual(
      others.filter((key) => !/credential|creds\.plugin$|client\.auth$|superACL$/.test(key)),
      [],
    );
  });

  it("masks secrets in error messages too", () => {
    const { message } = catchError("storm.zookeeper.auth.password: hunter2");
    assert.match(message, /password is "\*{5}"/);
  });
});

describe("storm.yaml", () => {
  it("may contain the user's own keys, without a warning", () => {
    const { values, warnings } = parseStormYaml('nimbus.seeds: ["a", "b"]\nmy.own: {x: 1}\n', "storm.yaml");
    assert.deepEqual(values, { "nimbus.seeds": ["a", "b"], "my.own": { x: 1 } });
    assert.deepEqual(warnings, []);
  });

  it("keeps every digit of long integers", () => {
    const text = "id: 123456789012345678\nids: [-9223372036854775808, 7]\nbig: 1e30\ntext: '123456789012345678'\n";
    const values = { id: 123456789012345678n, ids: [-9223372036854775808n, 7], big: 1e30, text: "123456789012345678" };
    assert.deepEqual(parseStormYaml(text, "storm.yaml").values, values);
    assert.deepEqual(parseOverrides(["id=123456789012345678", "name=NaN"]), { id: values.id, name: "NaN" });
  });

  it("is YAML 1.1, as Storm reads it", () => {
    const { values } = parseStormYaml(
      "topology.debug: yes\nui.actions.enabled: off\nnimbus.queue.size: 10_000\n",
      "storm.yaml",
    );
    assert.deepEqual(values, { "topology.debug": true, "ui.actions.enabled": false, "nimbus.queue.size": 10_000 });
  });

  it("may repeat a key: the last value counts, and a warning names the lines", () => {
    const { values, warnings } = parseStormYaml("a: 1\nb: {c: 1, c: 2}\na: 2\nui.port: 1\na: 3\n", "storm.yaml");
    assert.deepEqual(values, { a: 3, b: { c: 2 }, "ui.port": 1 });
    assert.deepEqual(
      warnings.map(({ en }) => en),
      [
        "storm.yaml:2 c is also set on line 2; as in Storm, the last value is used",
        "storm.yaml:3 a is also set on line 1; as in Storm, the last value is used",
        "storm.yaml:5 a is also set on line 3; as in Storm, the last value is used",
      ],
    );
    const wrong = "ui.port: 8080\nui.port: all\n";
    assert.match(catchError(wrong).message, /storm.yaml:2 ui.port is "all"/);
    const merged = "x: &x {a: 1}\ny: &y {b: 2}\nz:\n  <<: *x\n  <<: *y\n";
    const both = parseStormYaml(merged, "storm.yaml");
    assert.deepEqual([both.values.z, both.warnings], [{ a: 1, b: 2 }, []]);
  });

  it("may be empty, or only comments", () => {
    for (const text of ["", "# nothing\n"]) assert.deepEqual(parseStormYaml(text, "storm.yaml").values, {});
  });

  for (const [text, code, what, why] of [
    ["a: 1\nnimbus.thrift.port: yes\n", "SL-CONF-VALUE", "storm.yaml:2 nimbus.thrift.port is true", /0 to 65535/],
    ["nimbus.seeds:\n\t- a\n", "SL-CONF-FILE", "storm.yaml:2:1 is not valid YAML", /spaces only/],
    [
      "nimbus.thrift.port:6627\nui.port: 8080\n",
      "SL-CONF-FILE",
      "storm.yaml:1:1 is not valid YAML",
      /followed by a space/,
    ],
    ["nimbus.thrift.port:6627\n", "SL-CONF-FILE", "storm.yaml contains plain text", /followed by a space/],
    ["- a\n- b\n", "SL-CONF-FILE", "storm.yaml contains a list", /followed by a space/],
    ["ui.port: 12345678901234567890\n", "SL-CONF-VALUE", "storm.yaml:1 ui.port is 12345678901234567890", /0 to 65535/],
    ["supervisor.slots.ports: [6700, 6700]\n", "SL-CONF-VALUE", "storm.yaml:1 supervisor.slots.ports", /distinct/],
    ["nimbus.authorizer: mine\n", "SL-CONF-REFUSED", "storm.yaml:1 nimbus.authorizer", /does not check users/],
    ["storm.zookeeper.auth.scheme: sasl\n", "SL-CONF-VALUE", "storm.yaml:1 storm.zookeeper.auth.scheme", /digest/],
    ["storm.zookeeper.auth.payload: word\n", "SL-CONF-VALUE", "storm.yaml:1 storm.zookeeper.auth.payload", /user:pass/],
  ] as const) {
    it(`refuses ${JSON.stringify(text)}`, () => {
      const error = catchError(text);
      assert.equal(error.code, code);
      assert.ok(error.message.startsWith(what), error.message);
      assert.match(error.why, why);
    });
  }

  it("warns of keys that are probably misspelt, and of keys that are ignored", () => {
    const text = "nimbus.thrift.prot: 1\nnimbus.childopts: -Xmx1g\nmine: 1\nstorm.quantum.leaps: 1\nui.users: null\n";
    const { warnings, ignored } = parseStormYaml(text, "storm.yaml");
    assert.deepEqual(
      warnings.map(({ en }) => en),
      ["storm.yaml:1 nimbus.thrift.prot is not a Storm key; did you mean nimbus.thrift.port?"],
    );
    assert.deepEqual(ignored, {
      "nimbus.childopts": {
        en: "storm.yaml:2 nimbus.childopts is ignored: storm-lab's daemons are not Java processes",
        zh: "storm.yaml:2 nimbus.childopts 被忽略：storm-lab 的守护进程不是 Java 进程",
      },
      "storm.quantum.leaps": {
        en: "storm.yaml:4 storm.quantum.leaps is ignored: storm-lab does not use it",
        zh: "storm.yaml:4 storm.quantum.leaps 被忽略：storm-lab 不使用此配置",
      },
    });
  });
});

describe("a key that storm-lab's engine refuses", () => {
  it("is only recorded when storm.yaml is parsed, so that another engine may use it", () => {
    const { refusals } = parseStormYaml("nimbus.authorizer: mine\n", "storm.yaml");
    assert.deepEqual(Object.keys(refusals), ["nimbus.authorizer"]);
  });

  it("is refused for every engine when it sets the Thrift transport", () => {
    const text = "storm.thrift.transport: org.apache.storm.security.auth.kerberos.KerberosSaslTransportPlugin\n";
    assert.throws(() => parseStormYaml(text, "storm.yaml"), { code: "SL-CONF-REFUSED" });
  });
});

describe("-c key=value", () => {
  it("parses the value as JSON if possible, else as a string", () => {
    assert.deepEqual(parseOverrides(["a=1", "b=x=y", 'c=["p"]', "d=", "e=true", 'f="1"']), {
      a: 1,
      b: "x=y",
      c: ["p"],
      d: "",
      e: true,
      f: "1",
    });
  });

  it("needs a key", () => {
    for (const override of ["=1", "a", ""])
      assert.throws(() => parseOverrides([override]), { code: "SL-CONF-OVERRIDE" });
  });
});

describe("loading the conf", () => {
  async function read(sources: { file?: string; candidates?: string[]; overrides?: string[] }) {
    const world = new SimulatedWorld({ seed: 1 });
    const { runtime } = world.start({ host: "a", name: "a" });
    const write = async () => {
      await runtime.fs.makeDirectory("/conf");
      await runtime.fs.writeFile("/conf/storm.yaml", Buffer.from("ui.pagination: 30\nnimbus.thrift.port: 1\n"));
      const { file = null, candidates = [], overrides = [] } = sources;
      return readStormConf(runtime, { file, candidates, overrides });
    };
    return world.finish(write(), { what: "the conf is read" });
  }

  it("lets the file override the defaults, and the command line override the file", async () => {
    const { conf, file } = await read({ file: "/conf/storm.yaml", overrides: ["nimbus.thrift.port=2"] });
    assert.equal(file, "/conf/storm.yaml");
    assert.equal(conf.getNumber("ui.pagination"), 30);
    assert.equal(conf.getNumber("nimbus.thrift.port"), 2);
    assert.equal(conf.getNumber("supervisor.thrift.port"), 6628);
  });

  it("uses the first candidate file that exists, or none", async () => {
    assert.equal((await read({ candidates: ["/no", "/conf/storm.yaml"] })).file, "/conf/storm.yaml");
    assert.equal((await read({ candidates: ["/no"] })).file, null);
  });

  it("rejects with SL-CONF-FILE when the named file does not exist", async () => {
    await assert.rejects(read({ file: "/no" }), { code: "SL-CONF-FILE" });
  });
});
