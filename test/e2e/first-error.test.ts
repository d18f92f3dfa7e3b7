/** Checks that a user bolt's error is the only one reported, even when built-in components hold open resources. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { createTemporaryDirectory, startStormLab, timeouts } from "../kit/index.ts";
import { assertFirstError } from "./first-error.ts";

const withBuilder = (wire: string) => `const builder = new lab.TopologyBuilder();
  builder.setSpout("lines", new lab.FileSpout("access.log"));
  builder.setBolt("broken", new Broken()).shuffleGrouping("lines");
  ${wire};
  const topology = builder.createTopology();`;
const withOtherBolt = (bolt: string) => withBuilder(`builder.setBolt("other", ${bolt}).shuffleGrouping("lines")`);

const topologies: Readonly<Record<string, string>> = {
  FileSpout: withBuilder(""),
  SqliteInsertBolt: withOtherBolt(
    'new lab.SqliteInsertBolt("sqlite:" + process.cwd() + "/lines.db").withTableName("lines")',
  ),
  BaseStatefulBolt: withOtherBolt("new Stateful()"),
  BaseWindowedBolt: withOtherBolt("new Windowed().withTumblingWindow(lab.Duration.seconds(10))"),
  FileBatchSpout: `const streams = new trident.TridentTopology();
  streams.newStream("lines", new trident.FileBatchSpout("access.log")).each(["line"], brokenFunction, ["word"]);
  const topology = streams.build();`,
};

describe("a local run reports the error in user code as its cause of failure", () => {
  for (const [component, body] of Object.entries(topologies)) {
    it(`in a topology with ${component}`, () => assertFirstError(body));
  }
});

it("a wrong call of a bundled package is the component's error, and no bug of storm-lab", async () => {
  await using folder = await createTemporaryDirectory();
  const source = `import { BaseRichSpout, TopologyBuilder } from "storm-lab";
    import { createClient } from "storm-lab/zookeeper";
    class Wrong extends BaseRichSpout {
      open() { setImmediate(() => createClient("")); }
      nextTuple() {}
      declareOutputFields(declarer) { declarer.declare(["word"]); }
    }
    export default () => {
      const builder = new TopologyBuilder();
      builder.setSpout("wrong", new Wrong());
      return { name: "wrong", topology: builder.createTopology() };
    };`;
  writeFileSync(folder.join("topology.mjs"), source);
  await using run = startStormLab(["local", "topology.mjs", "--workers", "2"], { cwd: folder.path });
  await run.exit(timeouts.command);
  assert.match(run.stderr, /SL-COMPONENT-FAILED/);
  assert.doesNotMatch(run.stderr, /SL-BUG/);
});
