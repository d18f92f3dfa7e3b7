/** Tests which data losses a plan predicts on each kind of cluster. It needs no real hosts or containers. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type ClusterSpec, defaultSpec } from "../../../provision/cluster/cluster-spec.ts";
import { layoutCluster } from "../../../provision/cluster/compute-layout.ts";
import type { ClusterLayout } from "../../../provision/cluster/layout.ts";
import { listClusterParts } from "../../../provision/cluster/node-part.ts";
import type { Action } from "../../../provision/plan/actions.ts";
import { confirmLosses, describePlannedLoss, type Loss, needsConsent } from "../../../provision/plan/loss.ts";
import { findLosses, listKeptComponents, type StateFacts } from "../../../provision/plan/losses.ts";
import { planDown, planUpgrade } from "../../../provision/plan/make-plan.ts";
import { findAffectedServices, listUsedServices } from "../../../provision/plan/service-losses.ts";
import { KafkaBolt, RedisStoreBolt, type RedisStoreMapper } from "../../../src/index.ts";
import { StormLabError } from "../../../src/platform/base/index.ts";
import { toConf } from "../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../src/storm/user-code/index.ts";
import savedCounts from "../../kit/saved-counts/topology.ts";

const id = "words-1-1700000000";
const folder = "/lab/clusters/c";
const summary = { en: "", zh: "" };

function createLayout(target: ClusterSpec["target"], count: number, changes: Partial<ClusterSpec> = {}): ClusterLayout {
  const names = target === "ssh" ? ["alpha", "beta", "gamma"] : [];
  const hosts = names.map((host) => ({ host, port: 22 }) as ClusterSpec["hosts"][number]);
  const zookeeper = { ...defaultSpec.zookeeper, servers: 1 };
  const supervisors = { ...defaultSpec.supervisors, count, slots: 4 };
  return layoutCluster({ ...defaultSpec, name: "c", target, hosts, zookeeper, supervisors, ...changes }, folder, true);
}

/**
 * Returns the facts of a topology that has a stored source position, and whose worker and SQLite file are on `host`.
 */
function withFile(host: string, file: Partial<NonNullable<StateFacts["files"]>[number]> = {}): StateFacts {
  return {
    topologies: [{ id, name: "words", slots: [{ host, port: 6700 }], inMemory: [], withPosition: ["lines"] }],
    files: [{ key: "~/words", host, topologyId: id, isLost: false, ...file }],
  };
}

function withMemory(host: string, port = 6700): StateFacts {
  return {
    topologies: [{ id, name: "words", slots: [{ host, port }], inMemory: ["count"], withPosition: [] }],
    files: [],
  };
}

/** Returns one line per loss. The line begins with "!" if the loss needs the user's consent. */
function listLines(
  facts: StateFacts,
  before: ClusterLayout,
  after: ClusterLayout | null,
  actions: readonly Action[] = [],
) {
  const losses = findLosses(facts, { plan: { summary, actions }, before, after });
  return losses.map((loss) => `${needsConsent(loss) ? "! " : ""}${describePlannedLoss(loss).en}`);
}

const state = "the state of words in /lab/state/words.db";
const memoryLost = '! topology "words" would lose its in-memory state (count)';
const ended = [
  'topology "words" will be killed',
  'topology "words" will lose its source position (lines), so it cannot resume from there when resubmitted',
];

describe("a plan for containers", () => {
  const two = createLayout("containers", 2);
  const one = createLayout("containers", 1);

  it("deletes only the states on the nodes that it removes", () => {
    assert.deepEqual(listLines(withFile("node3"), two, one), [`! ${state} on node3 will be deleted`]);
    assert.deepEqual(listLines(withFile("node2"), two, one), []);
  });

  it("lists the file of an ended topology without asking for consent", () => {
    assert.deepEqual(listLines({ ...withFile("node3"), topologies: [] }, two, one), [
      "the state of an earlier topology in /lab/state/words.db on node3 will be deleted",
    ]);
  });

  it("reports a state as left behind if its node keeps ZooKeeper but loses its supervisor", () => {
    const after = createLayout("containers", 1, { zookeeper: { ...defaultSpec.zookeeper, servers: 3 } });
    assert.match(listLines(withFile("node3"), two, after).join(), /^! .* will be left on node3/);
  });

  it("deletes all states on `down`, but does not list those that are already lost", () => {
    assert.deepEqual(listLines(withFile("node2"), two, null), [...ended, `! ${state} on node2 will be deleted`]);
    assert.deepEqual(listLines(withFile("node2", { isLost: true }), two, null), ended);
  });

  it("loses a replaced container's memory and the files outside its volume", () => {
    const replace: Action = { kind: "machine", what: summary, isReplaced: true };
    const parts = listClusterParts(two).map((part) => ({ ...part, actions: part.name === "node2" ? [replace] : [] }));
    const actions: Action[] = [{ kind: "hosts", operation: "up", parts }];
    assert.deepEqual(listLines(withMemory("node2"), two, two, actions), [memoryLost]);
    assert.deepEqual(listLines(withMemory("node3"), two, two, actions), []);
    assert.deepEqual(listLines(withFile("node2"), two, two, actions), []);
    assert.match(
      listLines(withFile("node2", { key: "/tmp/a.db" }), two, two, actions).join(),
      /^! .*a\.db on node2 will be deleted/,
    );
  });
});

describe("a plan for hosts", () => {
  const two = createLayout("ssh", 2);
  const one = createLayout("ssh", 1);

  it("leaves a state behind on a removed host, and reports that only once", () => {
    assert.deepEqual(listLines(withFile("gamma"), two, one), [
      `! ${state} will be left on gamma, which will no longer run workers`,
    ]);
    assert.deepEqual(listLines(withFile("gamma"), one, one), []);
  });

  it("keeps the state files on `down`", () => {
    assert.deepEqual(listLines(withFile("gamma"), two, null), [...ended, `${state} will be kept on gamma`]);
  });

  it("loses a state in memory with its host or its slot, but not on a supervisor that was started by hand", () => {
    const fewerSlots = createLayout("ssh", 2, { supervisors: { ...two.spec.supervisors, slots: 2 } });
    assert.deepEqual(listLines(withMemory("gamma"), two, one), [memoryLost]);
    assert.deepEqual(listLines(withMemory("beta"), two, one), []);
    assert.deepEqual(listLines(withMemory("beta", 6703), two, fewerSlots), [memoryLost]);
    assert.deepEqual(listLines(withMemory("beta", 6701), two, fewerSlots), []);
    assert.deepEqual(listLines(withMemory("other"), two, one), []);
  });

  it("keeps source positions that are in an external ZooKeeper, but loses them when switching to one", () => {
    const existing = createLayout("ssh", 2, { zookeeper: { ...defaultSpec.zookeeper, existing: ["zk:2181"] } });
    const facts = { ...withFile("beta"), files: [] };
    assert.deepEqual(listLines(facts, existing, null), ended.slice(0, 1));
    assert.deepEqual(listLines(facts, two, existing), ended);
    assert.deepEqual(listLines(facts, existing, existing), []);
  });
});

describe("a plan for one machine", () => {
  const layout = createLayout("processes", 2);
  const process = { pid: 1, identity: "", pidFile: "" };
  const observe = (topologyId: string) => {
    const worker = { ...process, id: "worker node2:6710", topologyId };
    return {
      running: new Map([["supervisor1", { ...process, id: "supervisor1" }]]),
      workers: new Map([["supervisor1", [worker]]]),
    };
  };
  const inMemory = withMemory("127.0.0.2", layout.nodes[1]?.slotPorts[0]);

  it("loses a state in memory when it stops a worker of that topology", () => {
    assert.deepEqual(listLines(inMemory, layout, layout, planUpgrade(layout, observe(id)).actions), [memoryLost]);
    assert.deepEqual(listLines(inMemory, layout, layout, planDown("c", folder, observe(id), true).actions), [
      memoryLost,
    ]);
    assert.deepEqual(listLines(inMemory, layout, layout, planUpgrade(layout, observe("other-2-1")).actions), []);
  });

  it("loses no file when it removes a node, because all nodes share one disk", () => {
    assert.deepEqual(listLines(withFile("127.0.0.3"), layout, createLayout("processes", 1)), []);
  });

  it("deletes a file on `down` only if it is in the cluster's folder", () => {
    const { actions } = planDown("c", folder, observe(id), false);
    assert.equal(listLines(withFile("127.0.0.2"), layout, null, actions).at(-1), `${state} will be kept on 127.0.0.2`);
    const inside = withFile("127.0.0.2", { key: `${folder}/a.db` });
    assert.match(listLines(inside, layout, null, actions).at(-1) ?? "", /^! .* will be deleted$/);
  });
});

describe("the components that store data", () => {
  for (const [kind, database, inMemory] of [
    ["bolt", "memory", 1],
    ["bolt", "sqlite:/a.db", 0],
    ["memory", "", 1],
    ["rows", "sqlite:/a.db", 0],
    ["changelog", "redis://host", 0],
  ] as const)
    it(`are found in the word count "${kind} ${database}"`, () => {
      const { topology, conf = null } = savedCounts(["/words.txt", kind, database]);
      const kept = listKeptComponents(topologyToThrift(topology.description, "topology.ts"), toConf(conf));
      assert.deepEqual([kept.inMemory.length, kept.withPosition.length], [inMemory, 1]);
      assert.doesNotMatch([...kept.inMemory, ...kept.withPosition].join(), /b-\d|\$mastercoord/);
    });
});

describe("a plan that cannot query the cluster", () => {
  const silent: StateFacts = { topologies: [], files: null };
  const deleted = (node: string) => `! files in container ${node} will be deleted, and may contain state`;

  it("needs consent for each container or host that it removes", () => {
    const two = createLayout("containers", 2);
    assert.deepEqual(listLines(silent, two, createLayout("containers", 1)), [deleted("node3")]);
    assert.deepEqual(listLines(silent, two, null), ["node1", "node2", "node3"].map(deleted));
    assert.deepEqual(listLines(silent, createLayout("ssh", 2), createLayout("ssh", 1)), [
      "! gamma will no longer run workers, and may hold state",
    ]);
  });

  it("needs no consent if the files are kept", () => {
    for (const target of ["processes", "ssh"] as const)
      assert.deepEqual(listLines(silent, createLayout(target, 2), null), []);
    assert.deepEqual(listLines(silent, createLayout("containers", 2), createLayout("containers", 3)), []);
  });

  it("needs consent to stop the workers of a topology whose components it cannot read", () => {
    const topologies = withMemory("gamma").topologies.map((each) => ({ ...each, inMemory: [], isUnknown: true }));
    const list = (count: number) =>
      listLines({ topologies, files: [] }, createLayout("ssh", 2), createLayout("ssh", count));
    assert.deepEqual([list(1), list(2)], [["! the workers of words will stop, and may hold in-memory state"], []]);
  });
});

describe("down --keep-data in containers", () => {
  it("deletes a file that is neither in the volume nor in a mounted folder", () => {
    const layout = createLayout("containers", 2, {
      containers: { ...defaultSpec.containers, mounts: ["/here:/data:rw,z"] },
    });
    const parts = listClusterParts(layout).map((part) => ({ ...part, actions: [] }));
    const list = (key: string) =>
      listLines(withFile("node3", { key }), layout, layout, [{ kind: "hosts", operation: "down", parts }]);
    assert.deepEqual(["~/words", "/data/a.db", "/tmp/a.db"].flatMap(list), [
      "! the state of words in /tmp/a.db on node3 will be deleted",
    ]);
  });
});

describe("confirmLosses", () => {
  const memory: Loss = { kind: "memory", topology: "words", components: ["count"] };
  const file: Loss = {
    kind: "file",
    outcome: "deleted",
    topology: "words",
    key: "/a.db",
    path: "/a.db",
    host: "node1",
  };
  const refused = { isGiven: false };
  const hasHint = (pattern: RegExp) => (error: unknown) =>
    error instanceof StormLabError && error.code === "SL-STATE-LOSS" && pattern.test(error.hint);

  it("suggests how to keep the state, and --accept-state-loss on this command or on one that supports it", async () => {
    const savepoint = /`storm-lab savepoint words --cluster c`.* --accept-state-loss$/;
    await assert.rejects(confirmLosses("c", [file], refused), hasHint(savepoint));
    const start = /`storm-lab start --cluster c`.*`storm-lab up --cluster c --accept-state-loss`$/;
    await assert.rejects(confirmLosses("c", [memory], refused, false), hasHint(start));
  });

  it("asks once for all losses, and goes by the answer", async (t) => {
    const ask = t.mock.fn(async () => true);
    await confirmLosses("c", [memory, file], { ...refused, ask });
    assert.equal(ask.mock.callCount(), 1);
    await assert.rejects(confirmLosses("c", [memory], { ...refused, ask: async () => false }), {
      code: "SL-STATE-LOSS",
    });
  });

  it("passes with --accept-state-loss, with the cluster's removal, or if only a position would be lost", async () => {
    await confirmLosses("c", [memory], { isGiven: true });
    await confirmLosses(
      "c",
      [
        { ...memory, withCluster: true },
        { ...memory, kind: "position" },
      ],
      refused,
    );
  });
});

describe("the services in a plan", () => {
  const services = ["kafka", "redis"] as const;
  const stopKafka = { kind: "stop", process: { id: "kafka1" }, why: summary } as Action;
  const removal: Action[] = [stopKafka, { kind: "remove", path: folder, what: summary }];
  const deleted = ["kafka deleted running", "redis deleted stopped", "mysql deleted former"];
  const list = (actions: Action[], before: ClusterLayout, after: ClusterLayout | null) =>
    findAffectedServices({ summary, actions }, before, after).map((each) => Object.values(each).join(" "));

  it("are deleted with the cluster, left behind if removed from cluster.yaml, and kept if merely stopped", () => {
    const layout = createLayout("processes", 1, { services });
    assert.deepEqual(list(removal, layout, null), deleted);
    assert.deepEqual(list([stopKafka], layout, createLayout("processes", 1)), ["kafka left running"]);
    assert.deepEqual(list([stopKafka], layout, layout), []);
  });

  it("are deleted when node1's host is removed, or when their stopped containers are removed", () => {
    const layout = createLayout("ssh", 2, { services });
    const lost = listClusterParts(layout).map((part) =>
      list([{ kind: "hosts", operation: "down", parts: [{ ...part, actions: removal }] }], layout, layout),
    );
    assert.deepEqual(lost, [deleted, [], []]);
    assert.deepEqual(list([], createLayout("containers", 1, { services: ["redis"] }), null), ["redis deleted stopped"]);
  });

  it("count as used by states and sinks with their loopback address, without exposing passwords in the conf", () => {
    const ofState = (address: string) =>
      listKeptComponents(topologyToThrift(savedCounts(["/a", "rows", address]).topology.description, "a.ts"), {})
        .services;
    const addresses = ["redis://127.0.0.1:6379/0", "redis://localhost:63790/0", "redis://db:6379/0"];
    assert.deepEqual(addresses.map(ofState), [["redis"], [], []]);
    assert.deepEqual(listUsedServices([{ "topology.state.provider": "redis" }]), ["redis"]);
    const sinks = [
      new KafkaBolt({ bootstrapServers: "localhost:9092", topic: "t" }),
      new RedisStoreBolt("redis://:sesame@localhost/0", {} as RedisStoreMapper),
    ].map((sink) => sink.getComponentConfiguration());
    assert.deepEqual(listUsedServices(sinks), services);
    assert.doesNotMatch(JSON.stringify(sinks), /sesame/);
  });

  it("are described with a sample of their contents, or a note that they could not be inspected", () => {
    const loss = { kind: "service", service: "redis", outcome: "deleted", topology: null } as const;
    assert.equal(
      describePlannedLoss({ ...loss, contents: { count: 30, names: ["a", "b"] }, usedBy: ["words"] }).en,
      "Redis will lose 30 keys (a, b, …); it is used by words",
    );
    assert.match(describePlannedLoss({ ...loss, contents: null, usedBy: null }).en, /not listed.*could not determine/);
  });
});
