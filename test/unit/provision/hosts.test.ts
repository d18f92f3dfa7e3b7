/** Tests what is done with the responses of hosts, and what `down` removes there. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { layoutCluster } from "../../../provision/cluster/layout.ts";
import { listClusterParts } from "../../../provision/cluster/node-part.ts";
import { callNode } from "../../../provision/hosts/call-node.ts";
import { applyDownOnHosts } from "../../../provision/hosts/down.ts";
import { defaultSpec, type ProvisionContext } from "../../../provision/index.ts";
import { checkHostResults } from "../../../provision/operations/host-log-results.ts";
import { planDown } from "../../../provision/plan/make-plan.ts";
import type { Host } from "../../../provision/site/host.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

const layout = layoutCluster(defaultSpec, "/lab/clusters/classroom", true);

describe("a call of storm-lab on a host", () => {
  function call(...lines: object[]) {
    const run = async (_: unknown, { onLine }: { onLine: (line: string) => void }) => {
      for (const line of lines) onLine(JSON.stringify(line));
      return { code: 0, stdout: "", stderr: "" };
    };
    const host = { name: "node1", home: "/lab", run } as unknown as Host;
    return callNode(host, { operation: "observe", layout, files: [], folders: [] });
  }

  it("returns the response in the last line of output", async () => {
    assert.deepEqual(await call({ answer: { files: [] } }), { files: [] });
  });

  it("fails when the program exits without a response", async () => {
    await assert.rejects(call(), { code: "SL-HOST-PROGRAM" });
  });
});

describe("logs on hosts", () => {
  const error = { code: "SL-CLUSTER-TARGET", message: "no log", why: "", hints: [], retriable: false, trace: [] };
  const found = { host: "node1", code: 0, stdout: "", stderr: "" };
  const unknown = { host: "node2", code: 2, stdout: "", stderr: `${JSON.stringify({ error })}\n` };
  const empty = { host: "node3", code: 127, stdout: "", stderr: "sh: storm-lab: not found\n" };

  it("are reported as unknown only if no host knows them", () => {
    assert.throws(() => checkHostResults("wc", { ended: [unknown], lost: [] }), { code: "SL-CLUSTER-TARGET" });
    assert.throws(() => checkHostResults("wc", { ended: [unknown, empty], lost: [] }), {
      code: "SL-HOST-PROGRAM",
      message: "the logs of node3 could not be read: sh: storm-lab: not found",
    });
  });

  it("report a host that failed while another responded", () => {
    const { failures } = checkHostResults("wc", { ended: [found, unknown, empty], lost: [] });
    assert.deepEqual(
      failures.map(({ message }) => message),
      ["the logs of node3 could not be read: sh: storm-lab: not found"],
    );
  });
});

describe("`down` on SSH hosts", () => {
  for (const keepsData of [true, false]) {
    it(keepsData ? "removes nothing there with --keep-data" : "removes the cluster's folder on each host", async () => {
      const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
      const { runtime } = world.start({ host: "laptop" });
      const scripts: string[] = [];
      const released: boolean[] = [];
      const host = { run: async ([, , script = ""]: string[]) => void scripts.push(script) };
      const hosts = {
        getHost: async () => host,
        release: async (_: unknown, keep: boolean) => void released.push(keep),
      };
      const parts = listClusterParts(layout).map((part) => ({ ...part, actions: [] }));
      const { actions } = planDown(
        "classroom",
        layout.folder,
        { running: new Map(), workers: new Map() },
        keepsData,
        false,
      );
      const plan = { summary: "", actions: [{ kind: "hosts", operation: "down", parts }, ...actions] };
      const down = applyDownOnHosts({ runtime, hosts } as unknown as ProvisionContext, layout, plan as never, {
        onStep: () => {},
      });
      await world.finish(down, { what: "down ends" });
      assert.equal(scripts.filter((script) => script.startsWith("rm -rf")).length, keepsData ? 0 : 3);
      assert.deepEqual(released, [keepsData]);
    });
  }
});
