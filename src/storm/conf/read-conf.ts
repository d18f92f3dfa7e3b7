/**
 * Reads storm.yaml and `-c key=value` with Storm's precedence: defaults < file < command line.
 * Source: Storm's ConfigUtils.readStormConfig and Utils.readCommandLineOpts, 2.8.
 */

import {
  decodeText,
  defineError,
  exitCodes,
  getErrorMessage,
  readJson,
  type StormLabError,
  verbatim,
} from "../../platform/base/index.ts";
import { dirname, resolve } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { FsError, type Runtime } from "../../runtime/index.ts";
import type { Conf } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";
import { findSchedulerFile } from "./scheduler-file.ts";
import { type CheckedConf, checkConf, StormConf } from "./storm-conf.ts";
import { listRepeatedKeyWarnings, parseYaml } from "./yaml-text.ts";

export interface ConfSources {
  /** The `--config` file, which must exist. If null, the first of `candidates` that exists is used, if any. */
  readonly file: string | null;
  readonly candidates: readonly string[];
  /** Strings of the form `key=value`. */
  readonly overrides: readonly string[];
}

export interface ReadConf extends CheckedConf {
  readonly conf: StormConf;
  /** The file that was read. Null means that none exists. */
  readonly file: string | null;
}

/** Throws SL-CONF-FILE, SL-CONF-OVERRIDE, SL-CONF-VALUE and SL-CONF-REFUSED. */
export async function readStormConf(runtime: Runtime, sources: ConfSources): Promise<ReadConf> {
  const file = sources.file ?? (await findFirstFile(runtime, sources.candidates));
  const fromFile =
    file === null
      ? { values: {}, ...noFindings }
      : parseStormYaml(decodeText(await readBytes(runtime, file), file), file);
  const overrides = parseOverrides(sources.overrides);
  const { warnings, ignored, refusals } = checkConf(overrides, () => "-c");
  const conf = new StormConf({
    ...resolvePaths(dirname(file ?? "."), fromFile.values),
    ...resolvePaths(".", overrides),
  });
  return {
    ...{ conf, file },
    warnings: [...fromFile.warnings, ...warnings],
    ignored: { ...fromFile.ignored, ...ignored },
    refusals: { ...fromFile.refusals, ...refusals },
  };
}

/** Throws SL-CONF-FILE, SL-CONF-VALUE and SL-CONF-REFUSED, each with a line number. */
export function parseStormYaml(text: string, file: string): CheckedConf & { readonly values: Conf } {
  const yaml = parseYaml(text, "1.1", file);
  const [fault] = yaml.faults;
  if (fault !== undefined)
    throw invalidYamlError(
      {
        en: `${file}:${fault.line}:${fault.column} is not valid YAML: ${fault.message}`,
        zh: `${file}:${fault.line}:${fault.column} 不是合法的 YAML：${fault.message}`,
      },
      fault.message,
    );
  const { value } = yaml;
  if (value === null) return { values: {}, ...noFindings };
  if (typeof value !== "object" || Array.isArray(value))
    throw invalidYamlError(
      {
        en: `${file} contains ${Array.isArray(value) ? "a list" : "plain text"} instead of key-value pairs`,
        zh: `${file} 的内容是${Array.isArray(value) ? "一个列表" : "一段文本"}，而不是配置项和值`,
      },
      "missing space after the colon",
    );
  const values = value as Conf;
  const checked = checkConf(values, (key) => `${file}:${yaml.locate([key]).line}`);
  return { values, ...checked, warnings: [...listRepeatedKeyWarnings(yaml, file), ...checked.warnings] };
}

const noFindings: CheckedConf = { warnings: [], ignored: {}, refusals: {} };

/** Parses each value as JSON if possible and as a string otherwise, like Storm's `-c`. Throws SL-CONF-OVERRIDE. */
export function parseOverrides(choices: readonly string[]): Conf {
  return Object.fromEntries(
    choices.map((arg) => {
      const equals = arg.indexOf("=");
      if (equals <= 0) throw badOverrideError(arg);
      const text = arg.slice(equals + 1);
      try {
        return [arg.slice(0, equals).trim(), readJson(text)];
      } catch {
        return [arg.slice(0, equals).trim(), text];
      }
    }),
  );
}

/** Drops the errors for keys that `-c` may set on a submitted topology, such as `topology.blobstore.map`. */
export function allowSubmitKeys<T extends Pick<CheckedConf, "refusals">>(checked: T, choices: readonly string[]): T {
  const given = parseOverrides(choices);
  const isAllowed = (key: string) => Object.hasOwn(given, key) && knownKeys[key]?.isForSubmit === true;
  return {
    ...checked,
    refusals: Object.fromEntries(Object.entries(checked.refusals).filter(([key]) => !isAllowed(key))),
  };
}

/** Resolves the scheduler's path relative to the folder of the configuration file. */
function resolvePaths(folder: string, values: Conf): Conf {
  const scheduler = findSchedulerFile(values);
  return scheduler === null ? values : { ...values, "storm.scheduler": resolve(folder, scheduler) };
}

async function findFirstFile(runtime: Runtime, candidates: readonly string[]): Promise<string | null> {
  for (const path of candidates) if ((await runtime.fs.stat(path))?.kind === "file") return path;
  return null;
}

async function readBytes(runtime: Runtime, file: string): Promise<Uint8Array> {
  try {
    return await runtime.fs.readFile(file);
  } catch (error) {
    throw confFileError({
      what: { en: `cannot read configuration file ${file}`, zh: `无法读取配置文件 ${file}` },
      why:
        error instanceof FsError
          ? {
              en: `it does not exist, is a folder, or belongs to another user (${error.code})`,
              zh: `该路径不存在、是文件夹，或属于其他用户（${error.code}）`,
            }
          : verbatim(getErrorMessage(error)),
      hint: { en: "specify the path of a storm.yaml file with --config", zh: "请用 --config 指定 storm.yaml 的路径" },
      cause: error,
    });
  }
}

function invalidYamlError(what: Text, fault: string): StormLabError {
  const tab = /tab/i.test(fault);
  const colon = /implicit (map )?key|missing space/i.test(fault);
  return confFileError({
    what,
    why: explainInvalidYaml(tab, colon),
    hint: tab
      ? { en: "replace the tabs on that line with spaces", zh: "请将该行的制表符替换为空格" }
      : {
          en: "use this format for each key: `nimbus.thrift.port: 6627`",
          zh: "每个配置项请使用此格式：`nimbus.thrift.port: 6627`",
        },
  });
}

function explainInvalidYaml(hasTab: boolean, lacksColon: boolean): Text {
  if (hasTab) return { en: "YAML must be indented with spaces only", zh: "YAML 只能用空格缩进" };
  if (lacksColon)
    return {
      en: "each key needs a colon, and the colon must be followed by a space",
      zh: "每个配置项后面要有冒号，冒号后面要有空格",
    };
  return {
    en: "this line or the previous one is not valid YAML",
    zh: "该行或上一行不符合 YAML 语法",
  };
}

const badOverrideError = defineError({
  code: "SL-CONF-OVERRIDE",
  meaning: { en: "A -c option is not of the form key=value.", zh: "-c 选项的格式不是 键=值。" },
  hint: { en: "use this format: -c nimbus.thrift.port=6627", zh: "请使用此格式：-c nimbus.thrift.port=6627" },
  exitCode: exitCodes.usage,
  describe: (arg: string) => ({
    what: { en: `-c ${arg} is not a key-value pair`, zh: `-c ${arg} 不是键值对` },
    why: { en: "it must be of the form key=value", zh: "格式必须为 key=value" },
  }),
});

const confFileError = defineError({
  code: "SL-CONF-FILE",
  meaning: {
    en: "A storm.yaml file cannot be read, is not valid YAML, or contains no key-value pairs.",
    zh: "storm.yaml 无法读取、不是合法的 YAML，或内容不是键值对。",
  },
  hint: {
    en: "Correct the reported line: use spaces instead of tabs, and put a space after each colon and dash.",
    zh: "请修改出错的行：用空格代替制表符，并在冒号和短横线后加空格。",
  },
  exitCode: exitCodes.usage,
});
