/**
 * Turns each call of a DRPC function into a batch of one tuple, and tells each task of the next component how many
 * tuples it gets. Source: RichSpoutBatchTriggerer of Storm 2.8.
 */
import { DRPCSpout } from "../storm/drpc/topology/index.ts";
import {
  BaseRichSpout,
  type Conf,
  type IRichSpout,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
  toSystemContext,
  type Values,
} from "../storm/topology/index.ts";
import { declareStreams, groupStreams } from "./group-streams.ts";
import type { Calls } from "./plan/node.ts";
import type { SegmentPlan } from "./plan/segment-plan.ts";

/** The pending messages of one call. */
interface Call {
  readonly messageId: unknown;
  left: number;
}

/** The number of call ids per task. A transaction id has 53 bits, and the upper bits identify the task. */
const callsOfTask = 2 ** 32;

export class CallSpout extends BaseRichSpout {
  readonly functionName: string;
  private spout: IRichSpout;
  private readonly plan: SegmentPlan;
  private collector!: SpoutOutputCollector;
  private targets: readonly number[] = [];
  private next = 0;

  constructor({ functionName, drpc }: Calls, plan: SegmentPlan) {
    super();
    this.spout = new DRPCSpout(functionName, drpc);
    this.functionName = functionName;
    this.plan = plan;
  }

  /** Takes the calls from another spout, and numbers them from `first` on. Call it before `open`. */
  replaceSource(spout: IRichSpout, first: number): void {
    this.spout = spout;
    this.next = first;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declareStreams(this.plan, declarer);
  }

  getComponentConfiguration(): Conf {
    return this.spout.getComponentConfiguration?.() ?? {};
  }

  override open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    // DRPC calls change no state, so this spout can keep running during a savepoint.
    toSystemContext(context).savepoints.add({ keepsRunning: true });
    this.targets = this.plan.groups.flatMap(({ targets }) => targets.flatMap((id) => context.getComponentTasks(id)));
    this.next += context.thisTaskId * callsOfTask;
    const emit = (values: Values, messageId: unknown): readonly number[] => this.begin(values, messageId);
    void this.spout.open(conf, context, { ...collector, emit: emit as SpoutOutputCollector["emit"] });
  }

  override activate(): void {
    this.spout.activate();
  }

  override deactivate(): void {
    this.spout.deactivate();
  }

  override nextTuple(): void {
    void this.spout.nextTuple();
  }

  override ack(messageId: unknown): void {
    const call = messageId as Call;
    call.left--;
    if (call.left === 0) this.spout.ack(call.messageId);
  }

  override fail(messageId: unknown): void {
    const call = messageId as Call;
    if (call.left <= 0) return;
    call.left = 0;
    this.spout.fail(call.messageId);
  }

  override async close(): Promise<void> {
    await this.spout.close();
  }

  private begin(values: Values, messageId: unknown): readonly number[] {
    const txid = this.next++;
    const { report } = groupStreams(this.plan.groups[0]?.name ?? "");
    const sent = new Map<number, number>();
    for (const { outputs } of this.plan.steps)
      for (const { streamId } of outputs)
        for (const task of this.collector.emit(streamId, [txid, 0, ...values]))
          sent.set(task, (sent.get(task) ?? 0) + 1);
    const call: Call = { messageId, left: this.targets.length };
    for (const task of this.targets) this.collector.emitDirect(task, report, [txid, 0, sent.get(task) ?? 0, []], call);
    return [];
  }
}
