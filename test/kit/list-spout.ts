/**
 * A reliable spout that emits the items of a list, replays failed items, and reports when it is exhausted. The test
 * supplies the list, and can inspect a record of the emits, acks and fails.
 */
import type { BaseRichSpout } from "../../src/index.ts";
import { spout } from "./scripted-components.ts";

/** Records what the tasks of a list spout did, by message id. The message id is the index into the list. */
export class ListRecord {
  readonly emits: number[] = [];
  readonly acks: number[] = [];
  readonly fails: number[] = [];

  /** Returns an id's emits minus its acks and fails. It is 0 for all ids if nothing is forgotten or reported twice. */
  open(index: number): number {
    const countOccurrences = (list: readonly number[]) => list.filter((each) => each === index).length;
    return countOccurrences(this.emits) - countOccurrences(this.acks) - countOccurrences(this.fails);
  }
}

export interface ListSpoutOptions {
  readonly fields?: readonly string[];
  /** Whether tuples are emitted with a message id. Default: true. */
  readonly tracked?: boolean;
  /** Whether failed tuples are emitted again. Default: true. */
  readonly replay?: boolean;
}

/** With n tasks, task i emits the items i, i + n, i + 2n … */
export function listSpout(
  items: readonly (readonly unknown[])[],
  record: ListRecord,
  { fields = ["value"], tracked = true, replay = true }: ListSpoutOptions = {},
): () => BaseRichSpout {
  return spout(() => {
    let waiting: number[] = [];
    return {
      declares: fields,
      open: (_collector, context) => {
        const { length } = context.getComponentTasks(context.thisComponentId);
        waiting = [...items.keys()].filter((index) => index % length === context.thisTaskIndex);
      },
      nextTuple: (collector) => {
        const index = waiting.shift();
        if (index === undefined) return collector.exhausted();
        record.emits.push(index);
        collector.emit(items[index] as readonly unknown[], tracked ? index : undefined);
      },
      ack: (messageId) => void record.acks.push(messageId as number),
      fail: (messageId) => {
        record.fails.push(messageId as number);
        if (replay) waiting.push(messageId as number);
      },
    };
  });
}
