/** Checks that no process of a local run is left, however the run ends. */

import assert from "node:assert/strict";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  type RunningProcess,
  startProcess,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import {
  assertThreeLines,
  isAlive,
  listDescendants,
  plain,
  solution,
  startLocal,
  writeTopologyFile,
} from "./local-runs.ts";

/** Emits without end, and keeps the worker busy. */
const bolt = "execute(tuple) { this.out.ack(tuple); this.out.emit([1]); }";

async function writeEndlessTopology(directory: Awaited<ReturnType<typeof createTemporaryDirectory>>): Promise<string> {
  const wire = `class Endless extends Spout { nextTuple() { this.out.emit([1], 1); } }
  builder.setSpout("e", () => new Endless(), 2);
  builder.setBolt("f", () => new Bolt(), 2).shuffleGrouping("e");`;
  return writeTopologyFile(directory, { bolt, wire, conf: '{ "topology.max.spout.pending": 500 }' });
}

/** A minimal subprocess bolt, which also reports signals that it should not receive. */
const ackingChild = `process.on("SIGINT", () => console.error("interrupted"));
const say = (message) => process.stdout.write(JSON.stringify(message) + "\\nend\\n");
let text = "";
process.stdin.on("data", (bytes) => {
  const parts = (text + bytes).split("\\nend\\n");
  text = parts.pop();
  for (const { conf, stream, id } of parts.map((part) => JSON.parse(part)))
    say(conf ? { pid: process.pid } : stream === "__heartbeat" ? { command: "sync" } : { command: "ack", id });
});
`;

const shellTopology = `import { BaseRichSpout, ShellBolt, TopologyBuilder } from "storm-lab";
class Endless extends BaseRichSpout {
  open(_conf, _context, out) { this.out = out; }
  nextTuple() { this.out.emit([1], 1); }
  declareOutputFields(declarer) { declarer.declare(["v"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("s", () => new Endless());
  builder.setBolt("b", () => new ShellBolt("node", "ack.mjs")).shuffleGrouping("s");
  return { name: "shell", conf: { "topology.max.spout.pending": 500 }, topology: builder.createTopology() };
};
`;

/** Waits until the run is counting, and returns the pids of its main process and descendants. */
async function waitForWorkerPids(run: RunningProcess, workers: number): Promise<number[]> {
  await run.waitForLine(/^ +\d+ \S {2}/, timeouts.command);
  const children = listDescendants(run.pid);
  assert.ok(children.length >= workers, `${children.length} child processes`);
  return [run.pid, ...children];
}

async function assertGone(pids: readonly number[]): Promise<void> {
  await eventually(() => (pids.some(isAlive) ? undefined : true), timeouts.command, `the end of processes ${pids}`);
}

describe("a run of two workers", () => {
  it("stops gracefully on Ctrl-C: prints totals, exits with 130, and leaves no process", async () => {
    await using directory = await createTemporaryDirectory();
    await using run = startLocal([await writeEndlessTopology(directory), "--workers", "2"]);
    const pids = await waitForWorkerPids(run, 2);
    run.signal("SIGINT");
    await run.assertExit(130, timeouts.command);
    assert.match(run.stdout, textPattern(commandTexts.stoppedAfter, { seconds: /[\d.]+/ }));
    assert.match(run.stdout, /^e +2 /m);
    await assertGone(pids);
  });

  it("stops cleanly when the whole process group gets SIGINT, as from a terminal", async () => {
    await using directory = await createTemporaryDirectory();
    await using run = startLocal([await writeEndlessTopology(directory), "--workers", "2"]);
    const pids = await waitForWorkerPids(run, 2);
    // Kill the main process last, because it stops its workers.
    for (const pid of pids.filter(isAlive).toReversed()) process.kill(pid, "SIGINT");
    await run.assertExit(130, timeouts.command);
    assert.equal(run.stderr, "");
    await assertGone(pids);
  });

  it("exits with SL-WORKER-DIED when a worker is killed, and stops the other worker", async () => {
    await using directory = await createTemporaryDirectory();
    await using run = startLocal([await writeEndlessTopology(directory), "--workers", "2"]);
    const pids = await waitForWorkerPids(run, 2);
    const worker = pids.at(-1) as number;
    process.kill(worker, "SIGKILL");
    await run.assertExit(11, timeouts.command);
    assertThreeLines(run.stderr, "SL-WORKER-DIED");
    assert.match(run.stderr, /SL-WORKER-DIED (?=.*\b[12]\b.*\b[12]\b).*SIGKILL/);
    await assertGone(pids);
  });

  it("leaves no worker behind when it is killed itself", async () => {
    await using directory = await createTemporaryDirectory();
    await using run = startLocal([await writeEndlessTopology(directory), "--workers", "2"]);
    const pids = await waitForWorkerPids(run, 2);
    await run.kill();
    await assertGone(pids);
  });

  it("leaves no worker behind when it is killed while an execute never returns", async () => {
    await using directory = await createTemporaryDirectory();
    const loops = ["for (;;);", "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);"];
    for (const loop of loops) {
      const bolt = `execute() { process.stdout.write('stuck\\n'); ${loop} }`;
      await using run = startLocal([await writeTopologyFile(directory, { bolt }), "--workers", "2"]);
      await run.waitForLine(/^stuck/, timeouts.command);
      const pids = [run.pid, ...listDescendants(run.pid)];
      assert.equal(pids.length, 3);
      await run.kill();
      await assertGone(pids);
    }
  });

  it("reports the exit code of a worker whose code called process.exit", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, { bolt: "execute() { process.exit(7); }" });
    await using run = startLocal([file, "--workers", "2"]);
    await run.assertExit(11, timeouts.command);
    assertThreeLines(run.stderr, "SL-WORKER-DIED");
    assert.match(run.stderr, /SL-WORKER-DIED .* 7\b/);
  });

  it("exits on Ctrl-C with SL-WORKER-SILENT when a worker never returns from execute", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, {
      bolt: "execute() { if (process.channel !== undefined) process.stdout.write('stuck\\n'); for (;;); }",
    });
    await using run = startLocal([file, "--workers", "2"]);
    await run.waitForLine(/^stuck/, timeouts.command);
    const pids = [run.pid, ...listDescendants(run.pid)];
    run.signal("SIGINT");
    await run.assertExit(130, timeouts.command);
    assertThreeLines(run.stderr, "SL-WORKER-SILENT");
    await assertGone(pids);
  });

  it("shows what user code prints, line by line", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = "execute(tuple) { console.log('got', tuple.getValue(0)); this.out.ack(tuple); }";
    await using run = startLocal([await writeTopologyFile(directory, { bolt }), "--workers", "2"]);
    await run.assertExit(0, timeouts.command);
    for (let value = 0; value < 5; value++) assert.match(run.stdout, new RegExp(`^got ${value}$`, "m"));
  });
});

describe("one Ctrl-C", () => {
  const hanging: ReadonlyArray<
    readonly [what: string, parts: Parameters<typeof writeTopologyFile>[1], waitsFor: RegExp]
  > = [
    [
      "a prepare that never comes back",
      { bolt: "prepare() { return new Promise(() => {}); } cleanup() { console.log('never opened'); }" },
      textPattern(commandTexts.stillWaiting, { what: textPattern(commandTexts.toOpen) }),
    ],
    [
      "an open that never comes back, with a bolt that is ready",
      {
        bolt: "prepare() { console.log('ready'); } cleanup() { console.log('clean'); }",
        wire: `class Hung extends Spout { open() { return new Promise(() => {}); } }
  builder.setSpout("h", () => new Hung());`,
      },
      textPattern(commandTexts.stillWaiting, { what: textPattern(commandTexts.toOpen) }),
    ],
    [
      "a cleanup that never comes back",
      { bolt: "execute() {} cleanup() { return new Promise(() => {}); }" },
      /^ +\d+ \S /,
    ],
  ];
  for (const [what, parts, begun] of hanging) {
    for (const workers of ["1", "2"]) {
      it(`ends a run with ${what} (${workers} worker(s))`, async () => {
        await using directory = await createTemporaryDirectory();
        await using run = startLocal([await writeTopologyFile(directory, parts), "--workers", workers]);
        // Also wait for "ready": on a busy machine, the notice may appear before the workers load the topology.
        if (what.startsWith("an open")) await run.waitForLine(/^ready$/, timeouts.command);
        await run.waitForLine(begun, timeouts.command);
        const pids = [run.pid, ...listDescendants(run.pid)];
        run.signal("SIGINT");
        await run.assertExit(130, timeouts.command);
        if (what.startsWith("an open")) assert.match(run.stdout, /^clean$/m);
        assert.doesNotMatch(run.stdout, /never opened/);
        if (what.startsWith("a cleanup")) assertThreeLines(run.stderr, "SL-CLOSE-LATE");
        await assertGone(pids);
      });
    }
  }

  it("is not delivered to subprocess components: the run stops them itself", async () => {
    await using directory = await createTemporaryDirectory();
    const temporary = directory.join("temporary");
    await Promise.all([mkdir(directory.join("resources")), mkdir(temporary)]);
    await writeFile(directory.join("resources", "ack.mjs"), ackingChild);
    await writeFile(directory.join("topology.mjs"), shellTopology);
    // Make the program a process group leader, as a shell does.
    await using run = startProcess("setsid", [...getStormLabCommand(), "local", directory.join("topology.mjs")], {
      env: { ...plain, TMPDIR: temporary },
    });
    await run.waitForLine(/^ +\d+ \S {2}/, timeouts.command);
    const pids = [run.pid, ...listDescendants(run.pid)];
    assert.ok(pids.length > 1);
    process.kill(-run.pid, "SIGINT");
    await run.assertExit(130, timeouts.command);
    assert.doesNotMatch(run.stdout + run.stderr, /interrupted/);
    await assertGone(pids);
    assert.deepEqual(
      (await readdir(temporary)).filter((name) => name.startsWith("storm-lab-")),
      [],
    );
  });

  it("ends a run whose topology module never finishes loading", async () => {
    await using directory = await createTemporaryDirectory();
    const file = directory.join("topology.mjs");
    await writeFile(file, "await new Promise(() => {});\nexport default () => ({});\n");
    await using run = startLocal([file]);
    await run.waitForLine(
      textPattern(commandTexts.stillWaiting, {
        seconds: 5,
        what: textPattern(commandTexts.toBeLoaded, { file: /.*topology\.mjs/ }),
      }),
      timeouts.command,
    );
    run.signal("SIGINT");
    await run.assertExit(130, timeouts.command);
    assert.equal(run.stderr, "");
  });
});

describe("a run whose output goes into a pipe", () => {
  it("exits quietly, with all its workers, when the reader closes the pipe early", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeEndlessTopology(directory);
    for (const workers of ["1", "2"]) {
      const command = `"$@" --workers ${workers} | head -n 1; exit "\${PIPESTATUS[0]}"`;
      const args = ["-c", command, "bash", ...getStormLabCommand(), "local", file];
      await using shell = startProcess("bash", args, { env: plain });
      const pids = await eventually(
        () => {
          const found = listDescendants(shell.pid);
          // Do not count on seeing `head`, because it exits after the first line.
          return found.length >= (workers === "1" ? 1 : 3) ? found : undefined;
        },
        timeouts.command,
        "the processes of the run",
      );
      await shell.assertExit(0, timeouts.command);
      assert.equal(shell.stderr, "");
      assert.equal(shell.stdout.trimEnd().split("\n").length, 1);
      await assertGone(pids);
    }
  });

  it("gives all of a long result to a slow reader", async () => {
    const command = '"$@" --output json | (sleep 1; tail -n 1 | wc -c)';
    const args = ["-c", command, "bash", ...getStormLabCommand(), "local", solution];
    await using shell = startProcess("bash", args, { env: plain });
    await shell.assertExit(0, timeouts.command);
    assert.ok(Number(shell.stdout) > 500_000, `${shell.stdout} bytes`);
  });
});
