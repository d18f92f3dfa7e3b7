/** Builds the error that explains why no leader nimbus was found. */
import { defineError, exitCodes, getErrorMessage, isStormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface SeedFailure {
  /** The seed as `host:port`. */
  readonly seed: string;
  /**
   * The leader that this seed reported, if any: its registered `host:port`, and the address this client uses for it.
   */
  readonly leader: { readonly name: string; readonly address: string } | null;
  readonly error: unknown;
}

/** The equivalent of Storm's NimbusLeaderNotFoundException. */
export const leaderNotFoundError = defineError({
  code: "SL-NIMBUS-LEADER-NOT-FOUND",
  meaning: {
    en:
      "No leader nimbus was found through nimbus.seeds: no nimbus is running, none has been elected yet, or this " +
      "machine cannot reach the leader by its registered name.",
    zh: "无法通过 nimbus.seeds 找到可连接的 nimbus leader：没有 nimbus 在运行、尚未选出 leader，或本机无法连接 leader 注册的主机名。",
  },
  hint: {
    en:
      "Start the cluster, or specify its nimbus in nimbus.seeds and nimbus.thrift.port (with -c or --config FILE). On " +
      "the leader, set storm.local.hostname to a name that all nodes can resolve.",
    zh: "请启动集群，或通过 nimbus.seeds 和 nimbus.thrift.port 指定正确的地址（使用 -c 或 --config FILE）；并在 leader 上将 storm.local.hostname 设为所有节点都能解析的名称。",
  },
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (hosts: readonly string[], failures: readonly SeedFailure[]) => {
    const lost = findLostLeader(failures);
    const more =
      lost === null
        ? { en: "", zh: "" }
        : {
            en: `: the leader ${lost} is not responding, and no new leader has been elected yet`,
            zh: `：原 leader ${lost} 无响应，新的 leader 尚未选出`,
          };
    return {
      what: {
        en: `Could not find leader nimbus from seed hosts [${hosts.join(", ")}]${more.en}`,
        zh: `在 nimbus.seeds [${hosts.join(", ")}] 里找不到 nimbus leader${more.zh}`,
      },
      why: {
        en: failures.map((failure) => describeFailure(failure).en).join("; "),
        zh: failures.map((failure) => describeFailure(failure).zh).join("；"),
      },
      hint: buildHint(failures, lost),
      cause: failures[0]?.error,
    };
  },
});

/** Returns `host:port` of an unreachable seed that other seeds still report as the leader. */
function findLostLeader(failures: readonly SeedFailure[]): string | null {
  const reportedLeaders = new Set(failures.map(({ leader }) => leader?.address));
  return failures.find(({ seed, leader }) => leader === null && reportedLeaders.has(seed))?.seed ?? null;
}

function buildHint(failures: readonly SeedFailure[], lost: string | null): Text {
  if (lost !== null)
    return {
      en: "try again shortly; a new leader is elected after storm.zookeeper.session.timeout",
      zh: "请稍后重试；经过 storm.zookeeper.session.timeout 后会选出新的 leader",
    };
  if (failures.some(({ leader }) => leader !== null))
    return {
      en: "on that nimbus, set storm.local.hostname to a name that is reachable from this machine",
      zh: "请在该 nimbus 上将 storm.local.hostname 设为本机可以访问的名称",
    };
  if (failures.some(({ error }) => !isStormLabError(error, "SL-RPC-UNREACHABLE")))
    return suggest(
      { en: "run `{0}` to find out why there is no leader", zh: "运行 `{0}` 查找没有 leader 的原因" },
      "storm-lab doctor",
    );
  return suggest(
    {
      en: `run \`{0}\` to create a cluster or \`{1}\` to start a stopped one, or select another with --cluster NAME or \
--config FILE. For a manually installed cluster, check nimbus.seeds and run \`{2}\` on the nimbus machine`,
      zh: `运行 \`{0}\` 创建集群，或运行 \`{1}\` 启动已停止的集群；也可用 --cluster NAME 或 --config FILE 指定其他集群。如果是手动搭建的集群，请检查 nimbus.seeds，并在 \
nimbus 所在的机器上运行 \`{2}\``,
    },
    "storm-lab up",
    "storm-lab start",
    "storm-lab doctor",
  );
}

function describeFailure({ seed, leader, error }: SeedFailure): Text {
  const detail = describeError(error);
  if (leader !== null)
    return {
      en: `${seed} reports ${leader.name} as the leader, but this machine cannot reach it (${detail})`,
      zh: `${seed} 报告 leader 为 ${leader.name}，但本机无法连接该地址（${detail}）`,
    };
  if (isStormLabError(error, "SL-RPC-UNREACHABLE"))
    return { en: `no response from ${seed} (${detail})`, zh: `${seed} 无响应（${detail}）` };
  if (isStormLabError(error, "SL-RPC-DEADLINE"))
    return {
      en: `${seed} accepts calls but does not respond; it is hung, paused or overloaded`,
      zh: `${seed} 接受了调用但未响应：进程已卡住、被暂停或负载过高`,
    };
  return { en: `${seed} did not report a leader (${detail})`, zh: `${seed} 未返回 leader 信息（${detail}）` };
}

/** Returns the operating system's error code, if there is one. */
function describeError(error: unknown): string {
  const cause = error instanceof Error ? error.cause : undefined;
  return typeof cause === "object" && cause !== null && "code" in cause ? String(cause.code) : getErrorMessage(error);
}
