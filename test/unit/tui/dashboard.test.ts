/** Tests the dashboard's screens with golden texts, and what each view shows of a changing cluster. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { displayWidth } from "../../../src/platform/i18n/index.ts";
import type { DescribedDaemon, Subject } from "../../../src/storm/health/report.ts";
import { fit } from "../../../src/tui/cells.ts";
import type { ClusterModel, TopologyLoad } from "../../../src/tui/dashboard/model.ts";
import { viewKeys } from "../../../src/tui/dashboard/state.ts";
import { pressKeys, projector, renderLines, renderScreen, smallest } from "./dashboard-driver.ts";
import { assertGolden } from "./golden-screens.ts";
import { recordedModel } from "./recorded-model.ts";

const sizes = [smallest, projector, { columns: 160, rows: 50 }];

describe("the dashboard's screen", () => {
  it("matches the golden file in every view, size and language, and fills the terminal exactly", () => {
    const all: string[] = [];
    for (const language of ["en", "zh"] as const)
      for (const size of sizes)
        for (const key of [...Object.keys(viewKeys), "?", "f"]) {
          const { state } = pressKeys([key]);
          const lines = renderLines(recordedModel, state, size, language);
          assert.equal(lines.length, size.rows);
          for (const line of lines) assert.equal(displayWidth(line), size.columns, line);
          all.push(
            `== ${language} ${size.columns}x${size.rows} ${key}\n${lines.map((line) => line.trimEnd()).join("\n")}`,
          );
        }
    assertGolden("dashboard-screens.txt", `${all.join("\n")}\n`);
  });

  it("truncates no text at 80 columns, even with fifty topologies and large numbers", () => {
    const crowd = createCrowdedModel();
    for (const language of ["en", "zh"] as const)
      for (const key of [...Object.keys(viewKeys), "?", "f", "x"])
        assert.doesNotMatch(renderScreen(crowd, pressKeys([key]).state, smallest, language), /…/, `${language} ${key}`);
  });

  it("lists unhealthy topologies first, and counts those that do not fit", () => {
    const text = renderScreen(withProblem(createCrowdedModel(), { topology: "topology-37" }), pressKeys(["1"]).state, {
      columns: 80,
      rows: 34,
    });
    assert.match(text, /topologies .*\n name .*\n ✗ topology-37 .*\n ● topology-1 [\s\S]* 45 more/);
    const all = renderScreen(createCrowdedModel(), pressKeys(["1", "+", "+"]).state, { columns: 80, rows: 70 });
    assert.match(all, /topology-50 /);
  });

  it("wraps the selected row instead of truncating it", () => {
    const longLine =
      "a line of a log that is longer than the screen is wide, with all of its words, to the very last one";
    const model = { ...recordedModel, logLines: [longLine, "short"] };
    const { state } = pressKeys(["6", "enter", "g"]);
    assert.match(renderScreen(model, state), /▸ a line of a log .*\n {2}\S.*very last one/);
    assert.match(renderScreen(model, pressKeys(["j"], state, model).state), / a line of a log .*…\n▸ short/);
  });

  it("shows the results of the chosen topology, and goes back to its graph", () => {
    const [{ id, name } = assert.fail("no topology")] = recordedModel.topologies ?? [];
    const rows = [{ cells: ["the", "7"], share: 1 }];
    const tables = [{ name: "counts", text: null, total: "7", size: 1, isCut: false, head: [], rows }];
    const model = {
      ...recordedModel,
      results: { id, tables, printed: [{ task: "count[3]", lines: ["hi"] }], notes: [] },
    };
    const { state } = pressKeys(["2", "o"]);
    assert.equal(state.topology, id);
    const screen = renderScreen(model, state);
    assert.match(screen, new RegExp(`› ${name} › results`));
    assert.match(screen, /counts: 7 total, 1 distinct\n +the +7 +▇{40}\n\n +count\[3\] printed:\n +hi\n/);
    assert.equal(pressKeys(["escape"], state).state.view, "graph");
  });

  it("counts a Chinese character as two cells, and never cuts one in half", () => {
    assert.deepEqual(
      [displayWidth("汉a"), displayWidth("e\u0301"), fit("汉字汉", 4), fit("ab", 4, "right")],
      [3, 1, "汉… ", "  ab"],
    );
  });

  it("shows no control characters that a cluster sends", () => {
    for (const key of Object.keys(viewKeys))
      assert.doesNotMatch(renderScreen(recordedModel, pressKeys([key]).state).replaceAll("\n", ""), /\p{Cc}/u);
  });
});

/** Each function changes the cluster. The pattern matches the screen only after the change. */
const changes: readonly (readonly [key: string, seen: RegExp, change: (model: ClusterModel) => ClusterModel])[] = [
  ["1", /◐6700/, (model) => withTopology(model, { liveWorkers: [] })],
  ["1", /word-count +◐ ACTIVE +0\/2/, (model) => withTopology(model, { liveWorkers: [] })],
  ["1", /\?6700[\s\S]*word-count +\? ACTIVE/, (model) => withDaemons(model, { mode: "looking" })],
  ["1", /✗6700/, (model) => withProblem(withTopology(model, { liveWorkers: [] }), { topology: "word-count" })],
  [
    "1",
    /✗ it is broken\n → fix it[\s\S]*word-count +✗ ACTIVE/,
    (model) => withProblem(model, { topology: "word-count" }),
  ],
  ["1", /✗ DRPC ● UI/, (model) => withProblem(model, { role: "drpc", daemon: "drpc1" })],
  ["1", /could not be checked: no route/, (model) => ({ ...model, healthFailure: { en: "no route", zh: "" } })],
  ["1", /node1 .*\n ○ nimbus standby/, (model) => withDaemons(model, { mode: "standby" })],
  [
    "1",
    /1 of 4 slots used/,
    (model) => ({ ...model, snapshot: { ...model.snapshot, supervisors: model.snapshot.supervisors.slice(1) } }),
  ],
  ["1", /✗ ZooKeeper no reply/, (model) => withProblem(withDaemons(model, { isUp: false }), { role: "zookeeper" })],
  [
    "1",
    /● supervisor up 9h/,
    (model) => ({ ...model, supervisors: model.supervisors.map((each) => ({ ...each, uptime: "9h" })) }),
  ],
  ["1", /◐ word-count INACTIVE/, (model) => withSecondTopology(withTopology(model, { status: "INACTIVE" }))],
  ["1", / 77\.7 +split 0\.912$/m, (model) => withSecondTopology(withLoads(model, { latencyMs: "77.7" }))],
  [
    "1",
    / count 1\.700$/m,
    (model) => withSecondTopology(withLoads(model, { busiest: { bolt: "count", capacity: 1.7 } })),
  ],
  ["1", /ACTIVE, starting/, (model) => ({ ...model, health: { ...model.health, starting: ["word-count"] } })],
  ["2", /ACTIVE, starting/, (model) => ({ ...model, health: { ...model.health, starting: ["word-count"] } })],
  ["2", /◐ INACTIVE/, (model) => withTopologies(model, { status: "INACTIVE" })],
  ["2", / 77 /, (model) => withTopologies(model, { executorsTotal: 77 })],
  ["2", / 78 /, (model) => withTopologies(model, { tasksTotal: 78 })],
  ["2", /4h 4m/, (model) => withTopologies(model, { uptime: "4h 4m" })],
  ["2", /no slots left/, (model) => withTopologies(model, { schedulerInfo: "no slots left" })],
  ["2", /1\/2/, (model) => withTopology(model, { liveWorkers: [{ host: "127.0.0.2", port: 6700 }] })],
  ["3", /◐ INACTIVE/, (model) => withPage(model, { status: "INACTIVE" })],
  ["3", /1\/2 workers/, (model) => withTopology(model, { liveWorkers: [{ host: "127.0.0.2", port: 6700 }] })],
  ["3", /77 executors {2}78 tasks/, (model) => withPage(model, { executorsTotal: 77, tasksTotal: 78 })],
  [
    "3",
    /threads of \S+:6700: 97% 12%/,
    (model) => ({
      ...model,
      cores: {
        bottlenecks: [],
        threads: [97, 12].map((busyPercent, thread) => ({
          host: "127.0.0.2",
          port: 6700,
          thread,
          busyPercent,
          executors: {},
        })),
      },
    }),
  ],
  [
    "3",
    /"split" is limited to one core[\s\S]*\n storm-lab rebalance/,
    (model) => ({
      ...model,
      cores: { threads: [], bottlenecks: [{ component: "split", command: "storm-lab rebalance" }] },
    }),
  ],
  ["3", /uptime 9h 9m ╗/, (model) => withPage(model, { uptime: "9h 9m 9s" })],
  ["3", /spout .* –\/s .* split/, (model) => ({ ...model, rates: new Map() })],
  [
    "3",
    /spout .* 999\/s .* split/,
    (model) => ({ ...model, rates: new Map([...model.rates].map(([key]) => [key, 999])) }),
  ],
  ["3", /0\.777/, (model) => withBolts(model, { capacity: "0.777" })],
  ["3", /7\.77/, (model) => withBolts(model, { executeLatency: "7.77" })],
  ["3", / 42$/m, (model) => withBolts(model, { failed: 42 })],
  ["3", /✗ count/, (model) => withProblem(model, { topology: "word-count", component: "count" })],
  ["3", /33 executors/, (model) => withBolts(model, { executors: 33 })],
  [
    "4",
    /10m +77 +78 +79 +8\.100$/m,
    (model) => withWindows(model, { emitted: 77, acked: 78, failed: 79, executeLatency: "8.1" }),
  ],
  ["4", /^ all time /m, (model) => withWindows(model, { window: ":all-time" })],
  ["4", /33 executors {3}34 tasks/, (model) => withComponent(model, { executors: 33, tasks: 34 })],
  ["4", /\[77-77\] .* 8h 8m /, (model) => withExecutors(model, { id: "[77-77]", uptime: "8h 8m 8s" })],
  ["4", /127\.0\.0\.9:6709/, (model) => withExecutors(model, { host: "127.0.0.9", port: 6709 })],
  ["4", / 31313 /, (model) => withExecutors(model, { emitted: 31_313 })],
  ["4", / 41414 /, (model) => withExecutors(model, { executed: 41_414 })],
  ["4", / 515 /, (model) => withExecutors(model, { failed: 515 })],
  ["4", /0\.616/, (model) => withExecutors(model, { capacity: "0.616" })],
  ["4", /71\.7/, (model) => withExecutors(model, { executeLatency: "71.7" })],
  [
    "4",
    /no errors/,
    (model) => ({ ...model, component: model.component && { ...model.component, componentErrors: [] } }),
  ],
  [
    "5",
    /● 127\.0\.0\.1:8001 {2}leader/,
    (model) => ({ ...model, members: model.members.map((each) => ({ ...each, mode: "leader" })) }),
  ],
  ["5", /zxid 0x777/, (model) => ({ ...model, members: model.members.map((each) => ({ ...each, zxid: "0x777" })) })],
  ["5", /consumers\//, (model) => ({ ...model, znode: model.znode && { ...model.znode, children: ["consumers"] } })],
  ["5", /other data/, (model) => ({ ...model, znode: model.znode && { ...model.znode, data: "other data" } })],
  ["5", /version 99/, (model) => ({ ...model, znode: model.znode && { ...model.znode, stat: { version: 99 } } })],
  [
    "5",
    /connections 77/,
    (model) => ({ ...model, members: model.members.map((each) => ({ ...each, connections: 77 })) }),
  ],
  ["5", /0x777 /, (model) => withSessions(model, { id: "0x777" })],
  ["5", / 127\.0\.0\.9:8009 /, (model) => withSessions(model, { server: "127.0.0.9:8009" })],
  ["5", / 77 +2$/m, (model) => withSessions(model, { timeoutMs: 77_000 })],
  ["5", /supervisor node3 .* 1$/m, (model) => withSessions(model, { ephemerals: ["/storm/supervisors/s3"] })],
  ["5", /0 sessions/, (model) => ({ ...model, sessions: [] })],
  ["5", /do not list their sessions/, (model) => ({ ...model, sessions: null })],
  ["5", /znode does not exist/, (model) => ({ ...model, znode: null })],
  ["6", /node3 +77$/m, (model) => withLogs(model, { host: "127.0.0.3", size: 77 })],
  [
    "6",
    /supervisor\.log/,
    (model) => ({ ...model, logs: model.logs.map((each) => ({ ...each, name: "supervisor.log" })) }),
  ],
  [
    "9",
    /supervisor 127\.0\.0\.9 left the cluster/,
    (model) => ({ ...model, events: [{ seq: 9, atMs: 1, event: "supervisor-lost", host: "127.0.0.9" }] }),
  ],
  [
    "9",
    /\$ storm-lab list {3}\(exit code 4\)/,
    (model) => ({ ...model, commands: [{ id: 1, atMs: 1, text: "storm-lab list", exitCode: 4, output: [] }] }),
  ],
  [
    "1",
    /✗ ui daemon unreachable for 7 s/,
    (model) => ({ ...model, connection: "disconnected", nowMs: model.lastReceivedMs + 7000 }),
  ],
  ["1", /data 9 s old/, (model) => ({ ...model, nowMs: model.lastReceivedMs + 9000 })],
  ["1", /nobody leads/, (model) => ({ ...model, failure: { en: "nobody leads", zh: "没有 leader" } })],
];

/** Makes fifty topologies, one of which has lost its workers, with counters as large as after several days. */
function createCrowdedModel(): ClusterModel {
  const names = Array.from({ length: 50 }, (_, index) => `topology-${index + 1}`);
  const [listed] = recordedModel.topologies ?? [];
  const [inSnapshot] = recordedModel.snapshot.topologies;
  assert.ok(listed !== undefined && inSnapshot !== undefined);
  const days = { uptime: "12d 13h 14m 15s", emitted: 1_234_567_890, executed: 1_234_567_890, acked: 987_654_321 };
  const model = withExecutors(recordedModel, { ...days, id: "[28-28]", port: 26_700, executeLatency: "1234.567" });
  const windows = model.component?.boltStats?.map((each) => ({ ...each, ...days })) ?? [];
  return {
    ...model,
    component: model.component && { ...model.component, boltStats: windows },
    topologies: names.map((name) => ({ ...listed, id: `${name}-1`, name, uptime: days.uptime })),
    snapshot: {
      ...model.snapshot,
      supervisors: model.snapshot.supervisors.map((each) => ({ ...each, slots: 60 })),
      topologies: names.map((name, index) => {
        const slots = inSnapshot.slots.map(({ host }) => ({ host, port: 26_700 + index }));
        return { ...inSnapshot, id: `${name}-1`, name, slots, liveWorkers: index === 36 ? [] : slots };
      }),
    },
  };
}

function withTopology(
  model: ClusterModel,
  change: Partial<ClusterModel["snapshot"]["topologies"][number]>,
): ClusterModel {
  const topologies = model.snapshot.topologies.map((each) => ({ ...each, ...change }));
  return { ...model, snapshot: { ...model.snapshot, topologies } };
}

/** The overview lists the topologies only if there are several. */
function withSecondTopology(model: ClusterModel): ClusterModel {
  const topologies = model.snapshot.topologies.flatMap((each) => [each, { ...each, id: "other-2", name: "other" }]);
  return { ...model, snapshot: { ...model.snapshot, topologies } };
}

function withTopologies(
  model: ClusterModel,
  change: Partial<NonNullable<ClusterModel["topologies"]>[number]>,
): ClusterModel {
  return { ...model, topologies: model.topologies?.map((each) => ({ ...each, ...change })) ?? null };
}

function withLoads(model: ClusterModel, change: Partial<TopologyLoad>): ClusterModel {
  const loads = [...model.loads].map(([id, load]) => [id, { ...load, ...change }] as const);
  return { ...model, loads: new Map(loads) };
}

function withSessions(
  model: ClusterModel,
  change: Partial<NonNullable<ClusterModel["sessions"]>[number]>,
): ClusterModel {
  return { ...model, sessions: model.sessions?.map((each) => ({ ...each, ...change })) };
}

function withLogs(model: ClusterModel, change: Partial<ClusterModel["logs"][number]>): ClusterModel {
  return { ...model, logs: model.logs.map((each) => ({ ...each, ...change })) };
}

function withPage(model: ClusterModel, change: Partial<NonNullable<ClusterModel["topology"]>>): ClusterModel {
  return { ...model, topology: model.topology && { ...model.topology, ...change } };
}

function withComponent(model: ClusterModel, change: Partial<NonNullable<ClusterModel["component"]>>): ClusterModel {
  return { ...model, component: model.component && { ...model.component, ...change } };
}

function withWindows(
  model: ClusterModel,
  change: Partial<NonNullable<NonNullable<ClusterModel["component"]>["boltStats"]>[number]>,
): ClusterModel {
  return withComponent(model, { boltStats: model.component?.boltStats?.map((each) => ({ ...each, ...change })) });
}

function withBolts(
  model: ClusterModel,
  change: Partial<NonNullable<ClusterModel["topology"]>["bolts"][number]>,
): ClusterModel {
  return withPage(model, { bolts: model.topology?.bolts.map((each) => ({ ...each, ...change })) ?? [] });
}

function withExecutors(
  model: ClusterModel,
  change: Partial<NonNullable<ClusterModel["component"]>["executorStats"][number]>,
): ClusterModel {
  return withComponent(model, {
    executorStats: model.component?.executorStats.map((each) => ({ ...each, ...change })) ?? [],
  });
}

describe("each view", () => {
  it("shows what changes on the cluster", () => {
    for (const [key, seen, change] of changes) {
      const { state } = pressKeys([key]);
      assert.doesNotMatch(renderScreen(recordedModel, state), seen);
      assert.match(renderScreen(change(recordedModel), state), seen);
    }
  });

  it("keeps its old data while frozen, and shows that it is frozen", () => {
    const { state } = pressKeys(["2", " "]);
    assert.match(renderScreen(withTopologies(recordedModel, { status: "INACTIVE" }), state), /frozen[\s\S]*● ACTIVE/);
  });

  it("shows how to submit a topology when there is none", () => {
    const empty = { ...recordedModel, topologies: [], topology: null, graph: null, component: null };
    for (const key of ["2", "3", "4"])
      assert.match(renderScreen(empty, pressKeys([key]).state), /:submit FILE to start one/);
  });
});

function withProblem(model: ClusterModel, subject: Subject): ClusterModel {
  const texts = { what: { en: "it is broken", zh: "" }, next: { en: "fix it", zh: "", commands: [] } };
  return { ...model, health: { ...model.health, problems: [{ code: "", severity: "error", subject, ...texts }] } };
}

function withDaemons(model: ClusterModel, change: Partial<DescribedDaemon>): ClusterModel {
  return {
    ...model,
    health: { ...model.health, daemons: model.health.daemons.map((each) => ({ ...each, ...change })) },
  };
}
