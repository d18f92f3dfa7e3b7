/**
 * Simulates a school term: two classes share the computers of one room. Computers are wiped and swapped, students
 * forget to sign out and work at home, the teacher's address changes, and the server is killed or loses power during
 * uploads. `TermMishaps` adds a graded lab.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import { parse as parseCsv } from "csv-parse/sync";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { getWorkPath } from "../../../../src/teaching/classroom/class-store.ts";
import { toFailure } from "../../../../src/teaching/classroom/errors.ts";
import type { Receipt } from "../../../../src/teaching/classroom/fields.ts";
import { type Delivery, formatResultsCsv } from "../../../../src/teaching/classroom/index.ts";
import { readZip } from "../../../../src/teaching/homework/index.ts";
import type { Progress } from "../../../../src/teaching/lab-engine/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { gradedLabId } from "./graded-lab.ts";
import { type ClassClient, listDone, Room, starter } from "./room.ts";
import { TermMishaps } from "./term-mishaps.ts";

const isFull = process.env.STORM_LAB_FULL_TERM === "1";
const classSize = isFull ? 60 : 3;
const lessons = isFull ? 8 : 4;
const triesMax = 200;

type Files = Record<string, string>;

/** What a student has really done, recorded independently of the code under test. */
interface Truth {
  readonly number: string;
  readonly name: string;
  readonly done: string[];
  readonly files: Map<string, Files>;
  readonly receipts: { readonly receipt: Receipt; readonly files: Files }[];
  /** Whether the student's laptop has work from home, and is therefore brought to the next lesson. */
  hasHomework: boolean;
}

test("after a term, each student has one correct row and the mark that they earned, and can restore every version", async (t) => {
  for (const seed of generateSeeds({ smoke: 1 }))
    await Room.run(async (room) => {
      const term = new Term(room);
      await term.run();
      assert.ok(term.crashes > 0);
      await term.verifyRows();
      t.diagnostic(`seed ${seed}: ${await term.verifyWork()} versions, ${term.crashes} crashes of the server`);
    }, seed);
});

class Term {
  crashes = 0;
  readonly #room: Room;
  readonly #random: SeededRandom;
  readonly #mishaps: TermMishaps;
  readonly #classes = new Map(["a", "b"].map((name, index) => [name, createStudents(2023000 + 100 * index)]));

  constructor(room: Room) {
    this.#room = room;
    this.#random = new SeededRandom(room.world.seed);
    this.#mishaps = new TermMishaps(room, this.#random);
  }

  async run(): Promise<void> {
    const room = this.#room;
    for (let index = 0; index < classSize; index += 3)
      room.world.setClockSkew(`pc${index}`, (this.#random.below(48) - 24) * 3_600_000);
    for (let lesson = 0; lesson < lessons; lesson++) {
      for (const [name, students] of this.#classes) {
        if (this.#random.below(2) === 0) room.address = { ...room.address, port: room.address.port + 1 };
        await room.serve({ name, roster: lesson === 0 ? students.map((each) => ({ ...each, siteId: "" })) : null });
        if (lesson > 0) await this.#mishaps.harass(name, students[this.#random.below(classSize)]?.number ?? "");
        const shift = this.#random.below(4);
        const over = new AbortController();
        const work = students.map((student, index) =>
          this.#attend(student, `pc${(index + shift) % classSize}`, lesson),
        );
        await Promise.all([Promise.all(work).finally(() => over.abort()), this.#crashServer(over.signal)]);
        room.world.crashHost("teacher");
        await this.#mishaps.grade(name);
        await room.pass(10 * 60_000);
      }
      await room.pass(7 * 86_400_000);
    }
  }

  /** Collects what is left on the laptops, and checks marks and versions. Returns the number of versions. */
  async verifyWork(): Promise<number> {
    let count = 0;
    for (const [name, students] of this.#classes) {
      await this.#room.serve({ name });
      const numbers = students.map(({ number }) => number);
      for (const number of numbers) await this.#room.createClient(`laptop${number}`).join(number, { isShared: false });
      count += await this.#mishaps.verify(name, numbers);
    }
    return count;
  }

  async verifyRows(): Promise<void> {
    for (const [name, students] of this.#classes) {
      const { runtime, store } = await this.#room.openClass(name);
      assert.equal(store.students.length, classSize);
      const [head = [], ...table] = parseCsv(
        formatResultsCsv({ students: store.rows, labs: [], isAnonymous: false }, new Map()),
      );
      const countSteps = (row: string[]) =>
        row.reduce((sum, cell, at) => sum + (/^task.*_done$/.test(head[at] ?? "") ? Number(cell) : 0), 0);
      assert.deepEqual(
        table.map((row) => [row[0], row[1], countSteps(row)]),
        students.map((each) => [each.number, each.name, each.done.length]),
      );
      for (const [index, student] of students.entries()) {
        const row = store.rows[index] ?? assert.fail();
        assert.deepEqual(listTaskSteps(row.progress), student.done.toSorted());
        assert.deepEqual(
          row.receipts.filter(({ lab }) => lab !== gradedLabId),
          student.receipts.map(({ receipt }) => receipt),
        );
        for (const { receipt, files } of student.receipts) {
          const zip = readZip(await runtime.fs.readFile(`${store.folder}/${getWorkPath(row.id, receipt.digest)}`), "");
          assert.deepEqual(Object.fromEntries([...zip].map(([path, bytes]) => [path, Buffer.from(bytes).toString()])), {
            ...files,
            "words.txt": starter["words.txt"],
          });
        }
      }
    }
  }

  /** Kills the server at a random system call. Half of the crashes also lose what was not synced. */
  async #crashServer(over: AbortSignal): Promise<void> {
    const room = this.#room;
    while (!over.aborted) {
      const server = room.server ?? assert.fail();
      room.world.killAtOperation(server.pid, 1 + this.#random.below(100 * classSize));
      while (server.alive && !over.aborted) await room.pass(100);
      if (server.alive) return;
      this.crashes++;
      if (this.#random.below(2) === 0) room.world.crashHost("teacher");
      await room.serve();
    }
  }

  async #attend(student: Truth, sharedHost: string, lesson: number): Promise<void> {
    const random = this.#random;
    const isShared = !student.hasHomework && random.below(4) > 0;
    const client = this.#room.createClient(isShared ? sharedHost : `laptop${student.number}`);
    if (isShared && random.below(3) === 0) await client.fs.remove("/home");
    await this.#retry(() => client.join(student.number, { isShared }).then(() => null, toFailure));
    assert.deepEqual(listTaskSteps((await client.openProgress()).progress), student.done.toSorted());
    for (const [lab, files] of student.files) assert.deepEqual(selectSources(await client.read(lab)), files);
    await this.#handIn(student, client);
    const lab = `task${Math.floor(lesson / 2)}`;
    if (!student.files.has(lab)) await client.start(lab);
    for (let steps = 1 + random.below(3); steps > 0; steps--) {
      await this.#work(student, client, lab);
      await this.#mishaps.work(student.number, client);
      await this.#handIn(student, client);
    }
    if (!isShared || random.below(2) === 0) await client.leave();
    student.hasHomework = !isShared && lesson < lessons - 1 && random.below(2) === 0;
    if (student.hasHomework) {
      await this.#work(student, client, lab);
      const delivery = await client.sync();
      assert.deepEqual([delivery?.unsentSteps, delivery?.unsentFiles], [[lab], [lab]]);
    }
    for (let times = isShared ? 0 : random.below(4); times > 0; times--)
      await this.#mishaps.work(student.number, client);
    this.#room.world.kill(client.process.pid);
  }

  async #work(student: Truth, client: ClassClient, lab: string): Promise<void> {
    const step = `step${student.done.length}`;
    const { "src/B.java": extra, ...rest } = student.files.get(lab) ?? selectSources(starter);
    // Make some files large enough to be uploaded in several chunks.
    const padding = Buffer.from(this.#random.bytes(this.#random.below(12) === 0 ? 50_000 : 8)).toString("base64");
    const files = {
      ...rest,
      "src/A.java": `// ${student.number} ${step}\r\n`,
      ...(extra === undefined && { "src/B.java": padding }),
    };
    await client.write({ "src/B.java": null, ...files }, lab);
    await client.finishStep(step, lab);
    student.files.set(lab, files);
    student.done.push(`${lab}/${step}`);
  }

  /** The student waits until the screen says that the teacher has everything. */
  #handIn(student: Truth, client: ClassClient): Promise<void> {
    return this.#retry(async () => {
      const { failure, unsentFiles, unsentSteps, receipts } = (await client.sync()) ?? assert.fail("signed out");
      if (unsentFiles.length + unsentSteps.length > 0) return failure ?? assert.fail("unsent without a reason");
      for (const receipt of receipts.filter(({ lab }) => lab !== gradedLabId))
        if (!student.receipts.some((each) => each.receipt.digest === receipt.digest))
          student.receipts.push({ receipt, files: student.files.get(receipt.lab) ?? assert.fail() });
      return null;
    });
  }

  async #retry(attempt: () => Promise<Delivery["failure"]>): Promise<void> {
    for (let tries = 0; tries < triesMax; tries++) {
      await this.#room.pass(this.#random.below(5000));
      const failure = await attempt();
      if (failure === null) return;
      // A restarted server has lost the first pieces of an upload.
      assert.match(failure, /^(unreachable|files)$/);
    }
    assert.fail("the class never answered");
  }
}

function createStudents(first: number): Truth[] {
  return Array.from({ length: classSize }, (_, index) => ({
    number: String(first + index),
    name: ["李伟", "王芳", "Anna"][index % 3] ?? "",
    done: [],
    files: new Map(),
    receipts: [],
    hasHomework: false,
  }));
}

function selectSources(files: Files): Files {
  return Object.fromEntries(Object.entries(files).filter(([path]) => path.startsWith("src/")));
}

function listTaskSteps(progress: Progress): string[] {
  return listDone(progress).filter((step) => step.startsWith("task"));
}
