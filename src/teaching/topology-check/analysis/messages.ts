/** Finds out which emits of the spouts are replays of which message. This code is pure. */
import type { MessageRef } from "../runner.ts";
import { formatValue, type Values } from "./entries.ts";
import { isReplayWithNewId } from "./guesses.ts";
import type { Emit, Message } from "./trace-records.ts";

/** The messages of one spout task, across restarts. */
export class TaskMessages {
  readonly all: Message[] = [];
  readonly #task: Omit<MessageRef, "index">;
  /** The messages whose last emit has failed, or came before the task's last crash. */
  readonly #replayable = new Set<Message>();
  readonly #byId = new Map<string, Message>();
  readonly #values: Values[] = [];
  /** The number of tuples since the last restart, while they repeat the original sequence. Null once they diverge. */
  #readAgain: number | null = null;

  constructor(task: Omit<MessageRef, "index">) {
    this.#task = task;
  }

  /** Returns the message of the emit. */
  add(emit: Emit): Message {
    const { messageId, values } = emit.event;
    let message = this.#findReplayed(emit);
    if (message === undefined) {
      message = { ...this.#task, index: this.all.length, emits: [] };
      this.all.push(message);
      this.#values.push(values);
    }
    message.emits.push(emit);
    this.#replayable.delete(message);
    if (messageId !== null) this.#byId.set(messageId, message);
    return message;
  }

  fail(message: Message): void {
    this.#replayable.add(message);
  }

  restart(): void {
    for (const message of this.all) this.#replayable.add(message);
    this.#readAgain = 0;
  }

  #findReplayed({ event: { messageId, values } }: Emit): Message | undefined {
    if (this.#replayable.size === 0) return undefined;
    const byId = messageId === null ? undefined : this.#byId.get(messageId);
    const again = this.#readAgain === null ? undefined : this.all[this.#readAgain];
    if (byId !== undefined && byId !== again && this.#replayable.has(byId)) return byId;
    // A spout that reads its input again from the beginning may have no ids, or new ones.
    if (
      again !== undefined &&
      (again === byId || formatValue(again.emits[0]?.event.values ?? []) === formatValue(values))
    ) {
      this.#readAgain = again.index + 1;
      return again;
    }
    this.#readAgain = null;

    return [...this.#replayable].find(({ emits }) => {
      const last = emits.at(-1) as Emit;
      const isOpen = messageId === null ? last.response?.isAck === false : last.response?.isAck !== true;
      return isOpen && isReplayWithNewId(last.event.values, values, this.#values);
    });
  }
}
