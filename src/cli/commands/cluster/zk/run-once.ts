/** Runs a single `zk` command in a session of its own. */

import { pluralize, quoteTypedArg, suggest, wrongUsageError } from "../../../../platform/base/index.ts";
import { waitForAbort } from "../../../../runtime/index.ts";
import {
  loadPackageSessionAdapter,
  openZooKeeper,
  ownSessionAdapter,
  type WatchHandler,
} from "../../../../zookeeper/index.ts";
import type { CommandContext, ParsedInput } from "../../../command.ts";
import { printResult, warn } from "../../shared/texts.ts";
import { type ActionName, isActionName, runAction, type ZkCall } from "./zk-actions.ts";
import { askFourLetterWord, explainSilence, findServers, toClientOptions, type ZkServers } from "./zk-servers.ts";
import type { ZkInputs } from "./zk-subcommands.ts";

/** Connects to the servers, and runs the subcommand `name` with the input `parsed`. */
export async function runOnce(context: CommandContext, name: string, parsed: ParsedInput): Promise<void> {
  if (name !== "four-letter" && !isActionName(name)) throw shellOnlyError(name);
  const input = parsed as unknown as ZkInputs[typeof name];
  const found = await findServers(context, input);
  try {
    if (name === "four-letter") await askFourLetterWord(context, found, (input as ZkInputs[typeof name]).args.word);
    else await runInSession(context, found, name, input as ZkInputs[ActionName]);
  } catch (error) {
    throw await explainSilence(found, error);
  }
}

async function runInSession(
  context: CommandContext,
  found: ZkServers,
  name: ActionName,
  input: ZkInputs[ActionName],
): Promise<void> {
  const { args, options } = input;
  const adapter =
    isOldProtocol(name, input) && !found.isForwarded ? await loadPackageSessionAdapter() : ownSessionAdapter;
  const auth = [...(found.clusterAuth ?? []), ...options.auth];
  await using zk = openZooKeeper(found.runtime, toClientOptions(found.servers, auth, input), adapter);
  context.interrupted.addEventListener("abort", () => void zk.close());
  const ended = new AbortController();
  zk.onState((state) => (state === "closed" || state === "failed") && ended.abort());
  let isWatching = false;
  const call: ZkCall = {
    zk,
    print: (data, text) => printResult(context, data, text),
    expectEvents(count) {
      isWatching = true;
      return createEventPrinter(context, count, () => ended.abort());
    },
    async confirmDelete(path, count) {
      if (!("yes" in options && options.yes)) await confirmDelete(context, path, count);
    },
  };
  await runAction(call, name, input);
  if ("ephemeral" in options && options.ephemeral)
    warn(context, describeEphemeral(context.formatCommand("storm-lab zk")));
  if (!isWatching) return;
  const path = "path" in args ? (args.path ?? "/") : "/zookeeper/config";
  context.stderr.write({ en: `watching ${path}\n`, zh: `正在监听 ${path}\n` }[context.globals.language]);
  await waitForAbort(ended.signal);
}

/**
 * Returns true if the npm client can run the command. That client supports only the protocol of ZooKeeper 3.4, and
 * cannot call `setData` without data. See docs/design/zookeeper.md.
 */
function isOldProtocol(name: ActionName, { args, options }: ZkInputs[ActionName]): boolean {
  if ("container" in options) return !options.container && options.ttl === undefined;
  if (name === "set") return "data" in args && args.data !== undefined;
  return ["ls", "ls2", "get", "stat", "delete", "deleteall", "rmr"].includes(name);
}

function createEventPrinter(context: CommandContext, count: number, onLast: () => void): WatchHandler {
  let printed = 0;
  return ({ type, path }) => {
    if (printed >= count) return;
    const name = type === "None" ? "Reconnected" : type;
    printResult(context, { type: name, path }, `${name} ${path}\n`);
    if (++printed >= count) onLast();
  };
}

/** Asks for confirmation, because a one-shot command is authenticated and could delete the whole cluster's state. */
async function confirmDelete(context: CommandContext, path: string, count: number): Promise<void> {
  const { canPrompt, confirm, needsYesError, notConfirmedError } = await import("../confirm.ts");
  const action = {
    en: `delete ${path} and ${pluralize(count - 1, "node")} below it`,
    zh: `删除 ${path} 及其下的 ${count - 1} 个节点`,
  };
  if (!canPrompt(context)) throw needsYesError([action]);
  const text = action[context.globals.language];
  if (!(await confirm(context, `${text.slice(0, 1).toUpperCase()}${text.slice(1)}?`)))
    throw notConfirmedError(
      suggest(
        { en: "run `{0}` to see what would be deleted", zh: "运行 `{0}` 查看将被删除的节点" },
        `storm-lab zk ls -R ${quoteTypedArg(path)}`,
      ),
    );
}

function describeEphemeral(shell: string) {
  return {
    en:
      "the ephemeral node is deleted when this command exits and closes its session. To keep the node, create it in " +
      `the shell: ${shell}`,
    zh: `此命令退出时会话随即关闭，临时节点也会被删除。如需保留，请在 shell 中创建：${shell}`,
  };
}

function shellOnlyError(name: string): Error {
  const option = name === "addauth";
  return wrongUsageError({
    what: { en: `\`${name}\` is only available in the shell`, zh: `${name} 只能在 shell 里使用` },
    why: {
      en: "a single command uses its own session, which closes when the command exits",
      zh: "单条命令使用独立的会话，命令退出时会话随即关闭",
    },
    hint: suggest(
      {
        en: `run \`{0}\` to open the shell${option ? "; for a single command, use --auth digest:user:password" : ""}`,
        zh: `运行 \`{0}\` 进入 shell${option ? "；单条命令可使用 --auth digest:user:password" : ""}`,
      },
      "storm-lab zk",
    ),
  });
}
