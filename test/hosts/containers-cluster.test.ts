import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { isSettled, listProcessStates, waitForStatus } from "../e2e/cluster-reports.ts";
import { isSoak, timeouts, waitForOutput } from "../kit/index.ts";
import { describeClusterContract } from "./cluster-contract.ts";
import { type ContainerLab, startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { repairEmptyNode1 } from "./second-day/outages.ts";

describe("a cluster in three containers", { skip: hostsSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
  });
  after(() => lab?.[Symbol.asyncDispose]());

  describeClusterContract(
    () => ({
      javaNodes: ["node2", "node3"],
      stormLab: lab.stormLab,
      listLeftovers: async (node) => {
        const only = node === undefined ? [] : ["--filter", `label=storm-lab.node=${node}`];
        const images = node === undefined ? await lab.docker("images", "--all", "--quiet") : [];
        return [
          ...(await lab.docker("ps", "--all", "--quiet", ...only)),
          ...(await lab.docker("volume", "ls", "--quiet", ...only)),
          ...images,
        ];
      },
    }),
    () => lab.changeProgram("node1"),
    describeOutages,
    { hasJavaCase: isSoak },
  );

  function describeOutages(): void {
    const run = (...args: string[]) => waitForOutput(lab.stormLab(...args), timeouts.largeCluster);
    const waitForWorkers = async () => {
      await waitForStatus(run, (status) => status.topologies[0]?.status === "ACTIVE" && isSettled(status));
      assert.equal((await listProcessStates(run)).match(/^worker .* running$/gm)?.length, 2);
    };

    it("comes back by itself after a restart of the engine", async () => {
      await lab.engine.restart();
      await waitForWorkers();
    });

    it("gets its topology back after node1 has lost its volume", async () => {
      await lab.docker("rm", "--force", "storm-lab-three-node1");
      await lab.docker("volume", "rm", "storm-lab-three-node1");
      await repairEmptyNode1(run);
      await waitForWorkers();
    });
  }
});
