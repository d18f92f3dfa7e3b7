/** The errors that several files of this folder throw. */
import { defineError, exitCodes, type StormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export const definitionError = defineError({
  code: "SL-LAB-DEFINITION",
  meaning: {
    en: "A lab's folder lacks a file, or one of its files has a mistake.",
    zh: "实验的文件夹缺少文件，或某个文件有错。",
  },
  hint: {
    en: "Correct the file that the error names. `storm-lab new lab example` writes a lab to compare with.",
    zh: "改正错误里提到的文件。storm-lab new lab example 会生成一个可以对照的实验。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, why: Text, cause?: unknown) => ({
    what: { en: `the lab cannot be used because of ${path}`, zh: `无法使用这个实验，问题在 ${path}` },
    why,
    cause,
    hint: suggest(
      {
        en: "correct it; this writes a working lab to compare with: {0}",
        zh: "请改正；这条命令会生成一个可以对照的实验：{0}",
      },
      "storm-lab new lab example",
    ),
  }),
});

export const labNeedsError = defineError({
  code: "SL-LAB-NEEDS",
  meaning: {
    en: "A lab's requirement is missing: supervisors, slots, a UI for its checks, a program, or another operating system.",
    zh: "缺少实验需要的东西：supervisor、slot、能回答检查的 UI、某个程序，或合适的操作系统。",
  },
  hint: {
    en: "Add what the message names, then start the lab again.",
    zh: "按错误信息补上缺少的东西，再重新开始实验。",
  },
  exitCode: exitCodes.preflight,
});

/** A check throws this when `what` has not ended in time. Its result is then "did not finish". */
export const labUnfinishedError: (what: Text) => StormLabError = defineError({
  code: "SL-LAB-UNFINISHED",
  meaning: {
    en: "A lab's check has reached a time limit. That says nothing about your work.",
    zh: "实验的检查达到了时间限制。这不代表你做错了。",
  },
  hint: suggest({ en: "{0}   tries again", zh: "{0}   会再试一次" }, "storm-lab lab check"),
  exitCode: exitCodes.deadline,
  retriable: true,
  describe: ({ en, zh }: Text) => ({
    what: { en: `${en} took too long`, zh: `${zh}用时太长` },
    why: { en: "this machine may be busy", zh: "本机可能太忙" },
  }),
});

export const actionFailedError = defineError({
  code: "SL-LAB-VERIFY",
  meaning: {
    en: "A command in a step's test failed during `lab verify`.",
    zh: "运行 lab verify 时，步骤的测试里有一条命令失败了。",
  },
  hint: {
    en: "correct this action in the lab's definition (the step's test), or the files that it uses",
    zh: "改正实验定义里的这个操作（这一步的 test），或它用到的文件",
  },
  exitCode: exitCodes.labNotMet,
  describe: (command: readonly string[], lines: readonly string[]) => ({
    what: {
      en: `${command.join(" ")} did not do what the lab's author says it does`,
      zh: `${command.join(" ")} 的结果与实验作者所写的不符`,
    },
    why: describeOutput(lines),
  }),
});

export const actionTimeoutError = defineError({
  code: "SL-LAB-VERIFY-TIMEOUT",
  meaning: {
    en: "A background command in a step's test did not become ready in time during `lab verify`.",
    zh: "运行 lab verify 时，步骤的测试里有一条后台命令没有及时就绪。",
  },
  hint: {
    en: "on a slow machine, set STORM_LAB_TIMEOUT_FACTOR to 3; otherwise compare the action's ready pattern with the output",
    zh: "机器很慢时，把 STORM_LAB_TIMEOUT_FACTOR 设为 3；否则请对照输出，检查这个操作的 ready 表达式",
  },
  exitCode: exitCodes.deadline,
  describe: (command: readonly string[], ready: RegExp, lines: readonly string[]) => ({
    what: {
      en: `timed out waiting for ${command.join(" ")} to print a line that matches ${ready}`,
      zh: `等待 ${command.join(" ")} 打印与 ${ready} 匹配的行时超时`,
    },
    why: describeOutput(lines),
  }),
});

function describeOutput(lines: readonly string[]): Text {
  return { en: lines.join(" · ") || "it printed nothing", zh: lines.join(" · ") || "它什么都没有打印" };
}
