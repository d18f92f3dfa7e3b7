/** The options with which a command asks for Kafka, Redis or MySQL. */
import { allServices, type Service } from "../../platform/base/index.ts";
import type { OptionSpec, ValueType } from "../command.ts";
import { badOptionError } from "./option-values.ts";

/** Some of `choices`, with commas between them. PowerShell passes such a list to a script with blanks instead. */
export function choiceList<const Choice extends string>(choices: readonly Choice[]): ValueType<readonly Choice[]> {
  const wants = { en: `one or more of ${choices.join(", ")}`, zh: `${choices.join("、")} 中的一个或几个` };
  return {
    parse: (text, name) =>
      text.split(/[, ]+/).map((item) => {
        const choice = choices.find((each) => each === item.toLowerCase());
        if (choice === undefined) throw badOptionError(name, text, wants);
        return choice;
      }),
  };
}

export const sqlOption = {
  flags: "--sql <file>",
  repeatable: true,
  summary: { en: "start mysql, and load this .sql file into it", zh: "启动 mysql，并载入这个 .sql 文件" },
} as const satisfies OptionSpec;

export const serviceOptions = [
  {
    flags: "--with <services>",
    type: choiceList(allServices),
    repeatable: true,
    summary: {
      en: "start kafka, redis or mysql until this command ends; put commas between several",
      zh: "启动 kafka、redis 或 mysql，直到这条命令结束；多个之间用逗号分隔",
    },
  },
  sqlOption,
] as const satisfies readonly OptionSpec[];

/** `--with` of `up` also has values that are no services. */
interface ServiceInput {
  readonly options: { readonly with: readonly (readonly string[])[]; readonly sql: readonly string[] };
}

export interface ServiceRequest {
  readonly services: readonly Service[];
  readonly sqlFiles: readonly string[];
}

export function parseServiceRequest({ options }: ServiceInput): ServiceRequest {
  const named = [...options.with.flat(), ...(options.sql.length > 0 ? ["mysql"] : [])];
  return { services: allServices.filter((service) => named.includes(service)), sqlFiles: options.sql };
}
