/** The link of an error leads to its own line of the log, also if the same error was logged again. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { formatRoute, parseRoute } from "../../../../src/web/page/route.ts";
import { findMatchAt } from "../../../../src/web/page/views/log-lines.ts";

const atMs = Date.parse("2027-01-09T13:34:47Z");

it("the route of a log keeps the time of the wanted match", () => {
  const route = { view: "log", host: "node2", kind: "worker", name: "a/6700/worker.log", find: "a/b", atMs } as const;
  assert.deepEqual(parseRoute(formatRoute(route)), route);
});

it("the match at that time is chosen in any time zone, and otherwise the last one", () => {
  const matches = ["21:34:35.100", "21:34:46.990", "21:35:11.000"].map((time) => ({
    beforeString: `21:34:47.000 an earlier line\n2027-01-09 ${time} [ERROR] `,
  }));
  assert.equal(findMatchAt(matches, atMs), matches[1]);
  assert.equal(findMatchAt(matches, atMs + 300_000), matches[2]);
  assert.equal(findMatchAt(matches, undefined), matches[2]);
});
