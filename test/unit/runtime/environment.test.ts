import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { readEnvironment } from "../../../src/runtime/real/environment.ts";

describe("environment", () => {
  it("uses defaults for missing and unknown values", () => {
    const { inherited, ...rest } = readEnvironment({
      PATH: "/bin",
      STORM_LAB_LOG_LEVEL: "loud",
      STORM_LAB_LOG_FORMAT: "xml",
    });
    assert.deepEqual(rest, { logLevel: "info", logFormat: "plain", lifeline: "none", allowList: null, faults: null });
    assert.equal(inherited.PATH, "/bin");
  });

  it("reads levels in any case, the format and the lifeline", () => {
    const env = { STORM_LAB_LOG_LEVEL: "DEBUG", STORM_LAB_LOG_FORMAT: "json", STORM_LAB_LIFELINE: "pipe" };
    const { logLevel, logFormat, lifeline } = readEnvironment(env);
    assert.deepEqual([logLevel, logFormat, lifeline], ["debug", "json", "pipe"]);
  });

  it("enables network faults only when both the faults file and the node are set", () => {
    assert.equal(readEnvironment({ STORM_LAB_FAULTS: "/f.json" }).faults, null);
    const { faults } = readEnvironment({ STORM_LAB_FAULTS: "/f.json", STORM_LAB_NODE: "node2" });
    assert.deepEqual(faults, { file: "/f.json", node: "node2" });
  });

  it("does not pass this process's lifeline, IPC channel and malloc setting on to child processes", () => {
    const ties = {
      STORM_LAB_LIFELINE: "channel",
      NODE_CHANNEL_FD: "3",
      MALLOC_ARENA_MAX: "1",
      MALLOC_MMAP_THRESHOLD_: "131072",
    };
    assert.deepEqual(readEnvironment({ ...ties, HOME: "/home" }).inherited, { HOME: "/home" });
    assert.deepEqual(readEnvironment({ MALLOC_ARENA_MAX: "4" }).inherited, { MALLOC_ARENA_MAX: "4" });
  });

  it("hides storm-lab's own secrets from child processes, and passes other variables on", () => {
    const others = { DB_PASSWORD: "x", STORM_LAB_HOME: "/home" };
    assert.deepEqual(readEnvironment({ ...others, STORM_LAB_SSH_PASSWORD: "x" }).inherited, others);
  });
});
