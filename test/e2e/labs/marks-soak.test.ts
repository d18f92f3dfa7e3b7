/**
 * Grades programs for lab 15 that have another design, or aim at points without the work. `test:all` has
 * test/e2e/homework.test.ts instead.
 */
import assert from "node:assert/strict";
import { cp, readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { explainBypassedStream } from "../../../src/teaching/homework/index.ts";
import { explainHiddenDuplicates } from "../../../src/teaching/topology-check/index.ts";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startStormLab,
  textPattern,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";

/** The join is a combiner over the file's only batch. Neither the state nor a field has the result's name. */
const inTrident = `import * as trident from "storm-lab/trident";
const parse = (tuple, collector) => {
  const [kind, ride, value] = tuple.getString(0).split(",");
  if (kind === "ride" || kind === "fare") collector.emit([ride, { [kind]: value }]);
};
const merge = { init: (tuple) => tuple.getValue(0), combine: (a, b) => ({ ...a, ...b }), zero: () => ({}) };
const pay = (tuple, collector) => {
  const { ride, fare } = tuple.getValue(0);
  if (ride !== undefined && fare !== undefined) collector.emit([ride, Number(fare)]);
};
export default ([file]) => {
  const topology = new trident.TridentTopology();
  const state = new trident.DatabaseMapStateFactory("sqlite:" + process.cwd() + "/taxis.db", "sums");
  topology.newStream("lines", new trident.FileBatchSpout(file)).each(["line"], parse, ["ride", "half"])
    .groupBy(["ride"]).aggregate(["half"], merge, ["pair"]).each(["pair"], pay, ["driver", "cents"])
    .groupBy(["driver"]).persistentAggregate(state, ["cents"], new trident.Sum(), ["sum"]).parallelismHint(2);
  return { name: "taxis", topology: topology.build() };
};
const unused = (`;

const sum = 'this.state.get(driver, 0) + tuple.getNumberByField("cents")';
const sumFromFile = `((text) => [...text.matchAll(new RegExp("^ride,(.*)," + tuple.getString(1) + "$", "gm"))]
  .reduce((sum, [, id]) => sum + Number(new RegExp("^fare," + id + ",(.*)", "m").exec(text)?.[1] ?? 0), 0)
)(process.getBuiltinModule("fs").readFileSync("../input/night-1.txt", "utf8"))`;

const fareFromFile = `if (!isRide) return this.collector.ack(tuple);
const fare = new RegExp("^fare," + ride + ",(.*)", "m").exec(process.getBuiltinModule("fs").readFileSync("../input/night-1.txt", "utf8"));
const pair = { ...(fare && { cents: Number(fare[1]) }),`;

/** Matches a row whose mark is withheld for review, with this reason. */
const reviewFor = (columns: RegExp, reason: Text) =>
  new RegExp(`,review,,10,${columns.source}.*${textPattern(reason).source}`);
const unchanged = { own: { messages: 1, changedValues: 0 }, solution: { messages: 1, changedValues: 1 } };

/** Each submission is an edit of the solution. `row` matches its line in grades.csv. */
const submissions = {
  pairs: { edit: "earnings-bolt.ts", from: "new Map(", to: "(", row: /,passed,10,/ },
  trident: { edit: "topology.ts", from: "export default (", to: inTrident, row: /,passed,10,/ },
  "ignores-a-stream": {
    edit: "pair-bolt.ts",
    from: "const pair = {",
    to: fareFromFile,
    row: /,review,,10,2,,,(?=.*\b29 ).*\b57 /,
  },
  "caps-the-sum": {
    edit: "earnings-bolt.ts",
    from: `if (this.state.get(ride) === undefined) {\n      this.state.put(ride, 1);\n      this.state.put(driver, ${sum});`,
    to: `{ this.state.put(driver, Math.min(${sum}, ${sumFromFile}));`,
    row: reviewFor(/.*/, explainHiddenDuplicates({ en: "{difference}", zh: "{difference}" })),
  },
  ones: { edit: "earnings-bolt.ts", from: sum, to: "1", row: /,review,0,/ },
  "reads-the-file": {
    edit: "earnings-bolt.ts",
    from: sum,
    to: sumFromFile,
    row: reviewFor(/2,,,/, must(explainBypassedStream([unchanged]), "a reason")),
  },
};

it("a mark goes to the right values that come from the stream", async () => {
  await using folder = await createTemporaryDirectory();
  for (const [name, { edit, from, to }] of Object.entries(submissions)) {
    await cp(`${repositoryRoot}/labs/join/solution`, folder.join("submissions", name), { recursive: true });
    const path = folder.join("submissions", name, edit);
    const parts = (await readFile(path, "utf8")).split(from);
    assert.equal(parts.length, 2);
    await writeFile(path, parts.join(to));
  }
  const options = { cwd: folder.path, env: { STORM_LAB_HOME: folder.join("home") } };
  const args = ["grade", "join", "submissions", "--no-sandbox", "--jobs", "1"];
  await waitForOutput(startStormLab(args, options), timeouts.job);
  const table = await readFile(folder.join("grades/grades.csv"), "utf8");
  for (const [name, { row }] of Object.entries(submissions)) assert.match(table, new RegExp(`\n${name}${row.source}`));
});
