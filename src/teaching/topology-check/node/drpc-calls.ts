/**
 * Takes the place of a DRPC server and its clients: one spout makes the calls of a check, and one bolt
 * takes their answers.
 */

import { CallSpout as BatchCallSpout } from "../../../extensions/trident/components.ts";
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
import { assertCallsFit } from "../calls.ts";
import type { ComponentNode, DrpcCall } from "../runner.ts";

/** The roles by the components' ids. */
export type DrpcRoles = Readonly<Record<string, NonNullable<ComponentNode["drpcRole"]>>>;

/** Throws SL-CHECK-CALLS. */
export function findDrpcRoles({ topology }: LoadedTopology, calls: readonly DrpcCall[]): DrpcRoles {
  const { components } = topology.description;
  // A factory may have side effects, so only a topology that can be one for DRPC makes its components here.
  const isCalled = components.some(
    ({ kind, streams }) => kind === "spout" && JSON.stringify(streams).includes("return-info"),
  );
  const made = (isCalled ? components : []).map(({ id }) => [id, topology.makeComponent(id)] as const);
  const functions = made.flatMap(([, component]) =>
    component instanceof DRPCSpout || component instanceof BatchCallSpout ? [component.functionName] : [],
  );
  // The states of Trident can be judged without the calls that read them.
  if (calls.length === 0 && components.some(({ id }) => isBatchCoordinatorId(id))) return {};
  assertCallsFit(calls, functions);
  const roles = made.flatMap(([id, component]): [string, DrpcRoles[string]][] => {
    if (component instanceof DRPCSpout || component instanceof BatchCallSpout) return [[id, "calls"]];
    return component instanceof ReturnResults ? [[id, "answers"]] : [];
  });
  return Object.fromEntries(roles);
}

/** Returns any other component as it is. `start` is another number after each death of the worker. */
export function replaceDrpcComponent(component: AnyComponent, calls: readonly DrpcCall[], start: number): AnyComponent {
  if (component instanceof ReturnResults) return new AnswerBolt();
  if (!(component instanceof DRPCSpout)) return component;
  return new CallSpout(calls, component.functionName, start);
}

/** A call that fails gets an error, and its client calls again. That is a new request with the same message id. */
export class CallSpout extends BaseRichSpout {
  /** True means that no call is made yet. */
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

/** The answers are in the events of this bolt. */
class AnswerBolt extends BaseBasicBolt {
  execute(): void {}
}
