/** `storm-lab ssh NODE` opens a shell on a node of a cluster, wherever the node is. */

import type { UserTerminal } from "../../../../provision/index.ts";
import { exitCodes, type StormLabError, suggest, wrongUsageError } from "../../../platform/base/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { clusterOption, openProvisionContext, resolveLayout } from "../cluster/provision-context.ts";

export const sshCommand = defineCommand({
  name: "ssh",
  summary: { en: "open a shell on a node, or run one command there", zh: "在某个节点上打开 shell，或运行一行命令" },
  description: {
    en: "The shell opens on a host, in a container, or in the node's folder here. In it, storm-lab ps and logs show that node only.",
    zh: "节点可以是 SSH 主机、容器，或本机上的文件夹。在那个 shell 里 storm-lab 只看到该节点自己的部分：storm-lab ps、storm-lab logs。",
  },
  examples: [
    ["ssh node2", { en: "open a shell; type exit to leave it", zh: "打开一个 shell，用 exit 离开" }],
    ["ssh node2 df -h .", { en: "run one command there, and print its output here", zh: "一行命令，输出显示在这里" }],
  ],
  args: [{ name: "<node>", summary: { en: "such as node2", zh: "例如 node2" } }],
  takesLine: true,
  options: [clusterOption],
  run: (context, input): Promise<number> => run(context, input),
});

async function run(context: CommandContext, input: CommandInput<typeof sshCommand>): Promise<number> {
  const { requireNode, createSite } = await import("../../../../provision/index.ts");
  const { stdout, stderr, interrupted } = context;
  const line = input.rest.length === 0 ? null : input.rest.join(" ");
  if (line === null && !(stdout.interactive && process.stdin.isTTY === true)) throw noTerminalError(input.args.node);
  const provisionContext = openProvisionContext(context, "ssh");
  const layout = await resolveLayout(provisionContext, input);
  const node = requireNode(layout, input.args.node);
  const code = await createSite(provisionContext, layout)
    .runOnNode(node, line, {
      terminal: getLocalTerminal(),
      input: process.stdin,
      onLine: (text) => stdout.write(`${text}\n`),
      onError: (text) => stderr.write(text),
      signal: interrupted,
    })
    .finally(() => {
      if (process.stdin.isTTY === true) process.stdin.setRawMode(false);
    });
  return code ?? exitCodes.access;
}

/** Returns this terminal for the remote shell. All keys are forwarded unchanged, including Ctrl-C. */
function getLocalTerminal(): UserTerminal {
  const { stdin: input, stdout: output } = process;
  return {
    get input() {
      input.setRawMode(true);
      return input;
    },
    output,
    type: process.env.TERM ?? "vt100",
    size: () => ({ columns: output.columns, rows: output.rows }),
    onResize: (listener) => {
      output.on("resize", listener);
      return () => output.off("resize", listener);
    },
  };
}

function noTerminalError(node: string): StormLabError {
  return wrongUsageError({
    what: { en: "a shell needs a terminal", zh: "shell 需要一个终端" },
    why: { en: "standard input or output is a pipe or a file", zh: "输入或输出不是终端" },
    hint: suggest(
      { en: "name one command to run there, such as: {0}", zh: "指定要在那里运行的命令，例如：{0}" },
      `storm-lab ssh ${node} hostname`,
    ),
  });
}
