/** Diagnoses a simulated cluster of the real daemons again and again. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { buildHealthReport, collectFacts, createHandBuiltSource } from "../../../../src/storm/health/index.ts";
import { RunningCluster } from "../../teaching/simulation/running-cluster.ts";

it("a healthy cluster shows no problem during a submit, two rebalances and a quiet hour", async () => {
  const running = new RunningCluster(1, 2);
  const { cluster, world, nimbus } = running;
  const { runtime } = world.start({ host: "laptop", name: "status" });
  const conf = cluster.createConf("laptop");
  const finish = <T>(work: Promise<T>) => world.finish(work, { what: "the request ends" });
  const watch = async (seconds: number, everyMs: number) => {
    const seen = new Set<string>();
    for (let ms = 0; ms < seconds * 1000; ms += everyMs) {
      const facts = await finish(collectFacts(runtime, { ...createHandBuiltSource(runtime, conf), isInside: true }));
      for (const { severity, what } of buildHealthReport(facts, "").problems)
        if (severity !== "resolved") seen.add(what.en);
      await world.run({ forMs: everyMs });
    }
    return [...seen];
  };
  for (const host of cluster.zooKeeper.hosts) cluster.zooKeeper.start(host);
  await running.startDaemons();
  await running.submit();
  assert.deepEqual(await watch(130, 1000), []);
  const [{ name } = assert.fail("no topology runs")] = await finish(nimbus.calls.getTopologySummaries());
  for (const options of [{ num_workers: 3, wait_secs: 0 }, { num_workers: 1 }]) {
    await finish(nimbus.calls.rebalance({ name, options }));
    assert.deepEqual(await watch(130, 1000), []);
    assert.equal(running.slots.length, options.num_workers);
  }
  assert.deepEqual(await watch(3600, 10_000), []);
  await running.waitForAcks();
  cluster.zooKeeper.kill("zk1");
  assert.match((await watch(2, 1000)).join(), /zookeeper1 on \S+ is not responding/);
});

it("a ZooKeeper election isn't reported as a lack of a leader", async () => {
  const running = new RunningCluster(1, 1);
  const { cluster, world } = running;
  await running.startDaemons();
  const { runtime } = world.start({ host: "laptop", name: "status" });
  const source = { ...createHandBuiltSource(runtime, cluster.createConf("laptop")), isInside: true };
  const listModes = () => [...cluster.zooKeeper.serving].map(([host, { role }]) => ({ host, mode: role?.mode }));
  cluster.zooKeeper.kill(listModes().find(({ mode }) => mode === "leader")?.host ?? assert.fail("no server leads"));
  await world.run({ forMs: 20 });
  const facts = await world.finish(collectFacts(runtime, source, "machines"), { what: "the diagnosis" });
  assert.deepEqual(
    buildHealthReport(facts, "").problems.map(({ code }) => code),
    ["SL-DOCTOR-SILENT"],
  );
});
