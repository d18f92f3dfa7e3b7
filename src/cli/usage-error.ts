/** Turns commander's messages about a wrong command line into errors in both languages, with a hint. */
import {
  commandValueError,
  exitCodes,
  type Hint,
  type StormLabError,
  suggest,
  suggestCommand,
  wrongUsageError,
} from "../platform/base/index.ts";

/** Patterns for commander's error messages, with their Chinese translations. */
const commanderMessages: readonly (readonly [RegExp, string])[] = [
  [/^unknown command '(.*)'$/, "未知命令 $1"],
  [/^unknown option '(.*)'$/, "未知选项 $1"],
  [/^missing required argument '(.*)'$/, "缺少参数 $1"],
  [/^option '(.*)' argument missing$/, "选项 $1 缺少值"],
  [/^option '(.*)' argument '(.*)' is invalid\. Allowed choices are (.*)\.$/, "选项 $1 的值 $2 无效，可选值：$3"],
  [
    /^option '(.*)' value '(.*)' from env '(.*)' is invalid\. Allowed choices are (.*)\.$/,
    "环境变量 $3（选项 $1）的值 $2 无效，可选值：$4",
  ],
  [
    /^too many arguments(?: for '(.*)')?\. Expected (\d+) arguments? but got (\d+): (.*)\.$/,
    "参数过多：需要 $2 个，实际为 $3 个（$4）",
  ],
];

/**
 * The commands of `storm` that have another name in storm-lab, with their arguments.
 * Source: Storm's `bin/storm.py`, 2.8.
 */
const stormsCommands: Readonly<Record<string, string>> = {
  jar: "submit APP.jar CLASS",
  "drpc-client": "drpc call FUNCTION ARGUMENT",
  logviewer: "ui",
  "dev-zookeeper": "zookeeper ensemble --servers 1",
  admin: "zk",
};

/**
 * Converts a commander error to a usage error. `message` may have a suggestion on its second line. `names` are the
 * command and subcommand names that were recognized, if any.
 */
export function usageError(message: string, commanderCode: string, names: readonly string[]): StormLabError {
  const isHelp = commanderCode === "commander.help";
  const [sentence = "", guess = ""] = message.replace(/^error: /, "").split("\n");
  const [, command = ""] = /^unknown command '(.*)'$/.exec(sentence) ?? [];
  const nearest =
    names.length === 0 && Object.hasOwn(stormsCommands, command)
      ? stormsCommands[command]
      : /Did you mean (?:one of )?(.*?)[,?]/.exec(guess)?.[1];
  const program = ["storm-lab", ...names].join(" ");
  const help = names.length === 0 ? "storm-lab help" : `${program} --help`;
  const create = commanderCode === "commander.invalidArgument" ? commandValueError : wrongUsageError;
  return create({
    what: isHelp
      ? { en: `${program} requires a subcommand`, zh: `缺少 ${program} 的子命令` }
      : { en: sentence, zh: translateToChinese(sentence) },
    why: {
      en: "an argument is misspelt, missing or unexpected",
      zh: "参数拼写错误、缺失或多余",
    },
    hint: suggestNearest(program, nearest, help),
    exitCode: exitCodes.usage,
  });
}

/** Returns a hint that suggests `nearest`, the subcommand or option that the user probably meant. */
function suggestNearest(program: string, nearest: string | undefined, help: string): Hint {
  if (nearest === undefined) return suggestCommand(help);
  if (nearest.startsWith("-"))
    return suggest(
      {
        en: `did you mean \`${nearest}\`? Run \`{0}\` for usage`,
        zh: `是否应为 \`${nearest}\`？运行 \`{0}\` 查看用法`,
      },
      help,
    );
  return suggest({ en: "run `{0}` or `{1}`", zh: "运行 `{0}` 或 `{1}`" }, `${program} ${nearest}`, help);
}

function translateToChinese(sentence: string): string {
  const [pattern, chinese] = commanderMessages.find(([one]) => one.test(sentence)) ?? [];
  return pattern === undefined || chinese === undefined ? sentence : sentence.replace(pattern, chinese);
}
