import { after, before, describe } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { timeouts } from "../kit/index.ts";
import {
  changeProgram,
  preinstallProgram,
  startKnownHosts,
  startStormLab,
  writeClusterFile,
} from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { describeOutagesContract } from "./outages-contract.ts";
import type { SshHostMachine, SshHosts } from "./ssh-hosts.ts";

describe("a word count on SSH hosts with outages", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts();
    await preinstallProgram(lab);
    await writeClusterFile(lab, "pace: classroom\n");
    await using up = startStormLab(lab, "up", "--yes");
    await up.assertExit(0, timeouts.largeCluster);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const getHost = (node: string): SshHostMachine =>
    must(
      lab.hosts.find(({ name }) => name === node),
      node,
    );

  describeOutagesContract(() => ({
    stormLab: (...args) => startStormLab(lab, ...args),
    shared: { there: lab.shared, here: lab.shared },
    unplug: async (node) => getHost(node).unplug(),
    plug: async (node) => getHost(node).plug(),
    powerOff: (node) => getHost(node).powerOff(),
    powerOn: (node) => getHost(node).powerOn(),
    changePrograms: async () => {
      for (const { disk } of lab.hosts) await changeProgram(disk);
    },
  }));
});
