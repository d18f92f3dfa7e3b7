/** Tests the explanation of the traces that workers report. They have the form of Java 17 with Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { explainTrace } from "../../../src/java/diagnose/mistakes.ts";

function explain(exception: string, ...frames: string[]) {
  const stack = [...frames, "org.example.Total.execute(Total.java:30)"].map((frame) => `\n\tat ${frame}`).join("");
  const outer = `java.lang.RuntimeException: ${exception}\n\tat org.apache.storm.executor.Executor.accept(Executor.java:292)`;
  return explainTrace(`${outer}\nCaused by: ${exception}${stack}`)?.what;
}

const nullPointer = 'java.lang.NullPointerException: Cannot invoke "java.lang.Integer.intValue()" because';

const cases: [exception: string, en: string][] = [
  [`${nullPointer} the return value of "java.util.Map.get(Object)" is null`, "Map.get returned null"],
  [
    `${nullPointer} the return value of "java.io.BufferedReader.readLine()" is null`,
    "BufferedReader.readLine returned null",
  ],
  [`${nullPointer} "this.total" is null`, 'field "total" is null'],
  [`${nullPointer} "count" is null`, '"count" is null'],
  [`${nullPointer} "<local4>" is null`, "a value on this line is null"],
  ["java.lang.ArithmeticException: / by zero", "division by zero"],
  ["java.util.ConcurrentModificationException", "the collection was modified during iteration"],
  ["java.util.NoSuchElementException: No line found", "there are no more elements"],
];
for (const [exception, en] of cases)
  it(`explains a reported exception: ${en}`, () => {
    const what = explain(exception, "java.base/java.util.Helper.call(Helper.java:1)");
    assert.equal(what?.en, `Total.java:30: ${/\w+Exception/.exec(exception)?.[0]}: ${en}`);
    assert.match(what?.zh ?? "", /^Total\.java:30：.*\p{Script=Han}/u);
  });

it("does not blame the program for a null value inside a library", () =>
  assert.equal(
    explain(`${nullPointer} "this.pool" is null`, "redis.clients.jedis.Jedis.get(Jedis.java:1)"),
    undefined,
  ));

it("explains a client that was given a conf without Storm's defaults", () => {
  const connecting = [
    "org.apache.storm.security.auth.ThriftClient.reconnect(ThriftClient.java:214)",
    "org.apache.storm.security.auth.ThriftClient.<init>(ThriftClient.java:93)",
    "org.apache.storm.utils.DRPCClient.<init>(DRPCClient.java:54)",
  ];
  const explainCause = (cause: string) => explain(`java.lang.RuntimeException: ${cause}`, ...connecting)?.en;
  assert.equal(
    explainCause("java.lang.RuntimeException: java.lang.NullPointerException"),
    "Total.java:30: the configuration passed to DRPCClient is missing Storm's default settings",
  );
  assert.equal(explainCause("java.net.ConnectException: Connection refused"), undefined);
});

it("explains a Trident state that is ahead of its stream", () => {
  const exception = "java.lang.RuntimeException: Current batch (1) is behind state's batch: OpaqueValue[currTxid=57]";
  const what = explain(exception, "org.apache.storm.trident.state.OpaqueValue.get(OpaqueValue.java:56)");
  assert.match(what?.en ?? "", /Trident state .* batch 1 /);
});
