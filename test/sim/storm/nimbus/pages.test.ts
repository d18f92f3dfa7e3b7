/** Tests the data for the pages of the UI, from workers' heartbeats in ZooKeeper to nimbus's responses. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { writeJson } from "../../../../src/platform/base/index.ts";
import type { ExecutorStats } from "../../../../src/platform/wire/thrift/index.ts";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

const input = { componentId: "split", streamId: "default" };
const inAllWindows = <T>(value: T) => new Map(["600", "10800", "86400", ":all-time"].map((window) => [window, value]));

function createSpoutStats(emitted: number, acked: number): ExecutorStats {
  const spout = {
    acked: inAllWindows(new Map([["default", acked]])),
    failed: inAllWindows(new Map([["default", 1]])),
    complete_ms_avg: inAllWindows(new Map([["default", 4]])),
  };
  return {
    emitted: inAllWindows(new Map([["default", emitted]])),
    transferred: inAllWindows(new Map([["default", emitted]])),
    specific: { spout },
    rate: 0.05,
  };
}

function createBoltStats(executed: number, ms: number): ExecutorStats {
  const each = [[input, executed] as const];
  const average = [[input, ms] as const];
  const bolt = {
    acked: inAllWindows(each),
    failed: inAllWindows([]),
    process_ms_avg: inAllWindows(average),
    executed: inAllWindows(each),
    execute_ms_avg: inAllWindows(average),
  };
  return {
    emitted: inAllWindows(new Map([["__ack_ack", executed]])),
    transferred: inAllWindows(new Map()),
    specific: { bolt },
    rate: 0.05,
  };
}

/** A secret in the confs of the topology and of its bolts. */
const secret = "hunter2";
/** An integer that a JavaScript number would round to …680. */
const channel = { "channel.id": 123456789012345678n };

async function startWithTopology(seed: number) {
  const fixture = new NimbusFixture(seed);
  const nimbus = fixture.startNimbus();
  fixture.startSupervisor("s1");
  await fixture.until(() => nimbus.leads, "nimbus leads");
  await fixture.eventually(
    async () => (await fixture.state.listSupervisorIds()).length === 1,
    "the supervisor is there",
  );
  const topology = buildWordCountThrift();
  const json_conf = writeJson({ token: secret, ...channel, "topology.component.resources.map": { "gpu.count": 1.5 } });
  for (const [, { common }] of topology.bolts) Object.assign(common, { json_conf });
  await fixture.submit("wc", topology, { "topology.workers": 1, "database.password": secret, ...channel });
  const [id = ""] = await fixture.finish(fixture.state.listTopologyIds());
  await fixture.eventually(() => fixture.state.getAssignment(id), "it is assigned");
  return { fixture, id };
}

/** Starts a topology that has one error, and statistics from two workers, one of which exited long ago. */
async function startWithStats(seed: number, silentTask = 0) {
  const { fixture, id } = await startWithTopology(seed);
  // Tasks: __acker 1, count 2 and 3, sentences 4, split 5 and 6.
  const stats = [
    [{ task_start: 2, task_end: 2 }, createBoltStats(1000, 2)],
    [{ task_start: 3, task_end: 3 }, createBoltStats(3000, 4)],
    [{ task_start: 4, task_end: 4 }, createSpoutStats(500, 400)],
    // No executor with these tasks is assigned to this worker.
    [{ task_start: 5, task_end: 6 }, createBoltStats(1, 1)],
  ] as const;
  const heartbeat = {
    storm_id: id,
    executor_stats: stats.filter(([{ task_start }]) => task_start !== silentTask),
    time_secs: 0,
    uptime_secs: 50,
  };
  const [[, slot] = [[], { node: "", port: new Set<number>() }]] =
    (await fixture.finish(fixture.state.getAssignment(id)))?.executor_node_port ?? [];
  const port = [...slot.port][0] ?? 0;
  await fixture.finish(fixture.state.setWorkerHeartbeat(id, slot.node, port, heartbeat));
  await fixture.finish(
    fixture.state.setWorkerHeartbeat(id, "long-gone", 6700, {
      ...heartbeat,
      executor_stats: [[{ task_start: 2, task_end: 2 }, createBoltStats(9e9, 1)]],
    }),
  );
  await fixture.finish(
    fixture.state.reportError(id, "count", { error: "it broke", error_time_secs: 7, host: "s1", port }),
  );
  return { fixture, id };
}

describe("nimbus's page and settings calls", () => {
  it("list every component before any heartbeat has arrived", async () => {
    const { fixture, id } = await startWithTopology(1);
    const page = await fixture.call((calls) =>
      calls.getTopologyPageInfo({ id, window: ":all-time", is_include_sys: false }),
    );
    assert.deepEqual([...(page.id_to_spout_agg_stats?.keys() ?? [])], ["sentences"]);
    assert.deepEqual([...(page.id_to_bolt_agg_stats?.keys() ?? [])], ["count", "split"]);
    const count = page.id_to_bolt_agg_stats?.get("count");
    assert.deepEqual(
      [count?.common_stats?.num_executors, count?.common_stats?.num_tasks, count?.common_stats?.emitted],
      [2, 2, 0],
    );
    assert.equal(count?.common_stats?.resources_map?.get("onheap.memory.mb"), 128);
    assert.deepEqual([page.num_tasks, page.num_workers, page.num_executors, page.status], [6, 1, 6, "ACTIVE"]);
    // Both bolts have two executors.
    assert.deepEqual(page.requested_generic_resources, new Map([["gpu.count", 6]]));
    assert.deepEqual(page.assigned_generic_resources, new Map([["gpu.count", 6]]));
    assert.equal(JSON.parse(page.topology_conf ?? "{}")["topology.name"], "wc");
    assert.equal(page.workers?.length, 1);
  });

  it("count an executor without a heartbeat, too", async () => {
    const { fixture, id } = await startWithStats(2, 3);
    const page = await fixture.call((calls) => calls.getTopologyPageInfo({ id, window: "600", is_include_sys: false }));
    const { num_executors, num_tasks } = page.id_to_bolt_agg_stats?.get("count")?.common_stats ?? {};
    assert.deepEqual([num_executors, num_tasks], [2, 2]);
  });

  it("leave out the statistics of a node that died while there was no nimbus", async () => {
    const { fixture, id } = await startWithStats(2);
    const nimbus = fixture.nimbuses.get("n1") ?? assert.fail("no nimbus");
    nimbus.kill();
    fixture.supervisors.get("s1")?.kill();
    await fixture.eventually(async () => (await fixture.state.listSupervisorIds()).length === 0, "the node is gone");
    nimbus.start();
    await fixture.until(() => nimbus.leads, "nimbus leads again");
    const { executors } = await fixture.call((calls) => calls.getTopologyInfo({ id }));
    assert.deepEqual(
      executors.map(({ stats }) => stats),
      Array(6).fill(undefined),
    );
  });

  it("sum the statistics of the executors of live workers", async () => {
    const { fixture, id } = await startWithStats(2);
    const page = await fixture.call((calls) => calls.getTopologyPageInfo({ id, window: "600", is_include_sys: false }));
    assert.equal(page.topology_stats?.window_to_emitted?.get("86400"), 500);
    assert.equal(page.topology_stats?.window_to_acked?.get("600"), 400);
    assert.equal(page.topology_stats?.window_to_failed?.get("600"), 1);
    assert.equal(page.topology_stats?.window_to_complete_latencies_ms?.get("600"), 4);
    const count = page.id_to_bolt_agg_stats?.get("count");
    assert.deepEqual(count?.specific_stats?.bolt, {
      execute_latency_ms: 3.5,
      process_latency_ms: 3.5,
      executed: 4000,
      capacity: (3000 * 4) / (50 * 1000),
    });
    assert.equal(count?.last_error?.error, "it broke");
    assert.equal(page.workers?.[0]?.uptime_secs, 50);
  });

  it("return component, supervisor, error and owner summaries", async () => {
    const { fixture, id } = await startWithStats(4);
    const component = await fixture.call((calls) =>
      calls.getComponentPageInfo({ topology_id: id, component_id: "count", window: "600", is_include_sys: false }),
    );
    assert.deepEqual(
      component.gsid_to_input_stats?.map(([from, each]) => [from, each.specific_stats?.bolt?.executed]),
      [[input, 4000]],
    );
    assert.deepEqual(
      component.exec_stats?.map(({ stats: each }) => each?.specific_stats?.bolt?.executed),
      [1000, 3000],
    );
    assert.deepEqual(
      component.errors?.map(({ error }) => error),
      ["it broke"],
    );
    await assert.rejects(
      fixture.call((calls) =>
        calls.getComponentPageInfo({ topology_id: id, component_id: "nope", window: "600", is_include_sys: false }),
      ),
      /nope is not a component of wc-.*: sentences, count, split/,
    );

    const supervisor = await fixture.call((calls) => calls.getSupervisorPageInfo({ id: "s1", is_include_sys: true }));
    assert.equal(supervisor.supervisor_summaries?.[0]?.host, "s1");
    assert.deepEqual(
      [...(supervisor.worker_summaries?.[0]?.component_to_num_tasks ?? [])],
      [
        ["__acker", 1],
        ["count", 2],
        ["sentences", 1],
        ["split", 2],
      ],
    );
    const byHost = await fixture.call((calls) => calls.getSupervisorPageInfo({ host: "s1", is_include_sys: false }));
    assert.equal(byHost.worker_summaries?.length, 1);

    const fetchErrors = async (num_err_choice: "ALL" | "NONE" | "ONE") =>
      (
        await fixture.call((calls) => calls.getTopologyInfoByNameWithOpts({ name: "wc", options: { num_err_choice } }))
      ).errors.get("count")?.length;
    await fixture.finish(fixture.state.reportError(id, "count", { error: "again", error_time_secs: 8 }));
    assert.deepEqual([await fetchErrors("ALL"), await fetchErrors("NONE"), await fetchErrors("ONE")], [2, 0, 1]);
    const [owner] = await fixture.call((calls) => calls.getOwnerResourceSummaries({}));
    assert.deepEqual(
      [owner?.owner, owner?.total_topologies, owner?.total_executors, owner?.total_tasks],
      ["student", 1, 6, 6],
    );
  });

  it("store and return log levels, debug options, profiling requests and credentials", async () => {
    const { fixture, id } = await startWithTopology(3);
    const level = { action: "UPDATE" as const, target_log_level: "DEBUG", reset_log_level_timeout_secs: 30 };
    const log = (name: string, action: "UPDATE" | "REMOVE") =>
      fixture.call((calls) =>
        calls.setLogConfig({ name: id, config: { named_logger_level: new Map([[name, { ...level, action }]]) } }),
      );
    await log("ROOT", "UPDATE");
    await log("other", "UPDATE");
    const fetchLevels = async () =>
      [...((await fixture.call((calls) => calls.getLogConfig({ name: id }))).named_logger_level ?? [])].map(
        ([name, each]) => [name, each.action, each.reset_log_level_timeout_epoch !== undefined],
      );
    assert.deepEqual(await fetchLevels(), [
      ["ROOT", "UNCHANGED", true],
      ["other", "UPDATE", true],
    ]);
    await log("ROOT", "REMOVE");
    assert.deepEqual(await fetchLevels(), [["other", "UNCHANGED", true]]);

    const setDebug = (component: string, enable: boolean, samplingPercentage: number) =>
      fixture.call((calls) => calls.debug({ name: "wc", component, enable, samplingPercentage }));
    await setDebug("", true, 250);
    await setDebug("split", true, 5);
    await setDebug("split", false, 50);
    const info = await fixture.call((calls) => calls.getTopologyInfo({ id }));
    assert.deepEqual(
      [...(info.component_debug ?? [])],
      [
        [id, { enable: true, samplingpct: 100 }],
        ["split", { enable: false, samplingpct: 5 }],
      ],
    );

    const request = { nodeInfo: { node: "s1", port: new Set([6700]) }, action: "JSTACK_DUMP" as const, time_stamp: 5 };
    await fixture.call((calls) => calls.setWorkerProfiler({ id, profileRequest: request }));
    const fetchPending = (action: "JSTACK_DUMP" | "JMAP_DUMP") =>
      fixture.call((calls) => calls.getComponentPendingProfileActions({ id, component_id: "split", action }));
    assert.deepEqual([await fetchPending("JSTACK_DUMP"), await fetchPending("JMAP_DUMP")], [[request], []]);

    for (const creds of [new Map([["a", "1"]]), new Map([["b", "2"]])]) {
      await fixture.call((calls) => calls.uploadNewCredentials({ name: "wc", creds: { creds } }));
    }
    assert.deepEqual(
      (await fixture.finish(fixture.state.getCredentials(id)))?.creds,
      new Map([
        ["a", "1"],
        ["b", "2"],
      ]),
    );
    const running_ = await fixture.call((calls) => calls.getTopology({ id }));
    const user = await fixture.call((calls) => calls.getUserTopology({ id }));
    assert.deepEqual(
      [[...running_.bolts.keys()], [...user.bolts.keys()]],
      [
        ["count", "split", "__acker", "__system"],
        ["count", "split"],
      ],
    );
    assert.equal(JSON.parse(await fixture.call((calls) => calls.getNimbusConf()))["nimbus.thrift.port"], 6627);
    const allowed: boolean[] = [];
    for (const name of ["wc", "new", "a/b"])
      allowed.push(await fixture.call((calls) => calls.isTopologyNameAllowed({ name })));
    assert.deepEqual(allowed, [false, true, false]);
  });

  it("mask secrets in topology and component confs, and keep large integers exact", async () => {
    const { fixture, id } = await startWithTopology(6);
    const conf = await fixture.call((calls) => calls.getTopologyConf({ id }));
    assert.equal((JSON.parse(conf) as Record<string, unknown>)["database.password"], "*****");
    const page = await fixture.call((calls) =>
      calls.getTopologyPageInfo({ id, window: ":all-time", is_include_sys: true }),
    );
    const fullTopology = await fixture.call((calls) => calls.getTopology({ id }));
    const user = await fixture.call((calls) => calls.getUserTopology({ id }));
    const bolts = [...fullTopology.bolts.values(), ...user.bolts.values()].map(({ common }) => common.json_conf);
    assert.match(bolts[0] ?? "", /"token":"\*{5}"/);
    for (const json of [conf, page.topology_conf, ...bolts]) assert.ok(json?.includes(secret) === false, json);
    for (const json of [conf, page.topology_conf ?? "", bolts[0] ?? ""])
      assert.match(json, /"channel\.id":123456789012345678\b/);
  });
});
