/** Checks which daemons a container restarts, its health status, and the `image` and `mounts` settings. */

import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { listProcessStates, readSteps } from "../e2e/cluster-reports.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { type ContainerLab, startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

const node1 = "storm-lab-three-node1";
const folder = "/export/server/storm-lab/clusters/three";
const small = "name: three\ntarget: containers\nzookeeper: { servers: 1 }\nsupervisors: { count: 0 }\n";

describe("the daemons of a container", { skip: hostsSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
    await writeFile(lab.folder.join("cluster.yaml"), small);
    await run("up", "--yes");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(lab.stormLab(...args), timeouts.largeCluster);
  const listRows = async () => JSON.parse(await run("ps", "-o", "json")) as ProcessRow[];
  const getPid = async (id: string) =>
    must(
      (await listRows()).find((row) => row.id === id),
      id,
    ).pid;
  const listStopped = async () => (await listRows()).filter(({ pid }) => pid === null).map(({ id }) => id);
  const waitForNewProcess = (id: string, old: number | null) =>
    eventually(async () => ![null, old].includes(await getPid(id)) || undefined, timeouts.cluster, `another ${id}`);
  const waitForHealth = (expected: RegExp) => {
    const format = "{{.State.Health.Status}} {{range .State.Health.Log}}{{json .Output}}{{end}}";
    const isShown = async () =>
      expected.test((await lab.docker("inspect", "--format", format, node1)).join()) || undefined;
    return eventually(isShown, timeouts.largeCluster, `the health ${expected}`);
  };

  it("restart after a crash, with increasing backoff while they cannot run", async () => {
    const old = await getPid("drpc1");
    const yaml = `${folder}/node1/conf/storm.yaml`;
    await run("ssh", "node1", `cp ${yaml} /tmp/good && echo '[' >>${yaml} && kill -9 ${old}`);
    const listStarts = async () => {
      await using logs = lab.engine.startInside("docker", [
        "--host",
        lab.engine.environment.DOCKER_HOST,
        "logs",
        "-t",
        node1,
      ]);
      await logs.assertExit(0, timeouts.command);
      const lines = `${logs.stdout}${logs.stderr}`.split("\n").filter((line) => line.includes(" drpc1 "));
      return lines.length < 4 ? undefined : lines.map((line) => Date.parse(line.split(" ")[0] ?? "")).sort();
    };
    const [, , third = 0, fourth = 0] = await eventually(listStarts, timeouts.largeCluster, "four starts of drpc1");
    assert.ok(fourth - third >= 7000, `the third pause was ${fourth - third} ms`);
    await run("stop", "drpc1");
    await assert.rejects(run("start", "drpc1"), /SL-DAEMON-ENDED drpc1 .*storm\.yaml/);
    await run("ssh", "node1", `cat /tmp/good >${yaml}`);
    await waitForNewProcess("drpc1", old);
  });

  it("stay down after stop and fault kill, even if the container restarts, and its health check lists them", async () => {
    await waitForHealth(/^healthy /);
    await run("stop", "drpc1");
    await run("fault", "kill", "nimbus1");
    await lab.docker("restart", node1);
    await waitForHealth(/^unhealthy .*"nimbus1 ([^\\]+)\\ndrpc1 \1\\n"$/);
    assert.deepEqual(await listStopped(), ["nimbus1", "drpc1"]);
  });

  it("are started by start, together with their stopped container", async () => {
    await lab.docker("stop", node1);
    assert.deepEqual(JSON.parse(await run("start", "-o", "json")), {
      started: ["zookeeper1", "nimbus1", "drpc1", "ui1"],
    });
    assert.deepEqual(await listStopped(), []);
  });

  it("are shown as stopped when their container was killed, and up starts it", async () => {
    await lab.docker("kill", node1);
    assert.match(await listProcessStates(run), /^nimbus1 node1 stopped$/m);
    assert.match(await readSteps(run, "up", "--yes"), /^node1 machine$/m);
  });

  it("are reported as paused when their container is, and start resumes them", async () => {
    const before = await getPid("nimbus1");
    await lab.docker("pause", node1);
    await assert.rejects(run("ssh", "node1", "true"), /SL-HOST-LOST .*node1.+storm-lab start/s);
    await run("start");
    assert.equal(await getPid("nimbus1"), before);
  });

  it("are stopped and started by the scripts, too", async () => {
    const zkServer = `${folder}/zk-cluster/8001/bin/zkServer.sh`;
    const listKept = () => run("ssh", "node1", `cd ${folder}/run && echo *.keep *.lock`);
    await run("ssh", "node1", `${zkServer} stop`);
    assert.equal(await listKept(), "access1.keep drpc1.keep nimbus1.keep ui1.keep *.lock\n");
    await run("ssh", "node1", `${folder}/stop-all.sh`);
    assert.equal(await listKept(), "*.keep *.lock\n");
    await run("ssh", "node1", `${zkServer} start && ${folder}/start-all.sh`);
    assert.equal(await listKept(), "access1.keep drpc1.keep nimbus1.keep ui1.keep zookeeper1.keep *.lock\n");
  });

  it("stay down after a plan has removed them, while the others still restart", async () => {
    await writeFile(lab.folder.join("cluster.yaml"), `${small}drpc: { count: 0 }\ncontainers: { memory: 2g }\n`);
    // The recreated container is already starting the old daemons while `up` makes its plan.
    assert.match(await readSteps(run, "up", "--yes"), /^node1 replace-machine$/m);
    assert.deepEqual(await lab.docker("inspect", "--format", "{{.HostConfig.Memory}}", node1), [`${2 * 1024 ** 3}`]);
    const old = await getPid("ui1");
    await run("ssh", "node1", `kill -9 ${old}`);
    await waitForNewProcess("ui1", old);
    assert.equal(await run("ssh", "node1", "ps -e -o args= | grep -c ' drp[c] ' || :"), "0\n");
  });

  it("run in the user's image with a mounted folder, and an invalid image or mount changes nothing", async () => {
    const keys = "drpc: { count: 0 }\ncontainers: { memory: 2g, image: mine:1, mounts: [./texts:/texts:ro] }\n";
    await writeFile(lab.folder.join("cluster.yaml"), `${small}${keys}`);
    const before = await listRows();
    await assert.rejects(run("up", "--yes"), /SL-CONTAINER-MOUNT/);
    await mkdir(lab.folder.join("texts"));
    await writeFile(lab.folder.join("texts", "a.txt"), "from here\n");
    await assert.rejects(run("up", "--yes"), /SL-CONTAINER-IMAGE.+docker pull mine:1/s);
    await run("ssh", "node1", "mv /usr/bin/sed /usr/bin/sed.away");
    await lab.docker("commit", node1, "mine:1");
    await run("ssh", "node1", "mv /usr/bin/sed.away /usr/bin/sed");
    await assert.rejects(run("up", "--yes"), /SL-CONTAINER-IMAGE .*mine:1.* sed\b/);
    for (const mounts of ["./texts:/texts, ./texts:/texts/", "./texts:/export/server/storm-lab/clusters"]) {
      await writeFile(lab.folder.join("cluster.yaml"), `${small}containers: { mounts: [${mounts}] }\n`);
      await assert.rejects(run("up", "--yes"), /SL-CONTAINER-MOUNT .* \/(texts|export)/);
    }
    await writeFile(lab.folder.join("cluster.yaml"), `${small}${keys}`);
    assert.deepEqual(await listRows(), before);
    await run("ssh", "node1", "echo in the image >/mark");
    await lab.docker("commit", "--change", 'ENTRYPOINT ["/bin/false"]', "--change", "USER 7", node1, "mine:1");
    assert.match(await readSteps(run, "up", "--yes"), /^node1 replace-machine$/m);
    const text = await run("ssh", "node1", "cat /mark /texts/a.txt; touch /texts/b 2>/dev/null || echo read-only");
    assert.equal(text, "in the image\nfrom here\nread-only\n");
    assert.equal(await readSteps(run, "up", "--yes"), "");
    await run("down", "--yes");
    assert.equal((await lab.docker("images", "--quiet", "mine:1")).length, 1);
  });
});
