/**
 * Each kind of data that storm-lab stores has a format number.
 * Raise it with any change that a released version would misread.
 */
import { defineError, exitCodes } from "../platform/base/index.ts";

export const dataFormats = {
  clusterFolder: 1,
  state: 1,
  savepoint: 1,
  topologyArchive: 2,
  labProgress: 1,
  classRecord: 1,
} as const;

/**
 * Throws SL-DATA-FORMAT unless `found` is the current format version, as a number or a string. `place` names the file
 * or database, without a password.
 */
export function requireDataFormat(kind: keyof typeof dataFormats, found: unknown, place: string): void {
  const format = String(found).trim();
  const known = dataFormats[kind];
  if (format !== String(known)) throw dataFormatError(place, format, known);
}

const dataFormatError = defineError({
  code: "SL-DATA-FORMAT",
  meaning: {
    en: "Stored data has a format number that this version of storm-lab does not know.",
    zh: "保存的数据带有这个版本的 storm-lab 不认识的格式编号。",
  },
  hint: { en: "use the version that has written it, on all machines", zh: "在所有机器上使用写下这些数据的那个版本" },
  exitCode: exitCodes.unsupported,
  describe: (place: string, format: string, known: number) => ({
    what: {
      en: `${place} has format ${format}, but this storm-lab reads only format ${known}`,
      zh: `${place} 的格式是 ${format}，但这个 storm-lab 只能读格式 ${known}`,
    },
    why: { en: "another version of storm-lab has written it", zh: "它是另一个版本的 storm-lab 写的" },
  }),
});
