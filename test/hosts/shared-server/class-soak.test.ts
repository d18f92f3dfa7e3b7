/**
 * A class works on one server, and every step is done by all students at the same moment. By default there are two
 * students; `npm run soak -- shared-server` has sixteen. `test:all` has test/hosts/two-users.test.ts instead.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { assertEveryStageHolds } from "../../e2e/verified-lab.ts";
import { buildWordCountJar } from "../../interop/word-count-jar.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import { exportAsTeacher } from "../course-commands.ts";
import { hostsSkipped } from "../hosts-skipped.ts";
import { assertPortsArePrivate, listListeners } from "./private-ports.ts";
import { type Account, installForClass, type SharedServer, startSharedServer } from "./server.ts";

const studentCount = Number(process.env.STORM_LAB_STUDENTS ?? 2);
/** How many students go on to the labs with their own ZooKeeper, Kafka and Redis. */
const advancedCount = 4;

describe(`${studentCount} students on a shared server`, { skip: hostsSkipped }, () => {
  let server: SharedServer;

  /** Waits for all students even if one fails, so that the next test does not start in the middle of this one. */
  async function forEach(students: readonly Account[], work: (student: Account, index: number) => Promise<void>) {
    const results = await Promise.allSettled(students.map(work));
    const failures = results.flatMap((result, index) =>
      result.status === "rejected" ? [`${students[index]?.name}: ${result.reason}`] : [],
    );
    assert.equal(failures.join("\n"), "");
  }

  /** Runs every check of a lab on the starter, on the typical mistakes and on the solution. Some students use Java. */
  async function finishLab(student: Account, index: number, id: string): Promise<void> {
    const language = index % 4 === 1 ? "java" : "typescript";
    assertEveryStageHolds(await student.run(`storm-lab lab verify ${id} --in ${language} --cluster classroom`));
  }

  before(async () => {
    server = await startSharedServer(studentCount);
    const { file } = await exportAsTeacher("Linux", server.shared);
    await installForClass(server, join(server.shared, file));
  });
  after(() => server?.[Symbol.asyncDispose]());

  it("each get their own cluster from a plain `up`", async () => {
    await forEach(server.students, async (student) => {
      const output = await student.run("storm-lab up");
      const nimbus = must(/^ +nimbus +(\S+)$/m.exec(output)?.[1], output);
      assert.ok((await listListeners(server, student)).includes(nimbus), `${nimbus} belongs to someone else`);
    });
  });

  it("each finish lab 2", () => forEach(server.students, (student, index) => finishLab(student, index, "word-count")));

  it("each see only the words of their own file", () =>
    forEach(server.students, async ({ name, run }) => {
      await run(`yes ${name} | head -7 >words.txt
        storm-lab submit ${server.wordCount} --name own --input ~/words.txt`);
      const findCounts = async () => /student\d+ +7\b/.exec(await run("storm-lab results own"))?.input;
      const counts = await eventually(findCounts, timeouts.largeCluster, "the counts");
      assert.deepEqual([...new Set(counts.match(/student\d+/g))], [name]);
      await run("storm-lab kill own -w 0");
    }));

  for (const [number, id] of [
    [7, "zookeeper"],
    [16, "pipeline"],
  ] as const)
    it(`up to ${advancedCount} of them finish lab ${number}`, () =>
      forEach(server.students.slice(0, advancedCount), (student, index) => finishLab(student, index, id)));

  it("cannot use any port of a classmate's full cluster", async (test) => {
    const owner = must(server.students[0], "the first student");
    const other = must(server.students[1], "the second student");
    const jar = await buildWordCountJar(server.shared);
    await owner.run(`storm-lab up --with kafka,redis,mysql --yes
      storm-lab submit -c topology.workers=2 ${jar} WordCount java-words /tmp 50 100
      storm-lab submit ${server.wordCount} --name private --input ~/words.txt -c topology.workers=2`);
    test.diagnostic(`${await assertPortsArePrivate(server, owner, other)} ports refused the second account`);
  });
});
