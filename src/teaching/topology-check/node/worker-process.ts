/** A real worker process of a check. It obeys the ProcessRunner that has started it. */
import { toErrorData } from "../../../platform/base/index.ts";
import type { Channel, Runtime } from "../../../runtime/index.ts";
import { observeOutsideAccess, readSharedClockMs } from "../../../runtime/real/foreign-code.ts";
import { runInModuleScope } from "../../../storm/executor/index.ts";
import type { Conf } from "../../../storm/topology/index.ts";
import { loadTopology } from "../../../storm/user-code/index.ts";
import { toWorkerError, uncaughtError } from "../../../storm/worker/index.ts";
import type { Scenario, TaskEvent } from "../runner.ts";
import { findDrpcRoles } from "./drpc-calls.ts";
import type { CheckWorker, CheckWorkerListener } from "./messages.ts";
import { ProbedWorker, type WorkerCommand, type WorkerListener } from "./probed-worker.ts";
import { type PlannableTopology, planScenario } from "./scenario-plan.ts";
import { realTiming } from "./timing.ts";
import type { TopologyFile, UserCodeHost } from "./user-code-host.ts";

type Parent = Pick<Channel<CheckWorkerListener, CheckWorker>, "call" | "notify">;

export class CheckWorkerProcess implements CheckWorker {
  readonly #runtime: Runtime;
  readonly #parent: Parent;
  #probed: ProbedWorker | null = null;
  #events: (TaskEvent & { readonly timeMs: number })[] = [];

  constructor(runtime: Runtime, parent: Parent, host: UserCodeHost) {
    this.#runtime = runtime;
    this.#parent = parent;
    host.capturePrints((line) => this.#probed?.recordOutput("print", line));
    host.claimErrors((thrown) => {
      if (this.#probed?.isDying !== true)
        this.#flush().notify.onFailure(toErrorData(uncaughtError(thrown) ?? toWorkerError(thrown)));
      if (this.#probed !== null) this.#probed.isDying = true;
      return true;
    });
    observeOutsideAccess(({ kind, target, writes }) => {
      if (writes && this.#probed?.recordOutput("write", target || kind) === false)
        throw new Error("the worker is being killed");
    });
  }

  /** The topology's conf. Empty until it is loaded. */
  get conf(): Conf {
    return this.#probed?.worker.conf ?? {};
  }

  connect(addresses: ReadonlyMap<number, string>): void {
    this.#probed?.worker.connect(addresses);
  }

  async start(): Promise<void> {
    await this.#probed?.start();
  }

  obey(command: WorkerCommand): void {
    this.#probed?.obey(command);
  }

  finish(): void {
    this.#probed?.finish();
    this.#flush();
  }

  async describe({ file, args, calls }: TopologyFile): Promise<PlannableTopology> {
    const loaded = await runInModuleScope(() => loadTopology(this.#runtime, file, args));
    const { name, conf, topology } = loaded;
    return { name, conf, topology: { description: topology.description }, drpcRoles: findDrpcRoles(loaded, calls) };
  }

  async load(
    { file, args, calls }: TopologyFile,
    scenario: Scenario,
    overrides: Conf,
    worker: number,
  ): Promise<string> {
    const runtime = this.#runtime;
    const loaded = await runInModuleScope(() => loadTopology(runtime, file, args));
    const scenarioPlan = planScenario(loaded, scenario, overrides);
    const options = {
      runtime,
      loaded,
      calls,
      scenario,
      scenarioPlan,
      worker,
      listen: "tcp://127.0.0.1:0",
      timing: realTiming,
    };
    this.#probed = new ProbedWorker({ ...options, listener: this.#createListener() });
    return this.#probed.worker.listen();
  }

  #createListener(): WorkerListener {
    return {
      onEvent: (event) => {
        if (this.#events.push({ ...event, timeMs: readSharedClockMs() }) === 1)
          this.#runtime.timers.soon(() => this.#flush());
      },
      onFault: (fault) => this.#flush().notify.onFault(fault),
      onSignal: (signal) => this.#flush().notify.onSignal(signal),
      onError: (error) => this.#flush().notify.onFailure(toErrorData(error)),
      requestStorage: (request) => this.#flush().call.requestStorage(request),
    };
  }

  /** Sends the collected events. Returns the parent, for a message that must come after them. */
  #flush(): Parent {
    if (this.#events.length > 0) this.#parent.notify.onEvents(this.#events);
    this.#events = [];
    return this.#parent;
  }
}
