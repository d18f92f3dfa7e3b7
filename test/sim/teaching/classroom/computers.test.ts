/** Tests students who share a computer, and a student who uses several. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createCheckpointSaver, describeDelivery, exportWork } from "../../../../src/teaching/classroom/index.ts";
import { type ClassClient, listDone, Room, starter } from "./room.ts";

const own = { isShared: false };
const yes = async () => true;
const handedIn = { ...starter, "src/A.java": "first" };

/** Student 1 has handed in one step and one change from `pc`, and is still signed in there. */
function afterLesson(body: (room: Room, pc: ClassClient) => Promise<void>, isShared = true, seed = 1): Promise<void> {
  return Room.run(async (room) => {
    await room.serve({ name: "a" });
    const pc = room.createClient("pc");
    await pc.join("1", { isShared });
    await pc.start();
    await pc.finishStep("one");
    await pc.write(handedIn);
    await pc.sync();
    await body(room, pc);
  }, seed);
}

async function readDone(client: ClassClient): Promise<string[]> {
  return listDone((await client.openProgress()).progress);
}

/** Joins from an empty computer, whose files therefore reflect what the class server has stored. */
async function joinAt(room: Room, host: string, number = "1"): Promise<ClassClient> {
  const client = room.createClient(host);
  await client.join(number);
  return client;
}

describe("a shared computer", () => {
  it("starts empty for another student number, outside the previous student's folder", () =>
    afterLesson(async (_room, pc) => {
      const { session, delivery } = await pc.join("2", {
        workingDirectory: await pc.findFolder(),
        confirmOwnWork: yes,
      });
      assert.deepEqual([session.workFolder, delivery.receipts, await readDone(pc)], ["/home/student-2", [], []]);
    }));

  const endings: Record<string, (room: Room) => Promise<unknown>> = {
    "another class is served": (room) => room.serve({ name: "b" }),
    "the teacher ends the lesson": async (room) => (await room.openClass()).store.postNote({ kind: "dismiss" }),
    "the student joins elsewhere": (room) => joinAt(room, "other"),
    "hours pass without a server": (room) => {
      room.stop();
      return room.pass(5 * 3_600_000);
    },
  };
  for (const [when, end] of Object.entries(endings))
    it(`ends a forgotten session when ${when}`, () =>
      afterLesson(async (room, pc) => {
        await pc.write({ "src/A.java": "somebody else's" });
        await end(room);
        await pc.sync();
        assert.deepEqual(await readDone(pc), []);
        assert.equal((await room.openClass("a")).store.rows[0]?.receipts.length, 1);
      }));

  it("does not hand in changes that the returning student says are not theirs", () =>
    afterLesson(async (_room, pc) => {
      const path = `${await pc.findFolder()}/src/A.java`;
      await pc.leave();
      await pc.fs.writeFile(path, Buffer.from("foreign"));
      await pc.join("1", { confirmUnsent: async () => false });
      assert.deepEqual([await pc.read(), await readDone(pc)], [handedIn, ["sums/one"]]);
      assert.equal(Buffer.from(await pc.fs.readFile(path)).toString(), "foreign");
    }));

  it("gives work done before joining only to the student who claims it, without overwriting their answers", () =>
    afterLesson(async (room) => {
      const pc = room.createClient("wiped");
      await pc.start();
      await pc.finishStep("early");
      await pc.join("2");
      assert.deepEqual(await readDone(pc), []);
      await pc.join("1", { confirmOwnWork: yes });
      assert.deepEqual(await readDone(pc), ["sums/early", "sums/one"]);
      assert.deepEqual(await (await joinAt(room, "third")).read(), handedIn);
      await pc.join("3", { confirmOwnWork: () => assert.fail("the work is offered twice") });
    }));

  it("keeps unsent changes if the student starts the same lab again while signed out", () =>
    afterLesson(async (room, pc) => {
      await pc.write({ "src/A.java": "unsent" });
      await (await room.openClass()).store.postNote({ kind: "dismiss" });
      await pc.sync();
      await pc.start();
      await pc.write({ "src/B.java": "signed out" });
      await pc.join("1", { confirmOwnWork: yes });
      const expected = { ...starter, "src/A.java": "unsent", "src/B.java": "signed out" };
      assert.deepEqual(await (await joinAt(room, "other")).read(), expected);
    }));

  it("moves work to the right student number after the teacher has removed a join under a wrong one", () =>
    afterLesson(async (room) => {
      const pc = await joinAt(room, "second");
      const { store } = await room.openClass();
      await store.postNote({ kind: "remove", student: store.rows[0]?.id ?? "" });
      await pc.join("7", { confirmOwnWork: yes });
      await pc.join("1", { pin: "of the real owner" });
      assert.deepEqual(await readDone(pc), []);
      const moved = await joinAt(room, "third", "7");
      assert.deepEqual([await moved.read(), await readDone(moved)], [handedIn, ["sums/one"]]);
    }));
});

describe("a student's view", () => {
  it("lists unsent work after the teacher's address has changed, until the next join", () =>
    afterLesson(async (room, pc) => {
      room.address = { ...room.address, port: 7900 };
      await room.serve();
      await pc.finishStep("two");
      await pc.write({ "src/B.java": "new" });
      const show = async () =>
        describeDelivery({ number: "1", name: "A" }, (await pc.sync()) ?? assert.fail(), "en").text;
      assert.match(await show(), /NOT received your latest steps \(sums\) and your latest files \(sums\).*class join/);
      await pc.join("1");
      assert.match(await show(), /has received all your work/);
    }));

  it("gets no receipt while the teacher's disk is full", () =>
    afterLesson(async (room, pc) => {
      room.world.setDisk("teacher", { full: true });
      await pc.write({ "src/B.java": "new" });
      assert.partialDeepStrictEqual(await pc.sync(), { failure: "disk", unsentFiles: ["sums"] });
      room.world.setDisk("teacher", { full: false });
      assert.deepEqual((await pc.sync())?.unsentFiles, []);
    }));

  it("sends every source folder, library and data file, and restores them", () =>
    afterLesson(async (room, pc) => {
      const work = {
        "lab-utils/add.ts": "add",
        "student-scores/a.csv": "1",
        "lib/a.jar": "j".repeat(3_000_000),
        "big.csv": "x".repeat(70_000),
        "dump.sql": "s".repeat(300_000),
        "access.log": "GET",
        words: "no extension",
      };
      await pc.write({ ...work, "tsconfig.json": "", "zk-data/myid": "", "target/a.jar": "", ".idea/a.xml": "" });
      const { unsentFiles, skipped, omitted } = (await pc.sync()) ?? assert.fail();
      assert.deepEqual([unsentFiles, skipped, omitted], [[], [], []]);
      assert.deepEqual(await (await joinAt(room, "other")).read(), { ...handedIn, ...work });
    }));

  it("stores a large file once for all versions and checkpoints, and exports it", () =>
    afterLesson(async (room, pc) => {
      const jar = "j".repeat(100_000);
      const save = createCheckpointSaver(pc.computer.runtime, await pc.openProgress());
      await pc.write({ "lib/a.jar": jar });
      await save({ lab: "sums", folder: await pc.findFolder() }, { kind: "passed", step: 1 });
      await pc.write({ "src/A.java": "second" });
      await pc.sync();
      const { runtime, store } = await room.openClass();
      const [student = assert.fail()] = store.rows;
      assert.equal((await runtime.fs.list(`${store.folder}/work/${student.id}/large`)).length, 1);
      const exported = await exportWork(runtime, store, { student, lab: "sums", mark: undefined }, "/term");
      const sizes = exported.map(async ({ folder }) => (await runtime.fs.stat(`${folder}/lib/a.jar`))?.size);
      assert.deepEqual(await Promise.all(sizes), [jar.length, jar.length]);
    }));

  it("sends other files only if the code names them, and never claims to have sent all work otherwise", () =>
    afterLesson(async (room, pc) => {
      const named = {
        "topology.ts": `import "./out/a.ts"; import "left-pad"; read("./.env", '../shared.txt', "cities.zip");`,
        "out/a.ts": 'import "../build/b.ts";',
        "build/b.ts": "",
        "cities.zip": "",
      };
      const unsendable = { ".env": "", "../shared.txt": "", "node_modules/left-pad/index.js": "" };
      await pc.write({ ...named, ...unsendable, "out/counts.txt": "", "notes.docx": "", "lab-2-other/a.ts": "" });
      const delivery = (await pc.sync()) ?? assert.fail();
      assert.deepEqual(delivery.skipped, ["sums/../shared.txt", "sums/.env", "sums/node_modules/left-pad"]);
      assert.deepEqual(delivery.omitted, ["sums/build", "sums/lab-2-other", "sums/notes.docx"]);
      assert.equal(describeDelivery({ number: "1", name: "A" }, delivery, "en").isComplete, false);
      assert.deepEqual(await (await joinAt(room, "other")).read(), { ...handedIn, ...named });
    }));

  it("names the source files that cannot be sent, and sends no hidden or built files", () =>
    afterLesson(async (room, pc) => {
      await pc.write({
        "src/a.java": "",
        "src/Aux.java": "",
        "src/big.txt": "x".repeat(33 * 2 ** 20),
        ".env": "",
        "target/C.java": "",
      });
      await pc.fs.link(`${pc.computer.labsHome}/session.json`, `${await pc.findFolder()}/link.ts`);
      assert.deepEqual((await pc.sync())?.skipped, [
        "sums/link.ts",
        "sums/src/Aux.java",
        "sums/src/a.java",
        "sums/src/big.txt",
      ]);
      assert.deepEqual(await (await joinAt(room, "other")).read(), handedIn);
    }));
});

describe("a student with two computers", () => {
  it("gets a deleted folder back, even if the first restore is interrupted", () =>
    afterLesson(async (room, pc) => {
      await pc.fs.remove("/home/student-1");
      assert.deepEqual((await pc.sync())?.lostFolders, ["sums"]);
      const firstFile = `${await pc.findFolder()}/src/A.java`;
      const again = room.createClient("pc");
      void pc.join("1");
      while ((await again.fs.stat(firstFile)) === null) await room.pass(0);
      room.world.kill(pc.process.pid);
      assert.equal(await again.fs.stat(firstFile.replace("A.", "B.")), null);
      await again.join("1");
      assert.deepEqual(await again.read(), handedIn);
    }));

  it("merges deletions and case-only renames, and ignores changed line endings", () =>
    afterLesson(async (room, laptop) => {
      const pc = await joinAt(room, "other");
      await pc.write({ "src/A.java": null, "src/a.java": "first", "src/B.java": null });
      await pc.sync();
      await laptop.write({ "src/B.java": "class B {}\r\n", "src/C.java": "home" });
      await laptop.join("1", own);
      assert.deepEqual(await laptop.read(), {
        "before-restore/src/A.java": "first",
        "before-restore/src/B.java": "class B {}\r\n",
        "src/C.java": "home",
        "src/a.java": "first",
        "words.txt": "data",
      });
    }, false));

  it("loses no newer step to a reset that arrives late", () =>
    afterLesson(async (room, laptop) => {
      await (await laptop.openProgress()).add({ lab: "sums", event: "lab-reset" });
      await laptop.finishStep("one");
      await room.pass(120_000);
      const pc = await joinAt(room, "other");
      await pc.finishStep("two");
      await pc.sync();
      await laptop.join("1", own);
      assert.deepEqual(await readDone(laptop), ["sums/one", "sums/two"]);
      assert.partialDeepStrictEqual((await laptop.openProgress()).progress.labs.get("sums"), {
        step: "two",
        isJava: true,
      });
    }, false));

  it("keeps both versions of a file, with the newer one in use, wherever a power failure interrupts the join", async () => {
    for (let operation = 1, isInterrupted = true; isInterrupted; operation += 7)
      await afterLesson(
        async (room, laptop) => {
          await laptop.write({ "src/A.java": "older at home" });
          const pc = await joinAt(room, "other");
          await pc.write({ "src/A.java": "newer in class", "src/B.java": "older in class" });
          await pc.sync();
          await room.pass(5000);
          await laptop.write({ "src/B.java": "newer at home" });
          room.world.killAtOperation(laptop.process.pid, operation);
          await Promise.race([laptop.join("1", own), room.pass(5000)]);
          isInterrupted = !laptop.process.alive;
          room.world.crashHost("pc");
          await room.createClient("pc").join("1", own);
          const files = Object.entries(await (await joinAt(room, "third")).read());
          assert.deepEqual(
            files.map(([path, text]) => `${path.replace(/-\w{8}$/, "")}: ${text}`),
            [
              "src/A.java: newer in class",
              "src/A.java.conflict: older at home",
              "src/B.java: newer at home",
              "src/B.java.conflict: older in class",
              "words.txt: data",
            ],
          );
        },
        false,
        operation,
      );
  });
});

describe("a lab report on another computer", () => {
  it("has the recorded results and the student's conclusions", () =>
    afterLesson(async (room, pc) => {
      const needed = { "report/steps/one.json": "{}", "report/summary.md": "It works." };
      await pc.write({ ...needed, "report/report.html": "generated" });
      await pc.sync();
      assert.deepEqual(await (await joinAt(room, "other")).read(), { ...handedIn, ...needed });
    }));
});
