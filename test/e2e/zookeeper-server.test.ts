/**
 * Tests one server as a real process: it serves clients, shuts down cleanly, and keeps acknowledged writes after
 * SIGKILL.
 */

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { get } from "node:http";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { sendFourLetterWord } from "../../src/zookeeper/index.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  startStormLab,
  textPattern,
  timeouts,
  withDeadline,
} from "../kit/index.ts";
import { assertRefusesOtherPages } from "./cross-site-requests.ts";
import { runtime, ZooKeeperProcess } from "./zookeeper-process.ts";

function queryServer(port: number, name: string): Promise<string> {
  return sendFourLetterWord(runtime, { host: "127.0.0.1", port }, name, timeouts.process);
}

describe("storm-lab zookeeper", () => {
  it("serves a client, shuts down gracefully on SIGTERM, and keeps its data across a restart", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory);
    {
      await using child = await zookeeper.waitUntilServing();
      await using client = zookeeper.createClient();
      await client.create("/a", Buffer.from("kept"));
      await client.create("/a/e", null, { mode: "ephemeral" });
      await client.close();
      child.signal("SIGTERM");
      await child.assertExit(143, timeouts.process);
    }
    await using again = await zookeeper.waitUntilServing();
    await using client = zookeeper.createClient();
    assert.equal((await client.getData("/a"))?.data?.toString(), "kept");
    assert.equal(await client.exists("/a/e"), null, "its session was closed");
    await client.close();
    again.signal("SIGINT");
    await again.assertExit(130, timeouts.process);
  });

  it("keeps every acknowledged write through kill -9 at any moment", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory, ["snapCount=200", "maxClientCnxns=0"]);
    const acknowledged: string[] = [];
    for (let round = 0; round < 3; round++) {
      await using child = await zookeeper.waitUntilServing();
      await using client = zookeeper.createClient();
      let running = true;
      const target = acknowledged.length + 150;
      const writers = Array.from({ length: 8 }, async (_, writer) => {
        for (let count = 0; running; count++) {
          const path = `/r${round}-${writer}-${count}`;
          try {
            await client.create(path, Buffer.from(path));
          } catch {
            return;
          }
          acknowledged.push(path);
          if (acknowledged.length >= target && running) {
            running = false;
            await child.kill();
          }
        }
      });
      await withDeadline(Promise.all(writers), timeouts.process, "the writers");
      assert.ok(acknowledged.length >= target);
    }
    await using last = await zookeeper.waitUntilServing();
    await using client = zookeeper.createClient();
    const found = new Set((await client.getChildren("/"))?.children);
    assert.deepEqual(
      acknowledged.filter((path) => !found.has(path.slice(1))),
      [],
    );
    await client.close();
    await last.kill();
    const snapshots = (await readdir(directory.join("data", "version-2"))).filter((name) =>
      name.startsWith("snapshot."),
    );
    assert.ok(snapshots.length > 1, "snapshots were taken on the way");
  });

  it("answers the admin commands when they are switched on, and only then", async () => {
    await using directory = await createTemporaryDirectory();
    const adminPort = await findFreePort();
    const zookeeper = await ZooKeeperProcess.prepare(directory, [
      "admin.enableServer=true",
      `admin.serverPort=${adminPort}`,
    ]);
    await using child = await zookeeper.waitUntilServing();
    const request = (path: string): Promise<{ status: number | undefined; text: string }> =>
      new Promise((resolve, reject) => {
        get({ port: adminPort, path, agent: false }, (response) => {
          let text = "";
          response.setEncoding("utf8");
          response.on("data", (piece: string) => {
            text += piece;
          });
          response.on("end", () => resolve({ status: response.statusCode, text }));
        }).on("error", reject);
      });
    assert.deepEqual(JSON.parse((await request("/commands/ruok")).text), { command: "ruok", error: null });
    const stats = JSON.parse((await request("/commands/server_stats")).text);
    assert.equal(stats.server_stats.server_state, "standalone");
    const all = JSON.parse((await request("/commands/stats")).text);
    assert.deepEqual(all.secure_connections, []);
    assert.ok(all.server_stats.data_dir_size > 0);
    // Source: the getters of ZooKeeper 3.10's ServerStats.
    assert.equal(Object.keys(all.server_stats).length, 18);
    const monitor = JSON.parse((await request("/commands/monitor")).text);
    assert.equal(monitor.znode_count, 5);
    assert.equal(JSON.parse((await request("/commands/mntr")).text).command, "monitor", "by another of its names");
    const zabState = JSON.parse((await request("/commands/zabstate")).text);
    assert.deepEqual(zabState, { voting: false, zabstate: "", command: "zabstate", error: null });
    assert.equal(JSON.parse((await request("/commands/leader")).text).error, "server is not initialized");
    assert.match(JSON.parse((await request("/commands/nothing")).text).error, /Unknown command/);
    assert.equal((await request("/elsewhere")).status, 404);
    await assertRefusesOtherPages(`127.0.0.1:${adminPort}`, "/commands/ruok");
    const index = (await request("/commands")).text;
    for (const name of [
      "configuration",
      "connections",
      "dump",
      "watches",
      "initial_configuration",
      "voting_view",
      "last_snapshot",
      "observers",
      "observer_connection_stat_reset",
      "system_properties",
    ]) {
      assert.match(index, new RegExp(`>${name}<`));
      assert.equal(JSON.parse((await request(`/commands/${name}`)).text).error, null, name);
    }
    assert.match(JSON.parse((await request("/commands/set_trace_mask")).text).error, /requires long traceMask/);
    assert.match(JSON.parse((await request("/commands/stmk?traceMask=x")).text).error, /got x/);
    assert.equal(JSON.parse((await request("/commands/stmk?traceMask=82")).text).tracemask, 82);
    assert.equal(JSON.parse((await request("/commands/get_trace_mask")).text).tracemask, 82);
    await child.kill();
  });

  it("refuses four-letter commands that are not on the whitelist", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory, ["4lw.commands.whitelist=ruok,conf"]);
    await using child = await zookeeper.waitUntilServing();
    assert.equal(await queryServer(zookeeper.clientPort, "ruok"), "imok");
    assert.match(await queryServer(zookeeper.clientPort, "conf"), new RegExp(`^clientPort=${zookeeper.clientPort}\n`));
    assert.equal(
      await queryServer(zookeeper.clientPort, "stat"),
      "stat is not executed because it is not in the whitelist.\n",
    );
    await child.kill();
  });

  it("writes its pid to a relative --pid-file, and refuses a second start with the same file", async () => {
    await using directory = await createTemporaryDirectory();
    await ZooKeeperProcess.prepare(directory);
    const args = ["zookeeper", "--config", "zoo.cfg", "--pid-file", "zookeeper.pid"];
    await using child = startStormLab(args, { cwd: directory.path });
    await child.waitForLine(textPattern(commandTexts.serves), timeouts.process);
    assert.equal(await readFile(directory.join("zookeeper.pid"), "utf8"), `${child.pid}\n`);
    const left = (await readdir(directory.path)).sort();
    const oomCount = process.platform === "linux" ? ["zookeeper.pid.oom"] : [];
    assert.deepEqual(left, ["data", "zoo.cfg", "zookeeper.pid", "zookeeper.pid.identity", ...oomCount]);
    await using second = startStormLab(args, { cwd: directory.path });
    await second.assertExit(5, timeouts.process);
    assert.match(second.stderr, new RegExp(`SL-DAEMON-RUNS .*zookeeper.pid .* ${child.pid}\\b`));
    assert.equal(await readFile(directory.join("zookeeper.pid"), "utf8"), `${child.pid}\n`);
    await child.kill();
  });

  it("writes no file into its data folder that Apache ZooKeeper would misread", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory);
    await using child = await zookeeper.waitUntilServing();
    await using client = zookeeper.createClient();
    await client.create("/a");
    await client.close();
    await child.kill();
    assert.deepEqual(await readdir(directory.join("data")), ["version-2"]);
    assert.deepEqual((await readdir(directory.join("data", "version-2"))).sort(), ["log.1", "snapshot.0", "synced"]);
    const log = await readFile(directory.join("data", "version-2", "log.1"));
    assert.equal(log.subarray(0, 8).toString("hex"), "5a4b4c4700000002");
  });
});
