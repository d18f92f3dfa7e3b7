/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const nimbusErrorCodes: ErrorCodes = {
  "SL-NIMBUS-NOT-READY": {
    meaning: "Nimbus has started, but still waits for ZooKeeper, which keeps all its data.",
    hint: "Check that a majority of the ZooKeeper servers runs, and read nimbus' log.",
    zh: {
      meaning: "nimbus 已经启动，但还在等 ZooKeeper；它的全部状态都保存在那里。",
      hint: "确认多数 ZooKeeper 服务器在运行，并查看 nimbus 的日志。",
    },
  },
  "SL-NIMBUS-SESSIONS": {
    meaning:
      "Nimbus has reached its limit of open uploads, downloads or listings: clients started them and did not finish them.",
    hint: "Finish them, or wait: nimbus drops each one that stays idle.",
    zh: {
      meaning: "未结束的上传、下载或列表会话数已达到 nimbus 的上限。",
      hint: "结束这些会话；空闲一段时间的会话也会自动关闭。",
    },
  },
  "SL-NIMBUS-LOST-AUTH": {
    meaning: "ZooKeeper refuses the credentials of nimbus, which then can neither read nor write anything.",
    hint: "Check storm.zookeeper.auth.scheme and storm.zookeeper.auth.payload.",
    zh: {
      meaning: "ZooKeeper 不接受 nimbus 的认证信息，nimbus 因此什么都不能读写。",
      hint: "检查 storm.zookeeper.auth.scheme 和 storm.zookeeper.auth.payload。",
    },
  },
  "SL-NIMBUS-BLOB-DAMAGED": {
    meaning: "A blob that was copied from another nimbus does not match its checksum.",
    hint: "Nothing needs to be done: it is copied again.",
    zh: { meaning: "从另一个 nimbus 复制来的 blob 与校验和不符。", hint: "不用处理：会重新复制。" },
  },
};
