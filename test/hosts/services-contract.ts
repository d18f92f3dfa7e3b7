/** The contract of Kafka, Redis and MySQL on node1, for hosts and for containers. */
import assert from "node:assert/strict";
import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { fetchKafka } from "../../scripts/interop/apache-kafka-jars.ts";
import { resolveKafka } from "../../src/software/index.ts";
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
    assert.match(await run("up", "--with", "kafka,redis,mysql"), /Kafka +127.0.0.1:9092 on every node/);
    await getMachine().installClients?.();
  });

  it("get their topics and tables from `submit`, and serve the other nodes at localhost", async () => {
    await writeFile(join(getMachine().home, "shop.sql"), "CREATE TABLE tea (cups INT); INSERT INTO tea VALUES (7);");
    await run("submit", join(import.meta.dirname, "services-topology.ts"), "--sql", "shop.sql");
    assert.match(await run("kafka", "topics"), /^words +1 +0$/m);
    assert.equal(await pipe("茶\nmilk\n茶\n", "kafka", "send", "words"), "Sent 3 records to words.\n");
    await waitForCount(2);
    assert.equal(await pipe("SELECT cups FROM shop.tea", "ssh", "node3", "mysql --no-defaults -N -h 127.0.0.1"), "7\n");
  });

  it("have their data shown by `results`", async () => {
    const stored = /^counts \(Redis\): 3 total, 2 distinct\n +茶 +2\n[\s\S]*^shop\.tea \(MySQL\):\n +cups\n +7$/m;
    await eventually(async () => stored.exec(await run("results", "words"))?.[0], timeouts.cluster, "stored results");
  });

  it("are listed with their data in the plan of `down`", async () => {
    const plan = await run("down", "--dry-run");
    assert.match(plan, /Kafka will lose 1 topic \(words\); it is used by /);
    assert.match(plan, /Redis will lose \d+ keys \(.*counts.*\); it is used by /);
    assert.match(plan, /MySQL will lose 1 table \(shop\.tea\)$/m);
  });

  if (!hasOutages) return;

  it("are shown by `status`, even after a fault", async () => {
    await run("fault", "kill", "redis");
    assert.match(await run("status"), /^✓ Kafka: [\s\S]+^✗ redis1 on node1 is not running$/m);
  });

  it("keep their data over stop-all.sh and start-all.sh", async () => {
    const folder = join(getMachine().home, ".storm-lab", "clusters", "three");
    await start(join(folder, "stop-all.sh"));
    assert.doesNotMatch(await run("ps"), /running/);
    await start(join(folder, "start-all.sh"));
    assert.match(await readFile(join(folder, "cluster.yaml"), "utf8"), /^# A copy/);
    assert.match(await run("up"), /nothing to do/);
    await pipe("茶\n", "kafka", "send", "words");
    assert.equal(await run("kafka", "read", "words"), "茶\nmilk\n茶\n茶\n");
    await waitForCount(3);
    assert.doesNotMatch(await run("status"), /may be wrong/);
  });

  it("have a loss of their data reported, until it is acknowledged", async () => {
    const [, folder] = (await pipe("config get dir\n", "ssh", "node2", "redis-cli")).split("\n");
    assert.match(folder ?? "", /\/node1\/redis\/data$/);
    await run("stop", "redis");
    // Without its counter, the folder looks new. The data stay for later tests.
    await run("ssh", "node1", `rm ${folder}/storm-lab.counter`);
    await run("start", "redis");
    const problem = /^✗ the results of topology "words" may be wrong: Redis has lost all data/m;
    await eventually(async () => problem.exec(await run("status"))?.[0], timeouts.cluster, "the problem");
    await run("get-errors", "words", "--acknowledge");
    assert.doesNotMatch(await run("status"), problem);
  });
}
