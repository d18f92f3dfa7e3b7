/** Reads cluster.yaml. Every mistake is reported with its line. */
import { decodeText, defineError, exitCodes, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import type { Language, Text } from "../../src/platform/i18n/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { parseYaml } from "../../src/storm/conf/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";

/** Matches source text quoted in parser errors, which could reveal a password that contains YAML special characters. */
const quotedSource = /(?<=\S): .*|(?<=escape sequence|reserved character|scalar indicator) .*| !\S*/s;

/**
 * Parses and validates cluster.yaml. Throws SL-CLUSTER-FILE. `file` is the path to show in errors, or null if any
 * mistake must have come from the command line.
 */
export async function parseClusterFile(text: string, file: string | null): Promise<ClusterSpec> {
  const { checkClusterFile } = await import("./cluster-schema.ts");
  const yaml = parseYaml(text, "1.2", file);
  const [fault] = yaml.faults;
  if (fault !== undefined) {
    const location = `${file}:${fault.line}:${fault.column}`;
    const message = fault.message.replace(quotedSource, "");
    throw invalidFileError({
      en: `${location} is not valid YAML: ${message}`,
      zh: `${location} 不是合法的 YAML：${message}`,
    });
  }
  const checked = checkClusterFile(yaml.value);
  if ("name" in checked) return checked;
  const describeIssues = (language: Language, theFile: string) =>
    checked
      .map(({ path, message }) => {
        const { line } = yaml.locate(path);
        return `${file === null ? "" : `${file}:${line} `}${path.length === 0 ? theFile : path.join(".")} ${message[language]}`;
      })
      .join("; ");
  throw (file === null ? wrongOptionError : invalidFileError)({
    en: describeIssues("en", "the file"),
    zh: describeIssues("zh", "文件"),
  });
}

/** Throws SL-CLUSTER-FILE-MISSING and SL-CLUSTER-FILE. */
export async function readClusterFile(runtime: Runtime, file: string): Promise<ClusterSpec> {
  return parseClusterFile(await readClusterFileText(runtime, file), file);
}

/** Returns the file's text. Throws SL-CLUSTER-FILE-MISSING. */
export async function readClusterFileText(runtime: Runtime, file: string): Promise<string> {
  const stat = await runtime.fs.stat(file);
  if (stat?.kind !== "file") throw missingFileError(file, stat !== null);
  return decodeText(await runtime.fs.readFile(file), file);
}

const clusterFileError = defineError({
  code: "SL-CLUSTER-FILE",
  meaning: {
    en: "A cluster file is not valid YAML, or contains an unknown key or an invalid value.",
    zh: "集群文件不是合法的 YAML、含有未知的配置项，或某个配置项的值不合法。",
  },
  hint: {
    en: `Correct the line shown in the error. \`storm-lab init --non-interactive --file other.yaml\` creates a file that \
documents every key.`,
    zh: "请修改出错的行。`storm-lab init --non-interactive --file other.yaml` 可生成带注释的示例文件。",
  },
  exitCode: exitCodes.usage,
});

function invalidFileError(what: Text): StormLabError {
  return clusterFileError({
    what,
    why: {
      en: "a cluster file must be YAML, with known keys and valid values",
      zh: "集群文件必须是 YAML，键必须是已知的，值必须符合要求",
    },
    hint: suggest(
      {
        en: "correct the file as described above; run `{0}` to see a file with every key documented",
        zh: "请按上述说明修改文件；运行 `{0}` 可查看带注释的示例文件",
      },
      "storm-lab init --yes --print",
    ),
  });
}

function wrongOptionError(what: Text): StormLabError {
  return clusterFileError({
    what,
    why: {
      en: "the command would set this key in the cluster file to an invalid value",
      zh: "此命令为集群文件中的该键指定了无效的值",
    },
    hint: { en: "run the command again with one of the values allowed above", zh: "请改用上述允许的值后重试" },
  });
}

const missingFileError = defineError({
  code: "SL-CLUSTER-FILE-MISSING",
  meaning: { en: "The specified cluster file does not exist.", zh: "指定的集群文件不存在。" },
  hint: {
    en: "Create one with `storm-lab init`, or omit --file to start a cluster of the default size.",
    zh: "请用 `storm-lab init` 生成集群文件，或去掉 --file 以创建默认规模的集群。",
  },
  exitCode: exitCodes.usage,
  describe: (file: string, exists: boolean) => ({
    what: { en: `cluster file ${file} not found`, zh: `未找到集群文件 ${file}` },
    why: exists
      ? { en: "the path is a folder or is otherwise not a regular file", zh: "该路径是文件夹，或不是普通文件" }
      : { en: "the path is wrong, or is relative to a different folder", zh: "路径有误，或相对路径的起点不正确" },
    hint: exists
      ? {
          en: "specify the path of the file itself, such as cluster.yaml",
          zh: "请指定文件本身的路径，例如 cluster.yaml",
        }
      : suggest(
          {
            en: "run `{0}` to create one, or omit --file to start a cluster of the default size",
            zh: "运行 `{0}` 生成集群文件，或去掉 --file 以创建默认规模的集群",
          },
          "storm-lab init",
        ),
  }),
});
