/**
 * Notices that the database of a topology's stateful bolts has reverted to older data. A counter is raised there first
 * and recorded in ZooKeeper afterwards, so only lost data can make the database fall behind.
 */
import { defineError } from "../../platform/base/index.ts";
import { resolveStatePath, type SystemContext } from "../topology/index.ts";
import type { StateStore } from "./state-store.ts";

/** The JSON content of the znode. */
interface CounterRecord {
  /** The counter's key, which differs for each generation of the states. */
  readonly key: string;
  readonly counter: number;
}

export class RevertWatch {
  readonly #context: SystemContext;
  readonly #store: StateStore;
  readonly #key: string;
  readonly #path: string;
  /** The highest counter that the database is known to have had. */
  #counter = 0;
  #isRecording = false;

  private constructor(context: SystemContext, store: StateStore, key: string) {
    this.#context = context;
    this.#store = store;
    this.#key = key;
    this.#path = resolveStatePath(context, `__checkpoints/${context.topologyName}`);
  }

  /** `key` is the counter's key in `store`. Rejects with ZooKeeper's errors. */
  static async open(context: SystemContext, store: StateStore, key: string): Promise<RevertWatch> {
    const watch = new RevertWatch(context, store, key);
    const text = await context.transactional.get(watch.#path);
    const record = text ? (JSON.parse(text) as CounterRecord) : null;
    if (record?.key === key) watch.#counter = record.counter;
    return watch;
  }

  /** Reports SL-STATEFUL-REVERTED if the counter has fallen, and raises it. Throws SL-DATABASE-… errors. */
  async check(): Promise<void> {
    const [text] = await this.#store.get([this.#key]);
    const found = Number(text ?? 0);
    if (found < this.#counter) this.#context.reportError(revertedError());
    this.#counter = found;
    // The write is conditional, so that a replaced worker cannot lower the counter.
    if (!(await this.#store.writeIf(new Map([[this.#key, text]]), new Map([[this.#key, `${found + 1}`]])))) return;
    this.#counter++;
    if (!this.#isRecording) void this.#record();
  }

  /** Best effort: checkpoints must continue without ZooKeeper, and the next one records a later counter. */
  async #record(): Promise<void> {
    const record: CounterRecord = { key: this.#key, counter: this.#counter };
    this.#isRecording = true;
    await this.#context.transactional.set(this.#path, JSON.stringify(record)).catch(() => {});
    this.#isRecording = false;
  }
}

const revertedError = defineError({
  code: "SL-STATEFUL-REVERTED",
  canHeal: false,
  meaning: {
    en: "The database that holds the states of stateful bolts has lost checkpoints, so the states may miss acked tuples.",
    zh: "保存带状态 bolt 状态的数据库丢失了部分 checkpoint，因此状态中可能缺少已 ack 的 tuple。",
  },
  hint: {
    en: "submit with --replace --from FILE to restore a savepoint, or with --replace --fresh to count from the beginning",
    zh: "请使用 --replace --from FILE 从 savepoint 恢复，或使用 --replace --fresh 从头统计",
  },
  describe: () => ({
    what: {
      en: "the database of the stateful bolts has lost checkpoints",
      zh: "带状态 bolt 的数据库丢失了部分 checkpoint",
    },
    why: {
      en: "it was reverted to a snapshot, emptied, or restarted without its latest writes",
      zh: "数据库被恢复到了快照、被清空，或在重启时丢失了最近的写入",
    },
  }),
});
