import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Sessions } from "../../../provision/hosts/ssh/sessions.ts";
import type { Timers } from "../../../src/runtime/index.ts";

describe("SSH sessions on one connection", () => {
  /** Creates timers that the test fires manually. */
  function createManualTimers(): Timers & { runOut(): void } {
    const callbacks = new Set<() => void>();
    return {
      after: (_, callback) => {
        callbacks.add(callback);
        return { cancel: () => callbacks.delete(callback) };
      },
      every: () => assert.fail("nothing is repeated"),
      soon: queueMicrotask,
      runOut: () => {
        for (const callback of callbacks) callback();
      },
    };
  }
  const never = new AbortController().signal;
  const fill = async (sessions: Sessions) => {
    for (let index = 0; index < 8; index++) assert.equal(await sessions.enter(never), true);
  };

  it("are granted to waiting callers in order, as others are released", async () => {
    const sessions = new Sessions(createManualTimers());
    await fill(sessions);
    const order: string[] = [];
    const first = sessions.enter(never).then((hasCapacity) => order.push(`first ${hasCapacity}`));
    const second = sessions.enter(never).then((hasCapacity) => order.push(`second ${hasCapacity}`));
    sessions.leave();
    await first;
    assert.deepEqual(order, ["first true"]);
    sessions.leave();
    await second;
    for (let index = 0; index < 8; index++) sessions.leave();
    await fill(sessions);
  });

  it("are no longer waited for after a timeout or an abort", async () => {
    const clock = createManualTimers();
    const sessions = new Sessions(clock);
    await fill(sessions);
    const late = sessions.enter(never);
    clock.runOut();
    assert.equal(await late, false);
    const interrupted = new AbortController();
    const waiting = sessions.enter(interrupted.signal);
    interrupted.abort();
    assert.equal(await waiting, false);
    sessions.leave();
    assert.equal(await sessions.enter(never), true);
  });
});
