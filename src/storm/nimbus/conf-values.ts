/** Reads values of a conf that came over the wire, where a number may be missing. */

export type ConfObject = Readonly<Record<string, unknown>>;

/** Returns `missing` when the key is absent, null or not a number. */
export function getConfNumber(conf: ConfObject, key: string, missing: number): number {
  const value = Object.hasOwn(conf, key) ? conf[key] : undefined;
  return typeof value === "number" && Number.isFinite(value) ? value : missing;
}
