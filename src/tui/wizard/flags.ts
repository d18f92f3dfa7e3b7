/** Reads the wizard's answers from flags. */

import { allowSourceRule, formatHosts, isAutomaticPorts, parseHosts } from "../../../provision/index.ts";
import { commandValueError, padLatinStart, type StormLabError, wrongUsageError } from "../../platform/base/index.ts";
import { type Answers, formatServices, noServices, parseServices } from "./answers.ts";
import { parseViewers } from "./viewers.ts";

/** The parsed flags, keyed by their long names in camel case. */
export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

/** Returns only the answers whose flags were given. Throws SL-COMMAND-VALUE, or SL-USAGE for flags that conflict. */
export function parseAnswerFlags(options: Flags): Partial<Answers> {
  if (options.nodes !== undefined && options.supervisors !== undefined)
    throw conflictingFlagsError("--nodes", "--supervisors");
  if (options.up === true && options.print === true) throw conflictingFlagsError("--up", "--print");
  const target = options.target as Answers["target"] | undefined;
  if (options.hosts !== undefined && (target ?? "ssh") !== "ssh")
    throw conflictingFlagsError(`--target ${target}`, "--hosts");
  const counts = Object.fromEntries(
    (["zookeeper", "nimbus", "supervisors", "slots", "drpc", "ui"] as const)
      .filter((key) => options[key] !== undefined)
      .map((key) => [key, parseInteger(`--${key}`, options[key])]),
  );
  const printing = options.print === true ? ({ ending: "print" } as const) : {};
  return {
    ...counts,
    ...(options.nodes === undefined ? {} : { supervisors: parseInteger("--nodes", options.nodes) - 1 }),
    ...(target === undefined ? {} : { target }),
    ...(options.hosts === undefined ? {} : { target: "ssh", hosts: parseHostsFlag(String(options.hosts)) }),
    ...(options.engine === undefined ? {} : { engine: options.engine as Answers["engine"] }),
    ...(options.home === undefined ? {} : { home: String(options.home) }),
    ...(options.allow === undefined ? {} : { allow: parseAllowFlag(String(options.allow)) }),
    ...(options.with === undefined ? {} : { with: parseWithFlag(String(options.with)) }),
    ...(options.name === undefined ? {} : { name: String(options.name) }),
    ...(options.pace === undefined ? {} : { pace: options.pace === "storm" ? "storm" : "classroom" }),
    ...(options.ports === undefined ? {} : { ports: parsePorts(String(options.ports)) }),
    ...(options.up === true ? { ending: "up" } : printing),
  };
}

function parsePorts(text: string): Answers["ports"] {
  return text === "classic" || isAutomaticPorts(text) ? text : parseInteger("--ports", text);
}

function parseHostsFlag(text: string): string {
  const hosts = parseHosts(text);
  if (hosts !== null) return formatHosts(hosts);
  throw commandValueError({
    what: { en: `invalid value for --hosts: ${text}`, zh: `--hosts 的值无效：${text}` },
    why: {
      en: "it must be a comma-separated list of names or addresses, such as node1,student@node2,192.168.1.13:2222",
      zh: "必须是用逗号分隔的主机名或 IP 地址，例如 node1,student@node2,192.168.1.13:2222",
    },
    hint: {
      en: "pass a list in this form to --hosts",
      zh: "请按此格式指定 --hosts 后重试",
    },
  });
}

function parseAllowFlag(text: string): string {
  const viewers = parseViewers(text);
  if (viewers !== null) return viewers;
  throw commandValueError({
    what: { en: `invalid value for --allow: ${text}`, zh: `--allow 的值无效：${text}` },
    why: { en: `each entry must be ${allowSourceRule.en}`, zh: `每一项都必须是${padLatinStart(allowSourceRule.zh)}` },
    hint: { en: "run the command again with a value such as --allow all", zh: "请改用其他值后重试，例如 --allow all" },
  });
}

/** Also accepts spaces, which PowerShell substitutes for the commas in a list. */
function parseWithFlag(text: string): string {
  const names = text.toLowerCase().split(/[, ]+/);
  const entries = parseServices(names.join(","));
  if (text === noServices || entries.length === names.length) return formatServices(entries);
  throw commandValueError({
    what: { en: `invalid value for --with: ${text}`, zh: `--with 的值无效：${text}` },
    why: {
      en: "it must be none, or one or more of kafka, redis and mysql; specify your own server as redis=node1:6379",
      zh: "必须是 none，或 kafka、redis、mysql 中的一个或多个；外部服务器的格式为 redis=node1:6379",
    },
    hint: {
      en: "run the command again with a value such as --with kafka,redis",
      zh: "请改用其他值后重试，例如 --with kafka,redis",
    },
  });
}

function parseInteger(flag: string, value: unknown): number {
  if (/^\d{1,6}$/.test(String(value))) return Number(value);
  const example = `${flag} ${flag === "--ports" ? "free" : 3}`;
  throw commandValueError({
    what: { en: `invalid value for ${flag}: ${String(value)}`, zh: `${flag} 的值无效：${String(value)}` },
    why:
      flag === "--ports"
        ? {
            en: "it must be auto, classic, free, or the first port of a block",
            zh: "必须是 auto、classic、free，或端口段的起始端口",
          }
        : { en: "it must be an integer", zh: "必须是整数" },
    hint: { en: `run the command again with a value such as ${example}`, zh: `请改用其他值后重试，例如 ${example}` },
  });
}

function conflictingFlagsError(one: string, two: string): StormLabError {
  return wrongUsageError({
    what: { en: `${one} and ${two} cannot be used together`, zh: `${one} 和 ${two} 不能同时使用` },
    why: { en: "both options control the same setting", zh: "这两个选项控制的是同一项设置" },
    hint: { en: "remove one of them", zh: "去掉其中一个" },
  });
}
