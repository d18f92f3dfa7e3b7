/** Defines the errors for Flux files. Each error includes a line number. */
import { defineError, exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface Problem {
  /** A file and a line, such as `topology.yaml:12`. */
  readonly location: string;
  readonly what: Text;
  readonly why: Text;
}

const othersShown = 8;

const correctIt: Text = { en: "correct the line", zh: "请更正该行" };

/** The first problem becomes the error's message, and the others are listed below it. */
export const fluxFileError = defineError({
  code: "SL-FLUX-FILE",
  meaning: {
    en:
      "A YAML topology is not valid YAML or not valid Flux: it has an unknown key, a value of the wrong type, or an id that is " +
      "not defined.",
    zh: "YAML topology 不是合法的 YAML，或不符合 Storm Flux 的格式：有未知的键、类型不对的值，或不存在的 id。",
  },
  hint: {
    en: "Correct the reported line. For an example, run `storm-lab docs topologies/12-yaml`.",
    zh: "请更正报错的行。运行 `storm-lab docs topologies/12-yaml` 可查看示例。",
  },
  exitCode: exitCodes.usage,
  describe: ([first, ...others]: readonly [Problem, ...Problem[]], hint: Text = correctIt) => ({
    what: withLocation(first.location, first.what),
    why: first.why,
    hint,
    trace: others.slice(0, othersShown).map(({ location, what }) => `${location} ${what.en}`),
  }),
});

/** The error for a class that does not exist, or that cannot be used in this way. */
export const fluxClassError = defineError({
  code: "SL-FLUX-CLASS",
  meaning: {
    en:
      "A YAML topology refers to a class that is not available. You can use FluxShellSpout and FluxShellBolt for " +
      "programs in any language, TypeScript classes in the form ./file.ts#Name, and a few of Storm's built-in classes. " +
      "Other Java classes require Apache Storm.",
    zh:
      "YAML topology 指定的类不可用。可以使用 FluxShellSpout 和 FluxShellBolt 运行任意语言的程序，以 ./file.ts#Name 的形式引用 TypeScript 类，或使用部分 " +
      "Storm 内置类；其他 Java 类需要 Apache Storm。",
  },
  hint: {
    en: "Use one of the supported classes, or submit the file to Apache Storm.",
    zh: "请改用受支持的类，或将文件提交到 Apache Storm。",
  },
  exitCode: exitCodes.usage,
  describe: ({ location, what, why }: Problem, hint: Text) => ({
    what: withLocation(location, what),
    why,
    hint,
  }),
});

/** Prefixes an existing error with its location in the YAML file. */
export function locateError(location: string, error: StormLabError): StormLabError {
  const { what, why, hint } = error.messages;
  const { code, exitCode, trace, cause } = error;
  const message = withLocation(location, what);
  return new StormLabError({ code, what: message, why, hint, exitCode, trace, cause });
}

function withLocation(location: string, what: Text): Text {
  return { en: `${location} ${what.en}`, zh: `${location} ${what.zh}` };
}

export const fluxVariableError = defineError({
  code: "SL-FLUX-VARIABLE",
  meaning: {
    en: `A YAML topology uses a variable, such as \${kafka.topic}, that has no value.`,
    zh: `YAML topology 里有 \${kafka.topic} 这样的变量，却没有为它提供值。`,
  },
  hint: {
    en: `Add --filter FILE.properties after the file name, or --env-filter for variables such as \${ENV-USER}.`,
    zh: `在文件后面加上 --filter FILE.properties；\${ENV-USER} 这样的变量用 --env-filter。`,
  },
  exitCode: exitCodes.usage,
});
