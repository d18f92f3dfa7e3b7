import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { zipSync } from "fflate";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { parseRoster } from "../../../../src/teaching/homework/grading/parse-roster.ts";
import { applyRoster } from "../../../../src/teaching/homework/grading/roster.ts";
import { readRosterRows } from "../../../../src/teaching/homework/grading/roster-table.ts";
import { groupSubmissions } from "../../../../src/teaching/homework/grading/submission-names.ts";
import { savedForms } from "../../../kit/saved-text.ts";

const parse = async (text: string | Uint8Array) =>
  parseRoster("class.csv", await readRosterRows("class.csv", Buffer.from(text)));
const list = async (text: string | Uint8Array) =>
  (await parse(text)).map(({ number, name }) => `${number}=${name}`).join();

/** Writes a workbook. A cell that begins with a digit is numeric. */
function createWorkbook(...sheets: (readonly (readonly string[])[])[]): Uint8Array {
  const formatCell = (cell: string, place: string) =>
    /^\d/.test(cell)
      ? `<c r="${place}"><v>${cell}</v></c>`
      : `<c r="${place}" t="inlineStr"><is><t>${cell}</t></is></c>`;
  const formatRow = (cells: readonly string[], row: number) =>
    `<row r="${row + 1}">${cells.map((cell, column) => formatCell(cell, `${"AB"[column]}${row + 1}`)).join("")}</row>`;
  const namespace = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  const names = sheets.map((_, at) => `<sheet name="s${at}" sheetId="${at + 1}" r:id="r${at}"/>`);
  const links = sheets.map(
    (_, at) => `<Relationship Id="r${at}" Type="${namespace}/worksheet" Target="worksheets/${at}.xml"/>`,
  );
  const files: Record<string, Uint8Array> = {
    "xl/workbook.xml": Buffer.from(`<workbook xmlns:r="${namespace}"><sheets>${names.join("")}</sheets></workbook>`),
    "xl/_rels/workbook.xml.rels": Buffer.from(`<Relationships>${links.join("")}</Relationships>`),
  };
  for (const [at, rows] of sheets.entries())
    files[`xl/worksheets/${at}.xml`] = Buffer.from(
      `<worksheet><sheetData>${rows.map(formatRow).join("")}</sheetData></worksheet>`,
    );
  return zipSync(files);
}

/** Returns each row's number with its files. */
async function match(roster: string, ...entries: string[]): Promise<string[]> {
  return applyRoster(await parse(roster), groupSubmissions(entries)).map(
    ({ rosterEntry, parts }) => `${rosterEntry?.number ?? "?"}:${parts.map(({ entry }) => entry).sort()}`,
  );
}

describe("a roster", () => {
  it("is read as spreadsheets save it", async () => {
    const gbk = Buffer.from("30372cd5c5c8fd", "hex");
    const utf16 = Buffer.from("\ufeffname\tnumber\r\n张三\t07\r\n", "utf16le");
    for (const text of [gbk, utf16, "\ufeff名单,,\n序号,姓名,学号/工号\n1,张三,07\n,,\n", 'Number;Name\n"07";"张三"'])
      assert.deepEqual(await parse(text), [{ number: "07", name: "张三", siteId: "" }]);
  });

  it("is the same with each separator and encoding, with a title and with empty rows", async () => {
    for (const separator of [",", "\t", ";", " ", "   ", "\u3000", "，", ", "])
      for (const head of ["", "学号|姓名\n", "2021 级名单，第一批\n\n学号|姓名\n"]) {
        const text = `${head}202101010101012345|张三\n\n07|Li Bo\n\n`.replaceAll("|", separator);
        for (const [form, bytes] of savedForms(text))
          assert.equal(await list(bytes), "202101010101012345=张三,07=Li Bo", `${form}: ${text}`);
      }
  });

  it("is read from a workbook with exact numbers, unless Excel has rounded them or several sheets qualify", async () => {
    const rows = [["名单"], [], ["学号", "姓名"], ["2.02101010101E+11", "甲一"], ["202101010101012345", "乙二"]];
    assert.equal(await list(createWorkbook([["说明"]], rows)), "202101010101=甲一,202101010101012345=乙二");
    for (const bytes of [createWorkbook([["2.02101010101012E+17", "甲一"]]), createWorkbook(rows, rows), zipSync({})])
      await assert.rejects(parse(bytes), { code: "SL-GRADE-ROSTER" });
  });

  it("is rejected if its student numbers are ambiguous", async () => {
    for (const text of ["", "anna\nben", "1,2001,anna", "7,anna\n7,ben", "PK\0"])
      await assert.rejects(parse(text), { code: "SL-GRADE-ROSTER" });
  });

  it("is read from attendance sheets, and from lists with pages, totals and other people's names", async () => {
    for (const text of [
      "签到表,,,,,\n序号,学号,姓名,序号,学号,姓名\n1,71,甲一,3,73,丙三\n2,72,乙二,4,,",
      "姓名,学号,姓名,学号\n甲一,71,丙三,73\n乙二,72,,",
      "序号,学 号,姓　名\n1,71,甲　一\n2,'72,乙二\n3,７３,丙三\n合计,3,",
      "学号,姓名\n71,甲一\n72,乙二\n2班,\n姓名,学号\n丙三,73\n,合计：3人",
      "学号,姓名,教师姓名\n71,甲一,王\n72,乙二,王\n73,丙三,王\n任课教师：,王,",
      'Student,SIS User ID\n  Points Possible,\n甲一,71\n乙二,72\n丙三,73\n"Student, Test",',
    ])
      assert.equal((await parse(text)).map(({ number, name }) => number + name).join(), "71甲一,72乙二,73丙三", text);
  });

  it("is refused with the row and the reason", async () => {
    for (const [text, reason] of [
      ["学号,姓名\n2.02701E+11,甲一", /row 2 .*reformatted.*cell format/],
      ["学号,姓名\n71,甲一\n,乙二", /row 3 has the name 乙二 but no student number/],
      ["7,anna\n\n07,ben", /row 3 repeats student number 07 from row 1/],
      ["number,name\n7,Li, Bo", /row 2 has more cells/],
      ["学号,姓名,,\n2023001,甲一,重修,\n2023002,乙二,2023003,丙三", /row 3 has more cells/],
      ["学号,姓名\n一班,\n71,甲一\n乙二,", /row 4 has the name 乙二 but no student number/],
      ["202101,甲一\n202102 乙二\n202103,丙三", /row 2 does not split/],
      ["学号,姓名\n71,甲一\n72，乙二\n73,丙三", /row 3 does not split/],
      ["学号,姓名\n202.101.010,甲一", /row 2 .*reformatted/],
      ["202101甲一", /row 1 does not split/],
      ["202101,甲一\n202102", /row 2 does not split/],
      [`71,甲一\n72,${"乙".repeat(1001)}`, /row 2 .* 1000 /],
      ["1,2023001", /row 1 has 2023001 instead of a name/],
      ["学号,姓名,姓名\n71,甲一,乙二", /row 1 does not have one name column/],
    ] as const)
      await assert.rejects(parse(text), ({ messages }: StormLabError) => reason.test(JSON.stringify(messages)), text);
  });

  it("finds a student by number, by name, or by the id of the course site", async () => {
    assert.deepEqual(
      await match("71,张三\n711,张三丰\n72,李四", "0071张三.zip", "0071", "张三丰_9_assignsubmission_file_"),
      ["71:0071,0071张三.zip", "711:张三丰_9_assignsubmission_file_", "72:"],
    );
    assert.deepEqual(await match('Student,ID,SIS User ID\n"Li, Bo",501,S1\n"Li, Bo",502,S2', "libo_502_900_a.ts"), [
      "S1:",
      "S2:libo_502_900_a.ts",
    ]);
  });

  it("takes the student numbers from their own column, and never from a row counter beside it", async () => {
    const rows = "\n1,张三,2023010101\n2,李四,2023010102";
    for (const head of ["学工号", "學號"])
      assert.deepEqual(await match(`ID,姓名,${head}${rows}`, "2023010101_lab2", "2.zip", "李四_lab1"), [
        "2023010101:2023010101_lab2",
        "2023010102:李四_lab1",
        "?:2.zip",
      ]);
    await assert.rejects(parse(`ID,姓名,账号${rows}`), { code: "SL-GRADE-ROSTER" });
  });

  it("accepts a short number or a year only if the file name has nothing else but the student's name", async () => {
    const roster = "1,张三\n2,李四\n3,李四\n2027,赵六";
    assert.deepEqual(await match(roster, "01.zip", "3-李四.zip", "2027.ts"), [
      "1:01.zip",
      "2:",
      "3:3-李四.zip",
      "2027:2027.ts",
    ]);
    for (const entry of ["lab2", "2023010101_lab2", "2班王五", "王五-2", "李四_lab_2", "王五_2027"])
      assert.equal((await match(roster, entry)).at(-1), `?:${entry}`);
  });

  it("identifies a student only by a strong match", async () => {
    const cases: Record<string, Record<string, string>> = {
      "ID,学号,姓名\n1,2023001,张三\n2,2023002,王伟\n3,2023003,王伟\n4,2023004,张三丰": {
        "王伟 (2).zip": "?",
        "王伟_3.zip": "?",
        "张三 (2).zip": "2023001",
        "张三-2.zip": "2023001",
        张三_2_assignsubmission_file_: "2023001",
        "2023002张三实验二.zip": "?",
        "2023001张三丰实验二.zip": "?",
        "2023001张三实验二.zip": "2023001",
        "s02023002_lab1.zip": "2023002",
      },
      "1,张三\n2,王伟\n3,王伟": { "IMG_0002.zip": "?", "DSC00002.zip": "?", "王伟（2）.zip": "?", "张三 (2).zip": "1" },
      "1001,Ann Lee\n1101,Cy Fox": {
        "CS1101_lab2_annl.zip": "?",
        "lab 2026-1101.zip": "?",
        "CS1101_Lee_Ann.zip": "1001",
        "1101.zip": "1101",
      },
      "2023001,Li Ming\n2023002,Li Minghua\n2023003,Xiaoming Li": {
        "li_ming_hua.zip": "?",
        "2023002_li_ming_hua.zip": "2023002",
        "li_xiao_ming.zip": "2023003",
        "li_da_ming.zip": "?",
      },
    };
    for (const [roster, files] of Object.entries(cases))
      for (const [file, number] of Object.entries(files))
        assert.equal(
          (await match(roster, file)).find((row) => row.endsWith(file)),
          `${number}:${file}`,
        );
  });

  it("does not assign a submission that could belong to another student", async () => {
    assert.deepEqual(await match("1,anna\n2,ben\n3,ben", "2-anna.zip", "ben.zip"), [
      "1:",
      "2:",
      "3:",
      "?:2-anna.zip",
      "?:ben.zip",
    ]);
  });
});
