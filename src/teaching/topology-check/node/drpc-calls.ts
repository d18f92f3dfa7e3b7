/** Replaces the DRPC server and its clients: a spout emits the check's calls, and a bolt receives the responses. */

import { DRPCSpout, ReturnResults } from "../../../storm/drpc/topology/index.ts";
import {
  type AnyComponent,
  BaseBasicBolt,
  BaseRichSpout,
  type Conf,
  isBatchCoordinatorId,
  type SpoutOutputCollector,
  type TopologyContext,
} from "../../../storm/topology/index.ts";
import type { LoadedTopology } from "../../../storm/user-code/index.ts";
import { CallSpout as BatchCallSpout } from "../../../trident/components.ts";
import { assertCallsFit } from "../calls.ts";
import type { ComponentNode, DrpcCall } from "../runner.ts";

/** The roles by the components' ids. */
export type DrpcRoles = Readonly<Record<string, NonNullable<ComponentNode["drpcRole"]>>>;

/** Finds the components that receive DRPC calls and return their results. Throws SL-CHECK-CALLS. */
export function findDrpcRoles({ topology }: LoadedTopology, calls: readonly DrpcCall[]): DrpcRoles {
  const { components } = topology.description;
  // Instantiate components only if the topology may use DRPC, because a factory may have side effects.
  const isCalled = components.some(
    ({ kind, streams }) => kind === "spout" && JSON.stringify(streams).includes("return-info"),
  );
  const made = (isCalled ? components : []).map(({ id }) => [id, topology.makeComponent(id)] as const);
  const functions = made.flatMap(([, component]) =>
    component instanceof DRPCSpout || component instanceof BatchCallSpout ? [component.functionName] : [],
  );
  // A Trident topology needs no DRPC calls, because its states can be compared directly.
  if (calls.length === 0 && components.some(({ id }) => isBatchCoordinatorId(id))) return {};
  assertCallsFit(calls, functions);
  const roles = made.flatMap(([id, component]): [string, DrpcRoles[string]][] => {
    if (component instanceof DRPCSpout || component instanceof BatchCallSpout) return [[id, "calls"]];
    return component instanceof ReturnResults ? [[id, "answers"]] : [];
  });
  return Object.fromEntries(roles);
}

/** Replaces a DRPC component, and returns others unchanged. `start` must differ after each worker restart. */
export function replaceDrpcComponent(component: AnyComponent, calls: readonly DrpcCall[], start: number): AnyComponent {
  if (component instanceof ReturnResults) return new AnswerBolt();
  if (!(component instanceof DRPCSpout)) return component;
  return new CallSpout(calls, component.functionName, start);
}

/** Emits the calls. Like a client, it retries a failed call as a new request, with the same message id. */
export class CallSpout extends BaseRichSpout {
  /** True while the calls are being held back. */
  isWaiting = false;
  readonly #functionName: string;
  readonly #calls: readonly DrpcCall[];
  readonly #start: number;
  #collector!: SpoutOutputCollector;
  #waiting: number[] = [];
  #requests = 0;

  constructor(calls: readonly DrpcCall[], functionName: string, start: number) {
    super();
    this.#functionName = functionName;
    this.#calls = calls;
    this.#start = start;
  }

  open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    const tasks = context.getComponentTasks(context.thisComponentId).length;
    this.#collector = collector;
    this.#waiting = [...this.#calls.keys()].filter(
      (index) => this.#calls[index]?.functionName === this.#functionName && index % tasks === context.thisTaskIndex,
    );
  }

  nextTuple(): void {
    if (this.isWaiting) return;
    const index = this.#waiting.shift();
    const call = this.#calls[index ?? -1];
    if (call === undefined) this.#collector.exhausted();
    else {
      const id = `${index}-${this.#start}-${this.#requests++}`;
      this.#collector.emit([call.args, JSON.stringify({ id, host: "check", port: 0 })], index);
    }
  }

  override fail(messageId: unknown): void {
    this.#waiting.push(messageId as number);
  }
}

/** Receives the responses, which the analysis reads from this bolt's events. */
class AnswerBolt extends BaseBasicBolt {
  execute(): void {}
}
