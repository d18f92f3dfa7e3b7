/** The facts of a healthy machine with healthy servers and a healthy cluster. Each test changes one of them. */

import type { ClusterFacts, ProcessDetails } from "../../../../provision/doctor/cluster-checks.ts";
import type { ServiceFacts } from "../../../../provision/doctor/storm/service-facts.ts";
import type { YamlFacts } from "../../../../provision/doctor/storm/yaml-facts.ts";
import type { ConfigFacts, ServerFacts } from "../../../../provision/doctor/zookeeper/server-facts.ts";
import { type HostInspection, type MachineFacts, parseHostFacts } from "../../../../provision/index.ts";
import { withTopology } from "../../../kit/health-facts.ts";

export const machine: MachineFacts = {
  nodeVersion: "v26.1.0",
  kernel: "Linux",
  glibc: "2.36",
  java: { home: "/opt/java", version: 21 },
  availableBytes: 4e9,
  openFilesMax: 65_536,
  home: "/home",
  freeBytes: 50e9,
  temp: { path: "/tmp", problem: null },
  hostName: { name: "node1", problem: null },
  nowMs: Date.UTC(2026, 0, 1),
  takenPorts: [],
  leftPidFiles: [],
  brokenMavenSettings: [],
  leftProcesses: [],
};

export const config: ConfigFacts = {
  dataDir: "/zk-data/8001/data",
  dataLogDir: "/zk-data/8001/log",
  clientPort: 2181,
  servers: [1, 2, 3].map((id) => ({ id, host: "127.0.0.1", quorumPort: 8000 + id, electionPort: 9000 + id })),
  serverLines: [1, 2, 3].map((id) => `server.${id}=127.0.0.1:${8000 + id}:${9000 + id}:participant`),
  purgeHours: 0,
  quorumListenOnAllIps: false,
};

export function createServerFacts(
  id: number,
  changes: Partial<ServerFacts> = {},
  ofConfig: Partial<ConfigFacts> = {},
): ServerFacts {
  const own = { dataDir: `/zk-data/800${id}/data`, clientPort: 2180 + id };
  return {
    configFile: `/zk-cluster/800${id}/conf/zoo.cfg`,
    config: { ...config, ...own, ...ofConfig },
    problem: null,
    ownId: id,
    myid: String(id),
    dataBytes: 1e6,
    answer: { state: id === 2 ? "leader" : "follower", counters: new Map([["avg_fsynctime", 1]]) },
    lateClients: 0,
    start: `storm-lab zookeeper --config /zk-cluster/800${id}/conf/zoo.cfg`,
    ...changes,
  };
}

export const servers = [1, 2, 3].map((id) => createServerFacts(id));

export const services: ServiceFacts = {
  unreadable: [],
  memory: { servers: "127.0.0.1:2181", root: "/storm", state: "reached", aheadMs: 2, clocks: [] },
  leader: { host: "127.0.0.1", port: 6627, seed: "127.0.0.1:6627", problem: null },
};

export function createYamlFacts(name: string, changes: Partial<YamlFacts> = {}): YamlFacts {
  return {
    name,
    file: `/${name}/conf/storm.yaml`,
    problem: null,
    misspelt: [],
    shared: { "storm.zookeeper.root": '"/storm"', "drpc.servers": '["127.0.0.1"]' },
    hosts: [{ key: "nimbus.seeds", host: "127.0.0.1", address: "127.0.0.1" }],
    supervisorId: `id-of-${name}`,
    callSecs: 600,
    messageSecs: 30,
    ...changes,
  };
}

export const supervisor: ProcessDetails = {
  id: "supervisor1",
  role: "supervisor",
  state: "running",
  pid: 5,
  host: "127.0.0.2",
  lastError: null,
  logFile: "/node2/logs/supervisor.log",
};

export const cluster: ClusterFacts = {
  name: "classroom",
  processes: [supervisor],
  servers,
  yamls: [createYamlFacts("node1"), createYamlFacts("node2"), createYamlFacts("node3")],
  services,
  health: withTopology(),
  exits: [{ topologyId: "wc-1-1", slot: "node2:6700", count: 1, lastError: "killed", logFile: "/worker.log" }],
};

/** The output of the script on a healthy host. */
const hostText = {
  time: `${Date.UTC(2026, 0, 1) / 1000}.250000000`,
  kernel: "Linux",
  release: "6.1.0-18-amd64",
  processor: "x86_64",
  system: "Debian GNU/Linux 12 (bookworm)",
  libc: "glibc 2.36",
  "libstdc++": "/lib/x86_64-linux-gnu/libstdc++.so.6",
  libatomic: "/lib/x86_64-linux-gnu/libatomic.so.1",
  memory: "4000000",
  files: "1048576",
  disk: "50000000",
  address: "10.0.0.2",
};

/** A row of /proc/net/tcp: a listener on port 6700, with the inode 12. */
export const listenerRow = "0: 00000000:1A2C 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000  0 12 1";

/** `changes` replaces lines by their names. Null removes a line. */
export function createHostFacts(node: string, changes: Readonly<Record<string, string | null>> = {}): HostInspection {
  const lines = Object.entries({ ...hostText, ...changes }).flatMap(([name, value]) =>
    value === null ? [] : value.split("\n").map((one) => `${name} ${one}\n`),
  );
  const ports = [{ host: "node2", port: 6700, use: { en: "a worker of node2", zh: "node2 的 worker" } }];
  const known = { ports, folder: "/export/clusters/three", nowMs: Date.UTC(2026, 0, 1) + 250 };
  const needs = { processes: 2, idleMb: 115, fullMb: 555, javaMb: 795 };
  return { node, host: node, address: node, home: "/export", needs, found: parseHostFacts(lines.join(""), known) };
}
