/** The errors of a build from Java sources. This code is pure. */

import {
  defineError,
  exitCodes,
  fileMissingError,
  quoteTypedArg,
  type StormLabError,
  suggest,
  verbatim,
} from "../../platform/base/index.ts";
import { basename, relative } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { describeMavenFailure, type ToolRun } from "../../software/index.ts";
import { jarClassError } from "../jar-errors.ts";
import { describeRemovedApi } from "../java-8/removed-apis.ts";
import type { CompileError } from "./javac.ts";
import { describeTypingMistake } from "./typing-mistakes.ts";

export function noSourceError(path: string): StormLabError {
  return fileMissingError({
    what: path.endsWith(".java")
      ? { en: `file ${path} does not exist`, zh: `文件 ${path} 不存在` }
      : { en: `${path} contains no Java source files`, zh: `${path} 里没有 Java 源文件` },
    why: { en: "the path is incorrect or relative to a different folder", zh: "路径有误，或相对路径的起点不正确" },
    hint: {
      en: "specify a .java file or a folder that contains .java files",
      zh: "请指定 .java 文件，或包含 .java 文件的文件夹",
    },
  });
}

/** The maximum number of commands in the one-line hint. A longer list is printed above the error. */
export const commandsInHintMax = 3;

/** The error for a missing or ambiguous main class. `commands` has a command line for each candidate. */
export function mainClassError(path: string, isAmbiguous: boolean, commands: readonly string[]): StormLabError {
  return jarClassError({
    what: isAmbiguous
      ? {
          en: `${path} contains ${commands.length} programs`,
          zh: `${path} 里有 ${commands.length} 个程序`,
        }
      : { en: `${path} has no main method`, zh: `${path} 里没有 main 方法` },
    why: {
      en: "storm-lab runs a single class, whose main method submits the topology",
      zh: "storm-lab 只运行一个类，由它的 main 提交 topology",
    },
    hint: adviseCommands(commands),
  });
}

function adviseCommands(commands: readonly string[]): Text {
  if (commands.length > commandsInHintMax)
    return { en: "run one of the commands above", zh: "请运行上面的任意一条命令" };
  if (commands.length > 0) return verbatim(commands.join("\n"));
  return {
    en: "add public static void main(String[] args), or specify a file that has this method",
    zh: "请添加 public static void main(String[] args)，或指定含有这个方法的文件",
  };
}

/** True if a library or a generated source may fix the error. */
export function isMissingCode({ message }: CompileError): boolean {
  return /^(package \S+ does not exist|cannot find symbol|cannot access )/.test(message);
}

/** Returns the packages that the compiler has not found, or in which it has not found a class. */
export function listMissingPackages(errors: readonly CompileError[]): string[] {
  const names = errors.flatMap(({ message, details, source }) => {
    const text = [message, ...details].join("\n");
    const [, whole, searched, ofClass] =
      /^package (\S+) does not exist|location: package (\S+)|class file for (\S+)\.\w\S* not found/.exec(text) ?? [];
    // javac also calls the qualifier of an undeclared variable or class a package.
    return [whole ?? searched ?? ofClass ?? ""].filter(
      (name) => /^[a-z]\w*\./.test(name) || source?.code.includes(`import ${name}.`),
    );
  });
  return [...new Set(names)];
}

export function describeMissingPackages(packages: readonly string[]): Text {
  const names = packages.join(", ");
  return {
    en: `the code uses packages that none of the available libraries has: ${names}`,
    zh: `代码用到了现有的库中都没有的包：${names}`,
  };
}

/** The number of errors to show. Later errors are mostly caused by earlier ones. */
const errorsShown = 5;

/** Returns the lines to print above `compileFailedError`, or none if the error itself is sufficient. */
export function formatCompileErrors(folder: string, errors: readonly CompileError[]): string[] {
  if (errors[0] !== undefined && describeTypingMistake(errors[0])?.isOfSyntax) return [];
  return errors.slice(0, errorsShown).flatMap((error) => formatCompileError(folder, error));
}

/** Returns javac's output for an error, with the original file's path relative to `folder`. */
function formatCompileError(folder: string, { source, line, message, details }: CompileError): string[] {
  return [`${source === null ? "" : `${relative(folder, source.path)}:${line}: `}error: ${message}`, ...details];
}

const javaCompileError = defineError({
  code: "SL-JAVA-COMPILE",
  meaning: {
    en: "The Java sources failed to compile. The error shows the first message from javac or Maven.",
    zh: "Java 源文件编译失败。错误信息中包含 javac 或 Maven 的第一条消息。",
  },
  hint: {
    en: "Fix the reported line and run the command again.",
    zh: "请修复报错的行，然后重新运行命令。",
  },
});

/** The error for a failed compilation. `errors` must not be empty. Paths are shown relative to `folder`. */
export function compileFailedError(folder: string, errors: readonly CompileError[], libraryHint?: Text): StormLabError {
  const [first = { source: null, line: 0, message: "", details: [] }] = errors;
  const file = first.source === null ? basename(folder) : relative(folder, first.source.path);
  // Drop javac's caret, which is meaningless once the message is joined into one line.
  const said = formatCompileError(folder, first)
    .map((line) => line.trim().replace(/ +/g, " "))
    .filter((line) => line !== "^");
  const count =
    errors.length === 1 ? { en: "", zh: "" } : { en: ` (${errors.length} errors)`, zh: `（${errors.length} 个错误）` };
  const mistake = describeTypingMistake(first);
  const site = `${file}:${first.line}`;
  const code = first.details[0]?.trim() ?? "";
  return javaCompileError({
    what:
      mistake === undefined
        ? { en: `${file} failed to compile${count.en}`, zh: `${file} 编译失败${count.zh}` }
        : { en: `${site}: ${mistake.what.en}`, zh: `${site}：${mistake.what.zh}` },
    why: mistake?.isOfSyntax
      ? { en: `the compiler stopped at: ${code}`, zh: `出错的代码：${code}` }
      : verbatim(said.join("\n")),
    hint: mistake?.hint ?? libraryHint ?? advise(errors),
    exitCode: exitCodes.usage,
  });
}

function advise(errors: readonly CompileError[]): Text {
  const ofJdk8 = errors[0] && adviseJdk8(errors[0]);
  if (ofJdk8 !== undefined) return ofJdk8;
  const missing = errors.flatMap(({ message }) => /^package (\S+) does not exist/.exec(message)?.[1] ?? []);
  const [name] = missing;
  if (name !== undefined && errors[0]?.message.includes(name) === true)
    return {
      en: `if ${name} is a library, add it as a dependency in a pom.xml in this folder; if it is your own code, put its sources here`,
      zh: `如果 ${name} 是第三方库，把它写进这个文件夹里 pom.xml 的 dependencies；如果是你自己的代码，把源文件放到这里`,
    };
  if (errors[0]?.details.some((line) => /symbol: +class /.test(line)) === true)
    return {
      en: "import the class, or put its source file in the same folder with the same package declaration",
      zh: "请导入该类，或将其源文件放入同一文件夹并使用相同的 package 声明",
    };
  return { en: "fix that line and run the command again", zh: "请修复该行，然后重新运行命令" };
}

/** Returns undefined unless the error concerns a package or class that code for Java 8 could use. */
function adviseJdk8({ message, details }: CompileError): Text | undefined {
  const [, missing] = /^package (\S+) (?:does not exist|is not visible)/.exec(message) ?? [];
  const [, type, owner] = /symbol: +class (\w+)\s+location: package (\S+)/.exec(details.join("\n")) ?? [];
  const name = missing ?? (owner === undefined ? "" : `${owner}.${type}`);
  const internal = {
    en: `${name} was an internal API of Java 8; use a public class instead`,
    zh: `${name} 是 Java 8 的内部 API；请改用公开的类`,
  };
  return describeRemovedApi(name) ?? (/^(sun\.|com\.sun\.(corba|.*\binternal)\b)/.test(name) ? internal : undefined);
}

/** The error for a failed Maven build. `errors` are Maven's first `[ERROR]` lines. */
export function mavenBuildError(folder: string, run: ToolRun | null, errors: readonly string[]): StormLabError {
  const command = `mvn -f ${quoteTypedArg(folder)} package`;
  return javaCompileError({
    what: { en: `Maven did not build a jar in ${folder}`, zh: `Maven 未在 ${folder} 中生成 jar` },
    why:
      run?.code === 0
        ? { en: "the target folder contains no jar with the main class", zh: "target 文件夹中没有包含主类的 jar" }
        : describeMavenFailure(run === null ? null : { ...run, output: errors.join("\n") || run.output }),
    hint:
      run === null
        ? {
            en: 'install Maven (for example, the "maven" package), because a plugin in this pom.xml generates code',
            zh: "该 pom.xml 中有插件需要生成代码，请安装 Maven（例如 maven 软件包）",
          }
        : suggest({ en: "run `{0}` to see the full Maven output", zh: "运行 `{0}` 查看 Maven 的完整输出" }, command),
    exitCode: run === null ? exitCodes.preflight : exitCodes.usage,
  });
}
