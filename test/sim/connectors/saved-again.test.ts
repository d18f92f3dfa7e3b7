/** Saves a file again, as editors and generators do, while each of the file spouts reads it. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FileSpout, TopologyBuilder } from "../../../src/index.ts";
import { FileBatchSpout, FixedBatchSpout, TridentTopology } from "../../../src/trident/index.ts";
import { basicBolt, spout } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";

const path = "/in/data.txt";

function buildWithFileSpout(tasks: number, lines: string[]) {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout("/in"), tasks);
  builder.setSpout("endless", spout({ nextTuple() {} }));
  const note = basicBolt({ execute: (tuple) => void lines.push(tuple.getString(0)) });
  builder.setBolt("note", note).globalGrouping("lines");
  return builder.createTopology();
}

function buildWithTrident(lines: string[]) {
  const topology = new TridentTopology();
  topology.newStream("lines", new FileBatchSpout("/in")).peek((tuple) => lines.push(tuple.getString(0)));
  topology.newStream("endless", new FixedBatchSpout(["none"], 1, [0]).setCycle(true));
  return topology.build();
}

for (const [name, build] of Object.entries({
  FileSpout: (lines: string[]) => buildWithFileSpout(1, lines),
  "FileSpout with three tasks": (lines: string[]) => buildWithFileSpout(3, lines),
  FileBatchSpout: buildWithTrident,
}))
  describe(name, () => {
    /** Reads "a" and "b". Each step returns the new lines and the codes of the new errors. */
    async function start() {
      const cluster = new VirtualCluster();
      const { fs } = cluster.runtime;
      const lines: string[] = [];
      const step = async (change: () => Promise<unknown>) => {
        await cluster.world.run({ forMs: 10 });
        await cluster.finish(change(), "a change");
        await cluster.world.run({ forMs: 4000 });
        return [lines.splice(0).join(""), ...cluster.errors.splice(0).map(({ code }) => code)];
      };
      const write = (to: string, text: string) => fs.writeFile(to, Buffer.from(text));
      await step(() => fs.makeDirectory("/in").then(() => write(path, "a\nb\n")));
      await cluster.submit(build(lines), { "topology.sleep.spout.wait.strategy.time.ms": 50 });
      assert.deepEqual(await step(async () => {}), ["ab"]);
      return {
        overwrite: (text: string) => step(() => write(path, text)),
        /** Keeps a backup of the old version, as Emacs does. */
        save: (text: string) => step(() => fs.rename(path, `${path}~`).then(() => write(path, text))),
        rotate: (text: string) => step(() => fs.rename(path, `${path}.1`).then(() => write(path, text))),
      };
    }

    it("reads only the added lines of a file that an editor replaces", async () => {
      const { save } = await start();
      assert.deepEqual(await save("a\nb\nc\n"), ["c"]);
      assert.deepEqual(await save("a\nb\nc\n"), [""]);
      assert.deepEqual(await save("a\nb\nc\nd\n"), ["d"]);
    });

    it("reads and reports a file whose lines were changed, even if its size is the same", async () => {
      const { overwrite, save } = await start();
      assert.deepEqual(await overwrite("x\ny\n"), ["xy", "SL-FILE-REWRITTEN"]);
      assert.deepEqual(await save("w\nx\ny\n"), ["wxy", "SL-FILE-REWRITTEN"]);
    });

    it("reads a rotated or truncated file without a report, even if it has the same lines", async () => {
      const { overwrite, rotate } = await start();
      assert.deepEqual(await rotate("a\nb\nc\n"), ["abc"]);
      assert.deepEqual(await overwrite("z\n"), ["z"]);
    });
  });
