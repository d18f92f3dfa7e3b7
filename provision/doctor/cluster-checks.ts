/** Diagnoses a local cluster from the collected facts. This code is pure. */

import { javaMin } from "../../src/software/index.ts";
import { applyRules, type HealthFacts, type Problem, selectProblems } from "../../src/storm/health/index.ts";
import { parseTopologyName } from "../../src/storm/topology/topology-id.ts";
import type { ProcessRow, StaleListener } from "../index.ts";
import type { RefusedConnection } from "./daemon-log.ts";
import { error, ofCluster, warning } from "./finding.ts";
import { checkRefusedConnections } from "./refused.ts";
import { checkServices } from "./storm/service-checks.ts";
import type { ServiceFacts } from "./storm/service-facts.ts";
import { checkYamls } from "./storm/yaml-checks.ts";
import type { YamlFacts } from "./storm/yaml-facts.ts";
import { checkServers } from "./zookeeper/server-checks.ts";
import type { ServerFacts } from "./zookeeper/server-facts.ts";

export interface ClusterFacts {
  readonly name: string;
  readonly processes: readonly ProcessDetails[];
  readonly servers: readonly ServerFacts[];
  readonly yamls: readonly YamlFacts[];
  /** Null means that the services could not be queried. */
  readonly services: ServiceFacts | null;
  /** The facts for the health diagnosis that `status` also uses. Null if another machine runs that diagnosis. */
  readonly health: HealthFacts | null;
  /** The slots whose workers have ended recently. */
  readonly exits: readonly WorkerExits[];
  /** The connections that the cluster has refused recently. Default: none. */
  readonly refused?: readonly RefusedConnection[];
}

export interface ProcessDetails extends Pick<ProcessRow, "id" | "role" | "state" | "pid"> {
  /** The node's own name. */
  readonly host: string;
  /** The error at the end of the daemon's log, or null. */
  readonly lastError: string | null;
  readonly logFile: string;
  /** Set if the daemon still listens on an outdated address. */
  readonly staleListener?: StaleListener | undefined;
  /** The major version of Java on the daemon's machine. Absent if Java is missing or irrelevant. */
  readonly javaVersion?: number | undefined;
}

export interface WorkerExits {
  readonly topologyId: string;
  readonly slot: string;
  readonly count: number;
  /**
   * True if the crash loop is over: the time since the last exit far exceeds the time between exits. Default: false.
   */
  readonly isOver?: boolean;
  readonly lastError: string;
  readonly logFile: string;
}

/** The minimum number of exits to report. The supervisor recovers from a single exit by itself. */
const exitsMin = 3;

/** Returns the problems that every view shows, and those of the cluster's files and logs, with their symptoms. */
export function checkCluster(facts: ClusterFacts): Problem[] {
  const { name, servers, yamls, services, health, exits } = facts;
  const problems = health === null ? [] : applyRules(health);
  const all = [
    ...checkServers(servers.map((server) => ignoreIfStopped(server, facts))),
    ...checkYamls(yamls),
    ...checkProcesses(facts),
    ...problems.map((problem) => addDetails(problem, facts)),
    ...(services === null ? [] : checkServices(services, `--cluster ${name}`)),
    ...exits.filter(({ count }) => count >= exitsMin).map((each) => describeLoop(problems, each)),
    ...checkRefusedConnections(facts.refused ?? []),
  ];
  return ofCluster(all, name);
}

/** Discards a response from the port of a stopped server, because it must come from another program. */
function ignoreIfStopped(server: ServerFacts, { processes }: ClusterFacts): ServerFacts {
  const isStopped = processes.some(({ id, state }) => id === `zookeeper${server.ownId}` && state !== "running");
  return isStopped ? { ...server, answer: { state: "absent", counters: null } } : server;
}

/** Adds the automatic fix, if any, and the last logged error of a daemon that has exited. */
function addDetails(problem: Problem, { name: cluster, processes }: ClusterFacts): Problem {
  const process = String(problem.values.process);
  if (problem.code === "SL-DOCTOR-PAUSED") return { ...problem, safe: { kind: "resume", cluster, process } };
  if (["SL-DOCTOR-CLUSTER-STOPPED", "SL-DOCTOR-CLUSTER-IDLE", "SL-DOCTOR-NODE-STOPPED"].includes(problem.code))
    return { ...problem, safe: { kind: "start-all", cluster } };
  if (problem.code !== "SL-DOCTOR-STOPPED") return problem;
  const safe = { kind: "start", cluster, process } as const;
  const details = processes.find(({ id }) => id === process);
  if (!details?.lastError) return { ...problem, safe };
  const logged = { en: `; its log ends with: ${details.lastError}`, zh: `；日志以该错误结尾：${details.lastError}` };
  return { ...problem, values: { ...problem.values, error: logged }, where: details.logFile, safe };
}

/**
 * Describes a worker's crash loop. If V8 or the OS kills a worker, the reason is in its stderr file, not in its log.
 */
function describeLoop(
  problems: readonly Problem[],
  { topologyId, slot, count, isOver, lastError, logFile }: WorkerExits,
): Problem {
  const report = isOver === true ? warning : error;
  const own = selectProblems(problems, { topology: parseTopologyName(topologyId) });
  const findError = (code: Problem["code"]) => own.find((problem) => problem.code === code)?.values.error;
  // Prefer the reported startup error, because the last error in a Java worker's log is often only its side effect. If
  // a component has failed, use the log.
  const hasComponentFailed = own.some(({ subject }) => "component" in subject);
  const logged = (hasComponentFailed ? undefined : findError("SL-DOCTOR-WORKER-START")) ?? lastError;
  if (logged !== "") return report("SL-DOCTOR-WORKER-LOOP", { slot, count, error: logged }, logFile);
  const reason = findError("SL-DOCTOR-WORKER-MEMORY") ?? { en: "its log shows no error", zh: "日志中没有错误" };
  return report("SL-DOCTOR-WORKER-LOOP", { slot, count, error: reason }, `${logFile}.err`);
}

function checkProcesses({ name, processes, services }: ClusterFacts): Problem[] {
  const on = (args: string) => `storm-lab ${args} --cluster ${name}`;
  const found: Problem[] = [];
  for (const { id, role, state, pid, host, staleListener, javaVersion = 0 } of processes) {
    if (state !== "running") continue;
    if (staleListener !== undefined) {
      const { address, port } = staleListener;
      found.push(error("SL-DOCTOR-OLD-ADDRESS", { process: id, address }, `${address}:${port}`, on(`restart ${id}`)));
    } else if (role === "supervisor" && javaVersion >= javaMin && services?.memory.hostsWithoutJava?.includes(host)) {
      const values = { process: id, version: javaVersion };
      found.push(warning("SL-DOCTOR-STALE-JAVA", values, `process ${pid}`, on(`restart ${id}`)));
    }
  }
  return found;
}
