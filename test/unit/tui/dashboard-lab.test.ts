/** Tests the lab in the dashboard: its step, the result of the check, and the keys that run commands. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ActiveLab, LabSnapshot } from "../../../src/tui/dashboard/lab-poller.ts";
import type { ClusterModel } from "../../../src/tui/dashboard/model.ts";
import { first, pressKeys, renderScreen, toKeys } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const recorded = recordedModel.lab as LabSnapshot;

function withStep(change: Partial<ActiveLab>): ClusterModel {
  return {
    ...recordedModel,
    commands: [],
    lab: { ...recorded, activeLab: { ...(recorded.activeLab as ActiveLab), ...change } },
  };
}

const run = (...args: string[]) => [{ kind: "run", args }];
const opened = pressKeys(["7"]).state;

describe("the lab view", () => {
  it("proposes the step's command, which can be changed before it runs", () => {
    assert.match(renderScreen(recordedModel, opened), /▸ {5}storm-lab submit topology\.ts/);
    const { state } = pressKeys(["enter"], opened);
    assert.deepEqual(state.prompt, { kind: "command", text: "submit topology.ts" });
    assert.deepEqual(pressKeys(["enter"], state).effects, run("submit", "topology.ts"));
  });

  it("shows changes of the lab's step, hints, evidence and prediction", () => {
    const changes: readonly (readonly [RegExp, Partial<ActiveLab>])[] = [
      [/✓ ✓ ▸ · · · {3}step 3 of 6/, { steps: [true, true, false, false, false, false], step: 3 }],
      [/Count them again/, { stepTitle: "Count them again" }],
      [/other text/, { body: "other text" }],
      [/Hint 1 of 3\n {2}Look at the top\./, { hints: ["Look at the top."] }],
      [/Why it matters\n▸ nimbus took your code/, { isDone: true, body: "" }],
      [/Done\. n goes on/, { isDone: true, body: "" }],
      [/Done\. Run the marked command/, { isDone: true }],
      [/Checking/, { isWatched: true, evidence: null }],
      [/✓ seen +2 workers/, { isDone: true, evidence: { met: true, expected: "", seen: "2 workers", where: "" } }],
      [/expected +3 workers/, { evidence: { met: false, expected: "3 workers", seen: "", where: "" } }],
      [/look +storm-lab ps/, { evidence: { met: false, expected: "", seen: "", where: "storm-lab ps" } }],
      [/Press 1 2 3/, { choices: ["1", "2", "3"] }],
      [/Your prediction: 2/, { choices: ["1", "2", "3"], prediction: "2" }],
      [/You predicted 2\. The right answer is 3/, { compared: { answer: "2", reality: "3" } }],
    ];
    for (const [seen, change] of changes) {
      assert.doesNotMatch(renderScreen(recordedModel, opened), seen);
      assert.match(renderScreen(withStep(change), opened), seen);
    }
  });

  it("maps its keys to lab commands", () => {
    assert.deepEqual(pressKeys(["h"], opened).effects, run("lab", "hint"));
    assert.deepEqual(pressKeys(["n"], opened).effects, run("lab", "next"));
    const asks = withStep({ choices: ["1", "2"] });
    assert.deepEqual(pressKeys(["2"], opened, asks).effects, run("lab", "predict", "2"));
    assert.equal(pressKeys(["3"], opened, asks).state.view, "graph", "a digit that is no answer opens a view");
    assert.equal(pressKeys(["2"], opened).state.view, "topologies", "nor is one where nothing is asked");
    assert.deepEqual(pressKeys(["enter"], opened, withStep({ isDone: true, body: "" })).effects, run("lab", "next"));
    assert.deepEqual(pressKeys(["!"], opened).effects, [{ kind: "shell" }]);
    assert.deepEqual(pressKeys(["!"], { ...opened, isReadOnly: true }).effects, []);
  });

  it("lists the labs when none is under way, and starts the chosen one", () => {
    const model = { ...recordedModel, lab: { ...recorded, activeLab: null } };
    assert.match(renderScreen(model, opened), /▸ 1 {2}Five minutes +5 {2}◐ begun\n {2}2 {2}The word count/);
    assert.deepEqual(pressKeys(["down", "enter"], opened, model).effects, run("lab", "start", "2", "--manual"));
  });

  it("asks for the programming language if the student has chosen none", () => {
    const labs = recorded.labs.map((lab) => ({ ...lab, asksLanguage: lab.number === 2 }));
    const model = { ...recordedModel, lab: { labs, activeLab: null } };
    const { state, effects } = pressKeys(["down", "enter"], opened, model);
    assert.deepEqual(effects, []);
    assert.match(renderScreen(model, state), /In which language.*Java.*TypeScript/s);
    assert.deepEqual(
      pressKeys(["enter"], state, model).effects,
      run("lab", "start", "2", "--manual", "--in", "java", "--fetch-jdk"),
    );
  });

  it("shows the output of this step's commands, and proposes the next command or a new hint", () => {
    const step = withStep({ body: "    storm-lab list\n    storm-lab ps", hints: ["Look at the top."] });
    const renderAfter = (text: string, atMs: number) =>
      renderScreen({ ...step, commands: [{ text, atMs, endedMs: atMs, exitCode: 0, output: ["uno", "due"] }] }, opened);
    assert.match(renderAfter("storm-lab list --cluster c", 1000), /▸ +storm-lab ps.*uno/s);
    assert.match(renderAfter("storm-lab list", 999), /▸ +storm-lab list(?!.*uno)/s);
    assert.match(renderAfter("storm-lab lab hint", 1000), /▸ Look at the top(?!.*uno)/s);
  });

  it("kills only the lab's own topology without a question", () => {
    const kill = (name: string) => pressKeys([":", ...toKeys(`kill ${name}`), "enter"], opened).effects;
    assert.deepEqual([kill("five-minutes"), kill("other")], [run("kill", "five-minutes"), []]);
  });

  it("gets a check mark on its tab when the step is done", () => {
    assert.match(renderScreen(withStep({ isDone: true }), first), / 7✓lab/);
    assert.doesNotMatch(renderScreen(recordedModel, first), / 7✓lab/);
  });

  it("passes quoted text in a command as one argument", () => {
    const { effects } = pressKeys([":", ...toKeys('storm-lab fault kill "worker node2:6700"'), "enter"]);
    assert.deepEqual(effects, run("fault", "kill", "worker node2:6700"));
  });
});
