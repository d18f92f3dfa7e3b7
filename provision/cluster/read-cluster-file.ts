/** Reads cluster.yaml. Every mistake is reported with its line. */
import { defineError, exitCodes, type StormLabError, suggest } from "../../src/platform/base/index.ts";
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
  const yaml = parseYaml(text);
  const [fault] = yaml.faults;
  if (fault !== undefined) {
    const location = `${file}:${fault.line}:${fault.column}`;
    const message = fault.message.replace(quotedSource, "");
    throw invalidFileError({
      en: `${location} is not YAML: ${message}`,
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
  return Buffer.from(await runtime.fs.readFile(file)).toString("utf8");
}

const clusterFileError = defineError({
  code: "SL-CLUSTER-FILE",
  meaning: {
    en: "A cluster file is not valid YAML, has an unknown key, or has a wrong value for a key.",
    zh: "集群文件不是合法的 YAML、含有未知的配置项，或某个配置项的值不合法。",
  },
  hint: {
    en: "Correct the line that is named. `storm-lab init --non-interactive --file other.yaml` writes a file that explains every key.",
    zh: "改正出错的那一行；storm-lab init --non-interactive --file other.yaml 会写出一份带注释的文件。",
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
        en: "edit the file as the message above says; {0}   shows a file with every key explained",
        zh: "按上面的说明修改文件；{0}   打印一份带注释的文件",
      },
      "storm-lab init --yes --print",
    ),
  });
}

function wrongOptionError(what: Text): StormLabError {
  return clusterFileError({
    what,
    why: {
      en: "the command sets this key of the cluster file to an invalid value",
      zh: "命令给集群文件的这个键设了不合要求的值",
    },
    hint: { en: "run the command again with a value that is allowed above", zh: "换成上面允许的值，再运行这条命令" },
  });
}

const missingFileError = defineError({
  code: "SL-CLUSTER-FILE-MISSING",
  meaning: { en: "The specified cluster file does not exist.", zh: "指定的集群文件不存在。" },
  hint: {
    en: "Write one with storm-lab init, or leave --file out: up then makes a cluster of the default size.",
    zh: "用 storm-lab init 写一份，或去掉 --file：up 会创建一个默认规模的集群。",
  },
  exitCode: exitCodes.usage,
  describe: (file: string, exists: boolean) => ({
    what: { en: `there is no cluster file ${file}`, zh: `没有集群文件 ${file}` },
    why: exists
      ? { en: "it is a folder, or something else that is not a file", zh: "它是文件夹或别的东西，不是文件" }
      : { en: "the path is wrong, or relative to another folder", zh: "路径写错了，或相对路径的起点不对" },
    hint: exists
      ? {
          en: "give the path of the file itself, such as a cluster.yaml",
          zh: "写出文件本身的路径，例如某个 cluster.yaml",
        }
      : suggest(
          {
            en: "{0}   writes one; without --file, up makes a cluster of the default size",
            zh: "{0}   会写一份；不加 --file 时 up 会创建默认规模的集群",
          },
          "storm-lab init",
        ),
  }),
});
