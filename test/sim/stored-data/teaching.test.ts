/** Opens a class and a student's labs, as each release has stored them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import {
  ClassMember,
  derivePinProof,
  exportWork,
  joinClass,
  lookUpStudent,
  openServedClass,
  readLastStarter,
  readMarks,
  serveClass,
} from "../../../src/teaching/classroom/index.ts";
import { readStepRecord, unpackHandout } from "../../../src/teaching/homework/index.ts";
import { ProgressFile } from "../../../src/teaching/lab-engine/index.ts";
import { storedRoot } from "../../kit/stored-data/contents.ts";
import { createStoredMachine, storedData } from "../../kit/stored-data/unpack.ts";
import { listDone } from "../teaching/classroom/room.ts";

const classes = `${storedRoot}/teacher/class`;
const labFolder = `${storedRoot}/student-2023001/lab-101-orders`;
const done = ["orders/replay", "orders/result"];
const toText = (bytes: Uint8Array | undefined) => Buffer.from(must(bytes, "a file")).toString();

for (const stored of storedData)
  describe(`a class of ${stored.name}`, () => {
    const solution = toText(stored.getFile("orders/solution/topology.ts"));

    it("has its roster, steps, notes, marks, files and lab", async () => {
      const { runtime, finish } = await createStoredMachine(stored);
      const store = await finish(openServedClass(runtime, classes));
      assert.deepEqual(
        store.rows.map(({ number, name, progress }) => [number, name, listDone(progress)]),
        [
          ["2023001", "李雷", done],
          ["2023002", "韩梅梅", []],
        ],
      );
      assert.partialDeepStrictEqual(store.notes, [{ kind: "text", text: "Break until ten" }]);
      const [mark] = (await finish(readMarks(runtime, store))).get("orders") ?? [];
      assert.partialDeepStrictEqual(mark, { number: "2023001", points: 8, maxPoints: 10 });
      const student = must(store.rows[0], "a student");
      const [work] = await finish(exportWork(runtime, store, { student, lab: "orders", mark }, "/term"));
      assert.equal(toText(await finish(runtime.fs.readFile(`${work?.folder}/topology.ts`))), solution);
      const zip = await finish(runtime.fs.readFile(`${store.folder}/labs/${store.info.labs[0]?.digest}.zip`));
      const lab = await finish(unpackHandout(runtime, zip, "orders.zip", "/labs"));
      assert.equal(toText(await finish(runtime.fs.readFile(`${lab}/en.md`))), toText(stored.getFile("orders/en.md")));
    });

    it("keeps the student's session and PIN, and restores their work on another computer", async () => {
      const { world, host, runtime, finish } = await createStoredMachine(stored);
      const options = { home: classes, name: "cs1", roster: null, labs: [], port: null, address: null, perAddress: 60 };
      const network = { networkInterfaces: () => ({}), findDefaultAddress: async () => null };
      const { signal } = new AbortController();
      const open = Promise.withResolvers<unknown>();
      const served = serveClass(runtime, { ...options, ...network, signal, onOpen: open.resolve, onJoin: () => {} });
      await finish(Promise.race([open.promise, served]));
      const member = await finish(
        ClassMember.open({ runtime, labsHome: `${storedRoot}/student/labs`, home: storedRoot }),
      );
      const { failure, unsentSteps, unsentFiles } = await finish(must(member, "a session").sync());
      assert.deepEqual([failure, unsentSteps, unsentFiles], [null, [], []]);

      const other = { runtime: world.start({ host: "other" }).runtime, labsHome: "/home/labs", home: "/home" };
      const lookup = await finish(lookUpStudent(other, { host, port: 7800 }, "2023001"));
      const joining = joinClass(other, lookup, {
        name: "",
        pinProof: derivePinProof(lookup.classId, "2023001", "123456"),
        isShared: true,
        allowsFaults: null,
        workingDirectory: "/home",
        confirmOwnWork: async () => false,
        confirmUnsent: async () => true,
        confirmServer: async () => {},
        findStarter: async () => null,
      });
      const [restored] = (await finish(joining)).restored;
      assert.equal(toText(await finish(other.runtime.fs.readFile(`${restored?.folder}/topology.ts`))), solution);
    });
  });

for (const stored of storedData)
  describe(`a lab of ${stored.name}`, () => {
    it("has its progress, its starter and the results for the report", async () => {
      const { runtime, finish } = await createStoredMachine(stored);
      const profiles = `${storedRoot}/student/labs/students`;
      const file = await finish(ProgressFile.open(runtime, `${profiles}/${await finish(runtime.fs.list(profiles))}`));
      const { folder, steps } = must(file.progress.labs.get("orders"), "the lab");
      assert.deepEqual([folder, listDone(file.progress), steps.get("replay")?.hints], [labFolder, done, 1]);
      const starter = await finish(readLastStarter(runtime, file, "orders"));
      assert.equal(toText(starter?.get("topology.ts")), toText(stored.getFile("orders/starter/topology.ts")));
      assert.equal((await finish(readStepRecord(runtime.fs, folder, "result")))?.met, true);
    });
  });
