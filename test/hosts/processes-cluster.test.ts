import { readdir, writeFile } from "node:fs/promises";
import { after, before, describe } from "node:test";
import { createTemporaryDirectory, startProcess, type TemporaryDirectory } from "../kit/index.ts";
import { describeClusterContract } from "./cluster-contract.ts";
import { program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

describe("a cluster of processes on this machine", { skip: hostsSkipped }, () => {
  let home: TemporaryDirectory;
  before(async () => {
    home = await createTemporaryDirectory();
    // These ports cannot clash with other tests, because `up --ports free` uses none below 10000.
    await writeFile(home.join("cluster.yaml"), "name: three\nports: 9600\n");
  });
  after(() => home?.[Symbol.asyncDispose]());

  const listContents = (folder: string) => readdir(folder).catch(() => []);
  describeClusterContract(
    () => ({
      javaNodes: [],
      stormLab: (...args) => {
        const env = { HOME: home.path, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
        return startProcess(program, args, { cwd: home.path, env });
      },
      listLeftovers: async (node = "") =>
        listContents(home.join(".storm-lab", "clusters", ...(node === "" ? [] : ["three", node]))),
    }),
    null,
  );
});
