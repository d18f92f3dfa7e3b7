/** Defines the errors of packing and loading user code. */

import { defineError, exitCodes, type StormLabError, suggest } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { codeBytesMax, codeFilesMax } from "../archive/code-limits.ts";

export function foreignComponentError(id: string, whatItIs: Text): StormLabError {
  return foreignTopologyError({ en: `component "${id}" is ${whatItIs.en}`, zh: `组件“${id}”是${whatItIs.zh}` });
}

export function foreignGroupingError(componentId: string, whatItIs: Text): StormLabError {
  return foreignTopologyError({
    en: `a grouping of component "${componentId}" is ${whatItIs.en}`,
    zh: `组件“${componentId}”的一个 grouping 是${whatItIs.zh}`,
  });
}

const foreignTopologyError = defineError({
  code: "SL-TOPOLOGY-FOREIGN",
  meaning: {
    en: `A topology without Java components uses a grouping written in Java, or a Java topology was passed to a command \
that cannot read it.`,
    zh: "没有 Java 组件的 topology 使用了 Java 对象作为 grouping；或者把 Java topology 交给了需要读取组件的命令。",
  },
  hint: suggest(
    {
      en: "write this part in TypeScript, or submit the whole topology as a jar: {0}",
      zh: "用 TypeScript 写这一部分，或把整个 topology 作为 jar 提交：{0}",
    },
    "storm-lab submit APP.jar CLASS",
  ),
  exitCode: exitCodes.refused,
  describe: (what: Text) => ({
    what,
    why: {
      en: "only a Java worker can read it, and this topology runs without Java workers",
      zh: "只有 Java worker 能读取这部分内容，而该 topology 不使用 Java worker",
    },
  }),
});

const mebibyte = 1024 * 1024;
const largestShown = 3;

/** `files`: the files that were collected until the limit was reached. */
export const codeTooLargeError = defineError({
  code: "SL-CODE-TOO-LARGE",
  meaning: {
    en: "The topology module and its imports exceed the archive size limit.",
    zh: "topology 模块连同它 import 的文件超过了代码包的大小上限。",
  },
  hint: {
    en: "import only the parts of a large package that you need, or keep the data on the nodes and read it by path",
    zh: "请只导入大型包中需要的部分，或将数据放在节点上按路径读取",
  },
  exitCode: exitCodes.usage,
  describe: (entry: string, files: ReadonlyMap<string, Uint8Array>) => {
    const largest = [...files].sort(([, a], [, b]) => b.length - a.length).slice(0, largestShown);
    const sizes = largest.map(([path, { length }]) => `${path} (${(length / mebibyte).toFixed(1)} MiB)`);
    return {
      what: {
        en: `${entry} and its imports exceed ${codeBytesMax / mebibyte} MiB or ${codeFilesMax} files`,
        zh: `${entry} 和它导入的内容超过了 ${codeBytesMax / mebibyte} MiB 或 ${codeFilesMax} 个文件`,
      },
      why: {
        en: `these files are sent to every node that runs the topology; the largest are ${sizes.join(", ")}`,
        zh: `这些内容都要发到每个运行 topology 的节点；最大的是 ${sizes.join(", ")}`,
      },
    };
  },
});

/** One of the user's files has a name that the archive itself needs. */
export const reservedFileError = defineError({
  code: "SL-CODE-RESERVED",
  meaning: {
    en: "A topology file has a name that is reserved in the archive.",
    zh: "topology 的某个文件使用了代码包保留的文件名。",
  },
  hint: { en: "rename the file", zh: "请重命名该文件" },
  exitCode: exitCodes.usage,
  describe: (path: string) => ({
    what: { en: `${path} cannot be packed`, zh: `无法打包 ${path}` },
    why: {
      en: "this name is reserved for a storm-lab file in the archive",
      zh: "该文件名在代码包中由 storm-lab 保留",
    },
  }),
});

export const invalidArchiveError = defineError({
  code: "SL-CODE-ARCHIVE",
  meaning: {
    en: "A topology's archive is damaged, is too large, or has paths that point outside it.",
    zh: "topology 的代码包已损坏、太大，或含有指向包外的路径。",
  },
  hint: { en: "submit the topology again", zh: "重新提交 topology" },
  exitCode: exitCodes.refused,
  describe: (reason: Text) => ({
    what: { en: `cannot use the topology archive: ${reason.en}`, zh: `无法使用 topology 的代码包：${reason.zh}` },
    why: {
      en: "the archive was damaged in transit or was created by another program",
      zh: "代码包在传输中损坏，或由其他程序生成",
    },
  }),
});

/** The module built a different topology on the worker than at submission. */
export const codeDiffersError = defineError({
  code: "SL-CODE-DIFFERS",
  meaning: {
    en:
      "A module built a different topology when it was reloaded. Each worker rebuilds the submitted topology from the " +
      "same code and arguments.",
    zh: "同一个模块重新加载后生成的 topology 与提交的不同。worker 会用同样的代码和参数重新生成它。",
  },
  hint: {
    en: "make the topology depend only on its arguments, not on the time, random numbers, the environment or files that may change",
    zh: "请确保 topology 只取决于参数，不依赖时间、随机数、环境或可能变化的文件",
  },
  exitCode: exitCodes.refused,
  describe: (path: string, difference: Text) => ({
    what: {
      en: `${path} builds a different topology from the one that was submitted: ${difference.en}`,
      zh: `${path} 生成的 topology 与提交的不同：${difference.zh}`,
    },
    why: {
      en: "each worker rebuilds the topology from the same code and arguments",
      zh: "每个 worker 都会用同样的代码和参数重新生成 topology",
    },
  }),
});

export const topologyLoadError = defineError({
  code: "SL-TOPOLOGY-LOAD",
  meaning: {
    en: "The topology file threw an error while it was being loaded or while building the topology, or an import is missing.",
    zh: "加载 topology 文件或由它生成 topology 时抛出了错误，或缺少某个 import。",
  },
  hint: { en: "Fix the file or its imports.", zh: "请修复该文件或其导入的文件。" },
  exitCode: exitCodes.usage,
});
