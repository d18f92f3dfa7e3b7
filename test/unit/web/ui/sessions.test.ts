/** Reads ZooKeeper's sessions from the output of `cons` and `dump`. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { parseEphemerals, parseSessions } from "../../../../src/web/ui/sessions.ts";

/** Apache ZooKeeper 3.8 writes the same lines. */
const cons = [
  " /127.0.0.1:53568[1](queued=0,recved=366,sent=367,sid=0x1a284010dc30001,lop=SETD,est=1797510992047,to=5000,lcxid=0x8d56)",
  " /0:0:0:0:0:0:0:1:53416[1](queued=0,recved=5,sent=5,sid=0x2,lop=PING,est=1,to=30000,lcxid=0x1)",
  " /127.0.0.1:50988[0](queued=0,recved=1,sent=0)",
  "",
].join("\n");
const dump = [
  "SessionTracker dump:",
  "Session Sets (1)/(1):",
  "1 expire at Thu Dec 17 13:06:37 UTC 2026:",
  "\t0x1a284010dc30001",
  "ephemeral nodes dump:",
  "Sessions with Ephemerals (1):",
  "0x1a284010dc30001:",
  "\t/storm/nimbuses/127.0.0.1:6627",
  "\t/storm/leader-lock/latch-0000000000",
  "Connections dump:",
  "Connections Sets (1)/(1):",
  "\tip: /127.0.0.1:53568 sessionId: 0x1a284010dc30001",
  "",
].join("\n");

it("a session is listed with its client, timeout and ephemeral znodes; four-letter-word clients are not", () => {
  const ephemerals = new Map(parseEphemerals(dump));
  assert.deepEqual([...ephemerals.keys()], ["0x1a284010dc30001"]);
  const paths = ["/storm/nimbuses/127.0.0.1:6627", "/storm/leader-lock/latch-0000000000"];
  const server = "127.0.0.1:8001";
  assert.deepEqual(parseSessions(server, cons, ephemerals), [
    { id: "0x1a284010dc30001", server, client: "127.0.0.1:53568", timeoutMs: 5000, ephemerals: paths },
    { id: "0x2", server, client: "0:0:0:0:0:0:0:1:53416", timeoutMs: 30_000, ephemerals: [] },
  ]);
});
