/** Rejects unknown options at run time, because JavaScript and YAML callers have no type checking. */

import { defineError } from "./define-error.ts";
import { exitCodes } from "./errors.ts";
import { findNearest } from "./nearest.ts";

/** A table that must list exactly the keys of `T`. */
export type OptionKeys<T> = { readonly [Key in keyof T]-?: true };

/** Throws SL-OPTION-UNKNOWN for an unknown option. `owner` names the class or function that received it. */
export function requireKnownOptions<T extends object>(owner: string, options: T, known: NoInfer<OptionKeys<T>>): void {
  const unknown = Object.keys(options).find((key) => !Object.hasOwn(known, key));
  if (unknown !== undefined) throw unknownOptionError(owner, unknown, Object.keys(known));
}

const unknownOptionError = defineError({
  code: "SL-OPTION-UNKNOWN",
  meaning: {
    en: "A storm-lab class or function was given an unknown option.",
    zh: "传给 storm-lab 的类或函数的某个选项不存在。",
  },
  hint: { en: "Correct the option name or remove the option.", zh: "请更正选项名称，或删除该选项。" },
  exitCode: exitCodes.usage,
  describe: (owner: string, key: string, known: readonly string[]) => {
    const near = findNearest(key, known, 2);
    return {
      what: { en: `${owner} has no option "${key}"`, zh: `${owner} 没有选项“${key}”` },
      why: { en: `valid options: ${known.join(", ")}`, zh: `可用选项：${known.join("、")}` },
      ...(near !== null && { hint: { en: `Did you mean ${near}?`, zh: `是否应为 ${near}？` } }),
    };
  },
});
