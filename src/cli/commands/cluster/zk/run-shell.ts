/** Reads input for the `zk` shell from a pipe, or from a terminal with a prompt, history and completion. */

import { clearScreenDown, moveCursor } from "node:readline";
import { createInterface, type Interface } from "node:readline/promises";
import { raiseSignal } from "../../../../runtime/index.ts";
import type { CommandContext, CommandSpec } from "../../../command.ts";
import { getExitCode, renderError } from "../../../render-error.ts";
import { printText } from "../../shared/texts.ts";
import { toShellError, toShellLine } from "./shell-text.ts";
import { type ConnectionInput, findServers } from "./zk-servers.ts";
import { historyMax, ZkShell } from "./zk-shell.ts";

const welcome = {
  en: "This shell accepts zkCli commands. Type `help` to list them, press Tab to complete a path, and type `quit` to exit.\n",
  zh: "此 shell 兼容 zkCli 命令。输入 `help` 查看命令列表，按 Tab 补全路径，输入 `quit` 退出。\n",
};

/** Returns 0 on a terminal. With piped input, returns the exit code of the last command, as zkCli does. */
export async function runShell(context: CommandContext, input: ConnectionInput, spec: CommandSpec): Promise<number> {
  const { stdout, interrupted } = context;
  const isTyped = process.stdin.isTTY === true && stdout.interactive;
  /** Non-null while the prompt is shown. */
  let prompting: Interface | null = null;
  const notify = (text: string) =>
    prompting === null ? stdout.write(text) : printAbovePrompt(context, prompting, text, shell.prompt);
  await using shell: ZkShell = new ZkShell(context, {
    spec,
    input,
    servers: await findServers(context, input),
    notify,
  });
  interrupted.addEventListener("abort", () => void shell.close());
  if (isTyped) printText(context, welcome[context.globals.language]);
  await shell.connect(input.options.auth);

  const reader = isTyped
    ? openTerminalReader(shell, interrupted)
    : createInterface({ input: process.stdin, signal: interrupted });
  let isOpen = true;
  reader.on("close", () => {
    isOpen = false;
    if (prompting !== null) stdout.write("\n");
    prompting = null;
  });
  /** The number of queued lines. Pasted lines arrive all at once. */
  let waitingLines = 0;
  reader.on("line", () => waitingLines++);
  const showPrompt = () => {
    if (!isTyped || !isOpen || waitingLines > 0) return;
    prompting = reader;
    reader.setPrompt(shell.prompt);
    reader.prompt(true);
  };
  // After Ctrl-Z and `fg`, readline stays paused until the prompt is shown again.
  reader.on("SIGCONT", showPrompt);
  let exitCode = 0;
  showPrompt();
  for await (const typed of reader) {
    // Echo a queued line again, so that each result appears below its command.
    if (isTyped && prompting === null) stdout.write(`${shell.prompt}${typed}\n`);
    prompting = null;
    waitingLines--;
    const line = typed.trim();
    const ended = line === "" || line.startsWith("#") ? exitCode : await runLine(context, shell, line);
    if (shell.hasQuit || interrupted.aborted) break;
    exitCode = ended;
    showPrompt();
  }
  reader.close();
  return isTyped ? 0 : exitCode;
}

async function runLine(
  { stderr, globals, interrupted }: CommandContext,
  shell: ZkShell,
  line: string,
): Promise<number> {
  try {
    await shell.runLine(line);
    return 0;
  } catch (error) {
    if (!interrupted.aborted) stderr.write(renderError(toShellError(error), globals, stderr, toShellLine));
    return getExitCode(error);
  }
}

function openTerminalReader(shell: ZkShell, interrupted: AbortSignal): Interface {
  const reader = createInterface({
    input: process.stdin,
    output: process.stdout,
    completer: (line) => shell.complete(line),
    historySize: historyMax,
    signal: interrupted,
  });
  // Ctrl-C drops what is typed. On an empty line it ends the shell.
  reader.on("SIGINT", () => {
    if (reader.line === "") return raiseSignal("SIGINT");
    reader.write(null, { ctrl: true, name: "e" });
    reader.write(null, { ctrl: true, name: "u" });
  });
  return reader;
}

/** Prints above the prompt and preserves the user's partial input, even if it spans several rows. */
function printAbovePrompt({ stdout }: CommandContext, reader: Interface, text: string, prompt: string): void {
  const { rows, cols } = reader.getCursorPos();
  moveCursor(process.stdout, -cols, -rows);
  clearScreenDown(process.stdout);
  // readline moves the cursor up by this many rows before it redraws the line.
  stdout.write(`${text}${"\n".repeat(rows)}`);
  reader.setPrompt(prompt);
  reader.prompt(true);
}
