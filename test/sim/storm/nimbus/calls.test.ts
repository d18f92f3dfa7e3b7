/** Tests individual nimbus calls: what they refuse, what they store, and what they leave behind. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { KeyNotFoundException, type LogLevel } from "../../../../src/platform/wire/thrift/index.ts";
import { listFolderIfExists } from "../../../../src/runtime/index.ts";
import { TransactionalZnodes } from "../../../../src/storm/cluster-state/index.ts";
import { getTransactionalSettings, StormConf } from "../../../../src/storm/conf/index.ts";
import { getFileOffsetsPath, stateKeys } from "../../../../src/storm/topology/index.ts";
import { buildJavaWordCountThrift, buildWordCountThrift as wordCount } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

type Conf = Readonly<Record<string, unknown>>;
type Call = Parameters<NimbusFixture["call"]>[0];

const meta = { acl: [] };

async function setUp(conf: Conf = {}, supervisors = ["s1"]) {
  const fixture = new NimbusFixture(1);
  const nimbus = fixture.startNimbus("n1", { "storm.local.dir": "/local", ...conf });
  await fixture.until(() => nimbus.leads, "nimbus leads");
  for (const id of supervisors) fixture.startSupervisor(id);
  const run = (forMs: number) => fixture.world.run({ forMs });
  await run(200);
  const call = fixture.call.bind(fixture);
  const { fs } = fixture.world.start({ host: "n1" }).runtime;
  const listFiles = async (path: string): Promise<string[]> => {
    if ((await fs.stat(path))?.kind === "file") return [path];
    return (await Promise.all((await listFolderIfExists(fs, path)).map((name) => listFiles(`${path}/${name}`)))).flat();
  };
  return {
    fixture,
    nimbus,
    call,
    run,
    fs,
    listFiles: (folder: string) => fixture.finish(listFiles(`/local/${folder}`)),
    countLogs: (pattern: RegExp) => fixture.logs.filter((line) => pattern.test(line)).length,
    listHosts: async (id: string) => [
      ...((await fixture.finish(fixture.state.getAssignment(id)))?.node_host.values() ?? []),
    ],
    /** Returns the topology's id after a round of scheduling. */
    async submit(name: string, topologyConf: Conf = {}, topology = wordCount()) {
      await fixture.submit(name, topology, topologyConf);
      await run(200);
      return (await call((calls) => calls.getTopologySummaryByName({ name }))).id;
    },
    async kill(name: string) {
      await call((calls) => calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } }));
      await run(200);
    },
    createBlob: (key: string) =>
      call(async (calls) => calls.finishBlobUpload({ session: await calls.beginCreateBlob({ key, meta }) })),
  };
}

describe("a submit", () => {
  it("is refused with its reason, and stores no blob", async () => {
    const { fixture, call, submit, listFiles } = await setUp();
    const java = buildJavaWordCountThrift();
    for (const [topology, conf, reason] of [
      [{ ...wordCount(), spouts: new Map() }, {}, /has no spout/],
      [wordCount(), { "topology.blobstore.map": { words: {} } }, /"words" of topology.blobstore.map does not exist/],
      [{ ...java, storm_version: "1.2.3" }, {}, /storm version 1\.2\.3/],
      [java, {}, /a node with Java 17 or later.*s1: none/],
    ] as const)
      await assert.rejects(submit("wc", conf, topology), reason);
    const request = { name: "wc", uploadedJarLocation: "/elsewhere.jar", jsonConf: "{}", topology: wordCount() };
    await assert.rejects(
      call((calls) => calls.submitTopology(request)),
      /upload it again/,
    );
    assert.deepEqual([await fixture.finish(fixture.state.listBlobKeys()), await listFiles("blobs")], [[], []]);
  });

  it("waits for replication up to the topology's time limit, and its blobs are not cleaned up meanwhile", async () => {
    const { fixture, submit, listHosts, countLogs } = await setUp({ "nimbus.topology.blobstore.deletion.delay.ms": 1 });
    const startMs = fixture.world.nowMs;
    const id = await submit("wc", { "topology.min.replication.count": 2, "topology.max.replication.wait.time.sec": 4 });
    assert.equal(Math.floor((fixture.world.nowMs - startMs) / 1000), 4);
    assert.deepEqual([await listHosts(id), countLogs(/replication count of 2 not achieved/)], [["s1"], 1]);
  });

  it("waits for replication indefinitely if the time limit is -1", async () => {
    const { fixture, call, submit } = await setUp();
    fixture.world.at(fixture.world.nowMs + 2000, () => fixture.startNimbus("n2"));
    const id = await submit("wc", {
      "topology.min.replication.count": 2,
      "topology.max.replication.wait.time.sec": -1,
    });
    assert.equal((await call((calls) => calls.getTopologySummary({ id }))).replication_count, 2);
  });

  it("keeps the state stored under the topology's name, unless it is a fresh submit", async () => {
    const { fixture, call, submit, kill } = await setUp();
    const znodes = new TransactionalZnodes(
      fixture.client,
      getTransactionalSettings(new StormConf({ "storm.zookeeper.servers": fixture.zk.hosts })),
    );
    const runOnce = async (conf: Conf) => {
      const id = await submit("wc", conf);
      const stored = JSON.parse(await call((calls) => calls.getTopologyConf({ id })));
      await kill("wc");
      assert.equal(stored[stateKeys.fresh], undefined);
      return [
        stored[stateKeys.generation],
        stored[stateKeys.earlierComponents]?.sort(),
        await fixture.finish(znodes.get(getFileOffsetsPath("wc"))),
      ];
    };
    const stateful = { [stateKeys.kind]: "keyed", "topology.state.provider": "sqlite" };
    const components = ["count", "sentences", "split"];
    await fixture.finish(znodes.set(getFileOffsetsPath("wc"), "7"));
    assert.deepEqual(await runOnce({}), [undefined, undefined, "7"]);
    assert.deepEqual(await runOnce(stateful), [0, [], "7"]);
    assert.deepEqual(await runOnce(stateful), [0, components, "7"]);
    const [generation, ...rest] = await runOnce({ ...stateful, [stateKeys.fresh]: true });
    assert.deepEqual([generation > 0, ...rest], [true, [], null]);
    assert.deepEqual(await runOnce(stateful), [generation, components, null]);
    fixture.world.setClockSkew("n1", -60_000);
    assert.deepEqual(await runOnce({ [stateKeys.fresh]: true }), [generation + 1, [], null]);
    // A Trident state in a database survives a fresh submit, so its FileSpout's position must survive too.
    await fixture.finish(znodes.set(getFileOffsetsPath("wc"), "7"));
    assert.equal((await runOnce({ [stateKeys.kind]: "database", [stateKeys.fresh]: true })).at(-1), "7");
  });

  it("has its upload removed after nimbus.inbox.jar.expiration.secs", async () => {
    const { submit, run, listFiles } = await setUp({
      "nimbus.inbox.jar.expiration.secs": 3,
      "nimbus.cleanup.inbox.freq.secs": 1,
    });
    await submit("wc");
    for (const count of [1, 0]) {
      await run(2000);
      assert.equal((await listFiles("nimbus/inbox")).length, count);
    }
  });
});

describe("the blob store", () => {
  it("rejects missing blobs, invalid keys, and ended sessions", async () => {
    const { call, createBlob, listFiles } = await setUp();
    const key = "missing";
    const onMissing: Call[] = [
      (calls) => calls.beginUpdateBlob({ key }),
      (calls) => calls.setBlobMeta({ key, meta }),
      (calls) => calls.getBlobReplication({ key }),
      (calls) => calls.beginBlobDownload({ key }),
      (calls) => calls.deleteBlob({ key }),
    ];
    for (const use of onMissing)
      await assert.rejects(call(use), (error) => KeyNotFoundException.is(error), String(use));
    for (const bad of [".", "..", "a/b", "k".repeat(241)]) await assert.rejects(createBlob(bad), /valid blob key/);
    await createBlob("k".repeat(240));
    await call(async (calls) => {
      const isOver = /does not exist \(or timed out\)/;
      const chunk = new Uint8Array(1);
      const list = await calls.listBlobs({ session: "" });
      const [key = ""] = list.keys;
      await calls.listBlobs(list);
      await assert.rejects(calls.listBlobs(list), isOver);
      const download = await calls.beginBlobDownload({ key });
      await calls.downloadBlobChunk(download);
      await assert.rejects(calls.downloadBlobChunk(download), isOver);
      for (const end of [calls.finishBlobUpload, calls.cancelBlobUpload]) {
        const session = await calls.beginUpdateBlob({ key });
        await end({ session });
        await assert.rejects(calls.uploadBlobChunk({ session, chunk }), isOver);
      }
      const location = await calls.beginFileUpload();
      await calls.finishFileUpload({ location });
      await assert.rejects(calls.uploadChunk({ location, chunk }), isOver);
      await assert.rejects(calls.finishFileUpload({ location }), isOver);
    });
    assert.equal((await listFiles("blobs")).length, 2, "a blob has a file of data and one of metadata");
  });

  it("keeps a blob that a topology maps, and deletes it from the disk afterwards", async () => {
    const { call, createBlob, submit, kill, listFiles } = await setUp();
    for (const key of ["words", "other-words"]) await createBlob(key);
    await submit("wc", { "topology.blobstore.map": { words: {} } });
    await assert.rejects(
      call((calls) => calls.deleteBlob({ key: "words" })),
      /from under active topology wc/,
    );
    await call((calls) => calls.deleteBlob({ key: "other-words" }));
    await kill("wc");
    await call((calls) => calls.deleteBlob({ key: "words" }));
    assert.doesNotMatch((await listFiles("blobs")).join(), /words/);
  });

  it("is changed only on the leader, and a follower copies the metadata", async () => {
    const { fixture, call, run, createBlob } = await setUp();
    const key = "words";
    await createBlob(key);
    await call((calls) => calls.setBlobMeta({ key, meta: { acl: [], replication_factor: 2 } }));
    fixture.startNimbus("n2");
    await run(1000);
    const writes: Call[] = [
      (calls) => calls.beginCreateBlob({ key: "new", meta }),
      (calls) => calls.beginUpdateBlob({ key }),
      (calls) => calls.setBlobMeta({ key, meta }),
      (calls) => calls.beginFileUpload(),
    ];
    for (const use of writes) await assert.rejects(call(use, "n2"), /not a leader/, String(use));
    assert.equal((await call((calls) => calls.getBlobMeta({ key }), "n2")).settable.replication_factor, 2);
    const { nimbuses } = await call((calls) => calls.getClusterInfo(), "n2");
    assert.deepEqual(nimbuses.map(({ host, isLeader, uptime_secs }) => [host, isLeader, uptime_secs < 5]).sort(), [
      ["n1", true, true],
      ["n2", false, true],
    ]);
  });
});

describe("scheduling", () => {
  it("places a topology only on the host that it names, and does not repeat its pushes or log lines", async () => {
    const { fixture, submit, listHosts, run, countLogs } = await setUp({}, ["s1", "s2"]);
    const id = await submit("wc", { "storm-lab.topology.host": "s2", "topology.workers": 2 });
    await submit("lost", { "storm-lab.topology.host": "s3" });
    await run(3000);
    assert.deepEqual([await listHosts(id), await fixture.finish(fixture.state.listAssignmentIds())], [["s2"], [id]]);
    assert.deepEqual(
      [...fixture.supervisors.values()].map(({ pushed }) => pushed),
      [0, 1],
    );
    assert.deepEqual(
      [/Setting new assignment .*: s2 6700 6701 /, /info Topology wc/, /warn Topology lost/].map(countLogs),
      [1, 1, 1],
    );
  });

  it("gives a Java topology a node with Java, a slot that no worker still uses, and time to start", async () => {
    const { fixture, call, submit, run, countLogs } = await setUp();
    const scheduler_meta = new Map([["storm-lab.java.version", "17"]]);
    fixture.state.keepSupervisor("s2", 1000, () => ({
      time_secs: 0,
      hostname: "s2",
      meta: [6700, 6701],
      used_ports: [6700],
      scheduler_meta,
    }));
    await run(200);
    const id = await submit("wc", {}, buildJavaWordCountThrift());
    await run(13_000);
    const { executors } = await call((calls) => calls.getTopologyInfo({ id }));
    assert.deepEqual(new Set(executors.map(({ host, port }) => `${host}:${port}`)), new Set(["s2:6701"]));
    assert.equal(countLogs(/Setting new assignment/), 1);
    assert.notEqual(await fixture.finish(fixture.state.getCredentials(id)), null);
  });

  it("gives the slots of a killed topology to a waiting one at once", async () => {
    const { submit, kill, listHosts } = await setUp({ "nimbus.monitor.freq.secs": 100 });
    assert.deepEqual(await listHosts(await submit("first", { "topology.workers": 2 })), ["s1"]);
    const id = await submit("second");
    assert.deepEqual(await listHosts(id), []);
    await kill("first");
    assert.deepEqual(await listHosts(id), ["s1"]);
  });

  it("falls back to the default scheduler when a scheduler's file fails, and runs the file again when it changes", async () => {
    const { fixture, call, submit, run, fs, listHosts, countLogs } = await setUp({
      "storm.scheduler": "/local/mine.ts",
    });
    let runs = 0;
    fixture.world.registerProgram("thread", async () => ++runs);
    const id = await submit("wc");
    const readStatus = async () => (await call((calls) => calls.getTopologySummary({ id }))).sched_status ?? "";
    assert.deepEqual(await listHosts(id), ["s1"]);
    assert.match(await readStatus(), /mine\.ts cannot be read/);
    for (const version of [1, 2]) {
      await fixture.finish(fs.writeFile("/local/mine.ts", Buffer.from(`// ${version}`)));
      await run(3000);
      assert.equal(runs, version);
    }
    assert.match(await readStatus(), /mine\.ts ends without a result/);
    assert.equal(countLogs(/n1 error .*ends without a result/), 1);
  });
});

describe("changing a topology", () => {
  it("a rebalance sets its resources, and keeps its status, its id and its tasks", async () => {
    const { call, submit, run } = await setUp();
    const id = await submit("wc", { "topology.acker.executors": 0, "topology.version": "v2" });
    await call((calls) => calls.deactivate({ name: "wc" }));
    const topology_resources_overrides = new Map([["split", new Map([["topology.component.cpu.pcore.percent", 50]])]]);
    const options = {
      topology_resources_overrides,
      num_executors: new Map([["split", 1]]),
      topology_conf_overrides: '{"storm.id":"other"}',
    };
    await call((calls) => calls.rebalance({ name: "wc", options }));
    const readSummary = () => call((calls) => calls.getTopologySummary({ id }));
    await run(2500);
    assert.equal((await readSummary()).status, "REBALANCING", "it waits for the message timeout of three seconds");
    await run(1000);
    const { status, num_tasks, num_executors, requested_cpu, topology_version, uptime_secs } = await readSummary();
    assert.deepEqual(
      [status, num_tasks, num_executors, requested_cpu, topology_version],
      ["INACTIVE", 5, 4, 50 + 3 * 10, "v2"],
    );
    const info = await call((calls) => calls.getTopologyInfo({ id }));
    for (const secs of [uptime_secs, info.uptime_secs]) assert.ok(secs >= 3 && secs <= 5, `${secs} s`);
    assert.equal(JSON.parse(await call((calls) => calls.getTopologyConf({ id })))["storm.id"], id);
  });

  it("a kill removes its code after the deletion delay, and leaves it in the history", async () => {
    const { call, submit, kill, run, listFiles, countLogs } = await setUp({
      "nimbus.topology.blobstore.deletion.delay.ms": 3000,
    });
    const ids = [await submit("a"), await submit("b")];
    await kill("a");
    await kill("b");
    await run(2000);
    assert.equal((await listFiles("blobs")).length, 2 * 3 * 2);
    const [id = ""] = ids;
    const onKilled: Call[] = [
      (calls) => calls.getTopologySummary({ id }),
      (calls) => calls.getTopologyInfo({ id }),
      (calls) => calls.sendSupervisorWorkerHeartbeat({ heatbeat: { storm_id: id, executors: [], time_secs: 1 } }),
    ];
    for (const use of onKilled) await assert.rejects(call(use), /is not alive/, String(use));
    await run(25_000);
    assert.deepEqual([await listFiles("blobs"), countLogs(/Cleaning up/)], [[], 2]);
    await assert.rejects(
      call((calls) => calls.getLogConfig({ name: id })),
      /is not alive/,
    );
    await assert.rejects(
      call((calls) => calls.setLogConfig({ name: id, config: {} })),
      /is not alive/,
    );
    assert.deepEqual((await call((calls) => calls.getTopologyHistory({}))).topo_ids, ids);
  });

  it("setting log levels keeps the other loggers, and only a level with a timeout expires", async () => {
    const { fixture, call, submit } = await setUp();
    const name = await submit("wc");
    const set = (logger: string, level: LogLevel) =>
      call((calls) => calls.setLogConfig({ name, config: { named_logger_level: new Map([[logger, level]]) } }));
    for (const [logger, secs] of [
      ["timed", 30],
      ["lasting", 0],
      ["removed", 0],
    ] as const)
      await set(logger, { action: "UPDATE", target_log_level: "DEBUG", reset_log_level_timeout_secs: secs });
    await set("removed", { action: "REMOVE" });
    await assert.rejects(set("", { action: "UPDATE" }), /Use ROOT/);
    const { named_logger_level: levels = [] } = await call((calls) => calls.getLogConfig({ name }));
    const secsLeft = [...levels].map(([logger, { reset_log_level_timeout_epoch: endMs }]) => [
      logger,
      endMs && Math.round((endMs - fixture.client.clock.nowMs()) / 1000),
    ]);
    assert.deepEqual(Object.fromEntries(secsLeft), { timed: 30, lasting: undefined });
  });
});

describe("a query", () => {
  it("allows only names that are valid and free", async () => {
    const { call, submit } = await setUp();
    await submit("wc-1");
    for (const [name, expected] of Object.entries({ wc: true, "wc-1": false, "a/b": false }))
      assert.equal(await call((calls) => calls.isTopologyNameAllowed({ name })), expected, name);
  });

  it("returns all errors, the last one or none", async () => {
    const { fixture, call, submit } = await setUp();
    const id = await submit("wc");
    for (const [error_time_secs, error] of ["old", "new"].entries())
      await fixture.finish(fixture.state.reportError(id, "split", { error, error_time_secs }));
    for (const [num_err_choice, expected] of [
      ["ALL", ["new", "old"]],
      ["ONE", ["new"]],
      ["NONE", []],
    ] as const) {
      const { errors } = await call((calls) => calls.getTopologyInfoWithOpts({ id, options: { num_err_choice } }));
      assert.deepEqual([errors.get("split")?.map(({ error }) => error), errors.get("count")], [expected, []]);
    }
  });

  it("sums the dropped tuples by component and kind, and includes them in the page data", async () => {
    const { fixture, call, submit } = await setUp();
    const id = await submit("wc");
    const store = (key: string, count: number, component = "count") =>
      fixture.finish(fixture.state.getLossStore(id).setLoss(key, { kind: "late-tuples", component, count }));
    const read = async () => (await call((calls) => calls.getTopologyInfo({ id }))).losses?.map(({ count }) => count);
    assert.equal(await read(), undefined);
    await store("a/0", 2);
    await store("a/1", 3);
    await store("b/0", 0, "split");
    assert.deepEqual(await read(), [5]);
    await store("a/1", 4);
    assert.deepEqual(await read(), [6]);
    const page = await call((calls) => calls.getTopologyPageInfo({ id, window: "600", is_include_sys: false }));
    assert.match(page.id_to_bolt_agg_stats?.get("count")?.last_error?.error ?? "", /dropped 6 late tuples/);
  });

  it("names the event logger's worker, and the resources of one owner", async () => {
    const { call, submit } = await setUp();
    const id = await submit("wc", {
      "topology.workers": 2,
      "topology.eventlogger.executors": 1,
      "topology.acker.executors": 0,
      "topology.component.resources.onheap.memory.mb": 100,
      "topology.component.resources.offheap.memory.mb": 20,
    });
    const { executors } = await call((calls) => calls.getTopologyInfo({ id }));
    const page = await call((calls) =>
      calls.getComponentPageInfo({
        topology_id: id,
        component_id: "split",
        window: ":all-time",
        is_include_sys: false,
      }),
    );
    const logger = executors.find(({ component_id }) => component_id === "__eventlogger");
    assert.deepEqual(
      [page.eventlog_host, page.eventlog_port, page.num_tasks, page.num_executors],
      ["s1", logger?.port, 2, 2],
    );
    for (const [owner, mb] of Object.entries({ student: 6 * 120, teacher: 0 })) {
      const summaries = await call((calls) => calls.getOwnerResourceSummaries({ owner }));
      assert.deepEqual(
        summaries.map((each) => [each.owner, each.requested_total_memory, each.memory_usage]),
        [[owner, mb, mb]],
      );
    }
  });
});

describe("a nimbus that stops", () => {
  it("removes unfinished uploads, and hands over leadership before its session would expire", async () => {
    const { fixture, nimbus, call, run, createBlob, listFiles } = await setUp();
    await createBlob("words");
    const next = fixture.startNimbus("n2");
    await run(1000);
    await call((calls) => Promise.all([calls.beginFileUpload(), calls.beginUpdateBlob({ key: "words" })]));
    void nimbus.running?.stop();
    await run(1000);
    assert.deepEqual([next.leads, nimbus.process?.status?.code], [true, 0]);
    assert.deepEqual([await listFiles("nimbus/inbox"), (await listFiles("blobs")).length], [[], 2]);
  });
});
