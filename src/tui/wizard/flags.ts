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
    what: { en: `--hosts cannot be ${text}`, zh: `--hosts 不能是 ${text}` },
    why: {
      en: "it must be a list of names or addresses with commas, such as node1,student@node2,192.168.1.13:2222",
      zh: "它必须是用逗号隔开的主机名或 IP 地址，例如 node1,student@node2,192.168.1.13:2222",
    },
    hint: {
      en: "run the command again with such a list after --hosts",
      zh: "在 --hosts 后面写上这样的列表，再运行一次",
    },
  });
}

function parseAllowFlag(text: string): string {
  const viewers = parseViewers(text);
  if (viewers !== null) return viewers;
  throw commandValueError({
    what: { en: `--allow cannot be ${text}`, zh: `--allow 不能是 ${text}` },
    why: { en: `each part must be ${allowSourceRule.en}`, zh: `每一项都必须是${padLatinStart(allowSourceRule.zh)}` },
    hint: { en: "run the command again with a value such as --allow all", zh: "换一个值再运行，例如 --allow all" },
  });
}

/** Also accepts spaces, which PowerShell substitutes for the commas in a list. */
function parseWithFlag(text: string): string {
  const names = text.toLowerCase().split(/[, ]+/);
  const entries = parseServices(names.join(","));
  if (text === noServices || entries.length === names.length) return formatServices(entries);
  throw commandValueError({
    what: { en: `--with cannot be ${text}`, zh: `--with 不能是 ${text}` },
    why: {
      en: "it must be none, or some of kafka, redis and mysql; your own server is written like redis=node1:6379",
      zh: "它必须是 none，或者 kafka、redis、mysql 中的几个；你自己的服务器写成 redis=node1:6379",
    },
    hint: {
      en: "run the command again with a value such as --with kafka,redis",
      zh: "换一个值再运行，例如 --with kafka,redis",
    },
  });
}

function parseInteger(flag: string, value: unknown): number {
  if (/^\d{1,6}$/.test(String(value))) return Number(value);
  const example = `${flag} ${flag === "--ports" ? "free" : 3}`;
  throw commandValueError({
    what: { en: `${flag} cannot be ${String(value)}`, zh: `${flag} 不能是 ${String(value)}` },
    why:
      flag === "--ports"
        ? {
            en: "it must be auto, classic, free, or the first port of a block",
            zh: "它必须是 auto、classic、free，或端口段的起始端口",
          }
        : { en: "it must be a whole number", zh: "它必须是整数" },
    hint: { en: `run the command again with a value such as ${example}`, zh: `换一个值再运行，例如 ${example}` },
  });
}

function conflictingFlagsError(one: string, two: string): StormLabError {
  return wrongUsageError({
    what: { en: `you cannot use ${one} and ${two} together`, zh: `${one} 和 ${two} 不能同时使用` },
    why: { en: "both decide the same thing, so only one can apply", zh: "它们决定的是同一件事，只能有一个生效" },
    hint: { en: "remove one of them", zh: "去掉其中一个" },
  });
}
