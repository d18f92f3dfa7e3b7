/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const submitErrorCodes: ErrorCodes = {
  "SL-TOPOLOGY-START": {
    meaning: "Apache Storm has taken the topology, but one of its processes could not start, or ended at once.",
    hint: "Correct the cause that the message names, and submit again with --replace. Storm restarts the worker until then.",
    zh: {
      meaning: "Apache Storm 已接受这个 topology，但它的某个进程无法启动，或刚启动就结束了。",
      hint: "先解决消息里指出的原因，再用 --replace 重新提交。在此之前 Storm 会不断重启 worker。",
    },
  },
  "SL-TOPOLOGY-NAME-TAKEN": {
    meaning: "A topology of this name runs on the cluster, or the name has characters that Storm does not allow.",
    hint: "Submit under another name with --name. If the old one is yours, --replace kills it.",
    zh: {
      meaning: "集群上已经有同名的 topology 在运行，或名字里有 Storm 不允许的字符。",
      hint: "用 --name 换个名字提交；如果旧的 topology 是你的，也可以用 --replace 终止它。",
    },
  },
};
