import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Placement } from "../../../../src/storm/submit/states/placement.ts";
import { requireSourceFiles } from "../../../../src/storm/submit/states/probe-hosts.ts";
import savedCounts from "../../../kit/saved-counts/topology.ts";

for (const kind of ["bolt", "memory", "file-spout"]) {
  describe(`the source files of a restored topology (${kind})`, () => {
    const { components } = savedCounts(["/data/in.txt", kind]).topology.description;
    const refusal = { code: "SL-DATA-ELSEWHERE", message: /in\.txt, .* on node2 but not on node3/ };

    /** When the savepoint was taken, the topology was reading the file on node2. */
    const check = (hostsWithFiles: readonly string[], placement: Partial<Placement> = {}) =>
      requireSourceFiles(
        async (host) => ({ databases: [], hasFiles: [hostsWithFiles.includes(host)] }),
        { topologyName: "words", hosts: ["node2", "node3"], chosenHost: null, followsFiles: true, ...placement },
        components,
        ["node2"],
      );

    it("may exist on just one host, if the topology can run on that host", async () => {
      await check(["node2"]);
      await check(["node2"], { chosenHost: "node2" });
      await assert.rejects(check(["node2"], { chosenHost: "node3" }), refusal);
    });

    it("must be on every host with Apache Storm", async () => {
      await check(["node2", "node3"], { followsFiles: false });
      await assert.rejects(check(["node2"], { followsFiles: false }), refusal);
    });

    it("must be copied from a host that has left, unless the user chooses another one", async () => {
      await assert.rejects(check([], { hosts: ["node3"] }), refusal);
      await check(["node3"], { hosts: ["node3"] });
      await check([], { hosts: ["node3"], chosenHost: "node3" });
    });
  });
}
