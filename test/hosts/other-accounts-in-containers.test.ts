/** Three containers with all services, and workers in both languages. The cluster's owner is root. */
import assert from "node:assert/strict";
import { mkdir, readFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { isLoopback, parseTcpTable } from "../../src/runtime/index.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { type ContainerLab, startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import {
  assertRefusedAll,
  assertStockClientsWork,
  copyStockClients,
  listSockets,
  submitBothLanguages,
} from "./other-accounts.ts";
import { shareKafka } from "./services-contract.ts";

const nobody = 65_534;
const nodes = ["node1", "node2", "node3"];

describe("other accounts on the machine of a cluster in containers", { skip: hostsSkipped }, () => {
  let lab: ContainerLab;
  const run = (...args: string[]) => waitForOutput(lab.stormLab(...args), timeouts.job);
  const getPage = (uid: number) => {
    const argv = [`--reuid=${uid}`, "curl", "-s", "--noproxy", "*", "http://127.0.0.1:8080/api/v1/topology/summary"];
    return waitForOutput(lab.engine.startInside("setpriv", argv), timeouts.command);
  };

  before(async () => {
    lab = await startContainerLab();
    await shareKafka(lab.folder.path);
    await run("up", "--with", "kafka,redis,mysql", "--pace", "storm", "--yes");
    await submitBothLanguages(run, lab.folder.path);
  });
  after(() => run("down", "--yes").finally(() => lab?.[Symbol.asyncDispose]()));

  it("are refused by every socket of the machine", async () => {
    const targets = (await listSockets(lab.engine)).map(({ host, port }) => `${host}:${port}`);
    const explained = await assertRefusedAll(lab.engine, nobody, targets, /storm-lab allow user:nobody /);
    for (const port of [6379, 3306, 8080, 7010]) assert.ok(explained.includes(`127.0.0.1:${port}`), `${port}`);
    const log = await readFile(lab.folder.join(".storm-lab/clusters/three/forwarder/forwarder.log"), "utf8");
    for (const target of targets.filter((each) => !each.endsWith(":6629")))
      assert.match(log, new RegExp(`"nobody" to port ${target.split(":")[1]}\\b`));
  });

  it("are refused by every socket at the containers' own addresses", async () => {
    const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
    const containers = await lab.docker(
      "inspect",
      "--format",
      format,
      ...nodes.map((node) => `storm-lab-three-${node}`),
    );
    const listAll = async () => {
      const tables = await Promise.all(nodes.map((node) => run("ssh", node, "cat /proc/net/tcp /proc/net/tcp6")));
      const targets = tables.flatMap((table, index) =>
        parseTcpTable(table)
          .filter(({ state, localAddress }) => state === "listening" && !isLoopback(localAddress))
          .map(({ localPort }) => `${containers[index]}:${localPort}`),
      );
      return targets.filter((each) => /:670\d$/.test(each)).length === 4 ? targets : undefined;
    };
    const targets = await eventually(listAll, timeouts.largeCluster, "all workers to listen");
    const explained = await assertRefusedAll(lab.engine, nobody, targets, /storm-lab allow [\d.]+ /);
    for (const port of [6379, 3306, 8080]) assert.ok(explained.includes(`${containers[0]}:${port}`), `${port}`);
  });

  it("don't keep the owner's stock clients out", async () => {
    assert.equal(await run("drpc", "call", "exclamation", "hello"), "hello!\n");
    const clients = lab.folder.join("clients");
    await mkdir(clients);
    await copyStockClients(clients);
    await assertStockClientsWork(lab.engine, 0, clients, "127.0.0.1");
    assert.match(await run("kafka", "topics"), /^orders +1 +100$/m);
  });

  it("are admitted by the command in their refusal", async () => {
    const [, command = ""] = /storm-lab (allow .+)/.exec(await getPage(nobody)) ?? [];
    assert.equal(command, "allow user:nobody --service ui --cluster three");
    await run(...command.split(" "));
    assert.match(await getPage(nobody), /"java-words"/);
  });

  it("don't keep the owner's commands out after the forwarder has ended, as in a reboot", async () => {
    const pid = await readFile(lab.folder.join(".storm-lab/clusters/three/forwarder/forwarder.pid"), "utf8");
    process.kill(Number(pid), "SIGKILL");
    await eventually(
      async () => !(await listSockets(lab.engine)).some(({ port }) => port === 8080) || undefined,
      timeouts.process,
      "its end",
    );
    assert.match(await run("list"), /^java-words +ACTIVE/m);
  });
});
