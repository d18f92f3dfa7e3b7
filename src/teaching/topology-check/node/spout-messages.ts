/** Numbers the messages of one spout task, and recognizes their replays. This code is pure. */
import { inspect } from "node:util";
import { toResultValue } from "../../../storm/results/values.ts";
import { formatValue, type Values } from "../analysis/entries.ts";
import { isReplayWithNewId } from "../analysis/guesses.ts";

export class SpoutMessages {
  /** The spout's own values of each message, by its index. */
  readonly #values: Values[] = [];
  /** The text form of each message id. Objects without a string representation are numbered. */
  readonly #texts = new Map<unknown, string>();
  readonly #indexes = new Map<string, number>();
  /** The index of each failed message that was not emitted again, by its id. */
  readonly #failed = new Map<string, number>();

  get size(): number {
    return this.#values.length;
  }

  get awaitsReplay(): boolean {
    return this.#failed.size > 0;
  }

  /** Returns the index of the new message. */
  add(values: unknown, messageId: unknown): number {
    this.#indexes.set(this.formatId(messageId), this.size);
    return this.#values.push(toValues(values)) - 1;
  }

  fail(messageId: unknown): void {
    const id = this.formatId(messageId);
    const index = this.#indexes.get(id);
    if (index !== undefined) this.#failed.set(id, index);
  }

  /**
   * Returns the index of the failed message that this tuple replays, or null. Also matches by value, because some
   * spouts give a replay a new id. After the spout reaches its tuple limit, only rare values match, because a spout
   * that cycles through a few tuples would otherwise seem to replay.
   */
  takeReplay(values: unknown, messageId: unknown, isBeyondLimit: boolean): number | null {
    if (!this.awaitsReplay) return null;
    const id = this.formatId(messageId);
    const failedId = this.#failed.has(id) ? id : this.#findFailed(toValues(values), isBeyondLimit);
    const index = failedId === undefined ? undefined : this.#failed.get(failedId);
    if (failedId === undefined || index === undefined) return null;
    this.#failed.delete(failedId);
    this.#indexes.set(id, index);
    return index;
  }

  formatId(messageId: unknown): string {
    if (typeof messageId !== "object" || messageId === null) return String(messageId);
    const isData = Array.isArray(messageId) || Object.getPrototypeOf(messageId) === Object.prototype;
    const own = isData
      ? inspect(messageId, { depth: 1, breakLength: Number.POSITIVE_INFINITY })
      : (messageId as { toJSON?: () => unknown }).toJSON?.();
    const id = this.#texts.get(messageId) ?? (typeof own === "string" ? own : `#${this.#texts.size + 1}`);
    this.#texts.set(messageId, id);
    return id;
  }

  /** Returns the columns in which the tuple differs from the first emit of this message. */
  listChangedColumns(values: unknown, index: number): number[] {
    const first = this.#values[index] ?? [];
    return [...toValues(values).entries()].flatMap(([column, value]) =>
      formatValue(value) === formatValue(first[column] ?? null) ? [] : [column],
    );
  }

  #findFailed(values: Values, isBeyondLimit: boolean): string | undefined {
    const isReplay = (failed: Values) =>
      (!isBeyondLimit && formatValue(failed) === formatValue(values)) ||
      isReplayWithNewId(failed, values, this.#values);
    return [...this.#failed].find(([, index]) => isReplay(this.#values[index] ?? []))?.[0];
  }
}

function toValues(values: unknown): Values {
  return Array.isArray(values) ? values.map(toResultValue) : [];
}
