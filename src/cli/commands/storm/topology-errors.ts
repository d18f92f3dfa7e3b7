/**
 * `storm-lab get-errors NAME` prints each component's latest error, and errors that may have changed the results.
 */

import { quoteTypedArg } from "../../../platform/base/index.ts";
import { defineCommand } from "../../define-command.ts";
import { withNimbus } from "../shared/nimbus-call.ts";
import { loadNamedNodes } from "../shared/node-names.ts";
import { clientOptions } from "../shared/storm-conf.ts";

export const getErrorsCommand = defineCommand({
  name: "get-errors",
  examples: [
    ["get-errors word-count", { en: "show the latest error of each component", zh: "显示每个组件最近的错误" }],
    ["get-errors word-count --verbose", { en: "include full stack traces", zh: "包括完整的调用栈" }],
    ["get-errors word-count -o json", { en: "print in Storm's JSON format", zh: "输出 Storm 的 JSON" }],
    [
      "get-errors word-count --acknowledge",
      { en: "stop warning about results that you have checked", zh: "核对结果后不再显示警告" },
    ],
  ],
  summary: {
    en: "print the latest error of each component in a topology",
    zh: "打印 topology 每个组件最近的错误",
  },
  args: [{ name: "<name>", summary: { en: "topology name", zh: "topology 名称" }, completes: "topology" }],
  options: [
    {
      flags: "--acknowledge",
      summary: {
        en: "acknowledge errors that may have affected the results, so that they are no longer shown",
        zh: "确认可能影响结果的错误，之后不再显示",
      },
    },
    ...clientOptions,
  ],
  run: async (context, input) => {
    const { acknowledgeErrors, printErrors, printErrorsAsJson } = await import("./topology-errors-run.ts");
    const print = context.globals.output === "text" ? printErrors : printErrorsAsJson;
    const { cluster, config } = input.options;
    const clusterOption = Object.entries({ cluster, config })
      .flatMap(([key, value]) => (value ? `--${key} ${quoteTypedArg(value)}` : []))
      .join(" ");
    await withNimbus(context, input, "get-errors", async (calls, runtime, { conf }, opened) =>
      (input.options.acknowledge ? acknowledgeErrors : print)(
        context,
        { calls, runtime, conf },
        input.args.name,
        clusterOption,
        await loadNamedNodes(opened),
      ),
    );
  },
});
