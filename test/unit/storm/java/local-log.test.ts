import assert from "node:assert/strict";
import { it } from "node:test";
import { isOwnLogger, LocalLog } from "../../../../src/storm/java/local/local-log.ts";

const event = (level: string, logger: string, text: string) =>
  `storm-lab: event ${level} ${logger} 10:00:00 X [${level}] ${text}\u2424`;

it("the log of a local run shows similar library warnings once, and hides the warnings of Storm's daemons", () => {
  const log = new LocalLog(() => false);
  const lines = [
    event("WARN", "org.apache.storm.daemon.nimbus.Nimbus", "usual"),
    event("INFO", "org.apache.kafka.X", "version 3"),
    event("WARN", "org.apache.kafka.X", "no node 1"),
    event("WARN", "org.apache.kafka.X", "no node 2"),
  ];
  assert.deepEqual(
    lines.flatMap((line) => log.add(line)),
    ["10:00:00 X [WARN] no node 1"],
  );
  assert.equal(log.firstWarning, "X [WARN] no node 1");
});

it("the log detects an unreachable server even in a hidden debug line, but not in Storm's own lines", () => {
  const log = new LocalLog(() => false);
  const refused = (port: number) => `lost\u2424java.net.ConnectException: Connection refused: /127.0.0.1:${port}`;
  assert.deepEqual(log.add(event("WARN", "org.apache.storm.utils.NimbusClient", refused(6627))), []);
  assert.deepEqual(log.add(event("DEBUG", "org.apache.kafka.common.network.Selector", refused(9092))), []);
  assert.deepEqual(log.output.needs.first, { kind: "refused", host: "127.0.0.1", port: 9092, server: "Kafka" });
});

it("an exception that the program has only printed counts as a warning", () => {
  const log = new LocalLog(() => false);
  log.add("java.sql.SQLException: No suitable driver");
  assert.equal(log.firstWarning, "SQLException: No suitable driver");
});

it("the first exception is kept, even after a warning, unless it occurs during shutdown", () => {
  const log = new LocalLog(() => false);
  log.add("10:00:00 TimeTriggerPolicy [ERROR] handler.onTrigger failed");
  log.add("java.lang.AbstractMethodError: no getContext");
  log.add("java.lang.IllegalStateException: later");
  assert.equal(log.output.firstException, "AbstractMethodError: no getContext");
  const closing = new LocalLog(() => false);
  closing.isClosing = true;
  closing.add("java.lang.InterruptedException: sleep interrupted");
  assert.equal(closing.output.firstException, null);
});

it("a logger under org.apache belongs to the program if its jar has the class, unless it is a library class", () => {
  const classes = new Set(["org.apache.shop.Bolt", "org.apache.storm.Bolt", "org.apache.kafka.Client"]);
  const own = [...classes, "org.apache.storm.Config"].filter((name) =>
    isOwnLogger(name, "org.apache.shop.Main", classes),
  );
  assert.deepEqual(own, ["org.apache.shop.Bolt", "org.apache.storm.Bolt"]);
});

function logStep(log: LocalLog, text: string): void {
  log.add(event("INFO", "org.apache.storm.X", text).replace(" X [", " Executor ["));
}

it("a component's errors are shown until it is closed in each topology that has one with its id", () => {
  const log = new LocalLog(() => false);
  const error = "10:00:00 ReportError [ERROR] Error";
  const report = () =>
    ["storm-lab: error in Thread-9-b-executor[2, 2]", error, "storm-lab: end of error"].flatMap((line) =>
      log.add(line),
    );
  for (const step of ["Loading executor tasks", "Loading executor tasks", "Shutting down executor"])
    logStep(log, `${step} b:[2, 2]`);
  assert.deepEqual(report(), [error]);
  logStep(log, "Shutting down executor b:[2, 2]");
  assert.deepEqual(report(), []);
});

it("the end of a subprocess is a failure only while its component runs", () => {
  const log = new LocalLog(() => false);
  const died = [
    "storm-lab: error in Thread-9",
    "10:00:00 ShellBolt [ERROR] Halting process: ShellBolt died. Command: [sh], ProcessInfo pid:7, name:a exitCode:-1",
    "java.lang.RuntimeException: subprocess heartbeat timeout",
    "storm-lab: end of error",
  ];
  logStep(log, "Shutting down executor a:[1, 1]");
  assert.deepEqual([died.flatMap((line) => log.add(line)), log.hasFatalCause], [[], false]);
  logStep(log, "Loading executor tasks a:[1, 1]");
  for (const line of died) log.add(line);
  assert.match(log.subprocesses.explain()?.why ?? "", /heartbeat timeout$/);
});

it("a record that mentions a full heap is not one", () => {
  const log = new LocalLog(() => false);
  log.add("10:00:00 Logs [INFO] app7 java.lang.OutOfMemoryError: Java heap space");
  assert.equal(log.hasFatalCause, false);
  log.add("Caused by: java.lang.RuntimeException: java.lang.OutOfMemoryError: Java heap space");
  assert.equal(log.hasFatalCause, true);
});
