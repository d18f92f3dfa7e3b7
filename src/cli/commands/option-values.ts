/** Checks the values of options and arguments. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** Returns undefined if the option was omitted. Throws SL-COMMAND-VALUE. */
export function parseOptionalInteger(option: string, value: unknown, min: number): number | undefined {
  return value === undefined ? undefined : parseInteger(option, value, min);
}

/** Throws SL-COMMAND-VALUE. */
export function parseInteger(option: string, value: unknown, min: number, max?: number): number {
  const number = Number(value);
  const fits = Number.isInteger(number) && number >= min && number <= (max ?? Number.MAX_SAFE_INTEGER);
  if (fits && String(value).trim() !== "") return number;
  throw badOptionError(
    option,
    String(value),
    max === undefined
      ? { en: `a whole number, ${min} or more`, zh: `不小于 ${min} 的整数` }
      : { en: `a whole number, ${min} to ${max}`, zh: ` ${min} 到 ${max} 的整数` },
  );
}

/** Throws SL-COMMAND-VALUE. */
export function parsePositiveNumber(option: string, value: unknown): number {
  if (Number(value) > 0) return Number(value);
  throw badOptionError(option, String(value), { en: "a number above 0", zh: "大于 0 的数" });
}

/** `wants` is a pattern such as COMPONENT=COUNT, or a text. */
export function badOptionError(option: string, value: string, wants: string | Text): StormLabError {
  return new StormLabError({
    code: "SL-COMMAND-VALUE",
    what: { en: `${option} is ${JSON.stringify(value)}`, zh: `${option} 的值是 ${JSON.stringify(value)}` },
    why:
      typeof wants === "string"
        ? { en: `${option} must be ${wants}`, zh: `${option} 必须是 ${wants}` }
        : { en: `${option} must be ${wants.en}`, zh: `${option} 必须是${wants.zh}` },
    hint: {
      en: "correct this value, and run the command again; add --help to see examples",
      zh: "改正这个值后再运行；加上 --help 可以看到示例",
    },
    exitCode: exitCodes.usage,
  });
}
