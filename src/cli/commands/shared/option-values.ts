/** The common types of options and arguments, and the error for a bad value. */

import { commandValueError, padLatinStart, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { ValueType } from "../../command.ts";

/** The type of an integer from `min` to `max`, inclusive. */
export function integer(min: number, max?: number): ValueType<number> {
  return { parse: (text, name) => parseInteger(name, text, min, max) };
}

/** Checks a range that depends on another option. Throws SL-COMMAND-VALUE. */
export function requireInRange(name: string, value: number, min: number, max: number): number {
  return parseInteger(name, String(value), min, max);
}

export const positiveNumber: ValueType<number> = {
  parse(text, name) {
    if (Number(text) > 0) return Number(text);
    throw badOptionError(name, text, { en: "a number greater than 0", zh: "大于 0 的数" });
  },
};

/** A comma-separated list. Empty items are dropped. */
export const commaList: ValueType<readonly string[]> = {
  parse: (text) => text.split(",").filter((item) => item !== ""),
};

function parseInteger(option: string, value: string, min: number, max?: number): number {
  const number = Number(value);
  const fits = Number.isInteger(number) && number >= min && number <= (max ?? Number.MAX_SAFE_INTEGER);
  if (fits && value.trim() !== "") return number;
  throw badOptionError(
    option,
    value,
    max === undefined
      ? { en: `an integer of at least ${min}`, zh: `不小于 ${min} 的整数` }
      : { en: `an integer from ${min} to ${max}`, zh: `${min} 到 ${max} 的整数` },
  );
}

/**
 * Creates the error for an invalid value. `wants` describes the expected value, in words or as a pattern such as
 * COMPONENT=COUNT.
 */
export function badOptionError(option: string, value: string, wants: Text): StormLabError {
  return commandValueError({
    what: {
      en: `invalid value ${JSON.stringify(value)} for ${option}`,
      zh: `${option} 的值 ${JSON.stringify(value)} 无效`,
    },
    why: { en: `${option} must be ${wants.en}`, zh: `${option} 必须是${padLatinStart(wants.zh)}` },
    hint: {
      en: "correct the value and try again; use --help to see examples",
      zh: "请修改后重试；加上 --help 可查看示例",
    },
  });
}
