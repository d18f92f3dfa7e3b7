/**
 * Links the events of a run: which emit each executed tuple came from, and which inputs each emit came from.
 * This code is pure.
 */
import { listSpouts } from "../graph.ts";
import type { MessageRef, TaskEvent } from "../runner.ts";
import { TaskMessages } from "./messages.ts";
import type { RunSummary } from "./run-summary.ts";
import type { Emit, Execution, Message } from "./trace-records.ts";

export class Trace {
  readonly emits: Emit[] = [];
  readonly executions: Execution[] = [];
  /** The emits that a fault has lost or delayed, by the index of the fault's event. */
  readonly struck = new Map<number, Emit | null>();
  /** The components that emit, print or write outside `execute`. */
  readonly deferring = new Set<string>();
  readonly #run: RunSummary;
  /** The bolts that subscribe to each stream. */
  readonly #readers = new Map<string, string[]>();
  readonly #inputs = new Map<number, Execution[]>();
  readonly #underWay = new Map<string, Emit[]>();
  readonly #pending = new Map<string, Emit[]>();
  /** The messages of each spout task, by its id. */
  readonly #messages = new Map<number, TaskMessages>();

  constructor(run: RunSummary) {
    this.#run = run;
    for (const { id, inputs } of run.nodes)
      for (const { componentId, streamId } of inputs) append(this.#readers, `${componentId} ${streamId}`, id);
    const spouts = listSpouts(run.nodes);
    for (const { id, component, index } of run.record.tasks)
      if (spouts.includes(component)) this.#messages.set(id, new TaskMessages({ component, taskIndex: index }));
    for (const [at, event] of run.record.events.entries()) if (!run.isInCleanup(at)) this.#add(at, event);
  }

  get messages(): Message[] {
    return [...this.#messages.values()].flatMap(({ all }) => all);
  }

  findMessage({ component, taskIndex, index }: MessageRef): Message | undefined {
    const task = this.#run.record.tasks.find((each) => each.component === component && each.index === taskIndex);
    return task === undefined ? undefined : this.#messages.get(task.id)?.all[index];
  }

  /** Returns all emits and executions that descend from an emit, in order. */
  follow(root: Emit): { readonly emits: Emit[]; readonly executions: Execution[] } {
    const emits = new Set([root]);
    for (const emit of this.emits)
      if (emit.at > root.at && emit.parents.some((parent) => parent.emit !== null && emits.has(parent.emit)))
        emits.add(emit);
    return { emits: [...emits], executions: this.executions.filter(({ emit }) => emit !== null && emits.has(emit)) };
  }

  #add(at: number, event: TaskEvent): void {
    const component = this.#run.getComponent(event.task);
    const inputs = this.#inputs.get(event.task) ?? [];
    this.#inputs.set(event.task, inputs);
    const running = inputs.at(-1)?.hasReturned === false ? inputs.at(-1) : undefined;
    if (event.kind === "emit" || event.kind === "print" || event.kind === "write") {
      running?.steps.push(at);
      if (running === undefined && inputs.length > 0) this.deferring.add(component);
    }
    if (event.kind === "emit") {
      const anchors = event.anchors.flatMap((input) => inputs[input] ?? []);
      this.#addEmit(at, event, anchors.length > 0 || running === undefined ? anchors : [running]);
    } else if (event.kind === "execute") {
      const emit = this.#findEmit(component, event, true);
      if (emit !== null) emit.unreached = emit.unreached.filter((id) => id !== component);
      const execution = {
        at,
        event,
        component,
        emit,
        steps: [],
        ackedAt: null,
        isSettled: false,
        hasReturned: false,
        isSettledOnReturn: false,
        diedAt: null,
      };
      inputs[event.input] = execution;
      this.executions.push(execution);
    } else if (event.kind === "loss" || event.kind === "timeout")
      this.struck.set(at, this.#findEmit(component, event, event.kind === "loss"));
    else if (event.kind === "return" || event.kind === "ack" || event.kind === "fail")
      finish(inputs[event.input], at, event.kind);
    else if (event.kind === "spout-ack" || event.kind === "spout-fail") {
      const emit = this.#pending.get(`${event.task} ${event.messageId}`)?.shift();
      if (emit !== undefined) emit.response = { at, isAck: event.kind === "spout-ack" };
      if (emit?.message != null && event.kind === "spout-fail") this.#messages.get(event.task)?.fail(emit.message);
    } else if (event.kind === "death") this.#addDeath(at, event.task);
  }

  #addEmit(at: number, event: Emit["event"], parents: readonly Execution[]): void {
    const component = this.#run.getComponent(event.task);
    const readers = this.#readers.get(`${component} ${event.stream}`) ?? [];
    const emit: Emit = { at, event, component, parents, unreached: readers, message: null, response: null };
    emit.message = this.#messages.get(event.task)?.add(emit) ?? null;
    this.emits.push(emit);
    for (const id of this.#run.isForcedToFail(at) ? [] : readers)
      append(this.#underWay, toLinkKey(event.task, id, event), emit);
    if (event.messageId !== null) append(this.#pending, `${event.task} ${event.messageId}`, emit);
  }

  #addDeath(at: number, task: number): void {
    for (const execution of this.#inputs.get(task) ?? []) if (execution !== undefined) execution.diedAt = at;
    this.#inputs.delete(task);
    this.#messages.get(task)?.restart();
    for (const key of this.#pending.keys()) if (key.startsWith(`${task} `)) this.#pending.delete(key);
    // Discard the tuples queued for the crashed task, so that a later equal tuple is not matched to them.
    const component = this.#run.getComponent(task);
    if (this.#run.scenario.placement[component]?.length !== 1) return;
    for (const key of this.#underWay.keys()) if (key.startsWith(`${component}\n`)) this.#underWay.delete(key);
  }

  /** Matches a received tuple to its emit. Tuples have no id, but their order between two tasks is preserved. */
  #findEmit(
    component: string,
    arrival: Pick<Execution["event"], "source" | "stream" | "values" | "batch">,
    takes: boolean,
  ): Emit | null {
    const waiting = this.#underWay.get(toLinkKey(arrival.source, component, arrival));
    return (takes ? waiting?.shift() : waiting?.[0]) ?? null;
  }
}

const traces = new WeakMap<RunSummary, Trace>();

/** Builds the trace lazily, because most runs do not need one. */
export function getTrace(run: RunSummary): Trace {
  const trace = traces.get(run) ?? new Trace(run);
  traces.set(run, trace);
  return trace;
}

/** Returns the emits from the spout down to `emit`, along the first parent of each. */
export function listPath(emit: Emit): Emit[] {
  const path = [emit];
  for (let above = emit.parents[0]?.emit; above != null; above = above.parents[0]?.emit) path.unshift(above);
  return path;
}

function finish(execution: Execution | undefined, at: number, kind: "return" | "ack" | "fail"): void {
  if (execution === undefined) return;
  if (kind === "return") {
    execution.hasReturned = true;
    execution.isSettledOnReturn = execution.isSettled;
  } else {
    execution.steps.push(at);
    execution.isSettled = true;
    if (kind === "ack") execution.ackedAt ??= at;
  }
}

function toLinkKey(
  source: number,
  component: string,
  { stream, values, batch }: Pick<Emit["event"], "stream" | "values" | "batch">,
): string {
  return `${component}\n${source} ${stream} ${batch?.txid} ${batch?.attempt} ${JSON.stringify(values)}`;
}

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  if (lists.get(key)?.push(item) === undefined) lists.set(key, [item]);
}
