/** Checks that each fault gives its problems and no others, with a complete text in both languages. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../../src/platform/base/index.ts";
import type { ErrorInfo } from "../../../../src/platform/wire/thrift/index.ts";
import { buildHealthReport, findProblems, type HealthFacts, problemTexts } from "../../../../src/storm/health/index.ts";
import { daemonTexts } from "../../../../src/storm/health/texts/daemon-texts.ts";
import { topologyTexts } from "../../../../src/storm/health/texts/topology-texts.ts";
import {
  createBolt,
  createSpout,
  drpcStates,
  mergeErrors as merge,
  nowSecs,
  onStorm1,
  outdatedWorker,
  silentExecutor,
  withDaemons,
  withTopology,
} from "../../../kit/health-facts.ts";
import { textPattern } from "../../../kit/index.ts";
import type { Case } from "./rule-case.ts";
import { tupleCases } from "./tuple-cases.ts";

const healthy = withTopology();
const stopped = { process: "stopped", responds: false } as const;
const lost = { process: "lost", responds: false } as const;
const noNimbus = withDaemons(/nimbus/, { responds: false }, { ...healthy, summary: null, topologies: [] });
const noQuorum = withDaemons(/zookeeper/, { mode: "looking" }, noNimbus);
const noLeader = withDaemons(/nimbus/, { responds: true, mode: "looking" }, noNimbus);

const unserved = withDaemons(/drpc/, drpcStates.empty, withTopology({}, { drpcFunctions: ["f"] }));

const waitingFor = (status: string) =>
  withDaemons(/drpc/, drpcStates.waiting, withTopology({ status }, { drpcFunctions: ["f"] }));

const partition = { id: 2, kind: "partition", a: ["node2"], b: ["node1", "node3"], delayMs: 0 } as const;
const noSupervisor = withDaemons(/supervisor/, { responds: false });

const daemonCases: readonly Case[] = [
  ["nothing is wrong", healthy, ""],
  ["a daemon is killed", withDaemons(/drpc/, stopped), "error STOPPED drpc1", /storm-lab start drpc1 --cluster c$/],
  ["a daemon is paused", withDaemons(/supervisor/, { process: "paused" }), "error PAUSED supervisor1"],
  ["a laptop cannot reach a running daemon", withDaemons(/drpc/, { responds: false }), "unknown SILENT drpc1"],
  [
    "a node cannot reach a running daemon",
    { ...withDaemons(/drpc/, { responds: false }), isInside: true },
    "error SILENT drpc1",
  ],
  [
    "the user's own server is silent",
    withDaemons(/drpc/, { responds: false, externalAddress: "node1:6379" }),
    "error OWN-SERVER drpc1",
  ],
  ["nimbus lacks a supervisor", noSupervisor, "error SUPERVISOR supervisor1"],
  ["a disk is full", withTopology({}, {}, { problem: "the disk is full" }), "error NO-SLOTS supervisor1"],
  ["a server is cut off", withDaemons(/zookeeper3/, { mode: "looking" }), "error ZK-DOWN zookeeper3"],
  ["the servers elect no leader", noQuorum, "error ZK-APART zookeeper"],
  [
    "two servers are killed",
    withDaemons(/zookeeper[12]/, stopped, noQuorum),
    "error ZK-MAJORITY zookeeper, error STOPPED zookeeper1, error STOPPED zookeeper2",
  ],
  [
    "storm.yaml has the wrong port for a hand-built cluster's ZooKeeper",
    withDaemons(/zookeeper/, { responds: false }, withDaemons(/./, { isManaged: false, process: "unknown" })),
    "error SILENT zookeeper1, error SILENT zookeeper2, error SILENT zookeeper3",
  ],
  [
    "a partition is injected",
    withDaemons(/zookeeper2/, { mode: "looking" }, { ...noSupervisor, networkFaults: [partition] }),
    "error NETWORK-FAULT host",
    /node2 .*node1, node3\nstorm-lab fault heal 2 --cluster c$/,
  ],
  [
    "a delay explains nothing",
    { ...noSupervisor, networkFaults: [{ ...partition, kind: "delay", delayMs: 200 }] },
    "error SUPERVISOR supervisor1, warning NETWORK-FAULT host",
    /200 ms/,
  ],
  ["no nimbus leads", noLeader, "error NIMBUS-LEADER nimbus"],
  ["nimbus has lost its disk", { ...noLeader, lostCode: [{ id: "wc-1-1", name: "wc" }] }, "error CODE-LOST nimbus"],
  ["another cluster answers", { ...noNimbus, otherNimbus: "node1:6627" }, "error OTHER-CLUSTER nimbus"],
  ["nobody fetches a call", withDaemons(/drpc/, drpcStates.waiting), "warning DRPC-FUNCTION drpc1"],
  [
    "its topology is submitted",
    waitingFor("ACTIVE"),
    "warning DRPC-UNSERVED wc, warning DRPC-FUNCTION drpc1",
    /storm-lab logs wc/,
  ],
  ["its topology is deactivated", waitingFor("INACTIVE"), "warning DRPC-FUNCTION drpc1", /storm-lab activate wc/],
  ["a server lacks a function", unserved, "warning DRPC-UNSERVED wc", /"f" .* node1/],
];

const silent = { executors: [silentExecutor] };
const lacking = { en: "Not enough slots", zh: "slot 不够", lacksSlots: true, isWithheld: false };
const full = { num_used_workers: 4 };

function withSlotHolders({ summary, topologies, ...facts }: HealthFacts): HealthFacts {
  const hold = (name: string, num_workers: number, status = "ACTIVE") =>
    withTopology({ id: `${name}-1`, name, status }).topologies.map((each) => ({
      ...each,
      summary: { ...each.summary, num_workers },
    }));
  const all = [...topologies, ...hold("small", 1), ...hold("large", 2), ...hold("killed", 1, "KILLED")];
  const summaries = all.map((each) => each.summary);
  return { ...facts, topologies: all, summary: { ...must(summary, "the summary"), topologies: summaries } };
}
const pinned = withTopology({ executors: [] }, { conf: { "storm-lab.topology.host": "gone" } });
const file = { key: "~/wc", host: "gone", topologyId: "wc-1-1", isLost: false };
const noWorkerProcess = { processes: [{ id: "supervisor1", host: "node2", state: "running" }] } as const;

const workerCases: readonly Case[] = [
  ["nimbus has not scheduled yet", withTopology({ executors: [], uptime_secs: 5 }), ""],
  ["a worker starts after the submit", withTopology({ ...silent, uptime_secs: 119 }), ""],
  [
    "it cannot, because its supervisor is gone",
    withTopology({ executors: [{ ...silentExecutor, host: "node3" }], uptime_secs: 40 }),
    "error WORKER-SILENT wc",
  ],
  ["a worker starts after a reboot", withTopology(silent, {}, { uptime_secs: 20 }), ""],
  [
    "its last heartbeat is from before the reboot",
    { ...withTopology({}, {}, { uptime_secs: 2 }), ...noWorkerProcess },
    "",
  ],
  [
    "it dies a minute after the reboot",
    { ...withTopology({}, {}, { uptime_secs: 60 }), ...noWorkerProcess },
    "error WORKER-SILENT wc",
  ],
  ["a worker starts after a rebalance", withTopology({ ...silent, rebalance_age_secs: 20 }), ""],
  ["a call waits for that", withDaemons(/drpc/, drpcStates.waiting, withTopology({ ...silent, uptime_secs: 10 })), ""],
  [
    "a worker does not know a new DRPC server",
    { ...unserved, processes: [outdatedWorker] },
    "warning WORKER-OUTDATED wc",
    /^storm-lab restart "worker node2:6700" --cluster c$/m,
  ],
  ["a worker never starts", withTopology({ ...silent, uptime_secs: 120 }), "error WORKER-SILENT wc", /on node2:6700/],
  ["a new worker is killed", { ...withTopology({ uptime_secs: 20 }), ...noWorkerProcess }, "error WORKER-SILENT wc"],
  ["the topology is killed", withTopology({ ...silent, status: "KILLED" }), ""],
  [
    "no slot is free",
    withTopology({ executors: [], uptime_secs: 1, sched_detail: lacking }, {}, full),
    "error SLOTS wc",
  ],
  [
    "too few slots are free",
    // The supervisor has yet to start the assigned worker.
    withTopology({ sched_detail: lacking, wanted_workers: 6 }, {}, { num_used_workers: 0 }),
    "warning SLOTS wc",
    textPattern(problemTexts["SL-DOCTOR-SLOTS"].what, { workers: 1, wanted: 6, free: 3 }),
  ],
  [
    "the same on Apache Storm",
    withTopology({}, { conf: { "topology.workers": 3 } }, full),
    "warning SLOTS wc",
    /^[^`]*`storm-lab scale slots=6 --cluster c`[^`]*$/,
  ],
  [
    "other topologies hold the slots",
    withSlotHolders(withTopology({ executors: [], sched_detail: lacking, wanted_workers: 2 }, {}, full)),
    "error SLOTS wc",
    /^[^`]*`storm-lab kill killed large -w 0 --cluster c`/,
  ],
  ["no free slot fits", withTopology({ executors: [], sched_status: "no Java" }), "error UNSCHEDULED wc", /no Java/],
  [
    "a scheduler fails",
    withTopology({ sched_detail: { ...lacking, lacksSlots: false, failure: "x" } }),
    "error SCHEDULER nimbus",
  ],
  ["its only host has no slot", pinned, "error TOPOLOGY-HOST wc"],
  ["its state is on that host", { ...pinned, stateFiles: [file] }, "error STATE-UNREACHABLE wc", /--replace --fresh/],
  ["its state was deleted", { ...pinned, stateFiles: [{ ...file, isLost: true }] }, "error STATE-LOST wc"],
  [
    "its main and its worker are redirected to one server",
    withTopology({ routes: ["redis b:2 mapped c:3"] }, { conf: { "storm-lab.main.routes": ["redis a:1 mapped c:3"] } }),
    "warning SERVER-ADDRESS wc, info REDIRECTED wc, info REDIRECTED wc",
    /a:1 and b:2 share one Redis/,
  ],
  ["a blob is missing", withTopology({}, { missingBlobs: ["words"] }), "warning BLOB-LOST wc"],
  ["nimbus does not describe it", { ...healthy, topologies: [] }, "unknown UNREAD wc"],
];

function report(component: string, secondsAgo: number, more: Partial<ErrorInfo> = {}) {
  const error = { error: "boom\n at x", error_time_secs: nowSecs - secondsAgo, host: "node2", port: 6700, ...more };
  return { errors: new Map([[component, [error]]]) };
}
function reportEach(...ages: number[]) {
  return { errors: new Map([["b-0", ages.flatMap((age) => report("b-0", age).errors.get("b-0") ?? [])]]) };
}
function withNull(field: string) {
  const error = `java.lang.NullPointerException: Cannot invoke "java.util.Map.get(Object)" because "${field}" is null`;
  return withTopology(report("b-0", 2, { error }));
}
const restarted = { executors: [createSpout(), { ...createBolt(), uptime_secs: 2 }] };

const missedBlob = report("__system", 1, { kind: "missing-blob" });
const stuck = { error: "execute has not returned for 30 s and is blocking 7 tuples\n\tat app//Sum.execute(S.java:9)" };
const hang = { error: 'component "b-0" (task 2) has been in execute for 40 s' };
const brokenPipe = report("b-0", 2, { error: "org.apache.storm.multilang.NoOutputException: Serializer Exception:" });
const traceback = report("b-0", 3, { error: "Shell Process Exception: Traceback\n  File x\nKeyError: 1\n\tat a.b(C)" });
const outOfMemory = report("b-0", 3, { error: "java.lang.OutOfMemoryError: Java heap space" });
const fullHeap = report("__system", 2, { error: 'SL-MEMORY-FULL in component "b-0"\nworker.heap.memory.mb=768' });

const errorCases: readonly Case[] = [
  [
    "a call holds up tuples",
    withTopology(report("b-0", 4, stuck)),
    "error TUPLES-STUCK wc/b-0",
    /7 tuples; .* at Sum\.execute/,
  ],
  ["its worker has restarted since", withTopology({ ...report("b-0", 4, stuck), ...restarted }), ""],
  ["that call has returned", withTopology(report("b-0", 20, stuck)), "resolved RECOVERED wc/b-0", /; .* at Sum/],
  ["an error is from before a reboot", withTopology(report("b-0", 9), {}, { uptime_secs: 8 }), ""],
  ["it has come back since", withTopology(report("b-0", 2), {}, { uptime_secs: 8 }), "error COMPONENT-ERROR wc/b-0"],
  ["the next report of a hang is not due yet", withTopology(report("b-0", 35, hang)), "error COMPONENT-ERROR wc/b-0"],
  ["a subprocess dies", withTopology(merge(brokenPipe, traceback)), "error SUBPROCESS wc/b-0", /ago: KeyError: 1$/m],
  ["it dies in silence", withTopology(brokenPipe), "error SUBPROCESS wc/b-0", /storm-lab logs wc/],
  ["it ends with its worker", withTopology(merge(brokenPipe, report("lines", 3))), "error COMPONENT-ERROR wc/lines"],
  ["Java's heap is full", withTopology(merge(outOfMemory, fullHeap)), "error WORKER-MEMORY wc/b-0", /rebalance .*=768/],
  ["no supervisor reports that", withTopology(outOfMemory), "error COMPONENT-ERROR wc/b-0", /childopts=-Xmx/],
  ["the heap was raised", withTopology(merge(outOfMemory, fullHeap), { conf: { "worker.heap.memory.mb": 768 } }), ""],
  [
    "an error recurs",
    withTopology(report("b-0", 8)),
    "error COMPONENT-ERROR wc/b-0",
    /"Split" .*"wc" .* 8 s ago: boom$/m,
  ],
  [
    "the laptop's clock is ahead",
    { ...withTopology(report("b-0", 8)), nowSecs: nowSecs + 28_800 },
    "error COMPONENT-ERROR wc/b-0",
  ],
  ["an error comes back every 30 s", withTopology(reportEach(20, 50, 80)), "error COMPONENT-ERROR wc/b-0"],
  ["it has missed its turn", withTopology(reportEach(46, 76, 106)), "resolved RECOVERED wc/b-0"],
  ["a burst of errors has ended", withTopology(reportEach(20, 22, 60)), "resolved RECOVERED wc/b-0"],
  ["an error has not recurred", withTopology(report("b-0", 40)), "resolved RECOVERED wc/b-0"],
  [
    "its worker has only just started",
    withTopology({ ...report("b-0", 40), ...restarted }),
    "error COMPONENT-ERROR wc/b-0",
  ],
  [
    "that restart has another cause",
    withTopology({ ...report("b-0", 180), ...restarted }),
    "resolved RECOVERED wc/b-0",
  ],
  [
    "another worker has only just started",
    withTopology({ ...report("b-0", 40), executors: [{ ...createSpout(), port: 6701, uptime_secs: 2 }, createBolt()] }),
    "resolved RECOVERED wc/b-0",
  ],
  ["it was yesterday", withTopology(report("b-0", 86_400)), ""],
  ["a static field is null", withNull("com.shop.App.prices"), "error STATIC-FIELD wc/b-0", /--main-in-worker/],
  ["a bolt's own field is null", withNull("this.prices"), "error COMPONENT-ERROR wc/b-0"],
  [
    "a program is missing",
    withTopology(report("b-0", 2, { error: "spawn python3 ENOENT" })),
    "error FILE-MISSING wc/b-0",
    /containers\.image/,
  ],
  [
    "a batch fails",
    withTopology(report("b-0", 2, { kind: "batch" })),
    "error BATCH-ERROR wc/b-0",
    /To skip a bad record/,
  ],
  ["a dead worker was replaced", withTopology(report("__system", 2)), ""],
  [
    "it was not",
    withTopology({ ...report("__system", 90), executors: [{ ...createSpout(), port: 6701 }, silentExecutor] }),
    "error WORKER-DIED wc, error WORKER-SILENT wc",
  ],
  [
    "a worker dies at startup",
    withTopology({ ...report("__system", 2), ...silent, uptime_secs: 9 }),
    "error WORKER-START wc, error WORKER-SILENT wc",
  ],
  [
    "Storm 1 does not show the heartbeat of a new worker that has reported an error",
    onStorm1(withTopology({ ...report("count", 2), ...silent, uptime_secs: 17 })),
    "error COMPONENT-ERROR wc/count",
  ],
  [
    "that heartbeat never comes",
    onStorm1(withTopology({ ...report("count", 20), ...silent, uptime_secs: 35 })),
    "error COMPONENT-ERROR wc/count, error WORKER-SILENT wc",
  ],
  [
    "a supervisor misses a library jar",
    withTopology({ ...missedBlob, ...silent, uptime_secs: 3 }, { missingBlobs: ["dep-a.jar", "dep-b.jar"] }),
    "error BLOB-LOST wc",
    /missing 2 blobs .*dep-a\.jar\nstorm-lab doctor --fix/,
  ],
  ["that jar is restored", withTopology({ ...missedBlob, ...silent }), "warning DOWNLOAD wc", /retry within/],
  [
    "a download failed while no nimbus was the leader",
    withTopology({ ...report("__system", 9, { kind: "download" }), ...silent, leader_age_secs: 5 }),
    "warning DOWNLOAD wc",
  ],
  ["a retry has succeeded", withTopology(missedBlob), ""],
  [
    "a retry has succeeded, and then the worker has crashed",
    withTopology({ errors: new Map([...missedBlob.errors, ...report("b-0", 0).errors]), ...silent }),
    "error COMPONENT-ERROR wc/b-0, error WORKER-SILENT wc",
  ],
  [
    "a download fails for another reason",
    withTopology({ ...report("__system", 1, { kind: "download" }), ...silent, uptime_secs: 3 }),
    "error DOWNLOAD wc",
    /boom[\s\S]*storm-lab logs supervisor1/,
  ],
  ["memory is low", withTopology(report("__system", 90, { error: "SL-MEMORY-LOW 80 %" })), "warning WORKER-MEMORY wc"],
  ["memory was full", withTopology(report("__system", 90, { error: "SL-MEMORY-FULL x" })), "error WORKER-MEMORY wc"],
];

const late = (count: number) => [{ kind: "late-tuples", component: "b-0", count }] as const;
const rewound = { topologyId: "wc-1-1", component: "lines", code: "SL-KAFKA-OFFSET", what: { en: "boom", zh: "砰" } };
const store = (error: object) => ({ lasting: { errors: { a: { ...rewound, ...error } }, acknowledged: null } });
const earlierLoss = store({ topologyId: "wc-0-0", component: "b-0", loss: late(7)[0] });
const stateful = { conf: { "storm-lab.state.earlier.components": ["lines"] } };
const acknowledged = {
  lasting: { errors: {}, acknowledged: { topologyId: "wc-1-1", losses: late(5), errorTimeSecs: nowSecs - 2 } },
};

const lateInJava = withTopology({ losses: [{ kind: "late-tuples", count: 3 }] });
const sevenFiles = Object.fromEntries([..."abcdefg"].map((file) => [file, { ...rewound, file }]));
const inSevenFiles = withTopology({}, { lasting: { errors: sevenFiles, acknowledged: null } });
const lastingCases: readonly Case[] = [
  ["seven files have it", inSevenFiles, new Array(5).fill("error RESULTS wc/lines").join(", "), /2 more files/],
  ["an error is permanent", withTopology({}, store({})), "error RESULTS wc/lines", /get-errors wc --acknowledge/],
  [
    "Apache's worker has passed it on, too",
    withTopology(report("lines", 40, { error: "x\nSL-DOCTOR-RESULTS" }), store({})),
    "error RESULTS wc/lines",
  ],
  ["it is acknowledged", withTopology(report("lines", 2, { kind: "lasting" }), acknowledged), ""],
  ["it was never stored", withTopology(report("lines", 900, { kind: "lasting" })), "error RESULTS wc/lines"],
  ["tuples came late", withTopology({ losses: late(5390) }), "error RESULTS wc/b-0", /"Split" dropped 5,390 late/],
  ["the same in Java", lateInJava, "error RESULTS wc", /a window dropped 3/],
  ["the loss is acknowledged", withTopology({ losses: late(5) }, acknowledged), ""],
  ["more were lost since", withTopology({ losses: late(8) }, acknowledged), "error RESULTS wc/b-0", /dropped 3 late/],
  [
    "a new submit continues the state",
    withTopology({ losses: late(2) }, { ...earlierLoss, ...stateful }),
    "error RESULTS wc/b-0, error RESULTS wc/b-0",
    /wrong: "Split" dropped 2 late.*before it was last submitted, "Split" dropped 7 late/s,
  ],
  ["a new submit keeps no state", withTopology({}, earlierLoss), ""],
  ["ZooKeeper does not tell", withTopology({}, { lasting: null }), "unknown UNREAD wc"],
];

const cases = {
  daemons: daemonCases,
  workers: workerCases,
  errors: errorCases,
  results: lastingCases,
  tuples: tupleCases,
};

for (const [group, list] of Object.entries(cases))
  describe(`the diagnosis of ${group}`, () => {
    for (const [title, facts, expected, text] of list)
      it(`${title}: ${expected || "no problem"}`, () => {
        const { problems } = buildHealthReport(facts, "--cluster c");
        const found = problems.map(({ severity, code, subject }) => {
          const name = "role" in subject ? (subject.daemon ?? subject.role) : Object.values(subject).join("/");
          return `${severity} ${code.replace("SL-DOCTOR-", "")} ${name}`;
        });
        assert.equal(found.join(", "), expected);
        if (text !== undefined)
          assert.match(problems.map(({ what, next }) => `${what.en}\n${next?.en}`).join("\n"), text);
        for (const { what, next, severity } of problems) {
          assert.equal(next === null, severity === "resolved" || severity === "info");
          assert.match(what.zh, /\p{Script=Han}/u);
          assert.doesNotMatch([what.en, what.zh, next?.en, next?.zh].join(), /\{\w+\}|undefined|(?<!" is )null|NaN/);
        }
      });
  });

// root-cause.test.ts has the cases for whole clusters and hosts, and mistakes.test.ts those for silent mistakes.
it("has a case for each code", () => {
  const tested = Object.values(cases).flatMap((list) =>
    list.flatMap(([, facts]) => findProblems(facts).map(({ code }) => code)),
  );
  assert.deepEqual(new Set(tested), new Set(Object.keys({ ...daemonTexts, ...topologyTexts })));
});

it("reports no error if this machine can reach no daemon and no host", () => {
  const severities = findProblems(withDaemons(/./, lost, noNimbus)).map(({ severity }) => severity);
  assert.deepEqual(new Set(severities), new Set(["unknown"]));
});
