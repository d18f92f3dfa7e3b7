import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Evidence, type FolderLab, LabSession, ProgressFile } from "../../../labs/engine/index.ts";
import { labTable } from "../../../labs/lab-table.ts";
import { pause, type Runtime, SimulatedWorld, textOf } from "../../../src/base/index.ts";
import type { Desk } from "../../../src/cli/commands/lab/desk.ts";
import { endText } from "../../../src/cli/commands/lab/step-commands.ts";
import { labWords } from "../../../src/cli/commands/lab/texts.ts";
import { watchLab } from "../../../src/cli/commands/lab/watch.ts";
import { speaker } from "../../../src/language/index.ts";
import { recordedTerminal } from "./recorded-terminal.ts";

const both = (text: string) => ({ en: text, zh: text });
const verdicts: Record<string, Evidence> = Object.fromEntries(
  ["right", "wrong", "right again"].map((code) => [
    code,
    { met: code !== "wrong", expected: both("kept"), seen: both(`it is ${code}`), where: "" },
  ]),
);

/** Returns what the screen gets after each save, in a step with these promises. */
async function answers(runtime: Runtime, promises: object, saves: readonly string[]): Promise<string[]> {
  const { fs, timers } = runtime;
  const check = async () => verdicts[(await textOf(fs, "/lab/code.ts")) ?? "wrong"] as Evidence;
  const steps = [{ id: "code", kind: "do", check, ...promises } as const];
  const lab: FolderLab = { id: "part", number: 1, minutes: 1, needs: null, steps, mistakes: {} };
  const file = await ProgressFile.open(runtime, "/progress");
  const session = new LabSession(runtime, lab, file, () => assert.fail("no cluster"));
  await fs.makeDirectory("/lab");
  await session.start({ folder: "/lab", cluster: null, content: "", move: 0 });
  const [stdout, quit, say] = [recordedTerminal(), new AbortController(), speaker(labWords, "en")];
  const context = { stdout, interrupted: quit.signal, globals: { language: "en" } };
  const desk = { context, runtime, file, say } as unknown as Desk;
  const text = { title: "", about: "", goals: [], steps: new Map() };
  const watching = watchLab(desk, { context: desk.context, say, text }, session);
  const shown: string[] = [];
  for (const code of saves) {
    const before = stdout.text.length;
    await fs.writeFile("/lab/code.ts", new TextEncoder().encode(code));
    await pause(timers, 5000);
    shown.push(stdout.text.slice(before));
  }
  quit.abort();
  await watching;
  return shown;
}

function onDesk<Result>(work: (runtime: Runtime) => Promise<Result>): Promise<Result> {
  const world = new SimulatedWorld({ seed: 1 });
  return world.finish(work(world.start({ host: "desk" }).runtime), { what: "the student", deadlineMs: 60_000 });
}

describe("the screen of a lab, after its step is done", () => {
  Object.assign(process.stdin, { setRawMode: () => {} });

  it("prints one check result for each save of the student's code", async () => {
    const saves = ["right", "wrong", "right again"];
    const [done = "", wrong = "", again = ""] = await onDesk((runtime) => answers(runtime, { promises: {} }, saves));
    assert.equal(done.split("✓ done").length, 2, done);
    assert.match(wrong, /^[^·]*· not yet: it is wrong\nEnter next · q quit$/);
    assert.match(again, /^[^✓]*✓ done: it is right again\nEnter next · q quit$/);
  });

  it("does not rerun the check on a save when the step has no invariants", async () => {
    const [, wrong] = await onDesk((runtime) => answers(runtime, {}, ["right", "wrong"]));
    assert.equal(wrong, "");
  });
});

it("the end of a lab suggests no lab that is finished", () => {
  const after = (number: number, finished: readonly number[]) => {
    const labs = new Map(labTable.map((lab) => [lab.id, { finishedMs: finished.includes(lab.number) ? 1 : null }]));
    const desk = { say: speaker(labWords, "en"), file: { progress: { labs } } } as unknown as Desk;
    return /lab start (\d+)/.exec(endText(desk, { lab: { number } } as LabSession))?.[1];
  };
  assert.equal(after(15, [15]), "16");
  assert.equal(after(15, [15, 16, 17]), "18");
  assert.equal(after(18, [18, 19]), undefined);
});
