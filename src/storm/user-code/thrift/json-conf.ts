/**
 * Writes a conf as JSON, as Storm carries it. A value that JSON would lose or change is refused, because a worker would
 * get another value.
 */

import {
  defineError,
  exitCodes,
  getErrorMessage,
  readJson,
  verbatim,
  writeJson,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Conf } from "../../topology/index.ts";

/** `where` is a text such as `the topology's conf`. Throws SL-CONF-JSON. */
export function confToJson(conf: Conf, where: Text): string {
  validateJsonConf(conf, where);
  return writeJson(conf);
}

/** Throws SL-CONF-JSON if JSON cannot hold a value of the conf. */
export function validateJsonConf(conf: Conf, where: Text): void {
  for (const [key, value] of Object.entries(conf)) check(value, key, where, []);
}

/** Throws SL-CONF-JSON. */
export function confFromJson(text: string, where: Text): Conf {
  let value: unknown;
  try {
    value = readJson(text);
  } catch (error) {
    throw confJsonError(where, verbatim(getErrorMessage(error)));
  }
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw confJsonError(where, { en: "it is not an object", zh: "它不是对象" });
  return Object.freeze(value as Conf);
}

function check(value: unknown, path: string, where: Text, above: readonly unknown[]): void {
  if (value === null || ["string", "boolean", "bigint"].includes(typeof value)) return;
  // An undefined property is harmless, because JSON omits it. In a list, undefined would become null.
  if (value === undefined && !Array.isArray(above.at(-1))) return;
  if (typeof value === "number") {
    if (!Number.isFinite(value)) throw confJsonError(where, { en: `${path} is ${value}`, zh: `${path} 是 ${value}` });
    return;
  }
  if (typeof value !== "object")
    throw confJsonError(where, { en: `${path} is of type ${typeof value}`, zh: `${path} 的类型是 ${typeof value}` });
  if (above.includes(value)) throw confJsonError(where, { en: `${path} contains itself`, zh: `${path} 包含它自己` });
  const prototype: unknown = Object.getPrototypeOf(value);
  if (!Array.isArray(value) && prototype !== Object.prototype && prototype !== null)
    throw confJsonError(where, {
      en: `${path} is a ${(prototype as object).constructor.name}`,
      zh: `${path} 是 ${(prototype as object).constructor.name}`,
    });
  for (const [key, item] of Object.entries(value)) check(item, `${path}.${key}`, where, [...above, value]);
}

const confJsonError = defineError({
  code: "SL-CONF-JSON",
  meaning: {
    en: "A conf has a value that JSON cannot carry: a function, a number that is not finite, an object of a class.",
    zh: "配置里有 JSON 无法表示的值：函数、NaN 或 Infinity、类的实例。",
  },
  hint: {
    en: "Use strings, finite numbers, true, false, null, lists and plain objects; make the rest in open or prepare.",
    zh: "只用字符串、有限的数字、true、false、null、列表和普通对象；其余的在 open 或 prepare 里创建。",
  },
  exitCode: exitCodes.usage,
  describe: (where: Text, reason: Text) => ({
    what: { en: `${where.en} cannot be written as JSON: ${reason.en}`, zh: `${where.zh}无法写成 JSON：${reason.zh}` },
    why: {
      en: "a conf reaches the workers as JSON: strings, finite numbers, true, false, null, lists and plain objects",
      zh: "配置以 JSON 形式传给 worker：字符串、有限的数、true、false、null、列表和普通对象",
    },
    hint: {
      en: "give a value of these kinds, or make the object in open or prepare",
      zh: "改用这些类型的值，或在 open 或 prepare 里创建这个对象",
    },
  }),
});
