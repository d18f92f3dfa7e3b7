import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { applyRoster, parseRoster } from "../../../../src/teaching/homework/grading/roster.ts";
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
