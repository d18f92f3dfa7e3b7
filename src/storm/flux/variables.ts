/**
 * Property substitution replaces `${key}` in a Flux file before it is read as YAML, so that a value may be a list.
 * Source: Storm's FluxParser, 2.8. Storm replaces one variable in a line, and storm-lab replaces all.
 */
import { pushAll } from "../../platform/base/index.ts";

export interface VariableSources {
  /** The properties of `--filter`. Null means that it was not given. */
  readonly properties: ReadonlyMap<string, string> | null;
  /** The values for `${ENV-NAME}` with `--env-filter`. Null means that it was not given. */
  readonly environment: Readonly<Record<string, string>> | null;
}

export interface FilledText {
  readonly text: string;
  /**
   * Maps each line of the substituted text to its 1-based line in the file. They differ if a value contains newlines.
   */
  readonly lines: readonly number[];
  /** The names of variables without a value. They stay in the text. */
  readonly left: ReadonlySet<string>;
}

export function fillVariables(source: string, from: VariableSources): FilledText {
  const lines: number[] = [];
  const left = new Set<string>();
  const filled = source.split("\n").map((line, index) => {
    const text = line.replaceAll(variable, (match, name: string) => {
      const value = lookUpVariable(name, from);
      if (value === undefined) left.add(name);
      return value ?? match;
    });
    pushAll(
      lines,
      text.split("\n").map(() => index + 1),
    );
    return text;
  });
  return { text: filled.join("\n"), lines, left };
}

/** Returns the names of the variables in a text. */
export function listVariables(text: string): string[] {
  return [...text.matchAll(variable)].map(([, name = ""]) => name);
}

const variable = /\$\{([^}]+)\}/g;

function lookUpVariable(name: string, { properties, environment }: VariableSources): string | undefined {
  const [, inEnvironment] = /^ENV-(.+)$/.exec(name) ?? [];
  if (inEnvironment !== undefined && environment !== null) return environment[inEnvironment];
  const [, list, index] = /^(.+)\[(\d+)\]$/.exec(name) ?? [];
  if (list === undefined) return properties?.get(name);
  return getElement(properties?.get(list), Number(index));
}

/** Returns an element of a text such as `["a", "b"]`. */
function getElement(list: string | undefined, index: number): string | undefined {
  const element = list?.trim().slice(1, -1).split(",")[index]?.trim();
  return element?.replace(/^(["'])(.*)\1$/, "$2");
}
