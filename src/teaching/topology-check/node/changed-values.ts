/** Detects when a stateful bolt mutates a state value without calling `put`. Checkpoints miss such changes. */
import { toResultValue } from "../../../storm/results/values.ts";

interface State {
  put(key: unknown, value: unknown): void;
  get(key: unknown): unknown;
}

export class ChangedValues {
  readonly #state: State;
  /** The keys that the current `execute` passed to `put`, indexed by their JSON. */
  readonly #put = new Map<string, unknown>();
  /** The JSON of each key's value at the end of the last `execute` that called `put` for it. */
  readonly #saved = new Map<string, { readonly key: unknown; readonly json: string }>();

  private constructor(state: State) {
    this.#state = state;
    const put = state.put.bind(state);
    state.put = (key, value) => {
      this.#put.set(toJson(key), key);
      put(key, value);
    };
  }

  /** Starts watching the `state` field of a stateful bolt's prepared wrapper. Returns null for any other bolt. */
  static watch(bolt: object): ChangedValues | null {
    const { state } = bolt as { state?: Partial<State> };
    return "bolt" in bolt && typeof state?.put === "function" ? new ChangedValues(state as State) : null;
  }

  /** Records the values that were passed to `put`. Call it after each `execute`. */
  update(): void {
    for (const [text, key] of this.#put) this.#saved.set(text, { key, json: toJson(this.#state.get(key)) });
    this.#put.clear();
  }

  /** Returns the key of a changed value as JSON. */
  findKey(): string | undefined {
    this.update();
    for (const [text, { key, json }] of this.#saved) {
      const value = this.#state.get(key);
      if (value !== undefined && toJson(value) !== json) return text;
    }
    return undefined;
  }
}

function toJson(value: unknown): string {
  return JSON.stringify(value, (_, each: unknown) => {
    if (each instanceof Map || each instanceof Set) return [...each];
    return typeof each === "bigint" ? toResultValue(each) : each;
  });
}
