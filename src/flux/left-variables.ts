/**
 * Handles variables without a value. With a filter they stay in the text, with a warning, as in Storm: `${HOME}` may be meant for a shell.
 * Without a filter nothing could have replaced them, so this is an error, also as in Storm.
 */
import { exitCodes, StormLabError } from "../base/index.ts";
import type { YamlPath } from "../conf/index.ts";
import type { PlaceOf } from "./places.ts";
import { type VariableSources, variablesIn } from "./variables.ts";

/** Returns a warning for each variable that is part of a value. Variables in comments do not matter. Throws SL-FLUX-VARIABLE. */
export function leftVariables(
  value: unknown,
  left: ReadonlySet<string>,
  placeOf: PlaceOf,
  sources: VariableSources,
): string[] {
  if (left.size === 0) return [];
  return textsIn(value, []).flatMap(({ text, path }) =>
    variablesIn(text)
      .filter((name) => left.has(name))
      .map((name) => {
        const place = placeOf(path);
        if (!isAskedFor(name, sources)) throw unfilledVariable(place, name);
        return `${place} \${${name}} has no value and stays as it is`;
      }),
  );
}

export function unfilledVariable(place: string, name: string): StormLabError {
  const inEnvironment = name.startsWith(environmentPrefix);
  const option = inEnvironment ? "--env-filter" : "--filter FILE.properties";
  const line = inEnvironment ? `export ${name.slice(environmentPrefix.length)}=VALUE` : `${name}=VALUE`;
  return new StormLabError({
    code: "SL-FLUX-VARIABLE",
    what: { en: `${place} \${${name}} has no value`, zh: `${place} \${${name}} 没有值` },
    why: inEnvironment
      ? { en: "variables of the environment are filled in with --env-filter", zh: "加上 --env-filter 才会填入环境变量" }
      : { en: "its value comes from the file that --filter names", zh: "它的值来自 --filter 指定的文件" },
    hint: {
      en: `add ${option} behind the YAML file, and ${inEnvironment ? "first type" : "write into FILE.properties"}: ${line}`,
      zh: `在 YAML 文件后面加上 ${option}，并${inEnvironment ? "先输入" : "在 FILE.properties 里写上"}：${line}`,
    },
    exitCode: exitCodes.usage,
  });
}

const environmentPrefix = "ENV-";

function isAskedFor(name: string, { properties, environment }: VariableSources): boolean {
  return properties !== null || (name.startsWith(environmentPrefix) && environment !== null);
}

function textsIn(value: unknown, path: YamlPath): { readonly text: string; readonly path: YamlPath }[] {
  if (typeof value === "string") return [{ text: value, path }];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => [
    ...(Array.isArray(value) ? [] : textsIn(key, [...path, key])),
    ...textsIn(each, [...path, key]),
  ]);
}
