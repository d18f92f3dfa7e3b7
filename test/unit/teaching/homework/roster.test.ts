import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { parseRoster } from "../../../../src/teaching/homework/grading/parse-roster.ts";
import { applyRoster } from "../../../../src/teaching/homework/grading/roster.ts";
import { groupSubmissions } from "../../../../src/teaching/homework/grading/submission-names.ts";

const parse = (text: string | Uint8Array) => parseRoster("class.csv", Buffer.from(text));

/** Returns each row's number with its files. */
function match(roster: string, ...entries: string[]): string[] {
  return applyRoster(parse(roster), groupSubmissions(entries)).map(
    ({ rosterEntry, parts }) => `${rosterEntry?.number ?? "?"}:${parts.map(({ entry }) => entry).sort()}`,
  );
}

describe("a roster", () => {
  it("is read as spreadsheets save it", () => {
    const gbk = Buffer.from("30372cd5c5c8fd", "hex");
    const utf16 = Buffer.from("\ufeffname\tnumber\r\n张三\t07\r\n", "utf16le");
    for (const text of [gbk, utf16, "\ufeff名单,,\n序号,姓名,学号/工号\n1,张三,07\n,,\n", 'Number;Name\n"07";"张三"'])
      assert.deepEqual(parse(text), [{ number: "07", name: "张三", siteId: "" }]);
  });

  it("is rejected if its student numbers are ambiguous", () => {
    for (const text of ["", "anna\nben", "1,2001,anna", "7,anna\n7,ben", "PK\0"])
      assert.throws(() => parse(text), { code: "SL-GRADE-ROSTER" });
  });

  it("is read from attendance sheets, and from lists with pages, totals and other people's names", () => {
    for (const text of [
      "签到表,,,,,\n序号,学号,姓名,序号,学号,姓名\n1,71,甲一,3,73,丙三\n2,72,乙二,4,,",
      "姓名,学号,姓名,学号\n甲一,71,丙三,73\n乙二,72,,",
      "序号,学 号,姓　名\n1,71,甲　一\n2,'72,乙二\n3,７３,丙三\n合计,3,",
      "学号,姓名\n71,甲一\n72,乙二\n2班,\n姓名,学号\n丙三,73\n,合计：3人",
      "学号,姓名,教师姓名\n71,甲一,王\n72,乙二,王\n73,丙三,王\n任课教师：,王,",
      'Student,SIS User ID\n  Points Possible,\n甲一,71\n乙二,72\n丙三,73\n"Student, Test",',
    ])
      assert.equal(
        parse(text)
          .map(({ number, name }) => number + name)
          .join(),
        "71甲一,72乙二,73丙三",
        text,
      );
  });

  it("is refused with the row and the reason", () => {
    for (const [text, reason] of [
      ["学号,姓名\n2.02701E+11,甲一", /row 2 .*reformatted.*cell format/],
      ["学号,姓名\n71,甲一\n,乙二", /row 3 has the name 乙二 but no student number/],
      ["7,anna\n\n07,ben", /row 3 repeats student number 07 from row 1/],
      ["number,name\n7,Li, Bo", /row 2 has more cells/],
      ["学号,姓名,,\n2023001,甲一,重修,\n2023002,乙二,2023003,丙三", /row 3 has more cells/],
      ["学号,姓名\n一班,\n71,甲一\n乙二,", /row 4 has the name 乙二 but no student number/],
      ["1,2023001", /row 1 has 2023001 instead of a name/],
      ["学号,姓名,姓名\n71,甲一,乙二", /row 1 does not have one name column/],
    ] as const)
      assert.throws(
        () => parse(text),
        ({ messages }: StormLabError) => reason.test(JSON.stringify(messages)),
        text,
      );
  });

  it("finds a student by number, by name, or by the id of the course site", () => {
    assert.deepEqual(
      match("71,张三\n711,张三丰\n72,李四", "0071作业.zip", "0071.pdf", "张三丰_9_assignsubmission_file_"),
      ["71:0071.pdf,0071作业.zip", "711:张三丰_9_assignsubmission_file_", "72:"],
    );
    assert.deepEqual(match('Student,ID,SIS User ID\n"Li, Bo",501,S1\n"Li, Bo",502,S2', "libo_502_900_a.ts"), [
      "S1:",
      "S2:libo_502_900_a.ts",
    ]);
  });

  it("does not assign a submission that could belong to another student", () => {
    assert.deepEqual(match("1,anna\n2,ben\n3,ben", "2-anna.zip", "ben.zip"), [
      "1:",
      "2:",
      "3:",
      "?:2-anna.zip",
      "?:ben.zip",
    ]);
  });
});
