/** Storm's configuration for a daemon or a client. All keys are checked once, then read by name. */

import {
  assert,
  confValueError,
  defineError,
  exitCodes,
  findNearest,
  padLatinStart,
  type StormLabError,
  truncateText,
  writeJson,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Conf } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";
import { redactConf } from "./secrets.ts";

/** Returns the location where a key is set, such as `conf/storm.yaml:7`. */
export type LocateKey = (key: string) => string;

/**
 * A validated, immutable configuration. A getter throws if the key is unknown or the value has a different type,
 * because that is a bug in the caller.
 */
export class StormConf {
  /** All known keys with their values, and the user's own keys. */
  readonly values: Conf;

  constructor(values: Conf) {
    this.values = Object.freeze({ ...defaults, ...values });
  }

  getNumber(key: string): number {
    const value = this.get(key);
    assert(typeof value === "number", `${key} is a number`);
    return value;
  }

  getString(key: string): string {
    const value = this.get(key);
    assert(typeof value === "string", `${key} is a string`);
    return value;
  }

  getBoolean(key: string): boolean {
    const value = this.get(key);
    assert(typeof value === "boolean", `${key} is true or false`);
    return value;
  }

  getStrings(key: string): readonly string[] {
    const value = this.get(key);
    assert(Array.isArray(value), `${key} is a list`);
    return value as readonly string[];
  }

  getNumbers(key: string): readonly number[] {
    const value = this.get(key);
    assert(Array.isArray(value), `${key} is a list`);
    return value as readonly number[];
  }

  /** Returns null if the key has no value. */
  getOptional<T>(read: (conf: StormConf) => T, key: string): T | null {
    return this.get(key) === null ? null : read(this);
  }

  /** Returns the value without checking its type. */
  get(key: string): unknown {
    assert(Object.hasOwn(knownKeys, key), `${key} is a known key`);
    return this.values[key] ?? null;
  }
}

/** All keys that have a default, by Storm's names. */
const defaults: Conf = Object.freeze(
  Object.fromEntries(
    Object.entries(knownKeys).flatMap(([key, spec]) => (spec.default === undefined ? [] : [[key, spec.default]])),
  ),
);

/** The prefixes of Storm's keys, such as `nimbus`. */
const families = new Set(Object.keys(knownKeys).map(getFamily));

function getFamily(key: string): string {
  return key.split(".")[0] ?? key;
}

export interface CheckedConf {
  /** One sentence for each key that is probably misspelt. */
  readonly warnings: readonly Text[];
  /** A sentence for each key that has no effect on storm-lab's own engine. Apache Storm may use it. */
  readonly ignored: Readonly<Record<string, Text>>;
  /** An SL-CONF-REFUSED error for each key that Apache Storm supports but storm-lab's engine does not. */
  readonly refusals: Readonly<Record<string, StormLabError>>;
}

/** Connection settings that storm-lab's clients do not support, even if the cluster does. */
const connectionKeys: ReadonlySet<string> = new Set([
  "storm.thrift.transport",
  "nimbus.thrift.transport",
  "nimbus.thrift.client.use.tls",
  "drpc.thrift.transport",
  "storm.zookeeper.ssl.enable",
]);

/**
 * Returns the configuration if storm-lab's engine supports it, and otherwise throws the first of `refusals`.
 * `submitted` is set if the configuration belongs to a submitted topology.
 */
export function checkForOwnEngine<T extends Pick<CheckedConf, "refusals">>(
  checked: T,
  submitted?: { readonly isJava: boolean },
): T {
  for (const [key, refusal] of Object.entries(checked.refusals)) {
    if (submitted !== undefined && knownKeys[key]?.isForSubmit) continue;
    if (!(submitted?.isJava && (knownKeys[key]?.isForJava || isDaemonKey(key)))) throw refusal;
  }
  return checked;
}

/**
 * Returns the unsupported daemon keys in a Java topology's conf. They would be errors in storm.yaml, but are harmless
 * in a topology, where Storm ignores them too.
 */
export function findIgnoredKeys(conf: Conf): string[] {
  const ofDaemons = Object.entries(conf).filter(([key]) => isDaemonKey(key) && !connectionKeys.has(key));
  return Object.keys(checkConf(Object.fromEntries(ofDaemons), () => "").refusals);
}

/** Only daemons read these keys, from their own storm.yaml. */
function isDaemonKey(key: string): boolean {
  return /^(nimbus|supervisor|ui|logviewer|drpc\.https?|multitenant|blacklist|resource\.aware)\./.test(key);
}

/**
 * Throws SL-CONF-VALUE for the first value that is not permitted, and SL-CONF-REFUSED for a key that storm-lab cannot
 * honour on any cluster.
 */
export function checkConf(values: Conf, locate: LocateKey): CheckedConf {
  const warnings: Text[] = [];
  const ignored: Record<string, Text> = {};
  const refusals: Record<string, StormLabError> = {};
  for (const [key, value] of Object.entries(values)) {
    const spec = Object.hasOwn(knownKeys, key) ? knownKeys[key] : undefined;
    if (spec === undefined) {
      const guess = suggestKey(key);
      if (guess !== null)
        warnings.push({
          en: `${locate(key)} ${key} is not a Storm key; did you mean ${guess}?`,
          zh: `${locate(key)} ${key} 不是 Storm 的配置项；是否应为 ${guess}？`,
        });
      else if (families.has(getFamily(key))) ignored[key] = describeIgnored(locate(key), key, unused);
      continue;
    }
    if (isSameValue(value, spec.default)) continue;
    if (!spec.rule.isValid(value))
      throw badValueError(describeValue(locate(key), key, value), key, spec.rule.wants, spec.default);
    if (spec.honoured === "refused") {
      const refusal = refusedValueError(describeValue(locate(key), key, value), spec.why, spec.default);
      if (connectionKeys.has(key)) throw refusal;
      refusals[key] = refusal;
    }
    if (spec.honoured === "no") ignored[key] = describeIgnored(locate(key), key, spec.why);
  }
  return { warnings, ignored, refusals };
}

/**
 * Returns the known key that `key` is probably a misspelling of. Returns null if `key` is known or nothing is similar.
 */
export function suggestKey(key: string): string | null {
  if (Object.hasOwn(knownKeys, key)) return null;
  const known = Object.keys(knownKeys);
  const nearest = findNearest(key, known, 1);
  if (nearest !== null || key.length < 10) return nearest;
  // Two substituted letters usually mean a different word and not a typo: host and port, or min and max.
  const candidates = known.filter((one) => one.length !== key.length || sortLetters(one) === sortLetters(key));
  return findNearest(key, candidates, 2);
}

function sortLetters(key: string): string {
  return [...key.toLowerCase().replaceAll(/[-_.]/g, "")].sort().join("");
}

/** Undefined counts as null. */
function isSameValue(a: unknown, b: unknown): boolean {
  return writeJson(a ?? null) === writeJson(b ?? null);
}

const unused = { en: "storm-lab does not use it", zh: "storm-lab 不使用此配置" };

function describeIgnored(location: string, key: string, why: Text): Text {
  return { en: `${location} ${key} is ignored: ${why.en}`, zh: `${location} ${key} 被忽略：${why.zh}` };
}

function describeValue(location: string, key: string, value: unknown): Text {
  const shown = formatValue(redactConf({ [key]: value })[key]);
  return { en: `${location} ${key} is ${shown}`, zh: `${location} ${key} 是 ${shown}` };
}

function formatValue(value: unknown): string {
  return truncateText(value === undefined ? String(value) : writeJson(value), shownMax);
}

const shownMax = 100;

function badValueError(what: Text, key: string, wants: Text, byDefault: unknown): StormLabError {
  return confValueError({
    what,
    why: { en: `${key} must be ${wants.en}`, zh: `${key} 必须是${padLatinStart(wants.zh)}` },
    hint: {
      en: `set it to ${wants.en}; ${byDefault === undefined ? "Storm has no default" : `Storm's default is ${formatValue(byDefault)}`}`,
      zh: `请将其设为${padLatinStart(wants.zh)}；${byDefault === undefined ? "Storm 没有默认值" : `Storm 的默认值是 ${formatValue(byDefault)}`}`,
    },
  });
}

const refusedValueError = defineError({
  code: "SL-CONF-REFUSED",
  meaning: {
    en: "storm-lab does not support this value for a Storm key. It stops with an error so that you do not rely on the setting.",
    zh: "storm-lab 不支持某个 Storm 配置项的此取值。为避免误以为该值已生效，storm-lab 会直接报错。",
  },
  hint: {
    en: "Remove the line, or use Apache Storm for this feature. See `storm-lab docs storm-yaml` for a description of each key.",
    zh: "请删除该行；如需此功能，请改用 Apache Storm。各配置项的说明见 `storm-lab docs storm-yaml`。",
  },
  exitCode: exitCodes.unsupported,
  describe: (what: Text, why: Text, byDefault: unknown) => ({
    what: { en: `${what.en}, but storm-lab does not support this`, zh: `${what.zh}，但 storm-lab 不支持` },
    why,
    hint: {
      en: `remove this setting${byDefault === undefined ? "" : `; storm-lab supports only ${formatValue(byDefault)}`}`,
      zh: `请删除此设置${byDefault === undefined ? "" : `；storm-lab 只支持 ${formatValue(byDefault)}`}`,
    },
  }),
});
