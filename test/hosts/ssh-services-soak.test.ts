/** Tests the services on SSH hosts. `test:all` has test/hosts/missing-programs.test.ts instead. */
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import type { UiPipeline, UiResponses } from "../../src/storm/client/index.ts";
import { readSteps } from "../e2e/cluster-reports.ts";
import { shareDownloads } from "../kit/conda.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { hostsHome, preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "./control-machine.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";
import { describeServicesContract, fewDaemons } from "./services-contract.ts";
import type { SshHosts } from "./ssh-hosts.ts";

const setUp = `if [ "$1" = node1 ]; then
  mount -t tmpfs none /usr/lib/jvm
  for file in /usr/bin/redis-server /usr/sbin/mariadbd; do mount --bind /dev/null $file; done
fi`;

describe("Kafka, Redis and MySQL on hosts", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts(useQuickJava({ setUp }), 4);
    // Host 2 stays empty, to show that a refused `up` installs nothing.
    await preinstallProgram({ ...lab, hosts: [getHost(1), getHost(3)] });
    shareDownloads(join(lab.localHome, ".storm-lab"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const getHost = (number: number) => must(lab.hosts[number - 1], `host ${number}`);
  const useHosts = (...numbers: number[]) =>
    writeClusterFile(
      lab,
      fewDaemons.replace("ui: { count: 0 }\n", ""),
      numbers.map((number) => getHost(number).address),
    );
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const assertRefused = async (expected: RegExp) => {
    await using up = startStormLab(lab, "up", "--with", "kafka,redis,mysql");
    await up.waitForLine(expected, timeouts.command);
    assert.equal(await run("clusters", "-o", "json"), "[]\n");
    assert.deepEqual(await readdir(join(getHost(2).disk, hostsHome)), []);
  };
  /** Returns the responses of Kafka, Redis and MySQL on host `to` to requests from host `from`. */
  const ask = async (from: number, to: number): Promise<string[]> => {
    const targets = [9092, 6379, 3306].map((port) => `${getHost(to).address} ${port}`);
    const args = [join(import.meta.dirname, "stranger.ts"), getHost(from).address, ...targets];
    return JSON.parse(await waitForOutput(getHost(from).startInside(process.execPath, args), timeouts.command));
  };
  const noListeners = ["ECONNREFUSED", "ECONNREFUSED", "ECONNREFUSED"];

  it("reuse the software that is installed on node1, and install what is missing", async () => {
    const listPlanned = async () =>
      (await readSteps(run, "up", "--with", "kafka,redis,mysql", "--dry-run")).match(
        /(?<=packages )(OpenJDK|Redis|MySQL)/g,
      );
    await useHosts(4, 2, 3);
    assert.equal(await listPlanned(), null);
    await useHosts(1, 2, 3);
    assert.deepEqual(await listPlanned(), ["OpenJDK", "Redis", "MySQL"]);
  });

  it("are refused before any change if a port is in use on a node", async () => {
    await using other = getHost(3).startInside("redis-server", ["--bind", "127.0.0.1", "--save", ""]);
    await other.waitForLine(/Ready to accept/, timeouts.process);
    await assertRefused(/SL-SERVICE-RUNS .* node3:6379/);
  });

  describeServicesContract(() => ({ home: lab.localHome, start: (argv) => startAtHome(lab.localHome, argv) }), {
    hasOutages: true,
  });

  it("are shown by the UI, with the lag of a topology that does not read", async () => {
    const get = async <T>(path: string): Promise<T> => {
      const url = `http://${getHost(1).address}:8080/api/v1/${path}`;
      const args = ["-e", "fetch(process.argv[1]).then((answer) => answer.text()).then(console.log)", url];
      return JSON.parse(await waitForOutput(getHost(1).startInside(process.execPath, args), timeouts.command));
    };
    const { daemons } = await get<UiResponses["storm-lab/health"]>("storm-lab/health");
    assert.deepEqual(
      daemons.flatMap(({ id, title, isUp }) => (isUp && /^(kafka|redis|mysql)/.test(id) ? title : [])),
      ["Kafka", "Redis", "MySQL"],
    );
    const { id, name } = must(
      (await get<UiResponses["topology/summary"]>("topology/summary")).topologies[0],
      "a topology",
    );
    const waitForLag = (isRight: (lag: number) => boolean, before?: () => Promise<unknown>) => {
      const probe = async () => {
        await before?.();
        const { components } = await get<UiPipeline>(`storm-lab/topology/${id}/pipeline`);
        return components.find(({ lag }) => typeof lag === "number" && isRight(lag));
      };
      return eventually(probe, timeouts.largeCluster, "the lag");
    };
    await waitForLag((lag) => lag === 0);
    await run("deactivate", name);
    // Keep sending, because the worker may read the first records before it sees the deactivation.
    await waitForLag(
      (lag) => lag > 0,
      () => run("kafka", "send", "words", join(lab.localHome, "shop.sql")),
    );
  });

  it("answer the cluster's hosts, and a fourth machine only once it is on the allow list", async () => {
    const assertAnswered = async (from: number) => {
      const [kafka = "", redis, mysql = ""] = await ask(from, 1);
      assert.ok(kafka.includes("\0\0\0\x01\0\0"), "Kafka repeats the number of the request, without an error");
      assert.equal(redis, "+PONG\r\n");
      assert.match(mysql, /5\.7\.\d+/);
    };
    await assertAnswered(2);
    await run("allow", getHost(4).address, "--service", "ui", "--yes");
    const [kafka, ...explained] = await ask(4, 1);
    assert.equal(kafka, "");
    for (const refusal of explained) assert.ok(refusal.includes(`storm-lab allow ${getHost(4).address} `), refusal);
    assert.deepEqual(await ask(4, 2), noListeners);
    await run("allow", getHost(4).address, "--yes");
    await assertAnswered(4);
  });

  it("are stopped by `down`", async () => {
    await run("down", "--yes");
    for (const host of lab.hosts)
      assert.doesNotMatch(
        await waitForOutput(host.startInside("ss", ["-ltn"]), timeouts.process),
        /:(9092|6379|3306) /,
      );
  });
});
