/**
 * Tests a user's mistakes with `storm-lab local`. Each gives one error of three lines, its exit code,
 * and no stack of storm-lab.
 */

import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { assertMessage, createTemporaryDirectory, isSoak, startProcess, timeouts } from "../kit/index.ts";
import { assertThreeLines, plain, solution, startLocal, writeTopologyFile } from "./local-runs.ts";
import { scopePattern } from "./output-patterns.ts";

/** Errors leave a worker process in one way, so only the first row of a table also runs in two, except in a soak. */
const listWorkerCounts = (row: number) => (row === 0 || isSoak ? ["1", "2"] : ["1"]);
const usage = 2;
const refused = 11;

async function assertRefused(args: readonly string[], code: string, exitCode: number): Promise<string> {
  await using run = startLocal(args);
  await run.assertExit(exitCode, timeouts.command);
  assertThreeLines(run.stderr, code);
  return run.stderr;
}

describe("a file that cannot be used", () => {
  const inputs: ReadonlyArray<readonly [what: string, code: string, input: string]> = [
    ["does not exist", "SL-FILE-MISSING", "nowhere.txt"],
    ["has a file as its parent folder", "SL-FILE-MISSING", "topology.mjs/input.txt"],
    ["is a directory", "SL-FILE-DIRECTORY", "folder"],
    ["is a pipe", "SL-FILE-PIPE", "pipe"],
    ["fails when it is read", "SL-FILE-UNREADABLE", "/proc/self/mem"],
    ["is compressed and corrupt", "SL-FILE-UNREADABLE", "broken.gz"],
  ];
  for (const [row, [what, code, input]] of inputs.entries()) {
    it(`is rejected as input when it ${what}`, async () => {
      await using directory = await createTemporaryDirectory();
      await mkdir(directory.join("folder"));
      await writeFile(directory.join("broken.gz"), "this is not gzip");
      await writeTopologyFile(directory, {});
      await using pipe = startProcess("mkfifo", [directory.join("pipe")]);
      await pipe.assertExit(0, timeouts.command);
      const path = input.startsWith("/") ? input : directory.join(input);
      for (const workers of listWorkerCounts(row)) {
        const stderr = await assertRefused([solution, "--input", path, "--workers", workers], code, usage);
        assert.ok(stderr.includes(input), stderr);
      }
    });
  }

  it("is rejected as topology when it is missing, a directory or unreadable", async () => {
    await using directory = await createTemporaryDirectory();
    await assertRefused([directory.join("none.ts")], "SL-FILE-MISSING", usage);
    await assertRefused([directory.path], "SL-FILE-DIRECTORY", usage);
    await assertRefused(["/proc/self/mem"], "SL-FILE-UNREADABLE", usage);
  });

  it("gets a hint with the full name when the extension is missing", async (t) => {
    await using directory = await createTemporaryDirectory();
    await writeFile(directory.join("Main.java"), "");
    assertMessage(t, await assertRefused([directory.join("Main")], "SL-FILE-MISSING", usage), /Main\.java/);
  });
});

describe("a local run rejects a topology file", () => {
  /** The reason ends with a word for "nothing", and not with an empty list. */
  const namesNoExport = /^.*\n.*\p{L}\n/u;
  const files: ReadonlyArray<readonly [what: string, name: string, text: string, code: string, says: RegExp]> = [
    ["that does not parse", "a.ts", "\nexport default () => { const = 5; }", "SL-TOPOLOGY-PARSE", /a\.ts:2 /],
    [
      "of JavaScript that does not parse",
      "a.mjs",
      "\n\nexport default (",
      "SL-TOPOLOGY-PARSE",
      /a\.mjs:3 .*Unexpected end/,
    ],
    [
      "with a TypeScript enum",
      "a.ts",
      "enum A { B }\nexport default () => A.B;",
      "SL-TOPOLOGY-PARSE",
      /\benum.*namespace/,
    ],
    [
      "that imports a missing name",
      "a.js",
      'import {\n  Utils } from "storm-lab";\nexport default () => Utils;',
      "SL-TOPOLOGY-LOAD",
      /a\.js:\d .*Utils\W.*storm-lab\W.*Utils/,
    ],
    [
      "with StreamBuilder",
      "a.ts",
      'import { StreamBuilder } from "storm-lab";',
      "SL-TOPOLOGY-LOAD",
      /import \{ TridentTopology \}/,
    ],
    [
      "that imports a type as a value",
      "a.ts",
      'import { OutputCollector } from "storm-lab";\nexport default (): OutputCollector => {};',
      "SL-TOPOLOGY-LOAD",
      /import \{ type OutputCollector \} from "storm-lab"/,
    ],
    [
      "that imports a missing class, which a type import would not fix",
      "a.ts",
      'import { HdfsBolt } from "storm-lab";\nexport default (): unknown => new HdfsBolt();',
      "SL-TOPOLOGY-LOAD",
      /^(?![\s\S]*type HdfsBolt).*storm-lab\W.* HdfsBolt.*\n.*\n.*/,
    ],
    ["that is empty", "a.ts", "", "SL-TOPOLOGY-EXPORT", namesNoExport],
    ["that exports nothing", "a.ts", "const x: number = 1;", "SL-TOPOLOGY-EXPORT", namesNoExport],
    [
      "that exports something else",
      "a.ts",
      "export const a = 1; export const b = 2;",
      "SL-TOPOLOGY-EXPORT",
      /\Wa\W+b\n/,
    ],
    ["whose default export is not a function", "a.ts", "export default 5;", "SL-TOPOLOGY-EXPORT", /\bnumber\b/],
    [
      "whose function returns nothing",
      "a.ts",
      "export default () => {};",
      "SL-TOPOLOGY-EXPORT",
      /^(?![\s\S]*\bnumber\b).*\n.*topology/,
    ],
    [
      "that throws while it is loaded",
      "a.ts",
      "throw new Error('too early'); export default 1;",
      "SL-TOPOLOGY-LOAD",
      /too early/,
    ],
    [
      "whose function throws",
      "a.ts",
      "export default () => { throw new Error('no luck'); };",
      "SL-TOPOLOGY-LOAD",
      /no luck/,
    ],
    [
      "whose function rejects",
      "a.ts",
      "export default async () => { throw new Error('no luck'); };",
      "SL-TOPOLOGY-LOAD",
      /no luck/,
    ],
    ["in Java without a main", "Main.java", "class Main {}", "SL-JAR-CLASS", /Main\.java .*\bmain\b/],
    [
      "that uses a name without its import",
      "a.js",
      "export default () => new Fields('word');",
      "SL-TOPOLOGY-LOAD",
      /import \{ Fields \} from "storm-lab"/,
    ],
    [
      "that misspells a call",
      "a.js",
      "import { TopologyBuilder } from 'storm-lab';\nexport default () => new TopologyBuilder().setBold('b');",
      "SL-TOPOLOGY-LOAD",
      /\bsetBolt[?？]/,
    ],
    ["with an import that is missing", "a.ts", 'import "./none.ts"; export default 1;', "SL-TOPOLOGY-LOAD", /none\.ts/],
    [
      "with a package that is missing",
      "a.ts",
      'import "no-such-package-of-mine"; export default 1;',
      "SL-TOPOLOGY-LOAD",
      /no-such-package/,
    ],
  ];
  for (const [what, name, text, code, expected] of files) {
    it(what, async (t) => {
      await using directory = await createTemporaryDirectory();
      await writeFile(directory.join(name), text);
      assertMessage(t, await assertRefused([directory.join(name)], code, usage), expected);
    });
  }
});

describe("a topology", () => {
  const wrong: ReadonlyArray<readonly [what: string, wire: string, code: string]> = [
    [
      "with an unknown component in a grouping",
      'builder.setBolt("c", () => new Base()).shuffleGrouping("x");',
      "SL-COMPONENT-UNKNOWN",
    ],
    [
      "with an unknown stream in a grouping",
      'builder.setBolt("c", () => new Base()).shuffleGrouping("s", "x");',
      "SL-STREAM-UNKNOWN",
    ],
    [
      "that groups by a field that is not declared",
      'builder.setBolt("c", () => new Base()).fieldsGrouping("s", ["x"]);',
      "SL-FIELD-UNKNOWN",
    ],
    ["with duplicate ids", 'builder.setBolt("s", () => new Base()).shuffleGrouping("b");', "SL-COMPONENT-DUPLICATE"],
    ["with an id that is reserved", 'builder.setBolt("__c", () => new Base()).shuffleGrouping("b");', "SL-ID-RESERVED"],
    ["with parallelism 0", 'builder.setBolt("c", () => new Base(), 0).shuffleGrouping("b");', "SL-PARALLELISM"],
    ["with parallelism NaN", 'builder.setBolt("c", () => new Base(), NaN).shuffleGrouping("b");', "SL-PARALLELISM"],
    ["with parallelism 1e9", 'builder.setBolt("c", () => new Base(), 1e9).shuffleGrouping("b");', "SL-PARALLELISM"],
    [
      "with 1e9 tasks",
      'builder.setBolt("c", () => new Base()).shuffleGrouping("b").setNumTasks(1e9);',
      "SL-PARALLELISM",
    ],
    ["without input for a bolt", 'builder.setBolt("c", () => new Base());', "SL-NO-INPUT"],
  ];
  for (const [what, wire, code] of wrong) {
    it(what, async () => {
      await using directory = await createTemporaryDirectory();
      await assertRefused([await writeTopologyFile(directory, { wire })], code, usage);
    });
  }

  it("with a conf that Storm would refuse fails with SL-CONF-VALUE", async () => {
    await using directory = await createTemporaryDirectory();
    const conf = '{ "topology.message.timeout.secs": "soon" }';
    await assertRefused([await writeTopologyFile(directory, { conf })], "SL-CONF-VALUE", usage);
  });

  it("with a cycle gets a warning, but still runs", async (t) => {
    await using directory = await createTemporaryDirectory();
    const wire =
      'for (const [id, from] of [["c", "d"], ["d", "c"]]) builder.setBolt(id, () => new Base()).shuffleGrouping(from);';
    await using run = startLocal([await writeTopologyFile(directory, { wire })]);
    await run.assertExit(0, timeouts.command);
    assertMessage(t, run.stdout, /^! .* c → d .*$/m);
  });
});

describe("a bolt", () => {
  const wrong: ReadonlyArray<readonly [what: string, bolt: string, code: string, exitCode: number, says: RegExp]> = [
    ["that throws", "execute() { throw new TypeError('odd'); }", "SL-COMPONENT-FAILED", refused, /TypeError\W+odd/],
    [
      "that rejects",
      "async execute() { await null; throw new TypeError('odd'); }",
      "SL-COMPONENT-FAILED",
      refused,
      /TypeError\W+odd/,
    ],
    ["that throws a text", "execute() { throw 'odd'; }", "SL-COMPONENT-FAILED", refused, /string\W+odd/],
    [
      "whose prepare throws",
      "prepare() { throw new TypeError('odd'); }",
      "SL-COMPONENT-FAILED",
      refused,
      /TypeError\W+odd/,
    ],
    [
      "whose published value throws",
      "prepare(_conf, context, out) { this.out = out; context.publish('r', () => { throw new TypeError('odd'); }); }",
      "SL-COMPONENT-FAILED",
      refused,
      /TypeError\W+odd/,
    ],
    ["that misspells a call", "execute() { this.out.emitt([1]); }", "SL-COMPONENT-FAILED", refused, /\bemit[?？]/],
    [
      "that emits values one by one",
      "execute() { this.out.emit('city', 7); }",
      "SL-EMIT-STREAM",
      refused,
      /emit\(\["city", …\]\)/,
    ],
    [
      "that emits undefined",
      "execute() { this.out.emit(undefined); }",
      "SL-EMIT-VALUES",
      refused,
      /^(?!.*\Wv\W).* undefined\W/,
    ],
    [
      "that emits undefined as a value",
      "execute() { this.out.emit([undefined]); }",
      "SL-EMIT-VALUES",
      refused,
      /^(?=.*\Wv\W).* undefined/,
    ],
    [
      "that emits the wrong number of values",
      "execute() { this.out.emit([1, 2]); }",
      "SL-EMIT-VALUES",
      refused,
      /^(?=.*\b2 ).*\b1 /,
    ],
    [
      "that emits on an unknown stream",
      "execute() { this.out.emit('x', [1]); }",
      "SL-EMIT-STREAM",
      refused,
      /stream\W+x\W/,
    ],
    [
      "that reads an unknown field",
      "execute(tuple) { tuple.getValueByField('x'); }",
      "SL-TUPLE-FIELD",
      refused,
      /["“]x["”]/,
    ],
  ];
  for (const [row, [what, bolt, code, exitCode, expected]] of wrong.entries()) {
    it(`${what} is reported with its line in user code and no internal stack`, async (t) => {
      await using directory = await createTemporaryDirectory();
      const file = await writeTopologyFile(directory, { bolt });
      for (const workers of listWorkerCounts(row)) {
        const stderr = await assertRefused([file, "--workers", workers], code, exitCode);
        if (workers === "1") assertMessage(t, stderr, expected);
        else assert.match(stderr, expected);
        assert.match(stderr, scopePattern("b", "[234]"));
        if (what !== "that throws a text") assert.match(stderr, /at .*topology\.mjs:\d+:\d+/);
      }
    });
  }

  it("that throws in TypeScript is reported with its line in the TypeScript file", async () => {
    await using directory = await createTemporaryDirectory();
    const file = directory.join("topology.ts");
    await writeFile(
      file,
      `import { BaseBasicBolt, BaseRichSpout, TopologyBuilder, type SpoutOutputCollector } from "storm-lab";
interface Unused {
  readonly a: string;
}
class Spout extends BaseRichSpout {
  private out!: SpoutOutputCollector;
  override open(_conf: unknown, _context: unknown, out: SpoutOutputCollector): void { this.out = out; }
  override nextTuple(): void { this.out.emit([1], 1); }
  override declareOutputFields(declarer: { declare(fields: string[]): unknown }): void { declarer.declare(["v"]); }
}
class Bolt extends BaseBasicBolt {
  override execute(): void {
    throw new Error("line 13" as string);
  }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("s", new Spout());
  builder.setBolt("b", new Bolt()).shuffleGrouping("s");
  return { name: "typed", topology: builder.createTopology() };
};
`,
    );
    assert.match(
      await assertRefused([file], "SL-COMPONENT-FAILED", refused),
      /at Bolt\.execute \(.*topology\.ts:13:11\)/,
    );
  });

  it("that throws is reported with the internal stack under --verbose", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, { bolt: "execute() { throw new Error('odd'); }" });
    await using run = startLocal([file, "--verbose"]);
    await run.assertExit(refused, timeouts.command);
    assert.match(run.stderr, /caused by: Error: odd[\s\S]*executor/);
  });

  it("that emits after its cleanup gets SL-EMIT-CLOSED", async () => {
    await using directory = await createTemporaryDirectory();
    // The next component closes slowly. So the emit finds its own task closed while the process is still alive.
    const bolt = "cleanup() { setImmediate(() => this.out.emit([1])); }";
    const wire = `class Slow extends Base { cleanup() { return new Promise((done) => setTimeout(done, 300)); } }
  builder.setBolt("c", () => new Slow(), 2).shuffleGrouping("b");`;
    const file = await writeTopologyFile(directory, { bolt, wire });
    for (const workers of ["1", "2"]) {
      await using run = startLocal([file, "--workers", workers]);
      await run.exit(timeouts.command);
      assertThreeLines(run.stderr + run.stdout, "SL-EMIT-CLOSED");
    }
  });

  it("that never acks causes timeouts and replays, which the table shows", async () => {
    await using directory = await createTemporaryDirectory();
    const conf = '{ "topology.message.timeout.secs": 1 }';
    await using run = startLocal([await writeTopologyFile(directory, { bolt: "execute() {}", conf })]);
    await run.waitForLine(/^ +\d+ \S {2}s \d\d/, timeouts.command);
    run.signal("SIGINT");
    await run.exit(timeouts.command);
    const row = /^s +1 +(\d+) +0 +(\d+) /m.exec(run.stdout);
    assert.ok(row !== null && Number(row[1]) >= 10 && Number(row[2]) >= 5, run.stdout);
  });
});

describe("the args of storm-lab local", () => {
  it("are rejected when --workers is not an integer, too small or too large", async () => {
    for (const workers of ["0", "-1", "65", "two", "1.5", ""]) {
      await assertRefused([solution, `--workers=${workers}`], "SL-COMMAND-VALUE", usage);
    }
  });

  it("are rejected without a file, or with an option that the topology does not accept", async () => {
    await using run = startProcess(process.execPath, ["bin/storm-lab.mjs", "local"], { env: plain });
    await run.assertExit(usage, timeouts.command);
    assertThreeLines(run.stderr, "SL-USAGE");
    await assertRefused([solution, "--inptu", "x"], "SL-TOPOLOGY-ARGUMENT", usage);
  });
});
