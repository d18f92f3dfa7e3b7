/** Parses a class list as schools and course sites export it. A doubtful row is an error. This code is pure. */
import { escapeControls, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { isDistinctive, type RosterEntry, rosterError } from "./roster.ts";

/** The columns of one student. An attendance sheet has several such blocks side by side. */
interface Block {
  readonly number: number;
  readonly names: readonly number[];
  readonly siteIds: readonly number[];
}

interface RowProblem extends Text {
  readonly hint?: Text;
}

/** Leaves room for a remark beside a name. */
const cellLengthMax = 1000;

const siteIdHead = /^(id|identifier)$/i;
/** The recognized headers of the student numbers and of the names, each in order of preference. */
const numberHeads = [
  /^(学生)?学号$|^(學生)?學號$/,
  /^(学工?号|學工?號)|^(student[ _]?(number|id|no\.?)|id number|sis user id)$/i,
  /^number$/i,
  siteIdHead,
];
const namePartHead = /^(first|last|given|family|sur)[ _]?name$/i;
const nameHeads = [/^(学生)?姓名$|^(full|student)[ _]?name$/i, /^(name|student|名字|学生)$/i, /(?<!师|员|长)姓名/];
/** Matches the first cell of a total, of a labelled remark, and of the two rows that Canvas adds. */
const remark = /^(合计|总计|共计|共 ?\d|总?人数|total\b|points possible$|student, test$|[\p{L} ]+:)/iu;
/** Two or three characters that do not end like the name of a class or a group. */
const chineseName = /^\p{sc=Han}{2,3}(?<![班组级系])$/u;
/** A short number and a Chinese name in one cell, which would otherwise pass for a subheading. */
const unsplitStudent = /^\w*\d[\s,;、|]*\p{sc=Han}{2,3}(?<![班组级系单表册])$/u;

/**
 * Parses the rows of a roster. Without a header row, it must have two columns: numbers and names. `path` appears in
 * error messages. `isNumber` restricts the student numbers. Throws SL-GRADE-ROSTER.
 */
export function parseRoster(
  path: string,
  table: readonly (readonly string[])[],
  isNumber = (_text: string) => true,
): RosterEntry[] {
  const long = table.findIndex((cells) => cells.some((cell) => cell.length > cellLengthMax));
  if (long >= 0) throw rowError(path, long + 1, tooLong);
  const rows = table.map((row) => row.map(normalizeCell));
  const hasHeader = rows.some((row) => findColumns(row, numberHeads).length > 0);
  let blocks: readonly Block[] = hasHeader ? [] : [{ number: 0, names: [1], siteIds: [] }];
  let heads: readonly string[] = ["number", "name"];
  const found = new Map<string, { readonly entry: RosterEntry; readonly row: number; readonly block: number }>();
  for (const [index, cells] of rows.entries()) {
    const row = index + 1;
    const fail = (problem: RowProblem) => rowError(path, row, problem);
    // A title may precede the header, and each page may repeat it.
    if (findColumns(cells, numberHeads).length > 0 && !blocks.some(({ number }) => /\d/.test(cells[number] ?? ""))) {
      blocks = findBlocks(cells);
      heads = cells;
      if (blocks.length === 0) throw fail(unclearNames);
      continue;
    }
    for (const [block, columns] of blocks.entries()) {
      const entry = readEntry(cells, columns);
      if (entry === null) continue;
      const isWide = hasExtraCells(cells, heads, entry);
      if (!hasHeader && (isWide || !/\d/.test(entry.number))) throw fail(noHeader);
      const problem = isWide ? tooWide : findProblem(entry, columns, isNumber);
      if (problem !== null) throw fail(problem);
      if (siteIdHead.test(heads[columns.number] ?? "") && hasLikelierNumber(cells, entry)) throw fail(unclearNumber);
      const key = entry.number.toUpperCase().replace(/^0+/, "");
      const first = found.get(key)?.row;
      if (first !== undefined)
        throw fail({
          en: `repeats student number ${entry.number} from row ${first}`,
          zh: `的学号 ${entry.number} 与第 ${first} 行重复`,
        });
      found.set(key, { entry, row, block });
    }
  }
  if (found.size === 0) throw rosterError(path, { en: "it lists no students", zh: "名单中没有学生" });
  return [...found.values()].sort((a, b) => a.block - b.block).map(({ entry }) => entry);
}

function rowError(path: string, row: number, { en, zh, hint = correctRow }: RowProblem): StormLabError {
  return rosterError(path, { en: escapeControls(`row ${row} ${en}`), zh: escapeControls(`第 ${row} 行${zh}`) }, hint);
}

const correctRow: Text = {
  en: "correct or delete that row and run the command again",
  zh: "请更正或删除该行，然后重新运行命令",
};
const nameColumns: Text = {
  en: 'use the column headers "number" and "name"',
  zh: "请将两列的表头分别设为“学号”和“姓名”",
};
const noHeader: RowProblem = {
  en: "is neither a recognized header nor a student number with a name",
  zh: "既不是可识别的表头，也不是学号加姓名",
  hint: nameColumns,
};
const unclearNames: RowProblem = {
  en: "does not have one name column for each number column",
  zh: "的姓名列和学号列不能一一对应",
  hint: nameColumns,
};
const unclearNumber: RowProblem = {
  en: "has a short ID and a longer number, so it is unclear which one is the student number",
  zh: "既有较短的 ID，又有较长的编号，无法确定哪个是学号",
  hint: nameColumns,
};
const tooLong: RowProblem = {
  en: `has a cell with more than ${cellLengthMax} characters`,
  zh: `有单元格超过 ${cellLengthMax} 个字符`,
};
const notSplit: RowProblem = {
  en: "does not split into a student number and a name",
  zh: "无法拆分为学号和姓名",
  hint: {
    en: "give the row a number and a name, separated as in the other rows",
    zh: "请在该行写上学号和姓名，分隔方式与其他行保持一致",
  },
};
const tooWide: RowProblem = { en: "has more cells than the header", zh: "的单元格比表头多" };

/** Removes the spaces that align Chinese words, and the quoting that makes a spreadsheet treat a number as text. */
function normalizeCell(cell: string): string {
  return cell
    .normalize("NFKC")
    .trim()
    .replaceAll(/(?<=\p{sc=Han})\s+(?=\p{sc=Han})/gu, "")
    .replace(/^(?:'|=")(\w+)"?$/, "$1");
}

/** Returns the columns that match the first of `heads` that matches any. */
function findColumns(cells: readonly string[], heads: readonly RegExp[]): number[] {
  const head = heads.find((each) => cells.some((cell) => each.test(cell)));
  return cells.flatMap((cell, column) => (head?.test(cell) ? column : []));
}

/** Returns no block if it is unclear which name belongs to which number. */
function findBlocks(heads: readonly string[]): Block[] {
  const candidates = findColumns(heads, numberHeads);
  const numbers = candidates.filter((column) => heads[column] === heads[candidates[0] ?? 0]);
  const whole = findColumns(heads, nameHeads);
  const parts = findColumns(heads, [namePartHead]);
  // Beside a lone "Surname", the column "Name" has the given name.
  const names =
    whole.length === 0 || parts.length === numbers.length ? [...whole, ...parts].sort((a, b) => a - b) : whole;
  if (whole.length > numbers.length || names.length % numbers.length !== 0) return [];
  if (candidates.length > numbers.length && names.length === 0) return [];
  const siteIds = findColumns(heads, [siteIdHead]);
  return numbers.map((number, block) => {
    const select = (all: number[]) => all.filter((_, at) => Math.floor((at * numbers.length) / all.length) === block);
    return { number, names: select(names), siteIds: select(siteIds) };
  });
}

/** A spreadsheet pads the header with empty cells. Below those, a remark is harmless, but another number is not. */
function hasExtraCells(cells: readonly string[], heads: readonly string[], { number }: RosterEntry): boolean {
  const isLikeNumber = (cell: string) => cell.length === number.length && /\d{4}/.test(cell);
  return cells.some((cell, column) =>
    column >= heads.length ? cell !== "" : heads[column] === "" && isLikeNumber(cell),
  );
}

/** A column named "ID" often only counts the rows, while the student numbers have a header that we don't know. */
function hasLikelierNumber(cells: readonly string[], { number }: RosterEntry): boolean {
  return !isDistinctive(number) && cells.some((cell) => /^[A-Z]*\d{5,}[A-Z]?$/i.test(cell));
}

/** Returns null for an empty block, a remark or a subheading. */
function readEntry(cells: readonly string[], block: Block): RosterEntry | null {
  const read = (columns: readonly number[]) => columns.flatMap((column) => cells[column] || []).join(" ");
  const number = read([block.number]);
  const name = read(block.names);
  const isRemark = [cells.find((cell) => cell !== "") ?? "", number].some((cell) => remark.test(cell));
  const isStudent = /^[\w-]+$/.test(number) && (/\d{4}/.test(number) || /\p{L}{2}/u.test(name));
  const isSubheading =
    name === "" && /^$|\p{sc=Han}/u.test(number) && !/\d{5}/.test(number) && !unsplitStudent.test(number);
  if (isSubheading && !isRemark && chineseName.test(number)) return { number: "", name: number, siteId: "" };
  if ((isRemark && !isStudent) || isSubheading) return null;
  return { number, name, siteId: /\d+$/.exec(read(block.siteIds))?.[0] ?? "" };
}

function findProblem(
  { number, name }: RosterEntry,
  { names }: Block,
  isNumber: (text: string) => boolean,
): RowProblem | null {
  if (number === "") return { en: `has the name ${name} but no student number`, zh: `有姓名 ${name}，但没有学号` };
  if (/^\d([.,]\d+)?E\+\d+$|^\d[.,]\d+E\d+$|^\d+[.,]0+$|^\d{1,3}([., ]\d{3}){2,}$/i.test(number))
    return {
      en: `has the student number ${number}, which was reformatted by a spreadsheet`,
      zh: `的学号 ${number} 被电子表格改变了格式`,
      hint: {
        en: "use the original .xlsx file. If a number has more than 15 digits, set the cell format to Text and enter it again",
        zh: "请直接使用原始的 .xlsx 文件。如果学号超过 15 位，请把单元格格式设为“文本”后重新输入",
      },
    };
  if (/[\s,;、|\p{sc=Han}]/u.test(number) || (name === "" && names.length > 0)) return notSplit;
  if (!isNumber(number))
    return {
      en: `has the student number ${number}, which contains characters other than digits and letters`,
      zh: `的学号 ${number} 含有数字和字母以外的字符`,
    };
  return /^\d+$/.test(name) ? { en: `has ${name} instead of a name`, zh: `的姓名是数字 ${name}` } : null;
}
