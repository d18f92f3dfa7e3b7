/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";

export const zkConfigValueError = defineError({
  code: "SL-ZK-CONFIG-VALUE",
  meaning: {
    en: "A key in zoo.cfg has a value of the wrong type or out of range.",
    zh: "zoo.cfg 里某个配置项的值类型不对，或超出范围。",
  },
  hint: {
    en: "Correct the value. The Apache ZooKeeper Administrator's Guide lists the valid values.",
    zh: "请更正该值；有效取值见 Apache ZooKeeper 管理员指南。",
  },
  exitCode: exitCodes.preflight,
});
