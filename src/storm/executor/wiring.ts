/** Builds the routes from each task of this worker to the local queues and remote tasks that it sends to. */
import { AssertionFailure, pushAll, requireSync } from "../../platform/base/index.ts";
import { findCycles, groupingProperties, type InputSpec, type StormTopology } from "../topology/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import type { Executor } from "./executor.ts";
import {
  AllRoute,
  CustomRoute,
  FieldsRoute,
  GlobalRoute,
  NoneRoute,
  PartialKeyRoute,
  type Route,
  ShuffleRoute,
  Target,
} from "./groupings.ts";
import { LoadAwareShuffleRoute } from "./load-aware-shuffle.ts";
import { OutStream } from "./outputs.ts";
import { ackerId, ackInit, type PlannedComponent, type StreamInfo, type TopologyPlan } from "./plan.ts";
import type { TaskContext } from "./task-context.ts";

export interface WiringOptions {
  readonly plan: TopologyPlan;
  readonly topology: Pick<StormTopology, "description" | "makeGrouping">;
  readonly ids: EdgeIds;
  /** The tasks of this worker, in all its threads. */
  readonly near: ReadonlySet<number>;
  /** False if shuffles are even, and ignore the load. Default: true. */
  readonly isLoadKnown?: boolean;
  /** Returns the executor of a task of this thread. */
  findExecutor(taskId: number): Executor | undefined;
}

export class Wiring {
  readonly #options: WiringOptions;
  readonly #targets = new Map<number, Target>();
  /** The targets by component id. */
  readonly #targetsByComponent = new Map<string, readonly Target[]>();
  readonly #shared = new Map<string, Route>();
  readonly #cycleByComponent = new Map<string, number>();

  constructor(options: WiringOptions) {
    this.#options = options;
    const components = [...options.topology.description.components];
    for (const [number, cycle] of findCycles(components).entries())
      for (const id of cycle) this.#cycleByComponent.set(id, number);
  }

  getTarget(taskId: number): Target {
    const known = this.#targets.get(taskId);
    if (known !== undefined) return known;
    const queue = this.#options.findExecutor(taskId)?.queue ?? null;
    const target = new Target(taskId, queue, this.#options.near.has(taskId));
    this.#targets.set(taskId, target);
    return target;
  }

  /** Returns the streams of a task with their routes. */
  createOutStreams(component: PlannedComponent, context: TaskContext): OutStream[] {
    return component.streams.map((info) => this.createOutStream(info, context));
  }

  createOutStream(info: StreamInfo, context: TaskContext): OutStream {
    const routes: Route[] = [];
    const directTargets = new Map<number, Target>();
    for (const { consumer, input, inputIndex } of this.#listSubscriptions(info)) {
      const targets = this.#getAllTargets(consumer);
      const { type } = input.grouping;
      const make = () => this.#route(info, consumer, input, inputIndex, targets, context);
      if (type === "direct") for (const target of targets) directTargets.set(target.taskId, target);
      else if (groupingProperties[type].isPerTask) routes.push(make());
      else routes.push(this.#getSharedRoute(`${info.index} ${inputIndex} ${consumer.id}`, make));
    }
    if (this.#options.plan.components.get(info.componentId)?.kind === "acker")
      for (const target of this.#listRootOwners()) directTargets.set(target.taskId, target);
    return new OutStream(info, routes, directTargets);
  }

  /**
   * Makes each executor pause when a downstream queue is full, except on cycles. Returns the local producers of each
   * remote task, by task id.
   */
  connectBackpressure(executors: readonly Executor[]): Map<number, Executor[]> {
    const feeders = new Map<number, Executor[]>();
    for (const [componentId, producers] of Map.groupBy(executors, (executor) => executor.componentId)) {
      const consumers = new Set<Executor>();
      for (const taskId of this.#listConsumerTasks(componentId)) {
        const consumer = this.#options.findExecutor(taskId);
        if (consumer === undefined) feeders.set(taskId, [...(feeders.get(taskId) ?? []), ...producers]);
        else consumers.add(consumer);
      }
      for (const consumer of consumers) pushAll(consumer.producers, producers);
    }
    return feeders;
  }

  #getAllTargets({ id, tasks }: PlannedComponent): readonly Target[] {
    const targets = this.#targetsByComponent.get(id) ?? tasks.map((taskId) => this.getTarget(taskId));
    this.#targetsByComponent.set(id, targets);
    return targets;
  }

  /**
   * Returns the route that all tasks of a component share. With a route per task, thousands of senders and thousands of
   * receivers would need millions of target entries.
   */
  #getSharedRoute(name: string, make: () => Route): Route {
    const route = this.#shared.get(name) ?? make();
    this.#shared.set(name, route);
    return route;
  }

  #listConsumerTasks(componentId: string): number[] {
    const tasks = new Set<number>();
    for (const consumer of this.#options.plan.components.values()) {
      if (consumer.id === ackerId || this.#onOneCycle(componentId, consumer.id)) continue;
      if (!consumer.inputs.some((input) => input.componentId === componentId)) continue;
      for (const taskId of consumer.tasks) tasks.add(taskId);
    }
    return [...tasks];
  }

  #onOneCycle(a: string, b: string): boolean {
    const cycle = this.#cycleByComponent.get(a);
    return cycle !== undefined && cycle === this.#cycleByComponent.get(b);
  }

  #listSubscriptions(info: StreamInfo) {
    const found: Array<{ consumer: PlannedComponent; input: InputSpec; inputIndex: number }> = [];
    // Acks and inits are sent by the ack batcher, not emitted by the task.
    if (info.acks) return found;
    for (const consumer of this.#options.plan.components.values()) {
      for (const [inputIndex, input] of consumer.inputs.entries()) {
        if (input.componentId === info.componentId && input.streamId === info.streamId)
          found.push({ consumer, input, inputIndex });
      }
    }
    return found;
  }

  /** Returns the tasks that start tuple trees. */
  #listRootOwners(): Target[] {
    const components = [...this.#options.plan.components.values()];
    const owners = components.filter(({ streams }) => streams.some(({ streamId }) => streamId === ackInit));
    return owners.flatMap(({ tasks }) => tasks.map((taskId) => this.getTarget(taskId)));
  }

  #route(
    info: StreamInfo,
    consumer: PlannedComponent,
    input: InputSpec,
    inputIndex: number,
    targets: readonly Target[],
    context: TaskContext,
  ): Route {
    const { grouping } = input;
    const { ids, topology } = this.#options;
    const local = targets.filter(({ isNear }) => isNear);
    switch (grouping.type) {
      case "fields":
        // In Storm's Thrift format, a fields grouping without fields is the global grouping.
        if (grouping.fields.length === 0) return new GlobalRoute(targets);
        return new FieldsRoute(targets, getFieldIndexes(info, grouping.fields));
      case "partial-key":
        return new PartialKeyRoute(targets, getFieldIndexes(info, grouping.fields));
      case "all":
        return new AllRoute(targets);
      case "global":
        return new GlobalRoute(targets);
      case "none":
        return new NoneRoute(targets, ids);
      case "local-or-shuffle":
        return this.#createShuffleRoute(local.length > 0 ? local : targets, context);
      case "custom": {
        const custom = topology.makeGrouping(consumer.id, inputIndex);
        const stream = { componentId: info.componentId, streamId: info.streamId };
        requireSync(custom.prepare(context, stream, consumer.tasks), "CustomStreamGrouping.prepare");
        return new CustomRoute(targets, custom, context.thisTaskId);
      }
      case "shuffle":
        return this.#createShuffleRoute(targets, context);
      case "direct":
        throw new AssertionFailure("a direct grouping has no route, because the caller specifies the task");
    }
  }

  #createShuffleRoute(targets: readonly Target[], context: TaskContext): Route {
    const { conf } = context;
    const { ids, isLoadKnown = true } = this.#options;
    if (!isLoadKnown || conf["topology.disable.loadaware.messaging"] === true) return new ShuffleRoute(targets, ids);
    return new LoadAwareShuffleRoute(targets, ids, {
      higher: conf["topology.localityaware.higher.bound"] as number,
      lower: conf["topology.localityaware.lower.bound"] as number,
    });
  }
}

function getFieldIndexes(info: StreamInfo, fields: readonly string[]): number[] {
  return fields.map((field) => info.fields.indexOf(field));
}
