/** Waits until a cluster works. If it does not, the error says what was missing. */

import { defineError, exitCodes, pluralize, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, stretchTimeout, waitFor } from "../../src/runtime/index.ts";
import { getServiceAddress, serviceTitles } from "../../src/services/index.ts";
import { type ClusterLayout, getClientYamlPath } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { LaunchedDaemon } from "../machine/launch-daemon.ts";
import { fetchServerRole, type ServerRole } from "../zookeeper-ensemble/servers.ts";
import { fetchClusterSummary } from "./call-nimbus.ts";
import { createLocalFiles } from "./local-files.ts";
import { type Disks, findLostCode, lostCodeError, selectLostCode } from "./lost-code.ts";
import { findSilentServices, finishServiceStarts } from "./service-checks.ts";
import { findSilentDaemons } from "./silent-daemons.ts";
import { daemonExitedError } from "./start-errors.ts";

const timeoutMs = 30_000;
/** Java is slow to start, and Storm's supervisors are slow to register. */
const javaTimeoutMs = 120_000;
const pollMs = 50;
/** The interval between checks for lost code while no nimbus is the leader. */
const lostCodeEveryMs = 4000;
const leadingNimbus = { en: "a nimbus leader", zh: "一个成为 leader 的 nimbus" };

export interface VerifyOptions {
  /** The daemons that were just started. The wait fails if one of them exits. Default: none. */
  readonly started?: readonly LaunchedDaemon[];
  /** Throws when the user wants to stop. */
  readonly checkpoint?: () => void;
  /**
   * True means that the command has changed nothing, so every ZooKeeper server of the cluster must serve.
   * Default: a majority is enough.
   */
  readonly isUnchanged?: boolean;
}

/** Rejects with SL-DAEMON-ENDED, SL-DOCTOR-CODE-LOST and SL-UP-DEADLINE. */
export async function verifyCluster(
  runtime: Runtime,
  layout: ClusterLayout,
  { started = [], checkpoint = () => {}, isUnchanged = false }: VerifyOptions = {},
): Promise<void> {
  const ended: LaunchedDaemon[] = [];
  for (const one of started) void one.child.exited.then(() => ended.push(one));
  const waitMs = layout.software.length === 0 ? timeoutMs : javaTimeoutMs;
  const wait = { what: "the cluster", intervalMs: pollMs, timeoutMs: waitMs };
  let missing = null as Text | null;
  let searchedMs = runtime.clock.monotonicMs();
  await waitFor(runtime, wait, async () => {
    checkpoint();
    const [first] = ended;
    if (first !== undefined) {
      await refuseLostCode(runtime, layout);
      throw await daemonExitedError(runtime, first);
    }
    missing = await findUnmetCondition(runtime, layout, isUnchanged);
    // Check for Ctrl-C again, because the call above may have taken a long time.
    checkpoint();
    if (missing === null) return true;
    if (missing === leadingNimbus && runtime.clock.monotonicMs() - searchedMs >= lostCodeEveryMs) {
      await refuseLostCode(runtime, layout);
      searchedMs = runtime.clock.monotonicMs();
    }
    return false;
  });
  if (missing !== null) throw startTimeoutError(missing, layout, stretchTimeout(runtime.timers, waitMs), isUnchanged);
  if (!isUnchanged) await finishServiceStarts(runtime, layout.daemons);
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
  needsAllServers: boolean,
): Promise<Text | null> {
  const roles = await Promise.all(layout.zooKeepers.map((server) => fetchServerRole(runtime, server)));
  if (!isServing(roles))
    return {
      en: `a majority of the ZooKeeper servers (their states: ${roles.join(", ")})`,
      zh: `过半的 ZooKeeper 服务器（它们的状态：${roles.join(", ")}）`,
    };
  const idle = layout.ensemble.servers.find((_, index) => roles[index] === "stopped" || roles[index] === "looking");
  if (needsAllServers && idle !== undefined)
    return {
      en: `ZooKeeper server ${idle.id} at ${idle.host}:${idle.clientPort}`,
      zh: `${idle.host}:${idle.clientPort} 上的 ZooKeeper 服务器 ${idle.id}`,
    };
  const summary = await fetchClusterSummary(runtime, layout);
  const leader = summary?.nimbuses.find(({ isLeader }) => isLeader);
  if (summary === null || leader === undefined) return leadingNimbus;
  // A nimbus is reported as the leader before it has checked that it has all topologies' code, so check that here.
  const disks = findNimbusDisks(runtime, layout);
  if (disks !== null && (await selectLostCode(layout, disks, summary.topologies)).length > 0) return leadingNimbus;
  const expected = layout.daemons.filter(({ role }) => role === "supervisor").length;
  const { length } = summary.supervisors;
  if (length < expected)
    return {
      en: `${pluralize(expected, "supervisor")} at nimbus ${leader.host}:${leader.port}; it knows ${length}`,
      zh: `${expected} 个 supervisor 向 nimbus ${leader.host}:${leader.port} 注册；现在有 ${length} 个`,
    };
  const [drpc, ui] = await Promise.all([
    findSilentDaemons(runtime, layout, "drpc"),
    findSilentDaemons(runtime, layout, "ui"),
  ]);
  if (drpc.length > 0)
    return { en: `the DRPC server at ${drpc.join(", ")}`, zh: `${drpc.join(", ")} 上的 DRPC 服务器` };
  if (ui.length > 0) return { en: `the UI at ${ui.join(", ")}`, zh: `${ui.join(", ")} 上的 UI` };
  const [service] = await findSilentServices(runtime, layout.daemons);
  if (service !== undefined) {
    const address = getServiceAddress(service);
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
    en: "The processes of a cluster run, but the cluster was not ready within half a minute.",
    zh: "集群的进程都在运行，但过了半分钟集群仍未就绪。",
  },
  hint: {
    en: "Read the logs of its nodes; they say what each daemon waits for.",
    zh: "看各节点的日志，里面写着每个守护进程在等什么。",
  },
  exitCode: exitCodes.deadline,
  describe: (missing: Text, layout: ClusterLayout, waitMs: number, isUnchanged: boolean) => {
    const doctor = `storm-lab doctor --cluster ${layout.spec.name}`;
    return {
      what: {
        en: `after ${waitMs / 1000} s the cluster ${layout.spec.name} still waits for ${missing.en}`,
        zh: `${waitMs / 1000} 秒后集群 ${layout.spec.name} 还在等：${missing.zh}`,
      },
      why: {
        en: "its processes run, but cannot find each other, or refuse each other",
        zh: "进程都在运行，但互相找不到或不接受对方",
      },
      hint: isUnchanged
        ? suggest({ en: "{0}   finds the cause", zh: "{0}   查找原因" }, doctor)
        : suggest(
            {
              en: "{0}   keeps everything after a failure; then {1}   finds the cause",
              zh: "{0}   失败后保留现场；再用 {1}   查找原因",
            },
            "storm-lab up --retain",
            "storm-lab doctor",
          ),
    };
  },
});
