/** Recognizes the projects that storm-lab does not compile, and says how to run them. This code is pure. */
import { type StormLabError, suggest } from "../../platform/base/index.ts";
import { type JarCommand, jarClassError } from "../jar-errors.ts";

/** Each tool's command for a jar with all libraries, and the plugin that it needs, by its build file. */
const buildTools = [
  { file: "build.sbt", build: "sbt assembly", plugin: "sbt-assembly", output: "target" },
  { file: "project.clj", build: "lein uberjar", plugin: null, output: "target" },
  { file: "pom.xml", build: "mvn package", plugin: "Maven Shade", output: "target" },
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
    plugin === null ? { en: "", zh: "" } : { en: ` (requires the ${plugin} plugin)`, zh: `（需要 ${plugin} 插件）` };
  return jarClassError({
    what: { en: `${path} is a ${language} project`, zh: `${path} 是一个 ${language} 项目` },
    why: {
      en: "storm-lab compiles only Java, but it runs a jar in any language",
      zh: "storm-lab 只编译 Java，但可以运行任何语言的 jar",
    },
    hint: suggest(
      {
        en: `run \`{0}\` in that folder to build a jar under ${output} that includes the ${language} library${need.en}
then run the jar with \`{1}\``,
        zh: `请在该文件夹中运行 \`{0}\`，在 ${output} 下生成包含 ${language} 库的 jar${need.zh}\n然后用 \`{1}\` 运行该 jar`,
      },
      build,
      `storm-lab ${command} JAR CLASS`,
    ),
  });
}

function streamparseError(path: string): StormLabError {
  return jarClassError({
    what: { en: `${path} is a streamparse project`, zh: `${path} 是一个 streamparse 项目` },
    why: {
      en: "its topology is defined in Python, so streamparse itself must submit it to a cluster",
      zh: "该 topology 使用 Python 定义，必须通过 streamparse 提交到集群",
    },
    hint: suggest(
      {
        en: "run `{0}` in that folder to submit it to the nimbus specified in config.json\nsee `{1}` for details",
        zh: "请在该文件夹中运行 `{0}`，提交到 config.json 指定的 nimbus\n运行 `{1}` 查看详细说明",
      },
      "sparse submit",
      "storm-lab docs multilang",
    ),
  });
}
