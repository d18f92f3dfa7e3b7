/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const docsErrorCodes: ErrorCodes = {
  "SL-DOCS-PAGE": {
    meaning: "The documents have no page with the name that you gave.",
    hint: "`storm-lab docs` opens the front page, which has the contents and a search.",
    zh: { meaning: "文档里没有你给出的这一页。", hint: "storm-lab docs 会打开首页，那里有目录和搜索。" },
  },
};
