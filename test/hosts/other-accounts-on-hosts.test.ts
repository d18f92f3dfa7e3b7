/** Three hosts with all services, and workers in both languages. The owner is root on node3, and bob is everywhere. */

import assert from "node:assert/strict";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { isSettled, waitForStatus } from "../e2e/cluster-reports.ts";
import { copyStorm } from "../interop/shared-storm.ts";
import { eventually, isSoak, timeouts, waitForOutput } from "../kit/index.ts";
import { hostsHome, preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import {
  assertRefusedAll,
  assertStockClientsWork,
  copyStockClients,
  listSockets,
  submitBothLanguages,
} from "./other-accounts.ts";
import { useQuickJava } from "./quick-java.ts";
import { shareKafka } from "./services-contract.ts";
import { hostUser, type SshHostMachine, type SshHosts } from "./ssh-hosts.ts";

interface Row {
  readonly id: string;
  readonly node: string;
  readonly role: string;
  readonly ports: readonly number[];
  readonly isJava?: boolean;
}

const bob = 4712;
const setUp = `grep -q bob /etc/passwd || echo bob:x:${bob}:${bob}::/tmp:/bin/sh >>/etc/passwd`;
const sshPort = 22;

describe("other accounts on a cluster's hosts", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  const getHost = (number: number) => must(lab.hosts[number - 1], `host ${number}`);
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.job);
  const listRows = async () => JSON.parse(await run("ps", "-o", "json")) as Row[];
  const runAs = (host: SshHostMachine, uid: number, ...argv: string[]) =>
    waitForOutput(host.startInside("setpriv", [`--reuid=${uid}`, ...argv]), timeouts.command);
  const pingRedis = (uid: number) => runAs(getHost(2), uid, "redis-cli", "-h", getHost(1).address, "ping");
  const waitForHealth = () => waitForStatus(run, isSettled);

  before(async () => {
    lab = await startKnownHosts(useQuickJava({ setUp }));
    await preinstallProgram({ ...lab, hosts: lab.hosts.slice(0, 2) });
    await writeClusterFile(lab, "pace: storm\n");
    const file = join(lab.localHome, "cluster.yaml");
    await writeFile(file, (await readFile(file, "utf8")).replace(/\w+ }\n$/, "root }\n"));
    await Promise.all([shareKafka(lab.localHome), copyStorm(join(lab.localHome, ".storm-lab"))]);
    await run("up", "--with", "kafka,redis,mysql", "--yes");
    await submitBothLanguages(run, lab.localHome);
  });
  after(async () => {
    // This also ends the forwarder on this machine.
    await run("down", "--yes").finally(() => lab?.[Symbol.asyncDispose]());
  });

  it("are refused by every socket of every host", async () => {
    const listAll = async () => {
      const workers = (await listRows()).filter(({ role }) => role === "worker");
      const tables = await Promise.all(lab.hosts.map(listSockets));
      const all = lab.hosts.flatMap((owner, index) => tables[index]?.map((each) => ({ ...each, owner })) ?? []);
      const isListening = ({ node, ports }: Row) =>
        all.some(({ owner, port }) => owner.name === node && port === ports[0]);
      return workers.length === 4 && workers.every(isListening)
        ? all.filter(({ port }) => port !== sshPort)
        : undefined;
    };
    const sockets = await eventually(listAll, timeouts.largeCluster, "all workers to listen");
    for (const from of lab.hosts) {
      const targets = sockets.flatMap(({ owner, host, port }) => {
        if (!host.startsWith("127.")) return [`${owner.address}:${port}`];
        return owner === from ? [`${host}:${port}`] : [];
      });
      const explained = await assertRefusedAll(from, bob, targets, /storm-lab allow user:bob /);
      for (const port of [6379, 3306, 8080]) assert.ok(explained.includes(`${getHost(1).address}:${port}`), `${port}`);
    }
    // A silent socket may have closed the connection only because it didn't understand the request.
    for (const { owner, port } of sockets.filter(({ host, port }) => !host.startsWith("127.") && port !== 6629)) {
      const lines = await runAs(
        owner,
        0,
        "grep",
        "-rhI",
        `to port ${port}\\b.*private`,
        join(owner.disk, hostsHome, "clusters"),
      );
      assert.match(lines, /"bob" on |another or an unknown user/, `${owner.name}:${port}`);
    }
  });

  it("don't keep the owner's workers and stock clients out", async () => {
    const readReports = () =>
      Promise.all([2, 3].map((number) => readFile(join(getHost(number).disk, "tmp/spout"), "utf8").catch(() => "")));
    const areAcked = async () => (await readReports()).some((report) => report.split(" ")[1] === "50") || undefined;
    await eventually(areAcked, timeouts.largeCluster, "the Java workers' tuples to be acked");
    assert.equal(await run("drpc", "call", "exclamation", "hello"), "hello!\n");
    await copyStockClients(lab.shared);
    // The clients on node3 come from another host and another account, so they pass every check.
    for (const host of isSoak ? lab.hosts : [getHost(3)])
      await assertStockClientsWork(host, host === getHost(3) ? 0 : hostUser.id, lab.shared, getHost(1).address);
    assert.match(await run("kafka", "topics"), new RegExp(`^orders +1 +${isSoak ? 300 : 100}$`, "m"));
  });

  it("are admitted by the command in their refusal", async () => {
    const [, command = ""] = /storm-lab (allow .+)/.exec(await pingRedis(bob)) ?? [];
    assert.equal(command, "allow user:bob --cluster three");
    await run(...command.split(" "));
    assert.equal(await pingRedis(bob), "PONG\n");
    await run("allow", "user:bob", "--remove");
    assert.notEqual(await pingRedis(bob), "PONG\n");
  });

  it("get nothing from another host's daemons by taking a stopped daemon's port", async () => {
    await run("stop", "proxy1");
    const script = `const server = require("net").createServer((socket) => {
      socket.on("data", () => console.log("got data")).on("error", () => {}).on("close", () => console.log("closed"));
    }).listen(6379, "${getHost(1).address}", () => console.log("listening"));`;
    const node = join(lab.shared, "node");
    await copyFile(process.execPath, node);
    await using impostor = getHost(1).startInside("setpriv", [`--reuid=${bob}`, node, "-e", script]);
    await impostor.waitForLine(/listening/, timeouts.command);
    await runAs(getHost(2), hostUser.id, "redis-cli", "set", "secret", "1").catch(() => {});
    await impostor.waitForLine(/closed|got data/, timeouts.command);
    assert.doesNotMatch(impostor.stdout, /got data/);
    await impostor.kill();
    await run("start", "proxy1");
  });

  it("cause no second failure when a daemon of any kind is killed", async () => {
    // same-codes.test.ts kills Storm's own daemons.
    const repeated = isSoak ? ["zookeeper2", "nimbus1", "supervisor1", "drpc1", "mysql1"] : [];
    for (const id of [...repeated, "ui1", "proxy2", "redis1", "kafka1"]) {
      await run("fault", "kill", id);
      const { problems } = JSON.parse(await run("status", "-o", "json")) as { problems: Problem[] };
      const blamed = problems.flatMap(({ subject }) => ("daemon" in subject ? [subject.daemon] : []));
      assert.deepEqual([...new Set(blamed)], [id], JSON.stringify(problems));
      await run("start", id);
      await waitForHealth();
    }
    assert.doesNotMatch(await run("logs", "-n", "1000"), /access daemon does not answer/);
  });

  it("stay refused, and the owner admitted, while a host's daemons are dead", async () => {
    await run("kill", "java-words", "-w", "0");
    await run("fault", "kill", "node2");
    assert.equal(await pingRedis(hostUser.id), "PONG\n");
    for (const signal of ["KILL", "TERM"]) {
      await run("ssh", "node2", `kill -${signal} $(cat clusters/three/run/access2.pid)`);
      assert.equal(await pingRedis(hostUser.id), "PONG\n");
    }
    assert.match(await pingRedis(bob), /allow user:bob /);
    await run("ssh", "node2", "kill -STOP $(cat clusters/three/run/access2.pid)");
    await run("fault", "heal");
    assert.equal(await pingRedis(hostUser.id), "PONG\n");
    await waitForHealth();
  });

  it("don't stop the owner's commands from entering through a host that has rebooted", async () => {
    await getHost(1).powerOff();
    await getHost(1).powerOn();
    assert.match(await run("zk", "ls", "/storm"), /^supervisors$/m);
  });
});
