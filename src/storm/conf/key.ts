/** Describes one key of storm.yaml. */

import { isRecord, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ConfRule as Rule } from "../topology/index.ts";

/**
 * `yes`: daemons use the key. `no`: the key is accepted but ignored (see `why`). `refused`: only the default is
 * allowed.
 */
export type KeySupport = "yes" | "no" | "refused";

export interface KeySpec {
  /** Undefined if Storm's defaults.yaml does not set it. */
  readonly default: unknown;
  readonly rule: Rule;
  readonly meaning: Text;
  readonly honoured: KeySupport;
  /** Why the key is ignored or refused. Empty if the key is supported. */
  readonly why: Text;
  /** True if the value must be hidden from every process that does not need it. */
  readonly isSecret?: true;
  /** True if the key is refused in storm.yaml, but allowed in the conf of a submitted Java topology. */
  readonly isForJava?: true;
  /** True if the key is refused in storm.yaml, but allowed in the conf of any submitted topology. */
  readonly isForSubmit?: true;
}

export type Keys = Readonly<Record<string, KeySpec>>;

export function supported(byDefault: unknown, rule: Rule, meaning: Text): KeySpec {
  return { default: byDefault, rule, meaning, honoured: "yes", why: verbatim("") };
}

export function ignored(byDefault: unknown, rule: Rule, meaning: Text, why: Text): KeySpec {
  return { default: byDefault, rule, meaning, honoured: "no", why };
}

export function unsupported(byDefault: unknown, rule: Rule, meaning: Text, why: Text): KeySpec {
  return { default: byDefault, rule, meaning, honoured: "refused", why };
}

/** Defines a key that only Apache Storm's Java worker supports. */
export function javaOnly(rule: Rule, meaning: Text): KeySpec {
  const why = {
    en: "only a Java topology can set it, and only when it is submitted",
    zh: "只有 Java topology 可以设置它，而且只能在提交时设置",
  };
  return { ...unsupported(null, nullable(rule), meaning, why), isForJava: true };
}

/** Defines a key that neither storm.yaml nor a rebalance may set. */
export function submitOnly(rule: Rule, meaning: Text): KeySpec {
  const why = {
    en: "only a topology can set it, and only when it is submitted",
    zh: "只有 topology 可以设置它，而且只能在提交时设置",
  };
  return { ...unsupported(null, nullable(rule), meaning, why), isForSubmit: true };
}

/** Marks a key whose value must not appear in any response, log or report. See `../secrets.ts`. */
export function secret(spec: KeySpec): KeySpec {
  return { ...spec, isSecret: true };
}

export const anything: Rule = { wants: { en: "a value", zh: "任意值" }, isValid: () => true };
export const text: Rule = { wants: { en: "a string", zh: "字符串" }, isValid: (value) => typeof value === "string" };
/** A user and a password in the format of ZooKeeper's digest scheme. */
export const userAndPassword: Rule = {
  wants: { en: "a string of the form user:password", zh: "形如 user:password 的字符串" },
  isValid: (value) => typeof value === "string" && /^[^:\s]+:\S+$/.test(value),
};
export const boolean: Rule = {
  wants: { en: "true or false", zh: "布尔值 true 或 false" },
  isValid: (value) => typeof value === "boolean",
};
export const positive: Rule = {
  wants: { en: "a number greater than 0", zh: "大于 0 的数" },
  isValid: (value) => typeof value === "number" && Number.isFinite(value) && value > 0,
};
export const notNegative: Rule = {
  wants: { en: "a non-negative number", zh: "不小于 0 的数" },
  isValid: (value) => typeof value === "number" && Number.isFinite(value) && value >= 0,
};
export const count: Rule = {
  wants: { en: "a non-negative integer", zh: "不小于 0 的整数" },
  isValid: (value) => Number.isSafeInteger(value) && (value as number) >= 0,
};
export const atLeastOne: Rule = {
  wants: { en: "a positive integer", zh: "不小于 1 的整数" },
  isValid: (value) => Number.isSafeInteger(value) && (value as number) >= 1,
};
const isPort = (value: unknown) => Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 65_535;
/** 0 chooses a free port. */
export const port: Rule = { wants: { en: "a port from 0 to 65535", zh: "端口号（0 到 65535）" }, isValid: isPort };
export const portOrOff: Rule = {
  wants: { en: "a port, or -1 for none", zh: "端口号，或表示不使用的 -1" },
  isValid: (value) => value === -1 || isPort(value),
};
/** A port that clients must know in advance, so 0 (any free port) is not allowed. */
export const fixedPortOrOff: Rule = {
  wants: { en: "a port from 1 to 65535, or -1 for none", zh: "端口号（1 到 65535），或表示不使用的 -1" },
  isValid: (value) => value !== 0 && portOrOff.isValid(value),
};
export const ports: Rule = {
  wants: { en: "a list of distinct ports", zh: "由互不相同的端口号组成的列表" },
  isValid: (value) => Array.isArray(value) && value.every(isPort) && new Set(value).size === value.length,
};
export const texts: Rule = {
  wants: { en: "a list of strings", zh: "字符串列表" },
  isValid: (value) =>
    Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === "string" && one !== ""),
};
export const mapping: Rule = {
  wants: { en: "a mapping", zh: "映射" },
  isValid: isRecord,
};
export const textOrTexts: Rule = {
  wants: { en: "a string or a list of strings", zh: "字符串或字符串列表" },
  isValid: (value) => text.isValid(value) || texts.isValid(value),
};

export function nullable(rule: Rule): Rule {
  return {
    wants: { en: `${rule.wants.en}, or null`, zh: `${rule.wants.zh}，或 null` },
    isValid: (value) => value === null || rule.isValid(value),
  };
}

/** Returns a rule that accepts values of the same type as `example`. */
export function sameTypeAs(example: unknown): Rule {
  if (typeof example === "number") return notNegative;
  if (typeof example === "boolean") return boolean;
  if (typeof example === "string") return text;
  return Array.isArray(example) ? { wants: { en: "a list", zh: "列表" }, isValid: Array.isArray } : mapping;
}

export function oneOf(...choices: readonly string[]): Rule {
  return {
    wants: { en: `one of ${choices.join(", ")}`, zh: `以下之一：${choices.join(", ")}` },
    isValid: (value) => choices.includes(value as string),
  };
}
