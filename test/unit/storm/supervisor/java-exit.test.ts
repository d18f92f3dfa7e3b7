/** Tests what a supervisor reads in the files of a Java worker that has ended. test/interop uses a real worker. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { watchJavaExit } from "../../../../src/storm/supervisor/java-exit.ts";

const logLine = (level: string, message: string) =>
  `2026-01-02 03:04:05.678 o.a.s.u.Utils main [${level}] ${message}\n`;
const earlier = logLine("ERROR", "an error of the slot's previous worker");

function readAfter(log: string, printed = ""): Promise<string | null> {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { fs } = world.start({ host: "node" }).runtime;
  const read = async () => {
    await fs.makeDirectory("/logs");
    await fs.writeFile("/logs/worker.log", Buffer.from(earlier));
    const explain = await watchJavaExit(fs, { artifacts: "/logs", topologyName: "wc", heapMb: 384 });
    await fs.writeFile("/logs/worker.log", Buffer.from(earlier + log));
    await fs.writeFile("/logs/worker.log.err", Buffer.from(printed));
    return (await explain(1))?.error ?? null;
  };
  return world.finish(read(), { what: "the error is read" });
}

describe("a Java worker's startup error", () => {
  const failure = `${logLine("ERROR", "Received error in thread main.. terminating worker...")}java.lang.Error: wrapped
\tat org.apache.storm.utils.Utils.handleUncaughtException(Utils.java:674) ~[storm-client-2.8.3.jar:2.8.3]
Caused by: java.io.InvalidClassException: Count; local class incompatible
\tat java.base/java.io.ObjectStreamClass.initNonProxy(ObjectStreamClass.java:597) ~[?:?]
${logLine("ERROR", "Halting process: Worker died")}java.lang.RuntimeException: Halting process
`;

  it("is the root cause of this worker's first logged error", async () => {
    const frame = "java.io.ObjectStreamClass.initNonProxy(ObjectStreamClass.java:597)";
    assert.equal(await readAfter(failure), `InvalidClassException: Count; local class incompatible\n\tat ${frame}`);
  });

  it("is not a failed attempt to connect to another worker, which Storm repeats", async () => {
    const attempt = logLine(
      "ERROR",
      "connection attempt 1 to Netty-Client-node3/10.0.0.3:6700 failed: Connection refused",
    );
    assert.equal(await readAfter(attempt), null);
    assert.match((await readAfter(attempt + failure)) ?? "", /^InvalidClassException/);
  });

  it("is what Java has printed if nothing was logged", async () => {
    const printed = "Picked up JAVA_TOOL_OPTIONS: -Xss1m\nUnrecognized VM option 'UseConcMarkSweepGC'\n";
    assert.equal(await readAfter("", printed), "Unrecognized VM option 'UseConcMarkSweepGC'");
  });

  it("is not reported by the supervisor once a component has started", async () => {
    assert.equal(await readAfter(logLine("INFO", "Preparing bolt count:[2]") + failure), null);
  });
});

it("a heap that was too full for logging is found in what Java has printed", async () => {
  const printed = "Halting due to Out Of Memory Error...Thread-14-word-count-executor[2, 2]\n";
  assert.match((await readAfter("", printed)) ?? "", /384 MB .*is full in component "word-count".*\.mb=768$/s);
});

it("the error of a dead subprocess is found in the log, unless the worker itself has ended that process", async () => {
  const before = `${logLine("INFO", "Preparing bolt split:[2]")}2026-01-02 03:04:05.678 split Thread-20 [INFO] KeyError: 1\n`;
  const died = `${logLine("ERROR", "ShellBolt died. ProcessInfo pid:7, name:split exitCode:1, errorString: ")}\
java.lang.RuntimeException: org.apache.storm.multilang.NoOutputException: Pipe to subprocess seems to be broken!\n`;
  assert.equal(await readAfter(before + died), "The subprocess has ended: KeyError: 1");
  assert.equal(await readAfter(before + logLine("INFO", "Shutting down executor split:[2, 2]") + died), null);
});
