/** The rules for the counters of `mntr`. They need servers that nobody else uses: a single one, or an ensemble. */
import assert from "node:assert/strict";
import { sendFourLetterWord } from "../../../src/zookeeper/index.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import type { Rule } from "./contract.ts";
import { runtime, type World } from "./world.ts";

type Monitor = ReadonlyMap<string, string>;

/** Counters that dashboards for ZooKeeper read from every server. */
const everywhere = [
  "avg_latency",
  "min_latency",
  "max_latency",
  "packets_received",
  "packets_sent",
  "num_alive_connections",
  "outstanding_requests",
  "znode_count",
  "watch_count",
  "ephemerals_count",
  "approximate_data_size",
  "open_file_descriptor_count",
  "max_file_descriptor_count",
  "global_sessions",
  "local_sessions",
  "last_client_response_size",
  "uptime",
  "bytes_received_count",
  "response_bytes",
  "connection_request_count",
  "connection_revalidate_count",
  "connection_rejected",
  "sessionless_connections_expired",
  "stale_sessions_expired",
  ...["readlatency", "updatelatency", "fsynctime", "snapshottime"].flatMap((name) =>
    ["avg", "min", "max", "cnt", "sum"].map((part) => `${part}_${name}`),
  ),
];
const ofLeaders = [
  "leader_uptime",
  "quorum_size",
  "learners",
  "synced_followers",
  "synced_observers",
  "synced_non_voting_followers",
  "pending_syncs",
  "last_proposal_size",
  "min_proposal_size",
  "max_proposal_size",
  "proposal_count",
  "commit_count",
];
const ofFollowers = ["quorum_size", "learner_proposal_received_count", "learner_commit_received_count"];

async function fetchMonitors(world: World): Promise<Monitor[]> {
  const answers = await Promise.all(
    world.ensemble.servers.map(({ clientPort: port }) =>
      sendFourLetterWord(runtime, { host: "127.0.0.1", port }, "mntr", timeouts.response),
    ),
  );
  return answers.map((text) => new Map(text.split("\n").map((line) => line.split("\t") as [string, string])));
}

function getNumber(monitor: Monitor | undefined, key: string): number {
  const value = monitor?.get(`zk_${key}`);
  assert.ok(value !== undefined && Number.isFinite(Number(value)), `zk_${key} is ${value}`);
  return Number(value);
}

async function sum(world: World, key: string): Promise<number> {
  return (await fetchMonitors(world)).reduce((total, monitor) => total + getNumber(monitor, key), 0);
}

export const countingRules: readonly Rule[] = [
  {
    name: "mntr has the keys for the server's role",
    async run(world) {
      const found = await fetchMonitors(world);
      const states = found.map((monitor) => monitor.get("zk_server_state"));
      const expected = found.length === 1 ? ["standalone"] : ["follower", "follower", "leader"];
      assert.deepEqual(states.toSorted(), expected);
      for (const monitor of found) {
        const state = monitor.get("zk_server_state");
        const peerState = { leader: "leading - broadcast", follower: "following - broadcast" }[state ?? ""];
        assert.equal(monitor.get("zk_peer_state"), peerState);
        for (const key of everywhere) getNumber(monitor, key);
        if (state === "leader") for (const key of ofLeaders) getNumber(monitor, key);
        if (state === "follower") for (const key of ofFollowers) getNumber(monitor, key);
      }
    },
  },
  {
    name: "mntr counts sessions, those that expire by themselves and only those",
    async run(world) {
      const { servers } = world.ensemble;
      const wires = await Promise.all(
        [0, 1, 2].map((index) => {
          const { clientPort } = servers[index % servers.length] ?? { clientPort: 0 };
          return world.openWire({ port: clientPort, timeoutMs: index === 0 ? 10_000 : 1000 });
        }),
      );
      await world.openClient().sync("/");
      await eventually(
        async () =>
          (await fetchMonitors(world)).every((monitor) => getNumber(monitor, "global_sessions") === 4) || undefined,
        timeouts.response,
        "four sessions at every server",
      );
      assert.equal(await sum(world, "stale_sessions_expired"), 0);
      // Drop two connections without closing their sessions, and close a third session properly.
      wires[1]?.drop();
      wires[2]?.drop();
      await wires[0]?.close();
      await eventually(
        async () =>
          (await fetchMonitors(world)).every((monitor) => getNumber(monitor, "global_sessions") === 1) || undefined,
        timeouts.response,
        "one session at every server",
      );
      const judged = (await fetchMonitors(world)).filter((monitor) => getNumber(monitor, "stale_sessions_expired") > 0);
      assert.deepEqual(
        judged.map((monitor) => [monitor.get("zk_server_state"), getNumber(monitor, "stale_sessions_expired")]),
        [[servers.length === 1 ? "standalone" : "leader", 2]],
      );
    },
  },
];
