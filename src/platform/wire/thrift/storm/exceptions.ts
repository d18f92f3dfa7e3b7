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
      en: "A topology with this name already exists on nimbus (AlreadyAliveException).",
      zh: "nimbus 上已经有同名的 topology（AlreadyAliveException）。",
    },
    why: { en: "Topology names must be unique within a cluster.", zh: "同一个集群里的两个 topology 不能同名" },
    hint: {
      en: "Kill the running topology first, or submit under a different name.",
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
      en: "The topology does not exist on nimbus (NotAliveException).",
      zh: "nimbus 上没有这个 topology（NotAliveException）。",
    },
    why: {
      en: "The topology was killed or was never submitted to this cluster.",
      zh: "该 topology 已被终止，或从未提交到此集群",
    },
    hint: suggest({ en: "run `{0}` to list the topologies", zh: "运行 `{0}` 查看 topology 列表" }, "storm-lab list"),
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
      zh: "当前用户无权执行此操作（AuthorizationException）。",
    },
    why: { en: "This user does not have the required permission.", zh: "当前用户没有所需的权限" },
    hint: {
      en: "Log in as the topology owner or as a cluster administrator.",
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
      en: "Nimbus rejected a topology or its configuration (InvalidTopologyException).",
      zh: "nimbus 拒绝了 topology 或它的配置（InvalidTopologyException）。",
    },
    why: {
      en: "The topology or its configuration failed validation on nimbus.",
      zh: "topology 或其配置未通过 nimbus 的校验",
    },
    hint: {
      en: "Fix the reported problem and run the command again.",
      zh: "请修复所报告的问题，然后重新运行命令",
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
      en: "The key does not exist in the blob store (KeyNotFoundException).",
      zh: "blob store 里没有这个键（KeyNotFoundException）。",
    },
    why: { en: "The key does not exist in the blob store.", zh: "blob 存储中不存在该 key" },
    hint: suggest({ en: "run `{0}` to list the keys", zh: "运行 `{0}` 查看 key 列表" }, "storm-lab blobstore list"),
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
      zh: "集群的当前状态不允许此操作（IllegalStateException）。",
    },
    why: { en: "This is not possible in the cluster's current state.", zh: "集群的当前状态不允许此操作" },
    hint: { en: "Follow the instructions in the message first.", zh: "请先按错误信息中的说明操作" },
    exitCode: exitCodes.conflict,
  }),
);

export const KeyAlreadyExistsException = exception(
  "KeyAlreadyExistsException",
  message,
  defineError({
    code: "SL-STORM-KEY-ALREADY-EXISTS",
    meaning: {
      en: "The key already exists in the blob store (KeyAlreadyExistsException).",
      zh: "blob store 里已经有这个键（KeyAlreadyExistsException）。",
    },
    why: { en: "The key already exists in the blob store.", zh: "blob 存储中已存在该 key" },
    hint: { en: "Update the blob, delete it first, or use another key.", zh: "请更新或先删除该 blob，或改用其他 key" },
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
      en: "A DRPC call did not return a result (DRPCExecutionException).",
      zh: "DRPC 调用失败，没有得到结果（DRPCExecutionException）。",
    },
    why: {
      en: "The topology failed the call or did not respond in time.",
      zh: "topology 将此调用标记为失败，或未及时响应",
    },
    hint: suggest(
      {
        en: "run `{0}` to check that the function's topology is running, and `{1}` to see its errors",
        zh: "运行 `{0}` 检查该函数的 topology 是否在运行；运行 `{1}` 查看其抛出的错误",
      },
      "storm-lab list",
      "storm-lab logs --level error",
    ),
    exitCode: exitCodes.refused,
  }),
);
export type DRPCExecutionException = TypeOf<typeof DRPCExecutionException>;
