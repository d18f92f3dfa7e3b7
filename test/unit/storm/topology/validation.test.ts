import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type BoltComponent,
  type IRichSpout,
  type OutputFieldsDeclarer,
  parallelismMax,
  type SpoutComponent,
  TopologyBuilder,
  validateTopologyName,
} from "../../../../src/storm/topology/index.ts";
import { assertRefused } from "./assert-refused.ts";
import { DeclaringSpout, LineSpout, SinkBolt, SplitBolt } from "./components.ts";

function deferBuild(build: (builder: TopologyBuilder) => void): () => unknown {
  return () => {
    const builder = new TopologyBuilder();
    build(builder);
    return builder.createTopology();
  };
}

function deferDeclare(declaration: (declarer: OutputFieldsDeclarer) => unknown): () => unknown {
  return deferBuild((builder) => builder.setSpout("spout", new DeclaringSpout(declaration)));
}

test("a topology without a spout throws SL-NO-SPOUT", () => {
  const expected = {
    code: "SL-NO-SPOUT",
    what: "the topology has no spout",
    why: "nothing would ever be emitted",
    hint: "add one with setSpout",
  };
  assertRefused(
    deferBuild(() => {}),
    expected,
  );
  assertRefused(
    deferBuild((builder) => builder.setBolt("a", new SinkBolt()).shuffleGrouping("a")),
    expected,
  );
});

test("a bolt without inputs throws SL-NO-INPUT", () => {
  const action = deferBuild((builder) => {
    builder.setSpout("spout", new LineSpout());
    builder.setBolt("sink", new SinkBolt());
  });
  assertRefused(action, {
    code: "SL-NO-INPUT",
    what: 'bolt "sink" does not subscribe to any stream',
    why: "it would never receive a tuple",
    hint: "add a grouping, such as .shuffleGrouping(source), or set topology.tick.tuple.freq.secs in the bolt's configuration",
  });
});

test("ticks count as a bolt's input, by subscription or by conf", () => {
  deferBuild((builder) => {
    builder.setSpout("spout", new LineSpout());
    builder.setBolt("named", new SinkBolt()).shuffleGrouping("__system", "__tick");
    builder.setBolt("unnamed", new SinkBolt()).addConfiguration("topology.tick.tuple.freq.secs", 1);
  })();
  assertRefused(
    deferBuild((builder) => {
      builder.setSpout("spout", new LineSpout());
      builder.setBolt("sink", new SinkBolt()).shuffleGrouping("__system", "__tock");
    }),
    {
      code: "SL-COMPONENT-UNKNOWN",
      what: 'bolt "sink" subscribes to "__system", which does not exist',
      why: "available components: sink, spout",
      hint: "correct the id, or pass the value returned by setSpout or setBolt",
    },
  );
});

test("an empty or non-string component id throws SL-COMPONENT-ID", () => {
  for (const [id, shown] of [
    ["", '""'],
    [7, "7"],
    [undefined, "undefined"],
    [null, "null"],
  ] as const) {
    assertRefused(
      deferBuild((builder) => builder.setSpout(id as string, new LineSpout())),
      {
        code: "SL-COMPONENT-ID",
        what: `invalid component id ${shown}`,
        why: "an id must be a non-empty string",
        hint: 'name the component after what it does, such as "split"',
      },
    );
  }
});

test("a duplicate id, also between a spout and a bolt, throws SL-COMPONENT-DUPLICATE", () => {
  const action = deferBuild((builder) => {
    builder.setSpout("a", new LineSpout());
    builder.setSpout("b", new LineSpout());
    builder.setBolt("a", new SinkBolt()).shuffleGrouping("b");
  });
  assertRefused(action, {
    code: "SL-COMPONENT-DUPLICATE",
    what: 'two components have the id "a"',
    why: "ids must be unique across spouts and bolts",
    hint: "rename one of them",
  });
});

test("a component or stream id that begins with __ throws SL-ID-RESERVED", () => {
  const rest = {
    code: "SL-ID-RESERVED",
    why: "these ids are reserved for the system (__acker, __system, __tick …)",
    hint: "choose an id without the leading underscores",
  };
  assertRefused(
    deferBuild((builder) => builder.setSpout("__acker", new LineSpout())),
    { ...rest, what: 'component id "__acker" starts with __' },
  );
  assertRefused(
    deferDeclare((declarer) => declarer.declareStream("__tick", ["a"])),
    { ...rest, what: 'stream "__tick" of component "spout" starts with __' },
  );
  deferBuild((builder) => builder.setSpout("_spout", new LineSpout()))();
});

test("the wrong kind of object in setSpout or setBolt throws SL-COMPONENT-KIND", () => {
  const why = "a spout must extend BaseRichSpout, and a bolt must extend BaseRichBolt or BaseBasicBolt";
  for (const [spout, got] of [
    [new SplitBolt(), "a rich-bolt"],
    [new SinkBolt(), "a basic-bolt"],
    [{}, "a value that is neither a spout nor a bolt"],
    [undefined, "a value that is neither a spout nor a bolt"],
    [null, "a value that is neither a spout nor a bolt"],
    [() => 7, "a value that is neither a spout nor a bolt"],
  ] as const) {
    assertRefused(
      deferBuild((builder) => builder.setSpout("a", spout as unknown as SpoutComponent)),
      {
        code: "SL-COMPONENT-KIND",
        what: `setSpout("a", …) was called with ${got}`,
        why,
        hint: "pass a spout, or call setBolt",
      },
    );
  }
  assertRefused(
    deferBuild((builder) => builder.setBolt("a", new LineSpout() as unknown as BoltComponent)),
    {
      code: "SL-COMPONENT-KIND",
      what: 'setBolt("a", …) was called with a spout',
      why,
      hint: "pass a bolt, or call setSpout",
    },
  );
});

test("a class instead of an instance throws SL-COMPONENT-KIND", () => {
  const action = deferBuild((builder) => builder.setSpout("a", LineSpout as unknown as () => LineSpout));
  assertRefused(action, {
    code: "SL-COMPONENT-KIND",
    what: 'setSpout("a", …) was called with the class LineSpout',
    why: "a spout must extend BaseRichSpout, and a bolt must extend BaseRichBolt or BaseBasicBolt",
    hint: "pass an instance: new LineSpout(…)",
  });
});

test("subscribing to an unknown component throws SL-COMPONENT-UNKNOWN", () => {
  const action = deferBuild((builder) => {
    builder.setSpout("spout", new LineSpout());
    builder.setBolt("sink", new SinkBolt()).shuffleGrouping("spuot");
  });
  assertRefused(action, {
    code: "SL-COMPONENT-UNKNOWN",
    what: 'bolt "sink" subscribes to "spuot", which does not exist',
    why: "available components: sink, spout",
    hint: "correct the id, or pass the value returned by setSpout or setBolt",
  });
});

test("subscribing to an undeclared stream throws SL-STREAM-UNKNOWN", () => {
  const hint = "declare the stream in declareOutputFields, or correct the stream id";
  const to = (source: SpoutComponent, streamId?: string) =>
    deferBuild((builder) => {
      builder.setSpout("spout", source);
      builder.setBolt("sink", new SinkBolt()).shuffleGrouping("spout", streamId);
    });
  assertRefused(to(new LineSpout(), "error"), {
    code: "SL-STREAM-UNKNOWN",
    what: 'bolt "sink" subscribes to stream "error", which "spout" does not declare',
    why: 'streams declared by "spout": default, errors, orders',
    hint,
  });
  assertRefused(to(new DeclaringSpout(() => undefined)), {
    code: "SL-STREAM-UNKNOWN",
    what: 'bolt "sink" subscribes to stream "default", which "spout" does not declare',
    why: 'streams declared by "spout": none',
    hint,
  });
});

test("a stream named like a member of Object.prototype is treated like any other stream", () => {
  for (const name of ["constructor", "toString", "__proto__"]) {
    const action = deferBuild((builder) => {
      builder.setSpout("spout", new LineSpout());
      builder.setBolt("sink", new SinkBolt()).shuffleGrouping("spout", name);
    });
    assertRefused(action, {
      code: "SL-STREAM-UNKNOWN",
      what: /does not declare$/,
      why: /streams declared by/,
      hint: /declare/,
    });
  }
  const declared = deferBuild((builder) => {
    builder.setSpout("spout", new DeclaringSpout((declarer) => declarer.declareStream("constructor", ["a"])));
    builder.setBolt("sink", new SinkBolt()).shuffleGrouping("spout", "constructor");
  });
  assert.doesNotThrow(declared);
});

test("a fields or partial key grouping on an unknown field throws SL-FIELD-UNKNOWN", () => {
  for (const grouping of ["fieldsGrouping", "partialKeyGrouping"] as const) {
    const action = deferBuild((builder) => {
      builder.setSpout("spout", new LineSpout());
      builder.setBolt("split", new SplitBolt()).shuffleGrouping("spout");
      builder.setBolt("count", new SinkBolt())[grouping]("split", ["num", "wrod"]);
    });
    assertRefused(action, {
      code: "SL-FIELD-UNKNOWN",
      what: 'bolt "count" groups by field "wrod", which stream "default" of "split" does not have',
      why: "available fields: word, num",
      hint: "correct the field name",
    });
    // Java programmers write this and forget `new Fields`.
    const asText = deferBuild((builder) => {
      builder.setSpout("spout", new LineSpout());
      builder.setBolt("count", new SinkBolt())[grouping]("spout", "word" as never);
    });
    assertRefused(asText, {
      code: "SL-FIELD-UNKNOWN",
      what: `${grouping} of bolt "count" was given the string "word" instead of a list of fields`,
      why: "fields must be passed as a list, even if there is only one",
      hint: `pass a list: ${grouping}(…, ["word"])`,
    });
  }
});

test("a duplicate or malformed stream declaration throws SL-STREAM-DECLARED", () => {
  const rest = {
    code: "SL-STREAM-DECLARED",
    why: "each stream must be declared once, with unique field names",
    hint: "correct declareOutputFields",
  };
  assertRefused(
    deferDeclare((declarer) => declarer.declare(["a"]).declare(["b"])),
    { ...rest, what: 'stream "default" of component "spout" is declared twice' },
  );
  assertRefused(
    deferDeclare((declarer) => declarer.declareStream("s", ["a", "b", "a"])),
    { ...rest, what: 'stream "s" of component "spout" has duplicate fields: a, b, a' },
  );
  for (const field of ["", undefined, 7]) {
    assertRefused(
      deferDeclare((declarer) => declarer.declare(["a", field as string])),
      { ...rest, what: 'stream "default" of component "spout" has an unnamed field' },
    );
  }
  for (const id of ["", undefined, 7]) {
    assertRefused(
      deferDeclare((declarer) => declarer.declareStream(id as string, ["a"])),
      { ...rest, what: /^component "spout" declares a stream whose id is (""|undefined|7)$/ },
    );
  }
  for (const fields of [undefined, "word", null, 7]) {
    assertRefused(
      deferDeclare((declarer) => declarer.declare(fields as unknown as string[])),
      {
        ...rest,
        what: /^stream "default" of component "spout" is declared with .*, which is not a list of field names$/,
        hint: fields === "word" ? 'pass a list: declare(["word"])' : rest.hint,
      },
    );
  }
});

test("a direct stream without a direct grouping, or the reverse, throws SL-GROUPING-DIRECT", () => {
  const why = "only emitDirect specifies a target task, so direct streams and direct groupings must be used together";
  assertRefused(
    deferBuild((builder) => {
      const spout = builder.setSpout("spout", new LineSpout());
      builder.setBolt("sink", new SinkBolt()).allGrouping(spout, "orders");
    }),
    {
      code: "SL-GROUPING-DIRECT",
      what: 'bolt "sink" subscribes to direct stream "orders" of "spout" with all grouping',
      why,
      hint: "use directGrouping",
    },
  );
  assertRefused(
    deferBuild((builder) => {
      const spout = builder.setSpout("spout", new LineSpout());
      builder.setBolt("sink", new SinkBolt()).directGrouping(spout, "errors");
    }),
    {
      code: "SL-GROUPING-DIRECT",
      what: 'bolt "sink" uses a direct grouping on stream "errors" of "spout", which is not a direct stream',
      why,
      hint: "declare the stream as direct, or choose another grouping",
    },
  );
});

test("an invalid number of executors or tasks throws SL-PARALLELISM", () => {
  const rest = {
    code: "SL-PARALLELISM",
    why: `the value must be an integer from 1 to ${parallelismMax}`,
    hint: "start with 1 and increase it when the component's capacity approaches 1.0",
  };
  for (const hint of [0, -1, 1.5, Number.NaN, 1e9, Number.POSITIVE_INFINITY, "2", null]) {
    assertRefused(
      deferBuild((builder) => builder.setSpout("spout", new LineSpout(), hint as number)),
      { ...rest, what: `the parallelism of "spout" is ${hint}` },
    );
  }
  assertRefused(
    deferBuild((builder) => builder.setSpout("spout", new LineSpout()).setNumTasks(1e9)),
    { ...rest, what: 'the number of tasks of "spout" is 1000000000' },
  );
  deferBuild((builder) => builder.setSpout("spout", new LineSpout(), parallelismMax))();
});

test("an invalid value in a component's conf throws SL-CONF-VALUE", () => {
  const rest = { code: "SL-CONF-VALUE", hint: /^set it to / };
  for (const tasks of [0, Number.NaN, 2.5]) {
    assertRefused(
      deferBuild((builder) => builder.setSpout("spout", new LineSpout()).setNumTasks(tasks)),
      {
        ...rest,
        what: `topology.tasks is ${tasks} in the configuration of component "spout"`,
        why: "topology.tasks must be a positive integer",
      },
    );
  }
  class PendingSpout extends LineSpout {
    getComponentConfiguration() {
      return { "topology.max.spout.pending": "1000" };
    }
  }
  assertRefused(
    deferBuild((builder) => builder.setSpout("spout", new PendingSpout())),
    {
      ...rest,
      what: 'topology.max.spout.pending is "1000" in the configuration of component "spout"',
      why: "topology.max.spout.pending must be a positive integer",
    },
  );
});

test("null leaves a conf key at its default", () => {
  const conf = { "topology.tasks": null, "topology.max.spout.pending": null };
  assert.doesNotThrow(deferBuild((builder) => builder.setSpout("spout", new LineSpout()).addConfigurations(conf)));
});

test("an error thrown by the user's declareOutputFields propagates unchanged", () => {
  const own = new Error("mine");
  const action = deferDeclare(() => {
    throw own;
  });
  assert.throws(action, own);
});

test("an invalid topology name throws SL-TOPOLOGY-NAME", () => {
  for (const name of ["", " ", "a/b", "a.b", "a:b", "a\\b", "a+b", "a\nb", "<b>", "é".repeat(91), 7, undefined]) {
    assertRefused(() => validateTopologyName(name), {
      code: "SL-TOPOLOGY-NAME",
      what: `invalid topology name ${JSON.stringify(name)}`,
      why: "a name can contain only letters, digits, spaces, _ and -, and can be at most 180 bytes long",
      hint: "use a simple name, such as word-count",
    });
  }
  for (const name of ["word-count", "词频 统计", "__x"]) validateTopologyName(name);
});

test("a class that implements IRichSpout without a base class is accepted as a spout", () => {
  class Bare implements IRichSpout {
    readonly componentKind = "spout";
    declareOutputFields(): void {}
    open(): void {}
    nextTuple(): void {}
    close(): void {}
    activate(): void {}
    deactivate(): void {}
    ack(): void {}
    fail(): void {}
  }
  assert.doesNotThrow(deferBuild((builder) => builder.setSpout("spout", new Bare())));
});
