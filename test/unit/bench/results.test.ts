/** Tests which side bench/RESULTS.md shows as ahead, and that its cases exist. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { peers } from "../../../bench/peer/peers.ts";
import { computeAdvantage, formatPage, joinGroups } from "../../../bench/results/page.ts";
import { peerGroups } from "../../../bench/results/sections.ts";
import { assertEvery } from "../../kit/index.ts";

it("the advantage compares with the best peer: the highest rate, or the lowest cost", () => {
  const values = [[9, 10, 30], [5], [40], []];
  const titles = ["words, 1000/s", "q7, million/cpu s", "1,000 sentences/s, submit, s", "all, MB"];
  assert.deepEqual(
    titles.map((title) => computeAdvantage({ title, values })),
    [0.25, 0.25, 0.5, 0.5],
  );
  assert.throws(() => computeAdvantage({ title: "words", values: [[1], []] }), /not measured on both sides/);
});

it("a section joins its groups by column, and names the origin of each", () => {
  const section = { title: "", benchmark: "", note: "" };
  const row = { title: "words", values: [[1], [2]] };
  const [joined, ...others] = joinGroups(
    [
      { ...section, groups: ["old", "missing", "new"] },
      { ...section, groups: ["missing"] },
    ],
    [
      { name: "new", origin: "B", columns: ["ours", "tuned"], rows: [row] },
      { name: "old", origin: "A", columns: ["ours", "peer"], rows: [row, row] },
    ],
  );
  assert.deepEqual(others, []);
  assert.deepEqual(joined?.columns, ["ours", "peer", "tuned"]);
  assert.deepEqual(joined.rows.map(({ values }) => values).slice(1), [
    [[1], [2], []],
    [[1], [], [2]],
  ]);
  assert.deepEqual(joined.origins, ["Rows 1–2: A.", "Row 3: B."]);
});

it("a floor is compared by cost, and takes no part in the advantage", () => {
  const rows = ["1000/cpu s", "processor s"].map((title) => ({ title, values: [[4], [2]], floor: [16] }));
  const page = formatPage([{ title: "", benchmark: "", note: "", groups: [], origins: [], columns: ["a", "b"], rows }]);
  assert.ok(page.includes("| 1000/cpu s | 4 | 2 | 2 | 16 | 4 |\n| processor s | 4 | 2 | 0.5 | 16 | 0.25 |"));
});

it("each figure of the page is one that its benchmark measures", () => {
  for (const { peer, cases, floors = {} } of Object.values(peerGroups)) {
    const known = peers[peer]!.suites.flatMap((suite) => [...suite.topologyCases, ...suite.otherCases]);
    for (const [name, figures] of Object.entries(cases)) {
      const { lines } = known.find((each) => each.name === name) ?? assert.fail(name);
      assertEvery(figures, (figure) => lines.some((line) => line.figure === figure));
    }
    for (const floor of Object.values(floors))
      assert.ok(
        known.some(({ name }) => name === floor),
        floor,
      );
  }
});
