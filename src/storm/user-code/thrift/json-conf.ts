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
    throw confJsonError(where, { en: "it is not an object", zh: "该值不是对象" });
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
  if (above.includes(value)) throw confJsonError(where, { en: `${path} contains itself`, zh: `${path} 存在循环引用` });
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
    en: "The configuration contains a value that JSON cannot represent, such as a function, a non-finite number or a class instance.",
    zh: "配置里有 JSON 无法表示的值：函数、NaN 或 Infinity、类的实例。",
  },
  hint: {
    en: "Use strings, finite numbers, true, false, null, lists and plain objects. Create anything else in open or prepare.",
    zh: "只用字符串、有限的数字、true、false、null、列表和普通对象；其余的在 open 或 prepare 里创建。",
  },
  exitCode: exitCodes.usage,
  describe: (where: Text, reason: Text) => ({
    what: {
      en: `${where.en} cannot be serialized as JSON: ${reason.en}`,
      zh: `${where.zh}无法序列化为 JSON：${reason.zh}`,
    },
    why: {
      en: `the configuration is sent to workers as JSON, which supports only strings, finite numbers, true, false, null, \
lists and plain objects`,
      zh: "配置以 JSON 形式传给 worker，只支持字符串、有限数值、true、false、null、列表和普通对象",
    },
    hint: {
      en: "use a value of one of these types, or create the object in open or prepare",
      zh: "改用这些类型的值，或在 open 或 prepare 里创建这个对象",
    },
  }),
});
