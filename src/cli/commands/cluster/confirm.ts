/** Single-line prompts on a terminal. */

import { createInterface } from "node:readline/promises";
import { PassThrough, Writable } from "node:stream";
import { escapeControls, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { raiseSignal } from "../../../runtime/index.ts";
import type { Consent } from "../../../storm/topology/states.ts";
import type { CommandContext } from "../../command.ts";
import { confirmError } from "../shared/errors.ts";
import { getCommandTranslator, warn } from "../shared/texts.ts";

/** Returns true if a user reads the output on a terminal. */
export function canPrompt({ globals, stdout }: CommandContext): boolean {
  return stdout.interactive && globals.output === "text";
}

/** Like `canPrompt`, but the input must come from that terminal too, and not from a pipe. */
export function canPromptAtKeyboard(context: CommandContext): boolean {
  return canPrompt(context) && process.stdin.isTTY === true;
}

/** Asks a yes/no question. Returns `usual` for an empty answer, and false if the command is interrupted. */
export async function confirm(context: CommandContext, question: string, usual = false): Promise<boolean> {
  const answer = (await readAnswer(context, `${question} ${usual ? "[Y/n]" : "[y/N]"} `))?.trim();
  return answer === "" ? usual : /^y(es)?$/i.test(answer ?? "");
}

/** `isGiven` is the value of `--accept-state-loss`. Without it, a user at a keyboard is asked. */
export function createConsent(context: CommandContext, isGiven: boolean): Consent {
  const ask = (consequences: Text) => {
    context.status.end();
    warn(context, escapeControls(consequences[context.globals.language]));
    return confirm(context, getCommandTranslator(context)("confirmContinue"));
  };
  return { isGiven, ask: canPromptAtKeyboard(context) ? ask : undefined };
}

/** Returns `usual` if nothing is typed, and null if the command is interrupted. */
export async function promptLine(context: CommandContext, question: string, usual: string): Promise<string | null> {
  const answer = (await readAnswer(context, usual === "" ? `${question} ` : `${question} [${usual}] `))?.trim() ?? null;
  return answer === "" ? usual : answer;
}

/** Prompts without echo. Returns null for an empty answer, or if the command is interrupted. */
export async function promptSecret(context: CommandContext, question: string): Promise<string | null> {
  if (context.interrupted.aborted) return null;
  context.stdout.write(`${question} `);
  const unseen = new Writable({ write: (_chunk, _encoding, done) => done() });
  const answer = await readAnswer(context, "", unseen);
  context.stdout.write("\n");
  return answer === "" ? null : answer;
}

async function readAnswer(
  { interrupted }: CommandContext,
  question: string,
  output: Writable = process.stdout,
): Promise<string | null> {
  // readline never removes its key decoder. If it were attached to stdin, a later dashboard would get each key twice.
  const { stdin } = process;
  const input = Object.assign(new PassThrough(), {
    setRawMode: (isRaw: boolean) => stdin.isTTY && stdin.setRawMode(isRaw),
  });
  stdin.pipe(input);
  const terminal = createInterface({ input, output, terminal: true });
  // readline intercepts Ctrl-C, but the user wants to interrupt the whole command.
  terminal.on("SIGINT", () => raiseSignal("SIGINT"));
  try {
    return await terminal.question(question, { signal: interrupted });
  } catch {
    return null;
  } finally {
    terminal.close();
    stdin.unpipe(input).pause();
  }
}

export function notConfirmedError(
  hint: Text = {
    en: "run the command again and answer y, or add --yes",
    zh: "重新运行命令并输入 y，或加上 --yes",
  },
): StormLabError {
  return confirmError({
    what: { en: "nothing was changed", zh: "未做任何更改" },
    why: { en: "the operation was not confirmed", zh: "操作未经确认" },
    hint,
  });
}

/**
 * Creates the error for a command that needs confirmation but has no terminal to ask on. `actions` lists what would be
 * stopped or deleted.
 */
export function needsYesError(actions: readonly Text[]): StormLabError {
  return confirmError({
    what: {
      en: `nothing was changed: without a terminal, storm-lab cannot ask whether to ${actions.map(({ en }) => en).join(", ")}`,
      zh: `未做任何更改：当前没有终端，无法确认是否${actions.map(({ zh }) => zh).join("，")}`,
    },
    why: { en: "this operation requires confirmation", zh: "此操作需要确认" },
    hint: { en: "run the command again with --yes", zh: "加上 --yes 重新运行此命令" },
  });
}
