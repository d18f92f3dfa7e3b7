import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type ClusterSpec, defaultSpec } from "../../../provision/cluster/cluster-spec.ts";
import { layoutCluster } from "../../../provision/cluster/compute-layout.ts";
import { buildClusterFiles, listClusterFolders } from "../../../provision/cluster/files.ts";
import { formatClusterFile } from "../../../provision/cluster/template.ts";
import type { ManagedProcess } from "../../../provision/machine/managed-process.ts";
import { describeAction } from "../../../provision/plan/actions.ts";
import { deferNewServers } from "../../../provision/plan/ensemble-growth.ts";
import { type Observed, planDown, planUp, planUpgrade } from "../../../provision/plan/make-plan.ts";
import { parseStormYaml, recordWorkerSettings } from "../../../src/storm/conf/index.ts";

const folder = "/clusters/classroom";
const emptyObserved: Observed = {
  files: new Map(),
  folders: new Set(),
  software: new Set(),
  running: new Map(),
  workers: new Map(),
  spareNodes: [],
};

function buildDesired(spec: ClusterSpec) {
  const layout = layoutCluster(spec, folder, true);
  return {
    layout,
    files: buildClusterFiles(layout, formatClusterFile(spec), ["node", "storm-lab.mjs"]),
    folders: listClusterFolders(layout),
  };
}

function process(id: string, pid: number): ManagedProcess {
  return { id, pid, identity: `boot:${pid}`, pidFile: `${folder}/run/${id}.pid` };
}

/** Returns an observed state in which everything exists and is running. */
function observeAllRunning(spec: ClusterSpec): Observed {
  const { layout, files, folders } = buildDesired(spec);
  return {
    files: new Map(files.map(({ path, text }) => [path, text])),
    folders: new Set(folders),
    software: new Set(layout.software.map(({ home }) => home)),
    running: new Map(layout.daemons.map(({ id }, index) => [id, process(id, 100 + index)])),
    workers: new Map([["supervisor1", [process("worker node2:6700", 201)]]]),
    spareNodes: [],
  };
}

function plan(spec: ClusterSpec, observed: Observed): { summary: string; lines: string[] } {
  const { layout, files, folders } = buildDesired(spec);
  const { summary, actions } = planUp(layout, files, folders, observed);
  return { summary: summary.en, lines: actions.map((action) => describeAction(action).en) };
}

describe("the plan of `up`", () => {
  it("stops the daemons whose Apache version changes, and removes the old workers' local state", () => {
    const zookeeper = { ...defaultSpec.zookeeper, servers: 1, engine: "apache" } as const;
    const spec: ClusterSpec = { ...defaultSpec, engine: "apache-storm", zookeeper };
    const listStopped = (apache: Partial<ClusterSpec["apache"]>) =>
      plan({ ...spec, apache: { ...spec.apache, ...apache } }, observeAllRunning(spec))
        .lines.filter((line) => /^(stop|remove) /.test(line))
        .map((line) => line.replace(/ \(process \d+\)|\/ and the old heartbeats.*/, ""));
    assert.deepEqual(listStopped({}), []);
    assert.deepEqual(listStopped({ zookeeper: "3.10.0" }), ["stop zookeeper1: replaced by Apache ZooKeeper 3.10.0"]);
    assert.deepEqual(listStopped({ storm: "3.2.0" }), [
      ...["nimbus1", "supervisor1", "worker node2:6700", "supervisor2"].map(
        (id) => `stop ${id}: replaced by Apache Storm 3.2.0`,
      ),
      ...[2, 3].map((node) => `remove ${folder}/node${node}/storm-local/workers`),
    ]);
    assert.ok(
      buildDesired(spec).files.some(({ text }) => text.includes(`location: "${folder}/node1/storm-local/storm_rocks"`)),
    );
  });

  it("makes folders, writes files, starts everything at once, and verifies", () => {
    const { summary, lines } = plan(defaultSpec, emptyObserved);
    assert.equal(summary, 'create cluster "classroom"');
    assert.equal(lines[0], `create ${folder}/`);
    assert.ok(lines.includes(`write ${folder}/node2/conf/storm.yaml`));
    assert.ok(lines.includes(`write ${folder}/start-all.sh`));
    assert.match(
      lines.at(-2) ?? "",
      /^start zookeeper1 \(127\.0\.0\.1:2181\), .*nimbus1 .*supervisor2 .*drpc1 \(127\.0\.0\.1:3772\), ui1 \(127\.0\.0\.1:8080\)$/,
    );
    assert.match(lines.at(-1) ?? "", /^wait for ZooKeeper, nimbus, 2 supervisors, DRPC and the UI /);
  });

  it("has nothing to do for a cluster that is up", () => {
    assert.deepEqual(plan(defaultSpec, observeAllRunning(defaultSpec)), {
      summary: 'cluster "classroom" is up: nothing to do',
      lines: [],
    });
  });

  it("starts only the daemons that have died", () => {
    const observed = observeAllRunning(defaultSpec);
    const running = new Map([...observed.running].filter(([id]) => id !== "nimbus1"));
    const { summary, lines } = plan(defaultSpec, { ...observed, running });
    assert.equal(summary, 'start cluster "classroom"');
    assert.deepEqual(lines.slice(0, -1), ["start nimbus1 (127.0.0.1:6627)"]);
  });

  it("restarts the daemons whose configuration changes", () => {
    const observed = observeAllRunning(defaultSpec);
    const changed = { ...defaultSpec, storm: { "nimbus.task.timeout.secs": 9 } };
    const stops = plan(changed, observed).lines.filter((line) => line.startsWith("stop"));
    assert.deepEqual(stops, [
      "stop nimbus1 (process 103): its configuration has changed",
      "stop supervisor1 (process 104): its configuration has changed",
      "stop supervisor2 (process 105): its configuration has changed",
      "stop drpc1 (process 106): its configuration has changed",
      "stop ui1 (process 107): its configuration has changed",
    ]);
  });

  it("stops a supervisor that is no longer needed, with its workers, and removes its folder", () => {
    const observed = { ...observeAllRunning(defaultSpec), spareNodes: [`${folder}/node2`, `${folder}/node3`] };
    const { lines } = plan({ ...defaultSpec, supervisors: { count: 0, slots: 4 } }, observed);
    assert.ok(lines.includes("stop worker node2:6700 (process 201): no longer needed by the cluster"));
    assert.ok(
      lines.indexOf(`remove ${folder}/node2/, because that node is no longer located here`) >
        lines.findIndex((line) => line.includes("201")),
    );
  });
});

describe("the plan for a different number of ZooKeeper servers", () => {
  const withServers = (servers: number) =>
    ({ ...defaultSpec, zookeeper: { ...defaultSpec.zookeeper, servers } }) as ClusterSpec;
  for (const [before, after, expected] of [
    [1, 3, "1 2 verify 3 verify"],
    [1, 5, "1 2 3 verify 4 5 verify"],
    [3, 5, "1 2 3 verify 4 5 verify"],
    [5, 3, "1 2 3 verify"],
  ] as const)
    it(`never lets empty new servers form a majority, going from ${before} to ${after} servers`, () => {
      const { layout, files, folders } = buildDesired(withServers(after));
      const { actions } = deferNewServers(
        planUp(layout, files, folders, observeAllRunning(withServers(before))),
        layout,
      );
      const words = actions.flatMap((action) =>
        action.kind === "start" ? action.daemons.map(({ id }) => id) : [action.kind],
      );
      assert.equal(
        words
          .join()
          .match(/(?<=zookeeper)\d|verify/g)
          ?.join(" "),
        expected,
      );
    });
});

describe("the plan of `upgrade`", () => {
  it("first starts a stopped supervisor, only once, and stops its leftover workers", () => {
    const observed = observeAllRunning(defaultSpec);
    const running = new Map([...observed.running].filter(([id]) => id !== "supervisor1"));
    const { actions } = planUpgrade(buildDesired(defaultSpec).layout, { ...observed, running });
    const lines = actions.map((action) => describeAction(action).en);
    assert.match(lines.join("\n"), /^stop worker node2:6700.*\nstart supervisor1.*\nwait for/);
    assert.equal(lines.filter((line) => line.includes("supervisor1")).length, 1);
  });

  it("stops and starts one node after the other, and waits until the cluster works in between", () => {
    const { layout } = buildDesired(defaultSpec);
    const { summary, actions } = planUpgrade(layout, observeAllRunning(defaultSpec));
    assert.equal(summary.en, 'upgrade cluster "classroom", one node at a time');
    const descriptions = actions.map((action) => {
      if (action.kind === "stop") return `stop ${action.process.id}`;
      return action.kind === "start" ? `start ${action.daemons.map(({ id }) => id).join(" ")}` : action.kind;
    });
    assert.deepEqual(descriptions, [
      ...["stop zookeeper1", "stop nimbus1", "stop drpc1", "stop ui1", "start zookeeper1 nimbus1 drpc1 ui1", "verify"],
      ...["stop zookeeper2", "stop supervisor1", "stop worker node2:6700", "start zookeeper2 supervisor1"],
      ...["workers", "verify"],
      ...["stop zookeeper3", "stop supervisor2", "start zookeeper3 supervisor2", "verify"],
    ]);
  });
});

describe("the plan of `down`", () => {
  it("stops nimbus first, supervisors before their workers, ZooKeeper last, and removes the folder", () => {
    const { actions } = planDown("classroom", folder, observeAllRunning(defaultSpec), false);
    const ids = actions.map((action) => (action.kind === "stop" ? action.process.id : action.kind));
    assert.deepEqual(ids, [
      "nimbus1",
      "ui1",
      "drpc1",
      "supervisor1",
      "worker node2:6700",
      "supervisor2",
      "zookeeper1",
      "zookeeper2",
      "zookeeper3",
      "remove",
    ]);
  });

  it("stops workers whose supervisor has died", () => {
    const observed = { ...emptyObserved, workers: new Map([["supervisor1", [process("worker node2:6700", 201)]]]) };
    const { summary, actions } = planDown("classroom", folder, observed, true);
    assert.deepEqual(summary, { en: 'stop cluster "classroom"', zh: "停止集群“classroom”" });
    assert.deepEqual(actions.map(describeAction), [
      {
        en: "stop worker node2:6700 (process 201): its supervisor is not running",
        zh: "停止 worker node2:6700（进程 201）：所属的 supervisor 未在运行",
      },
    ]);
  });

  it("has nothing to do for a stopped cluster whose data is kept", () => {
    assert.deepEqual(planDown("classroom", folder, emptyObserved, true).actions, []);
  });
});

describe("the plan for a folder that exists", () => {
  it("restricts a folder that others can read to its owner, and restarts nothing", () => {
    const { lines } = plan(defaultSpec, { ...observeAllRunning(defaultSpec), isPrivate: false });
    assert.deepEqual(lines.slice(0, -1), [`make ${folder}/ readable only by its owner`]);
  });
});

describe("the workers in a plan", () => {
  const threeDrpc = { ...defaultSpec, drpc: { ...defaultSpec.drpc, count: 3 } };
  const withKey = (key: string, value: unknown) => ({ ...defaultSpec, storm: { [key]: value } });

  /** Plans `desired` for a cluster that runs `running`, with a worker that was launched under the default spec. */
  function listStops(desired: ClusterSpec, traits: object = {}, running = defaultSpec): string[] {
    const text = observeAllRunning(defaultSpec).files.get(`${folder}/node2/conf/storm.yaml`) ?? "";
    const all = { isJava: false, servesDrpc: false, overridden: [], ...traits };
    const settings = recordWorkerSettings(parseStormYaml(text, "storm.yaml").values, all);
    const workers = new Map([["supervisor1", [{ ...process("worker node2:6700", 201), settings }]]]);
    const { lines } = plan(desired, { ...observeAllRunning(running), workers });
    return lines.filter((line) => line.startsWith("stop ")).map((line) => line.replace(/ \(process \d+\)/, ""));
  }
  const listKeys = (...args: Parameters<typeof listStops>) =>
    listStops(...args)
      .flatMap((line) => /^stop worker .* the new (.*)/.exec(line)?.[1] ?? [])
      .join();

  it("restart for new DRPC servers if they serve a function, while the first server keeps running", () => {
    assert.deepEqual(listStops(threeDrpc, { servesDrpc: true }), [
      ...["nimbus1", "ui1", "supervisor1", "supervisor2"].map((id) => `stop ${id}: its configuration has changed`),
      "stop worker node2:6700: it must restart to read the new drpc.servers",
    ]);
    assert.equal(listKeys(threeDrpc), "");
    assert.equal(listKeys(threeDrpc, { servesDrpc: true, overridden: ["drpc.servers"] }), "");
  });

  it("restart for every other setting that they read, and for no other", () => {
    assert.equal(
      listKeys({ ...defaultSpec, zookeeper: { ...defaultSpec.zookeeper, servers: 5 } }),
      "storm.zookeeper.servers",
    );
    assert.equal(listKeys({ ...defaultSpec, nimbus: { ...defaultSpec.nimbus, count: 2 } }), "nimbus.seeds");
    assert.equal(listKeys(withKey("my.threshold", 3)), "my.threshold");
    assert.equal(listKeys(withKey("worker.childopts", "-Xmx1g"), { isJava: true }), "worker.childopts");
    assert.equal(listKeys(withKey("worker.childopts", "-Xmx1g")), "");
    assert.equal(listKeys(withKey("topology.debug", true)), "");
    assert.equal(listKeys({ ...defaultSpec, supervisors: { count: 3, slots: 6 } }), "");
  });

  it("restart even if an earlier command has written the files", () => {
    assert.deepEqual(listStops(threeDrpc, { servesDrpc: true }, threeDrpc), [
      "stop worker node2:6700: it must restart to read the new drpc.servers",
    ]);
  });
});
