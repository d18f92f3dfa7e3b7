/**
 * Checks what the compiler refuses. `tsc` fails if it no longer finds the mistake in one of the lines below.
 * Each mistake is also an error at run time, for users without a compiler.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  BaseRichSpout,
  Fields,
  type OutputFieldsDeclarer,
  TopologyBuilder,
} from "../../../../src/storm/topology/index.ts";
import type { StreamsOf } from "../../../../src/storm/topology/streams.ts";
import { LineSpout, SinkBolt, SplitBolt } from "./components.ts";

/** Returns nothing from `declareOutputFields`. So the compiler knows no names and accepts every name. */
class UntypedSpout extends BaseRichSpout {
  override open(): void {}
  override nextTuple(): void {}
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["line"]);
  }
}

function assertRejected(code: string, build: (builder: TopologyBuilder) => void): void {
  const builder = new TopologyBuilder();
  build(builder);
  assert.throws(() => builder.createTopology(), { code });
}

test("a field that the default stream lacks is rejected at compile time and at run time", () => {
  assertRejected("SL-FIELD-UNKNOWN", (builder) => {
    const lines = builder.setSpout("lines", new LineSpout());
    const words = builder.setBolt("words", new SplitBolt()).shuffleGrouping(lines);
    // @ts-expect-error "wrod" is not a field of words
    builder.setBolt("count", new SinkBolt()).fieldsGrouping(words, ["wrod"]);
  });
  assertRejected("SL-FIELD-UNKNOWN", (builder) => {
    const lines = builder.setSpout("lines", () => new LineSpout());
    // @ts-expect-error "message" is a field of another stream
    builder.setBolt("count", new SinkBolt()).partialKeyGrouping(lines, ["line", "message"]);
  });
  assertRejected("SL-FIELD-UNKNOWN", (builder) => {
    const lines = builder.setSpout("lines", new LineSpout());
    // @ts-expect-error "none" is not a field of lines
    builder.setBolt("count", new SinkBolt()).fieldsGrouping(lines, new Fields("none"));
  });
});

test("a field that a named stream lacks is rejected at compile time and at run time", () => {
  assertRejected("SL-FIELD-UNKNOWN", (builder) => {
    const lines = builder.setSpout("lines", new LineSpout());
    // @ts-expect-error "line" is a field of the default stream
    builder.setBolt("count", new SinkBolt()).fieldsGrouping(lines, "errors", ["line"]);
  });
});

test("an undeclared stream is rejected at compile time and at run time", () => {
  assertRejected("SL-STREAM-UNKNOWN", (builder) => {
    const lines = builder.setSpout("lines", new LineSpout());
    // @ts-expect-error "error" is not a stream of lines
    builder.setBolt("count", new SinkBolt()).shuffleGrouping(lines, "error");
  });
  assertRejected("SL-STREAM-UNKNOWN", (builder) => {
    const lines = builder.setSpout("lines", new LineSpout());
    // @ts-expect-error "error" is not a stream of lines
    builder.setBolt("count", new SinkBolt()).fieldsGrouping(lines, "error", ["message"]);
  });
});

test("a bolt passed as a spout, or the reverse, is rejected at compile time and at run time", () => {
  assertRejected("SL-COMPONENT-KIND", (builder) => {
    // @ts-expect-error a bolt is no spout
    builder.setSpout("lines", new SplitBolt());
  });
  assertRejected("SL-COMPONENT-KIND", (builder) => {
    // @ts-expect-error a spout is no bolt
    builder.setBolt("words", new LineSpout()).shuffleGrouping("words");
  });
});

test("valid field names compile, and those of an untyped source are checked only at run time", () => {
  const builder = new TopologyBuilder();
  const lines = builder.setSpout("lines", new LineSpout());
  const untyped = builder.setSpout("untyped", new UntypedSpout());
  builder
    .setBolt("sink", new SinkBolt())
    .fieldsGrouping(lines, ["number"])
    .fieldsGrouping(lines, "errors", ["message"])
    .directGrouping(lines, "orders")
    .fieldsGrouping(untyped, ["line"])
    .fieldsGrouping("lines", ["line"]);
  assert.equal(builder.createTopology().description.components.length, 3);
  assertRejected("SL-FIELD-UNKNOWN", (other) => {
    const source = other.setSpout("untyped", new UntypedSpout());
    other.setBolt("sink", new SinkBolt()).fieldsGrouping(source, ["nile"]);
  });
});

test("the compiler infers the streams and fields of a component class", () => {
  const lineStreams: StreamsOf<LineSpout> = { default: "number", errors: "message", orders: "order" };
  // @ts-expect-error "line" is no field of errors
  const wrong: StreamsOf<LineSpout> = { default: "line", errors: "line", orders: "order" };
  const untyped: StreamsOf<UntypedSpout> = { anything: "goes" };
  assert.ok(lineStreams && wrong && untyped);
});
