/** Reads the arguments after a YAML file on the command line: Flux's own options, which decide how the file is read. */

import { defineError, exitCodes, parseProperties, type StormLabError } from "../../platform/base/index.ts";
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
  const properties = parseProperties(new TextDecoder().decode(await runtime.fs.readFile(path)));
  return new Map(properties.map(({ key, value }) => [key, value]));
}

const unknownArgError = defineError({
  code: "SL-TOPOLOGY-ARGUMENT",
  meaning: {
    en: "The function that builds the topology received an unknown argument.",
    zh: "topology 文件导出的函数不支持某个参数。",
  },
  hint: {
    en: "Look up the arguments in the topology's file, or in its lab.",
    zh: "查看 topology 的文件，或它所属的实验。",
  },
  exitCode: exitCodes.usage,
  describe: (arg: string) => ({
    what: /^(-f|--filter)$/.test(arg)
      ? { en: `${arg} has no file after it`, zh: `${arg} 后面没有文件` }
      : { en: `a YAML topology does not know "${arg}"`, zh: `YAML topology 不认识 "${arg}"` },
    why: {
      en: "a YAML file takes no arguments; Flux's options are --filter FILE and --env-filter",
      zh: "YAML 文件不接受参数；Flux 的选项是 --filter FILE 和 --env-filter",
    },
    hint: {
      en: `leave "${arg}" out, or write an option as shown above`,
      zh: `去掉 "${arg}"，或按上面的写法给出选项`,
    },
  }),
});

function noFilterError(path: string): StormLabError {
  return fluxVariableError({
    what: { en: `there is no file ${path} to filter with`, zh: `--filter 指定的文件 ${path} 不存在` },
    why: { en: "the path is wrong, or relative to another folder", zh: "路径写错了，或相对路径的起点不对" },
    hint: {
      en: "correct the path after --filter, or create this file, with lines such as   kafka.topic=words",
      zh: "改正 --filter 后面的路径，或创建这个文件，每行形如   kafka.topic=words",
    },
  });
}
