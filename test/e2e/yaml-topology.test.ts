/**
 * Runs YAML topologies with `storm-lab local` and `submit`. They use Flux's options, the user's classes and an external
 * program, all of which must reach the workers.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  inOrder,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { writeFiles } from "../unit/storm/user-code/user-code.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { assertThreeLines, plain } from "./local-runs.ts";

const files = {
  "topology.yaml": `name: \${topology}
config:
  topology.workers: 2
spouts:
  - id: words
    className: ./parts/components.ts#Words
    constructorArgs:
      - \${words}
      - \${ENV-TIMES}
bolts:
  - id: split
    className: org.apache.storm.flux.wrappers.bolts.FluxShellBolt
    constructorArgs:
      - ["\${node}", split.mjs]
      - [word]
  - id: count
    className: org.apache.storm.testing.TestWordCounter
    parallelism: 2
  - id: last
    className: ./parts/components.ts#Last
    configMethods:
      - name: publishAs
        args: [counts]
  - id: log
    className: org.apache.storm.flux.wrappers.bolts.LogInfoBolt
streams:
  - from: words
    to: split
    grouping: { type: SHUFFLE }
  - from: split
    to: count
    grouping: { type: FIELDS, args: [word] }
  - from: count
    to: last
    grouping: { type: GLOBAL }
  - from: count
    to: log
    grouping: { type: SHUFFLE }
`,
  "dev.properties": `topology = counted\nwords = [a b, a]\nnode = ${process.execPath}\n`,
  "resources/split.mjs": `
import { createInterface } from "node:readline";
import { writeFileSync } from "node:fs";
const say = (message) => process.stdout.write(JSON.stringify(message) + "\\nend\\n");
let text = "";
for await (const line of createInterface({ input: process.stdin })) {
  if (line !== "end") { text += line; continue; }
  const { pidDir, id, stream, tuple } = JSON.parse(text);
  text = "";
  if (pidDir !== undefined) {
    writeFileSync(pidDir + "/" + process.pid, "");
    say({ pid: process.pid });
  } else if (stream === "__heartbeat") say({ command: "sync" });
  else {
    for (const word of tuple[0].split(" ")) say({ command: "emit", tuple: [word], anchors: [id], need_task_ids: false });
    say({ command: "ack", id });
  }
}
`,
  "parts/components.ts": `
import { BaseBasicBolt, BaseRichSpout } from "storm-lab";
import { repeated } from "./repeated.ts";
export class Words extends BaseRichSpout {
  constructor(words, times) { super(); this.left = repeated(words, times); }
  override open(_conf, _context, collector) { this.collector = collector; }
  override nextTuple() {
    const word = this.left.pop();
    if (word === undefined) this.collector.exhausted();
    else this.collector.emit([word], this.left.length);
  }
  override declareOutputFields(declarer) { return declarer.declare(["word"]); }
}
export class Last extends BaseBasicBolt {
  counts = {};
  publishAs(name) { this.name = name; }
  override prepare(_conf, context) { context.publish(this.name, () => this.counts); }
  override execute(tuple) { this.counts[tuple.getString(0)] = Math.max(this.counts[tuple.getString(0)] ?? 0, tuple.getNumber(1)); }
}
`,
  "parts/repeated.ts":
    "export const repeated = (words: string[], times: number): string[] => Array(times).fill(words).flat();",
};
const flux = ["topology.yaml", "--filter", "dev.properties", "--env-filter"];

async function run(folder: TemporaryDirectory, args: readonly string[], exitCode = 0): Promise<string> {
  await using child = startStormLab(args, { cwd: folder.path, env: { ...plain, TIMES: "10" } });
  await child.assertExit(exitCode, timeouts.command);
  return exitCode === 0 ? child.stdout : child.stderr;
}

describe("a topology in YAML", () => {
  for (const workers of ["1", "2"])
    it(`runs to completion under storm-lab local, in ${workers} worker(s)`, async () => {
      await using folder = await createTemporaryDirectory();
      await writeFiles(folder, files);
      const output = await run(folder, ["local", ...flux, "--workers", workers, "--output", "json"]);
      const { counts } = JSON.parse(output.trim().split("\n").at(-1) ?? "") as { counts: unknown };
      assert.deepEqual(counts, { a: 20, b: 10 });
    });

  it("runs on a cluster whose workers have neither the filter file nor the environment variables", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    await writeFiles(lab.directory, { ...files, "dev.properties": `${files["dev.properties"]}ENV-TIMES = 10\n` });
    const submitted = await lab.run(["submit", "--filter", "dev.properties", "topology.yaml"]);
    assert.match(submitted, inOrder(textPattern(commandTexts.submittedAs, { name: "counted" }), /count\[\d-\d\]/));
    const line = await eventually(
      async () => /.*\[a, 20\].*/.exec(await lab.run(["logs", "counted", "--grep", "a, 20"]))?.[0],
      timeouts.command,
      "the last count in the log",
    );
    assert.match(line, /source: count:\d+, stream: default, \[a, 20\]/);
  });

  it("is shown by submit --dry-run, without a cluster", async () => {
    await using folder = await createTemporaryDirectory();
    await writeFiles(folder, files);
    const shown = await run(folder, ["submit", ...flux, "--dry-run"]);
    const [first = "", ...rows] = shown.split("\n");
    assert.match(first, textPattern(commandTexts.wouldSubmit, { name: "counted", size: /\d/ }));
    const expected = [
      /^ *words\[1\] +spout *$/,
      new RegExp(`^ *split\\[1\\] +bolt +(?=.*shuffle).*words.* ${process.execPath} split\\.mjs$`),
      /^ *count\[2\] +bolt +(?=.*fields.*word).*split/,
      /^ *last\[1\] +bolt +(?=.*global).*count/,
      /^ *log\[1\] +bolt +(?=.*shuffle).*count/,
      /^$/,
    ];
    assert.equal(rows.length, expected.length, shown);
    for (const [index, pattern] of expected.entries()) assert.match(rows[index] ?? "", pattern);
    const { conf, components } = JSON.parse(
      await run(folder, ["submit", ...flux, "--dry-run", "--output", "json"]),
    ) as {
      readonly conf: unknown;
      readonly components: readonly { readonly id: string }[];
    };
    assert.deepEqual(conf, { "topology.workers": 2 });
    assert.deepEqual(
      components.map(({ id }) => id),
      ["count", "last", "log", "split", "words"],
    );
  });

  it("is rejected when invalid, with a three-line error that names the file and line", async () => {
    await using folder = await createTemporaryDirectory();
    await writeFiles(folder, {
      ...files,
      "wrong.yaml": "name: a\nspouts:\n  - id: s\n    className: org.example.Spout\n",
    });
    assertThreeLines(await run(folder, ["local", "topology.yaml"], 2), "SL-FLUX-VARIABLE topology.yaml:1");
    assertThreeLines(await run(folder, ["submit", "wrong.yaml", "--dry-run"], 2), "SL-FLUX-CLASS wrong.yaml:4");
  });
});
