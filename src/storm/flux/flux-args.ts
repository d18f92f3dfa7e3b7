/** Reads the arguments after a YAML file on the command line: Flux's own options, which decide how the file is read. */

import { decodeText, defineError, exitCodes, parseProperties, type StormLabError } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import type { Runtime } from "../../runtime/index.ts";
import { fluxVariableError } from "./flux-errors.ts";
import type { VariableSources } from "./variables.ts";

/** Throws SL-TOPOLOGY-ARGUMENT and SL-FLUX-VARIABLE. */
export async function readVariableSources(
  runtime: Runtime,
  args: readonly string[],
  workingDirectory: string,
  onRead: (path: string) => void,
): Promise<VariableSources> {
  const { filter, inEnvironment } = parseFluxArgs(args);
  if (filter !== null) onRead(resolve(workingDirectory, filter));
  const properties = filter === null ? null : await readFilter(runtime, filter, workingDirectory);
  return { properties, environment: inEnvironment ? runtime.processes.environment : null };
}

function parseFluxArgs(args: readonly string[]): { filter: string | null; inEnvironment: boolean } {
  let filter: string | null = null;
  let inEnvironment = false;
  const waiting = [...args];
  for (let arg = waiting.shift(); arg !== undefined; arg = waiting.shift()) {
    const [, joined] = /^--filter=(.*)$/.exec(arg) ?? [];
    if (arg === "--env-filter" || arg === "-e") inEnvironment = true;
    else if (joined !== undefined) filter = joined;
    else if ((arg === "--filter" || arg === "-f") && waiting.length > 0) filter = waiting.shift() ?? null;
    else throw unknownArgError(arg);
  }
  return { filter, inEnvironment };
}

async function readFilter(
  runtime: Runtime,
  file: string,
  workingDirectory: string,
): Promise<ReadonlyMap<string, string>> {
  const path = resolve(workingDirectory, file);
  if ((await runtime.fs.stat(path))?.kind !== "file") throw noFilterError(path);
  const properties = parseProperties(decodeText(await runtime.fs.readFile(path), path));
  return new Map(properties.map(({ key, value }) => [key, value]));
}

const unknownArgError = defineError({
  code: "SL-TOPOLOGY-ARGUMENT",
  meaning: {
    en: "The function that builds the topology received an unknown argument.",
    zh: "topology 文件导出的函数不支持某个参数。",
  },
  hint: {
    en: "Check the topology file or its lab for the supported arguments.",
    zh: "请在 topology 文件或对应的实验中查看支持的参数。",
  },
  exitCode: exitCodes.usage,
  describe: (arg: string) => ({
    what: /^(-f|--filter)$/.test(arg)
      ? { en: `${arg} requires a file name`, zh: `${arg} 需要指定文件` }
      : { en: `unknown argument "${arg}" for a YAML topology`, zh: `YAML topology 不支持参数“${arg}”` },
    why: {
      en: "a YAML topology accepts only the Flux options --filter FILE and --env-filter",
      zh: "YAML topology 只接受 Flux 选项 --filter FILE 和 --env-filter",
    },
    hint: {
      en: `remove "${arg}", or use one of the options above`,
      zh: `请去掉“${arg}”，或使用上述选项`,
    },
  }),
});

function noFilterError(path: string): StormLabError {
  return fluxVariableError({
    what: { en: `filter file ${path} does not exist`, zh: `--filter 指定的文件 ${path} 不存在` },
    why: { en: "the path is incorrect or relative to a different folder", zh: "路径有误，或相对路径的起点不正确" },
    hint: {
      en: "correct the path after --filter, or create the file with lines such as kafka.topic=words",
      zh: "请更正 --filter 后的路径，或创建该文件，每行形如 kafka.topic=words",
    },
  });
}
