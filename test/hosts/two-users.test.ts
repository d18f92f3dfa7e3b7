/** Two accounts share a server, and log in over SSH. The first has a cluster at Storm's usual ports. */
import assert from "node:assert/strict";
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { exitCodes, must } from "../../src/platform/base/index.ts";
import { timeouts } from "../kit/index.ts";
import { program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { type Account, type SharedServer, startSharedServer } from "./shared-server/server.ts";

describe("two accounts on one server", { skip: hostsSkipped }, () => {
  let server: SharedServer;
  let owner: Account;
  let guest: Account;
  const nimbusOptions = `-c 'nimbus.seeds=["127.0.0.1"]' -c nimbus.thrift.port=6627`;

  async function runFailing(script: string, exitCode: number): Promise<string> {
    await using command = guest.start(script);
    await command.assertExit(exitCode, timeouts.command);
    return command.stderr;
  }

  before(async () => {
    server = await startSharedServer(2);
    owner = must(server.students[0], "the owner");
    guest = must(server.students[1], "the guest");
    await copyFile(program, join(server.shared, "storm-lab"));
    await server.root.run(`install -D ${server.shared}/storm-lab /opt/storm-lab/storm-lab; storm-lab version`);
    await owner.run(`storm-lab up --zookeeper 1 --supervisors 1
      storm-lab submit --name homework ${server.wordCount} --input /etc/passwd`);
  });
  after(() => server?.[Symbol.asyncDispose]());

  it("tells the other account whose cluster it is, whichever protocol it uses", async () => {
    const submit = `submit --name homework --replace ${server.wordCount} --input /etc/passwd`;
    for (const command of [submit, `kill homework ${nimbusOptions}`, "zk create /x", "drpc call exclamation hello"]) {
      const error = await runFailing(`storm-lab ${command}`, exitCodes.access);
      assert.match(error, /SL-NOT-ALLOWED .*\bstudent1\b[\s\S]*storm-lab allow user:student2 /);
    }
    assert.match(await owner.run("storm-lab list"), /^homework +ACTIVE/m);
  });

  it("admits the other account on request, but only to a cluster that it names", async () => {
    await assert.rejects(owner.run("storm-lab allow user:studnet2"), /✗ SL-\S+ .*\bstudnet2\b/);
    assert.ok((await owner.run("storm-lab allow user:student2 --service nimbus")).includes(nimbusOptions));
    assert.match(await guest.run(`storm-lab list ${nimbusOptions}`), /^homework +ACTIVE/m);
    assert.match(await runFailing("storm-lab kill homework", exitCodes.noCluster), /SL-CLUSTER-OTHER /);
    assert.match(
      await runFailing("storm-lab zk ls / --server 127.0.0.1:2181", exitCodes.access),
      /SL-NOT-ALLOWED .*\bstudent1\b/,
    );
    await owner.run("storm-lab allow user:student2 --remove");
    await runFailing(`storm-lab list ${nimbusOptions}`, exitCodes.access);
  });

  it("does not report a classmate's cluster as a problem", async () => {
    assert.doesNotMatch(await guest.run("storm-lab doctor || :"), /SL-DOCTOR-PORT/);
  });

  it("names the classmate who has taken a stopped cluster's ports, and moves the cluster", async () => {
    await owner.run("storm-lab down --keep-data --yes");
    await guest.run("storm-lab up --zookeeper 1 --supervisors 1; storm-lab stop ui");
    await assert.rejects(owner.run("storm-lab open --print"), /SL-CLUSTER-OTHER/);
    await assert.rejects(owner.run("storm-lab start"), /SL-PORT-BUSY .*\bstudent2\b/);
    assert.equal((await owner.run("storm-lab doctor || :")).match(/SL-DOCTOR-PORT .*\bstudent2\b/g)?.length, 1);
    // Only the UI can start, so that the cluster is partly running.
    await owner.run(".storm-lab/clusters/classroom/start-all.sh || :");
    assert.match(await owner.run("storm-lab up --yes; storm-lab list"), / 2181\b.* \d+-\d+[\s\S]*^homework/m);
  });
});
