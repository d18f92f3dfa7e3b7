/** Finds out from the logs of Java workers whether a test's load has made them batch their acks. */
import assert from "node:assert/strict";

export interface BatchRoute {
  /** The log's label, which begins with `NODE:PORT`. */
  readonly log: string;
  readonly stream: string;
  /** A component. */
  readonly sender: string;
  /** A task. */
  readonly receiver: number;
}

/** The arguments of the command that prints the lines of AckSender.java. */
export const batchLogArgs = ["logs", "-n", "100000", "--grep", "Batching", "-o", "ndjson"];

/** `printed` is the output for `batchLogArgs`. */
export function listBatchRoutes(printed: string): BatchRoute[] {
  return (printed.match(/.+/g) ?? []).flatMap((line) => {
    const { log, text } = JSON.parse(line) as { log: string; text: string };
    const [, stream, sender = "", receiver] = /Batching (\S+) from (\S+):\d+ to task (\d+)/.exec(text) ?? [];
    return stream === undefined ? [] : [{ log, stream, sender, receiver: Number(receiver) }];
  });
}

export function assertAllKindsBatched(routes: readonly BatchRoute[]): void {
  const kinds = routes.map(({ stream, sender }) => (sender === "__acker" ? "replies" : stream));
  assert.deepEqual([...new Set(kinds)].sort(), ["__ack_ack", "__ack_init", "replies"]);
}
