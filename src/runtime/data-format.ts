/**
 * Each kind of data that storm-lab stores has a format number.
 * Raise it with any change that a released version would misread, and keep reading the older format (docs/hacking.md).
 */
import { defineError, exitCodes } from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";
import { readTextIfExists } from "./optional-files.ts";
import type { Runtime } from "./runtime.ts";

export const dataFormats = {
  clusterFolder: 2,
  state: 2,
  savepoint: 2,
  topologyArchive: 2,
  labProgress: 2,
  classRecord: 3,
} as const;

type DataKind = keyof typeof dataFormats;

/** What a user can do who no longer has the version that wrote the data. */
const alternatives: Readonly<Record<DataKind, Text>> = {
  clusterFolder: {
    en: `delete this folder on each of the cluster's machines, remove any containers, and restart the machines to stop \
the cluster's processes`,
    zh: "在集群的每台机器上删除这个文件夹，删除它的容器（如果有），再重启机器来结束它的进程",
  },
  state: { en: "give the topology and its states new names", zh: "给 topology 和它的状态换新的名字" },
  savepoint: { en: "start the topology without the savepoint", zh: "不带 savepoint 启动 topology" },
  topologyArchive: { en: "submit the topology again from its sources", zh: "从源代码重新提交 topology" },
  labProgress: {
    en: "move this file and your labs' folders elsewhere, and start the labs again",
    zh: "把这个文件和各个实验的文件夹移到别处，再重新开始实验",
  },
  classRecord: {
    en: "move the folder with this file elsewhere, and serve or join the class again",
    zh: "把这个文件所在的文件夹移到别处，再重新开放或加入课堂",
  },
};

/**
 * Throws SL-DATA-FORMAT unless `found` is the current format version, as a number or a string. `place` names the file
 * or database, without a password.
 */
export function requireDataFormat(kind: DataKind, found: unknown, place: string): void {
  const format = String(found).trim();
  if (format !== String(dataFormats[kind])) throw dataFormatError(kind, place, format);
}

/** Returns the file that records the format of a cluster's folder and of its daemons' data. */
export function buildFormatFile(folder: string): { readonly path: string; readonly text: string } {
  return { path: `${folder}/format`, text: `${dataFormats.clusterFolder}\n` };
}

/** Throws SL-DATA-FORMAT if a cluster's folder has another format. Accepts a new folder that has none yet. */
export async function requireFolderFormat({ fs }: Runtime, folder: string): Promise<void> {
  const format = await readTextIfExists(fs, buildFormatFile(folder).path);
  if (format?.trim()) requireDataFormat("clusterFolder", format, folder);
}

const dataFormatError = defineError({
  code: "SL-DATA-FORMAT",
  meaning: {
    en: "Stored data uses a format version that this version of storm-lab does not support.",
    zh: "当前版本的 storm-lab 不支持所保存数据的格式版本。",
  },
  hint: {
    en: "on all machines, use the version of storm-lab that wrote the data",
    zh: "请在所有机器上使用写入这些数据的 storm-lab 版本",
  },
  exitCode: exitCodes.unsupported,
  describe: (kind: DataKind, place: string, format: string) => ({
    what: {
      en: `${place} uses format ${format}, but this version of storm-lab reads only format ${dataFormats[kind]}`,
      zh: `${place} 的格式版本为 ${format}，但当前 storm-lab 只支持格式版本 ${dataFormats[kind]}`,
    },
    why: { en: "it was written by a different version of storm-lab", zh: "该数据由其他版本的 storm-lab 写入" },
    hint: {
      en: `use the version that wrote it. To start over without this data, ${alternatives[kind].en}`,
      zh: `请使用写入该数据的版本。如需放弃这些数据并从头开始，请${alternatives[kind].zh}`,
    },
  }),
});
