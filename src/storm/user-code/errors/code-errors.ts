/** The errors of this module, in words. */

import { exitCodes, StormLabError, suggest } from "../../../platform/base/index.ts";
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

function foreignTopologyError(what: Text): StormLabError {
  return new StormLabError({
    code: "SL-TOPOLOGY-FOREIGN",
    what,
    why: {
      en: "only a Java worker can read it, and this topology runs without Java workers",
      zh: "只有 Java worker 能读取它，而这个 topology 不用 Java worker 运行",
    },
    hint: suggest(
      {
        en: "write this part in TypeScript, or submit the whole topology as a jar: {0}",
        zh: "用 TypeScript 写这一部分，或把整个 topology 作为 jar 提交：{0}",
      },
      "storm-lab submit APP.jar CLASS",
    ),
    exitCode: exitCodes.refused,
  });
}

const mebibyte = 1024 * 1024;
const largestShown = 3;

/** `files`: the files that were collected until the limit was reached. */
export function codeTooLargeError(entry: string, files: ReadonlyMap<string, Uint8Array>): StormLabError {
  const largest = [...files].sort(([, a], [, b]) => b.length - a.length).slice(0, largestShown);
  const sizes = largest.map(([path, { length }]) => `${path} (${(length / mebibyte).toFixed(1)} MiB)`);
  return new StormLabError({
    code: "SL-CODE-TOO-LARGE",
    what: {
      en: `${entry} and what it imports are more than ${codeBytesMax / mebibyte} MiB or ${codeFilesMax} files`,
      zh: `${entry} 和它导入的内容超过了 ${codeBytesMax / mebibyte} MiB 或 ${codeFilesMax} 个文件`,
    },
    why: {
      en: `all of it goes to every node that runs the topology; the largest are ${sizes.join(", ")}`,
      zh: `这些内容都要发到每个运行 topology 的节点；最大的是 ${sizes.join(", ")}`,
    },
    hint: {
      en: "import less of a large package, or keep data on the nodes and read it by its path",
      zh: "少导入一些大的包，或把数据放在节点上，按路径读取",
    },
    exitCode: exitCodes.usage,
  });
}

/** One of the user's files has a name that the archive itself needs. */
export function reservedFileError(path: string): StormLabError {
  return new StormLabError({
    code: "SL-CODE-RESERVED",
    what: { en: `${path} cannot be packed`, zh: `无法打包 ${path}` },
    why: {
      en: "storm-lab needs this name for a file of its own in the archive",
      zh: "storm-lab 在压缩包里要用这个名字存放自己的文件",
    },
    hint: { en: "rename it", zh: "给它改个名字" },
    exitCode: exitCodes.usage,
  });
}

export function invalidArchiveError(reason: Text): StormLabError {
  return new StormLabError({
    code: "SL-CODE-ARCHIVE",
    what: { en: `the topology's archive is not used: ${reason.en}`, zh: `无法使用 topology 的压缩包：${reason.zh}` },
    why: {
      en: "it was damaged on its way, or another program made it",
      zh: "它在传输中损坏了，或者它是别的程序生成的",
    },
    hint: { en: "submit the topology again", zh: "重新提交 topology" },
    exitCode: exitCodes.refused,
  });
}

export function manifestVersionError(version: unknown, packedBy: unknown): StormLabError {
  return new StormLabError({
    code: "SL-CODE-VERSION",
    what: {
      en: `the topology's archive has the form ${JSON.stringify(version)}, packed by ${JSON.stringify(packedBy)}`,
      zh: `topology 的压缩包的格式是 ${JSON.stringify(version)}，由 ${JSON.stringify(packedBy)} 打包`,
    },
    why: { en: "another version of storm-lab submitted it", zh: "它是用另一个版本的 storm-lab 提交的" },
    hint: {
      en: "run the same version on all nodes, and submit the topology again",
      zh: "在所有节点上运行相同的版本，再重新提交 topology",
    },
    exitCode: exitCodes.unsupported,
  });
}

/** On the worker, the module makes another topology than it made at the submission. */
export function codeDiffersError(path: string, difference: Text): StormLabError {
  return new StormLabError({
    code: "SL-CODE-DIFFERS",
    what: {
      en: `${path} does not make the topology that was submitted: ${difference.en}`,
      zh: `${path} 生成的 topology 与提交的不同：${difference.zh}`,
    },
    why: {
      en: "each worker makes the topology again, from the same code and arguments",
      zh: "每个 worker 都会用同样的代码和参数重新生成 topology",
    },
    hint: {
      en: "make it depend only on its arguments: not on the time, random numbers, the environment or files that may change",
      zh: "让它只取决于参数：不要依赖时间、随机数、环境或可能变化的文件",
    },
    exitCode: exitCodes.refused,
  });
}
