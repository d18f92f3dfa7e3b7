/** Explains why a DRPC call has no answer yet, and says only what the facts show. This code is pure. */
import {
  defineError,
  exitCodes,
  findNearest,
  quoteTypedArg,
  type StormLabError,
  suggest,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { DRPCStatus } from "../../platform/wire/thrift/index.ts";
import { isServed } from "./drpc-status.ts";

export interface ServingTopology {
  readonly name: string;
  /** Such as `ACTIVE`. */
  readonly status: string;
  readonly uptimeSecs: number;
  readonly functions: readonly string[];
}

export interface CallFacts {
  readonly functionName: string;
  /** The server's `host:port`. */
  readonly server: string;
  /** Null for Apache Storm's server, which reports nothing. */
  readonly status: DRPCStatus | null;
  /** The `host:port` of the invocations port if it does not respond to this machine, otherwise null. */
  readonly blockedPort: string | null;
  /** The topologies of the server's cluster, except killed ones. Null if its nimbus is unknown or did not respond. */
  readonly topologies: readonly ServingTopology[] | null;
}

export interface CallCause {
  readonly error: StormLabError;
  /** True if no answer can be expected until the user does something. */
  readonly isFinal: boolean;
}

/** For this long, a new topology may not be connected yet. */
const startSecs = 30;
/** Two edits cover a pair of swapped letters. */
const typoDistanceMax = 2;
const listedMax = 8;

export function explainUnansweredCall(facts: CallFacts): CallCause {
  const { functionName, status, blockedPort, topologies } = facts;
  const owners = (topologies ?? []).filter(({ functions }) => functions.includes(functionName));
  const owner = owners.find(isActive) ?? owners.find((each) => each.status !== "INACTIVE") ?? owners[0];
  if (status === null) return { error: explainOnApache(facts, owner), isFinal: false };
  const own = status.functions.find(({ name }) => name === functionName);
  // A spout that has just stopped still counts as serving, but it is not busy.
  const hasStopped =
    own !== undefined && own.queued > 0 && owner !== undefined && (own.taken === 0 || !isActive(owner));
  if (own !== undefined && isServed(own) && !hasStopped)
    return { error: explainServed(facts, own.queued), isFinal: false };
  if (owner?.status === "INACTIVE") return { error: inactiveError(functionName, owner.name), isFinal: true };
  if (owner?.status === "REBALANCING") return { error: notReadyError(functionName, owner), isFinal: false };
  const isStarting = owner !== undefined && owner.uptimeSecs < startSecs;
  const hasSpouts = status.functions.some(({ idle_ms }) => idle_ms !== undefined);
  if (blockedPort !== null && (owner !== undefined || (topologies === null && !hasSpouts)))
    return { error: blockedError(facts, notFetchedText(facts)), isFinal: !isStarting && !hasSpouts };
  if (owner !== undefined)
    return { error: isStarting ? notReadyError(functionName, owner) : notFetchingError(facts, owner), isFinal: false };
  // Without nimbus, a function that was served a moment ago may belong to a worker that is restarting.
  return { error: nobodyError(facts), isFinal: topologies !== null || own?.idle_ms === undefined };
}

function isActive({ status }: ServingTopology): boolean {
  return status === "ACTIVE";
}

function explainServed(facts: CallFacts, queued: number): StormLabError {
  const { functionName: name } = facts;
  const what =
    queued === 0
      ? {
          en: `a topology picked up the call to "${name}" but has not responded`,
          zh: `对“${name}”的调用已被 topology 接收，但尚未返回结果`,
        }
      : {
          en: `the topology that serves "${name}" is busy (calls in the queue: ${queued})`,
          zh: `提供“${name}”的 topology 正忙（排队的调用：${queued} 个）`,
        };
  if (facts.blockedPort !== null) return blockedError(facts, what);
  return unansweredError({
    what,
    why: {
      en: "the function may be slow, a bolt may have emitted no result, or a worker may have died",
      zh: "可能是函数太慢，可能是某个 bolt 没有发出结果，也可能是 worker 崩溃了",
    },
  });
}

function explainOnApache(facts: CallFacts, owner: ServingTopology | undefined): StormLabError {
  const { functionName: name, blockedPort, topologies } = facts;
  const what = { en: `no response to the call to "${name}"`, zh: `对“${name}”的调用尚未得到响应` };
  if (owner?.status === "INACTIVE") return inactiveError(name, owner.name);
  if (owner?.status === "REBALANCING") return notReadyError(name, owner);
  if (owner === undefined && topologies !== null)
    return noFunctionError({
      what: withSuggestion(facts, {
        en: `no topology in this cluster has a DRPCSpout for "${name}"`,
        zh: `集群中没有任何 topology 包含“${name}”的 DRPCSpout`,
      }),
      why: describeFunctions(facts),
    });
  if (blockedPort !== null) return blockedError(facts, what);
  return unansweredError({
    what,
    why: {
      en: "Apache Storm's DRPC server does not report whether a topology has picked up a call",
      zh: "Apache Storm 的 DRPC 服务器不会报告调用是否已被 topology 接收",
    },
  });
}

function nobodyError(facts: CallFacts): StormLabError {
  const { functionName: name, server } = facts;
  return noFunctionError({
    what: withSuggestion(facts, {
      en: `no topology provides function "${name}" on ${server}`,
      zh: `${server} 上没有 topology 提供函数“${name}”`,
    }),
    why: describeFunctions(facts),
  });
}

function listOtherFunctions({ functionName, status, topologies }: CallFacts): string[] {
  const served = (status?.functions ?? []).filter(isServed).map(({ name }) => name);
  const names = new Set([...served, ...(topologies ?? []).flatMap(({ functions }) => functions)]);
  return [...names].filter((name) => name !== functionName).sort();
}

function withSuggestion(facts: CallFacts, { en, zh }: Text): Text {
  const near = findNearest(facts.functionName, listOtherFunctions(facts), typoDistanceMax);
  return near === null
    ? { en, zh }
    : { en: `${en} (did you mean "${near}"?)`, zh: `${zh}（你是不是想调用“${near}”？）` };
}

function describeFunctions(facts: CallFacts): Text {
  const names = listOtherFunctions(facts);
  const list = [...names.slice(0, listedMax), ...(names.length > listedMax ? ["…"] : [])].join(", ");
  return names.length === 0
    ? { en: "no other functions were found either", zh: "也没有找到其他函数" }
    : { en: `the available functions are: ${list}`, zh: `可用的函数：${list}` };
}

function inactiveError(name: string, topology: string): StormLabError {
  return noFunctionError({
    what: {
      en: `topology "${topology}", which provides "${name}", is deactivated`,
      zh: `提供“${name}”的 topology“${topology}”已被停用`,
    },
    why: { en: "an inactive topology does not accept calls", zh: "已停用的 topology 不会接收调用" },
    hint: suggest(
      { en: "activate it with `{0}`", zh: "运行 `{0}` 激活该 topology" },
      `storm-lab activate ${quoteTypedArg(topology)}`,
    ),
  });
}

function notFetchedText({ functionName: name }: CallFacts): Text {
  return { en: `no topology is picking up calls to "${name}"`, zh: `没有 topology 接收对“${name}”的调用` };
}

function notReadyError(name: string, { name: topology, status }: ServingTopology): StormLabError {
  const state =
    status === "REBALANCING"
      ? { en: "is being rebalanced", zh: "正在 rebalance" }
      : { en: "is still starting", zh: "还在启动" };
  return unansweredError({
    what: {
      en: `topology "${topology}", which provides "${name}", ${state.en}`,
      zh: `提供“${name}”的 topology“${topology}”${state.zh}`,
    },
    why: {
      en: "the server holds the call until a worker fetches it",
      zh: "服务器会保留该调用，直到有 worker 获取",
    },
  });
}

function notFetchingError({ functionName: name, server }: CallFacts, { name: topology }: ServingTopology) {
  return unansweredError({
    what: {
      en: `topology "${topology}" provides "${name}" but is not fetching calls from ${server}`,
      zh: `topology“${topology}”提供“${name}”，但未从 ${server} 获取调用`,
    },
    why: {
      en: "its workers may be busy or restarting, may not be configured with this server, or may be unable to reach its invocations port",
      zh: "worker 可能正忙或正在重启，可能未配置该服务器，也可能无法连接其 invocations 端口",
    },
  });
}

function blockedError({ blockedPort }: CallFacts, { en, zh }: Text): StormLabError {
  return invocationsPortError({
    what: {
      en: `${en}, and the invocations port ${blockedPort} cannot be reached from this machine`,
      zh: `${zh}，且本机无法连接 invocations 端口 ${blockedPort}`,
    },
    why: {
      en: "topologies need that port to fetch calls and return results, and a firewall may be blocking it for them as well",
      zh: "topology 需要通过该端口获取调用和返回结果，其连接也可能被防火墙拦截",
    },
  });
}

const noFunctionError = defineError({
  code: "SL-DRPC-NO-FUNCTION",
  meaning: {
    en: "No active topology provides the DRPC function that was called.",
    zh: "没有正在运行的 topology 提供被调用的 DRPC 函数。",
  },
  hint: {
    en: "Check the function name, or submit its topology. To wait for a topology, call with --timeout SECONDS.",
    zh: "请检查函数名，或提交对应的 topology。如需等待 topology 就绪，请在调用时加上 --timeout 秒数。",
  },
  exitCode: exitCodes.deadline,
});

const unansweredError = defineError({
  code: "SL-DRPC-UNANSWERED",
  meaning: {
    en: "The DRPC server accepted a call, but no topology responded in time.",
    zh: "DRPC 服务器已接受调用，但没有 topology 按时响应。",
  },
  hint: suggest(
    {
      en: "run `{0}` to check the topology; if it is just slow, increase --timeout",
      zh: "运行 `{0}` 检查 topology；如果只是处理较慢，请调大 --timeout",
    },
    "storm-lab status",
  ),
  exitCode: exitCodes.deadline,
});

const invocationsPortError = defineError({
  code: "SL-DRPC-INVOCATIONS-PORT",
  meaning: {
    en: "A DRPC call got no response, and the port that topologies use on that server is unreachable.",
    zh: "DRPC 调用未得到响应，且无法连接该服务器供 topology 使用的端口。",
  },
  hint: {
    en: "On the DRPC server, open drpc.invocations.port in the firewall for every machine that runs a worker.",
    zh: "在 DRPC 服务器的防火墙里，向所有运行 worker 的机器开放 drpc.invocations.port。",
  },
  exitCode: exitCodes.noCluster,
});

export const silentServerError = defineError({
  code: "SL-DRPC-SILENT",
  meaning: { en: "A DRPC server is not responding.", zh: "DRPC 服务器没有响应。" },
  hint: suggest(
    {
      en: "check the server address, and run `{0}` to check the server",
      zh: "请检查服务器地址，并运行 `{0}` 检查该服务器",
    },
    "storm-lab status",
  ),
  exitCode: exitCodes.noCluster,
  describe: (server: string) => ({
    what: { en: `the DRPC server at ${server} is not responding`, zh: `${server} 上的 DRPC 服务器没有响应` },
    why: {
      en: "it may be paused, overloaded or disconnected, or another program may be using the port",
      zh: "服务器可能已暂停、过载或断网，也可能是其他程序占用了该端口",
    },
  }),
});

export const wrongPortError = defineError({
  code: "SL-DRPC-WRONG-PORT",
  meaning: {
    en: "A DRPC call was sent to a port other than drpc.port.",
    zh: "DRPC 调用被发到了 drpc.port 以外的端口。",
  },
  hint: { en: "Use the server's drpc.port, which is 3772 by default.", zh: "请使用服务器的 drpc.port，默认是 3772。" },
  exitCode: exitCodes.usage,
  describe: (server: string, kind: "http" | "thrift") =>
    kind === "http"
      ? {
          what: { en: `${server} is an HTTP port`, zh: `${server} 是 HTTP 端口` },
          why: {
            en: "DRPC clients use Thrift; drpc.http.port (3774 by default) is for HTTP clients such as curl",
            zh: "DRPC 客户端使用 Thrift；drpc.http.port（默认 3774）是给 curl 等 HTTP 客户端用的",
          },
        }
      : {
          what: {
            en: `the Thrift service at ${server} does not accept DRPC calls`,
            zh: `${server} 上的 Thrift 服务不接受 DRPC 调用`,
          },
          why: {
            en: "it is a different service, such as nimbus or the invocations port that topologies use (3773 by default)",
            zh: "该端口属于其他服务，例如 nimbus，或供 topology 使用的 invocations 端口（默认 3773）",
          },
        },
});
