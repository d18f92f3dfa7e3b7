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
      { en: "the nimbus hosts that clients on this machine use", zh: "这里的客户端到哪里找 nimbus" },
    ],
  ],
  summary: { en: "print the local value of a storm.yaml key", zh: "打印 storm.yaml 某个配置项在本机的值" },
  args: [{ name: "<key>", summary: { en: "such as nimbus.thrift.port", zh: "例如 nimbus.thrift.port" } }],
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
        what: { en: `"${key}" is not set, and Storm has no such key`, zh: `没有设置“${key}”，Storm 也没有这个配置项` },
        why: {
          en: "it is misspelt, or it is your own key and is set in another file",
          zh: "它拼错了，或者它是你自己的配置项，写在另一个文件里",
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
    en: "A key is neither one of Storm's nor set in the configuration that was read.",
    zh: "Storm 没有这个配置项，读取的配置文件里也没有设置它。",
  },
  hint: {
    en: "`storm-lab docs storm-yaml` lists the keys; --config names another file.",
    zh: "storm-lab docs storm-yaml 列出所有配置项；--config 可以指定别的文件。",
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
          ? suggest({ en: "{0}   lists the keys", zh: "{0}   列出所有配置项" }, "storm-lab docs storm-yaml")
          : suggestCommand(`storm-lab ${command} ${guess}`),
    };
  },
});
