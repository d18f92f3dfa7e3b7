/** Tests the marks for assignments on totals by key, from made-up reports of `check`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { JudgedReport } from "../../../../src/teaching/homework/check-output.ts";
import {
  estimateRemainingMs,
  getPoints,
  getStatus,
  getSummary,
} from "../../../../src/teaching/homework/grading/grade.ts";
import { groupIdentical, hashChanges } from "../../../../src/teaching/homework/grading/identical-changes.ts";
import type { Homework } from "../../../../src/teaching/homework/homework-file.ts";
import { type CheckInput, judgeTopology } from "../../../../src/teaching/homework/judge.ts";
import { runSolution } from "../../../../src/teaching/homework/run-check.ts";
import { findSolutionWarning } from "../../../../src/teaching/homework/solution-warning.ts";

const lab: Homework = {
  ...{ folder: "/sales", id: "sales", minutes: 45, topology: null, mainClass: "Main", seeds: null },
  result: "report",
  key: 1,
  checks: [
    { name: "result", points: 60 },
    { name: "replay", points: 40 },
  ],
};
const running = '["shop",50], ["canteen",11.5], ["shop",99.9], ["shop",410.5], ["canteen",94.8]';
const final = '["canteen",94.8], ["shop",410.5]';
const wrong = '["shop",86.4]';

/** Returns a report in which all properties hold. `tuples` is a JSON list without its outer brackets. */
function createReport(tuples: string, compared: JudgedReport["compared"] = []): JudgedReport {
  const empty = { published: {}, fields: {} };
  const names = ["same-in-parallel", "acked-or-failed", "nothing-lost"] as const;
  return {
    notes: [],
    compared,
    control: { messages: 10, changedValues: 2 },
    outcome: { ...empty, initial: empty, tuples: { report: JSON.parse(`[${tuples}]`) } },
    properties: names.map((name) => ({ name, verdict: "holds", runs: 1, reason: null, findings: [] })),
  };
}

/** Returns the points, the status and the reason. `solutions` has the solution's tuples for each hidden input. */
async function mark(checkInput: CheckInput, key = lab.key, solutions: Record<string, string> = { hidden: running }) {
  const solve: CheckInput = async (input) => createReport(solutions[input] ?? "", [{ key: 1 }]);
  const solved = await runSolution({ ...lab, key }, Object.keys(solutions), () => solve);
  const judgement = await judgeTopology(solved, checkInput, { spareInput: "visible", checkInput });
  const grade = { student: "anna", judgement };
  return `${getPoints(lab, grade).total} ${getStatus(grade)} ${getSummary(grade).en}`.trim();
}

/** Returns a topology that sends `tuples` for the hidden input, and something else for any other. */
function send(tuples: string, compared?: JudgedReport["compared"]): CheckInput {
  return async (input) => createReport(input === "hidden" ? tuples : '["other",1]', compared);
}

describe("totals by key", () => {
  it("get full marks however often they are sent, even if lab.yaml has no key", async () => {
    for (const tuples of [running, final, `${final}, ${final}`])
      for (const key of [1, null]) assert.equal(await mark(send(tuples), key), "100 passed");
    assert.match(await mark(send(final), "none"), /^40 partial/);
  });

  it("may have any number type, but not be off by a cent", async () => {
    assert.equal(await mark(send('["canteen","94.80"], ["shop",410.50003]')), "100 passed");
    assert.equal(await mark(send('["7",1e-14]'), 1, { hidden: "[7,0]" }), "100 passed");
    assert.match(await mark(send('["a",1000000.01]'), 1, { hidden: '["a",1000000]' }), /^40 partial/);
  });

  it("are wrong if the last value is outdated, or a key is missing or extra", async () => {
    for (const tuples of [`${final}, ["shop",50]`, '["shop",410.5]', `${final}, ["desk",0]`])
      assert.match(await mark(send(tuples)), /^40 partial/);
  });

  it("are wrong if they change with a slower input", async () => {
    assert.match(await mark(send(final, [{ dependsOn: "time" }])), /^40 partial .*depend on timing/);
  });

  it("cause a warning for the teacher if the expected result depends on timing", async () => {
    const warn = async (key: Homework["key"], compared: JudgedReport["compared"]) => {
      const written = { ...lab, key };
      return (
        findSolutionWarning(written, await runSolution(written, ["hidden"], () => send(running, compared)))?.en ?? ""
      );
    };
    assert.equal(await warn(1, [{ key: 1 }]), "");
    assert.match(await warn(null, [{ key: 1 }]), /Confirm this with "key: 1"/);
    assert.match(await warn("none", [{ key: 1 }]), /depends on the timing/);
    assert.match(await warn(null, [{ dependsOn: "time" }]), /depends on the timing/);
  });
});

describe("the mark for a processing guarantee", () => {
  it("is zero for a hard-coded answer, even if that answer is right for one input", async () => {
    const fixed = async () => createReport(wrong);
    assert.match(await mark(fixed), /^0 review The result does not depend on the input.*hidden and visible/);
    assert.match(await mark(fixed, 1, { a: running, b: wrong }), /^30 review/);
  });

  it("is zero for a random answer", async () => {
    let runs = 0;
    assert.match(await mark(async () => createReport(`["shop",${++runs}]`)), /^0 review .*gave different results/);
  });

  it("is zero for a result that depends on the input, but is not the task's", async () => {
    for (const tuples of ['["canteen",1], ["shop",1]', '["o1",94.8], ["o2",410.5]'])
      assert.match(await mark(send(tuples)), /^0 review The result is not what the task asks .* 0 of 2/);
    assert.match(await mark(send('["canteen",95], ["shop",411]')), /^40 partial/);
  });

  it("is left to the teacher if the right result does not come from the records' tuples", async () => {
    const markControl = (messages: number, changedValues: number) =>
      mark(async () => ({ ...createReport(final), control: { messages, changedValues } }));
    assert.match(await markControl(10, 0), /^null review Losing a record would not change any value/);
    assert.match(await markControl(5, 2), /^null review Only 5 of 10/);
    assert.equal(await markControl(8, 1), "100 passed");
    const markTrident = (messages: number) => mark(async () => ({ ...createReport(final), control: { messages } }));
    assert.match(await markTrident(2), /^null review Only 2 of 10/);
    assert.equal(await markTrident(10), "100 passed");
  });

  it("is withheld if the extra run did not finish", async () => {
    const unfinished = { kind: "unfinished", sentence: { en: "", zh: "" }, output: [] } as const;
    assert.equal(
      await mark(async (input) => (input === "hidden" ? createReport(wrong) : unfinished)),
      "null unfinished",
    );
  });
});

describe("grading a class", () => {
  it("groups identical changes, but not untouched starters", () => {
    const toFiles = (code: string) => new Map([["Sum.java", Buffer.from(code)]]);
    const answers = { anna: "a + b", ben: "a+b\r\n", chen: "b + a", dora: "todo", emil: "todo" };
    const hashes = Object.entries(answers).map(
      ([name, code]) => [name, hashChanges(toFiles("todo"), toFiles(code))] as const,
    );
    assert.deepEqual(groupIdentical(new Map(hashes)), [["anna", "ben"]]);
  });

  it("estimates the remaining time from the graded submissions and the number of jobs", () => {
    assert.equal(estimateRemainingMs([10, 30], 7, 2), 60);
    assert.equal(estimateRemainingMs([10, 30], 2, 2), 0);
  });
});
