/**
 * Runs a stateful bolt: loads its state, saves the state at checkpoints, and acks the bolt's tuples when their
 * changes are committed.
 * Source: StatefulBoltExecutor of Storm 2.8.
 */

import { type ReportableError, readTaggedJson } from "../../platform/base/index.ts";
import { WrappingBolt } from "../coordination/index.ts";
import {
  type AckGroup,
  type Conf,
  decodeKey,
  isTick,
  type OutputCollector,
  type OutputFieldsDeclarer,
  stateKeys,
  type TaskSavepoints,
  type TopologyContext,
  type TopologyFrame,
  type Tuple,
  toSystemContext,
} from "../topology/index.ts";
import { createAnchoringCollector } from "./anchoring-collector.ts";
import { checkpointFrame } from "./checkpoint-frame.ts";
import { CheckpointMarkers, declareCheckpoints, isMarker } from "./checkpoint-markers.ts";
import { type CheckpointAction, firstStep } from "./checkpoint-steps.ts";
import { claimState, listOwnStates } from "./identity/claim.ts";
import { type OpenedState, withoutSnapshot } from "./identity/memory-snapshot.ts";
import type { CheckpointedState, StateKey } from "./key-value-state.ts";
import { openState } from "./open-state.ts";
import { toSavedEntries } from "./saved-entries.ts";
import { openTaskStore } from "./state-provider.ts";
import type { StateStore } from "./state-store.ts";
import type { IStatefulBolt } from "./stateful-bolt.ts";
import { checkStormRedisState } from "./storm-redis-state.ts";

export class StatefulBoltExecutor extends WrappingBolt<Omit<IStatefulBolt, "componentKind" | "executor">> {
  private collector!: OutputCollector;
  private markers!: CheckpointMarkers;
  private store!: StateStore;
  private state!: CheckpointedState<unknown>;
  private savepoints!: TaskSavepoints;
  private opened: OpenedState = withoutSnapshot;
  private hasState = false;
  /** The number of tuples and rollbacks so far, without ticks. */
  private changes = 0;
  private preparedChanges = 0;
  /** A warning about an existing storm-redis state, reported if this task's own state is empty. */
  private foreignStateError: ReportableError | null = null;
  /** Tuples that arrived before the state was loaded. */
  private early: Tuple[] = [];
  /** The tuples that the bolt has acked since the last checkpoint. `prepared` holds those that await a commit. */
  private acked!: AckGroup;
  private prepared: AckGroup[] = [];
  private createAckGroup!: () => AckGroup;

  get frame(): TopologyFrame {
    return checkpointFrame;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    declareCheckpoints(declarer);
    return this.bolt.declareOutputFields(declarer);
  }

  /** Disables concurrent execution, so that a checkpoint contains either all or none of a tuple's changes. */
  override getComponentConfiguration(): Conf {
    return {
      ...this.bolt.getComponentConfiguration?.(),
      "storm-lab.task.execute.max.in.flight": 1,
      [stateKeys.kind]: "keyed",
    };
  }

  async prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    const system = toSystemContext(context);
    this.collector = collector;
    this.createAckGroup = () => system.createAckGroup(collector);
    this.acked = this.createAckGroup();
    this.markers = new CheckpointMarkers(context, collector, (action, txid) => this.take(action, txid));
    const found = await openTaskStore(conf, system);
    this.store = found.store;
    for (const own of listOwnStates(system))
      this.opened = await claimState(system, own, found.kind === "database" ? found.store : null, found.generation);
    this.state = await openState(found, conf, system);
    system.registerState({ name: null, countKeys: () => this.state.size });
    this.savepoints = system.savepoints;
    await this.restore();
    if (found.kind === "default") await this.opened.beforeChange();
    this.foreignStateError = await checkStormRedisState(conf, this.store, context.thisComponentId);
    // Ack ticks immediately: no spout waits for them, and holding them could keep a local run from ever finishing.
    const onAck = (tuple: Tuple) => (isTick(tuple) ? collector.ack(tuple) : this.acked.add(tuple));
    await this.bolt.prepare(conf, context, createAnchoringCollector(collector, onAck));
    const { holder } = system;
    const countHeld = () => this.prepared.reduce((sum, { size }) => sum + size, this.early.length + this.acked.size);
    this.savepoints.add({
      isAtRest: () => this.hasState && countHeld() === 0,
      countChanges: () => this.changes,
      isInMemory: found.kind === "memory",
      save: async () => {
        this.opened.noteSaved();
        return { kind: "bolt", entries: toSavedEntries(this.state) };
      },
    });
    // The next checkpoint acks these tuples.
    system.holder = {
      get size() {
        return countHeld() + (holder?.size ?? 0);
      },
      releaseHeld: () => holder?.releaseHeld(),
      listTuples: () => holder?.listTuples?.() ?? [],
    };
  }

  execute(tuple: Tuple): void | Promise<void> {
    if (isMarker(tuple)) return this.markers.take(tuple);
    if (!isTick(tuple)) this.changes++;
    // Skip ticks while a savepoint is reading the state, because they could change it.
    else if (this.savepoints.phase === "writing") return undefined;
    if (this.hasState) return this.bolt.execute(tuple);
    this.early.push(tuple);
    return undefined;
  }

  override async cleanup(): Promise<void> {
    await this.bolt.cleanup();
    await this.store.close();
  }

  private async take(action: CheckpointAction, txid: number): Promise<boolean> {
    switch (action) {
      case "INITSTATE":
        if (!this.hasState) await this.begin();
        return true;
      case "PREPARE":
        // After a restart, the last checkpoint must be finished first.
        if (!this.hasState) return false;
        await this.bolt.prePrepare(txid);
        this.moveAckedToPrepared();
        if (this.changes !== this.preparedChanges) await this.opened.beforeChange();
        this.preparedChanges = this.changes;
        await this.state.prepare(txid);
        return true;
      case "COMMIT":
        await this.bolt.preCommit(txid);
        await this.state.commit(txid);
        for (const group of this.prepared.splice(0)) group.ack();
        return true;
      case "ROLLBACK":
        this.changes++;
        await this.bolt.preRollback();
        await this.state.rollback();
        this.moveAckedToPrepared();
        for (const group of this.prepared.splice(0)) group.fail();
        return true;
    }
  }

  private moveAckedToPrepared(): void {
    this.prepared.push(this.acked);
    this.acked = this.createAckGroup();
  }

  /**
   * Loads the task's entries of a savepoint or a snapshot, if any. The state need not be cleared first, because it is
   * either empty or holds a part of the same entries.
   */
  private async restore(): Promise<void> {
    const restored = this.savepoints.findRestored("bolt") ?? this.opened.initial;
    if (restored === null) return;
    await this.state.load();
    for await (const entries of restored.entries) {
      for (const [key, text] of entries) this.state.put(decodeKey(key) as StateKey, readTaggedJson(text));
      await this.state.prepare(firstStep.txid);
      await this.state.commit(firstStep.txid);
    }
  }

  private async begin(): Promise<void> {
    await this.state.load();
    if (this.foreignStateError !== null && this.state.size === 0) this.collector.reportError(this.foreignStateError);
    await this.bolt.initState(this.state);
    this.hasState = true;
    // Take the tuples from the end, because `shift` takes quadratic time on a long list.
    this.early.reverse();
    for (let tuple = this.early.pop(); tuple !== undefined; tuple = this.early.pop()) await this.bolt.execute(tuple);
  }
}
