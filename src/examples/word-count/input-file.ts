/** Finds the file to count: `--input FILE`, or the text that comes with the lab. It is checked before anything runs. */
import { accessSync, constants, existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { StormLabError } from "storm-lab";

/** A message in English and in Chinese. */
type Text = { en: string; zh: string };

/**
 * Returns an absolute path. Throws SL-TOPOLOGY-ARGUMENT, SL-FILE-MISSING, SL-FILE-DIRECTORY,
 * SL-FILE-PIPE and SL-FILE-UNREADABLE.
 */
export function inputFile(args: readonly string[]): string {
  const path = resolve(inputArgument(args) ?? bundledText());
  checkReadable(path);
  return path;
}

/** Makes SL-FILE-UNREADABLE from an error of the file system or of unpacking. */
export function unreadable(path: string, cause: unknown): StormLabError {
  const message = cause instanceof Error ? cause.message : String(cause);
  const why = { en: message, zh: message };
  const hint = {
    en: "check that the file is readable and not truncated, then try again",
    zh: "请检查文件的权限和完整性，然后重试",
  };
  return refusal("SL-FILE-UNREADABLE", { en: `cannot read ${path}`, zh: `无法读取 ${path}` }, why, hint, cause);
}

function inputArgument(args: readonly string[]): string | undefined {
  const usage = (why: Text, cause?: unknown) => {
    const what = {
      en: `unknown argument: ${args.join(" ")}`,
      zh: `未知参数：${args.join(" ")}`,
    };
    return refusal(
      "SL-TOPOLOGY-ARGUMENT",
      what,
      why,
      { en: "the word count only accepts --input FILE", zh: "词频统计只接受参数 --input FILE" },
      cause,
    );
  };
  let input: string | undefined;
  try {
    input = parseArgs({ args: [...args], options: { input: { type: "string" } } }).values.input;
  } catch (error) {
    const message = error instanceof Error ? (error.message.split(". ")[0] as string) : String(error);
    throw usage({ en: message, zh: message }, error);
  }
  if (input === "") throw usage({ en: "the file name is empty", zh: "文件名为空" });
  return input;
}

/** The text is beside this file or, if the code was bundled or copied alone, in the installed package. */
function bundledText(): string {
  const beside = fileURLToPath(new URL("./text.txt.br", import.meta.url));
  if (existsSync(beside)) return beside;
  try {
    return fileURLToPath(new URL("src/examples/word-count/text.txt.br", import.meta.resolve("storm-lab/package.json")));
  } catch {
    return beside;
  }
}

function checkReadable(path: string): void {
  try {
    const stat = statSync(path);
    if (stat.isDirectory()) throw directory(path);
    if (stat.isFIFO() || stat.isSocket()) throw pipe(path);
    accessSync(path, constants.R_OK);
  } catch (error) {
    if (error instanceof StormLabError) throw error;
    const code = (error as NodeJS.ErrnoException).code;
    throw code === "ENOENT" || code === "ENOTDIR" ? missing(path) : unreadable(path, error);
  }
}

function missing(path: string): StormLabError {
  const why = {
    en: "the file was not found on this machine; on a cluster, it must exist on every machine that runs the spout",
    zh: "本机上未找到该文件；在集群上，每台运行 spout 的机器都必须有该文件",
  };
  return refusal("SL-FILE-MISSING", { en: `${path} does not exist`, zh: `${path} 不存在` }, why, {
    en: "check the path passed to --input",
    zh: "请检查 --input 指定的路径",
  });
}

function directory(path: string): StormLabError {
  const why = { en: "the word count reads a single file", zh: "词频统计只读一个文件" };
  return refusal("SL-FILE-DIRECTORY", { en: `${path} is a directory`, zh: `${path} 是一个文件夹` }, why, {
    en: "pass the path of a file in that directory to --input",
    zh: "请用 --input 指定该文件夹中的某个文件",
  });
}

function pipe(path: string): StormLabError {
  const why = {
    en: "every spout task opens the file, but a pipe delivers each byte to only one of them",
    zh: "spout 的每个 task 都会打开该文件，而管道中的每个字节只能被其中一个 task 读到",
  };
  return refusal("SL-FILE-PIPE", { en: `${path} is a pipe`, zh: `${path} 是一个管道` }, why, {
    en: "save the text to a file first, then pass its path to --input",
    zh: "请先将文本保存为文件，再用 --input 指定其路径",
  });
}

/** Exit code 2 means that the command got an argument that it cannot use. */
function refusal(code: StormLabError["code"], what: Text, why: Text, hint: Text, cause?: unknown): StormLabError {
  return new StormLabError({ code, what, why, hint, exitCode: 2, cause });
}
