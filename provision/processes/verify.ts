/** Waits until a cluster works. If it does not, the error says what was missing. */

import { defineError, exitCodes, pluralize, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, stretchTimeout, waitFor } from "../../src/runtime/index.ts";
import { formatEndpoint, serviceTitles } from "../../src/services/index.ts";
import { type ClusterLayout, type Daemon, getClientYamlPath } from "../cluster/layout.ts";
import { getServiceEndpoint } from "../cluster/service-daemons.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { fetchServerRole, type ServerRole } from "../zookeeper-ensemble/servers.ts";
import { fetchClusterSummary } from "./call-nimbus.ts";
import { checkDaemons, type WatchedDaemon } from "./daemon-watch.ts";
import { createLocalFiles } from "./local-files.ts";
import { type Disks, findLostCode, lostCodeError, selectLostCode } from "./lost-code.ts";
import { findSilentNimbuses } from "./own-nimbuses.ts";
import { findSilentServices, finishServiceStarts } from "./service-checks.ts";
import { findSilentDaemons } from "./silent-daemons.ts";

const timeoutMs = 30_000;
/** Java is slow to start, and Storm's supervisors are slow to register. */
const javaTimeoutMs = 120_000;
const pollMs = 50;
/** The interval between checks for lost code while no nimbus is the leader. */
const lostCodeEveryMs = 4000;
const leadingNimbus = { en: "a nimbus leader", zh: "nimbus 选出 leader" };

/** What a command has done to the daemons. */
export interface Expectation {
  /** The ids of the daemons that it has started. Each of them must join the cluster. Default: none. */
  readonly started?: readonly string[];
  /** The time since it began to start them, in ms. Default: 0. */
  readonly elapsedMs?: number;
  /** The ids of the daemons that it starts only later. Default: none. */
  readonly postponed?: readonly string[];
  /**
   * True means that the command has changed nothing, so every ZooKeeper server of the cluster must serve.
   * Default: a majority that includes the started servers is enough.
   */
  readonly isUnchanged?: boolean;
}

export interface VerifyOptions extends Expectation {
  /** The daemons to watch on this machine. The wait fails if one of them exits. Default: none. */
  readonly watched?: readonly WatchedDaemon[];
  /** Throws when the user wants to stop. */
  readonly checkpoint?: () => void;
  /** True if the caller rolls back after an error. Default: false. */
  readonly isUndone?: boolean;
}

/** Rejects with SL-DAEMON-ENDED, SL-PORT-BUSY, SL-UP-OTHER-CLUSTER, SL-DOCTOR-CODE-LOST and SL-UP-DEADLINE. */
export async function verifyCluster(
  context: ProvisionContext,
  layout: ClusterLayout,
  options: VerifyOptions = {},
): Promise<void> {
  const { runtime } = context;
  const { checkpoint = () => {}, isUnchanged = false, isUndone = false, elapsedMs = 0 } = options;
  let { watched = [] } = options;
  const wait = { what: "the cluster", intervalMs: pollMs, timeoutMs: getTimeoutMs(layout) };
  let missing = null as Text | null;
  let searchedMs = runtime.clock.monotonicMs();
  const startedMs = searchedMs - elapsedMs;
  await waitFor(runtime, wait, async () => {
    checkpoint();
    missing = await findUnmetCondition(runtime, layout, options, startedMs);
    // Check for Ctrl-C again, because the call above may have taken a long time.
    checkpoint();
    // This check comes last, so that no daemon has exited unnoticed when the wait ends.
    watched = await checkDaemons(context, watched, isUndone).catch(async (error: unknown) => {
      await refuseLostCode(runtime, layout);
      throw error;
    });
    const starting = watched.find(({ isStarting }) => isStarting);
    missing ??= starting === undefined ? null : describeListening(starting.daemon);
    if (missing === null) return true;
    if (missing === leadingNimbus && runtime.clock.monotonicMs() - searchedMs >= lostCodeEveryMs) {
      await refuseLostCode(runtime, layout);
      searchedMs = runtime.clock.monotonicMs();
    }
    return false;
  });
  if (missing !== null) throw startTimeoutError(runtime, missing, layout, isUndone);
  if (!isUnchanged) await finishServiceStarts(runtime, layout.daemons);
}

/** Returns how long a cluster may take to start. */
function getTimeoutMs({ software }: ClusterLayout): number {
  return software.length === 0 ? timeoutMs : javaTimeoutMs;
}

/** Repeats `check` until no daemon is starting. Throws SL-UP-DEADLINE for one that has not opened its port in time. */
export async function requireListening(
  runtime: Runtime,
  layout: ClusterLayout,
  intervalMs: number,
  check: () => Promise<readonly WatchedDaemon[]>,
): Promise<void> {
  let late = undefined as WatchedDaemon | undefined;
  await waitFor(runtime, { what: "the daemons' ports", intervalMs, timeoutMs: getTimeoutMs(layout) }, async () => {
    late = (await check()).find(({ isStarting }) => isStarting);
    return late === undefined;
  });
  if (late !== undefined) throw startTimeoutError(runtime, describeListening(late.daemon), layout, false);
}

function describeListening({ id, ports: [main] }: Daemon): Text {
  const address = `${main?.host}:${main?.port}`;
  return { en: `${id} to listen on ${address}`, zh: `${id} 开始监听 ${address}` };
}

/** Throws SL-DOCTOR-CODE-LOST. */
async function refuseLostCode(runtime: Runtime, layout: ClusterLayout): Promise<void> {
  const disks = findNimbusDisks(runtime, layout);
  const lost = disks === null ? [] : await findLostCode(runtime, layout, disks, getClientYamlPath(layout.folder));
  if (lost.length > 0) throw lostCodeError(layout.spec.name, lost);
}

/** Gives access to the nimbuses' files. Returns null if there is a nimbus on another machine. */
function findNimbusDisks(runtime: Runtime, { spec }: ClusterLayout): Disks | null {
  if (!getTraits(spec).sharesMachine && spec.nimbus.count > 1) return null;
  return { openFiles: () => Promise.resolve(createLocalFiles(runtime)) };
}

/** Describes the first readiness condition that is not met, or returns null. */
async function findUnmetCondition(
  runtime: Runtime,
  layout: ClusterLayout,
  { started = [], isUnchanged = false }: Expectation,
  startedMs: number,
): Promise<Text | null> {
  const roles = await Promise.all(layout.zooKeepers.map((server) => fetchServerRole(runtime, server)));
  if (!isServing(roles))
    return {
      en: `a majority of the ZooKeeper servers (current states: ${roles.join(", ")})`,
      zh: `过半的 ZooKeeper 服务器（当前状态：${roles.join(", ")}）`,
    };
  const idle = layout.ensemble.servers.find(
    ({ id }, index) =>
      (isUnchanged || started.includes(`zookeeper${id}`)) && (roles[index] === "stopped" || roles[index] === "looking"),
  );
  if (idle !== undefined)
    return {
      en: `ZooKeeper server ${idle.id} at ${idle.host}:${idle.clientPort}`,
      zh: `${idle.host}:${idle.clientPort} 上的 ZooKeeper 服务器 ${idle.id}`,
    };
  const summary = await fetchClusterSummary(runtime, layout);
  const silent = await findSilentNimbuses(runtime, layout);
  const leader = summary?.nimbuses.find(({ isLeader }) => isLeader);
  if (summary === null || leader === undefined) return leadingNimbus;
  // A nimbus is reported as the leader before it has checked that it has all topologies' code, so check that here.
  const disks = findNimbusDisks(runtime, layout);
  if (disks !== null && (await selectLostCode(layout, disks, summary.topologies)).length > 0) return leadingNimbus;
  const unconfirmed = silent.find(({ id }) => started.includes(id) || silent.length === layout.spec.nimbus.count);
  if (unconfirmed !== undefined) return { en: `${unconfirmed.id} to respond`, zh: `${unconfirmed.id} 作出应答` };
  const supervisors = layout.daemons.filter(({ role }) => role === "supervisor");
  const expected = supervisors.length;
  // A killed supervisor stays registered until its session expires, so a started one must have a short uptime.
  const uptimeSecsMax = (runtime.clock.monotonicMs() - startedMs) / 1000 + 1;
  const older = summary.supervisors.filter(({ uptime_secs }) => uptime_secs > uptimeSecsMax).length;
  const untouched = supervisors.filter(({ id }) => !started.includes(id)).length;
  const length = summary.supervisors.length - Math.max(0, older - untouched);
  if (length < expected)
    return {
      en: `${pluralize(expected, "supervisor")} to register with nimbus ${leader.host}:${leader.port} (${length} so far)`,
      zh: `${expected} 个 supervisor 向 nimbus ${leader.host}:${leader.port} 注册；现在有 ${length} 个`,
    };
  const [drpc, drpcHttp, ui] = await Promise.all([
    findSilentDaemons(runtime, layout, "drpc"),
    findSilentDaemons(runtime, layout, "drpcHttp"),
    findSilentDaemons(runtime, layout, "ui"),
  ]);
  if (drpc.length > 0)
    return {
      en: `the DRPC server at ${drpc.join(", ")} to complete a test call`,
      zh: `${drpc.join(", ")} 上的 DRPC 服务器完成一次测试调用`,
    };
  if (drpcHttp.length > 0)
    return { en: `DRPC over HTTP at ${drpcHttp.join(", ")}`, zh: `${drpcHttp.join(", ")} 上的 DRPC HTTP 接口` };
  if (ui.length > 0) return { en: `the UI at ${ui.join(", ")}`, zh: `${ui.join(", ")} 上的 UI` };
  const [service] = await findSilentServices(runtime, layout.daemons);
  if (service !== undefined) {
    const address = formatEndpoint(getServiceEndpoint(layout.spec, service));
    return { en: `${serviceTitles[service]} at ${address}`, zh: `${address} 上的 ${serviceTitles[service]}` };
  }
  const [prometheus] = await findSilentDaemons(runtime, layout, "prometheus");
  return prometheus === undefined ? null : { en: `Prometheus at ${prometheus}`, zh: `${prometheus} 上的 Prometheus` };
}

function isServing(roles: readonly ServerRole[]): boolean {
  const serving = roles.filter((role) => role !== "stopped" && role !== "looking");
  return serving.length > roles.length / 2 && serving.some((role) => role === "leader" || role === "standalone");
}

const startTimeoutError = defineError({
  code: "SL-UP-DEADLINE",
  meaning: {
    en: "No daemon exited, but the cluster did not become ready in time.",
    zh: "没有守护进程退出，但集群没有按时就绪。",
  },
  hint: {
    en: "Check the node logs, which show what each daemon is waiting for.",
    zh: "请查看各节点的日志，了解各守护进程在等待什么。",
  },
  exitCode: exitCodes.deadline,
  describe: ({ timers }: Runtime, missing: Text, layout: ClusterLayout, isUndone: boolean) => {
    const { name } = layout.spec;
    const seconds = stretchTimeout(timers, getTimeoutMs(layout)) / 1000;
    return {
      what: {
        en: `after ${seconds} s, cluster "${name}" is still waiting for ${missing.en}`,
        zh: `${seconds} 秒后，集群“${name}”仍在等待：${missing.zh}`,
      },
      why: { en: "the cause is unknown; no daemon has exited", zh: "原因不明；没有守护进程退出" },
      hint: isUndone
        ? suggest(
            {
              en: "run `{0}` to keep everything after a failure, then `{1}` to look for the cause",
              zh: "运行 `{0}` 可在失败后保留现场，再运行 `{1}` 查找原因",
            },
            "storm-lab up --retain",
            "storm-lab doctor",
          )
        : suggest(
            {
              en: "run `{0}` to look for the cause, or `{1}` to see the logs",
              zh: "运行 `{0}` 查找原因，或运行 `{1}` 查看日志",
            },
            `storm-lab doctor --cluster ${name}`,
            `storm-lab logs --cluster ${name}`,
          ),
    };
  },
});
