/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const resultsErrorCodes: ErrorCodes = {
  "SL-RESULTS-TOO-LARGE": {
    meaning: "storm-lab results --all lists at most 5 million entries, since each worker must copy its own for that.",
    hint: "Leave out --all to see the largest entries. Keep a state of this size in a database, and query it there.",
    zh: {
      meaning: "storm-lab results --all 最多列出 500 万项，因为每个 worker 都要为此复制自己的条目。",
      hint: "去掉 --all 可以查看最大的条目。这么大的状态请放进数据库，在那里查询。",
    },
  },
};
