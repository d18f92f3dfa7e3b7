/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const uiErrorCodes: ErrorCodes = {
  "SL-UI-BUSY": {
    meaning: "The UI has too many DRPC calls waiting, and refuses another.",
    hint: "Call the DRPC server itself: `storm-lab drpc call FUNCTION ARGUMENT`, or port 3772.",
    zh: {
      meaning: "UI 正在进行的函数调用太多，不再接受新的。",
      hint: "直接调用 DRPC 服务器：storm-lab drpc call FUNCTION ARGUMENT，或 3772 端口。",
    },
  },
};
