/** The facts of a healthy hand-built cluster, as node2 sees it, and one fault for each finding about such a cluster. */
import { checkLive } from "../../../../provision/doctor/hand-built/live-checks.ts";
import type { LiveFacts } from "../../../../provision/doctor/hand-built/live-facts.ts";
import { checkLocal, checkOwnName } from "../../../../provision/doctor/hand-built/local-checks.ts";
import type { LocalFacts } from "../../../../provision/doctor/hand-built/local-facts.ts";
import { checkMembers } from "../../../../provision/doctor/hand-built/member-checks.ts";
import { checkInbound, checkProbes, type PortProbe } from "../../../../provision/doctor/hand-built/port-probe.ts";
import type { PeerFacts } from "../../../../provision/doctor/zookeeper/peer-facts.ts";
import type { RegisteredSupervisor, Registrations } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";

function createProbe(node: number, port: number, changes: Partial<PortProbe> = {}): PortProbe {
  return { host: `node${node}`, port, address: `10.0.0.${node}`, isLocal: node === 2, state: "open", ...changes };
}

export function createPeer(changes: Partial<PortProbe> = {}, mode: PeerFacts["mode"] = "follower"): PeerFacts {
  return { id: 3, configFile: "/zoo.cfg", election: createProbe(3, 3888, changes), quorum: createProbe(3, 2888), mode };
}

function createSupervisor(node: number, changes: Partial<RegisteredSupervisor> = {}): RegisteredSupervisor {
  return { id: `id${node}`, host: `node${node}`, version: "1.1.1", slots: [6700], twinHost: null, ...changes };
}

const values = { "storm.zookeeper.servers": ["node1", "node2", "node3"], "nimbus.seeds": ["node1"] };
const conf = new StormConf(values);
const yaml = { file: "/storm/conf/storm.yaml", conf, keys: Object.keys(values), seedsKey: "nimbus.seeds" } as const;
const nimbus = { ...createProbe(1, 6627), conf: conf.values };
const closedNimbus = { ...nimbus, state: "closed", conf: null } as const;
const registrations: Registrations = {
  nimbuses: [nimbus],
  hasCandidate: true,
  supervisors: [createSupervisor(2), createSupervisor(3)],
  topologies: [],
};
const live: LiveFacts = {
  zooKeepers: [1, 2, 3].map((node) => ({ ...createProbe(node, 2181), mode: node === 3 ? "leader" : "follower" })),
  otherZooKeeper: null,
  registrations,
  seeds: [nimbus],
  nimbuses: [nimbus],
  slots: [createProbe(2, 6700, { state: "closed" }), createProbe(3, 6700)],
  drpcPorts: [],
  otherDrpc: null,
};
const daemon = { role: "supervisor", configFile: yaml.file, pid: 7, startedAtMs: 0 } as const;
const local: LocalFacts = {
  installation: { configFile: yaml.file, home: "/storm", version: "1.1.1", daemons: [daemon], outdated: [] },
  stopped: [],
  takenPorts: [],
  deniedFolders: [],
  missingPrograms: [],
  crashingWorkers: [],
};
const ownName = { host: "node2", isSet: true, address: "10.0.0.2", isLocal: true };

export function onLive(changes: Partial<LiveFacts>) {
  const facts = { ...live, ...changes };
  const probes = [...facts.zooKeepers, ...facts.seeds, ...facts.slots];
  return [...checkProbes(probes), ...checkLive(yaml, facts), ...checkMembers(facts, "1.1.1")];
}

const onRegistrations = (changes: Partial<Registrations>) =>
  onLive({ registrations: { ...registrations, ...changes } });
const onSupervisor = (changes: Partial<RegisteredSupervisor>) =>
  onRegistrations({ supervisors: [createSupervisor(2), createSupervisor(3, changes)] });
const onLocal = (changes: Partial<LocalFacts>) => checkLocal({ ...local, ...changes });

export const checkHealthyHandBuilt = () => [...onLive({}), ...onLocal({}), ...checkOwnName(ownName, yaml.file)];

export const handBuiltFaults = {
  "SL-DOCTOR-HOST-FIREWALL": () => onLive({ slots: [createProbe(3, 6700, { state: "blocked" })] }),
  "SL-DOCTOR-INBOUND": () => checkInbound(live.zooKeepers, ["/usr/sbin/sshd -D"]),
  "SL-DOCTOR-FIREWALLD": () =>
    checkInbound(live.zooKeepers, ["/usr/bin/python2 -Es /usr/sbin/firewalld --nofork --nopid"]),
  "SL-DOCTOR-WRONG-SERVER": () =>
    onLive({ seeds: [{ ...closedNimbus, ...createProbe(3, 6627, { state: "closed" }) }] }),
  "SL-DOCTOR-NIMBUS-SETTING": () =>
    onLive({ nimbuses: [], seeds: [{ ...nimbus, conf: { ...conf.values, "storm.zookeeper.root": "/other" } }] }),
  "SL-DOCTOR-DRPC": () => onLive({ drpcPorts: [createProbe(1, 3772), createProbe(1, 3773, { state: "closed" })] }),
  "SL-DOCTOR-DRPC-UNSET": () => onLive({ otherDrpc: createProbe(1, 3772) }),
  "SL-DOCTOR-REGISTERED-NAME": () => onLive({ slots: [createProbe(3, 6700, { address: null, state: "unresolved" })] }),
  "SL-DOCTOR-REGISTERED-LOOPBACK": () => onLive({ slots: [createProbe(2, 6700, { host: "localhost" })] }),
  "SL-DOCTOR-SAME-NAME": () => onSupervisor({ host: "node2" }),
  "SL-DOCTOR-STARTING": () => checkMembers(live, "1.1.1", ["wc"]),
  "SL-DOCTOR-VERSIONS": () => onSupervisor({ version: "1.2.3" }),
  "SL-DOCTOR-NO-SUPERVISOR": () => onRegistrations({ supervisors: [] }),
  "SL-DOCTOR-LOCAL-HOSTNAME": () => checkOwnName({ ...ownName, isLocal: false }, yaml.file),
  "SL-DOCTOR-FOLDER-DENIED": () => onLocal({ deniedFolders: [{ key: "storm.local.dir", path: "/a/b", blocker: "/" }] }),
  "SL-DOCTOR-ZK-PID-FILE": () => onLocal({ stalePidFile: { file: "/data/zookeeper_server.pid", pid: 1 } }),
  "SL-DOCTOR-LAUNCHER": () => onLocal({ missingPrograms: ["python"] }),
  "SL-DOCTOR-FAILED": () => onLocal({ stopped: [{ role: "ui", logFile: "/ui.log", error: "EOFException" }] }),
  "SL-DOCTOR-FILE-CHANGED": () => onLocal({ installation: { ...local.installation, outdated: [daemon] } }),
};

/** Faults that our own clusters have too, under the same codes. */
export const sharedHandBuiltFaults = {
  "SL-DOCTOR-HOST-DOWN": () => onLive({ slots: [createProbe(4, 6700, { state: "silent" })] }),
  "SL-DOCTOR-CODE-LOST": () =>
    onRegistrations({
      hasCandidate: false,
      topologies: [{ id: "wc-1-1", paths: ["/storm/storms/wc-1-1"], hasCode: false }],
    }),
  "SL-DOCTOR-PORT": () => onLocal({ takenPorts: [{ key: "ui.port", port: 8080, holder: "9 nginx" }] }),
  "SL-DOCTOR-STOPPED": () => onLocal({ stopped: [{ role: "ui", logFile: "/ui.log", error: null }] }),
  "SL-DOCTOR-WORKER-LOOP": () =>
    onLocal({
      crashingWorkers: [
        { topologyId: "wc-1-1", port: "6700", count: 3, isDown: true, logFile: "/worker.log", error: null },
      ],
    }),
};
