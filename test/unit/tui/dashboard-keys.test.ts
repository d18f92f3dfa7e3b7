/** Tests what keys and clicks do on the dashboard. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { speaker } from "../../../src/language/index.ts";
import { viewData, viewText } from "../../../src/tui/dashboard/export-view.ts";
import type { ClusterModel } from "../../../src/tui/dashboard/model.ts";
import { dashboardWords } from "../../../src/tui/dashboard/words.ts";
import { clicked, first, pressed, screen, typed } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const say = speaker(dashboardWords, "en");

describe("the dashboard's keys", () => {
  it("navigate from a topology to its graph, to a component, and back", () => {
    const { state } = pressed(["2", "enter"]);
    assert.deepEqual([state.view, state.topology], ["graph", "word-count-1-1795642576"]);
    const into = pressed(["down", "down", "enter"], state).state;
    assert.deepEqual([into.view, into.component], ["component", "split"]);
    assert.equal(pressed(["escape"], into).state.view, "graph");
    assert.equal(pressed(["escape", "escape", "escape"], into).state.view, "overview");
  });

  it("navigate through ZooKeeper's tree and into logs", () => {
    assert.equal(pressed(["5", "enter"]).state.znode, "/storm");
    assert.equal(pressed(["5", "enter", "escape"]).state.znode, "/");
    const { state } = pressed(["6", "enter"]);
    assert.deepEqual(state.log?.name, "nimbus.log");
    const text = screen(recordedModel, state);
    assert.match(text, /▸ 2026-11-25 WARN three/, "the end is followed");
  });

  it("run kill, deactivate and rebalance with the CLI's args, once the topology's name is typed", () => {
    assert.deepEqual(pressed(["2", "K", ...typed("word"), "enter"]).effects, []);
    const killed = pressed(["2", "K", ...typed("word-count"), "enter"]).effects;
    assert.deepEqual(killed, [{ kind: "run", words: ["kill", "word-count"] }]);
    const paused = pressed(["3", "p", ...typed("word-count"), "enter"]).effects;
    assert.deepEqual(paused, [{ kind: "run", words: ["deactivate", "word-count"] }]);
    const spread = pressed(["2", "r", ..."3", "enter", ...typed("word-count"), "enter"]).effects;
    const words = ["rebalance", "word-count", "--wait-time-secs", "0", "--num-workers", "3"];
    assert.deepEqual(spread, [{ kind: "run", words }]);
  });

  it("run no modifying command in read-only mode", () => {
    for (const keys of [
      ["2", "K"],
      ["R", "2", "p"],
      ["f", "enter", "enter"],
      [":", ...typed("fault heal"), "enter"],
    ]) {
      const from = keys[0] === "R" ? first : { ...first, isReadOnly: true };
      const { state, effects } = pressed(keys, from);
      assert.deepEqual([effects, state.prompt], [[], null]);
      assert.match(state.message, /read-only/);
    }
    const { effects } = pressed([":", ...typed("list"), "enter"], { ...first, isReadOnly: true });
    assert.deepEqual(effects, [{ kind: "run", words: ["list"] }]);
  });

  it("complete commands, views and names", () => {
    const text = (keys: string[]) => pressed([":", ...keys]).state.prompt?.text;
    assert.equal(text([...typed("kil"), "tab"]), "kill");
    assert.equal(text([...typed("killw"), "tab"]), "killworkers ");
    assert.equal(text([...typed("kill wo"), "tab"]), "kill word-count ");
    assert.equal(pressed([":", ...typed("zoo"), "tab", "enter"]).state.view, "zookeeper");
  });

  it("filter, sort, copy, and offer faults of the chosen node", () => {
    const filtered = pressed(["6", "enter", "/", ...typed("error"), "enter"]).state;
    assert.match(screen(recordedModel, filtered), /ERROR two/);
    assert.doesNotMatch(screen(recordedModel, filtered), /INFO one/);
    assert.equal(pressed(["escape"], filtered).state.filter, "");
    assert.match(screen(recordedModel, pressed(["9", "/", ...typed("zzz")]).state), /No line has “zzz”/);
    const sorted = pressed(["5", "s"]).state;
    assert.match(screen(recordedModel, sorted), /znode \/↓/);
    assert.match(JSON.stringify(pressed(["2", "y"]).effects), /word-count {2}● ACTIVE/);
    const { state } = pressed(["down", "f", "down", "down", "down", "enter"]);
    assert.deepEqual(state.prompt, { kind: "command", text: "fault pause node2" });
    assert.deepEqual(pressed(["q"]).effects, [{ kind: "quit" }]);
    assert.deepEqual(pressed([":", "C-c"]).effects, [{ kind: "quit" }]);
    assert.equal(pressed(["t", "t"]).state.theme, "plain");
  });

  it("jump between matches, and keep the selected one in view when the filter is cleared", () => {
    const { state } = pressed(["6", "enter", "/", ..."t", "enter"]);
    assert.match(screen(recordedModel, state), /▸ .* WARN three/);
    assert.match(
      screen(recordedModel, pressed(["n"], state).state),
      /▸ .* ERROR two/,
      "after the last comes the first",
    );
    assert.match(screen(recordedModel, pressed(["N"], state).state), /▸ .* ERROR two/);
    assert.match(screen(recordedModel, pressed(["N", "escape"], state).state), /INFO one\n▸ .* ERROR two/);
  });

  it("zoom in on the table or on the pane below it", () => {
    const rows = pressed(["+"]).state;
    assert.doesNotMatch(screen(recordedModel, rows), /slots used|21:36/);
    const below = pressed(["+"], rows).state;
    assert.match(screen(recordedModel, below), /▸ topologies[\s\S]*word-count[\s\S]*21:36:16/);
    assert.deepEqual([pressed(["_"]).state.zoom, pressed(["+"], below).state.zoom], ["below", "all"]);
    assert.equal(pressed(["escape"], below).state.zoom, "all");
  });

  it("export the view as text or JSON, and start or stop a recording from the same menu", () => {
    assert.deepEqual(pressed(["x", "enter"]).effects, [{ kind: "export", format: "text" }]);
    assert.deepEqual(pressed(["x", "down", "enter"]).effects, [{ kind: "export", format: "json" }]);
    assert.deepEqual(pressed(["x", "down", "down", "enter"]).effects, [{ kind: "record" }]);
    assert.match(screen(recordedModel, pressed(["x"], { ...first, isRecording: true }).state), /end the recording/);
  });
});

describe("the mouse", () => {
  it("opens views, selects a row, and opens it on a second click", () => {
    assert.equal(clicked("topologies").state.view, "topologies");
    const { state } = clicked("node3");
    assert.equal(state.rows.overview, 2);
    const listed = pressed(["3"]).state;
    const chosen = clicked("✗ split", listed).state;
    assert.deepEqual([chosen.view, clicked("✗ split", chosen).state.component], ["graph", "split"]);
  });

  it("triggers a key by a click on its label", () => {
    assert.deepEqual(clicked("quit").effects, [{ kind: "quit" }]);
    assert.equal(clicked("rebalance", pressed(["2"]).state).state.prompt?.kind, "command");
    assert.equal(clicked("next theme", pressed(["?"]).state).state.theme, "light");
    assert.deepEqual(clicked("this view as JSON", pressed(["x"]).state).effects, [{ kind: "export", format: "json" }]);
    assert.deepEqual(clicked("fault heal", pressed(["f"]).state).state.prompt, { kind: "command", text: "fault heal" });
  });

  it("is ignored while a command is typed, and is switched off and on with M", () => {
    const typing = pressed([":", ...typed("list")]).state;
    assert.deepEqual(clicked("topologies", typing).state, typing);
    const { state } = pressed(["M"]);
    assert.deepEqual([state.isMouse, pressed(["M"], state).state.isMouse], [false, true]);
  });

  it("scrolls with its wheel", () => {
    const model = { ...recordedModel, logLines: Array.from({ length: 90 }, (_, index) => `line ${index}`) };
    const log = pressed(["6", "enter"], first, model).state;
    assert.equal(pressed(["wheelup"], log, model).state.rows.logs, 86);
    assert.equal(pressed(["wheelup", "wheeldown"], log, model).state.rows.logs, undefined, "the end is followed");
  });
});

describe("an exported view", () => {
  const many: ClusterModel = { ...recordedModel, logLines: Array.from({ length: 90 }, (_, index) => `line ${index}`) };

  it("as text has a header and every row, also those off screen", () => {
    const { state } = pressed(["6", "enter"], first, many);
    const text = viewText(many, state, say);
    assert.match(text, /^storm-lab › classroom › logs › node1 {3}2026-11-25T21:36:18\.000Z\n/);
    assert.equal(text.match(/^ {2}line \d+$/gm)?.length, 90);
  });

  it("as JSON has rows keyed by column name", () => {
    const data = JSON.parse(viewData(recordedModel, pressed(["2"]).state, say)) as Record<string, unknown>;
    assert.deepEqual([data.view, data.cluster, data.at], ["topologies", "classroom", "2026-11-25T21:36:18.000Z"]);
    const [row] = data.rows as Record<string, string>[];
    assert.deepEqual([row?.name, row?.status, row?.workers], ["word-count", "● ACTIVE", "2/2"]);
  });
});
