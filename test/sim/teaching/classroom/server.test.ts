/** Tests what the class server accepts, refuses and stores. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ClassHandler } from "../../../../src/teaching/classroom/class-handler.ts";
import { ClassConnection } from "../../../../src/teaching/classroom/connection.ts";
import { verifyOffer } from "../../../../src/teaching/classroom/handout.ts";
import { hashSecret } from "../../../../src/teaching/classroom/identity.ts";
import {
  openJoinedClass,
  readMarks,
  resetPin,
  restoreVersion,
  saveMarks,
} from "../../../../src/teaching/classroom/index.ts";
import { lookUpStudent } from "../../../../src/teaching/classroom/join.ts";
import { listLockSources } from "../../../../src/teaching/classroom/locks.ts";
import { protocolVersion } from "../../../../src/teaching/classroom/messages.ts";
import {
  dataIntervalMs,
  largeFilesQuota,
  manyClaims,
  recordQuotas,
  versionQuotas,
} from "../../../../src/teaching/classroom/quotas.ts";
import { packSources } from "../../../../src/teaching/classroom/source-zips.ts";
import { hashFiles, writeFolder } from "../../../../src/teaching/homework/index.ts";
import { starter, toTree, withStudent } from "./room.ts";

const automatic = { isAutomatic: true };
const minuteMs = 60_000;
const refused = (reason: string) => ({ code: "SL-CLASS-REFUSED", details: { reason } });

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

  it("tells nobody a name before the join", () =>
    withStudent(async (room, pc) => {
      await room.serve({ roster: ["1", "2"].map((number) => ({ number, name: "李伟", siteId: "" })) });
      for (const number of ["1", "2"])
        assert.doesNotMatch(JSON.stringify(await lookUpStudent(pc.computer, room.address, number)), /李伟/);
    }));

  it("with claim codes, gives an unused number only to its code's holder, until the teacher opens it again", () =>
    withStudent(async (room, pc) => {
      const roster = ["1", "2", "3"].map((number) => ({ number, name: "李伟", siteId: "" }));
      await room.serve({ roster, claimCodes: "/codes.csv" });
      const table = Buffer.from(await (await room.openClass()).runtime.fs.readFile("/codes.csv")).toString();
      const [, second, third] = table.match(/\d{4}-\d{4}-\d{4}/g) ?? [];
      await room.serve();
      await pc.join("1");
      for (const claimCode of [undefined, third])
        await assert.rejects(pc.join("2", { claimCode }), refused("claim-code"));
      await pc.join("2", { claimCode: second });
      await pc.join("2");
      await room.serve({ claimCodes: false });
      await pc.join("3");
    }));

  it("locks a number for ten minutes for the address that sent five wrong PINs, across a restart", () =>
    withStudent(async (room) => {
      const eve = room.createClient("eve");
      await eve.join("2");
      for (let tries = 0; tries < 5; tries++) await assert.rejects(eve.join("1", { pin: "guess" }), refused("pin"));
      await room.serve();
      await room.createClient("other").join("1");
      await assert.rejects(eve.join("1"), refused("locked"));
      const { runtime, store } = await room.openClass();
      assert.deepEqual(listLockSources(store.rows[0]?.wrongPins ?? [], runtime.clock.nowMs()), [
        store.rows[1]?.login?.from,
      ]);
      await room.pass(10 * minuteMs);
      await eve.join("1");
    }));

  it("limits guesses from many addresses, but lets the student's last computer in", () =>
    withStudent(async (room, pc) => {
      for (let tries = 0; tries <= 20; tries++)
        await assert.rejects(
          room.createClient(`eve${tries}`).join("1", { pin: "guess" }),
          refused(tries < 20 ? "pin" : "locked"),
        );
      await pc.join("1");
    }));

  it("accepts one new PIN shortly after a reset, only with its code, and keeps the work", () =>
    withStudent(async (room, pc, { session }) => {
      const { runtime, store } = await room.openClass();
      const expired = await resetPin(runtime, store, session.id);
      assert.equal((await pc.sync())?.failure, "signed-out");
      await room.pass(16 * minuteMs);
      await assert.rejects(pc.join("1", { resetCode: expired }), refused("reset-expired"));
      const resetCode = await resetPin(runtime, store, session.id);
      for (const wrong of [undefined, expired])
        await assert.rejects(pc.join("1", { resetCode: wrong }), refused("reset-code"));
      assert.equal((await room.createClient("other").join("1", { pin: "new", resetCode })).restored.length, 1);
      await assert.rejects(pc.join("1", { resetCode }), refused("pin"));
    }));

  it("writes no file from an unknown server until the student agrees, even if it has a known class's ids", () =>
    withStudent(async (room) => {
      const pc = room.createClient("other");
      const declines = { confirmServer: () => Promise.reject(new Error("declined")) };
      await assert.rejects(pc.join("1", declines), /declined/);
      assert.deepEqual(await pc.fs.list("/home/student-1"), []);
      for (const options of [{}, declines]) {
        assert.equal((await pc.join("1", options)).restored.length, 1);
        await pc.fs.remove("/home/student-1");
      }
      await (await room.openClass()).store.update({ secret: "of another server" });
      await room.serve();
      await assert.rejects(pc.join("1", declines), /declined/);
    }));

  it("refuses malformed requests, escapes names, and limits students in total and per address", () =>
    withStudent(async (room) => {
      room.stop();
      const { runtime, store } = await room.openClass();
      const handler = new ClassHandler(runtime, store);
      const send = async (text: string, from = "a") =>
        JSON.parse(Buffer.from(await handler.answer(Buffer.from(text), from)).toString());
      const request = {
        v: protocolVersion,
        method: "join",
        classId: store.info.id,
        pinProof: hashSecret(""),
        isShared: true,
        allowsFaults: null,
      };
      const join = (number: unknown, from = "a", name = "x") =>
        send(JSON.stringify({ ...request, number: `${number}`, name }), from);
      for (const text of ["", "{", "[]", "null", `{"v":${protocolVersion},"method":"join"}`])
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
  it("lets an address claim no number after the teacher has removed many from it, until a restart", () =>
    withStudent(async (room, pc) => {
      const { store } = await room.openClass();
      for (let count = 0; count < manyClaims; count++)
        await store.postNote({ kind: "remove", student: (await pc.join("2")).session.id });
      await assert.rejects(pc.join("2"), refused("address-blocked"));
      await room.createClient("owner").join("2");
      await pc.join("1");
      await room.serve();
      await pc.join("3");
    }));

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
        const head = { lab: "sums", digest: hashFiles(toTree(files)), size: zip.length, from: 0, isAutomatic: false };
        return connection.call("upload", { ...head, piece: zip.toString("base64"), ...change });
      };
      for (const path of [
        "../x.ts",
        "/x.ts",
        "C:/x.ts",
        "src/nul",
        "src/x.",
        "node_modules/x/y.js",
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

  it("stores each event once, without secrets or local paths, and removes the student for the right PIN", () =>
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
      const { store } = await room.openClass();
      const stored = await store.readLines(session.id);
      assert.equal(stored.filter((line) => line.includes('"line":"event"')).length, 153);
      assert.doesNotMatch(stored.join(), new RegExp(`${hashSecret("1")}|${session.key}|/home|private|local| {500}`));
      const shown = await member.fetchData();
      assert.equal(shown.map((line) => JSON.parse(line)).length, stored.length);
      assert.doesNotMatch(shown.join(), /(?<!content)Hash/);
      await assert.rejects(member.forget(hashSecret("guess")), refused("pin"));
      await member.forget(hashSecret("1"));
      const address = store.rows[0]?.login?.from;
      await store.refresh();
      assert.deepEqual([store.rows, store.removals.map(({ from }) => from)], [[], [address]]);
    }));
});

describe("a student's storage", () => {
  it("refuses events once the record is full, but still takes files and joins", () =>
    withStudent(async (room, pc, { session }) => {
      const { store } = await room.openClass();
      const en = " ".repeat(recordQuotas.events);
      await store.add(session.id, [{ line: "problem", problem: { severity: "error", what: { en, zh: "" } } }]);
      await room.serve();
      await pc.finishStep("two");
      await pc.write({ "src/A.java": "new" });
      assert.partialDeepStrictEqual(await pc.sync(), { failure: "quota", unsentSteps: ["sums"] });
      const other = room.createClient("other");
      await other.join("1");
      assert.equal((await other.read())["src/A.java"], "new");
    }));

  it("delays rewritten data long before it refuses code, says so, and still restores a version when it is full", () =>
    withStudent(async (room, pc, member) => {
      const [first = assert.fail()] = await member.fetchVersions();
      const fill = async ({ bytes }: { bytes: number }) => {
        const receipt = { ...first, bytes, checkpoint: { kind: "replaced" } } as const;
        await (await room.openClass()).store.add(member.session.id, [{ line: "receipt", receipt }]);
        await room.serve();
      };
      await pc.write({ "counts.txt": "1" });
      assert.equal((await pc.sync())?.failure, null);
      await fill(versionQuotas.data);
      await pc.write({ "counts.txt": "2", "resources/counts": "2" });
      await pc.start("other");
      const delivery = await pc.sync(automatic);
      assert.deepEqual([delivery?.failure, delivery?.unsentFiles], ["data-later", ["sums"]]);
      await room.pass(dataIntervalMs);
      assert.deepEqual((await pc.sync(automatic))?.unsentFiles, []);
      await pc.write({ "counts.txt": "3" });
      assert.deepEqual((await pc.sync())?.unsentFiles, [], "a command sends data at once");
      await pc.write({ "src/A.java": "new" });
      assert.deepEqual((await pc.sync(automatic))?.unsentFiles, []);
      await fill(versionQuotas.saves);
      await pc.write({ "src/A.java": "newer" });
      assert.equal((await pc.sync())?.failure, "quota");
      await restoreVersion(await openJoinedClass(pc.computer), first, { confirmServer: async () => {} });
      assert.partialDeepStrictEqual(await pc.read(), { ...starter, "before-restore/src/A.java": "newer" });
    }));

  it("delays a large file that keeps changing, and takes the code without it once there is no room", () =>
    withStudent(async (room, pc, { session }) => {
      await pc.write({ "counts.txt": "1".repeat(70_000) });
      assert.equal((await pc.sync(automatic))?.failure, null);
      await pc.write({ "counts.txt": "2".repeat(70_000) });
      assert.equal((await pc.sync(automatic))?.failure, "data-later");
      const { runtime, store } = await room.openClass();
      const fillers = Array.from({ length: largeFilesQuota.count }, (_, index) => [`${index}.zip`, ""]);
      await writeFolder(runtime.fs, toTree(Object.fromEntries(fillers)), `${store.folder}/work/${session.id}/large`);
      await pc.write({ "src/A.java": "new" });
      assert.partialDeepStrictEqual(await pc.sync(), { failure: "large-quota", skipped: ["sums/counts.txt"] });
      const other = room.createClient("other");
      await other.join("1");
      assert.deepEqual(await other.read(), { ...starter, "src/A.java": "new" });
    }));

  it("cannot be renewed endlessly by leaving and joining", () =>
    withStudent(async (_room, pc) => {
      const renew = async () => {
        await (await openJoinedClass(pc.computer)).forget(hashSecret("1"));
        await pc.join("1");
      };
      await renew();
      await renew();
      await assert.rejects(renew(), refused("quota"));
    }));
});

describe("a class during a lesson", () => {
  it("delivers each broadcast once, and only those since joining", () =>
    withStudent(async (room, pc) => {
      const { store } = await room.openClass();
      await store.postNote({ kind: "text", text: "before" });
      await pc.join("1");
      await store.postNote({ kind: "remove", student: "0".repeat(16) });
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

describe("the marks of a class", () => {
  it("survive a grading that cannot read the marked files, or follows the student's own removal", () =>
    withStudent(async (room, pc, member) => {
      const grade = async (points: number | null, status: string, version: string | null) => {
        const { runtime, store } = await room.openClass();
        const result = { number: "1", points, maxPoints: 10, status, version };
        return saveMarks(runtime, store, { lab: "sums", source: "class", untilMs: 0 }, [result]);
      };
      const marks = await grade(6, "partial", hashSecret(""));
      assert.deepEqual(await grade(null, "unreadable", hashSecret("")), marks);
      await member.forget(hashSecret("1"));
      await pc.join("1");
      assert.deepEqual(await grade(null, "missing", null), marks);
    }));

  it("hide the mark of a removed student, until the teacher undoes the removal", () =>
    withStudent(async (room, _pc, { session }) => {
      const { runtime, store } = await room.openClass();
      const result = { number: "1", points: 0, maxPoints: 10, status: "failed", version: null };
      const marks = await saveMarks(runtime, store, { lab: "sums", source: "class", untilMs: 0 }, [result]);
      for (const kind of ["remove", "reinstate"] as const) {
        await store.postNote({ kind, student: session.id });
        await room.serve();
        assert.deepEqual((await readMarks(runtime, store)).get("sums"), kind === "remove" ? [] : marks);
      }
      assert.equal((await room.createClient("other").join("1")).restored.length, 1);
    }));
});
