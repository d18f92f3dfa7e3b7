/** The options with which a command asks for Kafka, Redis or MySQL. */

import type { Text } from "../../../platform/i18n/index.ts";
import { allServices, canLoadSql, type Service } from "../../../services/index.ts";
import type { OptionSpec, Refusal, ValueType } from "../../command.ts";
import { badOptionError } from "./option-values.ts";

/** A comma-separated subset of `choices`. Also accepts spaces, which PowerShell substitutes for the commas. */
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
  summary: { en: "start mysql and load this .sql file into it", zh: "启动 mysql，并载入这个 .sql 文件" },
} as const satisfies OptionSpec;

export const allowHostOption = {
  flags: "--allow-host <host>",
  javaOnly: true,
  type: {
    parse: (text: string, name: string) => {
      if (/^([\w.-]+|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i.test(text)) return text;
      throw badOptionError(name, text, {
        en: "a host name or address, without a port",
        zh: "主机名或地址，不带端口",
      });
    },
  },
  repeatable: true,
  summary: {
    en: "allow a Java program that uses storm-lab's kafka, redis or mysql to also connect to this host",
    zh: "允许使用 storm-lab 的 kafka、redis 或 mysql 的 Java 程序同时连接此主机",
  },
} as const satisfies OptionSpec;

export const serviceOptions = [
  {
    flags: "--with <services>",
    type: choiceList(allServices),
    repeatable: true,
    summary: {
      en: "run kafka, redis or mysql (comma-separated) until this command exits",
      zh: "在此命令运行期间启动 kafka、redis 或 mysql（用逗号分隔）",
    },
  },
  sqlOption,
] as const satisfies readonly OptionSpec[];

/** The parsed service options. For `up`, `--with` also accepts values that are not services. */
interface ServiceInput {
  readonly options: {
    readonly with?: readonly (readonly string[])[];
    readonly sql: readonly string[];
    readonly allowHost?: readonly string[];
  };
}

export const untilOption = {
  flags: "--until <end>",
  choices: ["idle", "ctrl-c"],
  summary: {
    en: "when to stop a local run (default: on Ctrl-C if it reads from Kafka, otherwise when idle)",
    zh: "本地运行的结束时机（默认：读取 Kafka 时持续到按下 Ctrl-C，否则在空闲时结束）",
  },
} as const satisfies OptionSpec;

export const clusterHasServices: Text = {
  en: "a topology on a cluster uses that cluster's services",
  zh: "集群上的 topology 使用的是那个集群的服务",
};

export const runsUntilKilled: Refusal = {
  why: { en: "a topology on a cluster runs until it is killed", zh: "集群上的 topology 会一直运行，直到被终止" },
};

export interface ServiceRequest {
  readonly services: readonly Service[];
  readonly sqlFiles: readonly string[];
  readonly allowedHosts: readonly string[];
}

export function parseServiceRequest({ options }: ServiceInput): ServiceRequest {
  const named = [...(options.with ?? []).flat(), ...(options.sql.length > 0 ? allServices.filter(canLoadSql) : [])];
  return {
    services: allServices.filter((service) => named.includes(service)),
    sqlFiles: options.sql,
    allowedHosts: options.allowHost ?? [],
  };
}

/** Returns the command-line arguments that reproduce the request. */
export function listRequestWords({ services, sqlFiles, allowedHosts }: ServiceRequest): string[] {
  return [
    ...(services.length === 0 ? [] : ["--with", services.join(",")]),
    ...sqlFiles.flatMap((path) => ["--sql", path]),
    ...allowedHosts.flatMap((host) => ["--allow-host", host]),
  ];
}
