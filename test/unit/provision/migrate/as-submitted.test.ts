/** Checks that a topology in nimbus is turned back into what was submitted. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { restoreSubmittedConf } from "../../../../provision/migrate/as-submitted.ts";

const cluster = { "topology.message.timeout.secs": 30, "topology.debug": false, "storm.zookeeper.port": 2181 };
const base = { num_workers: 3, owner: "ada", component_executors: new Map([["__acker", 3]]) };

describe("the conf of a topology that goes to another cluster", () => {
  it("omits the keys that nimbus and the cluster added", () => {
    const kept = {
      ...cluster,
      "storm.id": "words-1-7",
      "topology.name": "words",
      "topology.workers": 1,
      "topology.users": ["ada", null],
      "topology.submitter.user": "ada",
      "topology.kryo.register": {},
      "topology.max.task.parallelism": null,
    };
    assert.deepEqual(restoreSubmittedConf(kept, cluster, base), { "topology.workers": 3 });
  });

  it("keeps the keys that the user set, including empty values", () => {
    const own = { "topology.message.timeout.secs": 5, stopWords: [], "my.limit": 7 };
    assert.deepEqual(restoreSubmittedConf({ ...cluster, ...own }, cluster, base), { ...own, "topology.workers": 3 });
  });

  it("keeps the number of ackers if it differs from the default of one per worker", () => {
    const rebalanced = { ...base, component_executors: new Map([["__acker", 1]]) };
    assert.equal(restoreSubmittedConf({}, cluster, rebalanced)["topology.acker.executors"], 1);
  });

  it("keeps the user's blobs, and drops the blob of storm-lab itself", () => {
    const blobs = { "words.txt": { localname: "words" }, "storm-lab-1.tgz": { localname: "storm-lab" } };
    const conf = restoreSubmittedConf({ "topology.blobstore.map": blobs }, cluster, base);
    assert.deepEqual(conf["topology.blobstore.map"], { "words.txt": { localname: "words" } });
  });
});

it("topology.kryo.register is converted from a map back to a list", () => {
  const kept = { "topology.kryo.register": { A: null, B: "Packer" } };
  assert.deepEqual(restoreSubmittedConf(kept, {}, { num_workers: 1 })["topology.kryo.register"], [
    "A",
    { B: "Packer" },
  ]);
});
