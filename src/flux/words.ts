/** Reads the arguments after a YAML file on the command line: Flux's own options, which decide how the file is read. */
import { resolve } from "node:path";
import { exitCodes, parseProperties, type Runtime, StormLabError } from "../base/index.ts";
import type { VariableSources } from "./variables.ts";

/** Throws SL-TOPOLOGY-ARGUMENT and SL-FLUX-VARIABLE. */
export async function variableSources(
  runtime: Runtime,
  words: readonly string[],
  workingDirectory: string,
): Promise<VariableSources> {
  const { filter, inEnvironment } = parseWords(words);
  const properties = filter === null ? null : await readFilter(runtime, filter, workingDirectory);
  return { properties, environment: inEnvironment ? runtime.processes.environment : null };
}

function parseWords(words: readonly string[]): { filter: string | null; inEnvironment: boolean } {
  let filter: string | null = null;
  let inEnvironment = false;
  const waiting = [...words];
  for (let word = waiting.shift(); word !== undefined; word = waiting.shift()) {
    const [, joined] = /^--filter=(.*)$/.exec(word) ?? [];
    if (word === "--env-filter" || word === "-e") inEnvironment = true;
    else if (joined !== undefined) filter = joined;
    else if ((word === "--filter" || word === "-f") && waiting.length > 0) filter = waiting.shift() ?? null;
    else throw unknownWord(word);
  }
  return { filter, inEnvironment };
}

async function readFilter(
  runtime: Runtime,
  file: string,
  workingDirectory: string,
): Promise<ReadonlyMap<string, string>> {
  const path = resolve(workingDirectory, file);
  if ((await runtime.fs.stat(path))?.kind !== "file") throw noFilter(path);
  const properties = parseProperties(new TextDecoder().decode(await runtime.fs.readFile(path)));
  return new Map(properties.map(({ key, value }) => [key, value]));
}

function unknownWord(word: string): StormLabError {
  return new StormLabError({
    code: "SL-TOPOLOGY-ARGUMENT",
    what: /^(-f|--filter)$/.test(word)
      ? { en: `${word} has no file after it`, zh: `${word} 后面没有文件` }
      : { en: `a YAML topology does not know "${word}"`, zh: `YAML topology 不认识 "${word}"` },
    why: {
      en: "a YAML file takes no arguments; Flux's options are --filter FILE and --env-filter",
      zh: "YAML 文件不接受参数；Flux 的选项是 --filter FILE 和 --env-filter",
    },
    hint: {
      en: `leave "${word}" out, or write an option as shown above`,
      zh: `去掉 "${word}"，或按上面的写法给出选项`,
    },
    exitCode: exitCodes.usage,
  });
}

function noFilter(path: string): StormLabError {
  return new StormLabError({
    code: "SL-FLUX-VARIABLE",
    what: { en: `there is no file ${path} to filter with`, zh: `--filter 指定的文件 ${path} 不存在` },
    why: { en: "the path is wrong, or relative to another folder", zh: "路径写错了，或相对路径的起点不对" },
    hint: {
      en: "correct the path after --filter, or make this file, with lines such as   kafka.topic=words",
      zh: "改正 --filter 后面的路径，或创建这个文件，每行形如   kafka.topic=words",
    },
    exitCode: exitCodes.usage,
  });
}
