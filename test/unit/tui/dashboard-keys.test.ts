/** Tests what keys and clicks do on the dashboard. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createTranslator } from "../../../src/platform/i18n/index.ts";
import { exportViewAsJson, exportViewAsText } from "../../../src/tui/dashboard/export-view.ts";
import { dashboardMessages } from "../../../src/tui/dashboard/messages.ts";
import type { ClusterModel } from "../../../src/tui/dashboard/model.ts";
import { clickText, first, pressKeys, renderScreen, toKeys } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const t = createTranslator(dashboardMessages, "en");

describe("the dashboard's keys", () => {
  it("navigate from a topology to its graph, to a component, and back", () => {
    const { state } = pressKeys(["2", "enter"]);
    assert.deepEqual([state.view, state.topology], ["graph", "word-count-1-1795642576"]);
    const into = pressKeys(["down", "enter"], state).state;
    assert.deepEqual([into.view, into.component], ["component", "split"]);
    assert.equal(pressKeys(["escape"], into).state.view, "graph");
    assert.equal(pressKeys(["escape", "escape", "escape"], into).state.view, "overview");
  });

  it("navigate through ZooKeeper's tree and into logs", () => {
    assert.equal(pressKeys(["5", "enter"]).state.znode, "/storm");
    assert.equal(pressKeys(["5", "enter", "escape"]).state.znode, "/");
    const { state } = pressKeys(["6", "enter"]);
    assert.deepEqual(state.log?.name, "nimbus.log");
    const text = renderScreen(recordedModel, state);
    assert.match(text, /▸ 2026-11-25 WARN three/, "the end is followed");
  });

  it("run kill, deactivate and rebalance with the CLI's args, once the topology's name is typed", () => {
    assert.deepEqual(pressKeys(["2", "K", ...toKeys("word"), "enter"]).effects, []);
    const killed = pressKeys(["2", "K", ...toKeys("word-count"), "enter"]).effects;
    assert.deepEqual(killed, [{ kind: "run", args: ["kill", "word-count"] }]);
    const paused = pressKeys(["3", "p", ...toKeys("word-count"), "enter"]).effects;
    assert.deepEqual(paused, [{ kind: "run", args: ["deactivate", "word-count"] }]);
    const spread = pressKeys(["2", "r", ..."3", "enter", ...toKeys("word-count"), "enter"]).effects;
    const args = ["rebalance", "word-count", "--wait-time-secs", "0", "--num-workers", "3"];
    assert.deepEqual(spread, [{ kind: "run", args }]);
  });

  it("run no modifying command in read-only mode", () => {
    for (const keys of [
      ["2", "K"],
      ["R", "2", "p"],
      ["f", "enter", "enter"],
      [":", ...toKeys("fault heal"), "enter"],
    ]) {
      const from = keys[0] === "R" ? first : { ...first, isReadOnly: true };
      const { state, effects } = pressKeys(keys, from);
      assert.deepEqual([effects, state.prompt], [[], null]);
      assert.match(state.message, /read-only/);
    }
    const { effects } = pressKeys([":", ...toKeys("list"), "enter"], { ...first, isReadOnly: true });
    assert.deepEqual(effects, [{ kind: "run", args: ["list"] }]);
  });

  it("complete commands, views and names", () => {
    const getPromptText = (keys: string[]) => pressKeys([":", ...keys]).state.prompt?.text;
    assert.equal(getPromptText([...toKeys("kil"), "tab"]), "kill");
    assert.equal(getPromptText([...toKeys("killw"), "tab"]), "killworkers ");
    assert.equal(getPromptText([...toKeys("kill wo"), "tab"]), "kill word-count ");
    assert.equal(pressKeys([":", ...toKeys("zoo"), "tab", "enter"]).state.view, "zookeeper");
  });

  it("filter, sort, copy, and offer faults of the chosen node", () => {
    const filtered = pressKeys(["6", "enter", "/", ...toKeys("error"), "enter"]).state;
    assert.match(renderScreen(recordedModel, filtered), /ERROR two/);
    assert.doesNotMatch(renderScreen(recordedModel, filtered), /INFO one/);
    assert.equal(pressKeys(["escape"], filtered).state.filter, "");
    assert.match(renderScreen(recordedModel, pressKeys(["9", "/", ...toKeys("zzz")]).state), /No lines match “zzz”/);
    const sorted = pressKeys(["5", "s"]).state;
    assert.match(renderScreen(recordedModel, sorted), /znode \/↓/);
    assert.match(JSON.stringify(pressKeys(["2", "y"]).effects), /word-count {2}● ACTIVE/);
    const { state } = pressKeys(["down", "f", "down", "down", "down", "enter"]);
    assert.deepEqual(state.prompt, { kind: "command", text: "fault pause node2" });
    assert.deepEqual(pressKeys(["q"]).effects, [{ kind: "quit" }]);
    assert.deepEqual(pressKeys([":", "C-c"]), { state: first, effects: [] });
    assert.deepEqual(pressKeys(["C-c"]).effects, [{ kind: "quit" }]);
    assert.equal(pressKeys(["t", "t"]).state.theme, "plain");
  });

  it("jump between matches, and keep the selected one in view when the filter is cleared", () => {
    const { state } = pressKeys(["6", "enter", "/", ..."t", "enter"]);
    assert.match(renderScreen(recordedModel, state), /▸ .* WARN three/);
    assert.match(
      renderScreen(recordedModel, pressKeys(["n"], state).state),
      /▸ .* ERROR two/,
      "after the last comes the first",
    );
    assert.match(renderScreen(recordedModel, pressKeys(["N"], state).state), /▸ .* ERROR two/);
    assert.match(renderScreen(recordedModel, pressKeys(["N", "escape"], state).state), /INFO one\n▸ .* ERROR two/);
  });

  it("zoom in on the table or on the pane below it", () => {
    const rows = pressKeys(["+"]).state;
    assert.doesNotMatch(renderScreen(recordedModel, rows), /slots used|21:36/);
    const below = pressKeys(["+"], rows).state;
    assert.match(renderScreen(recordedModel, below), /▸ name[\s\S]*word-count[\s\S]*21:36:16/);
    assert.deepEqual([pressKeys(["_"]).state.zoom, pressKeys(["+"], below).state.zoom], ["below", "all"]);
    assert.equal(pressKeys(["escape"], below).state.zoom, "all");
  });

  it("export the view as text or JSON, and start or stop a recording from the same menu", () => {
    assert.deepEqual(pressKeys(["x", "enter"]).effects, [{ kind: "export", format: "text" }]);
    assert.deepEqual(pressKeys(["x", "down", "enter"]).effects, [{ kind: "export", format: "json" }]);
    assert.deepEqual(pressKeys(["x", "down", "down", "enter"]).effects, [{ kind: "record" }]);
    assert.match(
      renderScreen(recordedModel, pressKeys(["x"], { ...first, isRecording: true }).state),
      /stop recording/,
    );
  });
});

describe("the mouse", () => {
  it("opens views, selects a row, and opens it on a second click", () => {
    assert.equal(clickText("topologies").state.view, "topologies");
    const { state } = clickText("node3");
    assert.equal(state.rows.overview, 2);
    const listed = pressKeys(["3"]).state;
    const chosen = clickText("● split", listed).state;
    assert.deepEqual([chosen.view, clickText("● split", chosen).state.component], ["graph", "split"]);
  });

  it("triggers a key by a click on its label", () => {
    assert.deepEqual(clickText("quit").effects, [{ kind: "quit" }]);
    assert.equal(clickText("rebalance", pressKeys(["2"]).state).state.prompt?.kind, "command");
    assert.equal(clickText("next theme", pressKeys(["?"]).state).state.theme, "light");
    assert.deepEqual(clickText("this view as JSON", pressKeys(["x"]).state).effects, [
      { kind: "export", format: "json" },
    ]);
    assert.deepEqual(clickText("fault heal", pressKeys(["f"]).state).state.prompt, {
      kind: "command",
      text: "fault heal",
    });
  });

  it("is ignored while a command is typed, and is switched off and on with M", () => {
    const typing = pressKeys([":", ...toKeys("list")]).state;
    assert.deepEqual(clickText("topologies", typing).state, typing);
    const { state } = pressKeys(["M"]);
    assert.deepEqual([state.isMouse, pressKeys(["M"], state).state.isMouse], [false, true]);
  });

  it("scrolls with its wheel", () => {
    const model = { ...recordedModel, logLines: Array.from({ length: 90 }, (_, index) => `line ${index}`) };
    const log = pressKeys(["6", "enter"], first, model).state;
    assert.equal(pressKeys(["wheelup"], log, model).state.rows.logs, 86);
    assert.equal(pressKeys(["wheelup", "wheeldown"], log, model).state.rows.logs, undefined, "the end is followed");
  });
});

describe("an exported view", () => {
  const many: ClusterModel = { ...recordedModel, logLines: Array.from({ length: 90 }, (_, index) => `line ${index}`) };

  it("as text has a header and every row, also those off screen", () => {
    const { state } = pressKeys(["6", "enter"], first, many);
    const text = exportViewAsText(many, state, t);
    assert.match(text, /^storm-lab › classroom › logs › node1 {3}2026-11-25T21:36:18\.000Z\n/);
    assert.equal(text.match(/^ {2}line \d+$/gm)?.length, 90);
  });

  it("as JSON has rows keyed by column name", () => {
    const data = JSON.parse(exportViewAsJson(recordedModel, pressKeys(["2"]).state, t)) as Record<string, unknown>;
    assert.deepEqual([data.view, data.cluster, data.at], ["topologies", "classroom", "2026-11-25T21:36:18.000Z"]);
    const [row] = data.rows as Record<string, string>[];
    assert.deepEqual([row?.name, row?.status, row?.workers], ["word-count", "● ACTIVE", "2/2"]);
  });
});
