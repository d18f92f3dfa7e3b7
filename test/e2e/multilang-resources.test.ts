/**
 * Checks that an executable script in CommonJS, in a project of ES modules, runs locally and wherever its archive is
 * unpacked.
 */
import assert from "node:assert/strict";
import { chmod, mkdir, readdir, stat, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { unpackCode } from "../../src/storm/user-code/index.ts";
import {
  createTemporaryDirectory,
  posixOnly,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { pack, runtime } from "../unit/storm/user-code/user-code.ts";

const topology = `
import { BaseRichSpout, ShellBolt, TopologyBuilder } from "storm-lab";
class Nothing extends BaseRichSpout {
  open(_conf, _context, collector) { this.collector = collector; }
  nextTuple() { this.collector.exhausted(); }
  declareOutputFields(declarer) { declarer.declare(["word"]); }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("nothing", new Nothing());
  builder.setBolt("script", new ShellBolt("./greet.js", "argument")).shuffleGrouping("nothing");
  return { name: "script", topology: builder.createTopology() };
};`;
const script = `#!${process.execPath}
const say = (message) => require("node:fs").writeSync(1, JSON.stringify(message) + "\\nend\\n");
say({ pid: process.pid });
process.stdin.on("data", (text) => text.includes("__heartbeat") && say({ command: "sync" }));
if (process.env.ENDS_AT_ONCE) process.exit();`;

describe("a script in resources", { skip: posixOnly("modes of files") }, () => {
  let folder: TemporaryDirectory;
  before(async () => {
    folder = await createTemporaryDirectory();
    await mkdir(folder.join("project", "resources"), { recursive: true });
    await writeFile(folder.join("project", "package.json"), '{ "type": "module" }');
    await writeFile(folder.join("project", "topology.js"), topology);
    await writeFile(folder.join("project", "resources", "greet.js"), script, { mode: 0o755 });
  });
  after(() => folder[Symbol.asyncDispose]());

  it("runs locally, and leaves no copy behind", async () => {
    await mkdir(folder.join("tmp"));
    const options = { cwd: folder.join("project"), env: { TMPDIR: folder.join("tmp") } };
    await waitForOutput(startStormLab(["local", "topology.js"], options), timeouts.command);
    assert.doesNotMatch((await readdir(folder.join("tmp"))).join(), /resources/);
  });

  it("stays executable on our supervisor, and is made executable again on Apache's", async () => {
    const [packed] = await pack(folder.join("project", "topology.js"));
    const { archive } = packed ?? assert.fail("nothing was packed");
    await unpackCode(runtime.fs, archive, folder.join("node"));
    const file = folder.join("node", "resources", "greet.js");
    assert.equal((await stat(file)).mode & 0o100, 0o100);
    await chmod(file, 0o644);
    const options = { cwd: folder.join("node", "resources"), env: { ENDS_AT_ONCE: "1" } };
    assert.match(
      await waitForOutput(startStormLab(["component topology.js#script"], options), timeouts.command),
      /^\{"pid":\d+\}/,
    );
  });
});
