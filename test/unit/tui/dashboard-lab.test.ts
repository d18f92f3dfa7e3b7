/** Tests the lab in the dashboard: its step, the result of the check, and the keys that run commands. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { LabPicture, LabUnderWay } from "../../../src/tui/dashboard/lab-watch.ts";
import type { ClusterModel } from "../../../src/tui/dashboard/model.ts";
import { first, pressed, screen, typed } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const recorded = recordedModel.lab as LabPicture;

function withStep(change: Partial<LabUnderWay>): ClusterModel {
  return { ...recordedModel, lab: { ...recorded, underWay: { ...(recorded.underWay as LabUnderWay), ...change } } };
}

const run = (...words: string[]) => [{ kind: "run", words }];
const opened = pressed(["7"]).state;

describe("the lab view", () => {
  it("proposes the step's command, which can be changed before it runs", () => {
    assert.match(screen(recordedModel, opened), /▸ {5}storm-lab submit topology\.ts/);
    const { state } = pressed(["enter"], opened);
    assert.deepEqual(state.prompt, { kind: "command", text: "submit topology.ts" });
    assert.deepEqual(pressed(["enter"], state).effects, run("submit", "topology.ts"));
  });

  it("shows changes of the lab's step, hints, evidence and prediction", () => {
    const changes: readonly (readonly [RegExp, Partial<LabUnderWay>])[] = [
      [/✓ ✓ ▸ · · · {3}step 3 of 6/, { steps: [true, true, false, false, false, false], step: 3 }],
      [/Count them again/, { stepTitle: "Count them again" }],
      [/other text/, { body: "other text" }],
      [/Hint 1 of 3\n▸ Look at the top\./, { hints: ["Look at the top."] }],
      [/Why it matters\n▸ nimbus took your code/, { isDone: true }],
      [/Done\. n or enter goes on/, { isDone: true }],
      [/✓ seen +2 workers/, { isDone: true, evidence: { met: true, expected: "", seen: "2 workers", where: "" } }],
      [/expected +3 workers/, { evidence: { met: false, expected: "3 workers", seen: "", where: "" } }],
      [/look +storm-lab ps/, { evidence: { met: false, expected: "", seen: "", where: "storm-lab ps" } }],
      [/Press 1 2 3/, { choices: ["1", "2", "3"] }],
      [/Your prediction: 2/, { choices: ["1", "2", "3"], prediction: "2" }],
      [/You predicted 2\. The right answer is 3/, { compared: { answer: "2", reality: "3" } }],
    ];
    for (const [seen, change] of changes) {
      assert.doesNotMatch(screen(recordedModel, opened), seen);
      assert.match(screen(withStep(change), opened), seen);
    }
  });

  it("maps its keys to lab commands", () => {
    assert.deepEqual(pressed(["h"], opened).effects, run("lab", "hint"));
    assert.deepEqual(pressed(["n"], opened).effects, run("lab", "next"));
    const asks = withStep({ choices: ["1", "2"] });
    assert.deepEqual(pressed(["2"], opened, asks).effects, run("lab", "predict", "2"));
    assert.equal(pressed(["3"], opened, asks).state.view, "graph", "a digit that is no answer opens a view");
    assert.equal(pressed(["2"], opened).state.view, "topologies", "nor is one where nothing is asked");
    assert.deepEqual(pressed(["enter"], opened, withStep({ isDone: true })).effects, run("lab", "next"));
    assert.deepEqual(pressed(["!"], opened).effects, [{ kind: "shell" }]);
    assert.deepEqual(pressed(["!"], { ...opened, isReadOnly: true }).effects, []);
  });

  it("lists the labs when none is under way, and starts the chosen one", () => {
    const model = { ...recordedModel, lab: { ...recorded, underWay: null } };
    assert.match(screen(model, opened), /▸ 1 {2}Five minutes +5 {2}◐ begun\n {2}2 {2}The word count/);
    assert.deepEqual(pressed(["down", "enter"], opened, model).effects, run("lab", "start", "2", "--manual"));
  });

  it("gets a check mark on its tab when the step is done", () => {
    assert.match(screen(withStep({ isDone: true }), first), / 7✓lab/);
    assert.doesNotMatch(screen(recordedModel, first), / 7✓lab/);
  });

  it("passes quoted text in a command as one argument", () => {
    const { effects } = pressed([":", ...typed('storm-lab fault kill "worker node2:6700"'), "enter"]);
    assert.deepEqual(effects, run("fault", "kill", "worker node2:6700"));
  });
});
