/**
 * The table of causes, which says which problem explains which. Every view shows only the problems that no other one
 * explains, because the advice for a symptom would mislead. This code is pure.
 */
import type { Problem, ProblemCode } from "./problem.ts";
import { compareSeverity, type Severity, selectProblems, severities } from "./report.ts";

/** A code without its prefix. */
type Name<Code = ProblemCode> = Code extends `SL-DOCTOR-${infer Rest}` ? Rest : never;
type Condition = (cause: Problem, symptom: Problem) => boolean;
/** `root` stands for any root cause. If two problems explain each other, the earlier one stays. */
type Row = readonly [causes: readonly Name[] | "root", symptoms: readonly Name[] | "all", when?: Condition];

const onSameHost: Condition = (cause, symptom) => listHosts(cause).some((host) => listHosts(symptom).includes(host));
const ofSameSubject: Condition = (cause, symptom) => selectProblems([cause], symptom.subject).length > 0;
const withSame =
  (key: string): Condition =>
  (cause, symptom) =>
    cause.values[key] === symptom.values[key];
const ofRole =
  (role: string): Condition =>
  (_, symptom) =>
    hasRole(symptom, role);
const ofZooKeeper: Condition = (cause, symptom) => hasRole(cause, "zookeeper") && hasRole(symptom, "zookeeper");
const ofNamedDaemon: Condition = ({ values }, symptom) =>
  hasRole(symptom, String(values.daemon ?? values.process).toLowerCase());
const replacesUnknownCause: Condition = (cause, symptom) =>
  symptom.values.kind === "unknown" &&
  compareSeverity(cause, symptom) <= 0 &&
  selectProblems([cause], { topology: String(symptom.values.topology) }).length > 0;

const noQuorum: readonly Name[] = ["ZK-MAJORITY", "ZK-APART"];
/** What the doctor finds when it acts as a client of a cluster without ZooKeeper. */
const withoutZooKeeper: readonly Name[] = ["ZK-UNREACHABLE", "ZK-ROOT", "NIMBUS-NAME"];
/** The root causes beside which a lost quorum is still reported, because it also stops the rest of the cluster. */
const ofSomeNodes: readonly Name[] = ["NODE-STOPPED", "NETWORK-FAULT"];
const wrongNetwork: readonly Name[] = ["HOST-UNREACHABLE", "HOST-LOOPBACK", "HOST-FOREIGN"];

const table: readonly Row[] = [
  // The whole cluster, or a whole host.
  [["FILES-MISSING", "FILES-DELETED", "CLUSTER-IDLE"], "all", (_, { code }) => code !== "SL-DOCTOR-DISK"],
  ["root", ["ZK-MAJORITY"], (cause, { values }) => values.servers === 1 || !isAmong(ofSomeNodes, cause)],
  ["root", ["ZK-APART", "SILENT", "SUPERVISOR", "ZK-DOWN", "NIMBUS-LEADER", "DRPC-FUNCTION", "DRPC-UNSERVED"]],
  ["root", ["WORKER-SILENT", "SLOTS", "UNSCHEDULED", "TOPOLOGY-HOST", "UNREAD", "UNREACHED"]],
  ["root", [...withoutZooKeeper, ...wrongNetwork, "UNCHECKED", "OLD-ADDRESS", "ZK-LOOPBACK"]],
  ["root", ["STOPPED"], (_, { values }) => values.othersOnNode === 0],
  [["NETWORK-FAULT"], ["NODE-STOPPED"], (cause, { values }) => isRoot(cause) && "silent" in values],
  [["UNREACHED"], ["UNCHECKED"]],
  [["UNREACHED"], ["UNREACHED"], (cause, symptom) => !isRoot(symptom) && withSame("nodes")(cause, symptom)],
  [["HOSTS-FILE", "HOST-MOVED"], ["HOST-FIREWALL"]],

  // Machines.
  [["HOST-FIREWALL"], ["ZK-APART", "ZK-DOWN", "ZK-UNREACHABLE", "NIMBUS-LEADER", "SUPERVISOR"]],
  // In a hand-built cluster, the doctor has tried each port itself, and calls no blocked daemon silent.
  [["HOST-FIREWALL"], ["SILENT"], ({ values }) => !("isProbed" in values)],
  // A firewall that ignores the state of connections also drops the replies to its own host.
  [["HOST-FIREWALL"], ["HOST-UNREACHABLE"], (cause, { values }) => listHosts(cause).includes(String(values.sources))],
  [["HOST-FIREWALL"], ["NODE-STOPPED"], (_, { values }) => "silent" in values],
  [["DISK"], ["HOST-HOME"], (cause, symptom) => isDiskFull(cause) && onSameHost(cause, symptom)],
  [["DISK"], ["DISK"], onSameHost],
  [["HOST-NAME"], ["HOST-NAME"]],

  // Daemons.
  [noQuorum, [...withoutZooKeeper, "ZK-DOWN"]],
  [noQuorum, noQuorum],
  [[...noQuorum, "CODE-LOST", "ZK-UNREACHABLE"], ["SILENT", "NIMBUS-LEADER"], ofRole("nimbus")],
  [["ZK-MAJORITY", "ZK-UNREACHABLE", "NIMBUS-SETTING"], ["UNREAD"]],

  // Topologies. The line that lacks an ack says more than the counts do.
  [["ACK-WRONG"], ["TUPLES-UNACKED"], ofSameSubject],
  [["ACK-WRONG", "CALL-ENDLESS", "TUPLES-STUCK", "PAUSED"], ["TUPLES-FAILED"], replacesUnknownCause],
  [["TUPLES-STUCK"], ["CALL-ENDLESS"], ofSameSubject],
  [["WORKER-LOOP"], ["STARTING"]],

  // The zoo.cfg of a hand-built cluster.
  [["MYID-MISSING"], "all", (_, { values }) => values.cause === "myid"],
  [["MYID"], "all", (_, { values }) => values.cause === "myid-unlisted"],
  [["MYID", "MYID-MISSING", "MYID-TWICE", "MYID-CLONED", "ZK-ADDRESS"], ["ZK-DOWN"], ofZooKeeper],
  [["PORT"], ["ZK-DOWN", "ZK-CONNECTIONS"], ofZooKeeper],
  [["FAILED", "STOPPED"], ["SILENT"], (cause, symptom) => ofZooKeeper(cause, symptom) && "file" in symptom.values],
  [["ZK-STANDALONE"], ["ZK-STANDALONE"], withSame("host")],
  [["ZK-LEADERS"], ["ZK-LEADERS"]],

  // Its storm.yaml.
  [["NIMBUS-SETTING"], ["ZK-ROOT", "ZK-MAJORITY", "LOOPBACK-DEFAULT"]],
  [["NIMBUS-SETTING"], ["SILENT"], ofRole("zookeeper")],
  [["WRONG-SERVER"], ["SILENT"], ofNamedDaemon],
  [["WRONG-SERVER"], ["LOOPBACK-DEFAULT"]],
  [["WRONG-SERVER"], ["ZK-MAJORITY"], ({ values }) => values.daemon === "ZooKeeper"],
  [["PORT"], ["SILENT"], (cause, symptom) => "key" in cause.values && withSame("port")(cause, symptom)],
  [["NAME"], ["REGISTERED-NAME"], withSame("host")],
  [["CODE-LOST"], ["FAILED"], (_, { values }) => values.process === "nimbus"],
  [["FAILED"], ["SILENT"], (cause, symptom) => ofNamedDaemon(cause, symptom) && !hasRole(symptom, "zookeeper")],
  [["DRPC-UNSET"], "all", (_, symptom) => lacksDrpcServers(symptom)],
  [["DRPC-UNSET"], ["WORKER-SILENT", "WORKER-START", "WORKER-DIED", "STARTING"], withSame("topology")],
  [["DRPC-UNSET"], ["DRPC-UNSET"]],
];

/** Returns the problems that no other one explains, causes first. A root cause lists what it explains. */
export function withoutSymptoms(problems: readonly Problem[]): Problem[] {
  const isSymptom = (problem: Problem, index: number) =>
    problems.some((cause, other) => explains(cause, problem) && (other < index || !explains(problem, cause)));
  const addSymptoms = (cause: Problem): Problem => {
    if (cause.symptoms === undefined) return cause;
    const found = problems
      .filter((each) => explains(cause, each))
      .map(({ code, severity, subject }) => ({ code, severity: chooseMilder(severity, cause.severity), subject }));
    return { ...cause, symptoms: [...cause.symptoms, ...found] };
  };
  return problems
    .filter((problem, index) => !isSymptom(problem, index))
    .map(addSymptoms)
    .sort((a, b) => getRank(b) - getRank(a));
}

export function isDiskFull({ code, values }: Problem): boolean {
  return code === "SL-DOCTOR-DISK" && values.free === 0;
}

/** Returns true if the problem keeps running daemons from finding each other. */
export function isNetworkProblem(problem: Problem): boolean {
  return isAmong([...wrongNetwork, "HOST-FIREWALL"], problem);
}

/** Returns true if the problem quotes the error of a DRPCSpout that has no servers. */
export function lacksDrpcServers({ values }: Problem): boolean {
  return JSON.stringify(values.error ?? "").includes("No DRPC servers configured");
}

function explains(cause: Problem, symptom: Problem): boolean {
  // A problem of this machine concerns all its clusters. That of a cluster concerns only itself, or repeats the former.
  const isRepeat = cause.code === symptom.code && symptom.clusterOption === undefined;
  const isRelated = isRepeat || cause.clusterOption === undefined || cause.clusterOption === symptom.clusterOption;
  if (cause === symptom || !isRelated) return false;
  return table.some(
    ([causes, symptoms, when]) =>
      (causes === "root" ? isRoot(cause) : isAmong(causes, cause)) &&
      (symptoms === "all" || isAmong(symptoms, symptom)) &&
      (when?.(cause, symptom) ?? true),
  );
}

/**
 * A full disk comes even before a root cause, because no repair can work until there is room. An edit that has not
 * taken effect yet matters only after the mistakes in it.
 */
function getRank(problem: Problem): number {
  if (isDiskFull(problem)) return 2;
  return isRoot(problem) ? 1 : -Number(isAmong(["FILE-CHANGED"], problem));
}

function chooseMilder(a: Severity, b: Severity): Severity {
  return severities.indexOf(a) > severities.indexOf(b) ? a : b;
}

function isRoot({ symptoms }: Problem): boolean {
  return symptoms !== undefined;
}

function isAmong(names: readonly Name[], { code }: Problem): boolean {
  return names.includes(code.slice("SL-DOCTOR-".length) as Name);
}

function hasRole({ subject }: Problem, role: string): boolean {
  return "role" in subject && subject.role === role;
}

function listHosts({ on = "" }: Problem): string[] {
  return on.split(", ");
}
