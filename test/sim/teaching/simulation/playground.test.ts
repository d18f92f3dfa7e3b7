/** Checks that the playground produces the same run as `simulate`, regardless of pauses and when the user acts. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { formatActions, parseActions } from "../../../../src/teaching/simulation/actions.ts";
import { Playground, replay } from "../../../../src/teaching/simulation/index.ts";
import type {
  ClusterRequest,
  ClusterSnapshot,
  Setup,
} from "../../../../src/teaching/simulation/playground/messages.ts";
import { generateSeeds } from "../../../kit/seeds.ts";

/** Opens a run whose cluster is up. */
async function openPlayground(setup: Partial<Setup>) {
  const playground = new Playground();
  const lines: string[] = [];
  let last!: ClusterSnapshot;
  const sendOrder = async (order: ClusterRequest) => {
    last = await playground.handleCluster(order);
    lines.push(...last.lines.map(({ text }) => text.en));
    return last;
  };
  const fullSetup = { seed: 1, nodes: 3, isRandom: false, durationSecs: 20, actions: "", ...setup };
  await sendOrder({ order: "open", setup: fullSetup, untilMs: 3000 });
  return {
    lines,
    step: () => sendOrder({ order: "step" }),
    action: (action: string) => sendOrder({ order: "act", action }),
    wait: (ms: number) => sendOrder({ order: "run", untilMs: last.atMs + ms }),
  };
}

async function listEvents(actions: string, durationSecs: number) {
  const command = `storm-lab simulate --seed 1 --duration ${durationSecs} --nodes 3 --topologies 0`;
  return (await replay(`${command}${actions && ` --do "${actions}"`} --no-faults`))?.events ?? [];
}

const findHost = ({ hosts }: ClusterSnapshot, name: string) => hosts.find((host) => host.name === name);
const listStates = (snapshot: ClusterSnapshot, name: string) =>
  findHost(snapshot, name)?.processes.map(({ state }) => state);

describe("the playground's simulation", () => {
  it("holds all invariants under user-injected faults, and its command reproduces the run exactly", async () => {
    const hosts = ["zk1", "zk2", "zk3", "nimbus1", "nimbus2", "node1", "node2", "node3"];
    const acts = [
      ...hosts.flatMap((host) => ["kill", "pause", "partition", "heal", "heal"].map((verb) => `${verb} ${host}`)),
      ...["submit", "kill node1:6700", "pause node2:6700", "partition zk1 zk3", "partition node1 node2"],
    ];
    for (const seed of generateSeeds({ smoke: 3 })) {
      const random = new SeededRandom(seed, "person");
      const run = await openPlayground({ seed, isRandom: seed % 3 === 0 });
      await run.action("submit");
      for (let turn = 0; turn < 12; turn++) {
        await run.wait(random.between(0, 2500));
        await run.action(acts[random.below(acts.length)] as string);
      }
      const { command, verdict } = await run.wait(Number.POSITIVE_INFINITY);
      assert.match(verdict?.[0]?.en ?? "", /^All 7 invariants held/, `${command}\n${run.lines.slice(-8).join("\n")}`);
      assert.equal((await replay(`${[command, ...run.lines].join("\n")}\n`))?.isSame, true, command);
    }
  });

  it("reports the ZooKeeper leader after a lost quorum, even if it is the former one", async () => {
    const listLeaders = async (actions: string, durationSecs: number) =>
      (await listEvents(actions, durationSecs))
        .filter(({ event }) => event === "ensemble-leader")
        .map(({ actor }) => actor);
    const [leader] = await listLeaders("", 1);
    const [first, second] = ["zk1", "zk2", "zk3"].filter((host) => host !== leader);
    assert.deepEqual(await listLeaders(`2 kill ${first}, 3 kill ${second}, 8 heal ${first}`, 12), [leader, leader]);
  });

  it("gives a topology all its workers after its nodes were on the blacklist", async () => {
    const cut = "4.235 partition node3, 5.35 partition node2, 5.505 pause node2, 6.145 kill nimbus1, 8.035 kill zk2";
    const more =
      "8.83 pause node1, 9.575 partition zk3, 10.23 partition nimbus1, 11.9 heal zk3, 15.205 partition nimbus2";
    const run = await openPlayground({ seed: 48, isRandom: true, actions: `3.005 submit, ${cut}, ${more}` });
    assert.match((await run.wait(Number.POSITIVE_INFINITY)).verdict?.[0]?.en ?? "", /^All 7 invariants held/);
  });

  it("recovers from a worker killed behind a partition, and reports each ZooKeeper leader once", async () => {
    const cut = "7.575 partition node1, 8.175 kill node1, 10.56 partition zk3, 12.32 pause node2";
    const more = "14.005 partition node1 node2, 15.305 kill node2, 16.555 heal node1";
    const run = await openPlayground({ seed: 69, isRandom: true, actions: `3.005 submit, ${cut}, ${more}` });
    assert.match((await run.wait(Number.POSITIVE_INFINITY)).verdict?.[0]?.en ?? "", /^All 7 invariants held/);
    assert.equal(run.lines.filter((line) => line.includes("becomes the ZooKeeper leader")).length, 2);
  });

  it("shows each fault until it is healed", async () => {
    const run = await openPlayground({});
    await run.action("submit");
    const working = await run.wait(2000);
    assert.deepEqual(listStates(working, "node2"), ["runs", "runs"]);
    assert.ok(working.messages.some(([from, to]) => from === "node1" && to === "node2"));
    assert.deepEqual(listStates(await run.action("pause node2:6700"), "node2"), ["runs", "paused"]);
    assert.deepEqual(listStates(await run.action("kill node2"), "node2"), ["down", "paused"]);
    assert.deepEqual(listStates(await run.action("heal node2"), "node2"), ["runs", "runs"]);
    await run.action("partition zk1");
    await run.action("partition zk2");
    assert.deepEqual(findHost(await run.action("heal zk1"), "zk1")?.cutFrom, ["zk2"]);
  });

  it("shows each task of a word count, and drops the counts of a killed worker", async () => {
    const run = await openPlayground({});
    await run.action("submit");
    const listComponents = ({ topologies }: ClusterSnapshot) => topologies[0]?.components ?? [];
    const listWords = (snapshot: ClusterSnapshot) =>
      listComponents(snapshot)[2]?.tasks.flatMap(({ counts }) => counts.map(([word]) => word)) ?? [];
    const working = await run.wait(4000);
    const sizes = listComponents(working).map(({ id, tasks, missing }) => `${id} ${tasks.length} ${missing}`);
    assert.deepEqual(sizes, ["sentences 1 0", "split 3 0", "count 3 0"]);
    assert.equal(listWords(working).length, 27, "each word of the five sentences is counted by one task");
    const { worker = "" } =
      listComponents(working)[2]?.tasks.find(({ counts }) => counts.some(([word]) => word === "the")) ?? {};
    await run.action(`kill ${worker.split(":")[0]}`);
    const broken = await run.action(`kill ${worker}`);
    assert.deepEqual([listComponents(broken)[2]?.missing, listWords(broken).includes("the")], [1, false]);
  });

  it("submits no more topologies than the cluster has slots for", async () => {
    const run = await openPlayground({ nodes: 1, durationSecs: 4, actions: "1 submit, 1 submit, 1 submit" });
    assert.match((await run.wait(Number.POSITIVE_INFINITY)).verdict?.[0]?.en ?? "", /^All 7 invariants held/);
    assert.equal(run.lines.filter((line) => line.includes("skips a submit")).length, 1);
  });

  it("steps to the next event, and drops later scripted actions when the user acts", async () => {
    const run = await openPlayground({ actions: "4 kill nimbus1, 9 kill nimbus2" });
    assert.match((await run.step()).lines[0]?.text.en ?? "", /^ +4\.0 s {2}nimbus1 +! nimbus is killed \(kill -9\)$/);
    assert.match((await run.action("heal nimbus1")).actions, /^4 kill nimbus1, 4\.0\d+ heal nimbus1$/);
  });

  it("times a recovery from the fault, and reports the restart and the lost counts", async () => {
    const events = await listEvents("1.28 submit, 6.355 kill node2:6700", 43);
    const after = events.filter(({ atMs }) => atMs >= 6355);
    assert.deepEqual(
      after.map(({ event }) => event),
      ["fault", "workers-ended", "counts-lost", "worker-restarted", "tuples-flow-again", "faults-stopped", "healed"],
    );
    const flow = after.find((each) => each.event === "tuples-flow-again");
    const tookMs = after.find((each) => each.event === "healed")?.tookMs ?? 0;
    assert.equal(flow?.faultMs, 6355);
    assert.ok(flow.atMs < 10_000 && Math.abs(6355 + tookMs - flow.atMs) < 100, `${flow.atMs}, ${tookMs}`);
  });

  it("reports neither the resumption of a replaced worker nor a recovery without a fault", async () => {
    const frozen = (await listEvents("1 submit, 4 pause node2:6700, 25 heal node2", 26)).map(({ event }) => event);
    assert.deepEqual([frozen.includes("workers-ended"), frozen.includes("fault-ended")], [true, false]);
    assert.equal((await listEvents("", 1)).find((each) => each.event === "healed")?.tookMs, null);
  });

  it("keeps the past when it finishes early, and discards the finish when the user acts before it", async () => {
    const plain = await openPlayground({ isRandom: true, durationSecs: 60 });
    await plain.wait(7000);
    const finished = await openPlayground({ isRandom: true, durationSecs: 60, actions: "10.1 finish" });
    const { atMs, verdict } = await finished.wait(Number.POSITIVE_INFINITY);
    assert.deepEqual(finished.lines.slice(0, plain.lines.length), plain.lines);
    assert.ok(atMs < 60_000, `${atMs}`);
    assert.match(verdict?.[0]?.en ?? "", /^All 7/);

    const rewound = await openPlayground({ actions: "5 finish" });
    await rewound.action("submit");
    assert.notEqual((await rewound.wait(4000)).faultySinceMs, null);
  });

  it("rejects actions that are malformed or impossible on this cluster", async () => {
    const good = "1 submit, 2.5 kill node3:6703, 2.5 partition zk1 node1, 9 heal zk1";
    assert.equal(formatActions(parseActions(good, 3) as []), good);
    const bad = ["kill zk1", "1 kill", "1 kill node4", "1 kill zk1:6700", "1 heal node1:6700", "1 kill zk1 zk2"];
    for (const text of [...bad, "1 submit zk1", "1 partition zk1 zk1"]) assert.equal(parseActions(text, 3), text);
    assert.equal(parseActions("2 submit, 1 submit", 3), "1 submit");
    await assert.rejects(openPlayground({ actions: "1 kill node9" }), { code: "SL-SIM-ACT" });
  });
});
