/** Changes single values of cluster.yaml, and checks that everything else that people have written stays. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { defaultSpec } from "../../../provision/cluster/cluster-spec.ts";
import { editClusterFile } from "../../../provision/cluster/edit-cluster-file.ts";
import { formatClusterFileCopy, readCopy } from "../../../provision/cluster/file-copy.ts";
import { parseClusterFile } from "../../../provision/cluster/read-cluster-file.ts";
import { formatClusterFile } from "../../../provision/cluster/template.ts";

const short = "# mine\nzookeeper: apache # as at work\npace: storm\n";

describe("editing cluster.yaml", () => {
  it("expands the short form of ZooKeeper's engine when another key is added", async () => {
    const text = editClusterFile(short, ["zookeeper", "servers"], 5);
    assert.deepEqual((await parseClusterFile(text, "")).zookeeper, { servers: 5, engine: "apache", existing: [] });
    assert.match(text, /# mine\n[\s\S]*# as at work/);
  });

  it("changes the engine in the short form, and keeps the text if the value is the same", async () => {
    assert.equal(editClusterFile(short, ["zookeeper", "engine"], "apache"), short);
    const text = editClusterFile(short, ["zookeeper", "engine"], "storm-lab");
    assert.equal((await parseClusterFile(text, "")).zookeeper.engine, "storm-lab");
    assert.match(text, /# as at work/);
  });

  it("adds a supervisor for an added host, unless their count is set", async () => {
    const hosts = ["node1", "node2", "node3"].map((host) => ({ host }));
    const text = formatClusterFile({ ...defaultSpec, target: "ssh", hosts });
    const more = await parseClusterFile(text.replace("- node3\n", "- node3\n  - node4\n"), "");
    assert.deepEqual([more.hosts.length, more.supervisors], [4, { count: 3, slots: 4 }]);
    const fileText = formatClusterFile({ ...defaultSpec, target: "ssh", hosts, supervisors: { count: 1, slots: 4 } });
    assert.equal((await parseClusterFile(fileText, "")).supervisors.count, 1);
  });
});

it("cluster.yaml cannot name ZooKeeper 3.9.3, as a version, an archive or a folder", async () => {
  const read = (source: string) => parseClusterFile(`apache: { zookeeper: "${source}" }\n`, "/a/cluster.yaml");
  for (const source of ["3.9.3", "/a/apache-zookeeper-3.9.3-bin.tar.gz", "/a/apache-zookeeper-3.9.3-bin"])
    await assert.rejects(read(source), /must not be 3\.9\.3, which can lose data; use 3\.9\.7/, source);
  for (const source of ["3.9.7", "3.9.30"]) assert.equal((await read(source)).apache.zookeeper, source);
});

describe("the copy of cluster.yaml in a cluster's folder", () => {
  it("round-trips the text and the path of the user's file", () => {
    for (const source of [null, "/srv/lab 1/cluster.yaml", '/a"b\\c/图.yaml']) {
      const file = { text: "# mine\nname: a\n", source };
      assert.deepEqual(readCopy(formatClusterFileCopy(file)), file);
      assert.ok(formatClusterFileCopy(file).endsWith(file.text));
    }
  });
});
