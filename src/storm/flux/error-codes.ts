/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const fluxErrorCodes: ErrorCodes = {
  "SL-FLUX-FILE": {
    meaning:
      "A YAML topology is not valid YAML or not valid Flux: it has an unknown key, a value of the wrong type, or an id that is " +
      "not defined.",
    hint: "Correct the line that is named. `storm-lab docs topologies/12-yaml` has an example.",
    zh: {
      meaning: "YAML topology 不是合法的 YAML，或不符合 Storm Flux 的格式：有未知的键、类型不对的值，或不存在的 id。",
      hint: "改正错误指出的那一行。storm-lab docs topologies/12-yaml 有一个例子。",
    },
  },
  "SL-FLUX-CLASS": {
    meaning:
      "A YAML topology names a class that does not exist here. You can use FluxShellSpout and FluxShellBolt for programs in any " +
      "language, TypeScript classes as ./file.ts#Name, and a few of Storm's own classes. Other Java classes need Apache Storm.",
    hint: "Name one of these, or submit the file to Apache Storm.",
    zh: {
      meaning:
        "YAML topology 指定的类在这里不存在，或调用方式不对。可以用 FluxShellSpout 和 FluxShellBolt 运行任何语言的程序，" +
        "用 ./file.ts#Name 写 TypeScript 的类，还有几个 Storm 自带的类；其他 Java 类需要 Apache Storm。",
      hint: "改用这些类，或把文件提交给 Apache Storm。",
    },
  },
  "SL-FLUX-VARIABLE": {
    meaning: `A YAML topology has a variable such as \${kafka.topic}, and nothing that gives it a value.`,
    hint: `Add --filter FILE.properties after the file, or --env-filter for variables such as \${ENV-USER}.`,
    zh: {
      meaning: `YAML topology 里有 \${kafka.topic} 这样的变量，却没有为它提供值。`,
      hint: `在文件后面加上 --filter FILE.properties；\${ENV-USER} 这样的变量用 --env-filter。`,
    },
  },
};
