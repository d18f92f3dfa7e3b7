/**
 * Emits the calls of a DRPC function: `args`, and `return-info`, which says where the result goes.
 * A call fails with FAILED_REQUEST when its tuple tree fails or takes longer than the message timeout.
 * Source: DRPCSpout of Storm 2.8; here calls are pushed to the spout.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { DRPCRequest } from "../../../platform/wire/thrift/index.ts";
import {
  BaseRichSpout,
  type Conf,
  drpcFunctionKey,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type SystemContext,
  type TopologyContext,
  toSystemContext,
} from "../../topology/index.ts";
import type { LocalDRPC } from "./local-drpc.ts";
import { LocalFeed, type LocalFeedOptions } from "./local-feed.ts";
import { RequestFeed } from "./request-feed.ts";
import { encodeReturnInfo, type ReturnInfo } from "./return-info.ts";
import { noServersError, readSettings } from "./settings.ts";
import { type BorrowedSender, borrowSender } from "./shared-senders.ts";

interface Feed {
  start(): void;
  stop(): void;
  resume(): void;
}

/** Where calls come from, and where failures are reported. */
interface Source {
  readonly feed: Feed;
  readonly sender: BorrowedSender;
  readonly host: string;
  readonly port: number;
}

type FeedParams = Omit<LocalFeedOptions, "serviceId">;

interface Fetched {
  readonly request: DRPCRequest;
  readonly source: Source;
}

/** Serializes a call's message id as just the request id, for debug output and traces. */
function toJSON(this: { readonly id: string }): string {
  return this.id;
}

/** The maximum number of calls queued in this spout. */
const queueMax = 1024;

/**
 * Emits the calls of a DRPC function: `args`, and `return-info`, which `ReturnResults` needs.
 *
 * @example
 * new TopologyBuilder().setSpout("calls", new DRPCSpout("exclamation"));
 */
export class DRPCSpout extends BaseRichSpout {
  /** The name of the DRPC function whose calls the spout emits. */
  readonly functionName: string;
  /** Null if calls come from `drpc.servers`. */
  private readonly localId: string | null;
  private context!: SystemContext;
  private collector!: SpoutOutputCollector;
  private sources!: readonly Source[];
  private queue!: Fetched[];
  private next = 0;

  /** Creates the spout. If `drpc` is given, calls come from it instead of from DRPC servers. */
  constructor(functionName: string, drpc?: LocalDRPC) {
    super();
    this.functionName = functionName;
    this.localId = drpc?.serviceId ?? null;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["args", "return-info"]);
  }

  /** Returns a conf that names the function, and reduces polling, because a new call wakes the spout. */
  getComponentConfiguration(): Conf {
    return { "topology.sleep.spout.wait.strategy.time.ms": 1000, [drpcFunctionKey]: this.functionName };
  }

  /** Sets up the sources of calls. Throws SL-DRPC-TOPOLOGY-SERVERS if no server is configured. */
  override open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.context = toSystemContext(context);
    this.collector = collector;
    this.queue = [];
    const { localId: serviceId } = this;
    if (serviceId === null) this.sources = this.createRemoteSources(conf);
    else this.sources = [this.createSource(serviceId, 0, 0, (taking) => new LocalFeed({ ...taking, serviceId }))];
  }

  /** Begins to fetch calls from the DRPC servers. */
  override activate(): void {
    for (const { feed } of this.sources) feed.start();
  }

  /** Stops fetching calls. Calls that were not emitted go to other spouts. */
  override deactivate(): void {
    for (const { feed } of this.sources) feed.stop();
    this.queue = [];
    this.next = 0;
  }

  override nextTuple(): void {
    const fetched = this.queue[this.next];
    if (fetched === undefined) return;
    this.next++;
    const { request, source } = fetched;
    const info: ReturnInfo = { id: request.request_id, host: source.host, port: source.port };
    if (this.next === this.queue.length) this.clearQueue();
    this.collector.emit([request.func_args, encodeReturnInfo(info)], { id: request.request_id, source, toJSON });
  }

  /** Reports the call to its DRPC server as failed. The call is not replayed. */
  override fail(messageId: unknown): void {
    const { id, source } = messageId as { readonly id: string; readonly source: Source };
    source.sender
      .send({ request_id: id, failure: { msg: "Request failed", type: "FAILED_REQUEST" } })
      .catch((error: unknown) =>
        this.context.runtime.log.warn(
          `Could not report the failure of call ${id} to the DRPC server: ${getErrorMessage(error)}`,
        ),
      );
  }

  /** Stops fetching calls, and releases the connections. */
  override async close(): Promise<void> {
    for (const { feed } of this.sources) feed.stop();
    for (const { sender } of this.sources) await sender.release();
  }

  /**
   * With fewer spouts than servers, each spout takes calls from all servers; otherwise from one.
   * Source: DRPCSpout.open.
   */
  private createRemoteSources(conf: Conf): Source[] {
    const { servers, invocationsPort, maxFrameBytes } = readSettings(conf);
    if (servers.length === 0) throw noServersError(this.functionName);
    const { thisTaskIndex, thisComponentId, runtime } = this.context;
    const tasks = this.context.getComponentTasks(thisComponentId).length;
    const own = tasks < servers.length ? servers : [servers[thisTaskIndex % servers.length] as string];
    return own.map((host) =>
      this.createSource(host, invocationsPort, maxFrameBytes, (taking) => {
        return new RequestFeed({ ...taking, runtime, host, port: invocationsPort });
      }),
    );
  }

  /** If `port` is 0, `host` is the id of a LocalDRPC. */
  private createSource(
    host: string,
    port: number,
    maxFrameBytes: number,
    createFeed: (taking: FeedParams) => Feed,
  ): Source {
    const feed = createFeed({
      functionName: this.functionName,
      capacity: () => queueMax - (this.queue.length - this.next),
      take: (requests) => {
        for (const request of requests) this.queue.push({ request, source });
        this.context.wakeUp();
      },
    });
    const source = { feed, sender: borrowSender(this.context.runtime, host, port, maxFrameBytes), host, port };
    return source;
  }

  private clearQueue(): void {
    this.queue = [];
    this.next = 0;
    for (const { feed } of this.sources) feed.resume();
  }
}
