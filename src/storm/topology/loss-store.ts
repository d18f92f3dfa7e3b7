/** Stores how much data each component has lost, such as late tuples and deleted records. */

/** The kinds of data loss. Each is also the name of a counter in the component's metrics. */
export const lossKinds = ["late-tuples", "deleted-records"] as const;
export type LossKind = (typeof lossKinds)[number];

/** A loss count, with the data needed to avoid counting a replay twice. */
export interface LossCount {
  readonly count: number;
  /** The latest batch that changed the count, and how much it contributed. */
  readonly batch?: { readonly txid: number; readonly count: number } | undefined;
  /** The newest ranges of offsets that are counted, ascending and disjoint. `to` is exclusive. */
  readonly ranges?: readonly { readonly from: number; readonly to: number }[] | undefined;
}

export interface Loss extends LossCount {
  readonly kind: LossKind;
  /** Absent if the component is unknown. */
  readonly component?: string | undefined;
  /** Only for the late tuples of Java windows. */
  readonly jump?: TimestampJump | undefined;
}

/** The timestamp that has set a watermark, and that of a tuple which then arrived far behind it. */
export interface TimestampJump {
  readonly aheadMs: number;
  readonly lateMs: number;
}

/** The losses of one topology. Each key has one writer at a time. On a cluster, calls throw ZooKeeper's errors. */
export interface LossStore {
  getLoss(key: string): Promise<Loss | null>;
  setLoss(key: string, loss: Loss): Promise<void>;
}

export class MemoryLossStore implements LossStore {
  protected readonly losses = new Map<string, Loss>();

  async getLoss(key: string): Promise<Loss | null> {
    return this.losses.get(key) ?? null;
  }

  async setLoss(key: string, loss: Loss): Promise<void> {
    this.losses.set(key, loss);
  }
}
