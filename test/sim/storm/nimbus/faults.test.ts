/**
 * Kills nimbuses at random Runtime calls, pauses them, partitions them and restarts them, while clients submit,
 * rebalance and kill topologies. The final state must match every response that a client received, and no invariant may
 * ever be violated.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { AlreadyAliveException, NotAliveException } from "../../../../src/platform/wire/thrift/index.ts";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { InvariantMonitor } from "./invariant-monitor.ts";
import { NimbusFixture, submit } from "./nimbus-fixture.ts";

type ExpectedState = "alive" | "killed" | "unsure";

/** Makes random calls for topologies of its own, and records the responses. */
class Client {
  readonly expected = new Map<string, ExpectedState>();
  readonly #fixture: NimbusFixture;
  readonly #random: SeededRandom;
  readonly #hosts: readonly string[];
  readonly #prefix: string;
  acknowledged = 0;
  stopped = false;

  /** `prefix` begins the names of its topologies. No other client uses it. */
  constructor(fixture: NimbusFixture, random: SeededRandom, hosts: readonly string[], prefix: string) {
    this.#fixture = fixture;
    this.#random = random;
    this.#hosts = hosts;
    this.#prefix = prefix;
  }

  async run(): Promise<void> {
    while (!this.stopped) {
      await new Promise<void>((resolve) => this.#fixture.client.timers.after(this.#random.below(700), resolve));
      const name = `${this.#prefix}${this.#random.below(3)}`;
      const dice = this.#random.below(10);
      if (this.expected.get(name) !== "alive" || dice < 2) await this.#submit(name);
      else if (dice < 5) await this.#kill(name);
      else if (dice < 7) await this.#rebalance(name);
      else await this.#changeStatus(name, dice === 8 ? "activate" : "deactivate");
    }
  }

  async #submit(name: string): Promise<void> {
    const topology = buildWordCountThrift({ split: 1 + this.#random.below(3) });
    const error = await this.#try((calls) =>
      submit(calls, name, topology, { "topology.workers": 1 + this.#random.below(3) }),
    );
    if (error === null) this.expected.set(name, "alive");
    else if (!AlreadyAliveException.is(error)) this.expected.set(name, "unsure");
  }

  async #kill(name: string): Promise<void> {
    const options = { wait_secs: this.#random.below(3) };
    const error = await this.#try((calls) => calls.killTopologyWithOpts({ name, options }));
    if (error === null) this.expected.set(name, "killed");
    else if (NotAliveException.is(error)) throw new Error(`${name} was submitted and is not alive`);
    else this.expected.set(name, "unsure");
  }

  async #rebalance(name: string): Promise<void> {
    const options = { wait_secs: this.#random.below(2), num_workers: 1 + this.#random.below(4) };
    await this.#try((calls) => calls.rebalance({ name, options }));
  }

  async #changeStatus(name: string, call: "activate" | "deactivate"): Promise<void> {
    await this.#try((calls) => calls[call]({ name }));
  }

  /** Tries each nimbus until a leader answers. Returns null if the call succeeded. */
  async #try(use: Parameters<NimbusFixture["callFrom"]>[0]): Promise<unknown> {
    let last: unknown = new Error("nobody");
    for (const host of this.#hosts) {
      try {
        await this.#fixture.callFrom(use, host);
        this.acknowledged++;
        return null;
      } catch (error) {
        last = error;
        if (AlreadyAliveException.is(error) || NotAliveException.is(error)) return error;
      }
    }
    return last;
  }
}

interface RunOutcome {
  readonly wrong: string[];
  readonly logs: readonly string[];
}

async function runSeed(
  seed: number,
  hosts: readonly string[],
  fault: (fixture: NimbusFixture, random: SeededRandom) => Promise<void>,
): Promise<RunOutcome> {
  const random = new SeededRandom(seed);
  const fixture = new NimbusFixture(seed, { zooKeepers: hosts.length > 1 ? 3 : 1 });
  await fixture.zk.waitUntilHealthy();
  for (const host of hosts) fixture.startNimbus(host);
  const supervisors = ["s1", "s2", "s3"].map((id) => fixture.startSupervisor(id, [6700, 6701]));
  await fixture.until(() => [...fixture.nimbuses.values()].some(({ leads }) => leads), "one leads");
  const monitor = new InvariantMonitor(fixture);
  const clients = ["a", "b"].map(
    (prefix, each) => new Client(fixture, new SeededRandom(seed * 10 + each), hosts, prefix),
  );
  const runs = clients.map((client) => client.run());
  for (let each = 0; each < 6; each++) {
    await fixture.world.run({ forMs: 500 + random.below(3000) });
    await fault(fixture, random);
  }
  await fixture.world.run({ forMs: 2000 });
  for (const client of clients) client.stopped = true;
  await fixture.finish(Promise.all(runs), "the clients' last calls", 300_000);
  const wrong: string[] = [];
  try {
    await waitForConvergence(fixture, clients, supervisors);
  } catch (error) {
    wrong.push(String(error));
  }
  wrong.push(...monitor.wrong);
  if (monitor.looks < 100) wrong.push(`only ${monitor.looks} looks: nothing was watched`);
  if (clients.reduce((sum, { acknowledged }) => sum + acknowledged, 0) < 10) wrong.push("nothing was acknowledged");
  return { wrong, logs: fixture.logs };
}

/** Waits until the cluster's state is consistent, and matches the responses that clients received. */
async function waitForConvergence(
  fixture: NimbusFixture,
  clients: readonly Client[],
  supervisors: readonly { workers: ReadonlyMap<string, readonly number[]> }[],
): Promise<void> {
  const findViolation = async (): Promise<string | null> => {
    const bases = new Map<string, string>();
    for (const id of await fixture.state.listTopologyIds()) {
      const base = await fixture.state.getStormBase(id);
      if (base === null || base.status === "KILLED" || base.status === "REBALANCING") return `${id} is ${base?.status}`;
      if (bases.has(base.name)) return `two topologies are called ${base.name}`;
      bases.set(base.name, id);
    }
    for (const { expected } of clients) {
      for (const [name, what] of expected) {
        if (what === "alive" && !bases.has(name)) return `${name} was acknowledged and is not there`;
        if (what === "killed" && bases.has(name)) return `${name} was killed and is there`;
      }
    }
    const assigned = await fixture.state.listAssignmentIds();
    for (const id of assigned) if (![...bases.values()].includes(id)) return `${id} is assigned and not there`;
    let slots = 0;
    for (const id of assigned) {
      const executors = (await fixture.state.getAssignment(id))?.executor_node_port ?? [];
      slots += new Set(executors.map(([, { node, port }]) => `${node}:${[...port]}`)).size;
    }
    const run = supervisors.reduce((sum, { workers }) => sum + [...workers.values()].flat().length, 0);
    if (run !== slots) return `supervisors run ${run} workers, ${slots} are assigned`;
    if (slots < Math.min(6, bases.size)) return `${slots} slots for ${bases.size} topologies`;
    return null;
  };
  let last: string | null = "nothing was looked at";
  try {
    await fixture.eventually(
      async () => {
        last = await findViolation();
        return last === null;
      },
      "the cluster converges",
      90_000,
    );
  } catch {
    throw new Error(last ?? "");
  }
}

function check(verdict: RunOutcome, seed: number): void {
  assert.deepEqual(verdict.wrong, [], `seed ${seed}\n${verdict.logs.slice(-40).join("\n")}`);
}

describe("one nimbus", () => {
  it("recovers on restart after it is killed at any runtime call", async () => {
    for (const seed of generateSeeds({ smoke: 4 })) {
      const verdict = await runSeed(seed, ["n1"], async (fixture, random) => {
        const nimbus = fixture.nimbuses.get("n1");
        const process = nimbus?.process;
        if (process == null) return;
        fixture.world.killAtOperation(process.pid, 1 + random.below(300));
        await fixture.world.until(() => !process.alive, { what: "it dies" });
        await fixture.world.run({ forMs: random.below(1500) });
        nimbus?.start();
      });
      check(verdict, seed);
    }
  });
});

describe("three nimbuses", () => {
  it("never lead at the same time, and lose nothing, under kills, pauses and partitions", async () => {
    for (const seed of generateSeeds({ smoke: 2 }))
      check(await runSeed(seed, ["n1", "n2", "n3"], injectRandomFault), seed);
  });
});

async function injectRandomFault(fixture: NimbusFixture, random: SeededRandom): Promise<void> {
  const { world, zk } = fixture;
  const nimbus = [...fixture.nimbuses.values()][random.below(fixture.nimbuses.size)];
  const supervisor = [...fixture.supervisors.values()][random.below(fixture.supervisors.size)];
  const process = nimbus?.process;
  if (nimbus === undefined || supervisor === undefined || process == null) return;
  switch (random.below(6)) {
    case 0:
      world.killAtOperation(process.pid, 1 + random.below(300));
      await world.run({ forMs: random.below(5000) });
      nimbus.kill();
      nimbus.start();
      return;
    case 1:
      world.pause(process.pid);
      await world.run({ forMs: random.below(7000) });
      world.resume(process.pid);
      return;
    case 2:
      world.partition([nimbus.host], zk.hosts);
      await world.run({ forMs: random.below(7000) });
      world.heal();
      return;
    case 3: {
      const others = [...fixture.nimbuses.keys()].filter((host) => host !== nimbus.host);
      world.partition([nimbus.host], [...others, ...fixture.supervisors.keys()]);
      await world.run({ forMs: random.below(7000) });
      world.heal();
      return;
    }
    case 4:
      supervisor.kill();
      await world.run({ forMs: random.below(9000) });
      supervisor.start();
      return;
    default: {
      const host = zk.hosts[random.below(zk.hosts.length)] ?? "";
      zk.kill(host);
      await world.run({ forMs: random.below(4000) });
      zk.start(host);
    }
  }
}
