import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createRealRuntime, type Runtime, type SpawnOptions } from "../../../../src/runtime/index.ts";
import type { ResultValue } from "../../../../src/storm/results/values.ts";
import { parseCheckOutput } from "../../../../src/teaching/homework/check-output.ts";
import { describeDifference } from "../../../../src/teaching/homework/compare-results.ts";
import { groupByCause } from "../../../../src/teaching/homework/grading/grade.ts";
import {
  renderCsv,
  renderStudentPage,
  renderTablePage,
} from "../../../../src/teaching/homework/grading/grade-pages.ts";
import { gradeSubmissions } from "../../../../src/teaching/homework/grading/grade-submissions.ts";
import { loadYamlLab, writeFolder } from "../../../../src/teaching/homework/index.ts";
import { judgeTopology } from "../../../../src/teaching/homework/judge.ts";
import { loadLabFolder, placeLab } from "../../../../src/teaching/lab-engine/index.ts";
import { printReport } from "../../../kit/check-report.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const checks = [
  { name: "result", points: 1 },
  { name: "at-least-once", points: 2 },
  { name: "exactly-once", points: 4 },
] as const;
const context = { homework: { checks }, title: "Sums", language: "en" } as const;
const limits = { timeoutSecs: 1, memoryMb: 1 };

/** Each input has the same right result. */
async function grade(outputs: readonly string[], student = "anna", right: ResultValue = 7) {
  const expected = new Map(outputs.map((_, index) => [String(index), right]));
  const check = async (input: string) =>
    parseCheckOutput({ exceeded: null, stdout: [outputs[Number(input)] ?? ""], stderr: [] }, limits);
  return {
    student,
    judgement: await judgeTopology({ homework: { result: "sum", key: null, checks }, expected }, check),
  };
}

const getRow = async (...outputs: string[]) => renderCsv(context, [await grade(outputs)]).split("\r\n")[1];

describe("a grade", () => {
  it("has no points, not even 0, if the check of one input did not finish", async () => {
    const check = async (input: string) =>
      parseCheckOutput({ exceeded: input === "a" ? "time" : "unfinished", stdout: [], stderr: [] }, limits);
    const judgement = await judgeTopology(
      { homework: { result: "sum", key: null, checks }, expected: new Map(Object.entries({ a: 7, b: 7 })) },
      check,
    );
    assert.match(renderCsv(context, [{ student: "anna", judgement }]), /\nanna,unfinished,,/);
  });

  it("names a hard-coded input path as the reason", () => {
    const explain = (path: string) => {
      const error = {
        code: "SL-JAR-FAILED",
        message: `Main threw NoSuchFileException: ${path}`,
        why: "",
        hints: [],
        trace: [],
      };
      return JSON.stringify(
        parseCheckOutput({ exceeded: null, stdout: [], stderr: [JSON.stringify({ error })] }, limits),
      );
    };
    assert.match(explain("inputs/monday.txt"), /hard-coded path/);
    assert.doesNotMatch(explain("stop-words.txt"), /hard-coded path/);
  });

  it("awards a share of a check's points for each input on which the check passes", async () => {
    assert.equal(await getRow(printReport(7, "hhhh"), printReport(7, "hhhh")), "anna,passed,7,7,1,2,4,");
    assert.equal(await getRow(printReport(7, "hhhh"), printReport(7, "hhhf")), "anna,partial,5,7,1,2,2,1: words");
    assert.equal(await getRow(printReport(7, "hhfh")), "anna,partial,1,7,1,0,0,0: words");
    assert.equal(await getRow(printReport(7, "fhhh")), "anna,failed,0,7,0,0,0,0: words");
  });

  it("loses only the share of an input on which the code fails", async () => {
    assert.match(
      (await getRow("", printReport(7, "hhhh"), printReport(7, "hhhh"))) ?? "",
      /^anna,error,4.67,7,0.67,1.33,2.67,/,
    );
  });

  it("judges a guarantee against the student's own result", async () => {
    assert.equal(await getRow(printReport(8, "hhhf")), 'anna,partial,2,7,0,2,0,"0: sum is 8, but should be 7."');
    assert.match((await getRow(printReport(8, "uuuu"))) ?? "", /^anna,failed,0,/);
    assert.match((await getRow(printReport(8, "hhhh", "words", 8))) ?? "", /^anna,review,,7,0,,,/);
  });

  it("keeps the points for the result when an ack is forgotten", async () => {
    const getTable = async (result: number[]) =>
      renderCsv(context, [await grade([printReport(result, "-f--", "missing-ack")], "anna", [1, 2])]);
    assert.match(await getTable([1, 2, 2]), /anna,partial,1,7,1,0,0,0: missing-ack/);
    assert.match((await getRow(printReport(7, "-f--", "early-ack"))) ?? "", /^anna,partial,1,/);
    assert.match(await getTable([1, 3, 3]), /anna,failed,0,/);
  });

  it("is counted once under each of its causes", async () => {
    const grades = [
      await grade([printReport(8, "hhfh", "no-replay")], "anna"),
      await grade([printReport(7, "hhfh", "no-replay")], "ben"),
      await grade([printReport(7, "hhhh")], "chen"),
      { student: "dora", isMissing: true, judgement: null },
    ];
    assert.deepEqual(
      groupByCause(grades).map(({ cause, students }) => `${cause} ${students}`),
      ["no-replay anna,ben", "wrong-result anna", "missing dora"],
    );
  });

  it("gives nothing for a guarantee with an empty result", async () => {
    assert.equal(await getRow(printReport(0, "hhhh")), 'anna,failed,0,7,0,0,0,"0: sum is 0, but should be 7."');
  });

  it("leaves an inconclusive check to the teacher", async () => {
    assert.equal(await getRow(printReport(7, "hhhu")), "anna,review,,7,1,2,,0: words");
    assert.equal(await getRow(printReport(7, "hhhu"), printReport(7, "hhhf")), "anna,review,,7,1,2,,0: words");
  });

  it("is left to the teacher if the result is always complete before the first tuple", async () => {
    const early = printReport(7, "hhhh", "words", 7);
    assert.match((await getRow(early, early)) ?? "", /^anna,review,,7,,,,.*is complete before the first tuple/);
    assert.equal(await getRow(early, printReport(7, "hhhh")), "anna,passed,7,7,1,2,4,");
    for (const empty of [0, {}, [], { a: 0 }]) {
      const graded = await grade([printReport(empty, "hhhh", "words", empty)], "anna", empty);
      assert.match(renderCsv(context, [graded]), /anna,passed/);
    }
  });

  it("has no score while the teacher must decide, and is not shown in red for partial points", async () => {
    const review = await grade([printReport(7, "uuuu")]);
    const partial = await grade([printReport(7, "hhhf")]);
    const table = renderTablePage(context, [review, partial], { en: "", zh: "" });
    assert.match(table, /"open">review<\/span><\/td><td>\?</);
    assert.match(table, /"partial">partial<\/span><\/td><td>3</);
    assert.match(renderStudentPage(context, review), /<strong>to be decided by your teacher; at most 7 points/);
  });

  it("is an error when the output is not a complete report", async () => {
    for (const output of ["", "null", '{"topology":"t","properties":[]}'])
      assert.equal(await getRow(output), "anna,error,0,7,0,0,0,0: The check exited without producing a report.");
  });

  it("escapes student-supplied text in pages and in spreadsheets", async () => {
    const graded = await grade([printReport(7, "hhfh", "<b>bold\u001b")], '=1+"<b>');
    const page = renderStudentPage(context, graded);
    const table = renderTablePage(context, [graded], { en: "", zh: "" });
    assert.match(page, /<svg .*&#60;b&#62;bold\\x1b/s);
    assert.doesNotMatch(`${page}${table}`, /<b>/);
    assert.match(table, /href="students\/%3D1%2B%22%3Cb%3E\.html"/);
    assert.match(renderCsv(context, [graded]), /\n"'=1\+/);
  });
});

describe("two results", () => {
  const compare = (expected: ResultValue, actual: ResultValue) => describeDifference("r", expected, actual)?.en ?? null;

  it("are equal in any order, and with fractions that were added in another order", () => {
    assert.equal(
      compare(
        [
          ["a", 0.3],
          ["b", 1],
        ],
        [
          ["b", 1],
          ["a", 0.1 + 0.2],
        ],
      ),
      null,
    );
    assert.equal(compare({ a: 1, b: { c: 0.3 } }, { b: { c: 0.1 + 0.2 }, a: 1 }), null);
  });

  it("differ by a missing, extra or wrong entry, and the first difference is reported", () => {
    assert.equal(compare([1, 1], [1]), "r has 1 entry, but should have 2. 1 is missing.");
    assert.equal(compare([1], [1, 1]), "r has 2 entries, but should have 1. It has an extra 1.");
    assert.equal(compare({ constructor: 1 }, {}), 'r["constructor"] is missing; it should be 1.');
    assert.equal(compare({}, { a: 0 }), 'r["a"] is 0, but should not exist.');
    assert.equal(compare({ a: 1e12 }, { a: 1e12 + 1 }), 'r["a"] is 1000000000001, but should be 1000000000000.');
    assert.equal(compare(1, "1"), 'r is "1", but should be 1.');
  });

  it("show a wrong value beside the right one", () => {
    const toRows = (counts: Record<string, number>) => Object.entries(counts);
    assert.equal(compare([[1, 2]], [[2, 1]]), "r contains [2,1] instead of [1,2].");
    assert.equal(compare(toRows({ a: 1, b: 2 }), toRows({ b: 1, a: 3 })), 'r contains ["a",3] instead of ["a",1].');
    assert.equal(compare(toRows({ a: 1 }), toRows({ b: 2 })), 'r is missing ["a",1] and should not contain ["b",2].');
    assert.equal(compare({ a: 1 }, { A: 1 }), 'r["a"] is missing; it should be 1. r["A"] is 1, but should not exist.');
  });

  it("show a difference at the end of a long value", () => {
    const start = Array<number>(100).fill(0);
    const wrap = (...end: number[]) => ({ a: { b: [...start, ...end] } });
    assert.equal(compare(wrap(1), wrap(2)), 'r["a"]["b"][100] is 2, but should be 1.');
    assert.match(compare(wrap(1), wrap()) ?? "", /1 is missing\.$/);
  });
});

it("grading gives unfinished submissions a second try, one at a time", async () => {
  await using folder = await createTemporaryDirectory();
  const real = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
  const files = Object.entries({
    "lab/lab.yaml": "id: sums\ntopology: topology.ts\nresult: sum\nchecks:\n  result: 1\n",
    "lab/en.md": "# Sums\n\n## result: The sum\n",
    "lab/inputs/day.txt": "7\n",
    "lab/hidden/night.txt": "7\n",
    "lab/starter/topology.ts": "starter",
    "lab/solution/topology.ts": "solution",
    "class/anna/topology.ts": "anna",
    "class/bo/topology.ts": "bo",
    "class/chen/topology.ts": "chen",
  });
  await writeFolder(real.fs, new Map(files.map(([path, text]) => [path, Buffer.from(text)])), folder.path);
  const events: string[] = [];
  const error = { code: "SL-CHECK-UNFINISHED", message: "", why: "", hints: [], trace: [] };
  /** Fakes `check`. Anna's finishes on the second try, and Chen's never does. */
  const spawn = async ({ cwd }: SpawnOptions) => {
    const author = await readFile(`${cwd}/topology.ts`, "utf8");
    const isUnfinished = author === "chen" || (author === "anna" && !events.includes("anna starts"));
    events.push(`${author} starts`);
    const onOutput = (print: (stream: string, line: string) => void) =>
      isUnfinished ? print("stderr", JSON.stringify({ error })) : print("stdout", printReport(7, "hhhh"));
    return { exited: Promise.resolve(), onOutput, signal: () => {} };
  };
  const runtime = { ...real, processes: { ...real.processes, spawn, getIdentity: () => null } } as unknown as Runtime;
  const { grades } = await gradeSubmissions(
    runtime,
    {
      lab: placeLab(await loadLabFolder(runtime, folder.join("lab"), loadYamlLab), {
        number: 1,
        folder: folder.join("lab"),
      }),
      submissions: folder.join("class"),
      roster: null,
      output: folder.join("grades"),
      labHome: folder.path,
      version: "1",
      limits: {},
      jobs: 3,
      sandbox: false,
      language: "en",
      signal: new AbortController().signal,
    },
    {
      onStart: () => {},
      installStorm: async () => {},
      onSolution: () => {},
      onWarning: () => {},
      onGrade: (_, { student }) => void events.push(`${student} ends`),
    },
  );
  // The first seven events belong to the solution and the three first tries.
  assert.deepEqual(events.slice(7), ["anna starts", "anna ends", "chen starts", "chen ends"]);
  assert.match(renderCsv(context, grades), /\nanna,passed,.*\nbo,passed,.*\nchen,unfinished,,/s);
});
