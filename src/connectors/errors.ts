/** The errors of misconfigured sources and sinks. */

import { defineError, exitCodes, verbatim } from "../platform/base/index.ts";

export const missingAdditionalKeyError = defineError({
  code: "SL-REDIS-MAPPER",
  meaning: {
    en: "The mapper of a RedisStoreBolt uses a Redis type with many entries, such as HASH, but names no key to keep them under.",
    zh: "RedisStoreBolt 的 mapper 使用了 HASH 这类集合类型，却没有指定存放条目的键（additionalKey）。",
  },
  hint: {
    en: 'Give it as the second argument: new RedisDataTypeDescription("HASH", "wordCount").',
    zh: '把它作为第二个参数：new RedisDataTypeDescription("HASH", "wordCount")。',
  },
  exitCode: exitCodes.usage,
  describe: (dataType: string) => ({
    what: {
      en: `A RedisDataTypeDescription of type ${dataType} has no additional key.`,
      zh: `类型为 ${dataType} 的 RedisDataTypeDescription 没有 additionalKey。`,
    },
    why: {
      en: "All entries are kept under one additional key. The key of a tuple only names an entry.",
      zh: "它的条目都放在一个 additionalKey 下面；tuple 的键只是条目的名字。",
    },
    hint: verbatim(`new RedisDataTypeDescription("${dataType}", "wordCount")`),
  }),
});

/** The error for a savepoint's files that cannot be found. `files` lists each with the number of bytes read. */
export const unmatchedFilesError = defineError({
  code: "SL-FILES-UNMATCHED",
  canHeal: false,
  meaning: {
    en: "A savepoint has a position in a file, but the restored spout finds no file with the same content up to that position.",
    zh: "savepoint 里有某个文件的位置，但恢复后的 spout 找不到在这个位置之前内容相同的文件。",
  },
  hint: {
    en: "Copy the file unchanged, and submit again with --replace and --from. If it was read to its end and then removed, ignore this.",
    zh: "请原样复制这个文件，再用 --replace 和 --from 重新提交。如果它是读完之后才删除的，就没有问题。",
  },
  describe: (pattern: string, files: readonly { readonly path: string; readonly position: number }[]) => {
    const shown = files.slice(0, 3).map(({ path, position }) => `${path} (${position} B)`);
    const names = `${shown.join(", ")}${files.length > shown.length ? ", …" : ""}`;
    return {
      what: {
        en: `The savepoint has read ${names}, but no file of ${pattern} begins with that text. Lines may count twice, or be missing.`,
        zh: `savepoint 已读过 ${names}，但 ${pattern} 中没有以这些内容开头的文件。有些行可能被重复计算或遗漏。`,
      },
      why: {
        en: "The file was changed, removed, or not copied. The spout reads each unrecognized file from the beginning.",
        zh: "文件被修改、删除，或没有复制过来。spout 会从头读取它不认识的每个文件。",
      },
    };
  },
});

export const noFilesError = defineError({
  code: "SL-FILES-NONE",
  canHeal: true,
  meaning: {
    en: "A FileSpout or FileBatchSpout finds no file. It keeps looking, and reads a file that appears later.",
    zh: "FileSpout 或 FileBatchSpout 没有找到文件。它会继续查找：以后出现的文件也会读取。",
  },
  hint: {
    en: "If the file exists, check the path: a relative path begins in the folder where you submitted the topology.",
    zh: "如果一直没有，请检查路径：相对路径从提交 topology 的文件夹算起。",
  },
  describe: (pattern: string) => ({
    what: { en: `No file matches ${pattern}.`, zh: `没有与 ${pattern} 匹配的文件。` },
    why: {
      en: "The file does not exist yet, or only on another machine. The spout keeps looking for it.",
      zh: "文件还不存在，或只在另一台机器上；spout 会继续查找。",
    },
    hint: {
      en:
        "If the file exists, check the path: a relative path begins in the folder where you submitted the topology. " +
        "If only one host has the file, name it in storm-lab.topology.host.",
      zh: "如果文件存在，请检查路径：相对路径从提交 topology 的文件夹算起。如果只有一台主机有这个文件，请在 storm-lab.topology.host 中指定它。",
    },
  }),
});
