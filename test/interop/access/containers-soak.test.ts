/**
 * Checks that a cluster in containers refuses another address of its network on every port. Apache's clients reach it
 * through the forwarder.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { hostname } from "node:os";
import { delimiter, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { fetchZooKeeperJars } from "../../../scripts/interop/apache-zookeeper-jars.ts";
import { type ContainerLab, startContainerLab } from "../../hosts/container-lab.ts";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { buildWordCountJar } from "../word-count-jar.ts";
import { assertRefused, type ClosedCluster, listOpenSockets, startDrpcTopology } from "./closed-ports.ts";

describe("a cluster in three containers", { skip: interopSkipped }, () => {
  let lab: ContainerLab;
  let jar: string;
  const run = (...args: string[]): Promise<string> => waitForOutput(lab.stormLab(...args), timeouts.job);
  const cluster: ClosedCluster = { run, startOutside: (program, args) => lab.engine.startInside(program, args) };
  const runOutside = (program: string, ...args: string[]) =>
    waitForOutput(cluster.startOutside(program, args), timeouts.largeCluster);

  before(async () => {
    lab = await startContainerLab();
    jar = await buildWordCountJar(lab.folder.path);
    await run("up", "--yes", "--pace", "storm");
    // This also gives the containers Java, without which nimbus would refuse StormSubmitter's topology.
    await run("submit", "-c", "topology.workers=1", jar, "WordCount", "java-words", "/tmp", "50", "100");
    await startDrpcTopology(cluster);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("refuses an unknown client on every socket", async () => {
    const sockets = await listOpenSockets(cluster, 3);
    const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
    const addresses = await lab.docker(
      "inspect",
      "--format",
      format,
      ...[1, 2, 3].map((number) => `storm-lab-three-node${number}`),
    );
    const [first = ""] = addresses;
    const [, bridge = ""] = / dev (\S+)/.exec(await runOutside("ip", "route", "get", first)) ?? [];
    const stranger = first.replace(/\d+$/, "200");
    await runOutside("ip", "address", "add", `${stranger}/32`, "dev", bridge);
    await assertRefused(cluster, sockets, stranger, (node) => addresses[Number(node.at(-1)) - 1] ?? "");
  });

  it("serves StormSubmitter, zkCli and the DRPC client on this machine", async () => {
    const storm = ["-cp", [join(await fetchStormJars(), "*"), jar].join(delimiter)];
    const client = join(import.meta.dirname, "drpc-client.java");
    assert.match(await runOutside("java", ...storm, client, "127.0.0.1"), /^answer: hello!/m);
    const zkCli = ["-cp", (await fetchZooKeeperJars()).classPath, "org.apache.zookeeper.ZooKeeperMain"];
    // Without -waitforconnection, another thread of zkCli prints the connection's event into the list.
    const list = ["-waitforconnection", "-server", "127.0.0.1:2181", "ls", "/"];
    assert.match(await runOutside("java", ...zkCli, ...list), /^\[storm, transactional, zookeeper\]$/m);
    const hostsFile = lab.folder.join("java-hosts");
    await writeFile(hostsFile, `127.0.0.1 localhost ${hostname()}\n`);
    const options = [`-Djdk.net.hosts.file=${hostsFile}`, `-Dstorm.jar=${jar}`];
    await runOutside("java", ...storm, ...options, "WordCount", "guest", "/tmp", "50", "100");
    assert.match(await run("list"), /^guest +ACTIVE/m);
  });
});
