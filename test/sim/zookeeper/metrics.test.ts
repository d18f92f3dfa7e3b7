/** Tests a ZooKeeper server's metrics for Prometheus: they are served where zoo.cfg says, and agree with `mntr`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Runtime } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { openZooKeeper, ownSessionAdapter, sendFourLetterWord } from "../../../src/zookeeper/index.ts";
import { parseZooConfig } from "../../../src/zookeeper/server/config/config.ts";
import { startServer } from "../../../src/zookeeper/server/main.ts";
import { scrapeMetrics } from "../../kit/prometheus.ts";

const provider = "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
const ids = [1, 2, 3] as const;
const deadlineMs = 60_000;

class Ensemble {
  readonly world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  readonly client: Runtime;
  readonly #pids = new Map<number, number>();

  /** `lines` are added to every zoo.cfg. */
  constructor(lines: readonly string[]) {
    for (const id of ids) this.#start(id, lines);
    this.client = this.world.start({ host: "client" }).runtime;
  }

  #start(id: number, lines: readonly string[]): void {
    const servers = ids.map((each) => `server.${each}=zk${each}:2888:3888`);
    const common = ["tickTime=200", "initLimit=10", "syncLimit=5", "dataDir=/data", "clientPort=2181"];
    const text = [...common, "4lw.commands.whitelist=*", ...servers, ...lines].join("\n");
    const { pid } = this.world.start({
      host: `zk${id}`,
      program: async (runtime) => {
        await runtime.fs.makeDirectory("/data");
        await runtime.fs.writeFile("/data/myid", Buffer.from(String(id)));
        await (await startServer(runtime, parseZooConfig(text, "zoo.cfg"))).failed;
        return 0;
      },
    });
    this.#pids.set(id, pid);
  }

  kill(id: number): void {
    this.world.kill(this.#pids.get(id) ?? 0);
  }

  finish<T>(promise: Promise<T>, what: string): Promise<T> {
    return this.world.finish(promise, { what, deadlineMs });
  }

  async fetchMntr(id: number): Promise<Map<string, string>> {
    const pending = sendFourLetterWord(this.client, { host: `zk${id}`, port: 2181 }, "mntr", 5000);
    const lines = (await this.finish(pending, "mntr")).split("\n").filter((line) => line.startsWith("zk_"));
    return new Map(lines.map((line) => line.slice("zk_".length).split("\t") as [string, string]));
  }

  scrape(id: number, port = 7000) {
    return this.finish(scrapeMetrics(this.client, `zk${id}`, port), "the metrics");
  }

  /** Opens a client that writes and stays connected. */
  async use(): Promise<void> {
    const client = openZooKeeper(
      this.client,
      { servers: ids.map((id) => `zk${id}:2181`).join(), sessionTimeoutMs: 4000 },
      ownSessionAdapter,
    );
    for (const name of ["a", "b", "c"]) await this.finish(client.create(`/${name}`, Buffer.from(name)), "a node");
    await this.finish(client.getData("/a"), "its data");
  }

  async fetchRoles(): Promise<Map<string, number>> {
    const roles = new Map<string, number>();
    for (const id of ids) roles.set((await this.fetchMntr(id)).get("server_state") ?? "none", id);
    return roles;
  }
}

describe("a ZooKeeper server's metrics", () => {
  it("match the names and values of mntr, on a leader and on a follower", async () => {
    const ensemble = new Ensemble([provider]);
    await ensemble.use();
    const roles = await ensemble.fetchRoles();
    for (const role of ["leader", "follower"]) {
      const id = roles.get(role) ?? 0;
      const scraped = await ensemble.scrape(id);
      const monitored = await ensemble.fetchMntr(id);
      const values = [...scraped.values()].flatMap(({ samples }) =>
        samples.map(({ name, value }) => [name, value] as const),
      );
      const steady = ["znode_count", "ephemerals_count", "quorum_size", "global_sessions", "approximate_data_size"];
      for (const name of steady)
        assert.equal(new Map(values).get(name), Number(monitored.get(name)), `${role} ${name}`);
      const expected = [...monitored].flatMap(([name, value]) => {
        if (/^(avg|min|max)_(readlatency|updatelatency|fsynctime|snapshottime)$/.test(name)) return [];
        if (/^(cnt|sum)_/.test(name)) return [name.replace(/^cnt_(.*)/, "$1_count").replace(/^sum_(.*)/, "$1_sum")];
        return Number.isNaN(Number(value)) ? [] : [name];
      });
      const own = ["process_start_time_seconds", "storm_lab_uptime_seconds"];
      assert.deepEqual(values.map(([name]) => name).sort(), [...expected, ...own].sort(), role);
      assert.equal(scraped.get("fsynctime")?.type, "summary");
      assert.equal(scraped.get("connection_request_count")?.type, "counter");
      assert.equal(scraped.get("packets_sent")?.type, "gauge", "as with Apache's");
      assert.deepEqual(
        [scraped.has("synced_followers"), scraped.has("learner_commit_received_count")],
        [role === "leader", role === "follower"],
      );
    }
    assert.equal((await ensemble.scrape(roles.get("leader") ?? 0)).get("synced_followers")?.samples[0]?.value, 2);
  });

  it("have no gauges while it looks for a leader", async () => {
    const ensemble = new Ensemble([provider]);
    await ensemble.use();
    const [last] = [...(await ensemble.fetchRoles()).values()];
    for (const id of ids) if (id !== last) ensemble.kill(id);
    await ensemble.world.run({ forMs: 10_000 });
    const scraped = await ensemble.scrape(last ?? 0);
    assert.deepEqual([scraped.has("znode_count"), scraped.has("outstanding_requests")], [false, false]);
    assert.ok((scraped.get("bytes_received_count")?.samples[0]?.value ?? 0) > 0);
  });

  it("are served at the address in zoo.cfg, and are off by default", async () => {
    const elsewhere = new Ensemble([provider, "metricsProvider.httpPort=7070"]);
    await elsewhere.use();
    assert.ok((await elsewhere.scrape(1, 7070)).has("bytes_received_count"));
    await assert.rejects(elsewhere.scrape(1), /ECONNREFUSED/);
    const silent = new Ensemble(["metricsProvider.httpPort=7000"]);
    await silent.use();
    await assert.rejects(silent.scrape(1), /ECONNREFUSED/);
    const local = new Ensemble([provider, "metricsProvider.httpHost=127.0.0.1"]);
    await local.use();
    await assert.rejects(local.scrape(1), /ECONNREFUSED/);
  });
});
