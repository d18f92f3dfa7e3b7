/** Splits a roster file into rows of cells. It is an .xlsx workbook, or a text with any of the usual separators. */
import { decodeText, getErrorMessage, verbatim } from "../../../platform/base/index.ts";
import { beginsAsZip, listZipEntries } from "../../../platform/base/zip-archive.ts";
import { rosterError } from "./roster.ts";

/** The size of a roster, also of an unpacked workbook. A roster of 10,000 students has a fraction of it. */
const rosterMegabytesMax = 16;
/** In order of preference, since a name may contain a comma or a space. */
const separators = ["\t", ";", ",", "，", "；", "、", "|", " "];
/** How many rows choose the separator. */
const sampleRows = 100;
/** Excel keeps this many digits of a numeric cell, and replaces the others with zeros. */
const excelDigits = 15;
/** The first bytes of an .xls file, and of a workbook with a password. */
const compoundFileSignature = "d0cf11e0";

/** Empty rows are kept, so that an index gives the row's number. Throws SL-GRADE-ROSTER and SL-TEXT-ENCODING. */
export async function readRosterRows(path: string, bytes: Uint8Array): Promise<string[][]> {
  if (beginsAsZip(bytes)) return readWorkbook(path, bytes);
  if (Buffer.from(bytes.subarray(0, 4)).toString("hex") === compoundFileSignature)
    throw rosterError(path, { en: "it is an .xls file, or has a password", zh: "该文件是 .xls 格式，或者设有密码" });
  const text = decodeText(bytes, path);
  if (text.includes("\0")) throw rosterError(path, { en: "it is not a text file", zh: "该文件不是文本文件" });
  return splitText(path, text);
}

/** Throws SL-GRADE-ROSTER. */
export function requireRosterSize(path: string, size: number): void {
  if (size <= rosterMegabytesMax * 1024 * 1024) return;
  throw rosterError(
    path,
    {
      en: `its content is larger than the limit of ${rosterMegabytesMax} MB`,
      zh: `其内容超过了 ${rosterMegabytesMax} MB 的上限`,
    },
    { en: "copy the student numbers and names into a new file", zh: "请把学号和姓名复制到一个新文件中" },
  );
}

/** Uses the separator that sets a number apart in most rows. */
async function splitText(path: string, text: string): Promise<string[][]> {
  const { parse } = await import("csv-parse/sync");
  const split = (delimiter: string, isSample: boolean): string[][] =>
    parse(delimiter === " " ? text.replaceAll(/[^\S\r\n]+/g, " ").replaceAll(/^ | $/gm, "") : text, {
      delimiter,
      record_delimiter: ["\r\n", "\n", "\r"],
      relax_column_count: true,
      relax_quotes: true,
      ...(isSample && { to: sampleRows, skip_records_with_error: true }),
    });
  const scores = separators.map((separator) => split(separator, true).filter(hasNumberCell).length);
  const best = Math.max(...scores);
  const separator = best === 0 ? "," : (separators[scores.indexOf(best)] ?? ",");
  try {
    const rows = split(separator, false);
    return separator === " " ? joinNameParts(rows) : rows;
  } catch (error) {
    throw rosterError(path, verbatim(getErrorMessage(error)));
  }
}

function hasNumberCell(cells: readonly string[]): boolean {
  return cells.length > 1 && cells.some((cell) => /^['="]*[A-Z_-]*\d[\w.+-]*"?$/i.test(cell.normalize("NFKC").trim()));
}

/** Keeps "Li Bo" and "张 三" in one cell, unless a header shows that there are more than two columns. */
function joinNameParts(rows: string[][]): string[][] {
  const header = rows.slice(0, rows.findIndex(hasNumberCell)).findLast((cells) => cells.length > 1) ?? [];
  if (header.length > 2) return rows;
  return rows.map(([number = "", ...rest]) => {
    const name = rest.join(" ");
    return /^[A-Z .'-]+$|^\p{sc=Han} \p{sc=Han}$/iu.test(name) ? [number, name] : [number, ...rest];
  });
}

async function readWorkbook(path: string, bytes: Uint8Array): Promise<string[][]> {
  requireRosterSize(
    path,
    (listZipEntries(bytes) ?? []).reduce((sum, { size }) => sum + size, 0),
  );
  const { default: readSheets } = await import("read-excel-file/universal");
  const sheets = await readSheets(Uint8Array.from(bytes).buffer, { parseNumber: formatNumber }).catch(
    (error: unknown) => {
      const reason = getErrorMessage(error);
      throw rosterError(path, {
        en: `it is not a valid .xlsx file: ${reason}`,
        zh: `该文件不是有效的 .xlsx 文件：${reason}`,
      });
    },
  );
  const tables = sheets
    .map(({ sheet, data }) => ({ sheet, rows: data.map((cells) => cells.map((cell) => String(cell ?? ""))) }))
    .filter(({ rows }) => rows.some(hasNumberCell));
  if (tables.length <= 1) return tables[0]?.rows ?? [];
  const names = tables.map(({ sheet }) => sheet).join(", ");
  throw rosterError(
    path,
    { en: `several sheets could list the students: ${names}`, zh: `有多个工作表可能是学生名单：${names}` },
    { en: "save a copy that has only the sheet of this class", zh: "请另存一份只包含本班工作表的副本" },
  );
}

/** Returns a numeric cell's digits. A number that Excel may have rounded keeps an exponent, so its row is refused. */
function formatNumber(stored: string): string {
  const value = Number(stored);
  if (Math.abs(value) < 10 ** excelDigits) return String(value);
  return /^\d+$/.test(stored) && /[1-9]/.test(stored.slice(excelDigits + 2)) ? stored : value.toExponential();
}
