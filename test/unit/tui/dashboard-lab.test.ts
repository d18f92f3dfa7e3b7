/** Tests the lab in the dashboard: its step, the result of the check, and the keys that run commands. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { LabPage, PageBlock } from "../../../src/teaching/lab-engine/index.ts";
import type { ActiveLab, LabSnapshot } from "../../../src/tui/dashboard/lab/snapshot.ts";
import { buildBlockRows } from "../../../src/tui/dashboard/lab/text-rows.ts";
import type { ClusterModel, CommandRun } from "../../../src/tui/dashboard/model.ts";
import { wrapLine } from "../../../src/tui/dashboard/panes/pane.ts";
import { first, pressKeys, projector, renderScreen, toKeys } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const recorded = recordedModel.lab as LabSnapshot;

const toBlocks = (text: string): PageBlock[] => [{ kind: "markdown", text }];

type StepChange = Partial<ActiveLab> & { readonly body?: string; readonly parts?: Partial<LabPage> };

function withStep({ body, parts, ...change }: StepChange): ClusterModel {
  const lab = recorded.activeLab as ActiveLab;
  const page = { ...lab.page, ...parts, ...(body !== undefined && { task: toBlocks(body) }) };
  return { ...recordedModel, commands: [], lab: { ...recorded, activeLab: { ...lab, ...change, page } } };
}

const run = (...args: string[]) => [{ kind: "run", args }];
const act = (action: object) => [{ kind: "lab", action }];

function createRun(args: string, atMs: number, lines: readonly string[], exitCode: number | null = 0): CommandRun {
  return { id: atMs, text: `storm-lab ${args}`, atMs, exitCode, output: lines.map((text) => ({ text, atMs })) };
}

const opened = pressKeys(["7"]).state;

describe("the lab view", () => {
  it("proposes the step's command, which can be changed before it runs", () => {
    assert.match(renderScreen(recordedModel, opened), /▸ +storm-lab submit topology\.ts/);
    const { state } = pressKeys(["enter"], opened);
    assert.deepEqual(state.prompt, { kind: "command", text: "submit topology.ts" });
    assert.deepEqual(pressKeys(["enter"], state).effects, run("submit", "topology.ts"));
  });

  it("shows changes of the lab's step and of its check", () => {
    const changes: readonly (readonly [RegExp, StepChange])[] = [
      [/✓✓▸··· step 3 of 6/, { steps: [true, true, false, false, false, false], step: 3 }],
      [/Count them again/, { stepTitle: "Count them again" }],
      [/other text/, { body: "other text" }],
      [/Done\. Press n/, { isDone: true, body: "" }],
      [/Done\. Run the marked command/, { isDone: true }],
      [/did not finish/, { parts: { result: { verdict: "unfinished", fields: [] } } }],
      [/Checking/, { isWatched: true, parts: { result: null } }],
      [/✓ seen +2 workers/, { parts: { result: { verdict: "met", fields: [{ name: "seen", text: "2 workers" }] } } }],
      [/as of \d\d:\d\d:\d\d/, { checkedMs: recordedModel.nowMs - 10_000 }],
      [/A\) yes\n +B\) no\n +C\) 3.*Press the letter/s, { body: "1. yes\n2. no", choices: ["1", "2", "3"] }],
    ];
    for (const [seen, change] of changes) {
      assert.doesNotMatch(renderScreen(recordedModel, opened), seen);
      assert.match(renderScreen(withStep(change), opened), seen);
    }
  });

  it("maps its keys to actions of the lab", () => {
    assert.deepEqual(pressKeys(["h"], opened).effects, act({ name: "hint" }));
    assert.deepEqual(pressKeys(["n"], opened).effects, act({ name: "next" }));
    const asks = withStep({ choices: ["1", "2"] });
    for (const keys of [["b"], ["B"], ["G", "enter"]])
      assert.deepEqual(pressKeys(keys, opened, asks).effects, act({ name: "predict", answer: "2" }));
    assert.deepEqual(pressKeys(["2"], opened, asks), { state: { ...opened, view: "topologies" }, effects: [] });
    assert.deepEqual(
      pressKeys(["enter"], opened, withStep({ canAdvance: true, body: "" })).effects,
      act({ name: "next" }),
    );
    assert.deepEqual(pressKeys(["!"], opened).effects, [{ kind: "shell" }]);
    assert.deepEqual(pressKeys(["!"], { ...opened, isReadOnly: true }).effects, []);
  });

  it("replaces the step's topology with one key, but not twice at once", () => {
    const submission = { steps: [], topology: "words", args: [".", "Words"] };
    const model = withStep({ submission, parts: { result: { verdict: "notYet", fields: [], needsSubmit: true } } });
    assert.match(renderScreen(model, opened), /Press u to submit.* u submit .* q quit/s);
    assert.deepEqual(pressKeys(["u"], opened, model).effects, run("submit", ".", "Words", "--replace"));
    const numbered = { ...withStep({ submission: { ...submission, needsRunNumber: true } }), nowMs: 5_000_042_000 };
    assert.deepEqual(pressKeys(["u"], opened, numbered).effects, run("submit", ".", "Words", "42", "--replace"));
    const busy = { ...model, commands: [createRun("submit . Words", 1, [], null)] };
    for (const each of [busy, recordedModel]) assert.deepEqual(pressKeys(["u"], opened, each).effects, []);
    assert.deepEqual(pressKeys(["u"], { ...opened, isReadOnly: true }, model).effects, []);
  });

  it("shows the phase and the clock of a long wait", () => {
    const render = (waitedMs: number) => {
      const sinceMs = recordedModel.nowMs - waitedMs;
      const commands = [{ ...createRun("submit .", sinceMs, [], null), phase: "uploading" }];
      const lab = { ...recorded, wait: { phase: "compiling", sinceMs } };
      return renderScreen({ ...recordedModel, commands, lab }, opened);
    };
    assert.match(render(67_000), /compiling 1:07.*submit \. {2}uploading 1:07/s);
    assert.doesNotMatch(render(1000), /compiling|uploading 0/);
  });

  it("lists the labs when none is under way, and starts the chosen one", () => {
    const model = { ...recordedModel, lab: { ...recorded, activeLab: null } };
    assert.match(renderScreen(model, opened), /▸ 1 {2}Five minutes +5 {2}◐ begun\n {2}2 {2}The word count/);
    assert.deepEqual(pressKeys(["down", "enter"], opened, model).effects, run("lab", "start", "2", "--manual"));
  });

  it("asks for the programming language if the student has chosen none", () => {
    const labs = recorded.labs.map((lab) => ({ ...lab, language: null }));
    const model = { ...recordedModel, lab: { ...recorded, labs, activeLab: null } };
    const { state, effects } = pressKeys(["down", "enter"], opened, model);
    assert.deepEqual(effects, []);
    assert.match(renderScreen(model, state), /In which language.*Java.*TypeScript/s);
    assert.deepEqual(
      pressKeys(["enter"], state, model).effects,
      run("lab", "start", "2", "--manual", "--in", "java", "--fetch-jdk"),
    );
    assert.deepEqual(pressKeys([...":lab start 2", "enter"], opened, model).state.menu, state.menu);
  });

  it("announces the JDK download for a Java lab, and starts the lab with --fetch-jdk", () => {
    const labs = recorded.labs.map((lab) => ({ ...lab, language: "java" as const }));
    const model = { ...recordedModel, lab: { ...recorded, labs, activeLab: null } };
    assert.match(renderScreen(model, opened), /installs JDK 17/);
    assert.deepEqual(pressKeys(["enter"], opened, model).effects, run("lab", "start", "1", "--manual", "--fetch-jdk"));
  });
});

describe("a step in the lab view", () => {
  it("shows only its own output, and proposes the next command, or the first after an edit", () => {
    const render = (atMs: number, editedMs = 0) => {
      const step = withStep({ body: "    storm-lab list\n    storm-lab ps", editedMs });
      return renderScreen({ ...step, commands: [createRun("list --cluster c", atMs, ["uno"])] }, opened);
    };
    assert.match(render(1000), /▸ +storm-lab ps.*uno/s);
    assert.match(render(999), /▸ +storm-lab list(?!.*uno)/s);
    assert.match(render(1000, 1001), /▸ +storm-lab list.*uno/s);
  });

  it("keeps the task and its file visible above a long output, without backticks", () => {
    const model = { ...withStep({}), commands: [createRun("logs", 1000, Array(200).fill("a line"))] };
    const screen = renderScreen(model, opened);
    assert.match(screen, /Count words on it.*A topology is.*submit topology\.ts.*e edit topology\.ts.*a line/s);
    assert.doesNotMatch(screen, /`/);
  });

  it("shows a long check result in full after the + key is pressed", () => {
    const fields = [
      { name: "seen", text: "word ".repeat(60) },
      { name: "expected", text: "the end" },
    ] as const;
    const model = withStep({ body: "long\n\n".repeat(30), parts: { result: { verdict: "notYet", fields } } });
    assert.match(renderScreen(model, opened), /\+ more(?!.*the end)/s);
    assert.match(renderScreen(model, pressKeys(["+"], opened, model).state), /the end/);
  });

  it("begins with the introduction if it is the first, and later shows it after the i key", () => {
    const body = `${"long\n\n".repeat(30)}    storm-lab list`;
    const model = withStep({ step: 1, body, parts: { intro: toBlocks("DRPC means") } });
    assert.match(renderScreen(model, opened), /╔ Count words.*DRPC means/s);
    const later = { ...model, commands: [createRun("list", 1000, [])] };
    assert.doesNotMatch(renderScreen(later, opened), /DRPC means/);
    assert.match(renderScreen(later, pressKeys(["i"], opened, later).state), /DRPC means/);
  });

  it("scrolls to the diagram after a save", () => {
    const body = "long\n\n".repeat(30);
    const parts = { diagram: toBlocks("broken promise"), hints: toBlocks(body) };
    assert.doesNotMatch(renderScreen(withStep({ body, parts }), opened), /broken promise/);
    assert.match(renderScreen(withStep({ body, parts, editedMs: 1001 }), opened), /broken promise/);
  });

  it("scrolls to a new hint", () => {
    const model = withStep({ body: "long\n\n".repeat(30), parts: { hints: toBlocks("Look at the top.") } });
    assert.doesNotMatch(renderScreen(model, opened), /Look at the top/);
    assert.match(renderScreen(model, pressKeys(["h"], opened, model).state), /Look at the top/);
  });

  it("opens its file, and offers all files if it names none", () => {
    assert.deepEqual(pressKeys(["e"], opened).effects, [{ kind: "edit", file: "topology.ts" }]);
    assert.deepEqual(pressKeys(["e", "enter"], opened, withStep({ stepFiles: [] })).effects, [
      { kind: "edit", file: "count-bolt.ts" },
    ]);
  });

  it("shows the last DRPC calls, also those of earlier steps", () => {
    const commands = [createRun("drpc call reach b", 2, [], null), createRun("drpc call reach a", 1, ["8340"])];
    assert.match(renderScreen({ ...withStep({}), commands }, opened, projector), /reach b.*waiting.*reach a.*→ 8340/s);
    assert.match(renderScreen({ ...withStep({}), commands }, opened), /reach b → waiting/);
  });

  it("draws all of eight components beside DRPC calls and a long output, but none while nimbus is down", () => {
    const ids = [..."abcdefgh"];
    const toInputs = (index: number) =>
      ids
        .slice(0, index)
        .slice(-1)
        .map((id) => ({ ":component": id, ":stream": "default", ":grouping": "shuffle" }));
    const graph = Object.fromEntries(ids.map((id, index) => [id, { ":type": "bolt", ":inputs": toInputs(index) }]));
    const commands = [1, 2, 3].map((call) => createRun("drpc call reach a", 1000 + call, Array(9).fill("8340")));
    const model = { ...withStep({ topologies: ["word-count"] }), graph, commands } as unknown as ClusterModel;
    for (const rows of [24, 34])
      assert.match(
        renderScreen(model, opened, { columns: 120, rows }),
        new RegExp(`→ 8340.*○ ${ids.join(" .*○ ")} `, "s"),
      );
    const what = { en: "nimbus1 is stopped", zh: "" };
    const problem = { code: "", severity: "error", subject: { role: "nimbus" }, what, next: null } as const;
    const health = { ...model.health, daemons: [], problems: [problem] };
    const screen = renderScreen({ ...model, health, failure: { en: "answers 500", zh: "" } }, opened, projector);
    assert.match(screen, /✗ nimbus1 is stopped/);
    assert.doesNotMatch(screen, /ACTIVE|answers 500/);
  });

  it("adds up the counts that Java prints, unless one is truncated or old, or a prediction is pending", () => {
    const render = (second: string, choices: readonly string[] = [], lacksWorkers = false) => {
      const printed = ["task 1: {the=2, cow=1}", second].map((line) => ({ task: "count", lines: [line] }));
      const results = { id: recordedModel.topology?.id ?? "", tables: [], notes: [], lacksWorkers, printed };
      return renderScreen({ ...withStep({ topologies: ["word-count"], choices }), results }, opened);
    };
    assert.match(render("task 2: {the=3}"), /counts: the 5 · cow 1/);
    assert.doesNotMatch(render("task 2: {the=3}", [], true), /counts:/);
    assert.doesNotMatch(render("task 2: {the=3, …") + render("task 2: {the=3}", ["1"]), /counts:/);
  });

  it("asks which command to stop when Ctrl-C is pressed while several are running", () => {
    const model = { ...recordedModel, commands: [createRun("open", 2, [], null), createRun("logs -f", 1, [], null)] };
    assert.deepEqual(pressKeys(["C-c", "C-c"], opened, model).effects, [{ kind: "interrupt", id: 2 }]);
    assert.deepEqual(pressKeys(["C-c", "down", "enter"], opened, model).effects, [{ kind: "interrupt", id: 1 }]);
  });

  it("kills only the lab's own topology without confirmation", () => {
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

it("highlights a program, also in a wrapped line, but not a command", () => {
  const listColours = (code: string) =>
    buildBlockRows([{ kind: "markdown", text: `    ${code}` }])
      .flatMap(({ line = [] }) => wrapLine(line, 20).flat())
      .filter((each) => each.style !== "plain" && each.text.trim() !== "")
      .map((each) => `${each.style} ${each.text.trim()}`);
  assert.deepEqual(listColours('emit(new Values("a")); //b'), ["warn new", "accent Values", 'good "a"', "dim //b"]);
  assert.deepEqual(listColours("storm-lab new A"), ["good storm-lab new A"]);
});
