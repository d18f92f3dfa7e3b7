/** The errors of misconfigured sources and sinks. */

import { defineError, exitCodes, verbatim } from "../platform/base/index.ts";

export const missingAdditionalKeyError = defineError({
  code: "SL-REDIS-MAPPER",
  meaning: {
    en: `The mapper of a RedisStoreBolt uses a Redis collection type, such as HASH, but does not specify the key to \
store the entries under.`,
    zh: "RedisStoreBolt 的 mapper 使用了 HASH 这类集合类型，却没有指定存放条目的键（additionalKey）。",
  },
  hint: {
    en: 'Pass the key as the second argument: new RedisDataTypeDescription("HASH", "wordCount").',
    zh: '请将该键作为第二个参数传入：new RedisDataTypeDescription("HASH", "wordCount")。',
  },
  exitCode: exitCodes.usage,
  describe: (dataType: string) => ({
    what: {
      en: `A RedisDataTypeDescription of type ${dataType} has no additional key.`,
      zh: `类型为 ${dataType} 的 RedisDataTypeDescription 没有 additionalKey。`,
    },
    why: {
      en: "All entries are stored under one additional key. A tuple's key only identifies an entry.",
      zh: "所有条目都保存在同一个 additionalKey 下；tuple 的键只用于标识条目。",
    },
    hint: verbatim(`new RedisDataTypeDescription("${dataType}", "wordCount")`),
  }),
});

/** The error for a savepoint's files that cannot be found. `files` lists each with the number of bytes read. */
export const unmatchedFilesError = defineError({
  code: "SL-FILES-UNMATCHED",
  canHeal: false,
  meaning: {
    en: "A savepoint records a position in a file, but the restored spout cannot find a file with the same content up to that position.",
    zh: "savepoint 里有某个文件的位置，但恢复后的 spout 找不到在这个位置之前内容相同的文件。",
  },
  hint: {
    en: `Copy the file unchanged and resubmit with --replace and --from. If the file was fully read and then deleted, \
you can ignore this.`,
    zh: "请原样复制该文件，再用 --replace 和 --from 重新提交。如果文件是读完后才删除的，可忽略此消息。",
  },
  describe: (pattern: string, files: readonly { readonly path: string; readonly position: number }[]) => {
    const shown = files.slice(0, 3).map(({ path, position }) => `${path} (${position} B)`);
    const names = `${shown.join(", ")}${files.length > shown.length ? ", …" : ""}`;
    return {
      what: {
        en:
          `The savepoint includes data read from ${names}, but no file matching ${pattern} starts with that data. Lines ` +
          "may be counted twice or missed.",
        zh: `savepoint 已读过 ${names}，但 ${pattern} 中没有以这些内容开头的文件。有些行可能被重复计算或遗漏。`,
      },
      why: {
        en: "The file was changed, removed, or not copied. The spout reads each unrecognized file from the beginning.",
        zh: "文件已被修改、删除，或未复制过来。无法识别的文件会被 spout 从头读取。",
      },
    };
  },
});

export const noFilesError = defineError({
  code: "SL-FILES-NONE",
  canHeal: true,
  meaning: {
    en: "A FileSpout or FileBatchSpout found no matching file. It keeps looking and will read any file that appears later.",
    zh: "FileSpout 或 FileBatchSpout 没有找到文件。它会继续查找：以后出现的文件也会读取。",
  },
  hint: {
    en: "If the file exists, check the path. Relative paths are resolved from the folder where you submitted the topology.",
    zh: "如果文件确实存在，请检查路径：相对路径以提交 topology 时所在的文件夹为起点。",
  },
  describe: (pattern: string, deeperPattern: string | null) => ({
    what: { en: `No file matches ${pattern}.`, zh: `没有与 ${pattern} 匹配的文件。` },
    ...(deeperPattern === null
      ? {
          why: {
            en: "The file does not exist yet, or exists only on another machine. The spout will keep looking for it.",
            zh: "文件还不存在，或只在另一台机器上；spout 会继续查找。",
          },
          hint: {
            en:
              "If the file exists, check the path. Relative paths are resolved from the folder where you submitted the " +
              "topology. If only one host has the file, set storm-lab.topology.host to that host.",
            zh: "如果文件存在，请检查路径：相对路径从提交 topology 的文件夹算起。如果只有一台主机有这个文件，请在 storm-lab.topology.host 中指定它。",
          },
        }
      : {
          why: {
            en: "Only its subfolders have such files, and * doesn't look in subfolders.",
            zh: "只有子文件夹中有这样的文件，而 * 不会查找子文件夹。",
          },
          hint: {
            en: `To read the subfolders, give the spout "${deeperPattern}".`,
            zh: `如需读取子文件夹，请给 spout 传入 "${deeperPattern}"。`,
          },
        }),
  }),
});
