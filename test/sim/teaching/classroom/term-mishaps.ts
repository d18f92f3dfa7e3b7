/** The graded lab of a simulated term: what students, a hostile classmate and the teacher do to it. */
import assert from "node:assert/strict";
import type { SeededRandom } from "../../../../src/runtime/index.ts";
import { toFailure } from "../../../../src/teaching/classroom/errors.ts";
import { hashSecret } from "../../../../src/teaching/classroom/identity.ts";
import {
  findByNumber,
  openJoinedClass,
  readMarks,
  readSources,
  resetPin,
  restoreVersion,
} from "../../../../src/teaching/classroom/index.ts";
import { hashFiles, selectProgram } from "../../../../src/teaching/homework/index.ts";
import { GradedLab, gradedLabId, programFile } from "./graded-lab.ts";
import type { ClassClient, Room } from "./room.ts";

export class TermMishaps {
  readonly #room: Room;
  readonly #random: SeededRandom;
  readonly #lab = new GradedLab();
  /** The programs that have passed a step, and what they are worth. */
  readonly #passes: { readonly number: string; readonly program: string; readonly points: number }[] = [];
  #edits = 0;

  constructor(room: Room, random: SeededRandom) {
    this.#room = room;
    this.#random = random;
  }

  /** Does one thing in the student's lab. It sends nothing, so the copy on this computer may be or become stale. */
  async work(number: string, client: ClassClient): Promise<void> {
    const lab = this.#lab;
    const edit = this.#edits++;
    const solve = async (program: string, points: number) => {
      if (await lab.solve(client, program)) this.#passes.push({ number, program, points });
    };
    const actions = [
      () => solve(`right ${edit}`, 10),
      () => solve(`lossy ${edit}`, 6),
      () => lab.save(client, `half-written ${edit}`),
      () => lab.start(client),
      () => lab.reset(client, edit % 2 === 0 ? "step" : "lab"),
    ];
    if (!(await client.openProgress()).progress.labs.has(gradedLabId)) await lab.start(client);
    await actions[this.#random.below(actions.length)]?.();
  }

  /** A classmate locks a student's number. Then they try to use her PIN reset, or remove her with a PIN they saw. */
  async harass(name: string, number: string): Promise<void> {
    const room = this.#room;
    const classmate = room.createClient("classmate");
    const guess = () => classmate.join(number, { pin: "guess", resetCode: "0" }).then(() => "joined", toFailure);
    for (let tries = 0; tries < 6; tries++) assert.match(await guess(), /^(pin|locked)$/);
    const { runtime, store } = await room.openClass(name);
    const { id } = findByNumber(store.students, number) ?? assert.fail();
    const desk = room.createClient(`desk${this.#edits++}`);
    if (this.#random.below(2) === 0) {
      const resetCode = await resetPin(runtime, store, id);
      assert.equal(await guess(), "reset-code");
      await desk.join(number, { resetCode });
    } else {
      await desk.join(number);
      await using member = await openJoinedClass(desk.computer);
      await member.forget(hashSecret(number));
      await store.postNote({ kind: "reinstate", student: id });
    }
  }

  /** The teacher may change the starter, and starts a grading that may be interrupted. */
  async grade(name: string): Promise<void> {
    if (this.#random.below(3) === 0) this.#lab.starter += "-corrected";
    const { runtime, store } = await this.#room.openClass(name);
    const before = (await readMarks(runtime, store)).get(gradedLabId) ?? [];
    const stopAfter = 1 + this.#random.below(store.rows.length);
    const { grades, marks } = await this.#lab.grade(this.#room, { name, stopAfter });
    for (const { student } of grades.filter(({ judgement }) => judgement === null))
      assert.deepEqual(findByNumber(marks, student), findByNumber(before, student));
  }

  /** Checks the final marks, and restores every version on an empty computer. Returns the number of versions. */
  async verify(name: string, numbers: readonly string[]): Promise<number> {
    const { marks, grades } = await this.#lab.grade(this.#room, { name });
    assert.deepEqual(
      grades.flatMap(({ sameAs }) => sameAs),
      [],
      "nobody has copied",
    );
    let count = 0;
    for (const number of numbers) {
      const client = this.#room.createClient(`empty${number}`);
      await client.join(number);
      await using member = await openJoinedClass(client.computer);
      const restored = new Set<string>();
      for (const version of await member.fetchVersions()) {
        const { folder, backup } = await restoreVersion(member, version, {
          confirmServer: () => assert.fail("asked twice"),
        });
        const { files } = await readSources(client.fs, folder);
        assert.ok(hashFiles(selectProgram(files)).startsWith(version.program));
        restored.add(new TextDecoder().decode(files.get(programFile)));
        if (backup !== null) await client.fs.remove(backup);
        count++;
      }
      const mark = findByNumber(marks, number)?.points ?? -1;
      for (const { program, points } of this.#passes.filter((each) => each.number === number)) {
        assert.ok(mark >= points, `${number} passed with "${program}", but has the mark ${mark}`);
        assert.ok(restored.has(program), `${number} cannot restore "${program}"`);
      }
    }
    return count;
  }
}
