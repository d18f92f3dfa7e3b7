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
      { en: "the default message timeout on nimbus", zh: "nimbus 给 topology 的超时" },
    ],
  ],
  summary: {
    en: "print nimbus's value of a storm.yaml key",
    zh: "打印 storm.yaml 某个配置项在 nimbus 上的值",
  },
  args: [{ name: "<key>", summary: { en: "such as nimbus.thrift.port", zh: "例如 nimbus.thrift.port" } }],
  options: clientOptions,
  run: async (context, input) => {
    const key = input.args.key;
    const json = await withNimbus(context, input, "remoteconfvalue", (calls) => calls.getNimbusConf());
    const conf = readJson(json) as Readonly<Record<string, unknown>>;
    if (!Object.hasOwn(conf, key)) {
      throw unknownKeyError(key, Object.keys(conf), "remoteconfvalue", {
        what: { en: `nimbus has no ${key}`, zh: `nimbus 没有 ${key}` },
        why: {
          en: "it is misspelt, or it is not a key of nimbus' configuration",
          zh: "它拼错了，或者它不是 nimbus 的配置项",
        },
      });
    }
    printConfValue(context, key, conf[key]);
  },
});
