/** Describes the messages of one sentence's tuple tree, and the changes after each step. */
import type { TupleStep } from "../../../storm/topology/index.ts";
import type { Envelope } from "./mailbox.ts";

/**
 * A message between tasks. `tuple` carries data; `init`, `ack` and `fail` go to the acker; `complete` and `failed` go
 * from the acker to the spout. `xor` is 16 hex digits: the tuple's id, or the value that the acker XORs in.
 */
export interface Message {
  readonly kind: "tuple" | "init" | "ack" | "fail" | "complete" | "failed";
  /** The root id of the tree that the message belongs to. */
  readonly root: string;
  readonly xor: string;
  /** The text of a tuple; empty for other messages. */
  readonly text: string;
}

export interface TupleView {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly values: string;
  /** The tuple's depth in its tree. */
  readonly depth: number;
  readonly state: "emitted" | "executed" | "acked" | "failed";
}

export interface AckView {
  /** Virtual time since the spout has emitted. */
  readonly atMs: number;
  /** The root id of the sentence's last emit. */
  readonly root: string;
  /** The tuples of the current tree, in emit order. */
  readonly tree: readonly TupleView[];
  /** The acker's XOR value for this tree, as 16 hex digits. Null while the acker is not tracking the tree. */
  readonly ackValue: string | null;
  /** In-flight messages, oldest first. */
  readonly messages: readonly (Message & { readonly from: string; readonly to: string })[];
  /** The counting bolt's count for each word. */
  readonly counts: Readonly<Record<string, number>>;
  /** How often the spout's `ack` and `fail` were called. */
  readonly acked: number;
  readonly failed: number;
}

export type AckEvent =
  /** A bolt executed a tuple. `emitted` lists the tuples that it emitted as a result. */
  | { readonly type: "executed"; readonly by: string; readonly text: string; readonly emitted: number }
  /** A bolt executed a tuple of a tree that the spout has already failed, so the tuple is processed twice. */
  | { readonly type: "executed-twice"; readonly by: string; readonly text: string }
  /** The acker updated its XOR value. `ackValue` is null if the value reached zero and the tree was removed. */
  | { readonly type: "acker-updated"; readonly by: string; readonly ackValue: string | null }
  /** The acker received a message for a tree that the spout has already failed. */
  | { readonly type: "late-ack"; readonly by: string }
  | { readonly type: "acked" | "replayed" }
  | { readonly type: "lost"; readonly from: string; readonly to: string }
  | { readonly type: "failed" | "nothing"; readonly forMs: number };

const kinds: Readonly<Record<string, Message["kind"]>> = {
  __ack_init: "init",
  __ack_ack: "ack",
  __ack_fail: "fail",
};

/** `isAnswer` marks the acker's messages to the spout, which use the same stream ids as messages to the acker. */
export function createMessage(streamId: string, isAnswer: boolean, fields: Omit<Message, "kind">): Message {
  const kind = kinds[streamId] ?? "tuple";
  if (!isAnswer) return { ...fields, kind };
  return { ...fields, kind: kind === "ack" ? "complete" : "failed" };
}

/** Returns the most recent tuple tree. */
export function buildTree(steps: readonly TupleStep[]): {
  readonly root: string;
  readonly tuples: readonly TupleView[];
} {
  const root = steps.findLast(({ step }) => step === "tree-started")?.root ?? "";
  const tuples = new Map<string, TupleView>();
  for (const step of steps) {
    if (step.root !== root) continue;
    if (step.step === "emitted") {
      const depth = Math.max(0, ...step.anchors.map((id) => (tuples.get(id)?.depth ?? 0) + 1));
      const { id, component: from, toComponent: to, values } = step;
      tuples.set(id, { id, from, to, values, depth, state: "emitted" });
    } else if ("id" in step) {
      const tuple = tuples.get(step.id);
      if (tuple !== undefined) tuples.set(step.id, { ...tuple, state: step.step });
    }
  }
  return { root, tuples: [...tuples.values()] };
}

/** Returns a subset of `ids` whose XOR is `xor`, or null if there is none. */
export function findXorIds(xor: string, ids: readonly string[]): readonly string[] | null {
  const target = BigInt(`0x${xor}`);
  for (let chosen = 0; chosen < 2 ** ids.length; chosen++) {
    const some = ids.filter((_, index) => (chosen & (1 << index)) !== 0);
    if (some.reduce((sum, id) => sum ^ BigInt(`0x${id}`), 0n) === target) return some;
  }
  return null;
}

/** Derives a step's events from the states before and after it. `arrived` is the message that it delivered. */
export function computeAckEvents(before: AckView, after: AckView, arrived: Envelope<Message> | null): AckEvent[] {
  const events: AckEvent[] = arrived === null ? [] : onArrival(before, after, arrived);
  if (after.acked > before.acked) events.push({ type: "acked" });
  if (after.failed > before.failed) events.push({ type: "failed", forMs: after.atMs - before.atMs });
  if (after.root !== before.root) events.push({ type: "replayed" });
  return events;
}

function onArrival(before: AckView, after: AckView, { from, to, payload }: Envelope<Message>): AckEvent[] {
  const isOld = payload.root !== before.root;
  if (payload.kind === "tuple") {
    if (isOld) return [{ type: "executed-twice", by: to, text: payload.text }];
    return [{ type: "executed", by: to, text: payload.text, emitted: after.tree.length - before.tree.length }];
  }
  if (isOld) return [{ type: "late-ack", by: from }];
  return to === "acker" ? [{ type: "acker-updated", by: from, ackValue: after.ackValue }] : [];
}
