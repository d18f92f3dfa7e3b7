/** The rules for the four-letter words, on servers that permit all of them. */

import assert from "node:assert/strict";
import { sendFourLetterWord } from "../../../src/zookeeper/index.ts";
import { timeouts } from "../../kit/index.ts";
import type { Rule } from "./contract.ts";
import { runtime, type World } from "./world.ts";

function sendWord(world: World, word: string): Promise<string> {
  const port = world.ensemble.servers[0]?.clientPort ?? 0;
  return sendFourLetterWord(runtime, { host: "127.0.0.1", port }, word, timeouts.response);
}

/** The first words of each line, up to `:`, `=` or a tab. */
function listKeys(answer: string): string[] {
  return answer
    .trim()
    .split("\n")
    .map((line) => /^[^:=\t]*/.exec(line)?.[0] ?? "");
}

export const lookingRules: readonly Rule[] = [
  {
    name: "ruok and isro answer one word",
    async run(world) {
      assert.equal(await sendWord(world, "ruok"), "imok");
      assert.equal(await sendWord(world, "isro"), "rw");
    },
  },
  {
    name: "srvr reports version, traffic, zxid, mode and node count",
    async run(world) {
      const wire = await world.openWire();
      const { zxid } = await wire.request({
        op: "create",
        path: world.createPath(),
        data: null,
        acl: anyone,
        flags: 0,
      });
      const answer = await sendWord(world, "srvr");
      assert.deepEqual(listKeys(answer), [
        "Zookeeper version",
        "Latency min/avg/max",
        "Received",
        "Sent",
        "Connections",
        "Outstanding",
        "Zxid",
        "Mode",
        "Node count",
      ]);
      assert.match(answer, /^Zookeeper version: 3\.(8|9|10)\.\d+-\S+, built on /);
      assert.match(answer, /^Latency min\/avg\/max: [\d.]+\/[\d.]+\/[\d.]+$/m);
      assert.match(answer, /^Mode: standalone$/m);
      assert.equal(/^Zxid: (0x[0-9a-f]+)$/m.exec(answer)?.[1], `0x${zxid.toString(16)}`);
    },
  },
  {
    name: "stat prints a client list and then srvr; cons prints the full list",
    async run(world) {
      const wire = await world.openWire();
      const stat = await sendWord(world, "stat");
      assert.match(
        stat,
        /^Zookeeper version: .*\nClients:\n( \/127\.0\.0\.1:\d+\[\d\]\(queued=\d+,recved=\d+,sent=\d+\)\n)+\nLatency/,
      );
      const sid = `sid=0x${wire.response.sessionId.toString(16)}`;
      const line = (await sendWord(world, "cons")).split("\n").find((text) => text.includes(sid));
      assert.ok(line, "the session has a line");
      for (const part of ["queued=", "recved=", "sent=", "est=", "to=10000", "lcxid=0x0,", "lresp="]) {
        assert.ok(line.includes(part), `${part} in ${line}`);
      }
      const zxid = /^Zxid: (0x[0-9a-f]+)$/m.exec(stat)?.[1];
      assert.ok(
        line.includes(`lop=SESS,`) && line.includes(`lzxid=${zxid},`),
        `the session's own zxid ${zxid} in ${line}`,
      );
      await wire.request({ op: "whoAmI" });
      assert.match(await sendWord(world, "cons"), new RegExp(`${sid},lop=HOMI,`));
    },
  },
  {
    name: "srvr counts four-letter-word responses as sent",
    async run(world) {
      await sendWord(world, "srst");
      const before = Number(/^Sent: (\d+)$/m.exec(await sendWord(world, "srvr"))?.[1]);
      assert.equal(/^Sent: (\d+)$/m.exec(await sendWord(world, "srvr"))?.[1], String(before + 1));
    },
  },
  {
    name: "conf says how the server is configured",
    async run(world) {
      const answer = await sendWord(world, "conf");
      const port = world.ensemble.servers[0]?.clientPort;
      for (const line of [
        `clientPort=${port}`,
        "secureClientPort=-1",
        "tickTime=500",
        "maxClientCnxns=0",
        "minSessionTimeout=1000",
        "maxSessionTimeout=10000",
        "serverId=0",
      ]) {
        assert.ok(answer.split("\n").includes(line), `${line} in\n${answer}`);
      }
      assert.match(answer, /^dataDir=.+version-2$/m);
      assert.match(answer, /^dataLogDir=.+version-2$/m);
    },
  },
  {
    name: "mntr prints tab-separated keys and values",
    async run(world) {
      await world.openWire();
      const answer = await sendWord(world, "mntr");
      const values = new Map(answer.split("\n").map((line) => line.split("\t") as [string, string]));
      assert.match(values.get("zk_version") ?? "", /^3\.(8|9|10)\.\d+-/);
      assert.equal(values.get("zk_server_state"), "standalone");
      for (const key of [
        "zk_avg_latency",
        "zk_max_latency",
        "zk_min_latency",
        "zk_packets_received",
        "zk_packets_sent",
        "zk_num_alive_connections",
        "zk_outstanding_requests",
        "zk_znode_count",
        "zk_watch_count",
        "zk_ephemerals_count",
        "zk_approximate_data_size",
        "zk_open_file_descriptor_count",
      ]) {
        assert.ok(Number.isFinite(Number(values.get(key))), `${key} is ${values.get(key)}`);
      }
      assert.ok(Number(values.get("zk_znode_count")) >= 4);
    },
  },
  {
    name: "dump shows sessions with what they owned, and when each connection expires",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      await wire.request({ op: "create", path, data: null, acl: anyone, flags: 1 });
      const sid = `0x${wire.response.sessionId.toString(16)}`;
      const dump = await sendWord(world, "dump");
      assert.match(dump, /^SessionTracker dump:/);
      assert.ok(dump.includes(`${sid}:\n\t${path}\n`), dump);
      const connections = dump.slice(dump.indexOf("Connections dump:"));
      // Apache ZooKeeper may also list an expiry time that no longer has any connections.
      assert.match(
        connections,
        /^Connections dump:\nConnections Sets \(\d\)\/\(\d\):\n(\d expire at \w+ \w+ \d+ [\d:]+ \w+ \d+:\n)+\tip: \//,
      );
      assert.ok(connections.includes(` sessionId: ${sid}\n`), dump);
      await wire.request({ op: "delete", path, version: -1 });
      assert.ok(
        (await sendWord(world, "dump")).includes(`\n${sid}:\nConnections dump:`),
        "a session that owned a node stays",
      );
    },
  },
  {
    name: "wchs, wchc and wchp omit child watches; mntr counts a persistent watch twice",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      await wire.request({ op: "create", path, data: null, acl: anyone, flags: 0 });
      const sid = `0x${wire.response.sessionId.toString(16)}`;
      const fetchWatchCounts = async () => [
        (await sendWord(world, "wchs")).trim(),
        /^zk_watch_count\t(\d+)$/m.exec(await sendWord(world, "mntr"))?.[1],
      ];
      const none = await fetchWatchCounts();
      await wire.request({ op: "getChildren2", path, watch: true });
      assert.deepEqual(
        [await fetchWatchCounts(), none[1]],
        [["0 connections watching 0 paths\nTotal watches:0", "1"], "0"],
      );
      await wire.request({ op: "addWatch", path: "/zookeeper", mode: "persistent" });
      assert.deepEqual(await fetchWatchCounts(), ["1 connections watching 1 paths\nTotal watches:1", "3"]);
      await wire.request({ op: "getData", path, watch: true });
      assert.ok((await sendWord(world, "wchp")).includes(`${path}\n\t${sid}\n`));
      assert.ok((await sendWord(world, "wchc")).includes(`${sid}\n`));
      await wire.request({ op: "setData", path, data: null, version: -1 });
      assert.deepEqual(await fetchWatchCounts(), ["1 connections watching 1 paths\nTotal watches:1", "3"]);
    },
  },
  {
    name: "envi names the version that clients look for",
    async run(world) {
      const answer = await sendWord(world, "envi");
      assert.match(answer, /^Environment:\nzookeeper\.version=3\.(8|9|10)\.\d+-\S+, built on /);
      assert.match(answer, /^host\.name=/m);
    },
  },
  {
    name: "reset commands clear their counters",
    async run(world) {
      assert.equal((await sendWord(world, "srst")).trim(), "Server stats reset.");
      assert.equal((await sendWord(world, "crst")).trim(), "Connection stats reset.");
    },
  },
];

const anyone = [{ perms: 31, scheme: "world", id: "anyone" }] as const;
