/** Tests which of a student's files are graded, and which mark the class keeps. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  exportWork,
  formatResultsCsv,
  type Mark,
  openJoinedClass,
  restoreVersion,
  saveMarks,
} from "../../../../src/teaching/classroom/index.ts";
import { describeAttempts } from "../../../../src/teaching/homework/grading/index.ts";
import { readSubmission } from "../../../../src/teaching/homework/grading/submissions.ts";
import type { Homework } from "../../../../src/teaching/homework/homework-file.ts";
import { GradedLab, gradedLabId, programFile } from "../classroom/graded-lab.ts";
import { type ClassClient, Room } from "../classroom/room.ts";

/** Student 1 has handed in the starter from `pc`, and then an answer. */
function withAnswer(body: (room: Room, pc: ClassClient) => Promise<void>): Promise<void> {
  return Room.run(async (room) => {
    await room.serve();
    const pc = room.createClient("pc");
    await pc.join("1");
    await pc.start();
    await pc.sync();
    await pc.write({ "src/A.java": "answer", "topology.ts": "answer" });
    await pc.sync();
    await body(room, pc);
  });
}

describe("a student's folder that `class join` has updated", () => {
  it("is graded without its outdated files", () =>
    withAnswer(async (room, pc) => {
      const other = room.createClient("other");
      await other.join("1");
      await other.write({ "src/A.java": "better", "topology.ts": "better" });
      await other.sync();
      await pc.join("1");
      const homework = { folder: "/lab", topology: "topology.ts", mainClass: null } as Homework;
      const parts = [{ entry: "student-1", name: "student-1" }];
      const files = await readSubmission(pc.fs, homework, "/home", { student: "1", parts });
      assert.equal(new TextDecoder().decode(files.get("topology.ts")), "better");
    }));
});

describe("a stored mark", () => {
  type Run = readonly [source: Mark["source"], result: number | string, expected: number | string];
  const cases: Record<string, readonly Run[]> = {
    "follows the last grading that finished": [
      ["class", 9, 9],
      ["class", "unfinished", 9],
      ["class", 6, 6],
      ["class", "review", "review"],
    ],
    "from a folder stays until the class has a better answer": [
      ["folder", 8, 8],
      ["class", "missing", 8],
      ["class", 0, 8],
      ["class", 9, 9],
    ],
    "from the teacher stays until it is withdrawn": [
      ["teacher", 7, 7],
      ["class", 9, 7],
      ["folder", 3, 7],
      ["teacher", "entered", 3],
    ],
  };
  for (const [title, runs] of Object.entries(cases))
    it(title, () =>
      withAnswer(async (room) => {
        const { runtime, store } = await room.openClass();
        for (const [source, result, expected] of runs) {
          const points = typeof result === "number" ? result : null;
          const graded = { number: "1", points, maxPoints: 10, status: String(result), version: null };
          const [mark] = await saveMarks(runtime, store, { lab: "sums", source, untilMs: 0 }, [graded]);
          assert.equal(mark?.points ?? mark?.status, expected);
        }
      }),
    );

  it("keeps its scale when another student is graded on a new one", () =>
    withAnswer(async (room, pc) => {
      await pc.join("2");
      const { runtime, store } = await room.openClass();
      const origin = { lab: "sums", source: "folder", untilMs: 0 } as const;
      const save = (number: string, maxPoints: number) =>
        saveMarks(runtime, store, origin, [{ number, points: 6, maxPoints, status: "partial", version: null }]);
      const [first] = await save("1", 10);
      assert.partialDeepStrictEqual(await save("2", 100), [first, { number: "2", maxPoints: 100 }]);
    }));
});

/** Student 1 has started the graded lab at `pc`. */
function withLab(body: (room: Room, pc: ClassClient, lab: GradedLab) => Promise<void>): Promise<void> {
  return Room.run(async (room) => {
    await room.serve();
    const pc = room.createClient("pc");
    const lab = new GradedLab();
    await pc.join("1", { name: "../李 雷" });
    await lab.start(pc);
    await body(room, pc, lab);
  });
}

/** Hands in and grades. Returns the first student's mark, followed by the explanation. */
async function handInAndGrade(room: Room, pc: ClassClient, lab: GradedLab): Promise<string> {
  await pc.sync();
  const { homework, grades, marks } = await lab.grade(room);
  return `${marks[0]?.points ?? marks[0]?.status} ${describeAttempts(homework, grades[0] ?? assert.fail(), "en")}`;
}

describe("the version that counts", () => {
  it("is the only one that runs if it is the last, and right", () =>
    withLab(async (room, pc, lab) => {
      await lab.solve(pc, "right");
      await lab.save(pc, "right and tidy");
      lab.checked.length = 0;
      assert.match(await handInAndGrade(room, pc, lab), /^10 Graded: the latest answer/);
      assert.deepEqual(lab.checked, ["right solution", "right and tidy"]);
    }));

  it("is the one that was checked, even if the student typed on meanwhile, and is exported beside the last", () =>
    withLab(async (room, pc, lab) => {
      await lab.solve(pc, "lossy", () => lab.save(pc, "half-written"));
      assert.match(
        await handInAndGrade(room, pc, lab),
        /^6 Graded: the version that passed step 1 .*latest answer.*: 0/,
      );
      const { runtime, store } = await room.openClass();
      const [mark] = (await lab.grade(room)).marks;
      await exportWork(runtime, store, { student: store.rows[0] ?? assert.fail(), lab: gradedLabId, mark }, "/term");
      for (const [folder, program] of Object.entries({ orders: "half-written", "orders.marked": "lossy" }))
        assert.equal(
          new TextDecoder().decode(await runtime.fs.readFile(`/term/1-_李_雷/${folder}/${programFile}`)),
          program,
        );
    }));

  it("is the unchecked answer from before a reset, even after the starter has changed, and can be restored", () =>
    withLab(async (room, pc, lab) => {
      await lab.save(pc, "right");
      await lab.reset(pc, "step");
      lab.starter = "corrected";
      assert.match(await handInAndGrade(room, pc, lab), /^10 /);
      await lab.save(pc, "unsent");
      const member = await openJoinedClass(pc.computer);
      const answer = (await member.fetchVersions()).find(({ checkpoint }) => checkpoint?.kind === "replaced");
      await restoreVersion(member, answer ?? assert.fail(), { confirmServer: async () => {} });
      assert.partialDeepStrictEqual(await pc.read(gradedLabId), {
        [programFile]: "right",
        [`before-restore/${programFile}`]: "unsent",
      });
    }));

  it("may have passed before the student joined", () =>
    withLab(async (room, _pc, lab) => {
      const laptop = room.createClient("laptop");
      await lab.start(laptop);
      await lab.solve(laptop, "right");
      await lab.start(laptop);
      await lab.solve(laptop, "lucky");
      await laptop.join("1", { confirmOwnWork: async () => true });
      assert.match(await handInAndGrade(room, laptop, lab), /^10 Graded: the version that passed step 2/);
    }));

  it("needs a review if steps have passed, but it earns nothing", () =>
    withLab(async (room, pc, lab) => {
      assert.match(await handInAndGrade(room, pc, lab), /^0 /);
      await lab.solve(pc, "lucky");
      assert.match(await handInAndGrade(room, pc, lab), /^review .*earned no points/);
    }));

  it("has arrived by the deadline, and a later answer is pointed out, unlike a later report", () =>
    withLab(async (room, pc, lab) => {
      await lab.solve(pc, "lossy");
      const untilMs = (await pc.sync())?.receipts[0]?.atMs ?? assert.fail();
      const gradeLate = async () => {
        await room.pass(1000);
        await pc.sync();
        const { marks } = await lab.grade(room, { untilMs });
        const students = (await room.openClass()).store.rows;
        return formatResultsCsv({ students, labs: [], isAnonymous: false }, new Map([[gradedLabId, marks]]));
      };
      await pc.write({ "report/summary.md": "It works." }, gradedLabId);
      assert.match(await gradeLate(), /orders_late_answer\r\n.*,6,10,class \w{8},[^,]+,\r\n$/);
      await lab.solve(pc, "right");
      assert.match(await gradeLate(), /,6,10,class \w{8},[^,]+,\d{4}-[^,]+$/);
    }));
});
