/** Provides DRPC without a server, for topologies in a LocalCluster of this process. Source: LocalDRPC of Storm 2.8. */

import { requireKnownOptions } from "../../../platform/base/index.ts";
import { createRealRuntime, type Runtime } from "../../../runtime/index.ts";
import { DRPC } from "../drpc.ts";
import { shutdownError } from "../failures.ts";
import { registerService, unregisterService } from "./local-services.ts";

/** The options of a LocalDRPC. */
export interface LocalDRPCOptions {
  /** How long a call may take. Default 600 s, like `drpc.request.timeout.secs`. */
  readonly requestTimeoutMs?: number;
  /** Must be the runtime of the LocalCluster. Default: the real runtime. */
  readonly runtime?: Runtime;
}

const defaultTimeoutMs = 600_000;
/** The default of storm-lab.drpc.function.waiting.max. */
const functionWaitingMax = 20_000;
const heldCharactersMax = 128 * 1024 * 1024;

/**
 * Calls functions of topologies that run in a LocalCluster of this process. It needs no DRPC server.
 *
 * @example
 * await using cluster = new LocalCluster();
 * using drpc = new LocalDRPC();
 * const builder = new TopologyBuilder();
 * const calls = builder.setSpout("calls", new DRPCSpout("echo", drpc));
 * builder.setBolt("answers", new ReturnResults()).shuffleGrouping(calls);
 * await cluster.submitTopology("echo", null, builder.createTopology());
 * await drpc.execute("echo", "hello"); // "hello"
 */
export class LocalDRPC implements Disposable {
  /** The id by which topologies refer to this service. */
  readonly serviceId: string;
  readonly #calls: DRPC;
  #isShutDown = false;

  /** Starts a DRPC service in this process. Stop it with `shutdown`, or declare it with `using`. */
  constructor(options: LocalDRPCOptions = {}) {
    requireKnownOptions("LocalDRPC", options, { requestTimeoutMs: true, runtime: true });
    const requestTimeoutMs = options.requestTimeoutMs ?? defaultTimeoutMs;
    const runtime = options.runtime ?? createRealRuntime({ name: "local-drpc", self: { command: [] } });
    this.#calls = new DRPC(runtime, { requestTimeoutMs, functionWaitingMax, heldCharactersMax });
    this.serviceId = registerService(this.#calls);
  }

  /** Returns the function's result. Rejects with a DRPCExecutionException (SL-STORM-DRPC-EXECUTION). */
  async execute(functionName: string, args = ""): Promise<string> {
    if (this.#isShutDown) throw shutdownError();
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    this.#calls.execute(functionName, args, { onResult: resolve, onFailure: reject });
    return promise;
  }

  /** Stops the service. Pending calls reject with SERVER_SHUTDOWN. Idempotent. */
  shutdown(): void {
    if (this.#isShutDown) return;
    this.#isShutDown = true;
    unregisterService(this.serviceId);
    this.#calls.close();
  }

  /** Calls `shutdown` at the end of a `using` block. */
  [Symbol.dispose](): void {
    this.shutdown();
  }
}
