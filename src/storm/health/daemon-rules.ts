/** Finds the problems of a cluster's daemons. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import { type DaemonFacts, type HealthFacts, hasLeader, isHalted, isServingClients } from "./facts.ts";
import { advise, createProblem, type NextStep, type Problem } from "./problem.ts";
import type { Subject } from "./report.ts";

export function findDaemonProblems(facts: HealthFacts): Problem[] {
  const { daemons } = facts;
  const halted = daemons.filter(isHalted).map((daemon) => reportHalted(daemon, facts));
  // If another cluster's nimbus has responded, the other responses may be that cluster's too, so skip their checks.
  if (facts.otherNimbus !== null) return halted;
  return [
    ...checkQuorum(facts),
    ...facts.lostCode.map(({ id, name }) =>
      createProblem("error", "SL-DOCTOR-CODE-LOST", { role: "nimbus" }, { topology: name, id }, "doctor --fix"),
    ),
    ...checkLeader(facts),
    ...halted,
    ...daemons.filter((each) => !isHalted(each)).flatMap((each) => checkResponse(each, facts)),
    ...checkSlots(facts),
  ];
}

/** The one rule for an ensemble in which no server serves clients. `running` counts those that may be running. */
export function reportLostQuorum(running: number, servers: number, start?: NextStep | string): Problem {
  const values = { running, servers, needed: Math.floor(servers / 2) + 1 };
  return running < values.needed
    ? createProblem("error", "SL-DOCTOR-ZK-MAJORITY", { role: "zookeeper" }, values, start)
    : createProblem("error", "SL-DOCTOR-ZK-APART", { role: "zookeeper" }, values);
}

/** Advises running the doctor on the machine whose files and logs have the answer. */
export function suggestDoctorOn(host: string): Text {
  return {
    en: `run \`storm-lab doctor\` on ${host}, where it can read the daemon's files and log`,
    zh: `请在 ${host} 上运行 \`storm-lab doctor\`，以检查该守护进程的文件和日志`,
  };
}

/** Advises on a daemon of a hand-built cluster that does not respond. */
export function suggestStartOn(host: string): Text {
  return {
    en: `if it is not running on ${host}, start it; \`storm-lab doctor\` on that machine checks its files and log`,
    zh: `如果它未在 ${host} 上运行，请将其启动；在该机器上运行 \`storm-lab doctor\` 可检查其文件和日志`,
  };
}

function toSubject({ role, id, node }: DaemonFacts): Subject {
  return { role, daemon: id, node };
}

function reportHalted(daemon: DaemonFacts, { daemons }: HealthFacts): Problem {
  const { id: process, node } = daemon;
  const othersOnNode = daemons.filter(
    (each) => each.isManaged && each.node === node && each.process !== "stopped",
  ).length;
  return daemon.process === "paused"
    ? createProblem("error", "SL-DOCTOR-PAUSED", toSubject(daemon), { process }, `resume ${process}`)
    : createProblem(
        "error",
        "SL-DOCTOR-STOPPED",
        toSubject(daemon),
        { process, node, error: "", othersOnNode },
        `start ${process}`,
      );
}

/**
 * From outside the cluster, a missing response does not prove that a daemon is down. A running process may be busy or
 * behind a firewall, and if no daemon responds, the observer's own network may be down.
 */
function isDown(daemon: DaemonFacts, { isInside, daemons }: HealthFacts): boolean {
  if (isHalted(daemon)) return true;
  if (daemon.responds !== false || daemon.connectFailure === "unreachable") return false;
  return isInside || (daemon.process !== "running" && daemons.some(({ responds }) => responds === true));
}

function checkResponse(daemon: DaemonFacts, facts: HealthFacts): Problem[] {
  const { id, role, node, process, responds, mode, isManaged } = daemon;
  const subject = toSubject(daemon);
  const values = { process: id, node, port: daemon.address?.port ?? 0 };
  const logs = isManaged ? `logs ${id}` : undefined;
  if (role === "zookeeper" && mode === "looking")
    return [
      createProblem(
        "error",
        "SL-DOCTOR-ZK-DOWN",
        subject,
        { server: isManaged ? id : node },
        logs ?? advise(suggestDoctorOn(node)),
      ),
    ];
  // The doctor reports why its connection did not get there.
  if (daemon.connectFailure === "unreachable") return [];
  if (process === "lost" && responds !== true) return [createProblem("unknown", "SL-DOCTOR-SILENT", subject, values)];
  if (responds !== false) return [];
  const { title, externalAddress: address } = daemon;
  if (address !== undefined) return [createProblem("error", "SL-DOCTOR-OWN-SERVER", subject, { title, address })];
  if (role === "supervisor" && process === "running")
    return [createProblem("error", "SL-DOCTOR-SUPERVISOR", subject, values, logs)];
  // Suggest `doctor`, because only a CLI command can inspect processes on another host.
  const ofManaged = process === "unknown" ? "doctor" : logs;
  const next = isManaged ? ofManaged : advise(suggestStartOn(node));
  const severity = daemon.connectFailure === "refused" || isDown(daemon, facts) ? "error" : "unknown";
  return [createProblem(severity, "SL-DOCTOR-SILENT", subject, values, next)];
}

function checkQuorum(facts: HealthFacts): Problem[] {
  const servers = facts.daemons.filter(({ role }) => role === "zookeeper");
  if (servers.length === 0 || servers.some(isServingClients)) return [];
  // Apache's nimbus reads its summary from ZooKeeper, so the servers run, and only this machine cannot reach them.
  if (facts.summary !== null && !facts.daemons.some(({ isManaged }) => isManaged)) return [];
  const down = servers.filter((server) => isDown(server, facts));
  const running = servers.length - down.length;
  // Servers that run without responding may have a leader that the observer cannot see.
  if (2 * running > servers.length && !servers.some(({ responds }) => responds)) return [];
  const start = down.some(({ process }) => process === "stopped") ? "start zookeeper" : undefined;
  return [reportLostQuorum(running, servers.length, start)];
}

/** Reports that no nimbus is the leader. Unresponsive nimbuses are reported separately, and not here. */
function checkLeader({ daemons, summary }: HealthFacts): Problem[] {
  const nimbuses = daemons.filter(({ role }) => role === "nimbus");
  if (hasLeader(summary) || !nimbuses.some(({ mode }) => mode === "looking")) return [];
  const seeds = nimbuses.map(({ host }) => host).join(", ");
  const next = nimbuses.some(({ isManaged }) => isManaged) ? "logs nimbus" : undefined;
  return [createProblem("error", "SL-DOCTOR-NIMBUS-LEADER", { role: "nimbus" }, { seeds }, next)];
}

function checkSlots({ summary, daemons }: HealthFacts): Problem[] {
  return (summary?.supervisors ?? []).flatMap(({ host, problem: en, problem_zh: zh }) => {
    if (en === undefined) return [];
    const daemon = daemons.find((each) => each.role === "supervisor" && each.host === host);
    const subject = daemon === undefined ? { role: "supervisor" } : toSubject(daemon);
    return [createProblem("error", "SL-DOCTOR-NO-SLOTS", subject, { host, problem: { en, zh: zh ?? en } })];
  });
}
