/**
 * Tests the dashboard's panes: frames that fill the screen, the drawn graph, the curves, and errors with their causes.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createTranslator, displayWidth } from "../../../src/platform/i18n/index.ts";
import { SeededRandom } from "../../../src/runtime/index.ts";
import { paintLine } from "../../../src/tui/cells.ts";
import { getFocus } from "../../../src/tui/dashboard/current-view.ts";
import { renderFrame } from "../../../src/tui/dashboard/frame.ts";
import { dashboardMessages } from "../../../src/tui/dashboard/messages.ts";
import type { ClusterModel } from "../../../src/tui/dashboard/model.ts";
import { layoutGraph } from "../../../src/tui/dashboard/panes/graph-layout.ts";
import { viewKeys } from "../../../src/tui/dashboard/state.ts";
import { first, pressKeys, projector, renderLines, renderScreen, smallest } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const t = createTranslator(dashboardMessages, "en");
const graphView = pressKeys(["3"]).state;

/** `inputs` has the sources of each component. */
function withGraph(inputs: Readonly<Record<string, readonly string[]>>): ClusterModel {
  const graph = Object.entries(inputs).map(([id, sources]) => [
    id,
    {
      ":type": sources.length === 0 ? "spout" : "bolt",
      ":inputs": sources.map((from) => ({ ":component": from, ":stream": "default", ":grouping": "shuffle" })),
    },
  ]);
  return { ...recordedModel, graph: Object.fromEntries(graph) };
}

/** Returns the words on the screen, without frames and line breaks. */
const toWords = (screen: string) => screen.replace(/[│\s]+/g, " ");

describe("the panes", () => {
  it("fill every size of screen with closed frames", () => {
    for (const size of [{ columns: 83, rows: 25 }, { columns: 111, rows: 29 }, projector, { columns: 201, rows: 61 }])
      for (const key of [...Object.keys(viewKeys), "o"]) {
        const lines = renderLines(recordedModel, pressKeys([key]).state, size).slice(2, -2);
        assert.equal(lines.length, size.rows - 4);
        for (const line of lines) assert.match(line, /^[┌│└╔║╚].*[┐│┘╗║╝]$/, `${size.columns} ${key}`);
        assert.match(lines.at(-1) ?? "", /^[└╚].*[┘╝]$/);
      }
  });

  it("keep within a screen that is too small", () => {
    for (const size of [
      { columns: 20, rows: 5 },
      { columns: 41, rows: 13 },
    ])
      for (const key of [...Object.keys(viewKeys), "o", "?"]) {
        const lines = renderLines(recordedModel, pressKeys([key]).state, size, "zh");
        assert.deepEqual(lines.map(displayWidth), new Array(size.rows).fill(size.columns), key);
      }
  });

  it("have only ASCII with --ascii, and no heading in grey", () => {
    for (const key of ["1", "2", "3", "4", "o", "?"]) {
      const { lines } = renderFrame(recordedModel, pressKeys([key]).state, projector, t);
      assert.doesNotMatch(lines.map((line) => paintLine(line, "dark", true)).join(""), /[^\p{ASCII}汉]/u);
      assert.deepEqual(
        lines.flat().filter(({ style, text }) => style === "dim" && /\w/.test(text)),
        [],
      );
    }
  });

  it("load the topology of the chosen row", () => {
    const topologies = recordedModel.topologies?.flatMap((each) => [each, { ...each, id: "other-2" }]) ?? [];
    const model = { ...recordedModel, topologies };
    const { state } = pressKeys(["2", "down"], first, model);
    assert.equal(getFocus(model, state, t).topology, "other-2");
    assert.doesNotMatch(renderScreen(model, state), /shuffle/, "the graph of the former row is not shown");
  });
});

describe("the graph", () => {
  it("moves its dots only while tuples flow and the screen is not frozen", () => {
    const findArrow = (model: ClusterModel, state = graphView) => /[─●]+▶/.exec(renderScreen(model, state))?.[0];
    const later = { ...recordedModel, nowMs: recordedModel.nowMs + 250 };
    assert.notEqual(findArrow(later), findArrow(recordedModel));
    assert.equal(findArrow(later, pressKeys([" "], graphView).state), findArrow(recordedModel));
    assert.match(findArrow({ ...recordedModel, rates: new Map() }) ?? "", /^─+▶$/);
  });

  it("forks, joins, and names the edge that closes a cycle", () => {
    const screen = renderScreen(withGraph({ d: ["b", "c"], a: [], b: ["a"], c: ["a", "d"] }), graphView, projector);
    assert.equal(screen.match(/─▶[│║]/g)?.length, 4, screen);
    assert.match(screen, /cycle: d ── shuffle ── –\/s ──▶ c/);
  });

  it("follows the chosen component if it is larger than its pane", () => {
    const chain = withGraph(
      Object.fromEntries(Array.from({ length: 12 }, (_, n) => [`c${n}`, n === 0 ? [] : [`c${n - 1}`]])),
    );
    assert.match(renderScreen(chain, graphView), /║ ○ c0 +║[\s\S]*part of the graph/);
    assert.match(renderScreen(chain, pressKeys(["G"], graphView, chain).state), /▶║ ○ c11 +║/);
  });

  it("has no overlapping boxes, and no row shared by the edges of two sources", () => {
    for (let seed = 0; seed < 200; seed++) {
      const random = new SeededRandom(seed, "graph");
      const nodes = Array.from({ length: 2 + random.below(9) }, (_, index) => ({
        id: `${index}`,
        width: 9 + random.below(9),
      }));
      const edges = nodes.flatMap((to) =>
        nodes.filter(() => random.below(4) === 0).map((from) => ({ from: from.id, to: to.id, width: 8 })),
      );
      const { boxes, wires, backEdges } = layoutGraph(nodes, edges, { width: 100, boxRows: 5 });
      const owners = new Map<string, string>();
      const claim = (owner: string, y: number, from: number, to: number) => {
        for (let x = from; x <= to; x++) {
          assert.equal(owners.get(`${x} ${y}`) ?? owner, owner, `seed ${seed}`);
          owners.set(`${x} ${y}`, owner);
        }
      };
      for (const { id, x, y, width, height } of boxes)
        for (let row = y; row < y + height; row++) claim(`box ${id}`, row, x, x + width - 1);
      for (const { edge, start, laneX, end } of wires) {
        claim(`wire ${edge.from}`, start.y, start.x, laneX);
        claim(`wire ${edge.from}`, end.y, laneX, end.x);
      }
      const arrows = wires.filter(({ labelX }) => labelX !== null);
      for (const { edge, end } of arrows) assert.equal(owners.get(`${end.x + 1} ${end.y}`), `box ${edge.to}`);
      assert.equal(arrows.length + backEdges.length, edges.length);
    }
  });
});

describe("a curve", () => {
  it("is tall, has a scale, and shows the gap after a worker has ended", () => {
    const screen = renderScreen(recordedModel, first, projector);
    assert.match(screen, /spout · tuples\/s[\s\S]* 400┤.*w [\s\S]* 200┤[\s\S]*3 min ago[\s\S]*w: worker offline/);
    assert.ok((screen.match(/[│┤]█{20,}[ │]{3,}█{10,}/g)?.length ?? 0) >= 6, screen);
  });
});

describe("the error display", () => {
  const cause = "ENOENT: no such file or directory, open '/srv/classroom/words.txt'";
  const error = `SL-COMPONENT-FAILED component "split" (task 4) of the topology word-count threw Error: ${cause}`;

  it("shows a component's error with its cause at 80 columns, in every view that has it", () => {
    const { health, component, nowMs } = recordedModel;
    const place = { host: "127.0.0.2", port: 6700 };
    const older = [90, 80, 70].map((secs) => ({ error: `old ${secs}`, errorLapsedSecs: secs }));
    const model = {
      ...recordedModel,
      health: {
        ...health,
        problems: [
          {
            code: "",
            severity: "error",
            subject: { topology: "word-count" },
            what: { en: error, zh: error },
            next: null,
          },
        ],
      },
      events: [
        { seq: 2, atMs: nowMs, event: "leader-elected", ...place },
        { seq: 1, atMs: nowMs, event: "error", id: "word-count-1-1", component: "split", error },
      ],
      component: {
        ...component,
        componentErrors: [...older, { error, errorLapsedSecs: 1 }].map((each) => ({
          ...component?.componentErrors[0],
          ...each,
        })),
      },
    } as ClusterModel;
    for (const key of ["1", "3", "4", "9"])
      assert.ok(toWords(renderScreen(model, pressKeys([key]).state)).includes(cause), key);
  });

  it("shows a command's error with its reason and its hint for a minute", () => {
    const output = ["submitting", `✗ ${error}`, "  why  the file is not on node2", "  fix  storm-lab logs"];
    const { nowMs } = recordedModel;
    const model = {
      ...recordedModel,
      commands: [
        {
          id: 1,
          atMs: 0,
          endedMs: nowMs,
          text: "storm-lab submit",
          exitCode: 1,
          output: output.map((text) => ({ text, atMs: 0 })),
        },
      ],
    };
    assert.ok(
      toWords(renderScreen(model, first, smallest)).includes(
        `${cause} why the file is not on node2 fix storm-lab logs`,
      ),
    );
    assert.doesNotMatch(renderScreen({ ...model, nowMs: nowMs + 60_000 }, first), /why/);
  });
});
