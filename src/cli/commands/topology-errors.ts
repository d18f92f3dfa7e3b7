/**
 * `storm-lab get-errors NAME` prints the newest error of each component, and the data that the topology has lost:
 * readable on a terminal, and otherwise as Storm's JSON.
 */
import { escapeControls } from "../../platform/base/index.ts";
import { defineCommand } from "../define-command.ts";
import { withNimbus } from "./nimbus-call.ts";
import { clientOptions } from "./storm-conf.ts";
import { getCommandTranslator } from "./texts.ts";

export const getErrorsCommand = defineCommand({
  name: "get-errors",
  examples: [
    ["get-errors word-count", { en: "the newest error of each component", zh: "每个组件最近的一个" }],
    [
      "get-errors word-count -o json",
      { en: "as Storm's JSON, also on a terminal", zh: "在终端上也输出 Storm 的 JSON" },
    ],
  ],
  summary: {
    en: "print the newest error of each component of a topology; in a pipe, as Storm's JSON",
    zh: "打印 topology 每个组件最近的错误；输出到管道时是 Storm 的 JSON",
  },
  args: [{ name: "<name>", summary: { en: "the topology's name", zh: "topology 的名字" }, completes: "topology" }],
  options: clientOptions,
  run: async (context, input) => {
    const { globals, stdout } = context;
    const name = input.args.name;
    const isForPerson = stdout.interactive && globals.output === "text";
    const { NotAliveException } = await import("../../platform/wire/thrift/index.ts");
    const info = await withNimbus(context, input, "get-errors", (calls) =>
      calls.getTopologyInfoByNameWithOpts({ name, options: { num_err_choice: "ONE" } }).catch((error: unknown) => {
        if (isForPerson || !NotAliveException.is(error)) throw error;
        return null;
      }),
    );
    if (info === null) {
      // This is Storm's answer, and the command still succeeds.
      stdout.write(`${JSON.stringify({ Failure: `No topologies running with name ${name}` })}\n`);
    } else if (isForPerson) {
      const { formatComponentErrors, formatLosses } = await import("./component-errors.ts");
      const none = getCommandTranslator(context)("noComponentErrors", { name: escapeControls(name) });
      const { fetchComponentNames } = await import("../../storm/client/index.ts");
      const names = await withNimbus(context, input, "get-errors", (calls) => fetchComponentNames(calls, info.id));
      const byName = new Map([...info.errors].map(([id, own]) => [names.getName(id), own]));
      const losses = (info.losses ?? []).map((loss) => ({
        ...loss,
        component: loss.component && names.getName(loss.component),
      }));
      const errors = formatComponentErrors(context, byName, Date.now());
      stdout.write(`${errors}${formatLosses(context, losses)}` || `${none}\n`);
    } else {
      const errors = [...info.errors].flatMap(([id, [newest]]) => (newest === undefined ? [] : [[id, newest.error]]));
      const answer = { "Comp-Errors": Object.fromEntries(errors), "Topology Name": info.name, Losses: info.losses };
      stdout.write(`${JSON.stringify(answer)}\n`);
    }
  },
});
