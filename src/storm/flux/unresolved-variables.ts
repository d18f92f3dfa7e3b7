/**
 * Handles unresolved variables as Storm does. With a filter, they are left in the text with a warning, because
 * `${HOME}` may be meant for a shell. Without a filter, they are an error.
 */

import type { StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { YamlPath } from "../conf/index.ts";
import { fluxVariableError } from "./flux-errors.ts";
import type { Locate } from "./source-locations.ts";
import { listVariables, type VariableSources } from "./variables.ts";

/**
 * Returns a warning for each variable that is part of a value. Variables in comments do not matter.
 * Throws SL-FLUX-VARIABLE.
 */
export function checkUnresolvedVariables(
  value: unknown,
  left: ReadonlySet<string>,
  locate: Locate,
  sources: VariableSources,
): Text[] {
  if (left.size === 0) return [];
  return findStrings(value, []).flatMap(({ text, path }) =>
    listVariables(text)
      .filter((name) => left.has(name))
      .map((name) => {
        const location = locate(path);
        if (!isFilterEnabled(name, sources)) throw unresolvedVariableError(location, name);
        return {
          en: `${location} \${${name}} has no value and was left unchanged`,
          zh: `${location} \${${name}} 没有值，保持原样`,
        };
      }),
  );
}

export function unresolvedVariableError(location: string, name: string): StormLabError {
  const inEnvironment = name.startsWith(environmentPrefix);
  const option = inEnvironment ? "--env-filter" : "--filter FILE.properties";
  const line = inEnvironment ? `export ${name.slice(environmentPrefix.length)}=VALUE` : `${name}=VALUE`;
  return fluxVariableError({
    what: { en: `${location} \${${name}} has no value`, zh: `${location} \${${name}} 没有值` },
    why: inEnvironment
      ? { en: "environment variables are substituted only with --env-filter", zh: "加上 --env-filter 才会填入环境变量" }
      : { en: "the value is read from the file specified by --filter", zh: "该值从 --filter 指定的文件中读取" },
    hint: {
      en: `add ${option} after the YAML file name, and ${inEnvironment ? "first run" : "add this line to FILE.properties"}: ${line}`,
      zh: `请在 YAML 文件名后加上 ${option}，并${inEnvironment ? "先运行" : "在 FILE.properties 中添加"}：${line}`,
    },
  });
}

const environmentPrefix = "ENV-";

function isFilterEnabled(name: string, { properties, environment }: VariableSources): boolean {
  return properties !== null || (name.startsWith(environmentPrefix) && environment !== null);
}

function findStrings(value: unknown, path: YamlPath): { readonly text: string; readonly path: YamlPath }[] {
  if (typeof value === "string") return [{ text: value, path }];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => [
    ...(Array.isArray(value) ? [] : findStrings(key, [...path, key])),
    ...findStrings(each, [...path, key]),
  ]);
}
