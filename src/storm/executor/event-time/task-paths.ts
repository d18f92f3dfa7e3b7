/** One task's place on the paths to event-time windows: whom it hears from, and whom it tells. */
import { must } from "../../../platform/base/index.ts";
import type { TaskEnvironment } from "../environment.ts";
import { type EventTimePlan, getComponent, type PlannedComponent, type TopologyPlan } from "../plan.ts";
import { TaskTuple } from "../tuple.ts";
import type { FlowMessage, SendMessage } from "./messages.ts";
import type { OriginOutputs } from "./origin-outputs.ts";
import type { PathEdge } from "./paths.ts";
import { SourceRounds } from "./source-rounds.ts";

export class TaskPaths {
  readonly plan: TopologyPlan;
  readonly component: PlannedComponent;
  /** Names the task as a partition, such as `parse[2]`. */
  readonly name: string;
  readonly #paths: EventTimePlan;
  readonly #taskId: number;
  readonly #environment: TaskEnvironment;

  constructor(plan: TopologyPlan, taskId: number, environment: TaskEnvironment) {
    this.plan = plan;
    this.component = getComponent(plan, taskId);
    const { id, tasks } = this.component;
    this.name = tasks.length === 1 ? id : `${id}[${tasks.indexOf(taskId)}]`;
    this.#paths = must(plan.eventTime, "a topology with event-time windows");
    this.#taskId = taskId;
    this.#environment = environment;
  }

  readonly send: SendMessage = (targetTask, message) =>
    this.#environment.deliver(new TaskTuple([message], this.#paths.stream, this.#taskId, targetTask, null, 0, 0));

  /** Returns undefined for any other tuple. */
  readMessage({ stream, values }: TaskTuple): FlowMessage | undefined {
    return stream === this.#paths.stream ? (values[0] as FlowMessage) : undefined;
  }

  /** Returns the tasks that pass the source's markers to this one. */
  listSenders(sourceTask: number): number[] {
    const sourceId = getComponent(this.plan, sourceTask).id;
    const ids = this.#listEdges(sourceId).flatMap(({ from, to }) => (to === this.component.id ? [from] : []));
    return [...new Set(ids)].flatMap((id) => (id === sourceId ? [sourceTask] : this.#listTasks(id)));
  }

  /** Returns the tasks to which this one passes the source's markers. */
  listReceivers(sourceTask: number): number[] {
    const edges = this.#listEdges(getComponent(this.plan, sourceTask).id);
    const ids = edges.flatMap(({ from, to }) => (from === this.component.id ? [to] : []));
    return [...new Set(ids)].flatMap((id) => this.#listTasks(id));
  }

  /** Returns the source tasks whose markers come from this component. */
  listSources(componentId: string): number[] {
    return [...this.#paths.sources]
      .filter(([, { edges }]) => edges.some(({ from, to }) => from === componentId && to === this.component.id))
      .flatMap(([id]) => this.#listTasks(id));
  }

  /** Makes the task a source, unless it feeds no window. `getMessageId` returns the id of the current emit. */
  createRounds(outputs: OriginOutputs, getMessageId: () => unknown = () => undefined): SourceRounds | null {
    const { id: componentId, conf } = this.component;
    const paths = this.#paths.sources.get(componentId);
    if (paths === undefined) return null;
    const rounds = new SourceRounds({
      taskId: this.#taskId,
      componentId,
      name: this.name,
      roundMs: paths.roundMs,
      pendingMax: (conf["topology.max.spout.pending"] ?? null) as number | null,
      receivers: this.listReceivers(this.#taskId),
      random: this.#environment.random,
      send: this.send,
    });
    outputs.rule = {
      findOrigin: () => rounds.createOrigin(getMessageId()),
      onSent: (_, targetTask) => rounds.sent.add(targetTask),
    };
    return rounds;
  }

  #listEdges(sourceId: string): readonly PathEdge[] {
    return this.#paths.sources.get(sourceId)?.edges ?? [];
  }

  #listTasks(componentId: string): readonly number[] {
    return this.plan.components.get(componentId)?.tasks ?? [];
  }
}
