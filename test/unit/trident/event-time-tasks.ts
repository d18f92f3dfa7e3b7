/**
 * Drives the steps of one operation in event time by hand, so that a test decides which tasks commit,
 * and how many there are.
 */

import assert from "node:assert/strict";
import { MemoryStore } from "../../../src/storm/stateful/index.ts";
import type { TopologyContext } from "../../../src/storm/topology/index.ts";
import { noPlan } from "../../../src/trident/batch-plan.ts";
import { allGroups } from "../../../src/trident/event-time/send-steps.ts";
import { ChangelogMapStateFactory, FixedBatchSpout, TridentTopology } from "../../../src/trident/index.ts";
import type { Node } from "../../../src/trident/plan/node.ts";
import { SourceActivity } from "../../../src/trident/source-activity.ts";
import { makeState } from "../../../src/trident/state/state-use.ts";
import type { Batch, Next, Step } from "../../../src/trident/steps/step.ts";
import { type Event, isJoin, type Query } from "../../kit/event-time/model.ts";
import { addQuery, eventFields, formatLate, formatResult } from "../../kit/event-time/queries.ts";
import { SummingLossStore } from "../../kit/summing-loss-store.ts";

export interface Attempt {
  /** The number of tasks that share the events. Default: 1. */
  readonly senders?: number;
  /** Selects the tasks that receive the commit. Default: all. */
  readonly commits?: (task: number) => boolean;
  readonly isLast?: boolean;
}

const ignore = (): void => {};

export class EventTimeTasks {
  /** The tasks' counts of late tuples. */
  readonly losses = new SummingLossStore();
  readonly database: MemoryStore;
  readonly #query: Query;
  readonly #node: Node;
  readonly #lateNodes: readonly Node[];
  /** The step that commits, and the steps of the late streams. */
  #tasks: Step[][] = [];
  #rows: string[] = [];

  constructor(query: Query, readsLate: boolean, database = new MemoryStore()) {
    const topology = new TridentTopology();
    const events = topology.newStream("events", new FixedBatchSpout(eventFields, 1));
    const results = addQuery(topology, events, query, new ChangelogMapStateFactory("redis://db/0", "open"));
    const inputs = isJoin(query) ? ([0, 1] as const) : ([0] as const);
    this.database = database;
    this.#query = query;
    this.#node = results.flow.node;
    this.#lateNodes = readsLate ? inputs.map((input) => results.lateStream(input).flow.node) : [];
  }

  /** Replaces all tasks, by default keeping their number. */
  async start(tasks = this.#tasks.length): Promise<void> {
    this.#tasks = Array.from({ length: tasks }, () => []);
    for (const [task, steps] of this.#tasks.entries()) {
      const context = this.#createContext(task, tasks);
      const addResult: Next = (_batch, values) => this.#rows.push(formatResult(this.#query, values));
      steps.push(await openStep(this.#node, context, addResult));
      for (const node of this.#lateNodes)
        steps.push(await openStep(node, context, (_batch, values) => this.#rows.push(formatLate(values))));
    }
  }

  /** Returns the sorted rows. */
  async run(txid: number, events: readonly Event[], attempt: Attempt = {}): Promise<string[]> {
    const { senders = 1, commits = () => true, isLast = false } = attempt;
    const createBatch = (): Batch => ({
      txid,
      attempt: 0,
      isLast,
      plan: noPlan,
      activity: new SourceActivity(),
      memory: [],
    });
    const batches = this.#tasks.map(createBatch);
    for (const [input, { from }] of this.#node.inputs.entries()) {
      const send: Next = (_batch, values) => {
        for (const [task, [step]] of this.#tasks.entries())
          if (values[0] === allGroups || (values[0] as number) % batches.length === task)
            step?.execute(batches[task] as Batch, values, input);
      };
      const own = events.filter(([, , , side]) => side === input);
      for (const share of Map.groupBy(own, ([, , , , id]) => id % senders).values()) {
        const sender = await openStep(from, this.#createContext(0, 1), send);
        const batch = createBatch();
        for (const event of share) sender.execute(batch, event, 0);
        await sender.finish(batch);
      }
    }
    this.#rows = [];
    for (const [task, steps] of this.#tasks.entries())
      for (const step of commits(task) ? steps : []) await step.finish(batches[task] as Batch);
    return this.#rows.sort();
  }

  #createContext(thisTaskIndex: number, tasks: number): TopologyContext {
    const context = {
      runtime: { databases: { open: async () => this.database }, clock: { monotonicMs: () => 0 } },
      host: "node1",
      thisTaskIndex,
      savepoints: { add: ignore, findRestored: () => null },
      getComponentTasks: () => Array.from({ length: tasks }, (_, index) => index + 1),
      conf: {},
      addFailureCleanup: ignore,
      registerCounter: () => ({ increment: ignore }),
      losses: this.losses,
      reportError: assert.ifError,
    };
    return context as unknown as TopologyContext;
  }
}

async function openStep({ make }: Node, context: TopologyContext, next: Next): Promise<Step> {
  const step = make();
  await step.open({
    index: 0,
    conf: {},
    context,
    next,
    hasReaders: true,
    chunks: null,
    getState: (node) => makeState(node, {}, context),
    report: assert.ifError,
  });
  return step;
}
