/** The error codes of plots. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const plotErrorCodes: ErrorCodes = {
  "SL-PLOT-NOTHING": {
    meaning: "The ui daemon has no curves of this topology. It keeps them for an hour, in its memory.",
    hint: "Check the name with `storm-lab list`. A new topology needs some seconds until its workers report numbers.",
    zh: {
      meaning: "UI 守护进程没有这个 topology 的曲线。它只在内存里保留一小时。",
      hint: "用 storm-lab list 核对名字。新的 topology 要过几秒，worker 才会报告数字。",
    },
  },
};
