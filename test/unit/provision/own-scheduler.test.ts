import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { layoutCluster, toInternalLayout } from "../../../provision/cluster/compute-layout.ts";
import { buildClusterFiles } from "../../../provision/cluster/files.ts";
import { listClusterParts } from "../../../provision/cluster/node-part.ts";
import { parseClusterFile } from "../../../provision/cluster/read-cluster-file.ts";
import { hasSchedulerIn } from "../../../src/storm/conf/index.ts";

const named = "storm:\n  storm.scheduler: ../mine/fair.ts\n";

describe("a scheduler in cluster.yaml", () => {
  for (const target of ["target: containers", "target: ssh\nhosts: [a, b, c]"])
    it(`is copied to each nimbus node, and to no other: ${target.split("\n")[0]}`, async () => {
      const spec = await parseClusterFile(`${target}\nnimbus: { count: 2 }\n${named}`, "cluster.yaml");
      const layout = { ...layoutCluster(spec, "/clusters/c", true), schedulerCode: "MY-CODE" };
      const files = listClusterParts(layout).flatMap((part) =>
        buildClusterFiles(toInternalLayout(layout), "", [], part.layout),
      );
      const listFilesWith = (needle: string) =>
        files.filter(({ text }) => text.includes(needle)).map(({ path }) => path);
      const listConfPaths = (name: string) => ["node1", "node2"].map((node) => `/clusters/c/${node}/conf/${name}`);
      assert.deepEqual(listFilesWith("MY-CODE"), listConfPaths("fair.ts"));
      assert.deepEqual(listFilesWith('\nstorm.scheduler: "./fair.ts"'), listConfPaths("storm.yaml"));
    });

  it("belongs to a lab only if it is in the lab's folder", () => {
    const isLabs = (named: string, folder = "/a/lab-17") => hasSchedulerIn({ "storm.scheduler": named }, folder);
    assert.equal(isLabs("/a/lab-17/scheduler.js"), true);
    assert.equal(isLabs("/a/lab-17/solution/scheduler.ts"), true);
    assert.equal(isLabs("/a/lab-17-mine/scheduler.ts"), false);
    assert.equal(isLabs("org.apache.storm.scheduler.EvenScheduler"), false);
    assert.equal(isLabs("/a/fair.ts", ""), false);
  });

  it("is refused for Apache Storm, with its line", async () => {
    await assert.rejects(parseClusterFile(`engine: apache-storm\n${named}`, "cluster.yaml"), {
      code: "SL-CLUSTER-FILE",
      message: /cluster\.yaml:3 storm\.storm\.scheduler must be a Java class name/,
    });
  });
});
