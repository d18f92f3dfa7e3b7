/**
 * Checks that each problem gives its finding and no other, that each finding has texts in both languages, and that only
 * safe fixes are applied without confirmation.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type ClusterFacts, checkCluster } from "../../../../provision/doctor/cluster-checks.ts";
import { reportThrown } from "../../../../provision/doctor/finding.ts";
import { checkHosts } from "../../../../provision/doctor/host-checks.ts";
import { checkMachine } from "../../../../provision/doctor/machine-checks.ts";
import type { ServiceFacts } from "../../../../provision/doctor/storm/service-facts.ts";
import { checkPeers } from "../../../../provision/doctor/zookeeper/peer-checks.ts";
import * as zooKeeper from "../../../../provision/doctor/zookeeper/server-checks.ts";
import type { ServerFacts, ServerResponse } from "../../../../provision/doctor/zookeeper/server-facts.ts";
import type { MachineFacts } from "../../../../provision/index.ts";
import { StormLabError, verbatim } from "../../../../src/platform/base/index.ts";
import {
  type createProblem,
  describeProblem,
  type Problem,
  problemTexts,
  withoutSymptoms,
} from "../../../../src/storm/health/index.ts";
import { withDaemons } from "../../../kit/health-facts.ts";
import * as good from "./good-facts.ts";
import { checkHealthyHandBuilt, createPeer, handBuiltFaults, sharedHandBuiltFaults } from "./hand-built-faults.ts";

type TopologyCode = Problem["code"];
/** Codes for failed probes. Other tests check them. */
type Unasked =
  | "SL-DOCTOR-CLUSTER-FILE"
  | "SL-DOCTOR-HOST-REFUSED"
  | `SL-DOCTOR-${"NO" | "OLD"}-ALLOW-LIST`
  | "SL-DOCTOR-ZOO-SAMPLE"
  | "SL-DOCTOR-ZK-DIVERGED"
  | "SL-DOCTOR-RESTORE-UNVERIFIED";
/** Codes about files that the user names. Other tests check them. */
type OfFiles = Extract<
  TopologyCode,
  `SL-DOCTOR-FILE-${"DEPENDS" | "MISTAKE" | "UNSUPPORTED"}` | "SL-DOCTOR-ZK-CLIENT-PORT"
>;
/** Codes about components that the doctor talks with. Other tests check them. */
type Talked = Extract<TopologyCode, `SL-DOCTOR-SHELL-${string}`>;

/** Codes from the shared health diagnosis, which has its own tests. Codes that the doctor adds to are excluded. */
type Shared = Exclude<
  Parameters<typeof createProblem>[1],
  `SL-DOCTOR-${"STOPPED" | "PAUSED" | "DISK" | "HOST-FIREWALL" | `ZK-${string}`}`
>;

const { machine, createServerFacts, createYamlFacts } = good;
const onMachine = (changes: Partial<MachineFacts>) => checkMachine({ ...machine, ...changes });
const onCluster = (changes: Partial<ClusterFacts>) => withoutSymptoms(checkCluster({ ...good.cluster, ...changes }));
const checkServers = (servers: ServerFacts[]) => [
  ...zooKeeper.checkServers(servers),
  ...zooKeeper.checkServing(servers),
];
const onServices = (changes: Partial<ServiceFacts>) => onCluster({ services: { ...good.services, ...changes } });
const onMemory = (changes: Partial<ServiceFacts["memory"]>) =>
  onServices({ memory: { ...good.services.memory, ...changes } });
const stopped = { process: "stopped", responds: false } as const;
const onFirst = (...changes: Parameters<typeof createServerFacts> extends [number, ...infer Rest] ? Rest : never) =>
  checkServers([createServerFacts(1, ...changes), createServerFacts(2), createServerFacts(3)]);
const program = { processor: "x86_64", hasLibraries: true };
const onHost = (changes: Readonly<Record<string, string | null>>, hasLibraries = true) =>
  checkHosts([good.createHostFacts("node2", changes), good.createHostFacts("node3")], { ...program, hasLibraries });
const withState = (state: ServerResponse["state"]) => ({ answer: { state, counters: null } });
const withCounters = (counters: Readonly<Record<string, number>>) => ({
  answer: { state: "follower", counters: new Map(Object.entries(counters)) } as const,
});
const taken = {
  host: "127.0.0.1",
  port: 8080,
  use: { en: "the UI", zh: "UI" },
  holder: { pid: 7, command: "java" },
  isAdminServer: false,
};
const ownHost = { id: 1, host: "node1", address: "10.0.0.1", isLocal: true, configFile: "/zoo.cfg" };

const faults: Readonly<Record<Exclude<TopologyCode, Unasked | Talked | OfFiles | Shared>, () => Problem[]>> = {
  "SL-DOCTOR-NODE": () => onMachine({ nodeVersion: "v22.0.0" }),
  "SL-DOCTOR-LIBC": () => onMachine({ glibc: "2.17" }),
  "SL-DOCTOR-JAVA": () => onMachine({ java: "missing" }),
  "SL-DOCTOR-JAVA-OLD": () => onHost({ "java-home": "/opt/jre", "java-version": "1.8" }),
  "SL-DOCTOR-JAVA-NEW": () => onMachine({ java: { home: "/opt/jdk", version: 25 }, javaMax: 22 }),
  "SL-DOCTOR-MEMORY": () => onMachine({ availableBytes: 1e8 }),
  "SL-DOCTOR-OPEN-FILES": () => onMachine({ openFilesMax: 1024 }),
  "SL-DOCTOR-DISK": () => onMachine({ freeBytes: 1e6 }),
  "SL-DOCTOR-TEMP": () => onMachine({ temp: { path: "/none", problem: "ENOENT" } }),
  "SL-DOCTOR-HOST-NAME": () => onMachine({ hostName: { name: "lost", problem: "ENOTFOUND" } }),
  "SL-DOCTOR-CLOCK": () => onMachine({ nowMs: 0 }),
  "SL-DOCTOR-PORT": () => onMachine({ takenPorts: [taken] }),
  "SL-DOCTOR-ADMIN-PORT": () => onMachine({ takenPorts: [{ ...taken, isAdminServer: true }] }),
  "SL-DOCTOR-MAVEN-SETTINGS": () =>
    onMachine({
      brokenMavenSettings: [
        {
          path: "/user/.m2/settings.xml",
          line: 5,
          why: { en: "<mirror> has no <url>", zh: "<mirror> 里缺少 <url>" },
        },
      ],
    }),
  "SL-DOCTOR-PID-FILE": () => onMachine({ leftPidFiles: [{ path: "/run/nimbus1.pid", pid: 8 }] }),
  "SL-DOCTOR-PROCESS-LEFT": () =>
    onMachine({ leftProcesses: [{ pid: 9, command: "storm-lab nimbus", cluster: "old" }] }),

  "SL-DOCTOR-HOST-SYSTEM": () => onHost({ processor: "aarch64", libc: null }),
  "SL-DOCTOR-HOST-KERNEL": () => onHost({ release: "2.6.32-754.el6.x86_64" }),
  "SL-DOCTOR-HOST-HOME": () => onHost({ home: "sh: 17: /export/.storm-lab-try-1: Permission denied" }),
  "SL-DOCTOR-HOST-LOOPBACK": () => onHost({ address: "127.0.1.1" }),
  "SL-DOCTOR-HOST-SHARED": () => {
    const hosts = ["node2", "node3"].map((node) => ({ ...good.createHostFacts(node), address: "127.0.0.1" }));
    return checkHosts(hosts, program);
  },
  "SL-DOCTOR-HOST-FOREIGN": () => onHost({ foreign: "10.0.0.2" }),
  "SL-DOCTOR-HOST-SSH-MODES": () => onHost({ writable: "/export/.ssh" }),
  "SL-DOCTOR-NETWORK-DISK": () => onHost({ filesystem: "nfs4", user: "student" }),
  "SL-DOCTOR-HOST-CLOCK": () => onHost({ time: "1767225000.000000000" }),

  "SL-DOCTOR-ZOO-CFG-BROKEN": () =>
    onFirst({ config: null, problem: reportThrown("SL-DOCTOR-ZOO-CFG-BROKEN", new Error("line 3"), "/zoo.cfg") }),
  "SL-DOCTOR-ZOO-CFG": () => onFirst({}, { serverLines: ["server.1=x"] }),
  "SL-DOCTOR-ZK-SHARED": () => onFirst({}, { clientPort: 2182 }),
  "SL-DOCTOR-MYID-MISSING": () => onFirst({ myid: null }),
  "SL-DOCTOR-MYID": () => onFirst({ myid: "7" }),
  "SL-DOCTOR-MYID-TWICE": () => onFirst({ myid: "2" }),
  "SL-DOCTOR-ZK-DOWN": () => onFirst(withState("looking")),
  "SL-DOCTOR-ZK-CONNECTIONS": () => onFirst(withState("closed")),
  "SL-DOCTOR-ZK-MAJORITY": () =>
    checkServers([
      createServerFacts(1, withState("looking")),
      createServerFacts(2, withState("absent")),
      createServerFacts(3, withState("absent")),
    ]),
  "SL-DOCTOR-ZK-APART": () => checkServers([1, 2, 3].map((id) => createServerFacts(id, withState("looking")))),
  "SL-DOCTOR-ZK-LEADERS": () => onFirst(withState("leader")),
  "SL-DOCTOR-ZK-WILDCARD": () => checkPeers([createPeer({ host: "0.0.0.0", address: "0.0.0.0" })]),
  "SL-DOCTOR-ZK-LOOPBACK": () => checkPeers([createPeer({ state: "closed" })], [{ ...ownHost, address: "127.0.1.1" }]),
  "SL-DOCTOR-ZK-ADDRESS": () => checkPeers([createPeer()], [{ ...ownHost, isLocal: false }]),
  "SL-DOCTOR-ZK-ELECTION": () => checkPeers([createPeer({ state: "closed" }, "looking")]),
  "SL-DOCTOR-ZK-MISMATCH": () =>
    checkPeers([{ ...createPeer(), actual: { id: 3, quorumPort: 2889, electionPort: 3888 } }]),
  "SL-DOCTOR-ZK-STANDALONE": () => checkPeers([createPeer({ state: "closed" }, "standalone")]),
  "SL-DOCTOR-MYID-CLONED": () => checkServers([createServerFacts(1, { myid: "2", machineId: 3 })]),
  ...handBuiltFaults,
  "SL-DOCTOR-ZK-REFUSED": () => onFirst(withCounters({ connection_rejected: 4 })),
  "SL-DOCTOR-ZK-FSYNC": () => onFirst(withCounters({ avg_fsynctime: 250.5, cnt_fsynctime: 40, max_fsynctime: 900 })),
  "SL-DOCTOR-ZK-SESSIONS": () => onFirst({ lateClients: 10 }),
  "SL-DOCTOR-ZK-PURGE": () => onFirst({ dataBytes: 3e9 }),

  "SL-DOCTOR-STOPPED": () => onCluster({ health: withDaemons(/supervisor/, stopped) }),
  "SL-DOCTOR-PAUSED": () => onCluster({ health: withDaemons(/supervisor/, { process: "paused" }) }),
  "SL-DOCTOR-OLD-ADDRESS": () =>
    onCluster({
      processes: [{ ...good.supervisor, staleListener: { id: "supervisor1", address: "10.0.0.2", port: 6628 } }],
    }),
  "SL-DOCTOR-STALE-JAVA": () =>
    onCluster({
      processes: [{ ...good.supervisor, javaVersion: 17 }],
      services: { ...good.services, memory: { ...good.services.memory, hostsWithoutJava: [good.supervisor.host] } },
    }),
  "SL-DOCTOR-REFUSED": () => onCluster({ refused: [{ address: "10.0.0.9", port: 6627, service: "nimbus", atMs: 0 }] }),
  "SL-DOCTOR-SUPERVISOR-ID": () =>
    onCluster({ yamls: [createYamlFacts("node2"), createYamlFacts("node3", { supervisorId: "id-of-node2" })] }),
  "SL-DOCTOR-STORM-YAML": () =>
    onCluster({
      yamls: [
        createYamlFacts("node1"),
        createYamlFacts("node2"),
        createYamlFacts("node3", { shared: { ...createYamlFacts("node3").shared, "storm.zookeeper.root": "x" } }),
      ],
    }),
  "SL-DOCTOR-YAML-BROKEN": () =>
    onCluster({
      yamls: [
        createYamlFacts("node1", {
          problem: reportThrown("SL-DOCTOR-YAML-BROKEN", new Error("line 3"), "/storm.yaml"),
        }),
      ],
    }),
  "SL-DOCTOR-YAML-KEY": () => {
    const misspelt = [{ key: "nimbus.seed", guess: "nimbus.seeds" }];
    return onCluster({ yamls: [createYamlFacts("node1", { misspelt }), createYamlFacts("node2", { misspelt })] });
  },
  "SL-DOCTOR-NAME": () =>
    onCluster({
      yamls: [createYamlFacts("node1", { hosts: [{ key: "nimbus.seeds", host: "nmbus", address: null }] })],
    }),
  "SL-DOCTOR-LOOPBACK": () => {
    const hosts = [
      { key: "nimbus.seeds", host: "node1", address: "127.0.1.1" },
      { key: "nimbus.seeds", host: "node2", address: "10.0.0.2" },
    ];
    return onCluster({ yamls: [createYamlFacts("node1", { hosts })] });
  },
  "SL-DOCTOR-LOOPBACK-DEFAULT": () => {
    const hosts = [
      { key: "nimbus.seeds", host: "localhost", address: "127.0.0.1", isDefault: true },
      { key: "storm.zookeeper.servers", host: "node2", address: "10.0.0.2" },
    ];
    return onCluster({ yamls: [createYamlFacts("node1", { hosts })] });
  },
  "SL-DOCTOR-ZK-UNREACHABLE": () => onMemory({ state: "unreachable" }),
  "SL-DOCTOR-ZK-ROOT": () => onMemory({ state: "missing" }),
  "SL-DOCTOR-ZK-ROOT-REFUSED": () => onMemory({ state: "refused" }),
  "SL-DOCTOR-SKEW": () => onMemory({ clocks: [{ id: "a", host: "node2", aheadMs: -60_000 }] }),
  "SL-DOCTOR-NIMBUS-NAME": () =>
    onServices({ leader: { host: "c0ffee", port: 6627, seed: "nimbus:6627", problem: "ENOTFOUND" } }),
  "SL-DOCTOR-ZNODE": () =>
    onServices({ unreadable: [{ path: "/storm/storms/test", what: "/storm/storms/test holds no StormBase" }] }),
  "SL-DOCTOR-DRPC-TIMEOUT": () =>
    onCluster({ yamls: [createYamlFacts("node1", { callSecs: 10 }), createYamlFacts("node2", { callSecs: 10 })] }),

  "SL-DOCTOR-WORKER-LOOP": () =>
    onCluster({
      exits: [
        { topologyId: "wc-1-1", slot: "node2:6700", count: 3, lastError: "no such table", logFile: "/worker.log" },
      ],
    }),
};

/** Other ways to the same codes. */
const otherFaults = {
  "SL-DOCTOR-SILENT": () => checkPeers([createPeer({ state: "closed" }, null)]),
  "SL-DOCTOR-NAME": () => checkPeers([createPeer({ address: null, state: "unresolved" })]),
  "SL-DOCTOR-STORM-YAML": () =>
    onCluster({
      yamls: [
        createYamlFacts("node1"),
        createYamlFacts("node2"),
        createYamlFacts("node3", { shared: { ...createYamlFacts("node3").shared, "drpc.servers": "null" } }),
      ],
    }),
  "SL-DOCTOR-LIBC": () => onHost({ "libstdc++": null }, false),
  "SL-DOCTOR-MEMORY": () => onHost({ memory: "300000" }),
  "SL-DOCTOR-DISK": () => onHost({ disk: "300000" }),
  "SL-DOCTOR-STOPPED": () =>
    onCluster({
      health: withDaemons(/supervisor/, stopped),
      processes: [{ ...good.supervisor, state: "stopped", lastError: "SL-RPC-LISTEN port 6628" }],
    }),
};

describe("the doctor", () => {
  it("finds nothing on a healthy machine and cluster", () => {
    assert.deepEqual(
      [
        ...checkMachine(machine),
        ...checkCluster(good.cluster),
        ...checkPeers([createPeer()], [ownHost]),
        ...checkHealthyHandBuilt(),
      ],
      [],
    );
  });

  for (const [code, make] of [faults, sharedHandBuiltFaults, otherFaults].flatMap((table) =>
    Object.entries<() => Problem[]>(table),
  )) {
    it(`reports only ${code} for its fault, with a complete text in both languages`, () => {
      const [finding, ...more] = make();
      assert.ok(finding !== undefined);
      assert.deepEqual([finding.code, more.map((other) => other.code)], [code, []]);
      for (const language of ["en", "zh"] as const) {
        const { what, next } = describeProblem(finding);
        const why: string = problemTexts[finding.code].why[language];
        assert.doesNotMatch(
          `${what[language]} ${why} ${next?.[language] ?? ""}`,
          /\{\w+\}|undefined|(?<!\/dev\/)null/,
          "every value is there",
        );
        assert.equal(/\p{Script=Han}/u.test(why), language === "zh");
      }
    });
  }

  it("accepts CentOS 7 as a host, unless the executable was built without its libraries", () => {
    const centos = { release: "3.10.0-1160.el7.x86_64", libc: "glibc 2.17", "libstdc++": null };
    assert.deepEqual(onHost(centos), []);
    assert.deepEqual(onHost({}, false), []);
    assert.deepEqual(
      onHost(centos, false).map((finding) => describeProblem(finding).what.en),
      ["node2: glibc 2.28 is missing, and this build of storm-lab does not include it"],
    );
  });

  it("uses a host's real name, even if another node has that name", () => {
    const replaced = { ...good.createHostFacts("node2", { release: "2.6.32" }), host: "node3" };
    assert.deepEqual(
      checkHosts([replaced], program).map((finding) => describeProblem(finding).what.en),
      ["node3: the host runs Linux 2.6.32, but storm-lab needs 3.2 or newer"],
    );
  });

  it("reports a worker's exits as an error only while they continue", () => {
    const loop = { topologyId: "wc-1-1", slot: "node2:6700", count: 3, lastError: "x", logFile: "/worker.log" };
    const listSeverities = (isOver: boolean) => onCluster({ exits: [{ ...loop, isOver }] }).map((one) => one.severity);
    assert.deepEqual(listSeverities(false), ["error"]);
    assert.deepEqual(listSeverities(true), ["warning"]);
  });

  it("checks each host, and merges a finding that several hosts share", () => {
    const off = {
      ...good.createHostFacts("node1"),
      found: new StormLabError({ code: "SL-HOST-LOST", what: verbatim(""), why: verbatim(""), hint: verbatim("") }),
    };
    const changes = { "": good.listenerRow, release: "2.6.32" };
    const looks = [off, good.createHostFacts("node2", changes), good.createHostFacts("node3", { release: "2.6.32" })];
    const findings = checkHosts(looks, program);
    assert.deepEqual(
      findings.map((finding) => describeProblem(finding).what.en),
      [
        "node2, node3: the host runs Linux 2.6.32, but storm-lab needs 3.2 or newer",
        "node2: port 6700 on node2 (a worker of node2) is already in use by another program",
      ],
    );
  });

  it("describes a port's purpose in Chinese too", () => {
    const found = onHost({ "": good.listenerRow }).map((finding) => describeProblem(finding).what.zh);
    assert.match(found.join(), /端口 6700（node2 的 worker）/);
  });

  it("does not report a port that the cluster's own process holds", () => {
    const holder = "12 77 storm-lab worker /export/clusters/three/node2";
    assert.deepEqual(onHost({ "": good.listenerRow, holder, memory: "1000" }), []);
    assert.equal(onHost({ "": good.listenerRow, holder: "12 77 java" })[0]?.values.holder, "77 (java)");
  });

  it("has general explanations of its codes that need no template values", () => {
    for (const [code, { why, hint }] of Object.entries(problemTexts))
      assert.doesNotMatch(`${why.en} ${hint.en} ${why.zh} ${hint.zh}`, /\{\w+\}/, code);
  });

  it("infers a server's myid from its folder or by elimination", () => {
    const listSuggestedIds = (...changes: { myid: string | null; ownId: number | null }[]) =>
      checkServers(changes.map((change, index) => createServerFacts(index + 1, change))).map(
        (problem) => /(?:echo|Set-Content '.*') (\d)/.exec(describeProblem(problem).next?.en ?? "")?.[1],
      );
    const none = { myid: null, ownId: null };
    assert.deepEqual(listSuggestedIds({ myid: "1", ownId: 1 }, { myid: "1", ownId: 2 }, { myid: "3", ownId: 3 }), [
      "2",
    ]);
    assert.deepEqual(listSuggestedIds({ myid: "3", ownId: null }, none, { myid: "1", ownId: null }), ["2"]);
    assert.deepEqual(
      listSuggestedIds(none, none, { myid: "1", ownId: null }),
      [undefined, undefined],
      "nobody can tell",
    );
  });

  it("accepts a standalone server without myid, and a server that may not report its mode", () => {
    const alone = createServerFacts(
      1,
      { myid: null, answer: { state: "standalone", counters: null } },
      { servers: [], serverLines: [] },
    );
    assert.deepEqual(checkServers([alone]), []);
    assert.deepEqual(onFirst(withState("restricted")), []);
  });

  it("reports a lost quorum, or a stopped ZooKeeper process, as a single finding", () => {
    const down = [1, 2, 3].map((id) => createServerFacts(id, withState("looking")));
    const listCodes = (changes: Partial<ClusterFacts>) => onCluster(changes).map(({ code }) => code);
    const services = { ...good.services, memory: { ...good.services.memory, state: "unreachable" } } as const;
    const health = withDaemons(/zookeeper/, { mode: "looking" });
    assert.deepEqual(listCodes({ servers: down, services, health }), ["SL-DOCTOR-ZK-APART"]);
    const one = [createServerFacts(1, withState("absent")), createServerFacts(2), createServerFacts(3)];
    assert.deepEqual(listCodes({ servers: one, health: withDaemons(/zookeeper1/, stopped) }), ["SL-DOCTOR-STOPPED"]);
  });

  it("has only automatic fixes that kill no process and delete no data", () => {
    const kinds = Object.values(faults).flatMap((make) => make().flatMap(({ safe }) => safe?.kind ?? []));
    const safe = ["remove-pid-file", "resume", "start", "write-file"];
    assert.deepEqual([...new Set(kinds)].sort(), safe);
  });
});
