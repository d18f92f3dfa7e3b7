/** Rejects options of related commands, which would otherwise be passed silently to the user's program. */
import { commandValueError, quoteTypedArg, type StormLabError, suggest } from "../platform/base/index.ts";
import type { CommandSpec, Refusal } from "./command.ts";

/** Throws SL-COMMAND-VALUE for a rejected option. Ignores the arguments after `--`. */
export function rejectRefusedOptions({ name, refuses = {} }: CommandSpec, argv: readonly string[]): void {
  const ours = argv.includes("--") ? argv.slice(0, argv.indexOf("--")) : argv;
  for (const [flags, refusal] of Object.entries(refuses))
    for (const flag of flags.split(", "))
      if (ours.some((word) => word.split("=")[0] === flag)) throw refusedOptionError(name, flag, refusal);
}

/** Creates the error for a `flag` that does not work with `subject`, which is a command, an option or a file. */
export function refusedOptionError(subject: string, flag: string, { why, hint }: Refusal): StormLabError {
  return commandValueError({
    what: { en: `${flag} cannot be used with ${subject}`, zh: `${flag} 不能用于 ${subject}` },
    why,
    hint: hint ?? {
      en: `omit it; if it is meant for your program, put it at the end, after two dashes: ${quoteTypedArg("--")} ${flag}`,
      zh: `请去掉该选项；如需传给你的程序，请放在命令末尾的两个短横线之后：${quoteTypedArg("--")} ${flag}`,
    },
  });
}

/** Creates the error for a command that is given the storm.yaml of a cluster that storm-lab did not create. */
export function needsOwnClusterError(command: string): StormLabError {
  return commandValueError({
    what: {
      en: `${command} only works with clusters created by storm-lab`,
      zh: `${command} 只能用于 storm-lab 创建的集群`,
    },
    why: {
      en: "it needs access to the cluster's machines, which the storm.yaml passed with --config does not provide",
      zh: "此命令需要访问集群的机器，而 --config 指定的 storm.yaml 无法提供这种访问",
    },
    hint: suggest(
      {
        en: "run `{0}` to start such a cluster, then select it with --cluster lab. Run `{1}` to see which commands work with --config",
        zh: "运行 `{0}` 启动这类集群，再用 --cluster lab 选择。运行 `{1}` 查看支持 --config 的命令",
      },
      "storm-lab up --cluster lab --ports free",
      "storm-lab docs hand-built",
    ),
  });
}
