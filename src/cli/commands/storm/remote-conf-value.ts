/** `storm-lab remoteconfvalue KEY` prints nimbus' value of a key, like Storm's command. */

import { readJson } from "../../../platform/base/index.ts";
import { defineCommand } from "../../define-command.ts";
import { withNimbus } from "../shared/nimbus-call.ts";
import { clientOptions } from "../shared/storm-conf.ts";
import { printConfValue, unknownKeyError } from "./conf-value.ts";

export const remoteConfValueCommand = defineCommand({
  name: "remoteconfvalue",
  examples: [
    [
      "remoteconfvalue topology.message.timeout.secs",
      { en: "show the default message timeout on nimbus", zh: "查看 nimbus 上默认的消息超时时间" },
    ],
  ],
  summary: {
    en: "print the value of a storm.yaml key on nimbus",
    zh: "打印 storm.yaml 某个配置项在 nimbus 上的值",
  },
  args: [
    { name: "<key>", summary: { en: "the key, such as nimbus.thrift.port", zh: "配置项，例如 nimbus.thrift.port" } },
  ],
  options: clientOptions,
  run: async (context, input) => {
    const key = input.args.key;
    const json = await withNimbus(context, input, "remoteconfvalue", (calls) => calls.getNimbusConf());
    const conf = readJson(json) as Readonly<Record<string, unknown>>;
    if (!Object.hasOwn(conf, key)) {
      throw unknownKeyError(key, Object.keys(conf), "remoteconfvalue", {
        what: { en: `"${key}" is not set on nimbus`, zh: `nimbus 上未设置“${key}”` },
        why: {
          en: "the key is misspelt, or is not part of the nimbus configuration",
          zh: "配置项拼写有误，或不属于 nimbus 的配置",
        },
      });
    }
    printConfValue(context, key, conf[key]);
  },
});
