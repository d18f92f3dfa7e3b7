/** Runs a component of a topology as Storm's workers do: as a process of its own, over real pipes. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { unpackCode } from "../../src/storm/user-code/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  posixOnly,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { pack, runtime } from "../unit/storm/user-code/user-code.ts";
import { ComponentUnderTest } from "./component-process.ts";
import { assertThreeLines } from "./local-runs.ts";

const topology = `
import { BaseRichSpout, BaseRichBolt, ShellBolt, TopologyBuilder } from "storm-lab";

console.log("loading");

class Words extends BaseRichSpout {
  override open() {}
  override nextTuple() {}
  override declareOutputFields(declarer: any) { declarer.declare(["word"]); }
}

class Count extends BaseRichBolt {
  private readonly first: number;
  private counts = new Map<string, number>();
  private collector: any;
  constructor(first: number) { super(); this.first = first; }
  override prepare(_conf: any, _context: any, collector: any) { this.collector = collector; }
  override execute(tuple: any) {
    const word = tuple.getValueByField("word");
    if (word === "later") setTimeout(() => { throw new Error("too late"); }, 1);
    if (word === "exit") process.exit(0);
    const count = (this.counts.get(word) ?? this.first) + 1;
    this.counts.set(word, count);
    console.log(\`\${word}: \${count}\`);
    this.collector.emit(tuple, [word.toUpperCase(), count]);
    this.collector.ack(tuple);
  }
  override declareOutputFields(declarer: any) { declarer.declare(["word", "count"]); }
}

export default (args: readonly string[]) => {
  const builder = new TopologyBuilder();
  builder.setSpout("words", () => new Words());
  builder.setBolt("count", () => new Count(Number(args[1] ?? 0))).fieldsGrouping("words", ["word"]);
  const program = "process.stdin.once('data', (text) => console.log(process.env.GREETING + String(text).length + '\\\\nend'))";
  const shell = new ShellBolt(process.execPath, "-e", program).setEnv({ GREETING: "1" }).changeChildCWD(false);
  builder.setBolt("foreign", shell).shuffleGrouping("words");
  return { name: "counting", topology: builder.createTopology() };
};
`;

describe("storm-lab component", () => {
  let folder: TemporaryDirectory;
  before(async () => {
    folder = await createTemporaryDirectory();
    await mkdir(folder.join("my code"));
    await writeFile(folder.join("my code", "topology.ts"), topology);
  });
  after(() => folder[Symbol.asyncDispose]());

  const start = (...args: string[]) => ComponentUnderTest.start(args, folder.path);

  it("accepts its args as one string, as Storm passes them, and logs what the component prints", async () => {
    await using component = await start("component my code/topology.ts#count");
    component.sendWord("-5", "storm");
    const log = (msg: string) => ({ command: "log", msg, level: 2 });
    assert.deepEqual(await component.waitForMessages(3), [
      log("storm: 1"),
      { command: "emit", need_task_ids: false, anchors: ["-5"], tuple: ["STORM", 1] },
      { command: "ack", id: "-5" },
    ]);
    assert.equal(await component.end(), 0);
    assert.equal(component.stderr, "loading\n");
  });

  it("passes the remaining args to the topology's function", async () => {
    await using component = await start("component", "my code/topology.ts#count", "--first", "41");
    component.sendWord("1", "storm");
    assert.deepEqual((await component.waitForMessages(2))[1]?.tuple, ["STORM", 42]);
  });

  for (const [arg, code, message] of [
    [
      7,
      "SL-COMPONENT-FAILED",
      /TypeError\W+word.toUpperCase is not a function\n {4}at Count\.execute .*topology\.ts:25:\d+/,
    ],
    ["later", "SL-COMPONENT-FAILED", /\Wcount\W+task 2\W.*Error\W+too late\n {4}at .*topology\.ts:20:\d+/],
    ["exit", "SL-WORKER-DIED", / 0\b.*\n {4}at Count\.execute .*topology\.ts:21:\d+/],
  ] as const) {
    it(`reports an error with its line in user code to the worker and on stderr: ${arg}`, async () => {
      await using component = await start("component", "my code/topology.ts#count");
      component.sendWord("1", arg);
      assert.equal(await component.exitCode(), 11);
      const error = component.received.find(({ command }) => command === "error");
      assert.match(String(error?.msg), message);
      assertThreeLines(component.stderr, code);
    });
  }

  it("builds an unpacked topology with the args of its submit, and names the original file in errors", async () => {
    const path = folder.join("my code", "topology.ts");
    const [packed] = await pack(path, ["--first", "9"]);
    await unpackCode(runtime.fs, packed?.archive ?? new Uint8Array(), folder.join("stormdist"));
    // The command in Storm's Thrift data, and the folder in which Storm runs it.
    const { script = "" } = packed?.thrift.bolts.get("count")?.bolt_object.shell ?? {};
    await using component = await ComponentUnderTest.start([script], folder.join("stormdist", "resources"));
    component.sendWord("1", "storm");
    assert.deepEqual((await component.waitForMessages(2))[1]?.tuple, ["STORM", 10]);
    component.sendWord("2", 7);
    assert.equal(await component.exitCode(), 11);
    // Errors name the file in the user's own folder.
    assert.match(
      String(component.received.at(-1)?.msg),
      new RegExp(`at Count.execute .*${encodeURI(folder.path)}/my%20code/topology.ts`),
    );
    assert.match(component.stderr, new RegExp(`${encodeURI(folder.path)}/my%20code/topology.ts:25`));
  });

  it("hands its stdin and stdout over to a component that is an external program", async () => {
    await using component = await start("component", "my code/topology.ts#foreign");
    await eventually(() => component.received[0], timeouts.process, "the other program's words");
    assert.match(String(component.received[0]), /^1\d{3}$/, "it has read the handshake");
    assert.equal(await component.end(), 0);
  });

  it("reports to the worker and on stderr why the component cannot be loaded", async () => {
    await using component = await start("component", "my code/topology.ts#cuont");
    assert.equal(await component.exitCode(), 2);
    assert.match(String((await component.waitForMessages(1))[0]?.msg), /\Wcuont\W\n.*count\W+foreign\W+words/);
    assert.match(
      component.stderr,
      /SL-COMPONENT-UNKNOWN.*\n.*\n {2}\S+ {2}storm-lab component ['"]my code\/topology.ts#count['"]/,
    );
  });

  for (const [argv, code, message] of [
    [["no.ts#count"], "SL-FILE-MISSING", /no\.ts/],
    [["my code/topology.ts"], "SL-COMMAND-VALUE", /#ID/],
    [["my code/topology.ts#count"], "SL-COMPONENT-ALONE", /storm-lab local/],
  ] as const) {
    it(`prints an error on stderr, and nothing on stdout, for ${argv.join(" ")}`, async () => {
      await using run = startStormLab(["component", ...argv], { cwd: folder.path });
      await run.assertExit(2, timeouts.process);
      assert.match(run.stderr, new RegExp(code));
      assert.match(run.stderr, message);
      assert.equal(run.stdout, "");
    });
  }

  it("exits with SL-COMPONENT-ALONE when stdin is a terminal", { skip: posixOnly("the program script") }, async () => {
    const command = [...getStormLabCommand(), "component", "my code/topology.ts#count"]
      .map((arg) => `'${arg}'`)
      .join(" ");
    // Run the command in a pseudo-terminal.
    await using shell = startProcess("script", ["-qec", command, "/dev/null"], { cwd: folder.path });
    await shell.assertExit(2, timeouts.process);
    assert.match(shell.stdout, /SL-COMPONENT-ALONE.*storm-lab component[\s\S]*storm-lab local 'my code\/topology\.ts'/);
  });
});
