import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SessionLifetime } from "../../../../src/zookeeper/client/session-lifetime.ts";

/** Makes a session of 1000 ms. The handshake was sent at 0 and answered at 10. */
function createSession() {
  const clock = { at: 10, nowMs: () => 0, monotonicMs: () => clock.at };
  const lifetime = new SessionLifetime(clock);
  lifetime.onConnect(0, 1000);
  return {
    lifetime,
    answer(sentAtMs: number, answeredAtMs: number): boolean {
      clock.at = answeredAtMs;
      return lifetime.recordResponse(sentAtMs);
    },
  };
}

describe("a session's guaranteed lifetime", () => {
  it("starts at the handshake, which the leader confirms", () => {
    const { lifetime } = createSession();
    assert.deepEqual([lifetime.confirmedMs, lifetime.settledMs], [0, 0]);
  });

  it("is extended by a request only once a later one proves that the leader has seen it", () => {
    const { lifetime, answer } = createSession();
    assert.ok(answer(270, 280));
    assert.deepEqual([lifetime.confirmedMs, lifetime.settledMs], [270, 0]);
    assert.ok(answer(400, 410), "too soon after it to prove anything");
    assert.deepEqual([lifetime.confirmedMs, lifetime.settledMs], [400, 0]);
    assert.ok(answer(540, 550));
    assert.deepEqual([lifetime.confirmedMs, lifetime.settledMs], [540, 270]);
  });

  it("never runs out with a ping about every quarter of the timeout", () => {
    const { lifetime, answer } = createSession();
    for (let atMs = 290; atMs < 100_000; atMs += 290) {
      assert.ok(answer(atMs, atMs + 20), `at ${atMs}`);
      assert.ok(lifetime.settledMs >= atMs - 580);
    }
  });

  it("never runs out with requests at any steady rate, plus pings when they are rare", () => {
    for (let everyMs = 1; everyMs <= 600; everyMs++) {
      const { lifetime, answer } = createSession();
      let sentMs = 0;
      for (let atMs = 1; atMs < 5000; atMs++) {
        // A connection checks for silence every twentieth of the timeout, and sends a ping after a sixth of it.
        const pings = atMs % 50 === 0 && atMs - sentMs >= 1000 / 6;
        if (!pings && atMs % everyMs !== 0) continue;
        sentMs = atMs;
        assert.ok(answer(atMs, atMs + 5), `every ${everyMs}, at ${atMs}`);
        assert.ok(atMs - lifetime.settledMs <= 250 + 2 * 217 + 40, `every ${everyMs}, at ${atMs}`);
      }
    }
  });

  it("is not extended by a response that arrives when most of the timeout has passed", () => {
    const { lifetime, answer } = createSession();
    assert.equal(answer(300, 751), false, "it was long on its way");
    assert.equal(answer(760, 765), false, "the process stood still");
    assert.deepEqual([lifetime.confirmedMs, lifetime.settledMs], [0, 0]);
  });
});
