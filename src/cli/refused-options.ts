/** Rejects options of related commands, which would otherwise be passed silently to the user's program. */
import { commandValueError, quoteTypedArg, type StormLabError } from "../platform/base/index.ts";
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
    what: { en: `${flag} does not work with ${subject}`, zh: `${flag} 不能用于 ${subject}` },
    why,
    hint: hint ?? {
      en: `leave it out; if it is an option of your program, write it at the end, after two dashes: ${quoteTypedArg("--")} ${flag}`,
      zh: `去掉它；如果它是你的程序自己的选项，把它写在最后、两个短横线之后：${quoteTypedArg("--")} ${flag}`,
    },
  });
}
