/** `storm-lab kill NAME…` kills topologies, with Storm's options. */

import { exitCodes, isStormLabError, translateErrorMessage } from "../../../platform/base/index.ts";
import { defineCommand } from "../../define-command.ts";
import { checkNames, withNimbus } from "../shared/nimbus-call.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";
import { printText } from "../shared/texts.ts";

export const killCommand = defineCommand({
  name: "kill",
  examples: [
    ["kill word-count", { en: "kill once the pending tuples have had their time", zh: "等在途的 tuple 处理完后终止" }],
    ["kill word-count -w 0", { en: "kill as soon as possible", zh: "尽快终止" }],
  ],
  summary: {
    en: "kill topologies: stop the spouts, wait for pending tuples, then stop the workers",
    zh: "终止 topology：先停止 spout，等待在途的 tuple 处理完，再停止 worker",
  },
  description: {
    en: `A topology with states or stored positions is always drained, so a later submit continues exactly there. \
Without --wait-time-secs, any other gets its message timeout.`,
    zh: "带有状态或读取位置的 topology 总会先被排空，因此再次提交时能准确地从该处继续。没有 --wait-time-secs 时，其他 topology 的等待时间为其消息超时。",
  },
  args: [{ name: "<names...>", summary: { en: "topology names", zh: "topology 名称" }, completes: "topology" }],
  options: [
    ...clientOptions,
    {
      flags: "-w, --wait-time-secs <seconds>",
      type: integer(0),
      summary: {
        en: "how long the workers keep running after the spouts have stopped",
        zh: "从 spout 停止到 worker 结束的秒数",
      },
    },
    {
      flags: "-i, --ignore-errors",
      summary: {
        en: "continue with the next topology if one cannot be killed",
        zh: "某个 topology 无法终止时，继续处理下一个",
      },
    },
  ],
  run: async (context, input) => {
    const names = input.args.names;
    await checkNames(names);
    const wait = input.options.waitTimeSecs;
    const killed: string[] = [];
    await withNimbus(context, input, "kill", async (calls, _runtime, client, opened) => {
      const { withDrainOnApache } = await import("../storm/apache-drain.ts");
      for (const name of names) {
        try {
          await withDrainOnApache(context, opened, client, name, (lease) =>
            calls.killTopologyWithOpts({ name, options: { wait_secs: wait ?? (lease === null ? undefined : 0) } }),
          );
          killed.push(name);
          printText(
            context,
            { en: `Killed topology: ${name}\n`, zh: `已终止 topology：${name}\n` }[context.globals.language],
          );
        } catch (error) {
          if (!input.options.ignoreErrors) throw error;
          const code = isStormLabError(error) ? `${error.code} ` : "";
          const what = translateErrorMessage(error, context.globals.language);
          context.stderr.write(`${code}${what}\n`);
        }
      }
    });
    if (context.globals.output !== "text") context.stdout.write(`${JSON.stringify({ killed })}\n`);
    return killed.length === names.length ? exitCodes.done : exitCodes.partlyDone;
  },
});
