import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { after, describe, it } from "node:test";
import { ClassMember, meetingOf } from "../../labs/class/index.ts";
import { ProgressFile } from "../../labs/engine/index.ts";
import { realRuntime } from "../../src/base/index.ts";
import { zeromqLinks } from "../../src/transport/index.ts";
import {
  deadline,
  eventually,
  freePort,
  type RunningProcess,
  startStormLab,
  temporaryDirectory,
  timeouts,
} from "../kit/index.ts";

const students = 60;
const patienceMs = 2_000;

const home = await temporaryDirectory();
after(() => home[Symbol.asyncDispose]());
const port = await freePort();
const runtime = realRuntime({ name: "class-room", self: { command: [] }, links: zeromqLinks(), sink: () => {} });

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

function stormLab(who: string, ...words: string[]): RunningProcess {
  const env = { STORM_LAB_HOME: home.join(who), STORM_LAB_LANG: "en", STORM_LAB_CLUSTER: undefined };
  return startStormLab(words, { cwd: home.path, env });
}

async function said(who: string, ...words: string[]): Promise<string> {
  await using command = stormLab(who, ...words);
  await command.assertExit(0, timeouts.process);
  return command.stdout;
}

async function served(): Promise<{ readonly process: RunningProcess; readonly word: string }> {
  // All students are on this machine.
  const place = ["--address", "127.0.0.1", "--port", String(port), "--per-address", "120"];
  const process = stormLab("teacher", "class", "serve", ...place, "-o", "json");
  const [, word = ""] = await process.line(/"class-open","word":"([^"]+)"/, timeouts.process);
  return { process, word };
}

async function board(): Promise<BoardData> {
  return JSON.parse(await said("teacher", "class", "board", "-o", "json")) as BoardData;
}

/** Makes a student's labs and membership without a program. */
async function deskOf(number: number, word: string) {
  const folder = home.join(`desk${number}`);
  const file = await ProgressFile.open(runtime, folder);
  const place = { runtime, folder: `${folder}/class`, eventsPath: file.path, home: folder };
  const member = await ClassMember.join(place, { meeting: meetingOf(word), name: `s${number}`, takesFaults: false });
  return { file, member };
}

async function allHeard(desks: readonly { readonly member: ClassMember }[]): Promise<void> {
  for (const { member } of desks) {
    const heard = await member.sync(timeouts.process);
    assert.ok(heard.kind === "heard" && heard.waiting === 0, JSON.stringify(heard));
  }
}

/** Sends bytes that are not ZeroMQ's protocol. */
async function shout(): Promise<void> {
  const socket = await runtime.net.connect({ host: "127.0.0.1", port, timeoutMs: timeouts.process });
  const closed = new Promise<void>((resolve) => socket.handle({ data: () => {}, close: () => resolve() }));
  socket.write(runtime.random.bytes(1_000_000));
  socket.end();
  await deadline(closed, timeouts.process, "the rude connection to be closed");
}

describe("the class server", () => {
  it("keeps the board of 60 students correct across a kill and restart, and counts nothing twice", async () => {
    const first = await served();
    const desks = await Promise.all(Array.from({ length: students }, (_, number) => deskOf(number, first.word)));
    const lab = "five-minutes";
    for (const { file } of desks) {
      await file.add({ lab, event: "started", folder: "/f", cluster: null, content: "c" });
      await file.add({ lab, event: "step-begun", step: "up" });
    }
    await Promise.all(desks.slice(0, 30).map(({ member }) => member.sync(patienceMs)));
    await first.process.kill();
    // Students can work while the teacher is away.
    for (const [number, { file }] of desks.entries()) {
      await file.add({ lab, event: "checked", step: "up", met: true, seen: `${number} seen` });
      if (number % 2 === 0) await file.add({ lab, event: "step-begun", step: "count" });
    }
    assert.equal((await desks[0]?.member.sync(200))?.kind, "away");
    const second = await served();
    assert.equal(second.word, first.word);
    await allHeard(desks);
    const { steps, students: rows } = await board();
    assert.deepEqual(
      steps.slice(0, 2).map(({ students: count }) => count),
      [30, 30],
    );
    assert.equal(new Set(rows.map(({ name }) => name)).size, students);
    const kept = await desks[7]?.member.data();
    assert.equal(kept?.filter((line) => line.includes('"line":"event"')).length, 3);
    await Promise.all(desks.map(({ member }) => member[Symbol.asyncDispose]()));
    second.process.signal("SIGINT");
    await second.process.assertExit(130, timeouts.process);
  });

  it("records a student's commands, even killed ones, and deletes the student's data on request", async () => {
    const { process, word } = await served();
    await using _server = process;
    await shout();
    for (const words of [["--new"], ["--port", String(await freePort())]]) {
      await using other = stormLab("teacher", "class", "serve", ...words);
      await other.assertExit(5, timeouts.process);
      assert.match(other.stderr, /SL-CLASS-PORT class serve runs already/);
    }
    await said("anna", "lab", "start", "1", "--manual", "--folder", home.join("lab"));
    await said("anna", "class", "join", word, "--name", "Anna");
    const row = async () => (await board()).students.find(({ name }) => name === "Anna");
    // A command of a lab does not wait long for the teacher. The next one tells what is left.
    const hasHints = (count: number) => async () => {
      if ((await row())?.hints === count) return true;
      await said("anna", "lab", "show");
      return undefined;
    };
    assert.equal((await row())?.step, "up", "what was done before joining is told");
    await said("anna", "lab", "hint");
    await eventually(hasHints(1), timeouts.process, "the first hint on the board");
    await using hint = stormLab("anna", "lab", "hint");
    await hint.line(/Hint 2/, timeouts.process);
    await hint.kill();
    await eventually(hasHints(2), timeouts.process, "the second hint on the board");
    await said("anna", "class", "leave");
    assert.match(await said("anna", "class", "data"), /"line":"left"/);
    await said("anna", "class", "leave", "--forget");
    assert.equal(await row(), undefined);
    await using data = stormLab("anna", "class", "data");
    await data.assertExit(4, timeouts.process);
    assert.match(data.stderr, /SL-CLASS-NONE/);
  });

  it("has current and earlier classes deleted by class forget, only with --yes and when it is stopped", async () => {
    const refused = async (exitCode: number, ...words: string[]) => {
      await using command = stormLab("tidy", "class", "forget", ...words);
      await command.assertExit(exitCode, timeouts.process);
    };
    for (const turn of [1, 2]) {
      await using serve = stormLab(
        "tidy",
        "class",
        "serve",
        "--new",
        "--address",
        "127.0.0.1",
        "--port",
        String(await freePort()),
      );
      await serve.line(/class join/, timeouts.process);
      if (turn === 2) await refused(5, "--yes");
    }
    await refused(2);
    assert.equal((await readdir(home.join("tidy/class"))).length, 2);
    await said("tidy", "class", "forget", "--yes");
    assert.deepEqual(await readdir(home.join("tidy/class")), []);
  });
});
