/** Reads typed values from zoo.cfg by key, without the `zookeeper.` prefix, and throws for invalid values. */
import { type Property, padLatinStart } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { stripPrefix } from "./config-keys.ts";
import { zkConfigValueError } from "./errors.ts";

export class ConfigReader {
  readonly source: string;
  readonly #byKey = new Map<string, Property>();
  /** The keys that are set more than once, often by start scripts that append lines. The last wins, as in ZooKeeper. */
  readonly repeated: string[] = [];

  constructor(source: string, properties: readonly Property[]) {
    this.source = source;
    for (const property of properties) {
      const key = stripPrefix(property.key);
      const before = this.#byKey.get(key);
      if (before !== undefined && before.value !== property.value) {
        this.repeated.push(
          `${source}: ${key} is set to "${before.value}" on line ${before.line} and to "${property.value}" on line ` +
            `${property.line}; the last value is used`,
        );
      }
      this.#byKey.set(key, property);
    }
  }

  keys(): Iterable<readonly [string, Property]> {
    return this.#byKey;
  }

  string(key: string): string | null {
    const value = this.#byKey.get(key)?.value.trim();
    return value === undefined || value === "" ? null : value;
  }

  badValueError(key: string, expected: Text): Error {
    const property = this.#byKey.get(key);
    const hasComment = property?.value.includes("#") === true;
    return zkConfigValueError({
      what: {
        en: `${this.source}, line ${property?.line ?? 0}: ${key}=${property?.value ?? ""} is not ${expected.en}`,
        zh: `${this.source} 第 ${property?.line ?? 0} 行：${key}=${property?.value ?? ""} 不是${padLatinStart(expected.zh)}`,
      },
      why: hasComment
        ? { en: "a comment after a value is treated as part of the value", zh: "值后面的注释会成为值的一部分" }
        : { en: "this key requires a different type of value", zh: "该配置项需要其他类型的值" },
      hint: hasComment
        ? { en: "move the comment to a separate line", zh: "把注释单独写成一行" }
        : { en: `set ${key} to ${expected.en}`, zh: `请将 ${key} 设为${padLatinStart(expected.zh)}` },
    });
  }

  integer(key: string, fallback: number, min: number, max = 2 ** 31 - 1): number {
    const text = this.string(key);
    if (text === null) return fallback;
    const value = Number(text);
    if (!/^-?\d+$/.test(text) || value < min || value > max)
      throw this.badValueError(key, {
        en: `an integer from ${min} to ${max}`,
        zh: `介于 ${min} 和 ${max} 之间的整数`,
      });
    return value;
  }

  decimal(key: string, fallback: number): number {
    const text = this.string(key);
    if (text === null) return fallback;
    if (!/^-?\d+(\.\d+)?$/.test(text)) throw this.badValueError(key, { en: "a number", zh: "数字" });
    return Number(text);
  }

  boolean(key: string, fallback: boolean): boolean {
    const text = this.string(key)?.toLowerCase();
    if (text === undefined) return fallback;
    if (text === "true" || text === "yes") return true;
    if (text === "false" || text === "no") return false;
    throw this.badValueError(key, { en: "true or false", zh: "布尔值 true 或 false" });
  }
}
