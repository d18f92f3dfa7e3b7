/**
 * Checks that a cluster on three hosts refuses this machine on every port, over IPv4 and IPv6. Once it is allowed,
 * Apache's own clients work. `test:all` has test/hosts/allow-list.test.ts instead.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { runZooKeeperMain } from "../../../scripts/interop/zoo-keeper-main.ts";
import { preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "../../hosts/control-machine.ts";
import type { SshHosts } from "../../hosts/ssh-hosts.ts";
import { startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import { quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";
import { copyStorm, useClassArchive } from "../shared-storm.ts";
import { buildWordCountJar } from "../word-count-jar.ts";
import {
  assertRefused,
  type ClosedCluster,
  listOpenSockets,
  type OpenSocket,
  startDrpcTopology,
} from "./closed-ports.ts";

const configuredClients = {
  "Ask.java": `import org.apache.storm.utils.*;
public class Ask {
  public static void main(String[] args) throws Exception {
    System.out.println(DRPCClient.getConfiguredClient(Utils.readStormConfig()).execute("exclamation", "hello"));
  }
}`,
  "ask.ts": `import { DRPCClient } from "storm-lab";
await using client = DRPCClient.getConfiguredClient();
console.log(await client.execute("exclamation", "hello"));`,
};

describe("a cluster on three hosts", { skip: interopSkipped }, () => {
  let lab: SshHosts;
  let jar: string;
  let sockets: OpenSocket[];
  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.job);
  const cluster: ClosedCluster = { run, startOutside: startProcess };
  const getAddress = (node: string) => lab.hosts.find(({ name }) => name === node)?.address ?? "";
  const countWords = (name: string) => ["WordCount", name, "/tmp", "50", "100"];

  before(async () => {
    lab = await startKnownHosts();
    await preinstallProgram(lab);
    await writeClusterFile(lab, `pace: storm\n${quickJava}`);
    await useClassArchive();
    await copyStorm(join(lab.localHome, ".storm-lab"));
    jar = await buildWordCountJar(lab.localHome);
    await run("up", "--yes");
    await run("submit", "-c", "topology.workers=1", jar, ...countWords("java-words"));
    await startDrpcTopology(cluster);
    sockets = await listOpenSockets(cluster, 3);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /** Returns all that the program prints, also when it fails. */
  async function runStockClient(options: readonly string[], ...args: readonly string[]): Promise<string> {
    const classPath = [join(await fetchStormJars(), "*"), jar].join(delimiter);
    await using java = startProcess("java", ["-cp", classPath, ...options, ...args], { cwd: lab.localHome });
    await java.exit(timeouts.largeCluster);
    return `${java.stdout}${java.stderr}`;
  }
  const submit = (name: string) => {
    const conf = `nimbus.seeds=${encodeURIComponent(JSON.stringify([getAddress("node1")]))},storm.nimbus.retry.times=0`;
    return runStockClient([`-Dstorm.jar=${jar}`, `-Dstorm.options=${conf}`], ...countWords(name));
  };
  const call = (host: string) => runStockClient([], join(import.meta.dirname, "drpc-client.java"), host);
  const listZnodes = async (host: string) => (await runZooKeeperMain(`${host}:2181`, ["ls /"])).stdout;

  it("refuses an unknown client on every socket", () => assertRefused(cluster, sockets, lab.ownAddress, getAddress));

  it("lets a configured DRPCClient in storm-lab run through SSH", async () => {
    for (const [name, text] of Object.entries(configuredClients)) {
      await writeFile(join(lab.localHome, name), text);
      assert.match(await run("run", join(lab.localHome, name)), /^hello!$/m);
    }
  });

  it("refuses an unknown client over IPv6", async () => {
    const reachable = sockets.filter(({ isIpv6 }) => isIpv6);
    assert.ok(reachable.some(({ isJava }) => isJava) && reachable.some(({ port }) => port === 6627));
    await assertRefused(cluster, reachable, lab.toIpv6(lab.ownAddress), (node) => lab.toIpv6(getAddress(node)));
  });

  it("tells Apache's clients which command the owner must run to allow them", async () => {
    assert.ok(
      (await submit("stranger")).includes(`storm-lab allow ${lab.ownAddress} --service nimbus --cluster three`),
    );
    assert.ok(
      (await call(getAddress("node1"))).includes(`storm-lab allow ${lab.ownAddress} --service drpc --cluster three`),
    );
    assert.doesNotMatch(await run("list"), /stranger/);
  });

  it("opens one service for an IPv6 range, and no other", async () => {
    await run("allow", `${lab.toIpv6(lab.ownAddress)}/64`, "--service", "drpc", "--service", "zookeeper");
    const host = lab.toIpv6(getAddress("node1"));
    assert.match(await call(host), /^answer: hello!/m);
    assert.match(await listZnodes(`[${host}]`), /^\[storm, transactional, zookeeper\]$/m);
    assert.equal((await fetch(`http://[${host}]:7010/metrics`)).status, 403);
    assert.ok((await call(getAddress("node1"))).includes(`storm-lab allow ${lab.ownAddress} --service drpc`));
  });

  it("serves StormSubmitter, zkCli and the DRPC client from an allowed address, without a restart", async () => {
    const listPids = async () => (JSON.parse(await run("ps", "-o", "json")) as { pid: number }[]).map(({ pid }) => pid);
    const pids = await listPids();
    await run("allow", lab.ownAddress, ...["nimbus", "zookeeper", "drpc"].flatMap((name) => ["--service", name]));
    assert.deepEqual(await listPids(), pids);
    assert.match(await call(getAddress("node1")), /^answer: hello!/m);
    assert.match(await listZnodes(getAddress("node2")), /^\[storm, transactional, zookeeper\]$/m);
    const output = await submit("guest");
    assert.match(await run("list"), /^guest +ACTIVE/m, output);
  });
});
