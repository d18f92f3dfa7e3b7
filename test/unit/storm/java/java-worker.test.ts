import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listWorkerTuning } from "../../../../src/java/toolchain.ts";
import { labSourcesKey } from "../../../../src/software/lab-folders.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { buildJavaCommand, buildJavaWorkerConf, type JavaWorker } from "../../../../src/storm/java/worker/index.ts";

const conf = new StormConf({
  "storm.zookeeper.servers": ["127.0.0.1:2181", "127.0.0.1:2182"],
  "storm.zookeeper.auth.scheme": "digest",
  "storm.zookeeper.auth.payload": "super:secret",
  "worker.childopts": "-Xmx%HEAP-MEM%m -Xloggc:artifacts/gc.log",
});
const worker: JavaWorker = {
  ...{
    java: "/jdk/bin/java",
    storm: "/storm",
    logging: "/storm/worker.xml",
    extension: "/storm/extension",
    library: "lib-worker",
    options: [],
    tuning: null,
    conf,
    topologyConf: {},
  },
  assignment: { topology_id: "words-1-2", executors: [] },
  ...{ supervisorId: "s1", thriftPort: 6628, port: 6701, workerId: "w1" },
  ...{
    codeDirectory: "/code",
    dependencyCount: 11,
    logDir: "/logs",
    artifacts: "/logs/words",
    home: "/local/workers/w1",
    localDir: "/local",
  },
};

describe("a Java worker", () => {
  it("gets the childopts of its node and its topology, with %ID% and the like substituted", () => {
    const childopts = ["-Da=%ID%,%WORKER-PORT%", "-Db=%WORKER-ID% %TOPOLOGY-ID%", "-Dc=%OTHER%"];
    const { args } = buildJavaCommand({ ...worker, topologyConf: { "topology.worker.childopts": childopts } });
    const expected = ["-Xmx768m", "-Xloggc:/logs/words/gc.log", "-Da=6701,6701", "-Db=w1 words-1-2", "-Dc=%OTHER%"];
    assert.deepEqual(args.slice(args.indexOf("-Xmx768m"), args.indexOf("-cp")), expected);
    assert.deepEqual(args.slice(-6), [
      "org.apache.storm.daemon.worker.Worker",
      ...["words-1-2", "s1", "6628", "6701", "w1"],
    ]);
  });

  it("has the program's libraries in their order", () => {
    const { args } = buildJavaCommand(worker);
    const numbers = args[args.indexOf("-cp") + 1]?.match(/(?<=dependencies\/)\d+/g);
    assert.equal(numbers?.join(" "), "0 1 2 3 4 5 6 7 8 9 10");
  });

  it("has the heap that the user has set, or else the one that nimbus has planned", () => {
    const getHeapArg = (overrides: Partial<JavaWorker>) =>
      buildJavaCommand({ ...worker, ...overrides }).args.findLast((arg) => /^-Xmx/.test(arg));
    const resources = { mem_on_heap: 255.5 };
    assert.equal(getHeapArg({ topologyConf: { "worker.heap.memory.mb": 512 } }), "-Xmx512m");
    assert.equal(getHeapArg({ assignment: { ...worker.assignment, resources } }), "-Xmx256m");
    const withOptions = (options: string) => ({
      assignment: { ...worker.assignment, resources },
      topologyConf: { "worker.heap.memory.mb": 768, "topology.worker.childopts": options },
    });
    assert.deepEqual(["", "-Xmx300m", "-Xmx2g"].map(withOptions).map(getHeapArg), ["-Xmx768m", "-Xmx768m", "-Xmx2g"]);
  });

  it("of a lab has the same heap with any parallelism, unless a component asks for more memory", () => {
    const getHeapArg = (executorCount: number, mem_on_heap: number) => {
      const executors = Array.from({ length: executorCount }, (_, task) => ({ task_start: task, task_end: task }));
      const assignment = { ...worker.assignment, executors, resources: { mem_on_heap } };
      const { args } = buildJavaCommand({ ...worker, assignment, topologyConf: { [labSourcesKey]: "sha256-1" } });
      return args.findLast((arg) => /^-Xmx/.test(arg));
    };
    assert.deepEqual(
      [getHeapArg(2, 256), getHeapArg(15, 1920), getHeapArg(2, 2176)],
      ["-Xmx768m", "-Xmx768m", "-Xmx2176m"],
    );
  });

  it("listens on its node's address only if that is a loopback address", () => {
    const findAddress = (host: string | null) =>
      buildJavaCommand({ ...worker, conf: new StormConf({ "storm.local.hostname": host }) })
        .args.find((arg) => arg.startsWith("-Dstorm-lab.listen.address="))
        ?.split("=")[1];
    const hosts = ["127.0.0.2", "localhost", "node2", "192.168.1.12", null];
    assert.deepEqual(hosts.map(findAddress), ["127.0.0.2", "127.0.0.1", undefined, undefined, undefined]);
  });

  it("gets each ZooKeeper server's port, and Netty authentication with its topology's own secret", () => {
    assert.deepEqual(buildJavaWorkerConf(worker), {
      "storm.zookeeper.servers": ["127.0.0.1:2181,127.0.0.1"],
      "storm.zookeeper.port": 2182,
      // Source: ZooKeeper's own DigestAuthenticationProvider.
      "storm.zookeeper.superACL": "digest:super:lK75jTNcA+U9vtVEw5vB51mj/w4=",
      "storm.zookeeper.topology.auth.scheme": "digest",
      // Source: printf words | openssl dgst -sha256 -hmac super:secret
      "storm.zookeeper.topology.auth.payload":
        "topology-words:a7280c007a5b797850099d48d4b1b246ed74aa110a168d269eb117d056c6f33c",
      "storm.messaging.netty.authentication": true,
      "storm.local.dir": "/local",
      "worker.childopts": "-Xmx%HEAP-MEM%m -Xloggc:artifacts/gc.log",
    });
  });
});

describe("a tuned Java worker", () => {
  const tuned = { ...worker, tuning: { jar: "/rewritten.jar", listOptions: listWorkerTuning } };
  const formatCommand = (childopts: string, env = {}) =>
    buildJavaCommand({ ...tuned, topologyConf: { "topology.worker.childopts": childopts } }, env).args.join(" ");

  it("has the patched classes before Storm's, a small heap and higher JIT thresholds", () => {
    assert.match(formatCommand("-Xmx1G"), /UseSerialGC -Xms.*Tier4.*exclude,\S+Utils\$1::run .*-cp \/rewritten\.jar/);
    assert.doesNotMatch(buildJavaCommand(worker).args.join(" "), /UseSerialGC|-Xms|Tier4|rewritten/);
  });

  it("leaves most of a small heap to large arrays", () => {
    assert.match(formatCommand("-Xmx768m"), /MaxNewSize=64m/);
    assert.match(formatCommand("-Xmx256m"), /MaxNewSize=32m/);
  });

  it("keeps the user's garbage collector, sizes and thresholds", () => {
    for (const option of ["-XX:+UseG1GC", "-Xms512m", "-Xmn8m", "-XX:NewRatio=3", "-Xmx64m", "-Xmx2g", "@options"])
      assert.doesNotMatch(formatCommand(option), /UseSerialGC|NewSize/, option);
    for (const name of ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"])
      assert.doesNotMatch(
        formatCommand("", { [name]: "-XX:+UseZGC -XX:Tier4CompileThreshold=9" }),
        /Serial|Tier/,
        name,
      );
  });

  it("uses the blocking wait strategy, unless its node configures another", () => {
    const own = buildJavaWorkerConf({ ...tuned, conf: new StormConf({ "topology.spout.wait.strategy": "a.Own" }) });
    assert.equal(own["topology.bolt.wait.strategy"], "stormlab.waits.BoltWait");
    assert.equal(own["topology.spout.wait.strategy"], "a.Own");
  });
});
