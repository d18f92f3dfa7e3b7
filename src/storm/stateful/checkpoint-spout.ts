/**
 * Checkpoints save the states of all stateful bolts by a two-phase commit. This spout is its coordinator.
 *
 * The only message is the marker, a tuple with a checkpoint's number and an action. It passes through the whole
 * topology (checkpoint-markers.ts). The acker collects the acknowledgements: when a marker's tuple tree is complete,
 * all bolts have done what it asks.
 *
 * - On PREPARE, a bolt saves its changes as prepared, beside its committed state.
 * - On COMMIT, it makes them its committed state, and acks the tuples that caused them.
 * - On ROLLBACK, it goes back to its committed state, and fails the tuples that it holds.
 * - On INITSTATE, a bolt without a state loads the committed one.
 *
 * After a failed marker or a restart, the spout rolls back a checkpoint that was PREPARING, and repeats the commit of
 * one that was COMMITTING (checkpoint-steps.ts). Then it sends INITSTATE.
 *
 * Invariants:
 *
 * 1. At most one marker is in flight.
 * 2. A step is stored before any bolt is asked to do it, so a restarted spout finishes the checkpoint that it finds.
 * 3. COMMIT is sent only after all bolts have prepared, and such a checkpoint is never rolled back.
 * 4. A bolt's tuple is acked only when its change is committed (stateful-bolt-executor.ts).
 *    So each tuple counts at least once.
 *
 * Source: CheckpointSpout of Storm 2.8. docs/book/04-exactly-once.md explains it.
 */
import { assert, defineError, exitCodes, isStormLabError } from "../../platform/base/index.ts";
import type { Timer } from "../../runtime/index.ts";
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type SystemContext,
  subprocessKeys,
  type TopologyContext,
  toSystemContext,
} from "../topology/index.ts";
import { checkpointStreamId, declareCheckpoints } from "./checkpoint-markers.ts";
import { type CheckpointStep, firstStep, getAction, stepAfter } from "./checkpoint-steps.ts";
import { RevertWatch } from "./revert-watch.ts";
import { openTaskStore } from "./state-provider.ts";
import type { StateStore } from "./state-store.ts";

/** The same id as in Storm. */
export const checkpointSpoutId = "$checkpointspout";

/** The minimum checkpoint interval, as in Storm. */
const intervalMsMin = 100;
/** The delay after a failure, because an immediate retry may fail too, for example while a database is down. */
const retryMs = 100;
/** The poll interval while the spout is inactive and therefore gets no `nextTuple` calls. */
const inactivePollMs = 50;

export class CheckpointSpout extends BaseRichSpout {
  private context!: SystemContext;
  private collector!: SpoutOutputCollector;
  private store!: StateStore;
  private revertWatch: RevertWatch | null = null;
  private storedAt = "";
  private intervalMs = 0;
  private step: CheckpointStep = firstStep;
  private isRecovering = true;
  /** The outcome of the last marker, or null while it is in flight. */
  private outcome: "none" | "acked" | "failed" | null = "none";
  private isGoingOn = false;
  private isClosed = false;
  private inactive: Timer | null = null;
  private retryAtMs = 0;
  private nextAtMs = 0;

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declareCheckpoints(declarer);
  }

  getComponentConfiguration(): Conf {
    return { [subprocessKeys.inactiveStream]: checkpointStreamId };
  }

  /** Throws SL-STATEFUL-ACKERS. */
  override async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    if (conf["topology.acker.executors"] === 0) throw noAckersError();
    this.context = toSystemContext(context);
    // A marker that times out behind a paused bolt would roll back the states, and replay tuples that were not lost.
    this.context.waitsForSlowBolts = true;
    this.collector = collector;
    // Keep running during a savepoint, because stateful bolts need checkpoints to ack their tuples.
    this.context.savepoints.add({ keepsRunning: true });
    this.intervalMs = Math.max(intervalMsMin, conf["topology.state.checkpoint.interval.ms"] as number);
    const { kind, store, name } = await openTaskStore(conf, this.context);
    this.store = store;
    this.context.addFailureCleanup(() => this.close());
    this.storedAt = `${name}/step`;
    if (kind === "database") this.revertWatch = await RevertWatch.open(this.context, store, `${name}/counter`);
    const [text] = await this.store.get([this.storedAt]);
    if (text !== undefined) this.step = JSON.parse(text) as CheckpointStep;
  }

  override nextTuple(): void | Promise<void> {
    const nowMs = this.context.runtime.clock.monotonicMs();
    const isEarly = nowMs < this.retryAtMs || (this.isDone() && nowMs < this.nextAtMs);
    if (this.isGoingOn || this.outcome === null || isEarly) {
      this.collector.exhausted();
      return undefined;
    }
    return this.advance(nowMs);
  }

  override activate(): void {
    this.inactive?.cancel();
    // A bolt that has restarted meanwhile would fail a PREPARE, and the rollback would replay the other bolts' tuples.
    if (this.isDone()) this.isRecovering = true;
  }

  /**
   * Checkpoints continue while the spout is inactive, so that changes made while a killed topology drains are saved.
   * They end once it is drained, because a marker would be lost with the workers that stop next.
   */
  override deactivate(): void {
    const { runtime, savepoints } = this.context;
    this.inactive = runtime.timers.every(inactivePollMs, () => {
      if (savepoints.isDrained && savepoints.phase === "none" && this.isDone()) return;
      Promise.resolve(this.nextTuple()).catch((thrown: unknown) => {
        if (!this.isClosed) this.context.fail(thrown);
      });
    });
  }

  override ack(): void {
    assert(this.outcome === null, "only the marker in flight can be acked");
    this.outcome = "acked";
  }

  override fail(): void {
    this.outcome = "failed";
    this.retryAtMs = this.context.runtime.clock.monotonicMs() + retryMs;
  }

  override async close(): Promise<void> {
    this.inactive?.cancel();
    this.isClosed = true;
    await this.store.close();
  }

  private isDone(): boolean {
    return this.step.phase === "COMMITTED" && !this.isRecovering && this.outcome === "none";
  }

  private async advance(nowMs: number): Promise<void> {
    this.isGoingOn = true;
    try {
      if (this.outcome === "acked") await this.stepIsDone();
      else if (this.outcome === "failed") this.isRecovering = true;
      this.outcome = "none";
      if (this.step.phase === "COMMITTED" && !this.isRecovering) {
        if (nowMs < this.nextAtMs) return;
        await this.revertWatch?.check();
        await this.moveTo(stepAfter(this.step, false));
        this.nextAtMs = nowMs + this.intervalMs;
      }
    } catch (thrown) {
      if (!isStormLabError(thrown) || !thrown.retriable) throw thrown;
      this.collector.reportError(thrown);
      this.retryAtMs = nowMs + retryMs;
      return;
    } finally {
      this.isGoingOn = false;
    }
    if (this.isClosed) return;
    this.outcome = null;
    const { txid } = this.step;
    const action = getAction(this.step, this.isRecovering);
    assert(action !== "PREPARE" || this.step.phase === "PREPARING", "a step is stored before the bolts are asked");
    this.collector.emit(checkpointStreamId, [txid, action], txid);
  }

  private async stepIsDone(): Promise<void> {
    // Recovery is complete, because all bolts have loaded their states.
    if (this.step.phase === "COMMITTED") this.isRecovering = false;
    else await this.moveTo(stepAfter(this.step, this.isRecovering));
  }

  /** Persists the step before its marker is sent, so that a restarted spout can resume it. */
  private async moveTo(step: CheckpointStep): Promise<void> {
    await this.store.write(new Map([[this.storedAt, JSON.stringify(step)]]));
    this.step = step;
  }
}

const noAckersError = defineError({
  code: "SL-STATEFUL-ACKERS",
  meaning: {
    en: "A topology with stateful bolts has no ackers, so the completion of a checkpoint cannot be detected.",
    zh: "topology 里有带状态的 bolt，却没有 acker，因此无法判断 checkpoint 何时完成。",
  },
  hint: {
    en: "remove topology.acker.executors from the topology configuration, or set it to at least 1",
    zh: "请从 topology 配置中删除 topology.acker.executors，或将其设为不小于 1 的值",
  },
  exitCode: exitCodes.usage,
  describe: () => ({
    what: { en: "a topology with stateful bolts has no ackers", zh: "带有状态 bolt 的 topology 没有 acker" },
    why: {
      en: "a checkpoint is complete when all bolts have acked it, which only ackers can detect",
      zh: "所有 bolt 都 ack 之后 checkpoint 才算完成，而只有 acker 能判断这一点",
    },
  }),
});
