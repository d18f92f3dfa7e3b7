import assert from "node:assert/strict";
import { test } from "node:test";
import { verbatim } from "../../../../src/platform/base/index.ts";
import {
  type Conf,
  Config,
  mergeConf,
  toConf,
  topologyDefaults,
  validateConf,
} from "../../../../src/storm/topology/index.ts";
import { assertRefused } from "./assert-refused.ts";

const wants = {
  positiveInteger: "a positive integer",
  naturalNumber: "a non-negative integer",
  naturalOrNull: "a non-negative integer, or null",
  positive: "a positive number",
  fraction: "a number greater than 0 and at most 1",
  yesOrNo: "true or false",
  className: "a class name",
  text: "a string",
};

/** The rule for the value of each key. */
const ruled: Readonly<Record<string, keyof typeof wants>> = {
  "topology.workers": "positiveInteger",
  "topology.acker.executors": "naturalNumber",
  "topology.eventlogger.executors": "naturalOrNull",
  "topology.tasks": "positiveInteger",
  "topology.max.task.parallelism": "positiveInteger",
  "topology.message.timeout.secs": "positive",
  "topology.enable.message.timeouts": "yesOrNo",
  "topology.max.spout.pending": "positiveInteger",
  "topology.debug": "yesOrNo",
  "topology.tick.tuple.freq.secs": "positive",
  "topology.stats.sample.rate": "fraction",
  "topology.executor.receive.buffer.size": "positiveInteger",
  "topology.disable.loadaware.messaging": "yesOrNo",
  "topology.localityaware.higher.bound": "fraction",
  "topology.localityaware.lower.bound": "fraction",
  "topology.sleep.spout.wait.strategy.time.ms": "positive",
  "topology.error.throttle.interval.secs": "positive",
  "topology.max.error.report.per.interval": "positiveInteger",
  "topology.backpressure.check.millis": "positive",
  "topology.multilang.serializer": "className",
  "topology.shellbolt.max.pending": "positiveInteger",
  "topology.subprocess.timeout.secs": "positive",
  "topology.trident.batch.emit.interval.millis": "positive",
  "topology.state.checkpoint.interval.ms": "positive",
  "topology.state.provider": "className",
  "topology.state.provider.config": "text",
  "storm-lab.state.changelog": "yesOrNo",
  "storm-lab.state.database": "text",
  "storm-lab.subprocess.memory.max.mb": "positive",
  "storm-lab.task.execute.max.in.flight": "positiveInteger",
  "storm-lab.worker.threads": "positiveInteger",
  "storm-lab.worker.thread.memory.max.mb": "positive",
  "storm-lab.executor.hang.secs": "positive",
  "storm-lab.topology.host": "text",
};

const bad: Readonly<Record<keyof typeof wants, readonly unknown[]>> = {
  positiveInteger: [0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, "1", true, undefined, [1]],
  naturalNumber: [-1, 0.5, Number.NaN, "0", undefined],
  naturalOrNull: [-1, 0.5, "0", undefined],
  positive: [0, -0.1, Number.NaN, Number.POSITIVE_INFINITY, "1", undefined],
  fraction: [0, 1.01, -0.5, Number.NaN, "0.5", undefined],
  yesOrNo: [0, 1, "true", undefined],
  className: [1, true, ["a"], undefined],
  text: [1, true, ["a"], undefined],
};

const good: Readonly<Record<keyof typeof wants, readonly unknown[]>> = {
  positiveInteger: [1, 32768],
  naturalNumber: [0, 3],
  naturalOrNull: [0, 3, null],
  positive: [0.5, 30],
  fraction: [0.05, 1],
  yesOrNo: [true, false],
  className: ["org.example.MessagePackSerializer"],
  text: ["redis://db/0"],
};

test("every default conf key has a validation rule, and its default value passes it", () => {
  assert.deepEqual(Object.keys(topologyDefaults).sort(), Object.keys(ruled).sort());
  validateConf(topologyDefaults, verbatim("the defaults"));
});

const formatValue = (value: unknown) => (typeof value === "string" ? JSON.stringify(value) : String(value));

test("SL-CONF-VALUE names the key, the value, the conf, the rule and Storm's default", () => {
  for (const [key, rule] of Object.entries(ruled)) {
    for (const value of bad[rule]) {
      assertRefused(() => validateConf({ [key]: value }, verbatim("the topology's conf")), {
        code: "SL-CONF-VALUE",
        what: `${key} is ${formatValue(value)} in the topology's conf`,
        why: `${key} must be ${wants[rule]}`,
        hint: `set it to ${wants[rule]}; Storm's default is ${formatValue(topologyDefaults[key])}`,
      });
    }
    for (const value of good[rule]) validateConf({ [key]: value }, verbatim("the topology's conf"));
  }
});

test("null is valid only where it is the default or means one executor for each worker", () => {
  for (const key of Object.keys(ruled)) {
    const check = () => validateConf({ [key]: null }, verbatim("the topology's conf"));
    if (topologyDefaults[key] === null || ruled[key] === "naturalOrNull") assert.doesNotThrow(check);
    else assert.throws(check, { code: "SL-CONF-VALUE" });
  }
});

test("user-defined conf keys are accepted with any value", () => {
  const own = { "word.count.minimum": -1, constructor: 1, toString: "x", nested: { a: undefined } };
  validateConf(own as unknown as Conf, verbatim("the topology's conf"));
});

test("later confs win, and the result is frozen", () => {
  const merged = mergeConf({ a: 1, b: 1 }, { b: 2 }, { c: null });
  assert.deepEqual(merged, { a: 1, b: 2, c: null });
  assert.ok(Object.isFrozen(merged));
});

test("Config sets Storm's keys", () => {
  const config = new Config()
    .setNumWorkers(2)
    .setNumAckers(0)
    .setMaxSpoutPending(1000)
    .setMessageTimeoutSecs(10)
    .setMaxTaskParallelism(8)
    .setDebug(true)
    .setStatsSampleRate(1)
    .put(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 5)
    .put("my.key", "mine");
  assert.deepEqual(toConf(config), {
    "topology.workers": 2,
    "topology.acker.executors": 0,
    "topology.max.spout.pending": 1000,
    "topology.message.timeout.secs": 10,
    "topology.max.task.parallelism": 8,
    "topology.debug": true,
    "topology.stats.sample.rate": 1,
    "topology.tick.tuple.freq.secs": 5,
    "my.key": "mine",
  });
});

test("the constants of Config are keys that have a rule", () => {
  const constants = Object.values(Config as unknown as Record<string, string>);
  assert.equal(constants.length, 18);
  for (const key of constants) assert.ok(key in ruled, key);
});

test("a conf may be a Config, an object or nothing", () => {
  assert.deepEqual(toConf({ a: 1 }), { a: 1 });
  assert.deepEqual(toConf(null), {});
  assert.deepEqual(toConf(undefined), {});
});
