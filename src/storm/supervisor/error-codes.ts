/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const supervisorErrorCodes: ErrorCodes = {
  "SL-BLOB-DAMAGED": {
    meaning: "A downloaded file of a topology differs from the one on nimbus.",
    hint: "The supervisor downloads it again by itself.",
    zh: { meaning: "topology 的某个文件传过来后与 nimbus 上的不一样。", hint: "会自动重新下载。" },
  },
  "SL-SUPERVISOR-ID": {
    meaning: "Two supervisors have one id: a local folder was copied, or is shared.",
    hint: "Give one of them a new, empty folder: set storm.local.dir in its storm.yaml.",
    zh: {
      meaning: "两个 supervisor 的 id 相同：本地文件夹被复制过，或被共用。",
      hint: "让其中一个使用新的空文件夹：在它的 storm.yaml 里设置 storm.local.dir。",
    },
  },
};
