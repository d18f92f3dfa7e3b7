/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";

export const zkConfigValueError = defineError({
  code: "SL-ZK-CONFIG-VALUE",
  meaning: {
    en: "A key of zoo.cfg has a value of the wrong kind or outside its range.",
    zh: "zoo.cfg 里某个配置项的值类型不对，或超出范围。",
  },
  hint: {
    en: "Correct the value; the administrator's guide of Apache ZooKeeper lists them.",
    zh: "改正这个值；Apache ZooKeeper 的管理员指南里有说明。",
  },
  exitCode: exitCodes.preflight,
});
