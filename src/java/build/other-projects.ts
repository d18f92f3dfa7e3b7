/** Recognizes the projects that storm-lab does not compile, and says how to run them. This code is pure. */
import { type StormLabError, suggest } from "../../platform/base/index.ts";
import { type JarCommand, jarClassError } from "../jar-errors.ts";

/** Each tool's command for a jar with all libraries, and the plugin that it needs, by its build file. */
const buildTools = [
  { file: "build.sbt", build: "sbt assembly", plugin: "sbt-assembly", output: "target" },
  { file: "project.clj", build: "lein uberjar", plugin: null, output: "target" },
  { file: "pom.xml", build: "mvn package", plugin: "maven-shade-plugin", output: "target" },
  { file: "build.gradle", build: "gradle shadowJar", plugin: "Shadow", output: "build/libs" },
  { file: "build.gradle.kts", build: "gradle shadowJar", plugin: "Shadow", output: "build/libs" },
] as const;

/** A folder with one of these files is a project for the JVM. */
export const jvmBuildFiles: readonly string[] = buildTools.map(({ file }) => file);

const languages = { Kotlin: /\.kt$/, Scala: /\.(scala|sbt)$/, Groovy: /\.groovy$/, Clojure: /\.clj$/ };

/**
 * Returns SL-JAR-CLASS for a project of streamparse or in another language of the JVM, and otherwise null. `path` is
 * the folder as the user typed it, and `files` are relative to it.
 */
export function explainOtherProject(command: JarCommand, path: string, files: readonly string[]): StormLabError | null {
  // Its project.clj only fetches Storm.
  if (files.includes("config.json") && files.includes("project.clj") && files.some((file) => file.endsWith(".py")))
    return streamparseError(path);
  const [language] = Object.entries(languages).find(([, source]) => files.some((file) => source.test(file))) ?? [];
  const tool = buildTools.find(({ file }) => files.includes(file));
  if (language === undefined || tool === undefined) return null;
  const { build, plugin, output } = tool;
  const need =
    plugin === null ? { en: "", zh: "" } : { en: `; it needs the plugin ${plugin}`, zh: `；需要 ${plugin} 插件` };
  return jarClassError({
    what: { en: `${path} is a project in ${language}`, zh: `${path} 是一个 ${language} 项目` },
    why: {
      en: "storm-lab compiles only Java, but it runs a jar in any language",
      zh: "storm-lab 只编译 Java，但可以运行任何语言的 jar",
    },
    hint: suggest(
      {
        en: `{0}   in that folder builds a jar with the library of ${language}, below ${output}${need.en}\n{1}   runs it`,
        zh: `{0}   在那个文件夹里运行，会在 ${output} 下生成带有 ${language} 库的 jar${need.zh}\n{1}   运行这个 jar`,
      },
      build,
      `storm-lab ${command} JAR CLASS`,
    ),
  });
}

function streamparseError(path: string): StormLabError {
  return jarClassError({
    what: { en: `${path} is a project of streamparse`, zh: `${path} 是一个 streamparse 项目` },
    why: {
      en: "its topology is defined in Python, so streamparse itself must submit it to a cluster",
      zh: "它的 topology 是用 Python 定义的，所以要由 streamparse 自己提交到集群",
    },
    hint: suggest(
      {
        en: "{0}   in that folder submits it to the nimbus that config.json names\n{1}   has the details",
        zh: "{0}   在那个文件夹里运行，会提交到 config.json 里写的 nimbus\n{1}   有详细说明",
      },
      "sparse submit",
      "storm-lab docs multilang",
    ),
  });
}
