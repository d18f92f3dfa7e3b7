/**
 * Sends one sentence through a topology, step by step. The spout, two bolts and the acker have a worker each, so all
 * communication between them is a message that can be delivered or lost.
 */
import type { Runtime } from "../../../runtime/index.ts";
import { SimulatedWorld } from "../../../runtime/simulated/index.ts";
import { ackerId, formatId, planTopology, type TopologyPlan } from "../../../storm/executor/index.ts";
import type { Conf, TupleStep } from "../../../storm/topology/index.ts";
import { type AddressedTuple, InprocessHub, type Transport } from "../../../storm/transport/index.ts";
import { type TasksByWorker, Worker } from "../../../storm/worker/index.ts";
import { type AckEvent, type AckView, buildTree, computeAckEvents, createMessage, type Message } from "./ack-events.ts";
import { type Choice, choose } from "./choice.ts";
import { Mailbox } from "./mailbox.ts";
import { buildOneSentenceTopology, TopologyProbe } from "./one-sentence.ts";
import { runUntilAnswered, runUntilChange, type Scene } from "./scene.ts";

const conf: Conf = {
  "topology.message.timeout.secs": 30,
  "topology.acker.executors": 1,
  "topology.eventlogger.executors": 0,
  // Poll the spout rarely, because most of the time it has nothing to emit.
  "topology.sleep.spout.wait.strategy.time.ms": 250,
};
/** The maximum wait. It exceeds the spout's ack timeout, which takes one to two message timeouts. */
const waitMsMax = 90_000;

export class AckScene implements Scene<AckView, AckEvent> {
  readonly name = "ack";
  readonly world: SimulatedWorld;
  events: readonly AckEvent[] = [];
  readonly #mailbox = new Mailbox<Message>();
  readonly #insight = new TopologyProbe();
  readonly #plan: TopologyPlan;
  readonly #workers: readonly Worker[];
  #steps: readonly TupleStep[] = [];
  #startMs = 0;

  private constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "error" });
    const topology = buildOneSentenceTopology(this.#insight);
    this.#plan = planTopology(topology.description, conf);
    const assignment: TasksByWorker = new Map(this.#plan.executors.map(({ tasks }, worker) => [worker, tasks]));
    const hub = new InprocessHub(this.world.start({ host: "network", name: "network" }).runtime);
    this.#workers = this.#plan.executors.map(({ componentId: name }, worker) => {
      const { runtime } = this.world.start({ host: name, name });
      return new Worker({
        ...{ runtime, topology, plan: this.#plan, assignment, worker, port: 0, codeDirectory: "/" },
        ...{ topologyId: "one-sentence-1-0", topologyName: "one-sentence" },
        transport: this.#wrapTransport(hub.createTransport({ worker }), runtime),
        listener: { onFailure: throwFailure, onReportedError: throwFailure, onProblem: throwFailure },
        debugSink: {
          event: () => {},
          step: (step) => {
            this.#steps = [...this.#steps, step];
          },
        },
      });
    });
  }

  static async open(seed: number): Promise<AckScene> {
    const scene = new AckScene(seed);
    const { world } = scene;
    await world.finish(scene.#begin(), { what: "every worker is open" });
    await world.until(() => scene.#mailbox.envelopes.length > 0, { what: "the spout emits" });
    await runUntilAnswered(world);
    scene.#startMs = world.nowMs;
    return scene;
  }

  get view(): AckView {
    const { acked, failed } = this.#insight;
    const tree = buildTree(this.#steps);
    const pending = this.#workers
      .flatMap((worker) => worker.runner.pendingRoots)
      .find(({ root }) => root === tree.root);
    return {
      atMs: Math.round(this.world.nowMs - this.#startMs),
      root: tree.root,
      tree: tree.tuples,
      ackValue: pending?.xor ?? null,
      messages: this.#mailbox.envelopes.map(({ from, to, payload }) => ({ from, to, ...payload })),
      counts: Object.fromEntries(this.#insight.counts),
      acked,
      failed,
    };
  }

  get availableChoices(): readonly Choice[] {
    const deliverable = this.#mailbox.first;
    return [
      ...deliverable.map(({ from, to }) => choose("deliver", from, to)),
      choose("wait"),
      ...deliverable.map(({ from, to }) => choose("drop", from, to)),
    ];
  }

  async take({ verb, names: [from = "", to = ""] }: Choice): Promise<void> {
    const before = this.view;
    const envelope = this.#mailbox.next(from, to);
    if (verb === "deliver") envelope?.deliver();
    else if (verb === "drop") envelope?.drop();
    if (verb === "wait") await runUntilChange(this.world, () => ({ ...this.view, atMs: 0 }), waitMsMax);
    else await runUntilAnswered(this.world);
    const { view } = this;
    const events = computeAckEvents(before, view, verb === "deliver" ? (envelope ?? null) : null);
    if (verb === "drop") this.events = [{ type: "lost", from, to }];
    else if (verb === "wait" && events.length === 0)
      this.events = [{ type: "nothing", forMs: view.atMs - before.atMs }];
    else this.events = events;
  }

  async #begin(): Promise<void> {
    const addresses = await Promise.all(this.#workers.map((worker) => worker.listen()));
    for (const worker of this.#workers) worker.connect(new Map(addresses.entries()));
    for (const worker of this.#workers) await worker.open();
    for (const worker of this.#workers) {
      worker.runner.setDebug(() => 100);
      worker.runner.start(true);
    }
  }

  /** Wraps a transport so that arriving tuples wait in the mailbox. */
  #wrapTransport(transport: Transport, { timers }: Runtime): Transport {
    return {
      open: (handlers) =>
        transport.open({
          onTuple: (tuple) => this.#hold(tuple, () => timers.soon(() => handlers.onTuple(tuple))),
          onPressure: (...args) => handlers.onPressure(...args),
          onCongestion: (...args) => handlers.onCongestion(...args),
          onFramesLost: (...args) => handlers.onFramesLost(...args),
          onPeerUp: (peer) => handlers.onPeerUp(peer),
          onProblem: (error) => handlers.onProblem(error),
        }),
    };
  }

  #hold(tuple: AddressedTuple, arrive: () => void): void {
    const { targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, values } = tuple;
    const from = this.#getTaskName(sourceTask);
    const streamId = this.#plan.streams[stream]?.streamId ?? "";
    const payload = createMessage(streamId, from === "acker", {
      root: formatId(rootHi, rootLo),
      xor: formatId(edgeHi, edgeLo),
      text: values.join(" "),
    });
    const withdraw = () => this.#mailbox.withdraw((each) => each === envelope);
    const envelope = {
      from,
      to: this.#getTaskName(targetTask),
      payload,
      deliver: () => {
        withdraw();
        arrive();
      },
      drop: withdraw,
    };
    this.#mailbox.put(envelope);
  }

  #getTaskName(task: number): string {
    const componentId = this.#plan.componentOfTask[task - 1] ?? "";
    return componentId === ackerId ? "acker" : componentId;
  }
}

/** Rethrows a component's failure, which would be a bug in the scene. */
function throwFailure(failure: unknown): never {
  throw new Error("the single-sentence topology failed", { cause: failure });
}
