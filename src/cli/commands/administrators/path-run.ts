/** The prompts and output of `storm-lab path`. `npm start` uses them too, when it offers to update the PATH. */
import {
  addUserCommand,
  planUserCommand,
  removeUserCommand,
  type ShellEnvironment,
  type UserCommandPlan,
} from "../../../../provision/index.ts";
import { getErrorMessage, pathFileError } from "../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../platform/i18n/index.ts";
import { FsError, getHomeFolder, getSelfCommand, platform, realFileSystem } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { canPrompt, confirm, needsYesError, notConfirmedError } from "../cluster/confirm.ts";
import { printResult, printText, warn } from "../shared/texts.ts";

const messages = {
  writesScript: {
    en: "To make storm-lab available from any folder, the script {file} will be created.",
    zh: "为了能在任意文件夹中运行 storm-lab，需要创建脚本 {file}。",
  },
  writesLine: { en: "One line will also be added to {file}.", zh: "还需要在 {file} 里加一行。" },
  ask: { en: "Add storm-lab to your PATH?", zh: "是否将 storm-lab 加入 PATH？" },
  added: {
    en: "Added storm-lab to your PATH: {file}. To undo this, run: storm-lab path remove",
    zh: "已将 storm-lab 加入 PATH：{file}。如需撤销，请运行：storm-lab path remove",
  },
  thisTerminal: {
    en: "The command is available in new terminals. To use it in this one, run:",
    zh: "新打开的终端可直接使用该命令。在当前终端中，请先运行：",
  },
  removed: { en: "✓ removed storm-lab from {file}", zh: "✓ 已从 {file} 移除 storm-lab" },
  nothingAdded: { en: "storm-lab has not added anything to your PATH.", zh: "storm-lab 未向 PATH 添加任何内容。" },
} as const satisfies Catalogue;

export async function runAdd(context: CommandContext, yes: boolean): Promise<void> {
  const plan = await makePlan();
  if (plan.startup !== null && !yes) {
    const { file } = plan.startup;
    if (!canPrompt(context)) throw needsYesError([{ en: `add a line to ${file}`, zh: `在 ${file} 里加一行` }]);
    if (!(await askToAdd(context, plan))) throw notConfirmedError();
  }
  await add(context, plan);
  printText(context, describeThisTerminal(context, plan));
}

export async function runRemove(context: CommandContext): Promise<void> {
  const t = createTranslator(messages, context.globals.language);
  const files = await withPathErrors(() => removeUserCommand(realFileSystem, readEnvironment()));
  const lines = files.length === 0 ? [t("nothingAdded")] : files.map((file) => t("removed", { file }));
  printResult(context, { files }, `${lines.join("\n")}\n`);
}

/**
 * Offers to add storm-lab to the PATH. Returns instructions for the current terminal (possibly empty), or null if it
 * was not added. A failure is only a warning, because an alias also works.
 */
export async function offerUserCommand(context: CommandContext): Promise<string | null> {
  try {
    const plan = await makePlan();
    printText(context, "\n");
    if (!(await askToAdd(context, plan))) return null;
    await add(context, plan);
    return describeThisTerminal(context, plan);
  } catch (error) {
    warn(context, getErrorMessage(error));
    return null;
  }
}

function makePlan(): Promise<UserCommandPlan> {
  return withPathErrors(() => planUserCommand(realFileSystem, readEnvironment(), platform));
}

function askToAdd(context: CommandContext, { file, startup }: UserCommandPlan): Promise<boolean> {
  const t = createTranslator(messages, context.globals.language);
  const lines = [t("writesScript", { file }), ...(startup === null ? [] : [t("writesLine", { file: startup.file })])];
  printText(context, `${lines.join("\n")}\n`);
  return confirm(context, t("ask"), true);
}

async function add(context: CommandContext, plan: UserCommandPlan): Promise<void> {
  const t = createTranslator(messages, context.globals.language);
  const { file, startup } = plan;
  await withPathErrors(() => addUserCommand(realFileSystem, plan, getSelfCommand()));
  printResult(context, { file, startupFile: startup?.file ?? null }, `${t("added", { file })}\n`);
}

function describeThisTerminal({ globals }: CommandContext, { startup }: UserCommandPlan): string {
  return startup === null ? "" : `${messages.thisTerminal[globals.language]}\n  ${startup.line}\n`;
}

function readEnvironment(): ShellEnvironment {
  return { ...process.env, PATH: process.env.PATH, HOME: getHomeFolder() };
}

async function withPathErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof FsError)) throw error;
    throw pathFileError({
      what: { en: `cannot modify ${error.path} (${error.code})`, zh: `无法修改 ${error.path}（${error.code}）` },
      why: {
        en: "the file belongs to another user or is read-only, or the disk is full",
        zh: "文件属于其他用户或为只读，或磁盘已满",
      },
      hint: {
        en: "check the file and its folder, then run the command again",
        zh: "请检查该文件及其所在的文件夹，然后重试",
      },
      cause: error,
    });
  }
}
