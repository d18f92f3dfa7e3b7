import { join } from "node:path";
import { after, before, describe } from "node:test";
import { repositoryRoot } from "../kit/index.ts";
import { describeClusterContract } from "./cluster-contract.ts";
import { type ContainerLab, startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

describe("a cluster in three containers", { skip: hostsSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
  });
  after(() => lab?.[Symbol.asyncDispose]());

  describeClusterContract(
    () => ({
      topology: join(repositoryRoot, "labs", "02-word-count", "solution", "topology.ts"),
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
  );
});
