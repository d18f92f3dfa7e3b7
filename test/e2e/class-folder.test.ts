/** Tests `lab start` in a class, where the teacher's server stores the student's files. */
import assert from "node:assert/strict";
import { appendFile, readFile, rm } from "node:fs/promises";
import { describe, it } from "node:test";
import { exitCodes } from "../../src/platform/base/index.ts";
import { deliveryMessages } from "../../src/teaching/classroom/index.ts";
import { createTemporaryDirectory, textPattern } from "../kit/index.ts";
import { createComputer, receiptPattern, runAt, serveAt } from "./class-term.ts";

describe("storm-lab lab start in a class", () => {
  it("refuses to start over in a deleted folder, restores work on another computer and after a reset, and exports it", async () => {
    await using room = await createTemporaryDirectory();
    const teacher = await createComputer(room.join("teacher"));
    await runAt(teacher, "new lab orders");
    await using server = await serveAt(teacher, "--lab", "orders");
    const startAt = async (name: string) => {
      const computer = await createComputer(room.join(name));
      await runAt(computer, `class join ${server.code} --number 1 --name Chen --yes`);
      await runAt(computer, "class fetch --yes");
      await runAt(computer, "lab start orders");
      return computer;
    };
    const first = await startAt("first");
    await appendFile(room.join("first/student-1/lab-101-orders/topology.ts"), "// my answer\n");
    await runAt(first, "lab show");
    await rm(room.join("first/student-1"), { recursive: true });
    assert.match(await runAt(first, "lab start orders", { exitCode: exitCodes.conflict }), /SL-CLASS-FOLDER/);
    const second = await startAt("second");
    const read = (path: string) => readFile(room.join(path), "utf8");
    assert.match(await read("second/student-1/lab-orders/topology.ts"), /my answer/);
    assert.equal(
      await read("second/student-1/lab-orders/inputs/monday.txt"),
      await read("teacher/orders/inputs/monday.txt"),
    );
    await runAt(second, "lab reset step");
    const before = new RegExp(`${receiptPattern.source}.*${textPattern(deliveryMessages.replaced).source}`);
    const code = before.exec(await runAt(second, "class data --versions"))?.[1];
    await runAt(second, `class data --restore ${code}`);
    await runAt(teacher, "grade orders --mark 1=7.5");
    await runAt(teacher, "class export --files term");
    assert.match(await read("teacher/term/class.csv"), /,7\.5,10,teacher /);
    for (const file of ["topology.ts", "report/report.html"])
      assert.match(await read(`teacher/term/1-Chen/orders/${file}`), /my answer/);
  });
});
