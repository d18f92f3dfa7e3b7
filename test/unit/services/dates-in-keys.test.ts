/** Tests which parts of keys count as dates. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { splitAtDate } from "../../../src/services/tables/times.ts";

describe("Redis keys", () => {
  it("are split at a date", () => {
    const keys = ["a:2026-11-11 10:00", "2026-11-11 10:00_a", "2026-11-11 10:00", "a:b", "a:13800138000"];
    assert.deepEqual(
      keys.map((key) => splitAtDate(key).join("|")),
      ["a|2026-11-11 10:00", "2026-11-11 10:00|a", ...keys.slice(2)],
    );
  });
});
