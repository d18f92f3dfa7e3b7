/** The codes of this module's errors. SL-CONF-VALUE is topology's, which checks its own keys too. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const confErrorCodes: ErrorCodes = {
  "SL-CONF-FILE": {
    meaning: "A storm.yaml cannot be read, is not YAML, or holds no keys with values.",
    hint: "Correct the line that is named: spaces instead of tabs, a space after each colon and dash.",
    zh: {
      meaning: "storm.yaml 无法读取、不是合法的 YAML，或内容不是键值对。",
      hint: "改正出错的那一行：用空格不用制表符，冒号和短横后面要有空格。",
    },
  },
  "SL-CONF-OVERRIDE": {
    meaning: "A -c option is not of the form key=value.",
    hint: "Write -c nimbus.thrift.port=6627.",
    zh: { meaning: "-c 选项的写法不是 键=值。", hint: "例如 -c nimbus.thrift.port=6627。" },
  },
  "SL-CONF-REFUSED": {
    meaning: "storm-lab does not support this value of a Storm key. It stops, so that you do not rely on the value.",
    hint: "Leave the line out, or use Apache Storm for this feature. `storm-lab docs storm-yaml` describes each key.",
    zh: {
      meaning: "storm-lab 不支持某个 Storm 配置项的这个值。忽略它会让你误以为它已生效，所以直接报错。",
      hint: "去掉这一行；确实需要这个功能就改用 Apache Storm。各配置项的说明见 storm-lab docs storm-yaml。",
    },
  },
};
