/** Checks the rules and the log formats of Storm 1.1.1 and ZooKeeper 3.4.14, as those programs have shown them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findFatalError } from "../../../../provision/doctor/hand-built/fatal-error.ts";
import { type Cause, judgeStormYaml, judgeZooCfg } from "../../../../provision/doctor/index.ts";
import { onLive } from "./hand-built-faults.ts";

const list = ({ causes }: { readonly causes: readonly Cause[] }) =>
  causes.map(({ effect, id }) => `${effect} ${id}`).join();

describe("the doctor's rules for old versions", () => {
  it("judge a zoo.cfg by the version that reads it", () => {
    const base = "initLimit=10\nsyncLimit=5\ndataDir=/data\nserver.2=b:2888:3888\n";
    const cases = [
      ["clientPort=2181\nserver.1=a:2888:3888 ", "", "fails server-space"],
      ["server.1=a:2888:3888;2181", "fails server-client-port", ""],
      ["server.1=a:2888:3888", "fails key-missing", "no-clients key-missing"],
      ["clientPort=2181\nserver.1=a:2888:3888\nelectionAlg=1", "", "fails election-algorithm"],
      ["clientPort=2181\nserver.1=a:2888:3888\nsyncEnabled=yes", "", "fails not-a-boolean"],
      ["clientPort=8080\nserver.1=a:2888:3888", "", "depends admin-port"],
    ];
    for (const [lines, ...expected] of cases)
      assert.deepEqual(
        ["3.4.14", null].map((version) => list(judgeZooCfg(base + lines, false, version))),
        expected,
        lines,
      );
  });

  it("judge a storm.yaml by the version that reads it", () => {
    const cases = [
      ['nimbus.host: "node1"', "", "mistake nimbus-host"],
      ['nimbus.childopts: "-XX:+UseConcMarkSweepGC"', "", "fails java-option"],
      ["topology.disruptor.batch.size: 10", "", "mistake old-keys"],
      ["storm.cluster.state.store: org.apache.storm.cluster_state.zookeeper_state_factory", "", "fails removed-class"],
      ['nimbus.childopts: "-Xmx1gb"', "fails heap-option", "fails heap-option"],
      ['worker.childopts: "-Xmx%HEAP-MEM%m -Xms64m"', "", ""],
    ];
    for (const [text = "", ...expected] of cases)
      assert.deepEqual(
        ["1.1.1", null].map((version) => list(judgeStormYaml(text, version))),
        expected,
        text,
      );
  });
});

describe("the fatal error in a log", () => {
  it("is the cause, and not the announcement of the exit", () => {
    const log = `2020-01-04 17:24:03.869 o.a.s.d.worker main [ERROR] Error on initialization of server mk-worker
java.io.IOException: No such file or directory
\tat java.io.UnixFileSystem.createFileExclusively(Native Method) ~[?:1.8.0_472]
2020-01-04 17:24:03.894 o.a.s.util main [ERROR] Halting process: ("Error on initialization")
java.lang.RuntimeException: ("Error on initialization")
`;
    assert.equal(findFatalError(log), "IOException: No such file or directory");
  });

  it("is not an error that the daemon has survived", () => {
    const log =
      "2020-01-04 17:27:51.814 o.a.s.t.s.AbstractNonblockingServer$FrameBuffer Thread-9 [ERROR] Read a frame size";
    assert.equal(findFatalError(log), null);
  });

  it("may be the shell's, if Java has not started", () => {
    const failure = "nohup: failed to run command 'java': No such file or directory";
    assert.equal(findFatalError(`nohup: ignoring input\n${failure}\n`), failure);
  });
});

it("advises listing the whole ensemble if only one of its members was found", () => {
  const advise = (mode: "standalone" | "follower") => {
    const otherZooKeeper = {
      host: "zk",
      port: 2181,
      address: "10.0.0.9",
      isLocal: false,
      state: "open",
      mode,
    } as const;
    return JSON.stringify(onLive({ otherZooKeeper }).find(({ code }) => code === "SL-DOCTOR-WRONG-SERVER")?.next);
  };
  assert.match(advise("standalone"), /storm\.zookeeper\.servers: \[\\"zk\\"\]/);
  assert.match(advise("follower"), /all the hosts in the server\.N lines of zoo\.cfg on zk/);
});
