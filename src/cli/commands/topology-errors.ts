/** `storm-lab get-errors NAME` prints the newest error of each component, in Storm's JSON format. */
import { defineCommand } from "../define-command.ts";
import { withNimbus } from "./nimbus-call.ts";
import { clientOptions } from "./storm-conf.ts";

export const getErrorsCommand = defineCommand({
  name: "get-errors",
  examples: [["get-errors word-count", { en: "the newest error of each component", zh: "每个组件最近的一个" }]],
  summary: {
    en: "print the newest error of each component of a topology, as JSON",
    zh: "以 JSON 打印 topology 每个组件最近的错误",
  },
  args: [{ name: "<name>", summary: { en: "the topology's name", zh: "topology 的名字" }, completes: "topology" }],
  options: clientOptions,
  run: async (context, input) => {
    const name = input.args.name;
    const { NotAliveException } = await import("../../platform/wire/thrift/index.ts");
    const answer = await withNimbus(context, input, "get-errors", async (calls) => {
      try {
        const info = await calls.getTopologyInfoByNameWithOpts({ name, options: { num_err_choice: "ONE" } });
        const errors = [...info.errors].flatMap(([id, [newest]]) => (newest === undefined ? [] : [[id, newest.error]]));
        return { "Comp-Errors": Object.fromEntries(errors) as unknown, "Topology Name": info.name };
      } catch (error) {
        if (!NotAliveException.is(error)) throw error;
        // This is Storm's answer, and the command still succeeds.
        return { Failure: `No topologies running with name ${name}` };
      }
    });
    context.stdout.write(`${JSON.stringify(answer)}\n`);
  },
});
