/**
 * Tests the typical problems of ZooKeeper tutorials. Each gives one error of three lines with a hint,
 * and the right exit code.
 */

import assert from "node:assert/strict";
import { readFile, rename, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createTemporaryDirectory, findFreePorts, type RunningProcess, timeouts } from "../kit/index.ts";
import { errorLabels } from "./output-patterns.ts";
import { runtime, ZooKeeperProcess } from "./zookeeper-process.ts";

/** Returns the three lines of the error at the end of the output. */
async function readRefusal(child: RunningProcess, exitCode: number): Promise<string> {
  await child.assertExit(exitCode, timeouts.process);
  const lines = child.stderr.trimEnd().split("\n");
  const start = lines.findIndex((line) => /^✗ SL-/.test(line));
  assert.equal(lines.length - start, 3, child.stderr);
  assert.match(lines[start + 1] ?? "", new RegExp(`^\\s*${errorLabels.why} `));
  assert.match(lines[start + 2] ?? "", new RegExp(`^\\s*${errorLabels.fix} `));
  return lines.slice(start).join("\n");
}

const preflight = 3;
const conflict = 5;

describe("storm-lab zookeeper refuses to start", () => {
  it("without zoo.cfg, and suggests copying zoo_sample.cfg", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory);
    await rename(zookeeper.config, directory.join("zoo_sample.cfg"));
    await using child = zookeeper.start();
    const output = await readRefusal(child, preflight);
    assert.match(output, /SL-ZK-CONFIG-READ .*zoo\.cfg .*\n.* zoo_sample\.cfg/);
    assert.match(output, /\n {2}\S+ +cp .*zoo_sample\.cfg .*zoo\.cfg/);
  });

  it("with an unknown key, and suggests the right one", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory, ["maxClientConns=10"]);
    await using child = zookeeper.start();
    assert.match(
      await readRefusal(child, preflight),
      /SL-ZK-CONFIG-UNKNOWN .* 4\D+maxClientConns\W[\s\S]* maxClientCnxns/,
    );
  });

  it("on a port that is in use", async () => {
    await using directory = await createTemporaryDirectory();
    await using other = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory);
    await using first = await zookeeper.waitUntilServing();
    const second = await ZooKeeperProcess.prepare(other);
    await writeFile(second.config, `dataDir=${other.join("data")}\nclientPort=${zookeeper.clientPort}\n`);
    await using child = second.start();
    assert.match(
      await readRefusal(child, conflict),
      new RegExp(`SL-ZK-PORT-BUSY \\D+${zookeeper.clientPort}\\W+clientPort\\W`),
    );
    await first.kill();
  });

  it("with a Windows path", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory, ["dataLogDir=D:\\\\zk-data\\\\8001\\\\log"]);
    await using child = zookeeper.start();
    assert.match(await readRefusal(child, preflight), /SL-ZK-CONFIG-WINDOWS-PATH .*D:\\zk-data\\8001\\log /);
  });

  it("as an ensemble member without myid, or with a myid that no server line has", async () => {
    await using directory = await createTemporaryDirectory();
    const ports = await findFreePorts(4);
    const lines = [
      "initLimit=5",
      "syncLimit=2",
      `server.1=127.0.0.1:${ports[0]}:${ports[1]}`,
      `server.2=127.0.0.1:${ports[2]}:${ports[3]}`,
    ];
    const zookeeper = await ZooKeeperProcess.prepare(directory, lines);
    await using without = zookeeper.start();
    assert.match(await readRefusal(without, preflight), /SL-ZK-MYID .*\/myid\b[\s\S]*echo N > .*\b1\W+2\b/);
    await writeFile(directory.join("data", "myid"), "3\n");
    await using wrong = zookeeper.start();
    assert.match(await readRefusal(wrong, preflight), /SL-ZK-MYID .*myid \D+["“]3["”]/);
    await writeFile(directory.join("data", "myid"), "\ufeff4\r\n", "utf16le");
    await using byPowerShell = zookeeper.start();
    assert.match(await readRefusal(byPowerShell, preflight), /SL-ZK-MYID .*myid \D+["“]4["”]/);
  });

  it("as a member whose election port is in use, or whose server line names another machine", async () => {
    await using directory = await createTemporaryDirectory();
    const [busyPort, other] = await findFreePorts(2);
    const buildConfigLines = (host: string): string[] => [
      "initLimit=5",
      "syncLimit=2",
      `server.1=${host}:${other}:${busyPort}`,
      "server.2=h:1:2",
    ];
    const zookeeper = await ZooKeeperProcess.prepare(directory, buildConfigLines("127.0.0.1"));
    await writeFile(directory.join("data", "myid"), "1");
    const holder = await runtime.net.listen({ host: "127.0.0.1", port: busyPort ?? 0 }, (socket) => socket.destroy());
    try {
      await using taken = zookeeper.start();
      assert.match(await readRefusal(taken, conflict), /SL-ZK-PORT-BUSY .*server\.1\b.*\n(?=.*myid).* 1\b/);
    } finally {
      await holder.close();
    }
    await zookeeper.writeConfig(buildConfigLines("192.0.2.1"));
    await using elsewhere = zookeeper.start();
    assert.match(await readRefusal(elsewhere, preflight), /SL-ZK-PORT .*192\.0\.2\.1[\s\S]*quorumListenOnAllIPs/);
  });

  it("on a damaged log, and leaves it as it is", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory);
    {
      await using child = await zookeeper.waitUntilServing();
      await using client = zookeeper.createClient();
      for (let count = 0; count < 20; count++) await client.create(`/n${count}`, Buffer.alloc(100));
      await client.close();
      child.signal("SIGTERM");
      await child.exit(timeouts.process);
    }
    const path = directory.join("data", "version-2", "log.1");
    const log = await readFile(path);
    log[500] = log[500]! ^ 0xff;
    await writeFile(path, log);
    await using child = zookeeper.start();
    assert.match(await readRefusal(child, 11), /SL-ZK-LOG-DAMAGED/);
    assert.ok((await readFile(path)).equals(log));
  });
});
