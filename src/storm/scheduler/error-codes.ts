/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const scheduleErrorCodes: ErrorCodes = {
  "SL-SCHEDULER": {
    meaning: "The key storm.scheduler names a scheduler that storm-lab does not have.",
    hint: "Leave the key out, or take one of the names in `storm-lab docs storm-yaml`.",
    zh: {
      meaning: "storm-lab 没有 storm.scheduler 指定的调度器。",
      hint: "去掉这个配置项，或使用 storm-lab docs storm-yaml 里的一个名字。",
    },
  },
};
