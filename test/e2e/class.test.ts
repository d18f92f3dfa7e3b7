import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { after, describe, it } from "node:test";
import { classMessages } from "../../src/cli/index.ts";
import { exitCodes } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { createZeromqLinks } from "../../src/storm/transport/index.ts";
import { joinClass, lookUpStudent, parseClassAddress } from "../../src/teaching/classroom/index.ts";
import { stepMessages } from "../../src/teaching/lab-engine/index.ts";
import { createTemporaryDirectory, inOrder, textPattern, timeouts, withDeadline } from "../kit/index.ts";
import { createComputer, playShortTerm, runAt, serveAt, type TestComputer } from "./class-term.ts";

const home = await createTemporaryDirectory();
after(() => home[Symbol.asyncDispose]());
const runtime = createRealRuntime({
  name: "class-room",
  self: { command: [] },
  links: createZeromqLinks(),
  sink: () => {},
});

async function readBoard(teacher: TestComputer): Promise<{ readonly step: string | null; readonly hints: number }[]> {
  return JSON.parse(await runAt(teacher, "class board -o json")).students;
}

/** Sends bytes that are not ZeroMQ's protocol. */
async function sendGarbage(code: string): Promise<void> {
  const socket = await runtime.net.connect({ ...parseClassAddress(code), timeoutMs: timeouts.process });
  const closed = new Promise<void>((resolve) => socket.handle({ data: () => {}, close: () => resolve() }));
  socket.write(runtime.random.bytes(1_000_000));
  socket.end();
  await withDeadline(closed, timeouts.process, "the connection to be closed");
}

describe("a class", () => {
  it("keeps one correct row for each student over a short term in which servers are killed", async () =>
    playShortTerm(home.join("term"), await createComputer(home.join("other"))));

  it("lets 60 students join at the same moment, after garbage on its port", async () => {
    const teacher = await createComputer(home.join("busy"));
    await using server = await serveAt(teacher);
    await sendGarbage(server.code);
    const join = async (number: string) => {
      const folder = home.join(`desk${number}`);
      const computer = { runtime, labsHome: folder, home: folder };
      await joinClass(computer, await lookUpStudent(computer, parseClassAddress(server.code), number), {
        name: "Li Wei",
        pinProof: "0".repeat(64),
        isShared: true,
        allowsFaults: null,
        workingDirectory: folder,
        confirmOwnWork: async () => false,
        confirmUnsent: async () => true,
        confirmServer: async () => {},
        findStarter: async () => null,
      });
    };
    await Promise.all(Array.from({ length: 60 }, (_, number) => join(`${number}`)));
    assert.equal((await readBoard(teacher)).length, 60);
  });

  it("requires consent, records progress of killed commands, resets a PIN, and removes data on request", async () => {
    const teacher = await createComputer(home.join("teacher"));
    const anna = await createComputer(home.join("anna"));
    await using server = await serveAt(teacher);
    assert.match(
      await runAt(teacher, "class serve second", { exitCode: 5 }),
      new RegExp(`SL-CLASS-PORT .*class serve.* ${server.process.pid}\\b`),
    );
    await runAt(anna, "lab start 1 --manual");
    const join = `class join ${server.code} --number 7 --name Anna`;
    assert.match(await runAt(anna, join, { exitCode: 2 }), inOrder(textPattern(classMessages.joinNotice), "--yes"));
    assert.deepEqual(await readBoard(teacher), []);
    await runAt(anna, `${join} --yes --bring-work`);
    await using hint = anna.start(["lab", "hint"]);
    await hint.waitForLine(textPattern(stepMessages.hintOf, { hint: 1 }), timeouts.process);
    await hint.kill();
    await runAt(anna, "class leave");
    assert.partialDeepStrictEqual(await readBoard(teacher), [{ step: "up", hints: 1 }]);
    const pin = "another";
    assert.match(await runAt(anna, join, { pin, exitCode: exitCodes.refused }), /SL-CLASS-REFUSED .*\bPIN\b/);
    const code = / (\d{4}(?:-\d+)+)/.exec(await runAt(teacher, "class board --reset-pin 7"))?.[1];
    await runAt(anna, `${join} --reset-code ${code}`, { pin });
    assert.match(await runAt(anna, "class data"), /"line":"left"/);
    await runAt(anna, "class leave --forget", { pin });
    assert.deepEqual(await readBoard(teacher), []);
    assert.match(await runAt(anna, "class data", { exitCode: 4 }), /SL-CLASS-NONE/);
  });

  it("is deleted by class forget, only with --yes and when it is closed", async () => {
    const teacher = await createComputer(home.join("tidy"));
    for (const name of ["一班", "二班"]) {
      await using _server = await serveAt(teacher, name);
      await runAt(teacher, "class forget --yes", { exitCode: 5 });
    }
    await runAt(teacher, "class forget", { exitCode: 2 });
    await runAt(teacher, "class forget --class 一班 --yes");
    assert.deepEqual(await readdir(home.join("tidy/home/class")), ["二班"]);
    await runAt(teacher, "class forget --yes");
    assert.deepEqual(await readdir(home.join("tidy/home/class")), []);
  });
});
