import { after, before, describe } from "node:test";
import { openSshHost } from "../../provision/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { describeHostContract } from "./host-contract.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { frequentRekeying, hostUser, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

describe("a host over SSH", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startSshHosts(1, frequentRekeying);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  describeHostContract(async () => {
    const [node1] = lab.hosts;
    return openSshHost({
      runtime: createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" }),
      name: "node1",
      address: node1?.address ?? "",
      user: hostUser.name,
      localUser: { name: "me", home: lab.localHome },
      acceptHostKey: async () => true,
    });
  });
});
