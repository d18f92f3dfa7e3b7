/** Commands in a hint lead to the cluster of the command that was typed. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { resolveHintOptions, withClusterOptions } from "../../../src/cli/cluster-options.ts";
import { commandTable } from "../../../src/cli/command-table.ts";
import { isWindows } from "../../../src/platform/base/index.ts";

describe("a command in a hint", () => {
  for (const [options, hint, expected] of [
    [{}, "storm-lab list   shows them", "storm-lab list   shows them"],
    [
      { cluster: "two", workers: "2" },
      "storm-lab zk ls /   or storm-lab up",
      "storm-lab zk ls --cluster two /   or storm-lab up --cluster two",
    ],
    [
      { config: "my storm.yaml" },
      "storm-lab list; storm-lab status",
      `storm-lab list --config ${isWindows ? '"my storm.yaml"' : "'my storm.yaml'"}; storm-lab status`,
    ],
    [
      { conf: ["topology.workers=2", "nimbus.thrift.port=7"] },
      "storm-lab list",
      "storm-lab list --conf nimbus.thrift.port=7",
    ],
    [{ cluster: "two" }, "storm-lab start nimbus1 --cluster one", "storm-lab start nimbus1 --cluster one"],
  ] as const) {
    it(`with the options ${JSON.stringify(options)} becomes ${expected}`, () => {
      assert.equal(withClusterOptions(hint, options, commandTable), expected);
    });
  }

  for (const [name, options, expected] of [
    ["up", { file: "cluster.yaml" }, "storm-lab down --file /project/cluster.yaml   storm-lab list"],
    ["plot", { file: "a.svg", config: "storm.yaml" }, "storm-lab down   storm-lab list --config /project/storm.yaml"],
  ] as const) {
    it(`of ${name} names only the files of the cluster, by paths that work in any folder`, () => {
      const given = resolveHintOptions(name, options, (path) => `/project/${path}`);
      assert.equal(withClusterOptions("storm-lab down   storm-lab list", given, commandTable), expected);
    });
  }
});
