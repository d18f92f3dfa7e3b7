/**
 * The `TopologyContext` of a component in its own process. It provides the information in Storm's handshake, and throws
 * a clear error for anything else.
 */

import { defineError, exitCodes, type StormLabError, suggest } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { HandshakeContext } from "../../../platform/wire/multilang/index.ts";
import { TaskContext, type TaskSystem, type TopologyPlan, type WorkerIdentity } from "../../executor/index.ts";
import { type Fields, type GroupingSpec, MemoryTransactionalState } from "../../topology/index.ts";
import { ReportingLossStore } from "./reporting-loss-store.ts";

type Groupings = ReadonlyMap<string, ReadonlyMap<string, GroupingSpec>>;

/** Folders that the component may use. */
export type TaskDirectories = Pick<WorkerIdentity, "codeDirectory" | "resourcesDirectory" | "pidDirectory">;

/** Worker details that are not in the handshake. Without `transactional`, progress is kept only in memory. */
export type KnownWorker = Partial<Pick<WorkerIdentity, "host" | "port" | "tasks" | "transactional">>;

export class ChildContext extends TaskContext {
  override readonly defersTaskIds = true;
  readonly #handshakeContext: HandshakeContext;

  /**
   * The context throws SL-CHILD-UNTOLD if asked for worker details that are unknown, or for a non-adjacent component.
   */
  constructor(
    plan: TopologyPlan,
    handshakeContext: HandshakeContext,
    worker: TaskDirectories & KnownWorker,
    system: TaskSystem,
  ) {
    const topologyName = String(plan.conf["topology.name"] ?? "");
    const topologyId = String(plan.conf["storm.id"] ?? topologyName);
    const transactional = new MemoryTransactionalState();
    const losses = new ReportingLossStore(system);
    super(
      plan,
      { topologyId, topologyName, host: null, port: 0, tasks: [], transactional, losses, ...worker },
      handshakeContext.taskid,
      system,
    );
    this.#handshakeContext = handshakeContext;
    if (worker.port === undefined)
      this.#refuse("thisWorkerPort", { en: "its worker's port", zh: "所在 worker 的端口" });
    if (worker.tasks === undefined)
      this.#refuse("thisWorkerTasks", { en: "the other tasks in its worker", zh: "所在 worker 中的其他 task" });
  }

  override getComponentStreams(componentId: string): readonly string[] {
    this.#checkStreams(componentId);
    return super.getComponentStreams(componentId);
  }

  override getComponentOutputFields(componentId: string, streamId: string): Fields {
    this.#checkStreams(componentId);
    return super.getComponentOutputFields(componentId, streamId);
  }

  override getSources(componentId: string): Groupings {
    this.#checkOwn(componentId, "sources");
    return super.getSources(componentId);
  }

  override getTargets(componentId: string): Groupings {
    this.#checkOwn(componentId, "targets");
    return super.getTargets(componentId);
  }

  #checkStreams(componentId: string): void {
    const isKnown = Object.hasOwn(this.#handshakeContext["source->stream->fields"], componentId);
    if (!isKnown) this.#checkOwn(componentId, "streams");
  }

  /**
   * Throws if `componentId` is another component, whose details the handshake lacks. The base class rejects unknown
   * ids.
   */
  #checkOwn(componentId: string, what: string): void {
    if (componentId === this.thisComponentId || this.getComponentTasks(componentId).length === 0) return;
    throw this.#notInHandshakeError({ en: `the ${what} of "${componentId}"`, zh: `“${componentId}”的 ${what}` });
  }

  #refuse(key: "thisWorkerPort" | "thisWorkerTasks", what: Text): void {
    const get = (): never => {
      throw this.#notInHandshakeError(what);
    };
    Object.defineProperty(this, key, { get });
  }

  #notInHandshakeError(what: Text): StormLabError {
    return notInHandshakeError({
      en: `component "${this.thisComponentId}" asked for ${what.en}`,
      zh: `组件“${this.thisComponentId}”查询了${what.zh}`,
    });
  }
}

/** `what` names the component and the information that it requested. */
export const notInHandshakeError = defineError({
  code: "SL-CHILD-UNTOLD",
  meaning: {
    en: "A component running as a multilang subprocess requested information that Storm does not provide to subprocesses.",
    zh: "组件通过 multilang 协议在单独的进程里运行，它读取了 Storm 不向这种进程提供的信息。",
  },
  hint: suggest(
    {
      en: "avoid this call, or run the topology on storm-lab, which provides the information: {0}",
      zh: "请避免此调用，或改在提供该信息的 storm-lab 上运行 topology：{0}",
    },
    "storm-lab submit FILE",
  ),
  exitCode: exitCodes.refused,
  describe: (what: Text) => ({
    what,
    why: {
      en: "the component runs as a subprocess, and Storm's multilang protocol does not provide this information",
      zh: "该组件以子进程方式运行，而 Storm 的 multilang 协议不提供此信息",
    },
  }),
});
