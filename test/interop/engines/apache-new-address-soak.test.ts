/**
 * Tests a host's address change with Apache ZooKeeper 3.9.7, whose election port stays bound to the old address.
 * `test:all` has test/hosts/new-address.test.ts instead.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { preinstallProgram, startNamedHosts, startStormLab } from "../../hosts/control-machine.ts";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { shareZooKeeper } from "../shared-zookeeper.ts";

const version = "3.9.7";
const plan = `zookeeper: apache
exposeApache: true
apache: { zookeeper: "${version}" }
drpc: { count: 0 }
ui: { count: 0 }
`;

test("up restarts the Apache ZooKeeper of a host with a new address", { skip: interopSkipped }, async () => {
  await using lab = await startNamedHosts({}, plan);
  await preinstallProgram(lab);
  await shareZooKeeper(`${lab.localHome}/.storm-lab`, version);
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.job);
  await run("up", "--yes");
  must(lab.hosts[1], "node2").changeAddress();
  await using doctor = startStormLab(lab, "doctor");
  await doctor.assertExit(3, timeouts.largeCluster);
  assert.match(doctor.stdout, /✗ SL-DOCTOR-OLD-ADDRESS node2\W+zookeeper2 /);
  assert.deepEqual((await readSteps(run, "up", "--yes")).match(/node\d stop \w+/g), ["node2 stop zookeeper2"]);
  assert.equal(await readSteps(run, "up"), "");
});
