/**
 * Chooses a task's class. Only the tasks from a source to an event-time window get one that follows partitions, so the
 * others pay nothing for it.
 */
import type { AnyComponent, IRichSpout } from "../topology/index.ts";
import { BoltTask } from "./bolt-task.ts";
import type { EdgeIds } from "./edge-ids.ts";
import type { TaskEnvironment } from "./environment.ts";
import { OriginOutputs } from "./event-time/origin-outputs.ts";
import { RelayBoltTask } from "./event-time/relay-bolt-task.ts";
import { SourceSpoutTask } from "./event-time/source-spout-task.ts";
import { TaskPaths } from "./event-time/task-paths.ts";
import { WindowBoltTask } from "./event-time/window-bolt-task.ts";
import type { Loop } from "./loop.ts";
import { TaskOutputs } from "./outputs.ts";
import { OwnTrees } from "./own-trees.ts";
import { getComponent, sharesAnchors, type TopologyPlan } from "./plan.ts";
import { SharedAnchors } from "./shared-anchors.ts";
import { SpoutTask } from "./spout-task.ts";
import type { TaskContext } from "./task-context.ts";

export interface TaskSurroundings {
  readonly plan: TopologyPlan;
  readonly ids: EdgeIds;
  readonly loop: Loop;
  readonly environment: TaskEnvironment;
}

export function createTask(
  made: AnyComponent,
  context: TaskContext,
  { plan, ids, loop, environment }: TaskSurroundings,
): SpoutTask | BoltTask {
  const { thisTaskId: taskId, thisComponentId: id } = context;
  const isOnPath = plan.eventTime?.edges.some(({ from, to }) => from === id || to === id) === true;
  const paths = isOnPath ? new TaskPaths(plan, taskId, environment) : null;
  const outputs = new (isOnPath ? OriginOutputs : TaskOutputs)(taskId, environment.remote, ids, loop);
  const isTracked = plan.ackerTasks.length > 0;
  if (made.componentKind === "spout") {
    const base = [made as IRichSpout, context, outputs, isTracked, ids, environment] as const;
    return paths === null ? new SpoutTask(...base) : new SourceSpoutTask(paths, ...base);
  }
  const shared = sharesAnchors(getComponent(plan, taskId))
    ? new SharedAnchors(context, outputs, ids, environment)
    : null;
  if (shared !== null && context.savepoints.isEnabled && isTracked)
    context.trees = new OwnTrees(context, plan, ids, environment);
  const base = [made as ConstructorParameters<typeof BoltTask>[0], context, outputs, environment, shared] as const;
  if (paths === null) return new BoltTask(...base);
  return shared === null ? new RelayBoltTask(paths, ...base) : new WindowBoltTask(paths, ids, ...base);
}
