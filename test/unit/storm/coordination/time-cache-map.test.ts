import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { TimeCacheMap } from "../../../../src/storm/coordination/index.ts";

function createFixture(expiryMs = 1000) {
  const clock = { ms: 0, nowMs: () => clock.ms, monotonicMs: () => clock.ms };
  const expired: string[] = [];
  const map = new TimeCacheMap<string, number>(clock, expiryMs, (key) => expired.push(key));
  return { clock, expired, map };
}

describe("a TimeCacheMap", () => {
  it("keeps an entry until it expires, and then calls the expiry callback", () => {
    const { clock, expired, map } = createFixture();
    clock.ms = 400;
    map.set("a", 1);
    clock.ms = 1399;
    map.set("b", 2);
    assert.deepEqual([map.get("a"), map.size, expired], [1, 2, []]);
    clock.ms = 1900;
    map.set("c", 3);
    assert.deepEqual([map.get("a"), map.get("b"), map.size, expired], [undefined, 2, 2, ["a"]]);
  });

  it("finds a key by value", () => {
    const map = new TimeCacheMap<unknown, number>(createFixture().clock, 1000);
    map.set(["request", 7], 1);
    assert.deepEqual([map.get(["request", 7n]), map.take(["request", 7]), map.size], [1, 1, 0]);
  });

  it("removes a taken entry without the callback, and expires all entries after a long idle time", () => {
    const { clock, expired, map } = createFixture();
    map.set("a", 1);
    map.set("b", 2);
    assert.deepEqual([map.take("a"), map.take("a"), map.size], [1, undefined, 1]);
    clock.ms = 1_000_000;
    map.set("c", 3);
    assert.deepEqual([map.get("b"), map.get("c"), map.size, expired], [undefined, 3, 1, ["b"]]);
  });
});
