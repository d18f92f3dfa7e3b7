/** Tests which of a student's files are graded, and which mark the class keeps. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listHandIns, readMarks, saveMarks } from "../../../../src/teaching/classroom/index.ts";
import { selectVersion } from "../../../../src/teaching/homework/grading/hand-ins.ts";
import { readSubmission } from "../../../../src/teaching/homework/grading/submissions.ts";
import type { Homework } from "../../../../src/teaching/homework/homework-file.ts";
import { type ClassClient, Room, starter, toTree } from "../classroom/room.ts";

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

describe("a mark for a submission that was graded from a folder", () => {
  it("is kept when the class is regraded, until a submission to the class server gets a mark", () =>
    withAnswer(async (room) => {
      const { runtime, store } = await room.openClass();
      const save = async (points: number | null, isFromFolder = false) => {
        const status = points === null ? "missing" : "partial";
        await saveMarks(runtime, store, "sums", 10, [{ number: "1", points, status, isFromFolder }]);
        return (await readMarks(runtime, store)).get("sums")?.marks[0]?.points;
      };
      assert.deepEqual([await save(8, true), await save(null), await save(9), await save(null)], [8, 8, 9, null]);
    }));
});

describe("a lab that the student has reset", () => {
  it("is graded by the earlier answer, until the student changes the code again", () =>
    withAnswer(async (room, pc) => {
      const handIn = async () => (await pc.sync())?.receipts[0]?.digest ?? assert.fail();
      const assertGraded = async (digest: string) => {
        const { runtime, store } = await room.openClass();
        const versions = listHandIns(store, "sums")[0] ?? assert.fail();
        const { parts } = await selectVersion(runtime.fs, store.folder, toTree(starter), versions);
        assert.match(parts[0]?.entry ?? "", new RegExp(digest));
      };
      const answer = await handIn();
      await pc.write({ ...starter, "topology.ts": null, "report/steps/one.json": "{}" });
      assert.notEqual(await handIn(), answer);
      await assertGraded(answer);
      await pc.write({ "src/A.java": "second attempt" });
      await assertGraded(await handIn());
    }));
});
