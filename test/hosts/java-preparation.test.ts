/** `lab start` prepares Java in the background, here and on the hosts, and warns of a host with too little memory. */

import assert from "node:assert/strict";
import { globSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { copyStorm } from "../interop/shared-storm.ts";
import { eventually, textPattern, timeouts } from "../kit/index.ts";
import { limitMemory } from "./cgroups.ts";
import { hostsHome, preinstallProgram, startKnownHosts, startStormLab } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import type { SshHosts } from "./ssh-hosts.ts";

/** Uses RocksDB in each worker. Each JVM says whether it has mapped a class archive of storm-lab. */
const source = `import java.nio.file.*;
import org.apache.storm.*;
public class Probe extends org.apache.storm.testing.TestWordSpout {
  static String describe() {
    try {
      return Files.readString(Path.of("/proc/self/maps")).contains("/classes-") ? "archived" : "cold";
    } catch (java.io.IOException e) { throw new IllegalStateException(e); }
  }
  public void activate() { System.out.println(describe() + " " + org.rocksdb.CompressionType.NO_COMPRESSION); }
  int calls;
  public void nextTuple() { if (calls++ == 0) super.nextTuple(); }
  public static void main(String[] args) throws Exception {
    System.out.println("main is " + describe());
    var builder = new org.apache.storm.topology.TopologyBuilder();
    builder.setSpout("probe", new Probe(), 2);
    StormSubmitter.submitTopology("probe", java.util.Map.of("topology.workers", 2), builder.createTopology());
  }
}`;

/** The forwarder works in storm-lab's home folder too. */
function isPreparing(home: string): boolean {
  return readdirSync("/proc").some((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`) === home && readFileSync(`/proc/${pid}/cmdline`).includes("lab-prepare");
    } catch {
      // This entry is no process, or not a live one of ours.
      return false;
    }
  });
}

describe("the start of a lab in Java", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  let limit: AsyncDisposable | undefined;
  const run = async (line: string) => {
    await using command = startStormLab(lab, ...line.split(" "));
    await command.assertExit(0, timeouts.job);
    return command.stdout + command.stderr;
  };
  const findOnHosts = (pattern: string) => lab.hosts.flatMap(({ disk }) => globSync(join(disk, hostsHome, pattern)));
  const awaitPreparation = async () => {
    const home = join(lab.localHome, ".storm-lab");
    await eventually(() => !isPreparing(home) || undefined, timeouts.job, "the end of the background process");
    assert.equal(readFileSync(join(home, "java/prepare.log"), "utf8"), "");
  };
  before(async () => {
    lab = await startKnownHosts();
    await preinstallProgram(lab);
    await copyStorm(join(lab.localHome, ".storm-lab"));
    await run("up --yes");
  });
  after(async () => {
    await lab?.[Symbol.asyncDispose]();
    await limit?.[Symbol.asyncDispose]();
  });

  it("gives the nodes Storm without RocksDB, and one class archive", async () => {
    const output = await run("lab start 2 --in java");
    assert.doesNotMatch(output, new RegExp(`^${textPattern(commandTexts.warning).source}`, "m"));
    assert.deepEqual(findOnHosts("apache/*/*.jsa"), [], "the command has waited for the archives");
    await awaitPreparation();
    assert.equal(findOnHosts("apache/*/lib/storm-client-*").length, 2);
    assert.deepEqual(findOnHosts("apache/*/lib/rocksdb*"), []);
    const [first, second] = findOnHosts("apache/*/*.jsa").map((path) => readFileSync(path));
    assert.ok(must(first, "node2's archive").equals(must(second, "node3's archive")));
    assert.doesNotMatch(await run("blobstore list"), /\.jsa/);
  });

  it("lets the first local run, submission and workers start from archives, and use RocksDB", async () => {
    writeFileSync(join(lab.localHome, "Probe.java"), source);
    assert.match(await run("local Probe.java"), /main is archived/);
    assert.match(await run("submit Probe.java"), /main is archived/);
    const readStarts = async () => {
      const starts = [...((await run("logs probe --lines 1000")).match(/\w+(?= NO_COMPRESSION)/g) ?? [])];
      return starts.length >= 2 ? starts : undefined;
    };
    assert.deepEqual(await eventually(readStarts, timeouts.largeCluster, "both workers"), ["archived", "archived"]);
  });

  it("says what Kafka needs on a host whose cgroup has too little", async () => {
    const { pid } = must(lab.hosts[0], "node1");
    const sshd = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8"));
    limit = await limitMemory(sshd, 200);
    const output = await run("lab start pipeline");
    const warnings = output.split("\n").filter((line) => /\d MB.*\d MB/.test(line) && /node\d/.test(line));
    assert.equal(warnings.length, 1, output);
    for (const value of [/\bnode1\b/, /\b245 MB.*\b1\d\d MB/]) assert.match(warnings.join(), value);
  });
});
