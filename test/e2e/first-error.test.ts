/** Checks that a user bolt's error is the only one reported, even when built-in components hold open resources. */
import { describe, it } from "node:test";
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
