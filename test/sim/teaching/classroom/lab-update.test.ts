/** Changes a lab after a student has started it, and checks what happens to the student's folder. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createCheckpointSaver, readLastStarter } from "../../../../src/teaching/classroom/index.ts";
import { writeFolder } from "../../../../src/teaching/homework/index.ts";
import { hashLabContent, type Lab, LabSession, updateLabFolder } from "../../../../src/teaching/lab-engine/index.ts";
import { Room, toTree } from "./room.ts";

type Texts = Readonly<Record<string, string>>;

const steps = [{ id: "one", kind: "read" }] as const;
const lab: Lab = { id: "sums", number: 101, folder: "/lab", minutes: 1, needs: null, mistakes: {}, steps };
const first = { "answer.ts": "todo", "Helper.java": "1", "old.ts": "1", "words.txt": "1" };
const second = { "answer.ts": "todo", "Helper.java": "2", "driver.ts": "2", "words.txt": "2" };

/** Starts the lab with `first`, makes the student's `edits`, changes the starter to `next`, and updates the folder. */
async function update(room: Room, edits: Readonly<Record<string, string | null>>, next: Texts, isRestored = false) {
  const pc = room.createClient("pc");
  const { runtime } = pc.computer;
  const publish = async (starter: Texts) => {
    await runtime.fs.remove("/lab");
    await writeFolder(runtime.fs, toTree({ "en.md": "# Sums" }), "/lab");
    await writeFolder(runtime.fs, toTree(starter), "/lab/starter");
  };
  await publish(first);
  const file = await pc.openProgress();
  const session = new LabSession(runtime, lab, file, () => assert.fail(), createCheckpointSaver(runtime, file));
  await session.start({
    folder: "/work",
    cluster: null,
    contentHash: await hashLabContent(runtime, lab),
    portOffset: 0,
  });
  await pc.write(first);
  if (!isRestored) await session.saveCheckpoint({ kind: "starter" });
  await pc.write(edits);
  await room.pass(1000);
  await publish(next);
  const run = async () => updateLabFolder(runtime, session, await readLastStarter(runtime, file, lab.id));
  const report = await run();
  assert.equal(await run(), null, "an update happens once");
  return { report, files: await pc.read() };
}

describe("a lab that has changed", () => {
  it("adds its new files, replaces the untouched ones, and keeps the student's", () =>
    Room.run(async (room) => {
      const edits = { "answer.ts": "solved", "mine.ts": "mine" };
      assert.deepEqual(await update(room, edits, second), {
        report: {
          added: ["driver.ts"],
          updated: ["Helper.java", "words.txt"],
          removed: ["before-reset/old.ts"],
          kept: [],
        },
        files: { ...second, ...edits, "before-reset/old.ts": "1" },
      });
    }));

  it("leaves all existing code as it is if the student has edited a file that changed", () =>
    Room.run(async (room) => {
      const { report, files } = await update(room, { "answer.ts": "solved" }, { ...second, "answer.ts": "new" });
      assert.deepEqual(report, {
        added: ["driver.ts"],
        updated: ["words.txt"],
        removed: [],
        kept: ["Helper.java", "answer.ts"],
      });
      const beside = { "Helper.java.new": "2", "answer.ts.new": "new" };
      assert.deepEqual(files, { ...first, ...beside, "answer.ts": "solved", "driver.ts": "2", "words.txt": "2" });
    }));

  it("replaces nothing on a computer that does not know the earlier starter", () =>
    Room.run(async (room) => {
      const { report, files } = await update(room, {}, second, true);
      assert.deepEqual(report, { added: ["driver.ts"], updated: [], removed: [], kept: ["Helper.java", "words.txt"] });
      assert.partialDeepStrictEqual(files, first);
    }));
});

describe("a lab that has not changed", () => {
  for (const isRestored of [false, true])
    it(`leaves edits and deletions alone in a ${isRestored ? "restored" : "new"} folder`, () =>
      Room.run(async (room) => {
        assert.deepEqual(await update(room, { "answer.ts": "solved", "old.ts": null }, first, isRestored), {
          report: null,
          files: { "answer.ts": "solved", "Helper.java": "1", "words.txt": "1" },
        });
      }));
});
