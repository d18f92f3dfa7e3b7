/**
 * The options for a Flux (YAML) topology. The Flux loader parses them from the arguments after the file name, both in
 * the client and on every worker.
 */
import type { OptionSpec } from "../../command.ts";

export const fluxOptions = [
  {
    flags: "-f, --filter <file>",
    summary: {
      en: "a file with lines key=value: the values of the variables in a YAML topology",
      zh: "用于 YAML topology：变量的值，每行一个 key=value",
    },
    passedOn: true,
  },
  {
    flags: "-e, --env-filter",
    summary: {
      en: `replace \${ENV-NAME} in a YAML topology by the environment variable NAME`,
      zh: `用于 YAML topology：\${ENV-NAME} 代表环境变量 NAME`,
    },
    passedOn: true,
  },
] as const satisfies readonly OptionSpec[];
