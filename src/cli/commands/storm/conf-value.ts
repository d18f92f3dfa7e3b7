/** `storm-lab localconfvalue KEY` does the same as Storm's command. */

import {
  defineError,
  exitCodes,
  findNearest,
  suggest,
  suggestCommand,
  writeJson,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { CommandContext } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { confOptions, parseConfSource, readConf } from "../shared/storm-conf.ts";

export const localConfValueCommand = defineCommand({
  name: "localconfvalue",
  examples: [
    [
      "localconfvalue nimbus.seeds",
      { en: "show the nimbus hosts that local clients use", zh: "查看本机客户端使用的 nimbus 主机" },
    ],
  ],
  summary: { en: "print the local value of a storm.yaml key", zh: "打印 storm.yaml 某个配置项在本机的值" },
  args: [
    { name: "<key>", summary: { en: "the key, such as nimbus.thrift.port", zh: "配置项，例如 nimbus.thrift.port" } },
  ],
  options: confOptions,
  run: async (context, input) => {
    const { knownKeys } = await import("../../../storm/conf/index.ts");
    const conf = await readConf(
      context,
      context.openRuntime({ name: "localconfvalue" }),
      parseConfSource(input),
      "client",
    );
    const key = input.args.key;
    if (!Object.hasOwn(conf.values, key)) {
      throw unknownKeyError(key, Object.keys(knownKeys), "localconfvalue", {
        what: {
          en: `"${key}" is not set and is not a Storm configuration key`,
          zh: `“${key}”未设置，也不是 Storm 的配置项`,
        },
        why: {
          en: "the key is misspelt, or is a custom key that is set in another file",
          zh: "配置项拼写有误，或是在其他文件中设置的自定义配置项",
        },
      });
    }
    printConfValue(context, key, conf.values[key]);
  },
});

/** Prints a value as Storm does: a text without quotes, and anything else as JSON. */
export function printConfValue({ globals, stdout }: CommandContext, key: string, value: unknown): void {
  stdout.write(
    globals.output === "text"
      ? `${key}: ${typeof value === "string" ? value : writeJson(value)}\n`
      : `${writeJson({ [key]: value })}\n`,
  );
}

/** The error for an unknown key. Its hint repeats `command` with the key that the user probably meant. */
export const unknownKeyError = defineError({
  code: "SL-CONF-KEY",
  meaning: {
    en: "The key is not a Storm configuration key, and is not set in the configuration that was read.",
    zh: "Storm 没有这个配置项，读取的配置文件里也没有设置它。",
  },
  hint: {
    en: "Run `storm-lab docs storm-yaml` to list the keys, or use --config to read another file.",
    zh: "运行 `storm-lab docs storm-yaml` 查看所有配置项，或用 --config 指定其他文件。",
  },
  exitCode: exitCodes.usage,
  describe: (
    key: string,
    known: readonly string[],
    command: string,
    messages: { readonly what: Text; readonly why: Text },
  ) => {
    const guess = findNearest(key, known, Math.max(2, Math.floor(key.length / 4)));
    return {
      ...messages,
      hint:
        guess === null
          ? suggest({ en: "run `{0}` to list the keys", zh: "运行 `{0}` 查看所有配置项" }, "storm-lab docs storm-yaml")
          : suggestCommand(`storm-lab ${command} ${guess}`),
    };
  },
});
