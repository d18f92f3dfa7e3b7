/** Validates and imports a user's module, and turns failures into helpful errors. */

import { stripTypeScriptTypes } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  decodeDamagedText,
  defineError,
  exitCodes,
  fileDirectoryError,
  fileMissingError,
  formatPermissionsCommand,
  getErrorMessage,
  isStormLabError,
  quoteTypedArg,
  type StormLabError,
  suggest,
  verbatim,
} from "../../../platform/base/index.ts";
import { extname } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { FsError, type Runtime } from "../../../runtime/index.ts";
import { topologyLoadError } from "../errors/code-errors.ts";
import { missingExportError } from "../errors/missing-export.ts";
import { findMistakeHint } from "../errors/mistake-hints.ts";
import { listUserFrames } from "../errors/user-frames.ts";
import { reportSource } from "./source-observer.ts";

export type ModuleExports = Readonly<Record<string, unknown>>;

/** Suggests a missing extension, which students omit out of habit from the `java` command. */
async function suggestExtension({ fs }: Runtime, path: string): Promise<Text | null> {
  for (const file of [".ts", ".js", ".java"].map((extension) => `${path}${extension}`))
    if ((await fs.stat(file))?.kind === "file")
      return { en: `include the file extension: ${file}`, zh: `请写上扩展名：${file}` };
  return null;
}

/** Throws SL-FILE-MISSING, SL-FILE-DIRECTORY and SL-FILE-UNREADABLE. */
export async function checkModuleFile(runtime: Runtime, path: string): Promise<void> {
  const stat = await runtime.fs.stat(path).catch((error: unknown) => {
    throw unreadableModuleError(path, error);
  });
  const hint = {
    en: "specify the path to a .ts or .js file",
    zh: "指定一个 .ts 或 .js 文件的路径",
  };
  if (stat === null)
    throw fileMissingError({
      what: { en: `file ${path} does not exist`, zh: `文件 ${path} 不存在` },
      why: { en: "the path is incorrect or relative to a different folder", zh: "路径有误，或相对路径的起点不正确" },
      hint: (await suggestExtension(runtime, path)) ?? hint,
    });
  if (stat.kind === "directory")
    throw fileDirectoryError({
      what: { en: `${path} is a folder`, zh: `${path} 是文件夹` },
      why: { en: "a program must be a single file", zh: "程序必须是一个文件" },
      hint,
    });
  await runtime.fs.readFile(path).catch((error: unknown) => {
    throw unreadableModuleError(path, error);
  });
  const language = { ".java": "Java", ".py": "Python" }[extname(path)];
  if (language !== undefined) throw otherLanguageError(path, language);
}

const topologyParseError = defineError({
  code: "SL-TOPOLOGY-PARSE",
  meaning: {
    en:
      "The topology file or one of its imports is not valid TypeScript or JavaScript. Types are stripped rather than " +
      "compiled, so enums, parameter properties, namespaces and decorators are not supported.",
    zh: "topology 的文件，或它 import 的文件，不是合法的 TypeScript 或 JavaScript。运行时只擦除类型、不做编译，所以不能使用 enum、参数属性、namespace 和装饰器。",
  },
  hint: { en: "Correct the reported line or the line before it.", zh: "请更正报错的行或其上一行。" },
  exitCode: exitCodes.usage,
});

function otherLanguageError(path: string, language: string): StormLabError {
  const hint =
    language === "Java"
      ? suggest(
          {
            en: "use `{0}` to compile and run it; `{1}` also accepts it",
            zh: "请使用 `{0}` 编译并运行该文件；`{1}` 也支持该文件",
          },
          `storm-lab local ${quoteTypedArg(path)}`,
          `storm-lab submit ${quoteTypedArg(path)}`,
        )
      : suggest(
          {
            en: "write the topology in TypeScript or YAML; its components can still be Python programs. Run `{0}` for details",
            zh: "请用 TypeScript 或 YAML 编写 topology，组件仍可以是 Python 程序；运行 `{0}` 查看写法",
          },
          "storm-lab docs multilang",
        );
  return topologyParseError({
    what: { en: `${path} is written in ${language}`, zh: `${path} 是用 ${language} 写的` },
    why: {
      en: "a topology file must be written in TypeScript, JavaScript or YAML",
      zh: "topology 文件必须使用 TypeScript、JavaScript 或 YAML 编写",
    },
    hint,
  });
}

/**
 * `imported` lists the files imported so far, for diagnosing a failure. Throws SL-TOPOLOGY-PARSE, SL-TOPOLOGY-LOAD, and
 * storm-lab's errors that the module's code has caused.
 */
export async function importModule(runtime: Runtime, path: string, imported: Iterable<string>): Promise<ModuleExports> {
  reportSource(path);
  try {
    return (await import(pathToFileURL(path).href)) as ModuleExports;
  } catch (thrown) {
    if (isStormLabError(thrown)) throw thrown;
    // A SyntaxError with user frames was thrown at run time, for example by `JSON.parse`.
    const isAboutText = isSyntaxError(thrown) && listUserFrames(thrown).length === 0;
    throw isAboutText
      ? await sourceError(runtime, path, thrown, imported)
      : loadError(path, thrown, "failed while loading");
  }
}

export function loadError(path: string, thrown: unknown, what: string): StormLabError {
  const trace = listUserFrames(thrown);
  return topologyLoadError({
    what: {
      en: `${path} ${what}: ${getErrorMessage(thrown).split("\n")[0]}`,
      zh: `${path} 加载或运行时出错：${getErrorMessage(thrown).split("\n")[0]}`,
    },
    why:
      trace.length > 0
        ? { en: `the error was thrown ${trace[0]}`, zh: `抛出的位置：${trace[0]}` }
        : {
            en: "an import is missing, or top-level code in the file threw an error",
            zh: "缺少某个 import，或文件顶层的代码抛出了错误",
          },
    hint: findMistakeHint(thrown) ?? {
      en: "fix the file or its imports",
      zh: "请修复该文件或其导入的文件",
    },
    trace,
    cause: thrown,
  });
}

const unreadableModuleError = defineError({
  code: "SL-FILE-UNREADABLE",
  meaning: { en: "The file exists but cannot be read.", zh: "文件存在，但无法读取。" },
  hint: {
    en: "Check its permissions with `ls -l`, or with `icacls` on Windows.",
    zh: "请用 `ls -l` 检查文件权限；Windows 上请用 `icacls`。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, error: unknown) => {
    const why =
      error instanceof FsError
        ? { en: `the operating system reported ${error.code}`, zh: `系统报告 ${error.code}` }
        : verbatim(getErrorMessage(error));
    return {
      what: { en: `${path} cannot be read`, zh: `无法读取 ${path}` },
      why,
      hint: {
        en: `check its permissions: ${formatPermissionsCommand(path)}`,
        zh: `请检查文件权限：${formatPermissionsCommand(path)}`,
      },
    };
  },
});

function isSyntaxError(thrown: unknown): thrown is Error {
  if (!(thrown instanceof Error)) return false;
  const code = "code" in thrown ? String(thrown.code) : "";
  return thrown.name === "SyntaxError" || code.includes("TYPESCRIPT_SYNTAX");
}

/** Returns the `FILE:LINE` that Node often puts above the message of a syntax error, or null. */
export function findSourceLocation(thrown: unknown): string | null {
  const [first = ""] = isSyntaxError(thrown) ? (thrown.stack ?? "").split("\n") : [];
  return /^(?:file:\/\/)?(\/.*:\d+)$/.exec(first)?.[1] ?? null;
}

async function sourceError(
  runtime: Runtime,
  path: string,
  error: Error,
  imported: Iterable<string>,
): Promise<StormLabError> {
  const location = findSourceLocation(error) ?? (await locateSyntaxError(runtime, imported)) ?? path;
  const [, from, name] =
    /^The requested module '(.*)' does not provide an export named '(.*)'/.exec(error.message) ?? [];
  if (name === undefined || from === undefined) return parseError(location, error);
  if (name === "StreamBuilder" && from.startsWith("storm-lab")) return streamsApiError(location, error);
  return missingExportError({ location, from, name, stripped: await readStripped(runtime, location) }, error);
}

/** Returns the type-stripped source of the file at `location`, or null if it is unreadable or not TypeScript. */
async function readStripped({ fs }: Runtime, location: string): Promise<string | null> {
  const [, file] = /^(.*\.[cm]?ts):\d+$/.exec(location) ?? [];
  if (file === undefined) return null;
  // Best effort: an error here would hide the user's own.
  // The location may come from a URL, in which spaces and Chinese letters are escaped.
  const bytes = await fs
    .readFile(file)
    .catch(() => fs.readFile(fileURLToPath(`file://${file}`)))
    .catch(() => null);
  return bytes === null ? null : stripTypes(decodeDamagedText(bytes));
}

/**
 * Locates a syntax error by parsing each file as TypeScript, because Node reports no location for JavaScript modules.
 * Returns null if all files parse.
 */
async function locateSyntaxError({ fs }: Runtime, files: Iterable<string>): Promise<string | null> {
  for (const file of files) {
    if (!/\.[cm]?js$/.test(file) || file.includes("/node_modules/")) continue;
    const line = findErrorLine(decodeDamagedText(await fs.readFile(file)));
    if (line !== null) return `${file}:${line}`;
  }
  return null;
}

/** Returns the number of the first line that is not valid TypeScript. Returns null if there is none. */
export function findErrorLine(text: string): string | null {
  try {
    stripTypes(text);
    return null;
  } catch (error) {
    return /^.*:(\d+)\n/.exec((error as Error).stack ?? "")?.[1] ?? null;
  }
}

/** Throws SL-TOPOLOGY-PARSE unless `text`, the content of the file `name`, is valid TypeScript. It runs no code. */
export function checkSyntax(name: string, text: string): void {
  try {
    stripTypes(text);
  } catch (error) {
    throw isSyntaxError(error) ? parseError(`${name}:${findErrorLine(text) ?? 1}`, error) : error;
  }
}

function stripTypes(text: string): string {
  const { emitWarning } = process;
  // Suppress Node's warning that the function is experimental.
  process.emitWarning = () => {};
  try {
    return stripTypeScriptTypes(text);
  } finally {
    process.emitWarning = emitWarning;
  }
}

function streamsApiError(location: string, cause: Error): StormLabError {
  return topologyLoadError({
    what: {
      en: `${location} imports StreamBuilder, which storm-lab does not provide`,
      zh: `${location} 导入了 StreamBuilder，但 storm-lab 未提供该类`,
    },
    why: {
      en: "Storm's Streams API exists only in Java",
      zh: "Storm 的 Streams API 只能在 Java 中使用",
    },
    hint: {
      en: 'use Trident, which has map, filter, groupBy, joins and windows: import { TridentTopology } from "storm-lab/trident"',
      zh: '请改用支持 map、filter、groupBy、join 和窗口的 Trident：import { TridentTopology } from "storm-lab/trident"',
    },
    cause,
  });
}

function parseError(location: string, error: Error): StormLabError {
  const unsupported = "code" in error && String(error.code).includes("UNSUPPORTED");
  return topologyParseError({
    what: {
      en: `${location} has a syntax error: ${error.message.split("\n")[0]}`,
      zh: `${location} 有语法错误：${error.message.split("\n")[0]}`,
    },
    why: unsupported
      ? {
          en: "types are stripped rather than compiled, so enums, parameter properties, namespaces and decorators are not supported",
          zh: "运行时只擦除类型、不做编译，所以不能使用 enum、参数属性、namespace 和装饰器",
        }
      : { en: "this line is not valid TypeScript or JavaScript", zh: "这一行不是合法的 TypeScript 或 JavaScript" },
    hint: { en: "correct this line or the line before it", zh: "请更正本行或上一行" },
    cause: error,
  });
}
