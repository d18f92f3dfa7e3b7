/** The user's bolt throws beside those of storm-lab's own spouts and bolts that hold something open. That error must be the only one. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { startStormLab, temporaryDirectory, timeouts } from "../kit/index.ts";

const refused = 11;

const withBuilder = (wire: string) => `const builder = new lab.TopologyBuilder();
  builder.setSpout("lines", new lab.FileSpout("access.log"));
  builder.setBolt("broken", new Broken()).shuffleGrouping("lines");
  ${wire};
  const topology = builder.createTopology();`;
const beside = (bolt: string) => withBuilder(`builder.setBolt("other", ${bolt}).shuffleGrouping("lines")`);

const topologies: Readonly<Record<string, string>> = {
  FileSpout: withBuilder(""),
  SqliteInsertBolt: beside('new lab.SqliteInsertBolt("sqlite:" + process.cwd() + "/lines.db").withTableName("lines")'),
  BaseStatefulBolt: beside("new Stateful()"),
  BaseWindowedBolt: beside("new Windowed().withTumblingWindow(lab.Duration.seconds(10))"),
  FileBatchSpout: `const streams = new trident.TridentTopology();
  streams.newStream("lines", new trident.FileBatchSpout("access.log")).each(["line"], brokenFunction, ["word"]);
  const topology = streams.build();`,
};

describe("the user's own error stays the error of a local run", () => {
  for (const [component, body] of Object.entries(topologies)) {
    it(`beside ${component}`, async () => {
      await using directory = await temporaryDirectory();
      await writeFile(directory.join("access.log"), "a\n");
      await writeFile(
        directory.join("topology.mjs"),
        `import * as lab from "storm-lab";
import * as trident from "storm-lab/trident";
class Broken extends lab.BaseBasicBolt { execute() { throw new Error("my mistake"); } }
const brokenFunction = { execute() { throw new Error("my mistake"); } };
class Stateful extends lab.BaseStatefulBolt { initState() {} execute() {} }
class Windowed extends lab.BaseWindowedBolt { execute() {} }
export default () => {
  ${body}
  return { name: "broken", topology };
};`,
      );
      await using run = startStormLab(["local", "topology.mjs"], { cwd: directory.path, env: { NO_COLOR: "1" } });
      await run.assertExit(refused, timeouts.command);
      assert.match(run.stderr, /^✗ SL-COMPONENT-FAILED .* my mistake\n.*topology\.mjs:[34]:/m);
      assert.doesNotMatch(run.stderr, /SL-BUG|EBADF/);
    });
  }
});
