/** Storm's configuration for a daemon or a client. All keys are checked once, then read by name. */
import { assert, exitCodes, findNearest, StormLabError, truncateText, writeJson } from "../../platform/base/index.ts";
import type { Conf } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";
import { redactConf } from "./secrets.ts";

/** Returns in words where a value is set, such as `conf/storm.yaml:7`. */
export type LocateKey = (key: string) => string;

/**
 * The checked configuration. It never changes. A getter throws if Storm has no such key, or if the value is of another kind: that is a
 * mistake in the calling code.
 */
export class StormConf {
  /** All known keys with their values, and the author's own keys. */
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

  /** Returns the value without a check of its kind. */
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

/** The first words of Storm's keys. */
const families = new Set(Object.keys(knownKeys).map(getFamily));

function getFamily(key: string): string {
  return key.split(".")[0] ?? key;
}

export interface CheckedConf {
  /** One sentence for each key that is probably misspelt. */
  readonly warnings: readonly string[];
  /** A sentence for each key that has no effect on storm-lab's own engine. Apache Storm may use it. */
  readonly ignored: Readonly<Record<string, string>>;
  /** SL-CONF-REFUSED for each key that storm-lab's own engine cannot honour. Apache Storm can. */
  readonly refusals: Readonly<Record<string, StormLabError>>;
}

/** The keys that say how to connect. storm-lab's clients do not support them, whatever the cluster can do. */
const ofConnections: ReadonlySet<string> = new Set([
  "storm.thrift.transport",
  "nimbus.thrift.transport",
  "nimbus.thrift.client.use.tls",
  "drpc.thrift.transport",
  "storm.zookeeper.ssl.enable",
]);

/** Returns the configuration for storm-lab's own engine. Throws the first of its refusals. `submitted`: the topology that brings it. */
export function checkForOwnEngine<T extends Pick<CheckedConf, "refusals">>(
  checked: T,
  submitted?: { readonly isJava: boolean },
): T {
  for (const [key, refusal] of Object.entries(checked.refusals)) {
    if (submitted !== undefined && knownKeys[key]?.isForSubmit) continue;
    if (!(submitted?.isJava && (knownKeys[key]?.isForJava || isOfDaemons(key)))) throw refusal;
  }
  return checked;
}

/** Returns the keys of a Java topology's conf that storm.yaml may not have here, and that Apache Storm ignores in a topology. */
export function findIgnoredKeys(conf: Conf): string[] {
  const ofDaemons = Object.entries(conf).filter(([key]) => isOfDaemons(key) && !ofConnections.has(key));
  return Object.keys(checkConf(Object.fromEntries(ofDaemons), () => "").refusals);
}

/** Only daemons read these keys, from their own storm.yaml. */
function isOfDaemons(key: string): boolean {
  return /^(nimbus|supervisor|ui|logviewer|drpc\.https?|multitenant|blacklist|resource\.aware)\./.test(key);
}

/**
 * Throws SL-CONF-VALUE for the first value that is not permitted, and SL-CONF-REFUSED for a key that storm-lab cannot honour on any
 * cluster.
 */
export function checkConf(values: Conf, locate: LocateKey): CheckedConf {
  const warnings: string[] = [];
  const ignored: Record<string, string> = {};
  const refusals: Record<string, StormLabError> = {};
  for (const [key, value] of Object.entries(values)) {
    const spec = Object.hasOwn(knownKeys, key) ? knownKeys[key] : undefined;
    if (spec === undefined) {
      const guess = suggestKey(key);
      if (guess !== null) warnings.push(`${locate(key)} ${key} is not a Storm key; did you mean ${guess}?`);
      else if (families.has(getFamily(key)))
        ignored[key] = `${locate(key)} ${key} is ignored: storm-lab does not use it`;
      continue;
    }
    if (isSameValue(value, spec.default)) continue;
    if (!spec.rule.isValid(value))
      throw badValueError(`${locate(key)} ${key} is ${formatRedacted(key, value)}`, key, spec.rule.wants, spec.default);
    if (spec.honoured === "refused") {
      const refusal = refusedValueError(
        `${locate(key)} ${key} is ${formatRedacted(key, value)}`,
        spec.why,
        spec.default,
      );
      if (ofConnections.has(key)) throw refusal;
      refusals[key] = refusal;
    }
    if (spec.honoured === "no") ignored[key] = `${locate(key)} ${key} is ignored: ${spec.why}`;
  }
  return { warnings, ignored, refusals };
}

/** Returns the key that is probably meant. Null: the key is known, or it is similar to none. */
export function suggestKey(key: string): string | null {
  if (Object.hasOwn(knownKeys, key)) return null;
  return findNearest(key, Object.keys(knownKeys), Math.max(1, Math.floor(key.length / 5)));
}

/** Undefined counts as null. */
function isSameValue(a: unknown, b: unknown): boolean {
  return writeJson(a ?? null) === writeJson(b ?? null);
}

function formatRedacted(key: string, value: unknown): string {
  return formatValue(redactConf({ [key]: value })[key]);
}

function formatValue(value: unknown): string {
  return truncateText(value === undefined ? String(value) : writeJson(value), shownMax);
}

const shownMax = 100;

function badValueError(what: string, key: string, wants: string, byDefault: unknown): StormLabError {
  return new StormLabError({
    code: "SL-CONF-VALUE",
    what,
    why: `${key} must be ${wants}`,
    hint: `set it to ${wants}; ${byDefault === undefined ? "Storm does not set it" : `Storm's default is ${formatValue(byDefault)}`}`,
    exitCode: exitCodes.usage,
  });
}

function refusedValueError(what: string, why: string, byDefault: unknown): StormLabError {
  return new StormLabError({
    code: "SL-CONF-REFUSED",
    what: `${what}, but storm-lab does not support this`,
    why,
    hint: `remove this setting${byDefault === undefined ? "" : `; storm-lab supports only ${formatValue(byDefault)}`}`,
    exitCode: exitCodes.unsupported,
  });
}
