import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { LogConfig, LogLevelAction } from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { getUserCodeScope, openTaskScope } from "../../../../src/storm/executor/index.ts";
import { LogLevels } from "../../../../src/storm/worker/cluster/log-levels.ts";
import { detachLogFromTasks, WorkerLog } from "../../../../src/storm/worker/cluster/worker-log.ts";

function config(
  ...levels: [logger: string, level: string, untilMs?: number | undefined, action?: LogLevelAction][]
): LogConfig {
  return {
    named_logger_level: new Map(
      levels.map(([logger, target_log_level, untilMs, action = "UPDATE"]) => [
        logger,
        {
          action,
          target_log_level,
          ...(untilMs === undefined ? {} : { reset_log_level_timeout_epoch: untilMs }),
          reset_log_level: "INFO",
        },
      ]),
    ),
  };
}

describe("a worker's log", () => {
  const lines: string[] = [];
  const log = new WorkerLog({ nowMs: () => Date.UTC(2026, 0, 31, 12), write: (text) => lines.push(text) });

  it("doesn't attribute a shared connection's lines to the task that has opened it", () => {
    const scopes: unknown[] = [];
    const world = new SimulatedWorld({ seed: 1, log: () => void scopes.push(getUserCodeScope()) });
    const { runtime } = world.start({ host: "node2" });
    const task = { componentId: "split", taskIds: [3] };
    for (const each of [runtime, detachLogFromTasks(runtime)])
      openTaskScope(task).runInAsyncScope(() => each.log.warn("lost"));
    assert.deepEqual(scopes, [task, null]);
  });

  it("has Storm's order: time, logger, thread, level, message", () => {
    const line = { timeMs: Date.UTC(2026, 0, 31, 12, 0, 0, 7), name: "worker-6700", fields: { port: 6700 } };
    log.sink({ ...line, level: "warn", message: "a problem" });
    log.sink({ ...line, level: "debug", message: "a detail" });
    log.threadName = () => "split-executor[3, 4]";
    log.writeOutput("hello from the user");
    assert.deepEqual(lines, [
      "2026-01-31 12:00:00.007 worker main [WARN] a problem port=6700",
      "2026-01-31 12:00:00.000 STDIO split-executor[3, 4] [INFO] hello from the user",
    ]);
  });
});

describe("the log levels of a worker", () => {
  it("are INFO by default", () => {
    const levels = new LogLevels();
    assert.deepEqual(
      (["trace", "debug", "info", "warn", "error"] as const).map((level) => levels.isEnabled("worker", level)),
      [false, false, true, true, true],
    );
  });

  it("follow the logger's own setting, then that of ROOT", () => {
    const levels = new LogLevels();
    const messages = levels.apply(config(["ROOT", "ERROR"], ["STDIO", "debug"]), 0);
    assert.deepEqual(messages, ["Setting ROOT log level to: ERROR", "Setting STDIO log level to: DEBUG"]);
    assert.equal(levels.isEnabled("worker", "warn"), false);
    assert.equal(levels.isEnabled("STDIO", "debug"), true);
    assert.deepEqual(levels.apply(config(["ROOT", "ERROR"], ["STDIO", "debug"]), 0), [], "nothing has changed");
  });

  it("are kept on UNCHANGED, and reset on REMOVE", () => {
    const levels = new LogLevels();
    levels.apply(config(["ROOT", "DEBUG"], ["STDIO", "OFF"]), 0);
    const messages = levels.apply(
      config(["ROOT", "DEBUG", undefined, "UNCHANGED"], ["STDIO", "OFF", undefined, "REMOVE"]),
      0,
    );
    assert.deepEqual(messages, ["Resetting STDIO log level to INFO"]);
    assert.ok(levels.isEnabled("worker", "debug") && levels.isEnabled("STDIO", "error"));
    assert.deepEqual(levels.apply(null, 0), ["Resetting ROOT log level to INFO"]);
    assert.equal(levels.isEnabled("worker", "debug"), false);
  });

  it("reset when their timeout expires, and an expired setting is ignored", () => {
    const levels = new LogLevels();
    levels.apply(config(["worker", "TRACE", 5000]), 1000);
    assert.deepEqual(levels.expire(4999), []);
    assert.ok(levels.isEnabled("worker", "trace"));
    assert.deepEqual(levels.expire(5000), ["Resetting worker log level to INFO"]);
    assert.equal(levels.isEnabled("worker", "trace"), false);
    assert.deepEqual(levels.apply(config(["worker", "TRACE", 5000]), 6000), []);
    assert.equal(levels.isEnabled("worker", "trace"), false);
  });

  it("report a setting for an unknown logger", () => {
    const [messages] = new LogLevels().apply(config(["org.apache.storm", "DEBUG"]), 0);
    assert.match(messages ?? "", /org\.apache\.storm does not exist.*: ROOT, worker, STDIO/);
  });
});
