/** Redacts the secrets in a configuration, so that it can be displayed. */
import { hiddenText, isSecretName, redactSecrets } from "../../platform/base/index.ts";
import type { Conf } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";

/** Known keys declare whether they are secret. Other keys are judged by their names. */
export function isSecretKey(key: string): boolean {
  const spec = Object.hasOwn(knownKeys, key) ? knownKeys[key] : undefined;
  return spec === undefined ? isSecretName(key) : spec.isSecret === true;
}

/** A secret key without a value is shown as not set. */
export function redactConf(conf: Conf): Conf {
  return Object.fromEntries(
    Object.entries(conf).map(([key, value]) => [
      key,
      isSecretKey(key) && (value ?? null) !== null ? hiddenText : redactNested(value),
    ]),
  );
}

/** Redacts the secrets nested in any JSON value. */
export function redactNested(value: unknown): unknown {
  if (typeof value === "string") return redactSecrets(value);
  if (Array.isArray(value)) return value.map(redactNested);
  return typeof value === "object" && value !== null ? redactConf(value as Conf) : value;
}
