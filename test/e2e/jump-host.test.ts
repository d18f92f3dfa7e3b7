/** Tests commands that talk to the daemons of a cluster behind a jump host. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { serveThrift } from "../../src/network/rpc/index.ts";
import { Nimbus } from "../../src/platform/wire/thrift/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { nameBehind, type SshServer, startSshServer } from "../kit/ssh-server.ts";
import { assertThreeLines } from "./local-runs.ts";
import { runtime } from "./zookeeper-process.ts";

describe("a cluster behind a jump host", () => {
  /** Creates the home folder of a user whose cluster has one host, behind a jump host. */
  async function createHome(jump: SshServer, node: SshServer, nimbusPort: number): Promise<TemporaryDirectory> {
    const home = await createTemporaryDirectory();
    const folder = home.join(".storm-lab", "clusters", "far");
    await mkdir(`${folder}/conf`, { recursive: true });
    await mkdir(home.join(".ssh"));
    const known = jump.known + node.known.replace("127.0.0.1", nameBehind);
    await writeFile(home.join(".ssh", "known_hosts"), known);
    const host = `{ host: ${nameBehind}, port: ${node.port}, proxyJump: "127.0.0.1:${jump.port}" }`;
    const size = "zookeeper: { servers: 1 }\nsupervisors: { count: 0 }";
    await writeFile(`${folder}/cluster.yaml`, `name: far\ntarget: ssh\n${size}\nhosts: [${host}]\n`);
    const conf = `nimbus.seeds: [${nameBehind}]\nnimbus.thrift.port: ${nimbusPort}\n`;
    await writeFile(`${folder}/conf/storm.yaml`, conf);
    return home;
  }

  const start = (home: TemporaryDirectory, command: string) =>
    startStormLab([command], {
      cwd: home.path,
      env: { HOME: home.path, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" },
    });

  it("is reached through the jump host, from a host that can resolve nimbus's name", async () => {
    const leader = { host: nameBehind, port: 0, uptime_secs: 1, isLeader: true, version: "2.8.8" };
    const handlers = { getLeader: () => leader, getTopologySummaries: () => [] };
    await using nimbus = await serveThrift({ runtime, host: "127.0.0.1", port: 0, service: Nimbus, handlers });
    leader.port = nimbus.port;
    await using jump = await startSshServer();
    await using node = await startSshServer();
    await using home = await createHome(jump, node, nimbus.port);
    await using list = start(home, "list");
    await list.assertExit(0, timeouts.command);
    assert.equal(list.stdout, "No topologies running.\n");
    assert.deepEqual(jump.forwarded, [`${nameBehind}:${node.port}`]);
    assert.deepEqual(node.forwarded, [`${nameBehind}:${nimbus.port}`]);
  });

  it("fails with SL-HOST-FORWARD, without retries, when the jump host or the host refuses forwarding", async () => {
    await using open = await startSshServer();
    await using closed = await startSshServer({ forwards: "nothing" });
    for (const [jump, node] of [
      [closed, open],
      [open, closed],
    ] as const) {
      await using home = await createHome(jump, node, 1);
      await using list = start(home, "list");
      await list.assertExit(9, timeouts.command);
      assertThreeLines(list.stderr, "SL-HOST-FORWARD");
    }
  });

  it("lets Ctrl-C end a waiting command with 130 and no output when the jump host does not respond", async () => {
    await using jump = await startSshServer({ forwards: "silently" });
    await using node = await startSshServer();
    await using home = await createHome(jump, node, 1);
    await using ps = start(home, "ps");
    await eventually(async () => jump.forwarded[0], timeouts.command, "the way to the host to be asked for");
    ps.signal("SIGINT");
    await ps.assertExit(130, timeouts.command);
    assert.equal(ps.stdout + ps.stderr, "");
  });
});
