/** A real worker whose tasks are wrapped in probes. It runs the same in a simulated process and in a real one. */
import { must, type StormLabError } from "../../../platform/base/index.ts";
import { type Database, databaseRefusedError, parseDatabaseAddress, type Runtime } from "../../../runtime/index.ts";
import { getUserCodeScope } from "../../../storm/executor/index.ts";
import type { AnyComponent, BoltComponent, TransactionalState } from "../../../storm/topology/index.ts";
import { createFrameTransport } from "../../../storm/transport/index.ts";
import type { LoadedTopology } from "../../../storm/user-code/index.ts";
import { componentError, Worker } from "../../../storm/worker/index.ts";
import { isInternalId } from "../graph.ts";
import type { DrpcCall, Fault, Scenario, TaskEvent } from "../runner.ts";
import { replaceDrpcComponent } from "./drpc-calls.ts";
import { ProbedBolt } from "./probed-bolt.ts";
import { ProbedSpout } from "./probed-spout.ts";
import type { ScenarioPlan } from "./scenario-plan.ts";
import { nameWrite, type StorageRequest, type StorageResponse } from "./storage.ts";
import { type ProbeListener, type Signal, TaskProbe } from "./task-probe.ts";
import type { Timing } from "./timing.ts";

/** What a worker tells the driver of its run. */
export interface WorkerListener extends Omit<ProbeListener, "isDying" | "isFinishing"> {
  /** The user's code has thrown. */
  onError(error: StormLabError): void;
  requestStorage(request: StorageRequest): Promise<StorageResponse>;
}

export interface ProbedWorkerOptions {
  readonly runtime: Runtime;
  readonly loaded: LoadedTopology;
  readonly calls: readonly DrpcCall[];
  /** It has only the faults that have not struck yet. */
  readonly scenario: Scenario;
  readonly scenarioPlan: ScenarioPlan;
  readonly worker: number;
  /** The address at which it takes tuples. */
  readonly listen: string;
  readonly timing: Timing;
  readonly listener: WorkerListener;
}

/**
 * What the driver tells all workers. `resume`: the scenario's current pause is over. `replay`: the spouts emit the copies of its `replays`.
 * `release`: the input has ended, so the nearest components that hold tuples release them, if their depth is at most `depth`.
 */
export type WorkerCommand =
  | { readonly kind: "resume" | "replay" }
  | { readonly kind: "release"; readonly depth: number };

export class ProbedWorker implements ProbeListener {
  isDying = false;
  isFinishing = false;
  readonly worker: Worker;
  readonly #options: ProbedWorkerOptions;
  readonly #probes = new Map<number, TaskProbe>();
  readonly #bolts: ProbedBolt[] = [];
  readonly #spouts: ProbedSpout[] = [];

  constructor(options: ProbedWorkerOptions) {
    this.#options = options;
    const { loaded, scenarioPlan, worker, listen } = options;
    const runtime = { ...options.runtime, databases: { open: async (address: string) => this.#openDatabase(address) } };
    const topologyId = `${loaded.name}-1-0`;
    this.worker = new Worker({
      runtime,
      topologyId,
      topologyName: loaded.name,
      topology: { ...loaded.topology, makeComponent: (id) => this.#wrap(id, loaded.topology.makeComponent(id)) },
      plan: scenarioPlan.plan,
      assignment: scenarioPlan.assignment,
      worker,
      port: 0,
      codeDirectory: loaded.codeDirectory,
      transactional: this.#createTransactionalState(),
      transport: createFrameTransport(runtime, { worker, topologyId, listen }),
      listener: {
        onFailure: (failure) => this.fail(componentError(failure)),
        onReportedError: () => {},
        onProblem: () => {},
      },
    });
  }

  /** Opens the components, and lets the spouts emit. */
  async start(): Promise<void> {
    if (await this.worker.open()) this.worker.start(true);
  }

  obey(command: WorkerCommand): void {
    if (this.isDying) return;
    if (command.kind === "release") {
      const { keptAt } = this.worker.localProgress;
      if (keptAt !== null && keptAt <= command.depth) this.worker.releaseHeld(keptAt);
    } else for (const spout of this.#spouts) spout[command.kind]();
  }

  /** Records a step of the task whose code runs now. Returns false if the worker dies first. */
  recordOutput(kind: "print" | "write", text: string): boolean {
    return this.#probes.get(getRunningTask())?.record({ kind, text }) ?? !this.isDying;
  }

  /** Records the last snapshots, and cleans the bolts up. Nothing is recorded afterwards. */
  finish(): void {
    this.isFinishing = true;
    for (const bolt of this.#bolts) bolt.finish();
    this.isDying = true;
  }

  fail(error: StormLabError): void {
    if (this.isDying) return;
    this.isDying = true;
    this.#options.listener.onError(error);
  }

  onEvent(event: TaskEvent): void {
    this.#options.listener.onEvent(event);
  }

  onFault(fault: Fault): void {
    if ("step" in fault) this.isDying = true;
    this.#options.listener.onFault(fault);
  }

  onSignal(signal: Signal): void {
    this.#options.listener.onSignal(signal);
  }

  #wrap(id: string, made: AnyComponent): AnyComponent {
    if (isInternalId(id)) return made;
    const { scenario, scenarioPlan, calls } = this.#options;
    // Each death takes a fault from the list.
    const component = replaceDrpcComponent(made, calls, scenario.faults.length);
    const task = must(
      scenarioPlan.tasks.find((each) => each.id === getRunningTask()),
      "the task that is being made",
    );
    const faults = scenario.faults.filter((fault) => fault.component === id && fault.taskIndex === task.index);
    const probe = new TaskProbe(task.id, faults, this);
    this.#probes.set(task.id, probe);
    if (component.componentKind === "spout") {
      const spout = new ProbedSpout(component, probe, this.#options);
      this.#spouts.push(spout);
      return spout;
    }
    const bolt = new ProbedBolt(component as BoltComponent, probe, this.#options);
    this.#bolts.push(bolt);
    return bolt;
  }

  #openDatabase(address: string): Database {
    const { shown } = parseDatabaseAddress(address);
    const scope = getUserCodeScope();
    const component = scope === null || scope === "module" ? "" : scope.componentId;
    const probe = this.#probes.get(getRunningTask());
    const call = async <T>(method: Exclude<keyof Database, "close" | "scanPage">, ...args: unknown[]): Promise<T> => {
      if (method !== "get" && method !== "scan")
        probe?.record({ kind: "write", text: nameWrite(address, method === "run" ? "run" : "write", component) });
      const response = await this.#request({ address, method, args, component });
      if ("error" in response) throw databaseRefusedError(shown, response.error);
      return response.value as T;
    };
    return {
      get: (keys) => call("get", keys),
      scan: (prefix) => call("scan", prefix),
      scanPage: async (prefix) => ({ texts: await call("scan", prefix), cursor: null }),
      write: (changes) => call("write", changes),
      writeIf: (expected, changes) => call("writeIf", expected, changes),
      run: (statements) => call("run", statements),
      close: async () => {},
    };
  }

  #createTransactionalState(): TransactionalState {
    const forward =
      <T>(method: keyof TransactionalState) =>
      async (...args: unknown[]): Promise<T> =>
        ((await this.#request({ address: null, method, args })) as { value: T }).value;
    return {
      get: forward("get"),
      set: forward("set"),
      replace: forward("replace"),
      remove: forward("remove"),
      list: forward("list"),
    };
  }

  #request(request: StorageRequest): Promise<StorageResponse> {
    return this.isDying ? new Promise(() => {}) : this.#options.listener.requestStorage(request);
  }
}

/** 0: no task's code runs. */
function getRunningTask(): number {
  const scope = getUserCodeScope();
  return scope === null || scope === "module" ? 0 : (scope.taskIds[0] ?? 0);
}
