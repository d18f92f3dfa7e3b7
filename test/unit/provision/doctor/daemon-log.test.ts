/** Finds out from the end of a log how a daemon has ended. The lines are those of real daemons. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  findFinalError,
  haveExitsStopped,
  parseLateClients,
  parseWorkerExits,
} from "../../../../provision/doctor/daemon-log.ts";

const frames = "\tat java.base/sun.nio.ch.Net.bind(Net.java:555)\n".repeat(12);
/** Apache ZooKeeper 3.8.4 with a port that is already in use. */
const zooKeeper = `2026-12-22 03:34:45,530 [myid:1] - ERROR [main:o.a.z.s.q.QuorumPeerMain@114] - Unexpected exception
java.net.BindException: Address already in use
${frames}2026-12-22 03:34:45,543 [myid:1] - INFO  [main:o.a.z.a.ZKAuditProvider@42] - ZooKeeper audit is disabled.
2026-12-22 03:34:45,597 [myid:1] - ERROR [main:o.a.z.u.ServiceUtils@48] - Exiting JVM with code 1
`;

describe("the error at the end of a daemon's log", () => {
  it("is the root cause of a Java stack trace", () => {
    assert.equal(findFinalError(zooKeeper), "Address already in use (BindException)");
    const caused = [
      "[ERROR] Error on initialization",
      "java.lang.RuntimeException: x",
      "\tat a.b(C.java:1)",
      "Caused by: java.lang.OutOfMemoryError",
      "\t... 7 more",
    ].join("\n");
    assert.equal(findFinalError(caused), "OutOfMemoryError");
    assert.equal(findFinalError(`${caused}\nCaused by: java.lang.Exception: plain`), "plain (Exception)");
  });

  it("is recognised in the formats of storm-lab, Apache Storm and the Java launcher", () => {
    assert.equal(
      findFinalError("started\n✗ SL-RPC-LISTEN port 6628 is taken\n  why  …\n"),
      "SL-RPC-LISTEN port 6628 is taken",
    );
    assert.equal(findFinalError("2026-12-22 03:15:31.742 o.a.s.Nimbus main [ERROR] no leader\n"), "no leader");
    assert.equal(findFinalError("Error: Could not find or load main class X\n"), "Could not find or load main class X");
  });

  it("is not taken from an earlier run", () => {
    const earlier = "✗ SL-RPC-LISTEN port 6628 is taken\n  why  …\n  fix  …\n";
    assert.equal(findFinalError(`${earlier}2026-12-22 03:31:00.124 service [INFO] Forwarding\n`), null);
  });

  it("is null after a clean shutdown", () => {
    assert.equal(
      findFinalError("2026-12-22 03:31:00.124 o.a.s.d.n.Nimbus ShutdownHook [INFO] Shut down master\n"),
      null,
    );
  });
});

describe("worker exits in a supervisor's log", () => {
  it("are listed with topology and port only when unexpected, for both engines", () => {
    const launch = "Launching worker with assignment";
    const assignment = "LocalAssignment(topology_id:words-1-7, executors:[])";
    const log = `2026-12-22 03:17:41.796 INFO  supervisor ${launch} mine-1-5 for this supervisor s1 on port 6700 with id bb68
2026-12-22 03:17:42.796 INFO  supervisor ${launch} mine-1-5 for this supervisor s1 on port 6701 with id bb69
2026-12-22 03:17:43.796 INFO  supervisor Worker process bb68 on port 6700 exited with code: 1
2026-12-22 03:17:43.796 INFO  supervisor Worker process bb69 on port 6701 exited with SIGKILL
2026-12-22 03:17:44.181 BasicContainer SLOT [INFO] ${launch} ${assignment} for this supervisor s2 on port 6702 with id 5ac1
2026-12-22 03:17:44.181 BasicContainer SLOT [INFO] ${launch} ${assignment} for this supervisor s2 on port 6703 with id 5ac2
2026-12-22 03:17:45.181 o.a.s.d.s.Slot SLOT_6702 [WARN] SLOT 6702: main process has exited for topology: words-1-7
2026-12-22 03:17:46.181 o.a.s.d.s.BasicContainer Thread-13 [INFO] Worker Process 5ac1 exited with code: 1
2026-12-22 03:17:46.181 o.a.s.d.s.BasicContainer Thread-14 [INFO] Worker Process 5ac2 exited with code: 137
`;
    assert.deepEqual(
      parseWorkerExits(log).map(({ topologyId, port }) => `${topologyId} ${port}`),
      ["mine-1-5 6700", "words-1-7 6702"],
    );
  });

  it("are considered to have stopped after a quiet minute, or longer if the exits were far apart", () => {
    const haveStopped = (exitSecs: number[], nowSecs: number) =>
      haveExitsStopped(
        exitSecs.map((secs) => ({ atMs: secs * 1000 })),
        nowSecs * 1000,
      );
    assert.equal(haveStopped([0, 5, 10], 69), false);
    assert.equal(haveStopped([0, 5, 10], 71), true);
    assert.equal(haveStopped([0, 100, 200], 399), false);
    assert.equal(haveStopped([0, 100, 200], 401), true);
  });
});

it("reconnects with an expired session are found in ZooKeeper's log, for both engines", () => {
  const log = `2026-12-22 03:17:41.796 INFO  zookeeper Invalid session 0x1000 for client /127.0.0.1:58240, probably expired
2026-12-22 03:17:42,796 [myid:1] - INFO  [NIO:ZooKeeperServer] - Invalid session 0x1001 for client /127.0.0.1:58241, probably expired
2026-12-22 03:17:43.796 INFO  zookeeper Expiring session 0x1002, timeout of 4000ms exceeded
`;
  assert.deepEqual(parseLateClients(log), [
    new Date("2026-12-22T03:17:41.796").getTime(),
    new Date("2026-12-22T03:17:42.796").getTime(),
  ]);
});
