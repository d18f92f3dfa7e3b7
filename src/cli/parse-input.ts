/**
 * Converts arguments and options to their declared types. `define-command.ts` mirrors these rules at the type level.
 */
import type { ArgumentSpec, CommandSpec, OptionSpec, ParsedInput } from "./command.ts";

/** A raw value from commander. */
export type RawValue = string | number | boolean | readonly string[] | undefined;

/**
 * Converts the arguments, which `values` lists in declaration order. An omitted list becomes an empty list. Throws
 * SL-COMMAND-VALUE.
 */
export function parseArguments({ args = [] }: CommandSpec, values: readonly RawValue[]): ParsedInput["args"] {
  return Object.fromEntries(
    args.map((spec, index) => {
      const name = spec.name.replace(/^[<[]|(\.{3})?[>\]]$/g, "");
      return [name, parseValue(spec, name, values[index])];
    }),
  );
}

/**
 * Converts the options. An omitted switch becomes false, and an omitted repeatable option becomes an empty list. Throws
 * SL-COMMAND-VALUE.
 */
export function parseOptions(
  { options = [] }: CommandSpec,
  values: Readonly<Record<string, RawValue>>,
): ParsedInput["options"] {
  const parsed: Record<string, unknown> = {};
  for (const spec of options) {
    const flag = findLongFlag(spec.flags);
    // A negated flag such as `--no-faults` is just another value of `--faults <kinds>`.
    const isSecondForm = options.some(
      ({ flags }) => flags.includes(`${flag.replace("--no-", "--")} <`) && flags !== spec.flags,
    );
    if (spec.passedOn === true || isSecondForm) continue;
    const name = toOptionName(flag);
    const value = parseValue(spec, flag, values[name] ?? getOmittedValue(spec));
    if (value !== undefined) parsed[name] = value;
  }
  return parsed;
}

function getOmittedValue({ flags, repeatable = false }: OptionSpec): RawValue {
  if (!/[<[]/.test(flags)) return false;
  return repeatable ? [] : undefined;
}

function parseValue({ type }: ArgumentSpec | OptionSpec, name: string, value: RawValue): unknown {
  if (type === undefined || value === undefined || typeof value === "boolean") return value;
  return typeof value === "object" ? value.map((text) => type.parse(text, name)) : type.parse(String(value), name);
}

/** Returns the long form in an option's syntax, such as `--workers` for `-w, --workers <count>`. */
export function findLongFlag(flags: string): string {
  return /--[\w-]+/.exec(flags)?.[0] ?? "";
}

/** Returns the key of an option's value, such as `dryRun` for `--dry-run`, and `wait` for `--no-wait`. */
export function toOptionName(flag: string): string {
  return flag.replace(/^--(no-)?/, "").replace(/-(.)/g, (_all, letter: string) => letter.toUpperCase());
}
