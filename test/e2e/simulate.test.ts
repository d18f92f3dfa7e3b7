/** Tests `storm-lab simulate`: its timeline as text and as JSON, and its errors. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { replay } from "../../src/teaching/simulation/index.ts";
import { assertEvery, createTemporaryDirectory, startStormLab, timeouts } from "../kit/index.ts";
import { assertThreeLines } from "./local-runs.ts";

async function runSimulate(args: readonly string[], exitCode = 0): Promise<string> {
  await using child = startStormLab(["simulate", ...args]);
  await child.assertExit(exitCode, timeouts.cluster);
  assert.equal(child.stderr, "");
  return child.stdout;
}

describe("storm-lab simulate", () => {
  it("prints a cluster's events in Storm's terms, identically for the same seed", async () => {
    const args = ["--nodes", "3", "--seed", "3", "--duration", "12"];
    const text = await runSimulate(args);
    assert.match(text, /^ +0\.0 \S {2}\S+ +3 \D+2 \D+3 \D+3\n/);
    for (const line of [
      /^ +\d+\.\d \S {2}nimbus[12] +.*leader/m,
      /^ +\d+\.\d \S {2}\S+ +storm-lab submit\W+word-count-1\W+3 \D+$/m,
      /^ +\d+\.\d \S {2}nimbus +.*word-count-1-1-\d+ .*node1:6700 node2:6700 node3:6700/m,
      /^ +\d+\.\d \S {2}node1 +(?=.*worker).* 6700\W.*word-count-1-1-\d+$/m,
      /^ +\d+\.\d \S {2}\S+ +! .* \d+\.\d \S$/m,
      /^\D*7 .*\d+\.\d \S.* 3\W$/m,
    ])
      assert.match(text, line);
    const { events } = JSON.parse(await runSimulate([...args, "--output", "json"])) as { events: { event: string }[] };
    const kinds = new Set(events.map(({ event }) => event));
    assertEvery(["nimbus-leader", "fault", "faults-stopped", "topology-removed"], (kind) => kinds.has(kind));
    assert.doesNotMatch(text, /undefined|NaN|\[object/);
    assert.equal(text.match(/^✓ /gm)?.length, 7);
    assert.equal(await runSimulate(args), text);
    assert.notEqual(await runSimulate(["--seed", "4", "--duration", "12"]), text);
  });

  it("prints one object with --output json, and one event per line with ndjson", async () => {
    const args = ["--duration", "5", "--topologies", "1"];
    const { events, ...report } = JSON.parse(await runSimulate([...args, "--output", "json"])) as {
      readonly events: readonly { readonly event: string }[];
      readonly passed: boolean;
    };
    assert.equal(report.passed, true);
    const lines = (await runSimulate([...args, "--output", "ndjson"])).trimEnd().split("\n");
    assert.deepEqual(
      lines.map((line) => JSON.parse(line) as unknown),
      [...events, { event: "verdict", ...report }],
    );
  });

  it("injects only the faults that --faults lists, and none with --no-faults", async () => {
    const listFaults = async (args: readonly string[]) =>
      (await runSimulate(["--duration", "20", "--output", "ndjson", ...args]))
        .split("\n")
        .filter((line) => line.includes('"event":"fault"'))
        .map((line) => (JSON.parse(line) as { readonly fault: string }).fault);
    assert.deepEqual(await listFaults(["--no-faults"]), []);
    assert.deepEqual([...new Set(await listFaults(["--faults", "pause,crash"]))].sort(), ["crash", "pause"]);
  });

  it("saves a run with the command that reproduces it, and prints in Chinese", async () => {
    await using directory = await createTemporaryDirectory();
    const args = ["--duration", "3", "--topologies", "1", "--seed", "6", "--faults", "crash,pause", "--lang", "zh"];
    const file = directory.join("run.txt");
    const text = await runSimulate([...args, "--save", file]);
    assert.match(text, /^ +0\.0 \p{Script=Han} {2}\p{Script=Han}+ +3 \D+2 \D+3 \D+6\n/u);
    assert.match(text, /^7 \p{Script=Han}/mu);
    const saved = await readFile(file, "utf8");
    await writeFile(directory.join("notes.txt"), "mine\n");
    await using refused = startStormLab(["simulate", "--duration", "1", "--save", directory.join("notes.txt")]);
    await refused.assertExit(5, timeouts.cluster);
    assert.match(refused.stderr, /SL-FILE-EXISTS/);
    const [command = "", ...lines] = saved.split("\n");
    assert.equal(command, "storm-lab simulate --seed 6 --duration 3 --nodes 3 --topologies 1 --faults crash,pause");
    assert.equal(lines.join("\n").trimEnd(), text.split("\n\n")[0]);
    const again = await replay(saved);
    assert.equal(again?.isSame, true);
    assert.equal((await replay(saved.replace("seed 6", "seed 7")))?.isSame, false);
    assert.equal(await replay(text), null);
  });

  it("rejects invalid option values with a three-line error", async () => {
    for (const [args, expected] of [
      [["--nodes", "1001"], /--nodes \D+1 \D+1000\b/],
      [["--nodes", "few"], /--nodes \D+1 \D+1000\b/],
      [["--nodes", "1", "--topologies", "4"], /--topologies \D+0 \D+3\b/],
      [["--faults", "crash,flood"], /--faults .*crash,pause,partition,session-expiry,clock-skew/],
      [["--duration", "0"], /--duration \D+1 \D+3600\b/],
    ] as const) {
      await using child = startStormLab(["simulate", ...args]);
      await child.assertExit(2, timeouts.cluster);
      assertThreeLines(child.stderr, "SL-COMMAND-VALUE");
      assert.match(child.stderr, expected);
      assert.equal(child.stdout, "");
    }
  });
});
