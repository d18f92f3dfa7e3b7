/**
 * The options for a Flux (YAML) topology. The Flux loader parses them from the arguments after the file name, both in
 * the client and on every worker.
 */
import type { OptionSpec } from "../../command.ts";

export const fluxOptions = [
  {
    flags: "-f, --filter <file>",
    summary: {
      en: "a file of key=value lines that sets the variables in a YAML topology",
      zh: "用于 YAML topology：变量的值，每行一个 key=value",
    },
    passedOn: true,
  },
  {
    flags: "-e, --env-filter",
    summary: {
      en: `replace \${ENV-NAME} in a YAML topology with the environment variable NAME`,
      zh: `用于 YAML topology：\${ENV-NAME} 代表环境变量 NAME`,
    },
    passedOn: true,
  },
] as const satisfies readonly OptionSpec[];
