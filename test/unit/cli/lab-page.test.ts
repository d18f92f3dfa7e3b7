/** Tests that the command line and the dashboard show the same page of a lab, and only current results. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { CommandContext } from "../../../src/cli/command.ts";
import {
  renderEvidence,
  renderIntroPage,
  renderParts,
  stepPage,
} from "../../../src/cli/commands/students/lab/pages.ts";
import { labMessages } from "../../../src/cli/commands/students/lab/texts.ts";
import { createTranslator } from "../../../src/platform/i18n/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import {
  type Lab,
  LabSession,
  ProgressFile,
  pageColumns,
  parseLabText,
  type StepResult,
} from "../../../src/teaching/lab-engine/index.ts";
import { openLabView } from "../tui/lab-driver.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

const text = parseLabText(`# Calls
What DRPC is.
- the goal
## guess: Guess
1. It fails.
2. It waits
   for long.
## call: Call
The task.
### hint
The hint.
### why
The reason.`);
const toText = (en: string) => ({ en, zh: en });
const diagram = "1 `a`  ".padEnd(pageColumns, "─");
const unmet: StepResult = { met: false, expected: toText("an answer"), seen: toText("silence"), where: "storm-lab ps" };

/** Starts a lab whose second step has `check`, with a dashboard that follows it. */
async function openLab(runtime: Runtime, check: () => Promise<StepResult>) {
  const steps = [
    { id: "guess", kind: "predict", choices: ["1", "2"] },
    { id: "call", kind: "do", reveals: "guess", check },
  ] as const;
  const lab: Lab = { id: "calls", number: 1, folder: "/lab", minutes: 1, needs: null, steps, mistakes: {} };
  const file = await ProgressFile.open(runtime, "/progress");
  const session = new LabSession(runtime, lab, file, () => assert.fail("no cluster"));
  await runtime.fs.makeDirectory("/lab");
  await session.start({ folder: "/lab", cluster: null, contentHash: "", portOffset: 0 });
  return { session, readScreen: openLabView(runtime, session, file, text) };
}

function runInWorld(work: (runtime: Runtime) => Promise<void>): Promise<void> {
  const world = new SimulatedWorld({ seed: 1 });
  return world.finish(work(world.start({ host: "desk" }).runtime), { what: "the student", deadlineMs: 60_000 });
}

it("both front ends show each part of a lab's page", () =>
  runInWorld(async (runtime) => {
    let evidence: StepResult = { ...unmet, diagram: toText(diagram) };
    const { session, readScreen } = await openLab(runtime, async () => evidence);
    const context = { stdout: createRecordedTerminal(), globals: { language: "en" } } as unknown as CommandContext;
    const page = { context, t: createTranslator(labMessages, "en"), text };
    const assertShown = async (print: () => string, parts: readonly string[]) => {
      for (const screen of [await readScreen(), print()])
        for (const part of parts) assert.ok(screen.includes(part), `${part} is missing in\n${screen}`);
    };
    await assertShown(() => renderIntroPage(page, session, []), ["What DRPC is.", "- the goal"]);
    await session.predict("1");
    await session.advance();
    await session.takeHint();
    const print = () =>
      stepPage(page, session) + renderParts(page, session).hints + renderEvidence(page, session, evidence);
    await assertShown(print, [
      "The task.",
      "Hint 1 of 3",
      "The hint.",
      diagram,
      "an answer",
      "silence",
      "storm-lab ps",
    ]);
    evidence = { ...unmet, met: true, actual: "2" };
    await assertShown(print, ["The reason.", "Your prediction: It fails.", "The right answer: It waits for long."]);
  }));

for (const event of ["a save", "a check that throws"])
  it(`the dashboard hides the last result after ${event}`, () =>
    runInWorld(async (runtime) => {
      let check = async () => unmet;
      const { session, readScreen } = await openLab(runtime, () => check());
      await session.predict("1");
      await session.advance();
      assert.match(await readScreen(), /silence/);
      check = () => (event === "a save" ? new Promise(() => {}) : assert.fail("broken"));
      if (event === "a save") await runtime.fs.writeFile("/lab/Bolt.java", new Uint8Array());
      assert.doesNotMatch(await readScreen(), /silence/);
    }));
