/** The contract of Kafka, Redis and MySQL on node1, for hosts and for containers. */

import assert from "node:assert/strict";
import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { fetchKafka } from "../../scripts/interop/apache-kafka-jars.ts";
import { resolveKafka } from "../../src/software/index.ts";
import {
  findPart,
  findProblem,
  listProcessStates,
  readLosses,
  readStatus,
  readSteps,
  waitForStatus,
} from "../e2e/cluster-reports.ts";
import { totalsPattern } from "../e2e/output-patterns.ts";
import { eventually, type RunningProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { program } from "./control-machine.ts";

export interface ServicesMachine {
  /** The user's home folder, with the cluster.yaml of the cluster `three`. */
  readonly home: string;
  /** Runs a program in `home`. */
  start(argv: readonly string[]): RunningProcess;
  /** Installs the services' clients on node2 and node3 after `up`. Omitted if they are already installed. */
  installClients?(): Promise<void>;
}

/** Lines of cluster.yaml that leave out what the services do not need. */
export const fewDaemons = "zookeeper: { servers: 1 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";

/** Gives a user Kafka's jars, so that `up` downloads nothing. */
export async function shareKafka(home: string): Promise<void> {
  await cp(await fetchKafka(), resolveKafka(join(home, ".storm-lab")).home, { recursive: true });
}

/**
 * Registers the contract tests, which leave the cluster running with all three services. The outages run the same code
 * on every kind of node, so only one target needs `hasOutages`.
 */
export function describeServicesContract(getMachine: () => ServicesMachine, { hasOutages = false } = {}): void {
  const start = (...argv: string[]) => waitForOutput(getMachine().start(argv), timeouts.largeCluster);
  const run = (...args: string[]) => start(program, ...args);
  const pipe = (text: string, ...args: string[]) => start("sh", "-c", 'printf %s "$0" | "$@"', text, program, ...args);
  const waitForCount = (count: number) => {
    const read = () => pipe(`get 'counts:["茶"]'\n`, "ssh", "node2", "redis-cli");
    return eventually(
      async () => (await read()) === `${count}\n` || undefined,
      timeouts.largeCluster,
      `the count ${count}`,
    );
  };

  it("are started by `up`", async () => {
    await shareKafka(getMachine().home);
    assert.match(await run("up", "--with", "kafka,redis,mysql"), /Kafka +\D*127.0.0.1:9092\W.*node1/);
    await getMachine().installClients?.();
  });

  it("get their topics and tables from `submit`, and serve the other nodes at localhost", async () => {
    await writeFile(join(getMachine().home, "shop.sql"), "CREATE TABLE tea (cups INT); INSERT INTO tea VALUES (7);");
    await run("submit", join(import.meta.dirname, "services-topology.ts"), "--sql", "shop.sql");
    assert.match(await run("kafka", "topics"), /^words +1 +0$/m);
    assert.match(await pipe("茶\nmilk\n茶\n", "kafka", "send", "words"), /^(?=.*\bwords\b).* 3 /);
    await waitForCount(2);
    assert.equal(await pipe("SELECT cups FROM shop.tea", "ssh", "node3", "mysql --no-defaults -N -h 127.0.0.1"), "7\n");
  });

  it("have their data shown by `results`", async () => {
    const rows = / +茶 +2\n[\s\S]*^shop\.tea ?\WMySQL\W+\n +cups\n +7$/;
    const stored = totalsPattern(/counts ?\WRedis\W/, 3, 2, rows);
    await eventually(async () => stored.exec(await run("results", "words"))?.[0], timeouts.cluster, "stored results");
  });

  it("are listed with their data in the plan of `down`", async () => {
    const losses = await readLosses(run, "down");
    const describe = (name: string) => JSON.stringify(losses.find(({ service }) => service === name));
    assert.match(describe("kafka"), /"deleted","contents":\{.*\["words"\].*"usedBy":\["words"\]/);
    assert.match(describe("redis"), /"deleted","contents":\{.*counts.*"usedBy":\["words"\]/);
    assert.match(describe("mysql"), /"deleted","contents":\{.*\["shop\.tea"\].*"usedBy":\[\]/);
  });

  if (!hasOutages) return;

  it("are shown by `status`, even after a fault", async () => {
    await run("fault", "kill", "redis");
    const status = await readStatus(run);
    assert.equal(findPart(status, "kafka")?.severity, null);
    assert.ok(findProblem(status, "SL-DOCTOR-STOPPED", "redis1", "node1"), JSON.stringify(status));
  });

  it("keep their data over stop-all.sh and start-all.sh", async () => {
    const folder = join(getMachine().home, ".storm-lab", "clusters", "three");
    await start(join(folder, "stop-all.sh"));
    assert.doesNotMatch(await listProcessStates(run), /running/);
    await start(join(folder, "start-all.sh"));
    assert.match(await readFile(join(folder, "cluster.yaml"), "utf8"), /^# .*\/cluster\.yaml/);
    assert.equal(await readSteps(run, "up"), "");
    await pipe("茶\n", "kafka", "send", "words");
    assert.equal(await run("kafka", "read", "words"), "茶\nmilk\n茶\n茶\n");
    await waitForCount(3);
    assert.equal(findProblem(await readStatus(run), "SL-DOCTOR-RESULTS"), undefined);
  });

  it("have a loss of their data reported, until it is acknowledged", async () => {
    const [, folder] = (await pipe("config get dir\n", "ssh", "node2", "redis-cli")).split("\n");
    assert.match(folder ?? "", /\/node1\/redis\/data$/);
    await run("stop", "redis");
    // Without its counter, the folder looks new. The data stay for later tests.
    await run("ssh", "node1", `rm ${folder}/storm-lab.counter`);
    await run("start", "redis");
    await waitForStatus(
      run,
      (status) => findProblem(status, "SL-DOCTOR-RESULTS", "words", "Redis")?.severity === "error",
    );
    await run("get-errors", "words", "--acknowledge");
    assert.equal(findProblem(await readStatus(run), "SL-DOCTOR-RESULTS"), undefined);
  });
}
