/** The exceptions that Storm's services declare. Each carries a message; DRPC's also carries the type of failure. */
import { defineError, exitCodes, suggest } from "../../../base/index.ts";
import { exception } from "../exception.ts";
import { optional, required } from "../struct.ts";
import { enumeration, string, type TypeOf } from "../types.ts";

const message = { msg: required(1, string) };

export const AlreadyAliveException = exception(
  "AlreadyAliveException",
  message,
  defineError({
    code: "SL-STORM-ALREADY-ALIVE",
    meaning: {
      en: "Nimbus has a topology of this name already (AlreadyAliveException).",
      zh: "nimbus 上已经有同名的 topology（AlreadyAliveException）。",
    },
    why: { en: "Two topologies of one cluster cannot have the same name.", zh: "同一个集群里的两个 topology 不能同名" },
    hint: {
      en: "Kill the running topology first, or submit with another name.",
      zh: "先终止正在运行的 topology，或换一个名字提交",
    },
    exitCode: exitCodes.conflict,
  }),
);

export const NotAliveException = exception(
  "NotAliveException",
  message,
  defineError({
    code: "SL-STORM-NOT-ALIVE",
    meaning: {
      en: "Nimbus has no such topology (NotAliveException).",
      zh: "nimbus 上没有这个 topology（NotAliveException）。",
    },
    why: { en: "It was killed, or never submitted to this cluster.", zh: "它已被终止，或者从未提交到这个集群" },
    hint: suggest(
      { en: "{0}   shows the names of the topologies", zh: "{0}   列出 topology 的名字" },
      "storm-lab list",
    ),
    exitCode: exitCodes.refused,
  }),
);

export const AuthorizationException = exception(
  "AuthorizationException",
  message,
  defineError({
    code: "SL-STORM-AUTHORIZATION",
    meaning: {
      en: "This user is not authorized for the operation (AuthorizationException).",
      zh: "集群不允许这个用户这样做（AuthorizationException）。",
    },
    why: { en: "This user does not have the permission.", zh: "这个用户没有权限" },
    hint: {
      en: "Log in as the owner of the topology, or as an administrator of the cluster.",
      zh: "以 topology 的所有者或集群管理员的身份登录",
    },
    exitCode: exitCodes.access,
  }),
);

export const InvalidTopologyException = exception(
  "InvalidTopologyException",
  message,
  defineError({
    code: "SL-STORM-INVALID-TOPOLOGY",
    meaning: {
      en: "Nimbus refused a topology or its configuration (InvalidTopologyException).",
      zh: "nimbus 拒绝了 topology 或它的配置（InvalidTopologyException）。",
    },
    why: {
      en: "Nimbus checks each topology and its configuration, and found a mistake.",
      zh: "nimbus 会检查每个 topology 和它的配置，这次发现了错误",
    },
    hint: {
      en: "Fix the reported problem, and run the command again.",
      zh: "改正消息里指出的问题，再运行一次命令",
    },
    exitCode: exitCodes.refused,
  }),
);

export const KeyNotFoundException = exception(
  "KeyNotFoundException",
  message,
  defineError({
    code: "SL-STORM-KEY-NOT-FOUND",
    meaning: {
      en: "The blob store has no such key (KeyNotFoundException).",
      zh: "blob store 里没有这个键（KeyNotFoundException）。",
    },
    why: { en: "The blob store has no such key.", zh: "blob 存储里没有这个 key" },
    hint: suggest({ en: "{0}   shows the keys", zh: "{0}   列出所有 key" }, "storm-lab blobstore list"),
    exitCode: exitCodes.refused,
  }),
);

export const IllegalStateException = exception(
  "IllegalStateException",
  message,
  defineError({
    code: "SL-STORM-ILLEGAL-STATE",
    meaning: {
      en: "The operation is not possible in the cluster's current state (IllegalStateException).",
      zh: "集群目前的状态不允许这样做（IllegalStateException）。",
    },
    why: { en: "This is not possible in the cluster's current state.", zh: "集群当前的状态不允许这样做" },
    hint: { en: "First do what the message says.", zh: "先按消息里说的做" },
    exitCode: exitCodes.conflict,
  }),
);

export const KeyAlreadyExistsException = exception(
  "KeyAlreadyExistsException",
  message,
  defineError({
    code: "SL-STORM-KEY-ALREADY-EXISTS",
    meaning: {
      en: "The blob store already has this key (KeyAlreadyExistsException).",
      zh: "blob store 里已经有这个键（KeyAlreadyExistsException）。",
    },
    why: { en: "The blob store already has this key.", zh: "blob 存储里已经有这个 key" },
    hint: { en: "Update the blob, delete it first, or use another key.", zh: "更新这个 blob，先删除它，或换一个 key" },
    exitCode: exitCodes.conflict,
  }),
);

export const DRPCExceptionType = enumeration({
  INTERNAL_ERROR: 0,
  SERVER_SHUTDOWN: 1,
  SERVER_TIMEOUT: 2,
  FAILED_REQUEST: 3,
});
export type DRPCExceptionType = TypeOf<typeof DRPCExceptionType>;

export const DRPCExecutionException = exception(
  "DRPCExecutionException",
  { ...message, type: optional(2, DRPCExceptionType) },
  defineError({
    code: "SL-STORM-DRPC-EXECUTION",
    meaning: {
      en: "A DRPC call ended without a result (DRPCExecutionException).",
      zh: "DRPC 调用失败，没有得到结果（DRPCExecutionException）。",
    },
    why: {
      en: "The topology failed the call, or did not answer in time.",
      zh: "topology 让这次调用失败了，或者没有及时回答",
    },
    hint: suggest(
      {
        en: "{0}   shows whether the function's topology runs; {1}   shows what it threw",
        zh: "{0}   显示这个函数的 topology 是否在运行；{1}   显示它抛出了什么",
      },
      "storm-lab list",
      "storm-lab logs --level error",
    ),
    exitCode: exitCodes.refused,
  }),
);
export type DRPCExecutionException = TypeOf<typeof DRPCExecutionException>;
