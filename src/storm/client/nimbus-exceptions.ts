/**
 * Localizes a nimbus exception, based on its type and the call's arguments. Nimbus sends only Storm's English text,
 * which remains in `error.value.msg`. Pure.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import {
  AlreadyAliveException,
  AuthorizationException,
  IllegalStateException,
  InvalidTopologyException,
  isApplicationError,
  KeyAlreadyExistsException,
  KeyNotFoundException,
  NotAliveException,
} from "../../platform/wire/thrift/index.ts";
import { parseTopologyName } from "../topology/topology-id.ts";

/** The arguments of nimbus methods that identify a topology or a blob. */
export interface NamingArguments {
  readonly name?: string;
  readonly id?: string;
  readonly key?: string;
}

/** Storm has no exception for an action that a topology's status rules out, only this text. */
const noTransition = /No transition for event: \w+, status: (REBALANCING|KILLED)/;

/** Errors other than nimbus exceptions are returned unchanged. */
export function translateException(error: unknown, method: string, args: NamingArguments = {}): unknown {
  const { key } = args;
  if (key !== undefined && KeyNotFoundException.is(error))
    return KeyNotFoundException.error(error.value, {
      what: { en: `blob "${key}" does not exist`, zh: `blob“${key}”不存在` },
    });
  if (key !== undefined && KeyAlreadyExistsException.is(error))
    return KeyAlreadyExistsException.error(error.value, {
      what: { en: `blob "${key}" already exists`, zh: `blob“${key}”已存在` },
    });
  // The `id` argument is a topology id, except in `getSupervisorPageInfo`, where it is a supervisor id.
  const topology = method === "getSupervisorPageInfo" ? undefined : (args.name ?? args.id);
  if (topology !== undefined && NotAliveException.is(error))
    return NotAliveException.error(error.value, {
      what: { en: error.message, zh: `topology“${topology}”未在运行` },
      ...(args.name !== undefined && describeIdAsName(args.name)),
    });
  const status = isApplicationError(error) ? noTransition.exec(error.serverMessage)?.[1] : undefined;
  if (topology !== undefined && status !== undefined) return topologyBusyError(topology, status === "KILLED");
  // These exceptions carry details in their English text, so the Chinese message quotes that text.
  const sentences = [
    [AlreadyAliveException, `已存在名为“${topology}”的 topology`],
    [InvalidTopologyException, `nimbus 拒绝了 topology“${topology}”的设置`],
    [AuthorizationException, "没有执行此操作的权限"],
    [IllegalStateException, "当前无法执行此操作"],
    [NotAliveException, "nimbus 未找到请求的对象"],
  ] as const;
  for (const [type, sentence] of sentences)
    if (type.is(error))
      return type.error(error.value, {
        what: { en: error.message, zh: `${sentence}（nimbus 返回：${error.message}）` },
      });
  return error;
}

/** `submit` prints a topology's id, which users then pass to commands that expect its name. */
function describeIdAsName(given: string) {
  const name = parseTopologyName(given);
  if (name === given) return null;
  return {
    why: {
      en: "this looks like a topology's id, but the command needs its name",
      zh: "这像是 topology 的 id，而该命令需要的是名称",
    },
    hint: { en: `use the name: ${name}`, zh: `请改用名称：${name}` },
  };
}

const topologyBusyError = defineError({
  code: "SL-TOPOLOGY-BUSY",
  meaning: {
    en: "The topology is being rebalanced or killed, and can't be changed meanwhile.",
    zh: "topology 正在 rebalance 或正在被终止，此时无法更改。",
  },
  hint: {
    en: "Wait until `storm-lab list` shows another status, then try again.",
    zh: "请等到 `storm-lab list` 显示的状态改变后再试。",
  },
  exitCode: exitCodes.refused,
  describe: (name: string, isKilled: boolean) =>
    isKilled
      ? {
          what: { en: `topology "${name}" is being killed`, zh: `topology“${name}”正在被终止` },
          hint: { en: "wait until it has been removed, then submit it again", zh: "请等它被移除后重新提交" },
        }
      : {
          what: { en: `topology "${name}" is being rebalanced`, zh: `topology“${name}”正在 rebalance` },
          hint: { en: "wait for the rebalance to finish, then try again", zh: "请等 rebalance 结束后再试" },
        },
});
