/** The one list of checks for a machine, whether it is this one or a host. This code is pure. */

import { formatKillCommand } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type JavaFacts, javaMin } from "../../src/software/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { checkResources, type HostInspection, type MachineFacts, type TakenPort } from "../index.ts";
import { error, warning } from "./finding.ts";
import { skewMaxMs } from "./storm/service-checks.ts";

/** Command lines are truncated to this length, which is enough to recognize a program. */
const commandMax = 60;
const megabyte = 1_000_000;
const nodeMajorMin = 26;
/** Source: Node's BUILDING.md, and the prebuilt binaries of zeromq.js. */
const glibcMin = [2, 28] as const;
const memoryMinMb = 700;
const openFilesMin = 4096;
/** A time before storm-lab's first release. A clock that is earlier than this was never set. */
const clockMinMs = Date.UTC(2025, 0, 1);

/** `needs` are those of a host's node. Default: those of a local cluster. */
export function checkMachine(facts: MachineFacts, needs?: HostInspection["needs"]): Problem[] {
  const { java, brokenMavenSettings = [], takenPorts = [], leftPidFiles = [], leftProcesses = [] } = facts;
  return [
    ...checkPrograms(facts),
    ...checkFolders(facts),
    ...checkResources(facts),
    ...checkMemory(facts, needs),
    ...checkLimits(facts),
    ...checkNameAndClock(facts),
    ...brokenMavenSettings.map(({ path, line, why }) =>
      warning("SL-DOCTOR-MAVEN-SETTINGS", { path, line, problem: why }, `${path}:${line}`),
    ),
    ...takenPorts.map(reportTakenPort),
    ...leftPidFiles.map(({ path, pid }) =>
      warning("SL-DOCTOR-PID-FILE", { pid }, path, "storm-lab doctor --fix", { kind: "remove-pid-file", path }),
    ),
    ...leftProcesses.map(({ pid, command, cluster }) =>
      warning("SL-DOCTOR-PROCESS-LEFT", { pid, cluster }, command.slice(0, commandMax), formatKillCommand(pid)),
    ),
    ...(java === undefined ? [] : checkJava({ ...facts, java })),
  ];
}

/** Checks the Node that runs on the machine. A host has none yet, and gets the executable's. */
function checkPrograms({ nodeVersion, ...facts }: MachineFacts): Problem[] {
  if (nodeVersion === undefined) return [];
  const isOld = Number(/^v(\d+)/.exec(nodeVersion)?.[1] ?? 0) < nodeMajorMin;
  return [
    ...(isOld ? [error("SL-DOCTOR-NODE", { version: nodeVersion }, "process.version")] : []),
    ...checkLibraries(facts),
  ];
}

/** Checks the libraries that Node needs on Linux. `fix` replaces the advice to use a newer system. */
export function checkLibraries({ kernel, glibc, missingLibrary }: Omit<MachineFacts, "home">, fix?: Text): Problem[] {
  const [major = 0, minor = 0] = (glibc ?? "").split(".").map(Number);
  const isOld = major < glibcMin[0] || (major === glibcMin[0] && minor < glibcMin[1]);
  const library = isOld ? `glibc ${glibcMin.join(".")}` : missingLibrary;
  if (kernel !== "Linux" || library === undefined) return [];
  return [error("SL-DOCTOR-LIBC", { library }, isOld ? "getconf GNU_LIBC_VERSION" : "/usr/lib", fix)];
}

/** Checks Java for Apache's own daemons. */
export function checkJava({ java, javaNeeded: needed = javaMin, javaMax = Infinity }: JavaFacts): Problem[] {
  if (java === "missing") return [error("SL-DOCTOR-JAVA", {}, "JAVA_HOME, PATH")];
  if (java === "unneeded") return [];
  if (java.version > javaMax) return [error("SL-DOCTOR-JAVA-NEW", { version: java.version, needed }, java.home)];
  if (java.version >= needed) return [];
  const storm = needed > javaMin ? "Apache Storm 3" : "Apache Storm";
  return [error("SL-DOCTOR-JAVA-OLD", { version: java.version, needed, storm }, java.home)];
}

/** Source for the permissions: StrictModes in sshd_config(5). */
function checkFolders({ home, homeProblem: problem, temp, writableSshPaths: paths }: MachineFacts): Problem[] {
  return [
    ...(problem == null ? [] : [error("SL-DOCTOR-HOST-HOME", { home, problem }, home)]),
    ...(temp?.problem == null ? [] : [error("SL-DOCTOR-TEMP", { path: temp.path, problem: temp.problem }, temp.path)]),
    ...(paths == null ? [] : [warning("SL-DOCTOR-HOST-SSH-MODES", { paths }, "~/.ssh")]),
  ];
}

function checkMemory({ availableBytes }: MachineFacts, needs?: HostInspection["needs"]): Problem[] {
  const available = Math.round((availableBytes ?? Infinity) / megabyte);
  if (available >= (needs?.fullMb ?? memoryMinMb)) return [];
  if (needs === undefined) return [warning("SL-DOCTOR-MEMORY", { available, needs: "" }, "/proc/meminfo")];
  const { idleMb, fullMb } = needs;
  const text = {
    en: `; this host's node needs ${idleMb} MB when idle, and ${fullMb} MB with a worker in every slot`,
    zh: `；该主机上的节点空闲时需要 ${idleMb} MB，所有 slot 都运行 worker 时需要 ${fullMb} MB`,
  };
  return [
    warning("SL-DOCTOR-MEMORY", { available, needs: text }, "/proc/meminfo", {
      en: "add memory to the machine, or reduce the number of slots in cluster.yaml",
      zh: "请为机器增加内存，或在 cluster.yaml 中减少 slot 数量",
    }),
  ];
}

function checkLimits({ openFilesMax: limit }: MachineFacts): Problem[] {
  return limit != null && limit < openFilesMin ? [warning("SL-DOCTOR-OPEN-FILES", { limit }, "ulimit -H -n")] : [];
}

function checkNameAndClock({ hostName, nowMs = clockMinMs, aheadMs }: MachineFacts): Problem[] {
  const found: Problem[] = [];
  if (hostName?.problem != null)
    found.push(warning("SL-DOCTOR-HOST-NAME", { name: hostName.name, problem: hostName.problem }, "/etc/hosts"));
  if (nowMs < clockMinMs) found.push(error("SL-DOCTOR-CLOCK", { time: new Date(nowMs).toISOString() }, "date"));
  const skewMs = Math.abs(aheadMs ?? 0);
  if (skewMs > skewMaxMs) found.push(warning("SL-DOCTOR-HOST-CLOCK", { seconds: Math.round(skewMs / 1000) }, "date"));
  return found;
}

function reportTakenPort({ host, port, use, holder, account, isAdminServer }: TakenPort): Problem {
  if (holder === null && account !== undefined) {
    const user = { en: `user "${account}"`, zh: `用户“${account}”` };
    return error("SL-DOCTOR-PORT", { host, port, use, holder: user }, `${host}:${port}`, "storm-lab up --ports free");
  }
  if (isAdminServer) return error("SL-DOCTOR-ADMIN-PORT", { host, port, use }, `${host}:${port}`);
  const by =
    holder === null
      ? { en: "another program", zh: "其他程序" }
      : `${holder.pid} (${holder.command.slice(0, commandMax)})`;
  return error("SL-DOCTOR-PORT", { host, port, use, holder: by }, `${host}:${port}`);
}
