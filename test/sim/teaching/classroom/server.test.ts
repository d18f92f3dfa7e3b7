/** Tests what the class server accepts, refuses and stores. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listFiles } from "../../../../src/runtime/index.ts";
import { ClassHandler } from "../../../../src/teaching/classroom/class-handler.ts";
import { ClassConnection } from "../../../../src/teaching/classroom/connection.ts";
import { verifyOffer } from "../../../../src/teaching/classroom/handout.ts";
import { hashSecret } from "../../../../src/teaching/classroom/identity.ts";
import {
  type ClassMember,
  formatResultsCsv,
  listHandIns,
  openJoinedClass,
  readMarks,
  saveMarks,
} from "../../../../src/teaching/classroom/index.ts";
import { packSources } from "../../../../src/teaching/classroom/source-files.ts";
import { hashFiles, writeFolder } from "../../../../src/teaching/homework/index.ts";
import { type ClassClient, listDone, Room, toTree } from "./room.ts";

const minuteMs = 60_000;
const refused = (reason: string) => ({ code: "SL-CLASS-REFUSED", details: { reason } });

/** Student 1 is signed in at `pc`, and has handed in a lab. */
function withStudent(body: (room: Room, pc: ClassClient, member: ClassMember) => Promise<void>): Promise<void> {
  return Room.run(async (room) => {
    await room.serve();
    const pc = room.createClient("pc");
    await pc.join("1");
    await pc.start();
    await pc.finishStep("one");
    await pc.sync();
    await body(room, pc, await openJoinedClass(pc.computer));
  });
}

describe("joining a class", () => {
  it("takes names from the roster, ignores leading zeros, and refuses other numbers", () =>
    withStudent(async (room, pc) => {
      await room.serve({ roster: ["001", "002"].map((number) => ({ number, name: "李伟", siteId: "" })) });
      assert.partialDeepStrictEqual((await pc.join("1")).session, { number: "001", name: "李伟" });
      await assert.rejects(pc.join("3"), refused("not-listed"));
      const { rows } = (await room.openClass()).store;
      assert.deepEqual(
        rows.map(({ number, receipts }) => `${number} ${receipts.length}`),
        ["001 1", "002 0"],
      );
    }));

  it("locks a student number for ten minutes after five wrong PINs, across a restart", () =>
    withStudent(async (room, pc) => {
      for (let tries = 0; tries < 5; tries++)
        await assert.rejects(room.createClient("eve").join("1", { pin: "guess" }), refused("pin"));
      await room.serve();
      await assert.rejects(pc.join("1"), refused("locked"));
      assert.equal((await pc.sync())?.failure, null, "the open session is not affected");
      await room.pass(10 * minuteMs);
      await pc.join("1");
    }));

  it("accepts one new PIN shortly after a reset, and keeps the work", () =>
    withStudent(async (room, pc, { session }) => {
      const { store } = await room.openClass();
      await store.postNote({ kind: "reset-pin", student: session.id });
      assert.equal((await pc.sync())?.failure, "signed-out");
      await room.pass(16 * minuteMs);
      await assert.rejects(pc.join("1"), refused("reset-expired"));
      await store.postNote({ kind: "reset-pin", student: session.id });
      assert.equal((await room.createClient("other").join("1", { pin: "new" })).restored.length, 1);
      await assert.rejects(pc.join("1"), refused("pin"));
    }));

  it("refuses malformed requests, escapes names, and limits students in total and per address", () =>
    withStudent(async (room) => {
      room.stop();
      const { runtime, store } = await room.openClass();
      const handler = new ClassHandler(runtime, store);
      const send = async (text: string, from = "a") =>
        JSON.parse(Buffer.from(await handler.answer(Buffer.from(text), from)).toString());
      const request = {
        v: 3,
        method: "join",
        classId: store.info.id,
        pinProof: hashSecret(""),
        isShared: true,
        allowsFaults: null,
      };
      const join = (number: unknown, from = "a", name = "x") =>
        send(JSON.stringify({ ...request, number: `${number}`, name }), from);
      for (const text of ["", "{", "[]", "null", '{"v":3,"method":"join"}'])
        assert.equal((await send(text)).reason, "unreadable");
      assert.equal((await join("../x")).reason, "unreadable");
      assert.equal((await join(2, "a", " ")).reason, "name");
      assert.equal((await join(2, "a", "\u001b[2JEve")).name, "\\x1b[2JEve");
      for (let number = 3; number <= 62; number++)
        assert.equal((await join(number)).reason, number < 62 ? undefined : "address");
      for (let number = 62; number <= 121; number++)
        assert.equal((await join(number, "b")).reason, number < 121 ? undefined : "full");
    }));
});

describe("the class server", () => {
  it("gives files and records only to their owner", () =>
    withStudent(async (room, pc, member) => {
      const { digest } = (await member.sync()).receipts[0] ?? assert.fail();
      const { session } = await room.createClient("eve").join("2");
      const connect = (id: string) => new ClassConnection(pc.computer.runtime, { ...session, id });
      await assert.rejects(connect(session.id).download(digest, 1), refused("missing"));
      await assert.rejects(connect(member.session.id).download(digest, 1), refused("signed-out"));
      await pc.leave();
      await assert.rejects(member.fetchData(), refused("signed-out"));
    }));

  it("refuses uploads with bad paths, sizes or digests", () =>
    withStudent(async (_room, _pc, { connection }) => {
      const upload = async (files: Record<string, string>, change = {}) => {
        const zip = Buffer.from(await packSources(toTree(files)));
        const head = { lab: "sums", digest: hashFiles(toTree(files)), size: zip.length, from: 0 };
        return connection.call("upload", { ...head, piece: zip.toString("base64"), ...change });
      };
      for (const path of [
        "../x.ts",
        "/x.ts",
        "C:/x.ts",
        "src/nul",
        "src/x.",
        "x.exe",
        "A.ts",
        "a.ts/b.ts",
        ".git/x.ts",
      ])
        await assert.rejects(upload({ "a.ts": "", [path]: "" }), refused("files"), path);
      await assert.rejects(upload({ "a.ts": "x".repeat(300_000) }), refused("files"));
      for (const change of [{ size: 2 ** 30 }, { digest: hashSecret("") }, { lab: "other" }, { from: 9 }])
        await assert.rejects(upload({ "a.ts": "" }, change), refused("files"));
      assert.equal((await upload({ "a.ts": "" })).receipt?.files, 1);
    }));

  it("stores each event once, without secrets or local paths, and deletes everything for the right PIN", () =>
    withStudent(async (room, pc) => {
      const file = await pc.openProgress();
      for (let n = 0; n < 150; n++)
        await file.add({
          lab: "sums",
          event: "checked",
          step: "one",
          met: false,
          seen: `${n}`.padEnd(999),
          seenZh: "",
        });
      const { session } = await pc.join("1");
      const member = await openJoinedClass(pc.computer);
      const { runtime, store } = await room.openClass();
      const stored = await store.readLines(session.id);
      assert.equal(stored.filter((line) => line.includes('"line":"event"')).length, 153);
      assert.doesNotMatch(stored.join(), new RegExp(`${hashSecret("1")}|${session.key}|/home|private|local| {500}`));
      const shown = await member.fetchData();
      assert.equal(shown.map((line) => JSON.parse(line)).length, stored.length);
      assert.doesNotMatch(shown.join(), /(?<!content)Hash/);
      await assert.rejects(member.forget(hashSecret("guess")), refused("pin"));
      await member.forget(hashSecret("1"));
      assert.deepEqual(await listFiles(runtime.fs, store.folder), ["class.json"]);
    }));
});

describe("a class during a lesson", () => {
  it("delivers each broadcast once, and only those since joining", () =>
    withStudent(async (room, pc) => {
      const { store } = await room.openClass();
      await store.postNote({ kind: "text", text: "before" });
      await pc.join("1");
      await store.postNote({ kind: "reset-pin", student: "0".repeat(16) });
      await store.postNote({ kind: "fault", fault: "kill-worker" });
      const member = await openJoinedClass(pc.computer);
      for (const expected of [["3 fault"], []]) {
        await member.sync();
        assert.deepEqual(
          (await member.takeNotes()).map(({ n, note }) => `${n} ${note.kind}`),
          expected,
        );
      }
    }));

  it("marks a student as silent after a minute, until the next request", () =>
    withStudent(async (room, pc) => {
      const isSilent = async () => (await room.openClass()).store.rows[0]?.silentSinceMs !== null;
      for (const expected of [false, true]) {
        await room.pass(50_000);
        assert.equal(await isSilent(), expected);
      }
      await pc.sync();
      assert.equal(await isSilent(), false);
    }));

  it("still hands out its labs after it is reopened", () =>
    withStudent(async (room, pc, member) => {
      const zip = Buffer.from(pc.computer.runtime.random.bytes(300_000));
      await room.serve({ labs: [{ id: "sums", title: "Sums", zip }] });
      await room.serve();
      const [offer = assert.fail()] = await member.fetchOffers();
      assert.deepEqual(await member.fetchLab(offer), zip);
      assert.throws(() => verifyOffer(offer, Buffer.from("other")), { code: "SL-CLASS-LAB" });
    }));
});

describe("the records of a class", () => {
  it("give `grade` the last version before a deadline, and drop the mark of a removed student", () =>
    withStudent(async (room, pc, member) => {
      const first = (await member.sync()).receipts[0] ?? assert.fail();
      await pc.write({ "src/A.java": "late" });
      // After this reset, the results table must still count the finished step.
      await (await pc.openProgress()).add({ lab: "sums", event: "lab-reset" });
      await pc.sync();
      const { runtime, store } = await room.openClass();
      const isFirst = (untilMs?: number) =>
        listHandIns(store, "sums", untilMs)[0]?.parts[0]?.entry.includes(first.digest);
      assert.deepEqual([isFirst(first.atMs - 1), isFirst(first.atMs), isFirst()], [undefined, true, false]);
      await saveMarks(runtime, store, "sums", 10, [{ number: "1", points: 0, status: "failed" }]);
      const table = formatResultsCsv(
        { students: store.rows, labs: [], isAnonymous: false },
        await readMarks(runtime, store),
      );
      assert.match(table, /sums_handed_in,sums_mark_of_10\r\n1,Student 1,1,.*:\d\d,0\r\n$/);
      await store.postNote({ kind: "remove", student: member.session.id });
      assert.deepEqual((await readMarks(runtime, store)).get("sums")?.marks, []);
    }));

  it("are not replaced if they are damaged, and the error's hint recovers the class", () =>
    withStudent(async (room, pc, member) => {
      const { runtime, store } = await room.openClass();
      const damaged = { code: "SL-CLASS-DAMAGED" };
      await writeFolder(runtime.fs, toTree({ "class.json": '{"v":2,"id', "marks/sums.json": '{"v":2}' }), store.folder);
      await assert.rejects(room.serve(), damaged);
      await assert.rejects(readMarks(runtime, store), damaged);
      await pc.finishStep("two");
      await runtime.fs.remove(`${store.folder}/class.json`);
      await room.serve();
      await store.postNote({ kind: "reset-pin", student: member.session.id });
      await pc.join("1", { pin: "new", confirmOwnWork: async () => true });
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
