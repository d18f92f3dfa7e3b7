/** The errors that several files of this folder throw. */
import { defineError, exitCodes, type StormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export const definitionError = defineError({
  code: "SL-LAB-DEFINITION",
  meaning: {
    en: "A file in the lab folder is missing or invalid.",
    zh: "实验文件夹中有文件缺失或内容无效。",
  },
  hint: {
    en: "Fix the file mentioned in the error. Run `storm-lab new lab example` to create a working lab for comparison.",
    zh: "请修正错误信息中提到的文件。可运行 `storm-lab new lab example` 生成示例实验进行对照。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, why: Text, cause?: unknown) => ({
    what: { en: `the lab cannot be used because of ${path}`, zh: `无法使用这个实验，问题在 ${path}` },
    why,
    cause,
    hint: suggest(
      {
        en: "fix the problem; run `{0}` to create a working lab for comparison",
        zh: "请修正该问题；可运行 `{0}` 生成示例实验进行对照",
      },
      "storm-lab new lab example",
    ),
  }),
});

export const labNeedsError = defineError({
  code: "SL-LAB-NEEDS",
  meaning: {
    en: "A lab's prerequisite is not met: supervisors, slots, a UI for its checks, a program or the operating system.",
    zh: "不满足实验的前提条件：supervisor、slot、检查所需的 UI、某个程序或操作系统。",
  },
  hint: {
    en: "Provide the missing prerequisite, then start the lab again.",
    zh: "请根据错误信息补齐前提条件，然后重新开始实验。",
  },
  exitCode: exitCodes.preflight,
});

/** A check throws this when `what` has not ended in time. Its result is then "did not finish". */
export const labUnfinishedError: (what: Text) => StormLabError = defineError({
  code: "SL-LAB-UNFINISHED",
  meaning: {
    en: "A lab check timed out. This does not mean that your work is wrong.",
    zh: "实验检查超时。这不代表你做错了。",
  },
  hint: suggest({ en: "run `{0}` to try again", zh: "运行 `{0}` 重试" }, "storm-lab lab check"),
  exitCode: exitCodes.deadline,
  retriable: true,
  describe: ({ en, zh }: Text) => ({
    what: { en: `${en} took too long`, zh: `${zh}超时` },
    why: { en: "this machine may be busy", zh: "本机可能负载过高" },
  }),
});

export const actionFailedError = defineError({
  code: "SL-LAB-VERIFY",
  meaning: {
    en: "A command in a step's test failed during `lab verify`.",
    zh: "运行 lab verify 时，步骤的测试里有一条命令失败了。",
  },
  hint: {
    en: "fix this action in the step's test, or the files that it uses",
    zh: "请修正该步骤 test 中的这个操作或它用到的文件",
  },
  exitCode: exitCodes.labNotMet,
  describe: (command: readonly string[], lines: readonly string[]) => ({
    what: {
      en: `${command.join(" ")} did not behave as the lab definition expects`,
      zh: `${command.join(" ")} 的结果与实验定义的预期不符`,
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
  return { en: lines.join(" · ") || "the command produced no output", zh: lines.join(" · ") || "该命令没有任何输出" };
}
