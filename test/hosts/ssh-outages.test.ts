import { after, before, describe } from "node:test";
import { must } from "../../src/base/index.ts";
import { timeouts } from "../kit/index.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { outagesContract } from "./outages-contract.ts";
import type { SshHostMachine, SshHosts } from "./ssh-hosts.ts";
import { changeProgram, startKnownHosts, startStormLab, writeClusterFile } from "./steering.ts";

describe("a word count on SSH hosts with outages", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts();
    await writeClusterFile(lab, "pace: classroom\n");
    await using up = startStormLab(lab, "up", "--yes");
    await up.assertExit(0, timeouts.largeCluster);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const host = (node: string): SshHostMachine =>
    must(
      lab.hosts.find(({ name }) => name === node),
      node,
    );

  outagesContract(() => ({
    stormLab: (...words) => startStormLab(lab, ...words),
    shared: { there: lab.shared, here: lab.shared },
    unplug: async (node) => host(node).unplug(),
    plug: async (node) => host(node).plug(),
    powerOff: (node) => host(node).powerOff(),
    powerOn: (node) => host(node).powerOn(),
    changePrograms: async () => {
      for (const { disk } of lab.hosts) await changeProgram(disk);
    },
  }));
});
