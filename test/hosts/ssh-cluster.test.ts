import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { describeClusterContract } from "./cluster-contract.ts";
import { changeProgram, preinstallProgram, startKnownHosts, startStormLab } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";

describe("a cluster on three hosts over SSH", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts(useQuickJava({ setUp: '[ "$1" != node3 ] || mount -t tmpfs none /usr/lib/jvm' }));
    await preinstallProgram(lab);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  describeClusterContract(
    () => ({
      javaNodes: ["node2"],
      stormLab: (...args) => startStormLab(lab, ...args),
      listLeftovers: async (node) => {
        const hosts = lab.hosts.filter(({ name }) => node === undefined || name === node);
        const homes = await Promise.all(hosts.map(({ disk }) => readdir(join(disk, "home", hostUser.name))));
        return homes.flat().filter((name) => name !== ".ssh");
      },
    }),
    () => changeProgram(must(lab.hosts[0], "node1").disk),
  );
});
