/**
 * Tests what `storm-lab submit` sends to Apache Storm's nimbus, with a fake nimbus that only accepts the submission.
 */

import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { machine } from "node:os";
import { after, before, beforeEach, describe, it } from "node:test";
import { wrapExecutable } from "../../scripts/binary/wrap.ts";
import { commandTexts } from "../../src/cli/index.ts";
import { ownNimbusKey, serveThrift, type ThriftServer } from "../../src/network/rpc/index.ts";
import { Nimbus, type ShellComponent, type StormTopology } from "../../src/platform/wire/thrift/index.ts";
import { ApacheBlobs } from "../kit/apache-blobs.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  posixOnly,
  type RunningProcess,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { runtime } from "./zookeeper-process.ts";

const host = "127.0.0.1";
const warning = textPattern(commandTexts.warning).source;

const source = `
import { BaseRichSpout, BaseBasicBolt, ShellSpout, TopologyBuilder } from "storm-lab";

class Numbers extends BaseRichSpout {
  override nextTuple() {}
  override declareOutputFields(declarer: any) { declarer.declare(["number", "name"]); }
}
class Program extends ShellSpout {
  override declareOutputFields(declarer: any) { declarer.declare(["number", "name"]); }
}
class Sum extends BaseBasicBolt {
  override prepare(_conf: any, context: any) { context.registerCounter("sums"); }
  override execute() {}
  override declareOutputFields() {}
}
export default (args: string[]) => {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", () => (args.length === 0 ? new Numbers() : new Program("python3", "-u", "numbers.py")));
  builder.setBolt("sum", () => new Sum()).partialKeyGrouping("numbers", [args[0] ?? "number"]);
  return { name: "sums", topology: builder.createTopology() };
};
`;

interface Submission {
  readonly jsonConf: string;
  readonly topology: StormTopology;
}

/** Returns what the workers get from the blob store, by key. */
function getBlobMap(submission: Submission | undefined): Readonly<Record<string, unknown>> {
  return JSON.parse(submission?.jsonConf ?? "{}")["topology.blobstore.map"] ?? {};
}

describe("a submit to Apache Storm", () => {
  const blobs = new ApacheBlobs();
  const taken: Submission[] = [];
  let nimbusConf = {};
  let directory: TemporaryDirectory;
  let server: ThriftServer;
  let port = 0;

  before(async () => {
    directory = await createTemporaryDirectory();
    await writeFile(directory.join("topology.ts"), source);
    port = await findFreePort();
    server = await serveThrift({
      runtime,
      port,
      service: Nimbus,
      handlers: {
        ...blobs.handlers,
        getLeader: () => ({ host, port, uptime_secs: 1, isLeader: true, version: "2.8.2" }),
        getNimbusConf: () => JSON.stringify(nimbusConf),
        getTopologySummaries: () => [],
        getClusterInfo: () => ({ supervisors: [], topologies: [], nimbuses: [] }),
        isTopologyNameAllowed: () => true,
        beginFileUpload: () => "inbox",
        uploadChunk: () => {},
        finishFileUpload: () => {},
        submitTopologyWithOpts: ({ jsonConf, topology }) => {
          taken.push({ jsonConf, topology });
        },
      },
    });
  });
  after(async () => {
    await server.close();
    await directory[Symbol.asyncDispose]();
  });
  beforeEach(() => {
    taken.length = 0;
    nimbusConf = {};
    blobs.contents.clear();
    blobs.reservedKeys.clear();
  });

  /** Writes a fake executable that prints its arguments. */
  async function writeExecutable(processor = machine()): Promise<string> {
    const files = new Map([
      ["storm-lab", Buffer.from('#!/bin/sh\nshift; echo "$@"\n')],
      ["start.cjs", Buffer.alloc(0)],
    ]);
    await writeFile(directory.join("executable"), await wrapExecutable(processor, files));
    return directory.join("executable");
  }

  async function submit(executable: string, exitCode = 0, ...args: readonly string[]): Promise<RunningProcess> {
    const addressArgs = ["--conf", `nimbus.seeds=["${host}"]`, "--conf", `nimbus.thrift.port=${port}`, "--no-wait"];
    const child = startStormLab(["submit", directory.join("topology.ts"), ...args, ...addressArgs], {
      cwd: directory.path,
      env: { STORM_LAB_EXECUTABLE: executable, NO_COLOR: "1" },
    });
    await child.assertExit(exitCode, timeouts.process);
    return child;
  }

  function getShellComponent(id: string): ShellComponent {
    const spout = taken.at(-1)?.topology.spouts.get(id);
    assert.ok(spout?.spout_object.shell);
    return spout.spout_object.shell;
  }

  /** Prepares the folder like Storm does for a worker, and runs Storm's command for the spout there. */
  async function startSpout(env: Readonly<Record<string, string>> = {}): Promise<RunningProcess> {
    const [[key = "", blob] = []] = Object.entries(getBlobMap(taken.at(-1)));
    assert.deepEqual(blob, { localname: "storm-lab", uncompress: true });
    for (const folder of ["resources", "storm-lab"]) await mkdir(directory.join(folder), { recursive: true });
    await writeFile(directory.join(key), blobs.contents.get(key) ?? "");
    await using tar = startProcess("tar", ["-xzf", key, "-C", "storm-lab"], { cwd: directory.path });
    await tar.assertExit(0, timeouts.process);
    const { execution_command = "", script = "" } = getShellComponent("numbers");
    return startProcess(execution_command, [script], { cwd: directory.join("resources"), env });
  }

  it("uploads the storm-lab executable once as a blob, which the workers then start", {
    skip: posixOnly("a program of Linux as storm-lab's executable"),
  }, async () => {
    const first = await submit(await writeExecutable());
    assert.match(first.stdout, textPattern(commandTexts.programCarried, { key: /storm-lab-[\w.-]+\.tgz/ }));
    assert.match(
      first.stderr,
      new RegExp(`^${warning} ?${textPattern(commandTexts.lessThere, { feature: /.*gauge.*?/ }).source}.*\n$`),
    );
    await using spout = await startSpout();
    await spout.assertExit(0, timeouts.process);
    assert.equal(spout.stdout, "component storm-lab/topology.ts#numbers\n");
    const second = await submit(await writeExecutable());
    assert.doesNotMatch(second.stdout, textPattern(commandTexts.programCarried));
    assert.equal(blobs.contents.size, 1);
    assert.deepEqual(getBlobMap(taken[0]), getBlobMap(taken[1]));
    const payloads = taken.map(({ jsonConf }) => JSON.parse(jsonConf)["storm.zookeeper.topology.auth.payload"]);
    assert.equal(new Set(payloads).size, 2, "each topology has a password of its own");
  });

  it("falls back to storm-lab on the PATH of a node with another architecture, or reports it missing", {
    skip: posixOnly("a program of Linux as storm-lab's executable"),
  }, async () => {
    await submit(await writeExecutable(machine() === "x86_64" ? "aarch64" : "x86_64"));
    await using without = await startSpout({ PATH: "/usr/bin:/bin" });
    await without.assertExit(127, timeouts.process);
    assert.match(without.stderr, /^.* Linux (\w+)\W.* Linux (?!\1)\w+\W.*PATH\n$/);
    await mkdir(directory.join("bin"));
    await writeFile(directory.join("bin/storm-lab"), '#!/bin/sh\necho "own $1"\n', { mode: 0o755 });
    await using own = await startSpout({ PATH: `${directory.join("bin")}:/usr/bin:/bin` });
    await own.assertExit(0, timeouts.process);
    assert.equal(own.stdout, "own component storm-lab/topology.ts#numbers\n");
  });

  it("lets workers start this installation when the executable cannot be uploaded", {
    skip: posixOnly("a script for sh"),
  }, async () => {
    const { stderr } = await submit(directory.join("topology.ts"));
    assert.match(stderr, textPattern(commandTexts.programNotCarried));
    await using spout = await startSpout({ PATH: "/usr/bin:/bin" });
    await spout.exit(timeouts.process);
    // The folder has no topology, so storm-lab reports that error.
    assert.match(spout.stderr, /SL-[A-Z-]+ .*topology\.ts/);
  });

  it("passes on a metrics consumer in the conf, which a storm-lab cluster refuses", {
    skip: posixOnly("a program of Linux as storm-lab's executable"),
  }, async () => {
    const consumer = [{ class: "org.apache.storm.metric.LoggingMetricsConsumer" }];
    const key = "topology.metrics.consumer.register";
    await submit(await writeExecutable(), 0, "--conf", `${key}=${JSON.stringify(consumer)}`);
    assert.deepEqual(JSON.parse(taken[0]?.jsonConf ?? "{}")[key], consumer);
    nimbusConf = { [ownNimbusKey]: "0.1.0" };
    const { stderr } = await submit(await writeExecutable(), 10, "--conf", `${key}=${JSON.stringify(consumer)}`);
    assert.match(stderr, /SL-CONF-REFUSED -c topology\.metrics\.consumer\.register/);
    assert.equal(taken.length, 1);
  });

  it("passes on topology.worker.childopts, which is ignored only on a storm-lab cluster", {
    skip: posixOnly("a program of Linux as storm-lab's executable"),
  }, async () => {
    const options = ["--conf", "topology.worker.childopts=-Xmx64m"];
    const warningPattern = new RegExp(`^${warning} ?-c topology\\.worker\\.childopts .*Java`, "m");
    assert.doesNotMatch((await submit(await writeExecutable(), 0, ...options)).stderr, /childopts/);
    assert.equal(JSON.parse(taken[0]?.jsonConf ?? "{}")["topology.worker.childopts"], "-Xmx64m");
    nimbusConf = { [ownNimbusKey]: "0.1.0" };
    assert.match((await submit(await writeExecutable(), 0, ...options)).stderr, warningPattern);
  });

  it("is refused before any upload when Apache Storm cannot run the topology", async () => {
    const { stderr } = await submit(await writeExecutable(), 10, "name");
    assert.match(stderr, /SL-ENGINE-LACKS(?=.*\Wsum\W)(?=.*\Wnumbers\W).*customGrouping/);
    assert.deepEqual([taken.length, blobs.reservedKeys.size], [0, 0]);
  });
});
