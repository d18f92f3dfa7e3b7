/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const submitErrorCodes: ErrorCodes = {
  "SL-TOPOLOGY-NAME-TAKEN": {
    meaning: "A topology of this name runs on the cluster, or the name has characters that Storm does not allow.",
    hint: "Submit under another name with --name. If the old one is yours, --replace kills it.",
    zh: {
      meaning: "集群上已经有同名的 topology 在运行，或名字里有 Storm 不允许的字符。",
      hint: "用 --name 换个名字提交；如果旧的 topology 是你的，也可以用 --replace 终止它。",
    },
  },
};
