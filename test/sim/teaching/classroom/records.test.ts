/** Tests the records in a class's folder after damage and power failures. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  createCheckpointSaver,
  forgetClasses,
  formatResultsCsv,
  readMarks,
  resetPin,
} from "../../../../src/teaching/classroom/index.ts";
import { writeFolder } from "../../../../src/teaching/homework/index.ts";
import { listDone, toTree, withStudent } from "./room.ts";

describe("the records of a class", () => {
  for (const file of ["class.json", `students/${"0".repeat(16)}.ndjson`])
    it(`affect no other class if ${file} is damaged, and can be deleted`, () =>
      withStudent(async (room, pc) => {
        const { runtime, store } = await room.openClass();
        await writeFolder(
          runtime.fs,
          toTree({ [file]: '?\n{"n":1,"lines":[{"line":"left","atMs":1}]}\n' }),
          store.folder,
        );
        await assert.rejects(room.openClass(), { code: "SL-CLASS-DAMAGED", message: new RegExp(file) });
        await room.serve({ name: "other" });
        await pc.join("2");
        assert.equal((await room.openClass()).store.name, "other");
        assert.deepEqual(await forgetClasses(runtime, "/class", "class", async () => {}), [store.folder]);
      }));

  it("are not replaced if they are damaged, and the error's hint recovers the class", () =>
    withStudent(async (room, pc, member) => {
      const { runtime, store } = await room.openClass();
      const damaged = { code: "SL-CLASS-DAMAGED" };
      await writeFolder(runtime.fs, toTree({ "class.json": '{"v":3,"id', "marks/sums.json": '{"v":3}' }), store.folder);
      await assert.rejects(room.serve(), damaged);
      await assert.rejects(readMarks(runtime, store), damaged);
      await pc.finishStep("two");
      await runtime.fs.remove(`${store.folder}/class.json`);
      await room.serve();
      const resetCode = await resetPin(runtime, store, member.session.id);
      await pc.join("1", { pin: "new", resetCode, confirmOwnWork: async () => true });
      assert.deepEqual(listDone((await pc.openProgress()).progress), ["sums/one", "sums/two"]);
    }));

  it("name a damaged line, and get steps and checkpoints again once damaged lines are deleted", () =>
    withStudent(async (room, pc, { session }) => {
      const checkpoint = { kind: "passed", step: 1 } as const;
      const save = createCheckpointSaver(pc.computer.runtime, await pc.openProgress());
      await save({ lab: "sums", folder: await pc.findFolder() }, checkpoint);
      await pc.finishStep("two");
      await pc.leave();
      const { runtime, store } = await room.openClass();
      const path = `${store.folder}/students/${session.id}.ndjson`;
      const lines = Buffer.from(await runtime.fs.readFile(path))
        .toString()
        .split("\n");
      const at = lines.findIndex((line) => line.includes('"passed"'));
      for (const damaged of ["?", lines[at]?.replace("digest", "digesu") ?? ""]) {
        await runtime.fs.writeFile(path, Buffer.from(lines.with(at, damaged).join("\n")));
        await assert.rejects(room.serve(), { message: new RegExp(path), hint: new RegExp(`delete line ${at + 1} `) });
      }
      const kept = lines.filter((line) => !/"(passed|started)"/.test(line));
      await runtime.fs.writeFile(path, Buffer.from(kept.join("\n")));
      await room.serve();
      await pc.join("1");
      assert.partialDeepStrictEqual((await room.openClass()).store.rows[0]?.versions, [{ checkpoint }]);
      assert.deepEqual(listDone((await pc.openProgress()).progress), ["sums/one", "sums/two"]);
    }));

  it("name a damaged last line of a student's record, and get its step again once it is deleted", () =>
    withStudent(async (room, pc, { session }) => {
      await pc.finishStep("two");
      await pc.sync();
      const { runtime, store } = await room.openClass();
      const path = `${store.folder}/students/${session.id}.ndjson`;
      const lines = Buffer.from(await runtime.fs.readFile(path))
        .toString()
        .trimEnd()
        .split("\n");
      const write = (last: string) => runtime.fs.writeFile(path, Buffer.from(lines.with(-1, last).join("\n")));
      await write('{"n":3,"li\n');
      await assert.rejects(room.serve(), { code: "SL-CLASS-DAMAGED", hint: new RegExp(` ${lines.length} `) });
      await write('{"n":3,"li');
      await room.serve();
      await pc.join("1");
      assert.deepEqual(listDone((await room.openClass()).store.rows[0]?.progress ?? assert.fail()), [
        "sums/one",
        "sums/two",
      ]);
    }));

  it("name a damaged note, but accept one that a crash has torn or the teacher has emptied", () =>
    withStudent(async (room) => {
      const { runtime, store } = await room.openClass();
      const note = '{"atMs":1,"kind":"dismiss"}';
      const open = async (text: string) => {
        await runtime.fs.writeFile(`${store.folder}/notes.ndjson`, Buffer.from(`${note}\n${text}`));
        return (await room.openClass()).store.notes.map((each) => each !== null);
      };
      for (const text of ['{"atMs":2,"ki\n', `?\n${note}\n`, `{"atMs":2,"kind":"dismisu"}\n${note}\n`])
        await assert.rejects(open(text), { code: "SL-CLASS-DAMAGED", hint: / 2 / }, text);
      for (const line of ['{"atMs":2,"ki', '\0\0\0"dismiss"}', ""])
        assert.deepEqual(await open(`${line}\n${note}\n`), [true, false, true], line);
    }));

  it("lose no step if a power failure keeps only the end of a write, and the events are sent again", () =>
    withStudent(async (room, pc, { session }) => {
      const { runtime, store } = await room.openClass();
      const path = `${store.folder}/students/${session.id}.ndjson`;
      const { length } = await runtime.fs.readFile(path);
      await pc.finishStep("two");
      await pc.sync();
      await runtime.fs.writeFile(path, Buffer.from(await runtime.fs.readFile(path)).fill(0, length, length + 20));
      await room.serve();
      await pc.join("1");
      assert.deepEqual(listDone((await pc.openProgress()).progress), ["sums/one", "sums/two"]);
    }));

  it("still count steps, hints and shown solutions after a lab is reset", () =>
    withStudent(async (room, pc) => {
      const file = await pc.openProgress();
      await file.add({ lab: "sums", event: "hinted", step: "one", hint: 3 });
      await file.add({ lab: "sums", event: "solution-shown", step: "one" });
      await file.add({ lab: "sums", event: "lab-reset" });
      await pc.sync();
      await pc.join("1");
      const students = (await room.openClass()).store.rows;
      assert.match(formatResultsCsv({ students, labs: [], isAnonymous: false }, new Map()), /Student 1,1,0,3,1,/);
    }));
});
