import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { after, describe, it } from "node:test";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { createZeromqLinks } from "../../src/storm/transport/index.ts";
import { ClassMember, parseClassAddress } from "../../src/teaching/classroom/index.ts";
import { ProgressFile } from "../../src/teaching/lab-engine/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  findFreePort,
  type RunningProcess,
  startStormLab,
  timeouts,
  withDeadline,
} from "../kit/index.ts";

const students = 60;
const timeoutMs = 2_000;

const home = await createTemporaryDirectory();
after(() => home[Symbol.asyncDispose]());
const port = await findFreePort();
const runtime = createRealRuntime({
  name: "class-room",
  self: { command: [] },
  links: createZeromqLinks(),
  sink: () => {},
});

interface BoardData {
  readonly finished: number;
  readonly steps: readonly { readonly id: string; readonly students: number }[];
  readonly students: readonly {
    readonly name: string;
    readonly step: string | null;
    readonly hints: number;
    readonly seen: string;
  }[];
}

function startAs(who: string, ...args: string[]): RunningProcess {
  const env = { STORM_LAB_HOME: home.join(who), STORM_LAB_LANG: "en", STORM_LAB_CLUSTER: undefined };
  return startStormLab(args, { cwd: home.path, env });
}

async function runAs(who: string, ...args: string[]): Promise<string> {
  await using command = startAs(who, ...args);
  await command.assertExit(0, timeouts.process);
  return command.stdout;
}

async function serveClass(): Promise<{ readonly process: RunningProcess; readonly joinCode: string }> {
  // All students are on this machine.
  const addressArgs = ["--address", "127.0.0.1", "--port", String(port), "--per-address", "120"];
  const process = startAs("teacher", "class", "serve", ...addressArgs, "-o", "json");
  const [, joinCode = ""] = await process.waitForLine(/"class-open","word":"([^"]+)"/, timeouts.process);
  return { process, joinCode };
}

async function fetchBoard(): Promise<BoardData> {
  return JSON.parse(await runAs("teacher", "class", "board", "-o", "json")) as BoardData;
}

/** Makes a student's labs and membership without a program. */
async function createStudent(number: number, joinCode: string) {
  const folder = home.join(`desk${number}`);
  const file = await ProgressFile.open(runtime, folder);
  const memberContext = { runtime, folder: `${folder}/class`, eventsPath: file.path, home: folder };
  const member = await ClassMember.join(memberContext, {
    meeting: parseClassAddress(joinCode),
    name: `s${number}`,
    takesFaults: false,
  });
  return { file, member };
}

async function syncAll(members: readonly { readonly member: ClassMember }[]): Promise<void> {
  for (const { member } of members) {
    const response = await member.sync(timeouts.process);
    assert.ok(response.kind === "heard" && response.waiting === 0, JSON.stringify(response));
  }
}

/** Sends bytes that are not ZeroMQ's protocol. */
async function sendGarbage(): Promise<void> {
  const socket = await runtime.net.connect({ host: "127.0.0.1", port, timeoutMs: timeouts.process });
  const closed = new Promise<void>((resolve) => socket.handle({ data: () => {}, close: () => resolve() }));
  socket.write(runtime.random.bytes(1_000_000));
  socket.end();
  await withDeadline(closed, timeouts.process, "the rude connection to be closed");
}

describe("the class server", () => {
  it("keeps the board of 60 students correct across a kill and restart, and counts nothing twice", async () => {
    const first = await serveClass();
    const members = await Promise.all(
      Array.from({ length: students }, (_, number) => createStudent(number, first.joinCode)),
    );
    const lab = "five-minutes";
    for (const { file } of members) {
      await file.add({ lab, event: "started", folder: "/f", cluster: null, content: "c" });
      await file.add({ lab, event: "step-begun", step: "up" });
    }
    await Promise.all(members.slice(0, 30).map(({ member }) => member.sync(timeoutMs)));
    await first.process.kill();
    // Students can work while the teacher is away.
    for (const [number, { file }] of members.entries()) {
      await file.add({ lab, event: "checked", step: "up", met: true, seen: `${number} seen` });
      if (number % 2 === 0) await file.add({ lab, event: "step-begun", step: "count" });
    }
    assert.equal((await members[0]?.member.sync(200))?.kind, "away");
    const second = await serveClass();
    assert.equal(second.joinCode, first.joinCode);
    await syncAll(members);
    const { steps, students: rows } = await fetchBoard();
    assert.deepEqual(
      steps.slice(0, 2).map(({ students: count }) => count),
      [30, 30],
    );
    assert.equal(new Set(rows.map(({ name }) => name)).size, students);
    const kept = await members[7]?.member.fetchData();
    assert.equal(kept?.filter((line) => line.includes('"line":"event"')).length, 3);
    await Promise.all(members.map(({ member }) => member[Symbol.asyncDispose]()));
    second.process.signal("SIGINT");
    await second.process.assertExit(130, timeouts.process);
  });

  it("records a student's commands, even killed ones, and deletes the student's data on request", async () => {
    const { process, joinCode } = await serveClass();
    await using _server = process;
    await sendGarbage();
    for (const args of [["--new"], ["--port", String(await findFreePort())]]) {
      await using other = startAs("teacher", "class", "serve", ...args);
      await other.assertExit(5, timeouts.process);
      assert.match(other.stderr, /SL-CLASS-PORT class serve runs already/);
    }
    await runAs("anna", "lab", "start", "1", "--manual", "--folder", home.join("lab"));
    await runAs("anna", "class", "join", joinCode, "--name", "Anna");
    const findRow = async () => (await fetchBoard()).students.find(({ name }) => name === "Anna");
    // A command of a lab does not wait long for the teacher. The next one tells what is left.
    const hasHints = (count: number) => async () => {
      if ((await findRow())?.hints === count) return true;
      await runAs("anna", "lab", "show");
      return undefined;
    };
    assert.equal((await findRow())?.step, "up", "what was done before joining is told");
    await runAs("anna", "lab", "hint");
    await eventually(hasHints(1), timeouts.process, "the first hint on the board");
    await using hint = startAs("anna", "lab", "hint");
    await hint.waitForLine(/Hint 2/, timeouts.process);
    await hint.kill();
    await eventually(hasHints(2), timeouts.process, "the second hint on the board");
    await runAs("anna", "class", "leave");
    assert.match(await runAs("anna", "class", "data"), /"line":"left"/);
    await runAs("anna", "class", "leave", "--forget");
    assert.equal(await findRow(), undefined);
    await using data = startAs("anna", "class", "data");
    await data.assertExit(4, timeouts.process);
    assert.match(data.stderr, /SL-CLASS-NONE/);
  });

  it("has current and earlier classes deleted by class forget, only with --yes and when it is stopped", async () => {
    const expectRefused = async (exitCode: number, ...args: string[]) => {
      await using command = startAs("tidy", "class", "forget", ...args);
      await command.assertExit(exitCode, timeouts.process);
    };
    for (const turn of [1, 2]) {
      await using serve = startAs(
        "tidy",
        "class",
        "serve",
        "--new",
        "--address",
        "127.0.0.1",
        "--port",
        String(await findFreePort()),
      );
      await serve.waitForLine(/class join/, timeouts.process);
      if (turn === 2) await expectRefused(5, "--yes");
    }
    await expectRefused(2);
    assert.equal((await readdir(home.join("tidy/class"))).length, 2);
    await runAs("tidy", "class", "forget", "--yes");
    assert.deepEqual(await readdir(home.join("tidy/class")), []);
  });
});
