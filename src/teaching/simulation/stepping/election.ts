/**
 * Three ZooKeeper servers elect a leader, vote by vote. The seed decides which of them was down when the last
 * transactions were written, so their histories differ like those of real servers.
 */
import { SeededRandom } from "../../../runtime/index.ts";
import { SimulatedWorld } from "../../../runtime/simulated/index.ts";
import { openZooKeeper } from "../../../zookeeper/index.ts";
import { SimulatedZooKeeper } from "../simulated-zookeeper.ts";
import { type Choice, choose, type Verb } from "./choice.ts";
import { computeElectionEvents, type ElectionEvent, type ServerView } from "./election-events.ts";
import { holdVotes, type Notification } from "./held-votes.ts";
import { Mailbox } from "./mailbox.ts";
import { runUntilAnswered, runUntilChange, type Scene } from "./scene.ts";

export interface VoteView extends Notification {
  readonly from: string;
  readonly to: string;
  /** True means that the network between the two servers is cut. */
  readonly isCut: boolean;
}

export interface ElectionView {
  /** Virtual time since the servers were started. */
  readonly atMs: number;
  readonly servers: readonly ServerView[];
  /** In-flight votes, oldest first. */
  readonly votes: readonly VoteView[];
}

const size = 3;
/** ZooKeeper's default tickTime. */
const tickMs = 2000;
/** The maximum wait, which exceeds all of the servers' own timeouts. */
const waitMsMax = 60_000;
/** The time that the servers need to connect to each other. */
const firstVotesMs = 20;

export class ElectionScene implements Scene<ElectionView, ElectionEvent> {
  readonly name = "election";
  readonly world: SimulatedWorld;
  events: readonly ElectionEvent[] = [];
  readonly #zooKeeper: SimulatedZooKeeper;
  readonly #mailbox = new Mailbox<Notification>();
  /** Pairs of servers that are cut from each other, such as `zk1 zk2`. */
  readonly #cut = new Set<string>();
  #isHeld = false;
  #startMs = 0;

  private constructor(seed: number) {
    // Use a fixed delay without faults, so that each vote arrives as a separate message, deterministically.
    const network = { ...noFaults, delayMs: { min: 0.1, max: 0.1 } };
    this.world = new SimulatedWorld({ seed, logLevel: "error", profile: { network } });
    this.#zooKeeper = new SimulatedZooKeeper(this.world, {
      size,
      tickMs,
      wrapRuntime: (runtime, host) =>
        holdVotes(runtime, {
          host,
          mailbox: this.#mailbox,
          isHeld: () => this.#isHeld,
          hostAt: (address) => this.#findHost(address),
        }),
    });
  }

  static async open(seed: number): Promise<ElectionScene> {
    const scene = new ElectionScene(seed);
    await scene.#writeHistory(new SeededRandom(seed, "past").below(size + 1));
    scene.#isHeld = true;
    scene.#startMs = scene.world.nowMs;
    for (const host of scene.#zooKeeper.hosts) scene.#zooKeeper.start(host);
    await scene.world.run({ forMs: firstVotesMs });
    return scene;
  }

  get view(): ElectionView {
    const { hosts, serving } = this.#zooKeeper;
    return {
      atMs: Math.round(this.world.nowMs - this.#startMs),
      servers: hosts.map((name) => ({
        name,
        status: this.#zooKeeper.getElectionStatus(name),
        isServing: serving.has(name),
      })),
      votes: this.#mailbox.envelopes.map(({ from, to, payload }) => ({
        from,
        to,
        ...payload,
        isCut: this.#isCut(from, to),
      })),
    };
  }

  get availableChoices(): readonly Choice[] {
    const { hosts } = this.#zooKeeper;
    const votes = this.#mailbox.first.filter(({ from, to }) => !this.#isCut(from, to));
    const pairs = hosts.flatMap((a, index) => hosts.slice(index + 1).map((b) => [a, b] as const));
    return [
      ...votes.map(({ from, to }) => choose("deliver", from, to)),
      choose("wait"),
      ...votes.map(({ from, to }) => choose("drop", from, to)),
      ...hosts.map((host) => choose(this.#isUp(host) ? "kill" : "start", host)),
      ...pairs.map(([a, b]) => choose(this.#isCut(a, b) ? "heal" : "partition", a, b)),
    ];
  }

  async take({ verb, names: [a = "", b = ""] }: Choice): Promise<void> {
    const before = this.view;
    const envelope = this.#mailbox.next(a, b);
    const initialEvents = this.#begin(verb, a, b);
    if (verb === "wait") await runUntilChange(this.world, () => this.#changing, waitMsMax);
    else await runUntilAnswered(this.world);
    const { view } = this;
    const events = computeElectionEvents(before.servers, view.servers, verb === "deliver" ? (envelope ?? null) : null);
    if (verb !== "wait" || events.length > 0) this.events = [...initialEvents, ...events];
    else if (view.votes.length > before.votes.length) this.events = [{ type: "voted-again" }];
    else this.events = [{ type: "nothing", forMs: view.atMs - before.atMs }];
  }

  /** The part of the view that changes as time passes. */
  get #changing(): unknown {
    const { servers, votes } = this.view;
    return { servers, votes };
  }

  /** Applies a choice. Returns the events that cannot be derived from the servers' state. */
  #begin(verb: Verb, a: string, b: string): ElectionEvent[] {
    switch (verb) {
      case "deliver":
        this.#mailbox.next(a, b)?.deliver();
        return [];
      case "drop":
        this.#mailbox.next(a, b)?.drop();
        return [{ type: "lost", from: a, to: b }];
      case "kill":
        this.#zooKeeper.kill(a);
        this.#mailbox.withdraw(({ to }) => to === a);
        return [];
      case "start":
        this.#zooKeeper.start(a);
        return [];
      case "partition":
        this.world.partition([a], [b]);
        this.#cut.add(`${a} ${b}`);
        return [{ type: "cut", from: a, to: b }];
      case "heal":
        this.world.heal([a], [b]);
        this.#cut.delete(`${a} ${b}`);
        return [{ type: "healed", from: a, to: b }];
      case "wait":
        return [];
    }
  }

  /**
   * Writes the servers' history. zk3 starts late, so zk2 leads at first.
   * Then the server with the number `absent`, if any, misses the last transactions.
   */
  async #writeHistory(absent: number): Promise<void> {
    const { world } = this;
    const zooKeeper = this.#zooKeeper;
    const late = zooKeeper.hosts[size - 1] as string;
    zooKeeper.kill(late);
    await world.until(() => zooKeeper.serving.size === size - 1, { what: "two ZooKeeper servers are serving clients" });
    zooKeeper.start(late);
    await zooKeeper.waitUntilHealthy();
    const student = world.start({ host: "client", name: "client" });
    const client = openZooKeeper(student.runtime, { servers: zooKeeper.servers, sessionTimeoutMs: 2 * tickMs });
    const write = (path: string) => world.finish(client.create(path, new Uint8Array()), { what: `${path} is written` });
    await write("/all-were-there");
    const away = zooKeeper.hosts[absent - 1];
    if (away !== undefined) {
      zooKeeper.kill(away);
      await world.run({ forMs: tickMs });
      await write("/one-was-away");
    }
    world.kill(student.pid);
    for (const host of zooKeeper.hosts) zooKeeper.kill(host);
    await world.run({ forMs: tickMs });
  }

  #isUp(host: string): boolean {
    return this.#zooKeeper.process(host)?.alive === true;
  }

  #isCut(a: string, b: string): boolean {
    return this.#cut.has(`${a} ${b}`) || this.#cut.has(`${b} ${a}`);
  }

  #findHost(address: string): string {
    return this.#zooKeeper.hosts.find((host) => this.world.host(host).address === address) ?? address;
  }
}

const noFaults = { split: 0, merge: 0, loss: 0, lostByPartition: 0, resetOnKill: 0, retransmitMaxMs: 1000 } as const;
